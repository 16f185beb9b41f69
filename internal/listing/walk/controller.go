package walk

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Loop is a step of a simulated control loop.
type Loop struct {
	System   *state.System
	After    uint64 // the event before the step
	Events   []trace.Event
	Backoffs []Backoff // of all its controllers
}

// loop is what a walker knows about controller-runtime's workers.
type loop struct {
	results     map[string][]trace.Event // each worker's remaining ReconcileEnd events
	reconciling map[uint16][]frame       // by actor: the calls that began in this step and wait for Reconcile
	leads       bool                     // the worker's functions explain the step better than the queue's
}

func (l Loop) walker(events []trace.Event) *walker {
	results := map[string][]trace.Event{}
	for _, e := range l.Events {
		if e.Op == trace.ReconcileEnd {
			worker := l.System.Recorder().ActorName(e.Actor)
			results[worker] = append(results[worker], e)
		}
	}
	return &walker{events: events, backoffs: l.Backoffs, loop: &loop{results: results, reconciling: map[uint16][]frame{}}}
}

// OfLoop returns the walk of the workers and the workqueues of all controllers.
func OfLoop(l Loop) *Walk {
	w := l.walker(l.Events)
	w.loop.leads = true
	for w.next < len(w.events) && !w.IsCut {
		at, e := w.next, w.peek(0)
		isOfQueue := slices.Contains([]trace.Group{trace.GroupQueue, trace.GroupHeap, trace.GroupLimiter}, e.Op.Group())
		if isOfQueue || e.Op == trace.ReconcileEnd {
			controller := l.System.Recorder().ComponentOf(e.Part)
			w.s = l.System.At(controller, e.Seq-1).Apart()
			w.priorities = l.System.Priorities(controller)
			queueWalk{w}.workqueue(e)
		}
		w.next = max(w.next, at+1)
	}
	w.Reason = "no-worker"
	return w.finish(l.After)
}

// OfOpened is like Of for the events of one informer and one controller of a loop.
func OfOpened(l Loop, before *state.State, events []trace.Event) *Walk {
	return l.walker(events).pipeline(before)
}

// inLoop reports whether the events are those of a simulated controller-runtime manager.
func (w *walker) inLoop() bool { return w.loop != nil }

// controllerWorker adds the lines of a controller's worker, and reports whether the next event is a worker's.
func (w queueWalk) controllerWorker(e trace.Event) bool {
	switch e.Op {
	case trace.QueueBlocked: // it only introduces a worker that has not started
	case trace.QueueSkip, trace.QueueGet:
		w.beginReconcile(w.getOutcome())
	case trace.ReconcileEnd, trace.WorkerEnd:
		worker := w.workerName(e)
		if results := w.loop.results[worker]; len(results) > 0 {
			w.loop.results[worker] = results[1:]
			w.endReconcile(e, results[0])
		}
	default:
		return false
	}
	return true
}

func (w queueWalk) enterWorker(name string, e trace.Event) *Call {
	w.enter(name, e.Key).Leads = w.loop.leads
	w.set("worker", w.workerName(e))
	return w.call()
}

func (w queueWalk) beginReconcile(get trace.Event) {
	outer := len(w.frames)
	w.enterWorker("Controller.processNextWorkItem", get).Open = true
	w.run("423*")
	w.queueCall(w.peek(0))
	w.run("424- 435 437 438 440")
	if w.loop.leads {
		w.Stops[len(w.Stops)-1].Op = trace.QueueGet // else the queue's own goroutine would stand for the step
	}
	w.enterWorker("Controller.reconcileHandler", get).Open = true
	w.run("466 467 471 472 474 475 476 480 481*")
	w.loop.reconciling[get.Actor] = slices.Clone(w.frames[outer:])
	w.frames = w.frames[:outer]
}

// endReconcile adds the lines after Reconcile returns. In an opened pipeline, e lacks the result's details.
func (w queueWalk) endReconcile(e, result trace.Event) {
	began := w.loop.reconciling[e.Actor]
	delete(w.loop.reconciling, e.Actor)
	for _, f := range began {
		w.frames = append(w.frames, f)
		w.call().Open = false
	}
	if began == nil {
		w.enterWorker("Controller.processNextWorkItem", e).Resumed = true
		w.enterWorker("Controller.reconcileHandler", e).Resumed = true
	}
	if w.test("482", result.After&trace.ResultPriority != 0) {
		w.setPriority(result.B)
		w.run("483")
	}
	w.handleResult(result)
	w.run("468")
	w.leave()
	w.run("441")
	w.nextQueueCall()
	w.leave()
}

func (w queueWalk) handleResult(result trace.Event) {
	w.run("485", "delay", state.Duration(result.Wait()))
	switch {
	case result.After&trace.ResultError != 0:
		w.handleError(result)
	case result.Wait() > 0:
		w.run("498!* 499 504")
		w.nextQueueCall()
		w.run("505")
		w.nextQueueCall()
		w.run("506")
	case result.After&trace.ResultRequeue != 0:
		w.run("507!* 508 509")
		w.nextQueueCall()
		w.run("510")
	default:
		w.run("511!* 512 515")
		w.nextQueueCall()
		w.run("516")
	}
}

func (w queueWalk) handleError(result trace.Event) {
	switch {
	case result.After&trace.ResultTerminal != 0:
		w.run("486! 487+* 488")
	case result.After&trace.ResultPanic != 0:
		w.run("486!*/panic 487- 490")
		w.nextQueueCall()
	default:
		w.run("486! 487- 490*")
		w.nextQueueCall()
	}
	if result.Wait() > 0 || result.After&trace.ResultRequeue != 0 {
		w.run("492 493 494+* 495 497")
	} else {
		w.run("492 493 494- 497")
	}
}

func (w queueWalk) nextQueueCall() {
	if w.peek(0).Op == trace.Enqueue {
		w.skip()
	}
	w.queueCall(w.peek(0))
}
