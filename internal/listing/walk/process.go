package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

func (w fifoWalk) popsBatches() bool { return w.s.Engine().Batch > 1 }

// isTransaction reports whether the popped deltas go to processDeltasInBatch.
func (w fifoWalk) isTransaction() bool { return w.popsBatches() && len(w.s.FIFO.Out) > 1 }

func (w fifoWalk) isFIFOEmpty() bool { return len(w.s.FIFO.Tape)+len(w.s.FIFO.Trays) == 0 }

// beginPop adds one turn of processLoop, up to the first delta.
func (w fifoWalk) beginPop() {
	e := w.peek(0)
	if e.Op != trace.FIFOBegin || w.isFIFOEmpty() {
		return
	}
	if !w.isStopped() {
		w.stretch("controller.processLoop", 0)
		w.either(w.popsBatches(), "244 245 248 249 250+ 251", "244 245 248 249 250- 254")
	}
	switch {
	case w.isClassic():
		w.deltaPop(e)
	case w.popsBatches():
		w.popBatch(e)
	default:
		w.realPop(e)
	}
	if !w.isTransaction() {
		w.enter("sharedIndexInformer.handleDeltas", 0)
		w.run("1125 1126 1128+")
	}
}

// endPop adds the return from Pop.
func (w fifoWalk) endPop() {
	if w.isClassic() {
		w.proceed("DeltaFIFO.Pop")
		w.run("607!")
		w.cause(trace.FIFOSynced)
		w.leave()
	} else {
		w.endRealPop()
	}
	switch {
	case !w.isStopped():
		w.proceed("controller.processLoop")
		w.run("256-")
	case !w.isClassic():
		w.proceed("controller.processLoop")
		w.returns("256- 244 245 246* 247")
	case w.isFIFOEmpty():
		w.enter("DeltaFIFO.Pop", 0)
		w.remarkOnDrain()
		w.returns("564 565 566 567+ 571+* 572")
	}
}

// stopProcessLoop adds the end of processLoop if the informer stops while no deltas are being processed.
func (w fifoWalk) stopProcessLoop() {
	if !w.isFIFOEmpty() {
		if !w.isClassic() {
			w.stretch("controller.processLoop", 0)
			w.returns("244 245 246* 247")
		}
		return
	}
	name, closed := "RealFIFO.Pop", "394+ 398+* 399"
	if w.isClassic() {
		name, closed = "DeltaFIFO.Pop", "567+ 571+* 572"
	} else if w.popsBatches() {
		name, closed = "RealFIFO.PopBatch", "490+ 494+* 495"
	}
	w.stretch(name, 0)
	w.returns(closed)
	w.stretch("controller.processLoop", 0)
	w.returns("256+ 257+* 258")
}

// process adds the next change of the store: one delta, or a whole batch.
func (w fifoWalk) process() {
	deltas := w.s.FIFO.Out
	switch at := w.processedDeltas(); {
	case w.isTransaction():
		w.processBatch(deltas)
	case at >= len(deltas):
		w.Reason = "informer-not-traced"
	case at == 0:
		w.proceed("sharedIndexInformer.handleDeltas")
		w.run("1129", "deltas", listed(deltaTypes(deltas)))
		if w.processDelta(deltas, at) {
			w.leave()
		}
	default:
		w.processDelta(deltas, at)
	}
}

// processedDeltas returns how many of the popped deltas came before this action, or all if that is unknown.
func (w fifoWalk) processedDeltas() (count int) {
	if len(w.s.FIFO.Out) == 1 {
		return 0
	}
	begin := w.latest(func(e trace.Event) bool {
		if e.Op == trace.Step && e.Val == w.s.Step {
			count++
		}
		return e.Op == trace.FIFOBegin
	})
	if begin.Op == trace.None || count == 0 {
		return len(w.s.FIFO.Out)
	}
	return count - 1
}

