package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

func (w fifoWalk) popsBatches() bool { return w.s.Engine().Batch > 1 }

// isTransaction reports whether the popped deltas go to processDeltasInBatch.
func (w fifoWalk) isTransaction() bool { return w.popsBatches() && len(w.s.FIFO.Out) > 1 }

// repeatsKey reports whether the popped batch has a key twice, which the pinned version does not allow.
func (w fifoWalk) repeatsKey() bool {
	keys := map[trace.ID]bool{}
	for _, d := range w.s.FIFO.Out {
		keys[d.Key] = true
	}
	return w.isTransaction() && len(keys) < len(w.s.FIFO.Out)
}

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
		w.run("1067 1068 1070+")
	}
}

// endPop adds the return from Pop.
func (w fifoWalk) endPop() {
	if w.repeatsKey() {
		w.Reason = "batch-repeats-key"
		return
	}
	if w.isClassic() {
		w.proceed("DeltaFIFO.Pop")
		w.run("606!")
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
		w.returns("563 564 565 566+ 570+* 571")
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
		name, closed = "DeltaFIFO.Pop", "566+ 570+* 571"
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
	case w.repeatsKey():
		w.Reason = "batch-repeats-key"
	case w.isTransaction():
		w.processBatch(deltas)
	case at >= len(deltas):
		w.Reason = "informer-not-traced"
	case at == 0:
		w.proceed("sharedIndexInformer.handleDeltas")
		w.run("1071", "deltas", listed(deltaTypes(deltas)))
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
	w.run("833/next 834 836", "key", w.s.Name(d.Key), "delta", w.describe(d), "rv", d.RV)
	switch d.Type {
	case trace.DeltaReplacedAll:
		w.run("837 838 839- 842")
		w.processReplacedAll(d)
	case trace.DeltaSyncAll:
		w.run("845 846 847- 850", "known", w.storedNames())
		for _, item := range w.s.Store.Items {
			listenerWalk(w).notify("851/next 852", w.changeTo(item.Key, item.Object))
		}
		w.returns("851/end 854")
		return true
	case trace.DeltaBookmark:
		w.run("872 873 874- 877")
		w.cause(trace.StoreRV)
	case trace.DeltaDeleted:
		w.run("867 868")
		storeWalk(w).storeDelete(d)
		listenerWalk(w).notify("871", change{key: d.Key})
	default:
		c := w.changeTo(d.Key, d.Object)
		w.either(c.old != 0, "855 856+ 857", "855 856- 862")
		storeWalk(w).storePut(c)
		listenerWalk(w).notify(c.choose("865", "860", ""), c)
	}
	if w.hasPanicked() || at < len(deltas)-1 {
		return false
	}
	w.returns("833/end 880")
	return true
}

func (w fifoWalk) processBatch(deltas []state.Delta) {
	w.enter("processDeltasInBatch", 0).Leads = true
	w.run("901 902 903 904-")
	var changes []change
	for _, d := range deltas {
		c := w.changeTo(d.Key, d.Object)
		if d.Type == trace.DeltaDeleted {
			c.new = 0
		}
		changes = append(changes, c)
		w.run("917/next 918 919", "key", w.s.Name(d.Key), "delta", w.describe(d))
		w.run(c.choose("920 922- 932 936 937", "920 922+ 923 927 928", "941 942 946 947"))
	}
	w.run("917/end 955", "count", strconv.Itoa(len(deltas)))
	storeWalk(w).transaction(changes, deltas[len(deltas)-1])
	if w.hasPanicked() {
		return
	}
	w.run("956-")
	for _, c := range changes {
		listenerWalk(w).notify(c.choose("966/next 967 938", "966/next 967 929", "966/next 967 948"), c)
	}
	w.returns("966/end 969")
}

func (w fifoWalk) processReplacedAll(d state.Delta) {
	w.enter("processReplacedAllInfo", 0).Leads = true
	w.run("973 974 978 980")
	var deletions, changes []change
	w.reconcileReplacement(replacement{list: d.List, callback: func(key trace.ID, isDeleted bool) {
		if isDeleted {
			deletions = append(deletions, change{key: key})
			w.run("982 983")
			return
		}
		changes = append(changes, w.changeTo(key, d.List[len(changes)].Object))
		w.either(w.isStored(key), "987+ 988 992", "987- 990 992")
	}})
	w.run("995- 1000", "keys", w.refNames(d.List))
	storeWalk(w).storeReplace(d)
	if w.hasPanicked() {
		return
	}
	for _, c := range deletions {
		listenerWalk(w).notify("1004/next 1005", c)
	}
	w.run("1004/end")
	for _, c := range changes {
		listenerWalk(w).notify(c.choose("1008/next 1009- 1012", "1008/next 1009+ 1010", ""), c)
	}
	w.returns("1008/end 1015")
}
