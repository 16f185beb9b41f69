package scene

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// axisIsTimeOnly reports whether failure counts on the delay axis would mislead, because the
// delays come from the token bucket or from AddAfter instead of from backoff.
func (c *canvas) axisIsTimeOnly(subject state.Key) bool {
	if !c.s.Walked(trace.LimitWhen) {
		return c.s.Walked(trace.HeapAdd)
	}
	return c.overruled(subject) || c.hasBucket() && slices.ContainsFunc(c.s.Heap, func(w state.Wait) bool {
		k, _ := c.s.Key(w.Key)
		return w.Due-w.Since > rung(max(k.Failures, 1), c.v.Detail.Base, c.v.Detail.Cap)
	})
}

// timeAxis labels the delay axis with durations only.
func (c *canvas) timeAxis(r rect4) {
	const size, gap = 13, 8
	end := draw.Exact(c.v.Detail.Cap)
	left, right := r.x0-2*gap, r.x1-draw.TextWidth(end, size, false, false)
	for _, ns := range []int64{1e7, 1e8, 1e9, 1e10, 6e10, 3e11} {
		x, label := c.rulerX(r, ns), draw.Exact(ns)
		half := draw.TextWidth(label, size, false, false) / 2
		if x-half < left+gap || x+half > right-gap {
			continue
		}
		c.Line(x, r.y1, x, r.y1+8, draw.Neutral, 2)
		c.Words(x, r.y1+27, size, draw.Middle, draw.Text2, draw.Regular(label))
		left = x + half
	}
	c.Line(r.x1, r.y1, r.x1, r.y1+8, draw.Neutral, 2)
	c.Words(r.x1, r.y1+27, size, draw.End, draw.Text2, draw.Regular(end))
	c.Fitted(r.cx(), r.y1+52, 14, r.w(), draw.Middle, draw.Text2, draw.Regular(c.Msg("stage.heap.remaining")))
}
