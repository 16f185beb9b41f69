package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// setsReadyTime reports whether an event offers a ready time to the heap.
func setsReadyTime(e trace.Event) bool {
	return e.Op == trace.HeapAdd || e.Op == trace.HeapEarlier || e.Op == trace.HeapIgnored
}

// addAfter adds a call of AddAfter, if the next event is one.
func (w queueWalk) addAfter() {
	e := w.peek(0)
	path := ""
	switch {
	case e.Op == trace.QueueDropped:
		path = "282+* 283!"
	case e.Op == trace.HeapNow:
		path = "282- 286 289+* 290!"
	case e.Op == trace.HeapSend:
		path = "282- 286 289- 294 297!*"
	case setsReadyTime(e):
		path = "282- 286 289- 294 297>*"
	default:
		return
	}
	w.enter("delayingType.AddAfter", e.Key).Leads = e.Op == trace.HeapNow
	w.run(path, "delay", state.Duration(e.Due()-e.At), "at", state.Duration(e.Due()))
	if e.Op == trace.HeapNow {
		w.queueAdd()
		w.run("291")
	}
	w.leave()
	if setsReadyTime(e) { // the scenario does not show the channel, so the loop receives at once
		w.waitingLoop(e)
	}
}

// waitingLoop adds the lines from the case that wakes the loop to its next select.
func (w queueWalk) waitingLoop(e trace.Event) {
	hasTimer := len(w.s.Heap) > 0 || w.hasHadTimer(e)
	w.enterGoroutine("delayingType.waitingLoop", e.Key)
	defer w.leave()
	w.call().Leads = !setsReadyTime(e)
	if e.Op != trace.HeapDue || w.wakesByTimer(e) {
		w.wake(e)
		w.run("321 322- 326", "now", state.Duration(e.At))
	}
	for w.reachesReadyKey(e) {
		w.describeEntry(w.peek(0))
		w.run("329+ 330 331- 335>* 336")
		w.skip()
		w.queueAdd()
		w.run("337")
	}
	if len(w.s.Heap) == 0 {
		w.run("329- 341 342- 351")
		return
	}
	first := w.s.Heap[0]
	if first.Due <= e.At {
		return // another goroutine runs before the loop pops this key
	}
	w.run("329+ 330 331+ 332 341 342+", "at", state.Duration(first.Due), "delay", state.Duration(first.Due-e.At))
	if w.test("343", hasTimer) {
		w.run("344")
	}
	w.run("346 347 348 351")
}

// hasHadTimer reports whether a key has left the heap before e. The loop keeps the variable of that timer.
func (w queueWalk) hasHadTimer(e trace.Event) bool {
	if !w.s.Walked(trace.HeapDue) || !w.s.Walked(trace.Restart) {
		return w.s.Walked(trace.HeapDue)
	}
	return w.latest(func(p trace.Event) bool { return p.Op == trace.HeapDue && p.Part == e.Part }).Op != trace.None
}

// wakesByTimer reports whether a ready key is the heap's first event at its time. If not, the loop is
// already awake.
func (w queueWalk) wakesByTimer(due trace.Event) bool {
	previous := w.latest(func(e trace.Event) bool {
		return e.At < due.At || e.Part == due.Part && e.Op.Group() == trace.GroupHeap
	})
	return previous.At < due.At
}

// reachesReadyKey reports whether the iteration that began with first pops a key next. It passes over a Step
// event before that key.
func (w queueWalk) reachesReadyKey(first trace.Event) bool {
	pops := func(e trace.Event) bool { return e.Op == trace.HeapDue && e.At == first.At && e.Part == first.Part }
	if w.peek(0).Op == trace.Step && pops(w.peek(1)) {
		w.skip()
	}
	return pops(w.peek(0)) && !w.IsCut
}

// wake runs the chosen case of the select.
func (w queueWalk) wake(e trace.Event) {
	switch why := w.s.Case(e); {
	case e.Op == trace.HeapDue:
		w.run("358")
	case why == trace.CaseTimer:
		w.run("358!")
	case why == trace.CaseHeartbeat:
		w.run("355!*")
	case why == trace.CaseChannel:
		w.skip()
		w.receiveEntry("361> 362+ 363*", "361> 362- 365*")
		w.drainChannel()
	default:
		w.describeEntry(e)
		w.run("361 362+ 363*")
		w.heapInsert()
		w.drainChannel()
	}
}

func (w queueWalk) drainChannel() {
	w.run("368")
	for w.peek(0).Op == trace.HeapReceive && !w.IsCut {
		w.receiveEntry("369+ 370 371> 372+ 373*", "369+ 370 371> 372- 375*")
	}
	w.run("369+ 370 377 378 369-")
}

// receiveEntry runs one of two paths for the next entry of the channel.
func (w queueWalk) receiveEntry(delayed, ready string) {
	e := w.peek(0)
	w.describeEntry(e)
	if e.Case() == trace.CaseReady {
		w.run(ready)
		w.skip()
		w.queueAdd()
	} else {
		w.run(delayed)
		w.skip()
		w.heapInsert()
	}
}

func (w queueWalk) describeEntry(e trace.Event) {
	w.set("key", w.s.Name(e.Key), "at", state.Duration(e.Due()))
}

// heapInsert adds a call of insert, if the next event is one.
func (w queueWalk) heapInsert() {
	e := w.peek(0)
	if !setsReadyTime(e) {
		return
	}
	w.enter("insert", e.Key)
	defer w.leave()
	w.describeEntry(e)
	existing, _ := w.s.Waiting(e.Key)
	w.run("388", "old", state.Duration(existing.Due))
	switch e.Op {
	case trace.HeapAdd:
		w.run("389- 398!* 399")
	case trace.HeapEarlier:
		w.run("389+ 390+* 391 392! 395")
	default:
		w.run("389+ 390-* 395!")
	}
}
