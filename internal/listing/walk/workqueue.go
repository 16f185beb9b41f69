package walk

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// queueWalk walks through the workqueues, their rate limiters and the workers that call them.
type queueWalk struct{ *walker }

// workqueue adds the workqueue's calls that start with the next event, if there are any.
func (w queueWalk) workqueue(e trace.Event) {
	if !w.inLoop() || !w.controllerWorker(e) {
		w.queueCall(e)
	}
}

// queueCall is workqueue without the worker that makes the call.
func (w queueWalk) queueCall(e trace.Event) {
	if w.priorities {
		w.priorityCall(e)
		return
	}
	switch e.Op {
	case trace.QueueAdd:
		w.queueAdd()
	case trace.QueueDropped:
		if parts := w.s.Recorder().Parts(); int(e.Part) < len(parts) && parts[e.Part].Kind == "heap" {
			w.addAfter()
		} else {
			w.queueAdd()
		}
	case trace.QueueGet, trace.QueueBlocked, trace.QueueOver:
		w.queueGet(e)
	case trace.QueueDone, trace.QueueStray:
		w.queueDone(e)
	case trace.QueuePause:
		w.whole("Typed.Pause", 0, "327 328 330!*")
	case trace.QueueResume:
		w.enter("Typed.Resume", 0)
		w.either(w.s.Paused, "335 336 338- 341!* 342", "335 336 338+* 339!")
		w.leave()
	case trace.QueueShut:
		w.queueShutDown(e)
	case trace.Step:
		w.drainReturns(e)
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored, trace.HeapNow, trace.HeapSend:
		w.addAfter()
	case trace.HeapWake, trace.HeapDue:
		w.waitingLoop(e)
	case trace.LimitToken, trace.LimitWhen:
		w.addRateLimited(e)
	case trace.LimitForget:
		w.enter("rateLimitingType.Forget", e.Key)
		w.run("166")
		w.limiterForget(e)
		w.leave()
	}
}

// queueAdd adds a call of Add, if the next event is one.
func (w queueWalk) queueAdd() {
	e := w.peek(0)
	if e.Op != trace.QueueAdd && e.Op != trace.QueueDropped {
		return
	}
	w.enter("Typed.Add", e.Key)
	defer w.leave()
	if e.Op == trace.QueueDropped {
		w.run("247> 248 249+* 250!")
		return
	}
	w.run("247> 248 249-")
	w.describeQueue(e)
	switch e.Before &^ trace.Queued {
	case trace.Dirty | trace.Processing:
		w.run("252+* 255- 258!")
	case trace.Dirty:
		w.run("252+* 255+ 256 258!")
	case trace.Processing:
		key, _ := w.s.Key(e.Key)
		if worker := w.workerOf(key.Actor); worker.Busy && worker.Key == e.Key {
			w.run("252- 261 263! 264+* 265", "worker", worker.Name)
		} else {
			w.run("252- 261 263! 264+*/abandoned 265")
		}
	default:
		w.either(len(w.s.Queue) == 0, "252- 261 263> 264- 268!*/front", "252- 261 263> 264- 268!*")
		w.either(w.s.Paused, "269/paused", "269")
	}
}

func (w queueWalk) queueGet(e trace.Event) {
	if waited := w.enterGet("Typed.Get", e); !waited {
		w.run("285 286")
	}
	defer w.leave()
	switch e.Op {
	case trace.QueueBlocked:
		w.either(w.s.Paused, "287+/paused 288!*", "287+ 288!*")
	case trace.QueueOver:
		w.set("length", strconv.Itoa(len(w.s.Queue)))
		w.either(len(w.s.Queue) > 0, "287-/shut 290+*/paused 293!", "287-/shut 290+* 293!")
	default:
		w.describeQueue(e)
		w.run("287- 290- 296> 298 300>* 301! 303")
	}
}

// enterGet starts a worker's call of Get, and reports whether the call began earlier. A controller's worker
// calls Get as soon as it is idle, which leaves no event.
func (w queueWalk) enterGet(name string, e trace.Event) (waited bool) {
	call := w.enter(name, e.Key)
	call.Resumed = w.inLoop() || w.workerOf(e.Actor).Blocked
	call.Open = e.Op == trace.QueueBlocked
	w.set("worker", w.workerName(e))
	return call.Resumed
}

