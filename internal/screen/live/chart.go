package live

import (
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/eventchart"
)

// This file is the chart below the graph, which is also the scrubber.

// chartSeconds returns the seconds that the chart covers, and the number of the last one, which has not ended.
func (p *playhead) chartSeconds() (seconds []eventchart.Bar, last int) {
	if p.world == nil {
		return make([]eventchart.Bar, eventchart.Span(0)), 0
	}
	last = p.sampled
	seconds = make([]eventchart.Bar, eventchart.Span(last+1))
	for ago := range min(len(seconds), last+1) {
		bar := p.log.Second(last - ago)
		if ago == 0 {
			bar.Queued = len(p.line.Head().Queue)
		} else if ago <= len(p.samples) {
			bar.Queued = p.samples[len(p.samples)-ago].queue
		}
		seconds[len(seconds)-1-ago] = bar
	}
	return seconds, last
}

// ScrubberFor draws the cluster's events and the simulated queue over the last minutes.
func (c *canvas) ScrubberFor(plan string, width, h float64) []draw.Shape {
	chart := eventchart.Recent{W: width, H: h, Queued: c.queueLength(plan), Text: c.t}
	chart.Seconds, chart.Last = c.chartSeconds()
	if c.Frozen() {
		chart.Ago = float64(chart.Last+1) - time.Duration(c.Moment()).Seconds()
	}
	return chart.Shapes()
}

func (m SeekAt) apply(l *Live) {
	if l.line == nil || m.Width <= 0 {
		return
	}
	seconds, last := l.chartSeconds()
	ago := (1 - m.X/m.Width) * float64(len(seconds))
	l.seek(stepAt(l.line, int64((float64(last+1)-ago)*float64(time.Second))))
}

// queueLength returns the length of the queue as a plan draws it.
func (c *canvas) queueLength(plan string) int {
	switch {
	case c.world == nil:
		return 0
	case c.ShowsGraph(plan):
		return c.shownGraph().Counts().Queued
	}
	return len(c.states()[0].Queue)
}

// ScrubKey changes whenever the result of Scrubber does.
type ScrubKey struct {
	span, second, length, frozen int
	latest                       eventchart.Bar
}

// ScrubKeyFor returns the current key. It stays the same while the chart is empty.
func (c *canvas) ScrubKeyFor(plan string) (k ScrubKey) {
	seconds, last := c.chartSeconds()
	k = ScrubKey{span: len(seconds), length: c.queueLength(plan), frozen: c.frozen, latest: seconds[len(seconds)-1]}
	if c.Frozen() || eventchart.Peak(seconds) != (eventchart.Bar{}) {
		k.second = last + 1
	}
	return k
}
