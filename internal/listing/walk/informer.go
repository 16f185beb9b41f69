package walk

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// informer adds the informer's calls that start with the next event, if there are any. The paths rely on the
// simulator's actions: a Step event, and all the events up to the next one, as InSourceOrder returns them.
func (w *walker) informer(e trace.Event) {
	isSimulated := w.s.Recorder().HasPart("world") && e.Flag&trace.Restated == 0
	if !isSimulated || w.inLoop() {
		if group := e.Op.Group(); group >= trace.GroupFIFO && group <= trace.GroupReflector {
			w.Reason = "informer-not-traced"
		}
		return
	}
	switch e.Op {
	case trace.Step:
		w.informerAction(w.s.Text(e.Val))
	case trace.Structure:
		w.Reason = "structure-created"
	case trace.DirectCall:
		w.directCall()
	case trace.HandlerAdd:
		listenerWalk{w}.addHandler(e)
	case trace.HandlerDel:
		listenerWalk{w}.removeHandler(e)
	case trace.NoteTake, trace.NoteDone:
		listenerWalk{w}.runHandler(e)
	case trace.IndexLookup:
		storeWalk{w}.lookUp()
	case trace.WorkerRead:
		storeWalk{w}.listerGet(e)
	case trace.FactoryInformer:
		w.informerFor(e)
	case trace.OtherKind:
		w.Reason = "other-kind"
	case trace.StoreTouch:
		w.Reason = "cache-mutated"
	case trace.ServerLink:
		w.Reason = "connection-changed"
	case trace.ServerPut, trace.ServerDel, trace.ServerCompact, trace.ServerSkip:
		w.Reason = "server-acted"
	}
	for len(w.frames) > 0 {
		w.suspend()
	}
}

// informerWalk returns the walk of one of the simulator's actions, or nil. Each starts after the Step event. A table
// would link every walk into programs that show no code.
func informerWalk(label string) func(*walker) {
	switch label {
	case "start":
		return by(reflectorWalk.listAndWatch)
	case "start-factory":
		return (*walker).startFactory
	case "stop":
		return by(reflectorWalk.stopInformer)
	case "add-index":
		return by(storeWalk.addIndexers)
	case "reflector list":
		return by(reflectorWalk.listAnswered)
	case "reflector replace":
		return by(reflectorWalk.storeList)
	case "reflector watch":
		return by(reflectorWalk.watchAnswered)
	case "reflector read", "reflector closed":
		return by(reflectorWalk.watchEvent)
	case "reflector timer":
		return by(reflectorWalk.backoffEnded)
	case "resync resync":
		return by(reflectorWalk.resync)
	case "controller pop":
		return by(fifoWalk.beginPop)
	case "controller store":
		return by(fifoWalk.process)
	case "controller end":
		return by(fifoWalk.endPop)
	}
	return nil
}

// by adapts the method of one component's walk for informerWalk.
func by[W ~struct{ *walker }](action func(W)) func(*walker) {
	return func(w *walker) { action(W{w}) }
}

func (w *walker) informerAction(label string) {
	if strings.HasPrefix(label, "add-index ") {
		label = "add-index"
	}
	if action := informerWalk(label); action != nil {
		w.skip()
		for w.peek(0).Op == trace.ServerLink { // the response has used up a planned error
			w.skip()
		}
		action(w)
	} else if label == "detector compare" {
		w.Reason = "detector-compared"
	} else if strings.HasSuffix(label, "-informer runs") {
		w.Reason = "other-kind"
	}
}
