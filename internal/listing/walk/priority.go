package walk

import (
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// priorityCall adds the calls of controller-runtime's queue that start with the next event, if there are any.
func (w queueWalk) priorityCall(e trace.Event) {
	switch e.Op {
	case trace.QueueDropped:
		w.enter("priorityqueue.AddWithOpts", e.Key)
		w.run("170+* 171!")
		w.leave()
	case trace.QueueSkip, trace.QueueGet, trace.QueueBlocked, trace.QueueOver:
		w.priorityGet()
	case trace.QueueDone:
		w.enter("priorityqueue.Done", e.Key)
		w.run("493 494 495!* 496 497", "locked", w.members(trace.Processing, e))
		w.leave()
	case trace.QueueShut:
		w.enter("priorityqueue.ShutDown", 0)
		w.run("501!* 502")
		w.leave()
	case trace.HeapDue:
		w.handleWaitingItems(e)
	case trace.LimitForget:
		w.enter("priorityqueue.Forget", e.Key)
		w.run("481")
		w.limiterForget(e)
		w.leave()
	default:
		w.addWithOpts()
	}
}

// addOutcome returns the last event of the AddWithOpts with which the next events start.
func (w queueWalk) addOutcome() (e trace.Event, ok bool) {
	n := 0
	for _, optional := range [...]trace.Op{trace.LimitToken, trace.LimitWhen, trace.QueuePriority, trace.QueueRaise} {
		if w.peek(n).Op == optional {
			n++
		}
	}
	e = w.peek(n)
	return e, e.Op == trace.QueueAdd || e.Op == trace.QueueFetch || setsReadyTime(e)
}

func (w queueWalk) addWithOpts() {
	e, ok := w.addOutcome()
	if !ok {
		return
	}
	w.enter("priorityqueue.AddWithOpts", e.Key)
	w.run("170- 174- 178 179* 183 185")
	w.leave()

	w.enter("priorityqueue.lockedAddWithOpts", e.Key).Caller = -1
	defer w.leave()
	w.run("214- 218 219 221 222")
	if when, _, isLimited := w.limiterAnswer(); w.test("223", isLimited) {
		w.run("224", "delay", state.Duration(when.Wait()))
		w.limiterWhen()
		w.run("225+ 226")
	}
	if setsReadyTime(e) {
		w.run("230 231+ 232 233", "at", state.Duration(e.Due()))
	} else {
		w.run("230 231-")
	}
	if e.Op == trace.HeapAdd || e.Op == trace.QueueAdd && e.Pushed() {
		w.newItem(e)
	} else {
		w.existingItem(e)
	}
}

func (w queueWalk) setPriority(priority int64) { w.set("priority", strconv.FormatInt(priority, 10)) }

func (w queueWalk) newItem(e trace.Event) {
	w.setPriority(0)
	if first := w.peek(0); first.Op == trace.QueuePriority {
		w.setPriority(first.Priority())
		w.skip()
	}
	if e.Op == trace.HeapAdd {
		w.run("235+ 236 242 243> 244+ 245!* 246 252 221 296- 299+ 300")
	} else {
		w.run("235+ 236 242 243> 244- 248!* 249 250 252 221 296+ 297 299-")
	}
}

func (w queueWalk) existingItem(e trace.Event) {
	existing, waits := w.s.Waiting(e.Key)
	w.run("235-*", "old", state.Duration(existing.Due))
	switch {
	case !waits:
		w.run("255+ 256")
	case setsReadyTime(e) && existing.Due < e.Due():
		w.run("255- 257+* 258")
	default:
		w.run("255- 257-")
	}
	key, _ := w.s.Key(e.Key)
	w.setPriority(key.Priority)
	w.run("261 262")
	raise := w.peek(0)
	if w.test("263", raise.Op == trace.QueueRaise) {
		if w.test("265", !waits) {
			w.run("266")
		}
		w.setPriority(raise.Priority())
		w.run("268* 269 270")
	}
	end := "221 296- 299-"
	switch {
	case !waits:
		w.run("273 274 275 276")
	case e.Op == trace.QueueFetch:
		w.run("273 274 277* 278 279 280")
		end = "221 296+ 297 299-"
	default:
		w.run("273 274 281 285 286")
		end = "221 296- 299+ 300"
	}
	if raise.Op == trace.QueueRaise {
		w.run("289> 290 291 292 293!!")
	} else {
		w.run("289> 290 291 292 293!")
	}
	w.run(end)
}

// getOutcome returns the next event that is not a locked key which Get passes over.
func (w queueWalk) getOutcome() trace.Event {
	n := 0
	for w.peek(n).Op == trace.QueueSkip {
		n++
	}
	return w.peek(n)
}

func (w queueWalk) priorityGet() {
	e := w.getOutcome()
	waited := w.enterGet("priorityqueue.GetWithPriority", e)
	defer w.leave()
	switch {
	case e.Op == trace.QueueOver && waited:
		w.run("462* 468 469!")
		return
	case e.Op == trace.QueueOver:
		w.run("450+* 451 452!")
		return
	case e.Op == trace.QueueBlocked:
		w.run("450- 455 456 457 459 461*")
		if w.peek(0).Op == trace.QueueSkip {
			w.handleReadyItems(e, false)
		}
		w.applyAtLastStop()
		return
	case !waited:
		w.run("450- 455 456 457 459 461")
	}
	key, _ := w.s.Key(e.Key)
	w.setPriority(key.Priority)
	w.handleReadyItems(e, waited && !w.inLoop())
	w.run("470 471*")
}

// handleReadyItems adds the scan for the Get that ends with e. One scan can serve several blocked workers,
// so only the lines of its own key are certain for such a worker.
func (w queueWalk) handleReadyItems(e trace.Event, wasBlocked bool) {
	w.enterGoroutine("priorityqueue.handleReadyItems", e.Key)
	defer w.leave()
	w.set("worker", w.workerName(e))
	if !wasBlocked {
		w.run("394- 398 399 403 405")
	}
	for w.peek(0).Op == trace.QueueSkip {
		if wasBlocked {
			w.skip()
		} else {
			w.run("407+* 408!", "skipped", w.s.Name(w.peek(0).Key))
		}
	}
	if e.Op == trace.QueueGet {
		w.run("407- 411 412> 413 414 415 421 422!* 427", "locked", w.members(trace.Processing, e))
	}
}

func (w queueWalk) handleWaitingItems(e trace.Event) {
	w.enterGoroutine("priorityqueue.handleWaitingItems", e.Key)
	defer w.leave()
	if w.wakesByTimer(e) {
		w.run("335 336 339 340 341 343 344")
		for _, item := range w.s.Sorted() {
			w.set("key", w.s.Name(item.Key), "delay", state.Duration(item.Due-e.At))
			if item.Due > e.At {
				w.run("345 346- 351 352")
				break
			}
			w.run("345 346+ 347 348")
		}
	}
	for w.reachesReadyKey(e) {
		w.run("356 357> 358 362 363 365 366!!*", "key", w.s.Name(w.peek(0).Key))
	}
	if len(w.s.Heap) == 0 || w.s.Heap[0].Due > e.At {
		w.run("356 369+ 370 330 331")
	}
}
