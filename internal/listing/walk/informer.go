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

// informerActions has the simulator's actions by their label. Each function starts after the Step event.
var informerActions = map[string]func(*walker){
	"start":             by(reflectorWalk.listAndWatch),
	"start-factory":     (*walker).startFactory,
	"stop":              by(reflectorWalk.stopInformer),
	"add-index":         by(storeWalk.addIndexers),
	"reflector list":    by(reflectorWalk.listAnswered),
	"reflector replace": by(reflectorWalk.storeList),
	"reflector watch":   by(reflectorWalk.watchAnswered),
	"reflector read":    by(reflectorWalk.watchEvent),
	"reflector closed":  by(reflectorWalk.watchEvent),
	"reflector timer":   by(reflectorWalk.backoffEnded),
	"resync resync":     by(reflectorWalk.resync),
	"controller pop":    by(fifoWalk.beginPop),
	"controller store":  by(fifoWalk.process),
	"controller end":    by(fifoWalk.endPop),
}

// by adapts the method of one component's walk for informerActions.
func by[W ~struct{ *walker }](action func(W)) func(*walker) {
	return func(w *walker) { action(W{w}) }
}

func (w *walker) informerAction(label string) {
	if strings.HasPrefix(label, "add-index ") {
		label = "add-index"
	}
	if action := informerActions[label]; action != nil {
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
