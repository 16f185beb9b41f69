package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// informerFor adds InformerFor of a factory without a transform.
func (w *walker) informerFor(e trace.Event) {
	w.enter("sharedInformerFactory.InformerFor", 0)
	w.run("245 246 248 249", "type", w.s.Text(e.Val), "caller", w.s.Recorder().ActorName(e.Actor))
	if e.Case() == trace.CaseAgain {
		w.returns("250+* 251!")
		return
	}
	resync := w.ahead(trace.FactoryResync)
	w.set("period", state.Duration(resync.Period()))
	w.either(resync.After != 0, "250- 254 255-*", "250- 254 255+ 256")
	w.run("259 260- 263!")
	w.cause(trace.FactoryResync)
	w.returns("265")
}

func (w *walker) startFactory() {
	w.enter("sharedInformerFactory.StartWithContext", 0)
	w.run("168 169 171-")
	for w.peek(0).Op == trace.FactoryStart {
		e := w.peek(0)
		w.run("175/next", "type", w.s.Text(e.Val))
		w.either(e.Case() == trace.CaseAgain, "176-!", "176+ 177* 180!")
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
	w.returns("175/end")
}