// processDelta adds one turn of the loop in processDeltas, and reports whether the function returns.
func (w fifoWalk) processDelta(deltas []state.Delta, at int) bool {
	d := deltas[at]
	if at == 0 {
		w.enter("processDeltas", d.Key)
	} else {
		w.proceed("processDeltas")
	}
	w.call().Leads = true
	w.run("837/next 838 840", "key", w.s.Name(d.Key), "delta", w.describe(d), "rv", d.RV)
	switch d.Type {
	case trace.DeltaReplacedAll:
		w.run("841 842 843- 846")
		w.processReplacedAll(d)
	case trace.DeltaSyncAll:
		w.run("849 850 851- 854", "known", w.storedNames())
		for _, item := range w.s.Store.Items {
			listenerWalk(w).notify("855/next 856", w.changeTo(item.Key, item.Object))
		}
		w.returns("855/end 858")
		return true
	case trace.DeltaBookmark:
		w.run("876 877 878- 881")
		w.cause(trace.StoreRV)
	case trace.DeltaDeleted:
		w.run("871 872")
		storeWalk(w).storeDelete(d)
		listenerWalk(w).notify("875", change{key: d.Key})
	default:
		c := w.changeTo(d.Key, d.Object)
		w.either(c.old != 0, "859 860+ 861", "859 860- 866")
		storeWalk(w).storePut(c)
		listenerWalk(w).notify(c.choose("869", "864", ""), c)
	}
	if w.hasPanicked() || at < len(deltas)-1 {
		return false
	}
	w.returns("837/end 884")
	return true
}

func (w fifoWalk) processBatch(deltas []state.Delta) {
	w.enter("processDeltasInBatch", 0).Leads = true
	w.run("912 913 914 915- 930 931")
	var changes []change
	inBatch := map[trace.ID]trace.ID{} // each key's newest object, or 0 after its deletion
	for _, d := range deltas {
		c := w.changeTo(d.Key, d.Object)
		old, isSeen := inBatch[d.Key]
		if isSeen {
			c.old = old
		}
		w.run("932/next 933 934 935- 939", "key", w.s.Name(d.Key), "delta", w.describe(d), "old", w.rvOf(c.old))
		if d.Type == trace.DeltaDeleted {
			c.new = 0
		} else {
			w.either(isSeen, "940 941 942- 945", "940 941 942+ 943 945")
		}
		w.run(c.choose("946- 956 960 961", "946+ 947 951 952", "965 966 967 971 972"))
		changes = append(changes, c)
		inBatch[d.Key] = c.new
	}
	w.run("932/end 980", "count", strconv.Itoa(len(deltas)))
	storeWalk(w).transaction(changes, deltas[len(deltas)-1])
	if w.hasPanicked() {
		return
	}
	w.run("981-")
	for _, c := range changes {
		listenerWalk(w).notify(c.choose("991/next 992 962", "991/next 992 953", "991/next 992 973"), c)
	}
	w.returns("991/end 994")
}

func (w fifoWalk) processReplacedAll(d state.Delta) {
	w.enter("processReplacedAllInfo", 0).Leads = true
	w.run("998 999 1003 1005")
	var deletions, changes []change
	w.reconcileReplacement(replacement{list: d.List, callback: func(key trace.ID, isDeleted bool) {
		if isDeleted {
			deletions = append(deletions, change{key: key})
			w.run("1007 1008")
			return
		}
		changes = append(changes, w.changeTo(key, d.List[len(changes)].Object))
		w.either(w.isStored(key), "1012+ 1013 1017", "1012- 1015 1017")
	}})
	w.run("1020- 1025", "keys", w.refNames(d.List))
	storeWalk(w).storeReplace(d)
	if w.hasPanicked() {
		return
	}
	for _, c := range deletions {
		listenerWalk(w).notify("1029/next 1030", c)
	}
	w.run("1029/end")
	for _, c := range changes {
		listenerWalk(w).notify(c.choose("1033/next 1034- 1037", "1033/next 1034+ 1035", ""), c)
	}
	w.returns("1033/end 1040")
}
