package loop

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Inside reports which boxes of the control loop a pipeline plan shows the inside of.
func Inside(plan string) (informer, queue bool) {
	informer = plan == scene.All || plan == scene.FIFO || plan == scene.Store
	return informer, plan == scene.All || !informer
}

// Opening returns the frames of an animation, for t from 0 to 1. It starts with the four boxes of the control
// loop, grows those that the plan opens, and ends with the pipeline diagram inside, which measures v.W×v.H.
func Opening(plan string, v View, inside []draw.Shape) func(t float64) []draw.Shape {
	l := fourBoxes(v, v.W, v.H, false)
	informer, queue := Inside(plan)
	opened := [2]rect{{0, 0, v.W, v.H}, {0, 0, v.W, v.H}} // the informer and the queue
	for i, colour := range []draw.Ink{draw.OK, draw.Dirty} {
		isBox := func(s draw.Shape) bool { return s.Part == pipeline.BoxMark && s.Stroke == colour }
		if at := slices.IndexFunc(inside, isBox); at >= 0 {
			opened[i] = rect{inside[at].X, inside[at].Y, inside[at].W, inside[at].H}
		}
	}
	return func(t float64) []draw.Shape {
		grow, reveal := min(max(t/.6, 0), 1), max(t-.6, 0)/.4
		grow *= grow * (3 - 2*grow)
		p := &painter{frame: &frame{language: language(v.Lang)}, layout: l}
		fade := func(from int, alpha float64) {
			for i := from; i < len(p.Out); i++ {
				p.Out[i] = draw.Faded(p.Out[i], alpha)
			}
		}
		box := func(at rect, name string, look flow.Box, subject bool) {
			p.tone = look.Edge
			p.partBox(at, look, subject)
			title := len(p.Out)
			p.title(at, subject, "", draw.Bold(name))
			fade(title, max(1-4*reveal, 0)) // it is gone before the labels inside can be read
		}
		box(l.server, p.say("server"), flow.ServerBox, false)
		if !informer {
			box(l.informers, p.say("part.informer"), flow.InformerBox, false)
		}
		if !queue {
			box(l.queue, p.say("part.queue"), flow.QueueBox, false)
		}
		box(l.reconcile, "Reconcile", flow.ReconcileBox, false)
		from, to := l.informers.centre(), l.queue.centre()
		watch := route{{l.server.right(), from.y}, {l.informers.x - 2, from.y}}
		if l.vertical {
			watch = route{{from.x, l.server.bottom()}, {from.x, l.informers.y - 2}}
		}
		for _, way := range []route{watch, {{l.informers.right(), from.y}, {l.queue.x - 2, from.y}}, {{from.x, l.informers.bottom()}, {from.x, l.reconcile.y - 2}},
			{{to.x, l.queue.bottom()}, {to.x, l.reconcile.y - 2}}, l.toSource(l.server, l.reconcile.centre().y, 0)} {
			p.arrow(way, draw.Neutral)
		}
		fade(0, 1-grow)
		first := len(p.Out)
		if informer {
			box(l.informers.towards(opened[0], grow), p.say("part.informer"), flow.InformerBox, true)
		}
		if queue {
			box(l.queue.towards(opened[1], grow), p.say("part.queue"), flow.QueueBox, true)
		}
		fade(first, 1-reveal)
		if first = len(p.Out); reveal > 0 {
			p.Out = append(p.Out, inside...)
			fade(first, reveal)
		}
		return p.Out
	}
}

// towards returns the rectangle at the fraction t of the way from r to end.
func (r rect) towards(end rect, t float64) rect {
	return rect{r.x + (end.x-r.x)*t, r.y + (end.y-r.y)*t, r.w + (end.w-r.w)*t, r.h + (end.h-r.h)*t}
}
