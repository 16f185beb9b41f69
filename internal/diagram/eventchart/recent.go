package eventchart

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Recent is the chart of the last minutes, with its legend and its axis. Time runs linearly from x = 0 to W, which is now.
type Recent struct {
	W, H    float64
	Seconds []Bar   // oldest first; there are as many as Span has returned
	Last    int     // the number of the last second, which keeps seconds in the same bar while the chart moves
	Queued  int     // at the playhead
	Ago     float64 // the seconds from the playhead to now
	Text    func(key string, args ...string) string
}

// MaxSpan is the number of seconds in the longest chart.
const MaxSpan = 300

// Span returns the number of seconds in the chart of a watch of some age. It grows in steps, so that bars keep their width.
func Span(age int) int {
	for _, span := range []int{60, 120} {
		if age <= span {
			return span
		}
	}
	return MaxSpan
}

// Sizes, px.
const (
	textSize   = diagram.LabelSize
	textLine   = 19.0
	swatch     = 14.0 // with the gap after it
	legendGap  = 16.0
	leastPitch = 3.5
	leastPlot  = 24.0
)

// Shapes draws the chart.
func (r Recent) Shapes() []draw.Shape {
	c := &draw.Canvas{}
	plot := layout.Rect{Y: textLine, W: r.W, H: r.H - textLine}
	if plot.H >= leastPlot+textLine {
		plot.H -= textLine
		r.paintAxis(c, plot.Y+plot.H)
	}
	r.paintLegend(c)
	c.Box(plot.X, plot.Y, plot.W, plot.H, 4, draw.Panel, draw.None, 0)
	Paint(c, layout.Rect{Y: plot.Y + 3, W: plot.W, H: plot.H - 3}, r.bars())
	c.Line(0, plot.Y+plot.H, r.W, plot.Y+plot.H, draw.Neutral, 1)
	head := min(max(r.x(r.Ago), 1), r.W-1)
	c.Line(head, plot.Y, head, plot.Y+plot.H, draw.Text, 2)
	return c.Out
}

func (r Recent) x(ago float64) float64 { return r.W * (1 - ago/float64(len(r.Seconds))) }

// bars returns one bar for each second. If those would be too thin, a bar has the peak of several seconds.
func (r Recent) bars() (bars []Bar) {
	group := int(leastPitch*float64(len(r.Seconds))/max(r.W, 1)) + 1
	for end := len(r.Seconds) + (group - 1 - r.Last%group); end > 0; end -= group {
		bars = append(bars, Peak(r.Seconds[max(end-group, 0):min(end, len(r.Seconds))]))
	}
	slices.Reverse(bars)
	return bars
}

// legendEntry is a label with its swatch.
type legendEntry struct {
	ink  draw.Ink
	runs []draw.Run
}

// legends returns the wordings of the legend, longest first.
func (r Recent) legends() [][]legendEntry {
	peak := Peak(r.Seconds)
	peak.Queued = max(peak.Queued, r.Queued) // the queue is sampled only once a second
	entry := func(ink draw.Ink, key string, args ...string) legendEntry {
		return legendEntry{ink, []draw.Run{draw.Regular(r.Text(key, args...))}}
	}
	events := entry(draw.Proc, "history.events", "peak", draw.Number(peak.Events))
	queue := entry(draw.Dirty, "history.queue", "keys", draw.Number(r.Queued))
	full := []legendEntry{events, entry(draw.Dirty, "history.queue.peak", "keys", draw.Number(r.Queued), "peak", draw.Number(peak.Queued))}
	short := []legendEntry{entry(draw.Proc, "history.events.short", "peak", draw.Number(peak.Events)), queue}
	if peak.Events == 0 {
		events = entry(draw.Proc, "history.events.none")
		full[0], short[0] = events, events
	}
	if peak.Failing == 0 {
		return [][]legendEntry{full, {events, queue}, short}
	}
	return [][]legendEntry{
		{events, entry(draw.Err, "history.failing"), full[1]},
		{short[0], entry(draw.Err, "history.failing.short"), queue},
		short,
	}
}

func (r Recent) paintLegend(c *draw.Canvas) {
	const baseline = 13
	var legend []legendEntry
	for _, legend = range r.legends() {
		width := -legendGap
		for _, e := range legend {
			width += swatch + draw.Width(e.runs, textSize) + legendGap
		}
		if width <= r.W {
			break
		}
	}
	x := 0.0
	for _, e := range legend {
		width := draw.Width(e.runs, textSize)
		if x+swatch+width > r.W {
			return
		}
		if e.ink == draw.Dirty {
			c.Line(x, baseline-4.5, x+swatch-4, baseline-4.5, e.ink, lineWidth)
		} else {
			c.Box(x+4, baseline-10, swatch-8, 11, 1, e.ink, draw.None, 0)
		}
		c.Words(x+swatch, baseline, textSize, draw.Start, draw.Text2, e.runs...)
		x += swatch + width + legendGap
	}
}

func (r Recent) paintAxis(c *draw.Canvas, top float64) {
	const leastApart = 64 // px
	span := len(r.Seconds)
	step := span
	for _, finer := range []int{60, 30, 15} {
		if finer*5 >= span && r.W*float64(finer)/float64(span) >= leastApart {
			step = finer
		}
	}
	for ago := 0; ago <= span; ago += step {
		label, anchor := "−"+strconv.Itoa(ago)+" s", draw.Middle
		if step%60 == 0 {
			label = "−" + strconv.Itoa(ago/60) + " min"
		}
		switch ago {
		case 0:
			label, anchor = r.Text("stage.now"), draw.End
		case span:
			anchor = draw.Start
		}
		x := r.x(float64(ago))
		c.Line(x, top, x, top+4, draw.Neutral, 1)
		c.Words(x, top+textLine-3, textSize, anchor, draw.Text2, draw.Regular(label))
	}
}
