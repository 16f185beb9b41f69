package replay

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/eventchart"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// paintEvents draws the Live view's chart: the cluster's watch events, and the queue at the end of each bar. A bar is
// about a second if there is room.
func (c *timelinePainter) paintEvents() {
	const leastBars = 30 // so that a short history still has a shape
	seconds := int((c.to - c.from) / time.Second)
	src, bars := c.player.src, make([]eventchart.Bar, max(1, min(int(c.w/timelinePitch), max(seconds, leastBars))))
	rec := src.Analysis.Rec
	queued, reached := 0, 0
	for e := range rec.Range(1, rec.Len()) {
		for at := min(len(bars)-1, int(c.x(time.Duration(e.At))/max(c.w, 1)*float64(len(bars)))); reached < at; {
			bars[reached].Queued = queued
			reached++
		}
		switch {
		case isWatchEvent(&e):
			bars[reached].Events++
			if f := src.Facts[e.Val]; f != nil && f.State == health.Failing {
				bars[reached].Failing++
			}
		case e.Op.Info().Bits:
			queued += int(e.After&trace.Queued) - int(e.Before&trace.Queued)
		}
	}
	bars[reached].Queued = queued
	eventchart.Paint(&c.Canvas, layout.Rect{Y: timelinePad, W: c.w, H: c.h - 2*timelinePad}, bars)
}
