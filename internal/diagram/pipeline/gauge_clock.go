package pipeline

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// clockGauge is a time axis with a tick for each of an informer's resync checks. Times are in ns.
type clockGauge struct {
	ID          string
	Now         int64 // a bar
	Next, Every int64 // the checks
	Due         int64 // a ring: the handler's period is over
	Resync      int64 // a dot: the check that resyncs the handler; 0 leaves it out
}

// Set places the clock at the end of a line.
func (k clockGauge) Set(f *flow.Flow) {
	const checks, width, height = 3, 220.0, 31.0
	r := f.PlaceRight(min(width, f.Room.W), height)
	c := f.Canvas
	if c == nil {
		return
	}
	first := k.Next - k.Every
	last := first + checks*k.Every
	x := func(ns int64) float64 {
		const margin = 16 // for the outer labels
		return r.X + margin + float64(min(max(ns, first), last)-first)/float64(last-first)*(r.W-2*margin)
	}
	y := r.Y + 9
	showsResync := k.Resync != 0 && k.Resync <= last
	times := newAxisLabels(c, r, y+19, f.Style.Size)
	c.As(k.ID, func() {
		c.Line(x(first), y, x(last), y, draw.Neutral, 1.5)
		if showsResync {
			times.Put(x(k.Resync), draw.Bold(draw.Exact(k.Resync)))
		}
		for i := range int64(checks + 1) {
			at := first + i*k.Every
			c.Line(x(at), y-4, x(at), y+4, draw.Neutral, 1.5)
			times.Put(x(at), draw.Regular(draw.Exact(at)))
		}
		if showsResync {
			c.Line(x(k.Due), y, x(k.Resync), y, draw.Wait, 3)
		}
		if k.Due <= last {
			c.Disc(x(k.Due), y, 4, draw.Plate, draw.Wait, 2)
		}
		if showsResync {
			c.Disc(x(k.Resync), y, 5, draw.Wait, draw.None, 0)
		}
		c.Line(x(k.Now), y-9, x(k.Now), y+4, draw.Text, 2.5)
	})
}
