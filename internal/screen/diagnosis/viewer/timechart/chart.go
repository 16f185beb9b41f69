// Package timechart draws the charts of the recording viewer as SVG: an overview, a time axis and one
// row per key. The size of a drawing depends on its width, not on the number of events.
package timechart

import (
	"math"
	"sort"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Chart maps a time range to pixels.
type Chart struct {
	*analysis.Analysis
	From, To   int64 // ns; From < To
	Width      float64
	Playhead   int64
	Selected   analysis.ReconcileID
	DueIn      func(ns int64) string // labels a delay that ends after To
	WriteLabel func(analysis.WriteID) string

	Occurrences []analysis.Seq         // of findings
	Occurrence  analysis.Seq           // the selected one, or 0
	Matches     []analysis.ReconcileID // to mark, in order
}

// margin is how far outside the chart a shape may reach, in pixels.
const margin = 2000

func (c *Chart) x(at int64) float64 {
	return max(-margin, min(c.Width+margin, float64(at-c.From)/float64(c.To-c.From)*c.Width))
}

// xOf returns the position of an event, or of the recording's end if the event has not happened.
func (c *Chart) xOf(seq analysis.Seq) float64 { return c.x(c.Until(seq)) }

// SeqAt returns the last event at or before a time, or the first event.
func SeqAt(a *analysis.Analysis, at int64) analysis.Seq {
	return analysis.Seq(max(1, sort.Search(int(a.Rec.Len()), func(i int) bool { return a.Rec.Event(uint64(i+1)).At > at })))
}

// pixelEnd returns the last event within a pixel after seq, so that a row with more items than pixels
// can skip the items that would add nothing. It returns 0 for a row with fewer items.
func (c *Chart) pixelEnd(seq analysis.Seq, items int) analysis.Seq {
	if items < 4*int(c.Width) {
		return 0
	}
	return SeqAt(c.Analysis, c.Until(seq)+(c.To-c.From)/int64(c.Width))
}

func px(v float64) string { return strconv.Itoa(int(math.Round(v))) }

func (c *Chart) svg(in *dom.Node, height float64) *dom.Node {
	return in.Add("svg", "").Set("width", px(c.Width)).Set("height", px(height)).Flag("aria-hidden", true)
}

func label(in *dom.Node, class string, x, y float64, text string) {
	in.Add("text."+class, text).Set("x", px(x)).Set("y", px(y))
}

// layer collects shapes of one class in one SVG path.
type layer struct {
	d     []byte
	right float64 // of the last bar
}

func (l *layer) to(command byte, x, y float64) *layer {
	l.d = strconv.AppendInt(append(l.d, command), int64(math.Round(x)), 10)
	l.d = strconv.AppendInt(append(l.d, ' '), int64(math.Round(y)), 10)
	return l
}

func (l *layer) line(x0, y0, x1, y1 float64) { l.to('M', x0, y0).to('L', x1, y1) }

// minBar is the width of the shortest bar, in pixels.
const minBar = 2

// advances reports whether a shape that ends at x would cover a new pixel. Shapes come from left to right.
func (l *layer) advances(x float64) bool {
	if x < l.right+1 {
		return false
	}
	l.right = x
	return true
}

func (l *layer) bar(x0, x1, y, height float64) {
	if x1 = max(x1, x0+minBar); l.advances(x1) {
		l.to('M', x0, y).to('L', x1, y).to('L', x1, y+height).to('L', x0, y+height)
		l.d = append(l.d, 'z')
	}
}

func (l *layer) arrow(x0, y0, x1, y1 float64) {
	const head = 6
	length := math.Hypot(x1-x0, y1-y0)
	dx, dy := (x1-x0)/length*head, (y1-y0)/length*head
	l.line(x0, y0, x1, y1)
	l.to('M', x1-dx-dy*.6, y1-dy+dx*.6).to('L', x1, y1).to('L', x1-dx+dy*.6, y1-dy-dx*.6)
}

func (l *layer) draw(in *dom.Node, class string) {
	if len(l.d) > 0 {
		in.Add("path."+class, "").Set("d", string(l.d))
	}
}

// tickStep returns a round interval that leaves room for a label at each tick.
func (c *Chart) tickStep() int64 {
	const labelWidth = 72
	least := min(1e17, float64(c.To-c.From)*labelWidth/c.Width)
	for step := int64(1); ; step *= 10 {
		for _, factor := range [...]int64{1, 2, 5} {
			if float64(step*factor) >= least {
				return step * factor
			}
		}
	}
}

func (c *Chart) ticks() (times []int64) {
	step := c.tickStep()
	for i := c.From / step; i <= c.To/step; i++ {
		if i*step >= c.From {
			times = append(times, i*step)
		}
	}
	return times
}

// Axis draws the labels of the time axis, in seconds since the process started.
func (c *Chart) Axis(in *dom.Node) {
	svg := c.svg(in, 20)
	decimals := max(0, 10-len(strconv.FormatInt(c.tickStep(), 10)))
	for _, at := range c.ticks() {
		text := strconv.FormatFloat(float64(at)/1e9, 'f', decimals, 64) + " s"
		half := 3.2 * float64(len(text))
		label(svg, "v-tick", max(half, min(c.Width-half, c.x(at))), 14, text)
	}
}

// marks draws the playhead and the periods in which events were lost.
func (c *Chart) marks(svg *dom.Node, height float64) {
	var gaps, playhead layer
	for _, g := range c.Gaps {
		gaps.bar(c.x(c.At(g.Seq-1)), c.xOf(min(g.Seq+1, analysis.Seq(c.Rec.Len()))), 0, height)
	}
	gaps.draw(svg, "gap")
	playhead.line(c.x(c.Playhead), 0, c.x(c.Playhead), height)
	playhead.draw(svg, "playhead")
}

// Overview draws how often a controller reconciled and failed, below the occurrences of findings and
// the matches. It frames the range from..to unless that is empty.
func (c *Chart) Overview(in *dom.Node, controller analysis.ControllerID, from, to int64) *dom.Node {
	const height, pitch, dotY, tallest = 56, 5, 8, 33
	svg := c.svg(in, height)
	counts, most := c.Histogram(controller, c.From, c.To, int(c.Width/pitch)), 1
	for _, n := range counts {
		most = max(most, n)
	}
	failures := c.failures(controller, len(counts))
	var bars, failed, frame, dots, chosen layer
	for i, n := range counts {
		x := c.Width * float64(i) / float64(len(counts))
		bar := func(l *layer, n int) {
			if h := 3 + tallest*float64(n)/float64(most); n > 0 {
				l.bar(x, x+pitch-1, height-3-h, h)
			}
		}
		bar(&bars, n)
		bar(&failed, min(n, failures[i]))
	}
	bars.draw(svg, "rate")
	failed.draw(svg, "failed")
	c.marks(svg, height)
	c.matches(svg, c.Matches, height-2)
	for _, seq := range c.Occurrences {
		dots.line(c.xOf(seq), dotY, c.xOf(seq), dotY)
	}
	dots.draw(svg, "occurrence")
	if c.Occurrence != 0 {
		x := max(dotY, min(c.Width-dotY, c.xOf(c.Occurrence)))
		chosen.line(x, dotY, x, dotY)
		chosen.draw(svg, "occurrence current")
	}
	if to > from {
		frame.bar(max(1, c.x(from)-2), min(c.Width-1, c.x(to)+2), 1, height-2)
		frame.draw(svg, "selected")
	}
	return svg
}

func hasFailed(r *analysis.Reconcile) bool {
	return r.Outcome >= analysis.Failed && r.Outcome <= analysis.Panicked
}

// failures counts the failed reconciles in equal parts of the chart. Controller 0 means all.
func (c *Chart) failures(controller analysis.ControllerID, parts int) []int {
	counts := make([]int, parts)
	controllers := c.Controllers
	if controller != 0 {
		controllers = controllers[controller : controller+1]
	}
	for i := range controllers {
		for _, id := range controllers[i].Reconciles {
			if r := &c.Reconciles[id]; hasFailed(r) {
				counts[max(0, min(parts-1, int(c.xOf(r.Start)/c.Width*float64(parts))))]++
			}
		}
	}
	return counts
}

// matches underlines reconciles.
func (c *Chart) matches(svg *dom.Node, list []analysis.ReconcileID, y float64) {
	var marks layer
	for _, id := range list {
		r := &c.Reconciles[id]
		marks.bar(c.xOf(r.Start)-1, max(c.xOf(r.End), c.xOf(r.Start)+3), y-2, 4)
	}
	marks.draw(svg, "match")
}
