package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// informerFor adds InformerFor of a factory without a transform.
func (w *walker) informerFor(e trace.Event) {
	w.enter("sharedInformerFactory.InformerFor", 0)
	w.run("255 256 258 259", "type", w.s.Text(e.Val), "caller", w.s.Recorder().ActorName(e.Actor))
	if e.Case() == trace.CaseAgain {
		w.returns("260+* 261!")
		return
	}
	resync := w.ahead(trace.FactoryResync)
	w.set("period", state.Duration(resync.Period()))
	w.either(resync.After != 0, "260- 264 265-*", "260- 264 265+ 266")
	w.run("269 270- 273- 276!")
	w.cause(trace.FactoryResync)
	w.returns("278")
}

func (w *walker) startFactory() {
	w.enter("sharedInformerFactory.StartWithContext", 0)
	w.run("178 179 181-")
	for w.peek(0).Op == trace.FactoryStart {
		e := w.peek(0)
		w.run("185/next", "type", w.s.Text(e.Val))
		w.either(e.Case() == trace.CaseAgain, "186-!", "186+ 187* 190!")
		for w.peek(0).Op == trace.OtherKind {
			w.skip()
		}
		if w.peek(0).Op == trace.ReflState { // the informer's own goroutine
			depth := len(w.frames)
			reflectorWalk{w}.listAndWatch()
			for len(w.frames) > depth {
				w.suspend()
			}
		}
	}
	w.returns("185/end")
}
