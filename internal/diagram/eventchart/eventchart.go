// Package eventchart draws a cluster's watch events as bars, with the length of the simulated queue over them.
package eventchart

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Bar is one period.
type Bar struct {
	Events  int
	Failing int // those of Events whose object reports a failure
	Queued  int // keys
}

// The IDs of the shapes.
const (
	EventsID  = "chart:events"
	FailingID = "chart:failing"
	QueueID   = "chart:queue"
)

// The bars and the line each have their own scale. These are the least values that fill the height, so that a
// single event or key does not look like a peak.
const fullEvents, fullQueue = 10, 5

// Sizes, px.
const (
	lowestBar = 4.0
	widestBar = 10.0
	lineWidth = 2.0
)

// Paint spreads bars evenly across a box.
func Paint(c *draw.Canvas, box layout.Rect, bars []Bar) {
	if len(bars) == 0 {
		return
	}
	peak := Peak(bars)
	pitch := box.W / float64(len(bars))
	width, base := min(pitch*0.7, widestBar), box.Y+box.H
	for i, bar := range bars {
		x := box.X + float64(i)*pitch + (pitch-width)/2
		heightOf := func(events int) float64 {
			return max(lowestBar, box.H*float64(events)/float64(max(peak.Events, fullEvents)))
		}
		if h := heightOf(bar.Events); bar.Events > bar.Failing {
			c.Box(x, base-h, width, h, 1, draw.Proc, draw.None, 0).ID = EventsID
		}
		if h := heightOf(bar.Failing); bar.Failing > 0 {
			c.Box(x, base-h, width, h, 1, draw.Err, draw.None, 0).ID = FailingID
		}
	}
	if peak.Queued > 0 {
		paintQueue(c, box, bars, max(peak.Queued, fullQueue))
	}
}

// paintQueue draws the line only around the periods with a queue, so that it hides no low bars elsewhere.
func paintQueue(c *draw.Canvas, box layout.Rect, bars []Bar, full int) {
	pitch := box.W / float64(len(bars))
	point := func(i int) (x, y float64) {
		return box.X + (float64(i)+0.5)*pitch, box.Y + box.H*(1-float64(bars[i].Queued)/float64(full))
	}
	for i := 0; i < len(bars); i++ {
		if bars[i].Queued == 0 {
			continue
		}
		line := draw.From(point(max(i-1, 0)))
		for ; i < len(bars) && bars[i].Queued > 0; i++ {
			line.To(point(i))
		}
		line.To(point(min(i, len(bars)-1)))
		c.Path(line, draw.Panel, lineWidth+2) // sets it off from the bars
		c.Path(line, draw.Dirty, lineWidth).ID = QueueID
	}
}

// Peak returns the largest value of each field.
func Peak(bars []Bar) (peak Bar) {
	for _, bar := range bars {
		peak = Bar{max(peak.Events, bar.Events), max(peak.Failing, bar.Failing), max(peak.Queued, bar.Queued)}
	}
	return peak
}
