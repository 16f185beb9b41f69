package walk

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// isLone reports whether the scenario calls one structure directly.
func (w *walker) isLone() bool { return w.s.Structure.Name != "" }

// directCall adds the call of a lone structure. It leaves a lookup to the event that follows.
func (w *walker) directCall() {
	w.skip()
	call, end := w.s.Structure.Call, w.peek(len(w.rest()))
	if end.Op != trace.DirectReturn {
		return
	}
	call.Outcome = state.Outcome(w.s.Text(end.Val))
	var object trace.Ref
	if len(call.Args) > 0 {
		object = call.Args[0]
	}
	stops := len(w.Stops)
	if w.s.Structure.Name == state.LoneFIFO {
		fifoWalk{w}.callFIFO(call, object.Key)
	} else {
		storeWalk{w}.callIndexer(call, object)
	}
	if len(w.Stops) > stops && call.Outcome != state.OutcomeRequeued { // no listed line requeues
		w.causeUpTo(end.Seq)
	}
}

var watchTypes = map[string]int64{"Add": trace.WatchAdded, "Update": trace.WatchModified, "Delete": trace.WatchDeleted}

func (w fifoWalk) callFIFO(call state.DirectCall, key trace.ID) {
	switch call.Method {
	case "Add", "Update", "Delete":
		w.deltaChange(trace.Event{Key: key, B: watchTypes[call.Method]})
	case "Replace":
		w.deltaReplace()
	case "Resync":
		w.deltaResync()
	case "Pop":
		w.directPop(call.Outcome)
	case "Close":
		w.whole("DeltaFIFO.Close", 0, "319 320 321!* 322")
	case "IsClosed":
		w.whole("DeltaFIFO.IsClosed", 0, "546 547 548", "result", string(call.Outcome))
	case "HasSynced":
		w.whole("DeltaFIFO.hasSynced_locked", 0, "371", "result", string(call.Outcome))
	case "KeyOf":
		w.whole("DeltaFIFO.KeyOf", key, "328- 334- 337", "full", w.s.Text(key))
	default:
		w.Reason = "method-removed"
	}
}

func (w fifoWalk) directPop(outcome state.Outcome) {
	key := w.ahead(trace.FIFOBegin).Key
	if w.s.Structure.Waker.Seq != 0 {
		w.proceed("DeltaFIFO.Pop")
		w.set("key", w.s.Name(key))
	} else {
		w.enter("DeltaFIFO.Pop", key)
		w.run("564 565 566")
	}
	switch outcome {
	case state.OutcomeBlocked:
		w.run("567+ 571- 575*")
	case state.OutcomeClosed:
		w.returns("567+ 571+* 572")
	case state.OutcomeRequeued:
		w.takeFirstKey()
		w.call().Remark, w.call().Version = "requeue-removed", classicVersion
	default:
		w.takeFirstKey()
		w.call().Leads = true
		w.writeKnownObjects()
		w.returns("607!")
	}
}

// writeKnownObjects adds the calls of Pop's process function.
func (w fifoWalk) writeKnownObjects() {
	for _, d := range w.s.FIFO.Out {
		switch {
		case !w.hasKnownObjects() || w.IsCut:
		case d.Type == trace.DeltaDeleted:
			storeWalk(w).storeDelete(d)
		default:
			storeWalk(w).storePut(w.changeTo(d.Key, d.Object))
		}
	}
}

func (w storeWalk) callIndexer(call state.DirectCall, object trace.Ref) {
	switch call.Method {
	case "Add", "Update":
		w.storePut(w.changeTo(object.Key, object.Object))
	case "Delete":
		w.storeDelete(state.Delta{Key: object.Key, RV: w.rvOf(object.Object)})
	case "Replace":
		w.storeReplace(state.Delta{List: w.replacedObjects()})
	case "Resync":
		w.whole("cache.Resync", 0, "391")
	case "AddIndexers":
		w.addIndexers()
	case "Get":
		w.enter("cache.Get", object.Key)
		w.run("352 353- 356", "full", w.s.Text(object.Key))
		w.getByKey(object.Key)
		w.leave()
	case "GetByKey":
		w.getByKey(object.Key)
	case "List":
		w.listItems("threadSafeMap.List", "371 372 373", "374/next 375", "374/end 377")
	case "ListKeys":
		w.listItems("threadSafeMap.ListKeys", "383 384 385", "386/next 387", "386/end 389")
	}
}

// replacedObjects returns the objects that Replace stores. One for which an index function fails comes first.
func (w storeWalk) replacedObjects() (list []trace.Ref) {
	failing := w.ahead(trace.Crash).Key
	for _, e := range w.rest() {
		switch ref := (trace.Ref{Key: e.Key, Object: e.Val}); {
		case e.Op != trace.StorePut:
		case e.Key == failing:
			list = slices.Insert(list, 0, ref)
		default:
			list = append(list, ref)
		}
	}
	return list
}

func (w storeWalk) getByKey(key trace.ID) {
	w.enter("cache.GetByKey", key)
	w.run("362", "full", w.s.Text(key))
	w.enter("threadSafeMap.Get", key)
	item, isStored := w.s.Store.Get(key)
	w.set("rv", w.rvOf(item.Object))
	w.either(isStored, "364 365 366!* 367", "364 365 366!*/none 367")
	w.leave()
	w.returns("363")
}

func (w storeWalk) listItems(name, start, each, end string) {
	w.enter(name, 0)
	w.run(start)
	w.forEach(w.storedRefs(), each)
	w.returns(end, "keys", w.storedNames())
}
