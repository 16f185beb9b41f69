// Package loadchart draws the queue depth, the wait and the busy workers of one or two load runs.
package loadchart

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Metric is the subject of a chart.
type Metric struct {
	Name       string
	Prometheus string

	isTime bool
	// of returns false if the metric has no value in a sample of that length.
	of func(s load.Sample, length time.Duration) (float64, bool)
}

// Metrics lists the charts.
var Metrics = []Metric{
	{"depth", "workqueue_depth", false, func(s load.Sample, _ time.Duration) (float64, bool) {
		return float64(s.Depth), true
	}},
	{"wait", "workqueue_queue_duration_seconds", true, func(s load.Sample, _ time.Duration) (float64, bool) {
		return float64(s.Wait), s.Taken > 0 || s.Depth == 0
	}},
	{"busy", "controller_runtime_active_workers", false, func(s load.Sample, length time.Duration) (float64, bool) {
		return float64(s.Busy) / float64(length), true
	}},
}

// Inks are the colours of the run before a fix, and of the run after it.
var Inks = [2]draw.Ink{draw.Dirty, draw.Proc}

// Dash marks the run after a fix, so that colour is not the only sign.
var Dash = [2]float64{6, 3}

// The measures of a chart, in px. web/app/load.css places the playhead with the same margins.
const (
	Height     = 136
	leftMargin = 56
	plotTop    = 44
	plotBottom = Height - 20
	textSize   = 13
)

// Plot returns the area of the curves in a chart of a width.
func Plot(w float64) layout.Rect {
	return layout.Rect{X: leftMargin, Y: plotTop, W: w - leftMargin, H: plotBottom - plotTop}
}

// curve returns a run's samples up to a time, with X in nanoseconds.
func (m *Metric) curve(run *load.Result, end time.Duration) (points []layout.Point, peak float64) {
	for i, sample := range run.Series.Samples {
		from := time.Duration(i) * run.Series.Interval
		length := min(run.Series.Interval, run.Settings.Duration-from)
		if length <= 0 || from >= end {
			break
		}
		if value, ok := m.of(sample, length); ok {
			points = append(points, layout.Point{X: float64(min(from+length/2, end)), Y: value})
			peak = max(peak, value)
		}
	}
	return points, peak
}

func (m *Metric) format(t load.Text, value float64) string {
	if m.isTime {
		return load.Span(t, time.Duration(value))
	}
	return load.Count(int(math.Ceil(value)))
}

// Describe returns the text alternative of a chart.
func (m *Metric) Describe(t load.Text, runs []*load.Result) string {
	var peaks [2]string
	for i, run := range runs {
		_, peak := m.curve(run, runs[0].Settings.Duration)
		peaks[i] = m.format(t, peak)
	}
	key := "load.chart.peak"
	if len(runs) > 1 {
		key = "load.chart.peaks"
	}
	return t(key, "name", t("load.chart."+m.Name), "metric", m.Prometheus, "before", peaks[0], "after", peaks[1])
}

// Draw returns a chart of one or two runs. The first run decides the time axis.
func (m *Metric) Draw(t load.Text, runs []*load.Result, w float64) []draw.Shape {
	end := max(runs[0].Settings.Duration, 1)
	var curves [2][]layout.Point
	top := 1.0
	if m.isTime {
		top = float64(time.Millisecond)
	}
	for i, run := range runs {
		points, peak := m.curve(run, end)
		curves[i] = points
		top = max(top, math.Ceil(peak))
	}

	c := &draw.Canvas{}
	c.Words(0, 14, 15, draw.Start, draw.Text, draw.Bold(t("load.chart."+m.Name)))
	note(c, 0, 30, draw.Start, m.Prometheus)
	note(c, leftMargin-6, plotTop+5, draw.End, m.format(t, top))
	note(c, leftMargin-6, plotBottom+4, draw.End, "0")
	c.Line(leftMargin, plotTop, w, plotTop, draw.Line2, 1)
	c.Line(leftMargin, plotBottom, w, plotBottom, draw.Line, 1)
	timeAxis(c, t, runs[0], w)
	plot := Plot(w)
	for i, points := range curves {
		for j, p := range points {
			points[j] = layout.Point{X: plot.X + plot.W*p.X/float64(end), Y: plotBottom - plot.H*p.Y/top}
		}
		drawCurve(c, points, i)
	}
	return c.Out
}

func drawCurve(c *draw.Canvas, points []layout.Point, run int) {
	if len(points) == 0 {
		return
	}
	line := draw.From(points[0].X, points[0].Y)
	area := draw.From(points[0].X, plotBottom)
	for _, p := range points {
		line.To(p.X, p.Y)
		area.To(p.X, p.Y)
	}
	if run > 0 {
		c.Path(line, Inks[run], 2).Dash = Dash
		return
	}
	c.Add(draw.Shape{Kind: draw.Path, Segs: area.V(plotBottom).Close().Segs, Fill: draw.DirtyTint})
	c.Path(line, Inks[run], 2)
}

// timeAxis names the end of the run, and marks the user's change.
func timeAxis(c *draw.Canvas, t load.Text, run *load.Result, w float64) {
	const baseline, gap = Height - 3, 10
	end := load.Span(t, run.Settings.Duration)
	note(c, w, baseline, draw.End, end)
	if run.Changes == 0 {
		return
	}
	x := leftMargin + Plot(w).W*float64(run.Change.At)/float64(max(run.Settings.Duration, 1))
	c.Add(draw.Shape{Kind: draw.Path, Fill: draw.Text, Segs: draw.From(x, plotBottom+1).To(x+4, plotBottom+7).H(x - 4).Close().Segs})
	label := t("load.chart.change")
	half := draw.TextWidth(label, textSize, false, false) / 2
	rightmost := w - draw.TextWidth(end, textSize, false, false) - gap - half
	note(c, min(x, rightmost), baseline, draw.Middle, label)
}

func note(c *draw.Canvas, x, y float64, anchor draw.Anchor, text string) {
	c.Words(x, y, textSize, anchor, draw.Text2, draw.Regular(text))
}