func (w queueWalk) queueDone(e trace.Event) {
	w.enter("Typed.Done", e.Key)
	defer w.leave()
	w.describeQueue(e)
	w.run("310 311 313")
	switch e.Before &^ trace.Queued {
	case trace.Dirty | trace.Processing:
		w.either(len(w.s.Queue) == 0, "315> 316+ 317!*/front", "315> 316+ 317!*")
		w.either(w.s.Paused, "318/paused", "318")
		return
	case trace.Dirty:
		w.run("315/stray 316+/stray 317!*")
		w.either(w.s.Paused, "318/paused", "318")
		return
	case trace.Processing:
		w.run("315! 316-*")
	default:
		w.run("315!*/stray 316-")
	}
	if w.test("319", len(w.s.Totals().Processing) == 0) {
		w.run("320")
	}
}

func (w queueWalk) queueShutDown(e trace.Event) {
	if e.Drain() {
		w.drain()
		return
	}
	earlier := w.latest(func(e trace.Event) bool { return e.Op == trace.QueueShut && !e.Drain() })
	isRepeated := earlier.Op != trace.None
	if w.mayBePlain {
		if !isRepeated { // a delaying queue passes on only the first call
			w.plainShutDown()
		}
		return
	}
	w.enter("delayingType.ShutDown", 0)
	defer w.leave()
	if isRepeated {
		w.run("255!/again")
		return
	}
	w.run("255 256")
	w.plainShutDown()
	w.run("257 258")
}

func (w queueWalk) plainShutDown() {
	w.enter("Typed.ShutDown", 0)
	defer w.leave()
	w.run("351 352")
	if !w.s.Shut {
		w.run("353")
	}
	w.run("356 357 359 360!* 361")
}

func (w queueWalk) drain() {
	w.enter("Typed.ShutDownWithDrain", 0)
	defer w.leave()
	w.run("373 374")
	if !w.s.Shut {
		w.run("375")
	}
	w.run("377 378 380 381! 382")
	if w.s.Waits {
		w.call().Open = true
		w.run("384+* 385", "processing", w.members(trace.Processing, trace.Event{}))
	} else {
		w.run("384-*")
	}
}

// drainReturns ends a blocked ShutDownWithDrain if the step is its caller's.
func (w queueWalk) drainReturns(step trace.Event) {
	if w.s.Text(step.Val) != "main return" {
		return
	}
	w.enter("Typed.ShutDownWithDrain", 0).Resumed = true
	if w.s.Drain {
		w.run("384-!")
	} else {
		w.run("384-!/cancelled")
	}
	w.leave()
}

func (w queueWalk) workerOf(actor uint16) state.Worker {
	for _, worker := range w.s.Workers {
		if worker.Actor == actor {
			return worker
		}
	}
	return state.Worker{}
}

// workerName returns the actor of an event. A program's own trace need not name its workers.
func (w queueWalk) workerName(e trace.Event) string {
	if e.Actor == 0 {
		return "worker"
	}
	return w.s.Recorder().ActorName(e.Actor)
}

// maxKeysInNote limits the keys that a note lists.
const maxKeysInNote = 4

// describeQueue sets the two sets as they are after e, and the queue's length and last key as they are before it.
// A note does not list the queue, because a list would read in the opposite direction to the diagram's lane.
func (w queueWalk) describeQueue(e trace.Event) {
	length := len(w.s.Queue)
	w.set("length", strconv.Itoa(length))
	if length > 0 {
		w.set("ahead", w.s.Name(w.s.Queue[length-1]))
	}
	w.set("dirty", w.members(trace.Dirty, e), "processing", w.members(trace.Processing, e))
}

// members returns the set of keys that have a bit after e, with e's key first.
func (w queueWalk) members(bit uint8, e trace.Event) string {
	var names []string
	if e.After&bit != 0 {
		names = append(names, w.s.Name(e.Key))
	}
	for i := range w.s.Keys {
		key := &w.s.Keys[i]
		if key.Bits&bit == 0 || key.ID == e.Key {
			continue
		}
		if len(names) == maxKeysInNote {
			names = append(names, "…")
			break
		}
		names = append(names, w.s.Name(key.ID))
	}
	return "{" + strings.Join(names, " ") + "}"
}
