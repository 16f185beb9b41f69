package timechart

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// The geometry of a row in pixels. web/viewer/viewer.css aligns the lane names with it.
const (
	RowHeight      = 32
	expandedHeight = 96
	barHeight      = 18
	writeTop       = 7
	writeHeight    = 18
	eventY         = 48
	labelSize      = 12
	// arrowRoom is the width per cause below which only the selected reconcile gets arrows.
	arrowRoom = 16
	// maxArrows limits the arrows into the selected reconcile.
	maxArrows = 20
)

// Lane is a part of a row.
type Lane int

// The lanes of an expanded row, from the top. Any other row has only reconciles.
const (
	Writes Lane = iota
	Events
	Reconciles
)

// LaneAt returns the lane at a fraction of a row's height.
func LaneAt(y float64, expanded bool) Lane {
	if !expanded {
		return Reconciles
	}
	return max(Writes, min(Reconciles, Lane(y*expandedHeight/RowHeight)))
}

// Row draws a key's reconciles and waits. An expanded row also shows its writes and watch events.
func (c *Chart) Row(in *dom.Node, key analysis.KeyID, expanded bool) *dom.Node {
	height := float64(RowHeight)
	if expanded {
		height = expandedHeight
	}
	svg, top := c.svg(in, height), height-(RowHeight+barHeight)/2
	var grid layer
	for _, at := range c.ticks() {
		grid.line(c.x(at), 0, c.x(at), height)
	}
	grid.draw(svg, "grid")
	c.marks(svg, height)
	visible := c.Between(c.Keys[key].Reconciles, c.From, c.To)
	causes := c.causesUntil(key, c.To)
	c.waits(svg, causes, visible, top)
	if expanded {
		c.links(svg, causes[len(c.causesUntil(key, c.From-1)):], visible, top)
	}
	c.reconciles(svg, visible, top)
	if len(c.Matches) > 0 {
		c.matches(svg, slices.DeleteFunc(slices.Clone(visible), func(id analysis.ReconcileID) bool {
			_, found := slices.BinarySearch(c.Matches, id)
			return !found
		}), top+barHeight+4)
	}
	return svg
}

func (c *Chart) causesUntil(key analysis.KeyID, at int64) []analysis.CauseID {
	all := c.Keys[key].Causes
	return all[:sort.Search(len(all), func(i int) bool { return c.At(c.Causes[all[i]].Seq) > at })]
}

// waits draws the delays, and the requests that no worker has taken.
func (c *Chart) waits(svg *dom.Node, causes []analysis.CauseID, visible []analysis.ReconcileID, top float64) {
	var delayed, queued layer
	y, busy := top+barHeight/2, 0.0
	if len(visible) > 0 {
		busy = c.xOf(c.Reconciles[visible[len(visible)-1]].End)
	}
	for _, id := range causes {
		cause := &c.Causes[id]
		if cause.Ready != 0 && cause.Reconcile == 0 {
			queued.bar(c.xOf(cause.Ready), c.xOf(cause.Dropped), top, barHeight)
		}
		if cause.Due == 0 {
			continue
		}
		x0, x1 := max(0, c.xOf(cause.Seq)), c.xOf(cmp.Or(cause.Ready, cause.Dropped))
		if !delayed.advances(x1) {
			continue
		}
		if x1 >= c.Width && cause.Due > c.To {
			text := c.DueIn(cause.Due - c.To)
			if left := c.Width - draw.TextWidth(text, labelSize, false, false) - 4; left > max(x0, busy)+16 {
				label(svg, "due", left, y+4, text)
				x1, busy = left-6, c.Width
			}
		}
		delayed.line(x0, y, x1, y)
	}
	delayed.draw(svg, "delayed")
	queued.draw(svg, "queued")
}

func (c *Chart) reconciles(svg *dom.Node, visible []analysis.ReconcileID, top float64) {
	var queued, running, failed, selected layer
	bars := svg.Add("g", "") // below the labels
	var covered, coveredBad analysis.Seq
	for _, id := range visible {
		r := &c.Reconciles[id]
		until, bad := &covered, hasFailed(r)
		if bad {
			until = &coveredBad
		}
		if r.End != 0 && r.End < *until && id != c.Selected {
			continue
		}
		*until = c.pixelEnd(r.End, len(visible))
		x0, x1 := c.xOf(r.Start), c.xOf(r.End)
		if ready := c.xOf(r.Ready); x0-ready >= 1 {
			queued.bar(ready, x0, top, barHeight)
		}
		if bad {
			failed.bar(x0, x1, top, barHeight)
		} else {
			running.bar(x0, x1-1, top, barHeight)
		}
		if id == c.Selected {
			selected.bar(x0-2, max(x1, x0+minBar)+2, top-2, barHeight+4)
		}
		if left, room := max(0, x0)+4, min(x1, c.Width)-max(0, x0)-6; room > labelSize {
			if text := c.caption(id, bad); draw.TextWidth(text, labelSize, false, false) <= room {
				label(svg, "on-bar", left, top+13, text)
			} else if bad {
				label(svg, "on-bar", left, top+13, "✕")
			}
		}
	}
	queued.draw(bars, "queued")
	running.draw(bars, "running")
	failed.draw(bars, "failed")
	selected.draw(bars, "selected")
}

func (c *Chart) caption(id analysis.ReconcileID, failed bool) string {
	text := "#" + strconv.Itoa(int(c.Reconciles[id].Number))
	if !failed {
		return text
	}
	for _, w := range c.WritesOf(id) {
		if code := c.Writes[w].Code; code >= 400 {
			text = strconv.Itoa(int(code))
		}
	}
	return "✕ " + text
}

// links draws the key's writes, the watch events that enqueued it, and arrows between them.
func (c *Chart) links(svg *dom.Node, causes []analysis.CauseID, visible []analysis.ReconcileID, top float64) {
	var writes, rejected, events, stems layer
	below := svg.Add("g", "") // the labels
	roomy := float64(max(len(causes), len(visible)))*arrowRoom <= c.Width
	var covered analysis.Seq
	for _, r := range visible {
		if end := c.Reconciles[r].End; end != 0 && end < covered {
			continue
		}
		for _, id := range c.WritesOf(r) {
			covered = c.pixelEnd(c.Writes[id].Sent, len(visible))
			w, bars := &c.Writes[id], &writes
			if w.Code >= 400 || w.Error != 0 {
				bars = &rejected
			}
			x, end := c.xOf(w.Sent), c.xOf(cmp.Or(w.Answered, c.Reconciles[r].End))-1
			bars.bar(x, end, writeTop, writeHeight)
			c.labelWrite(svg, id, max(0, x), min(c.Width, end))
			if roomy && stems.advances(x) {
				stems.line(x, top, x, writeTop+writeHeight)
			}
		}
	}
	stems.draw(svg, "link")
	covered = 0
	for _, id := range causes {
		if cause := &c.Causes[id]; cause.Call == 0 || cause.Seq < covered {
			continue
		} else if roomy {
			c.arrow(svg, id, top, "")
		} else if x := c.xOf(cause.Seq); events.advances(x + 1) {
			events.line(x, eventY, x, eventY)
			covered = c.pixelEnd(cause.Seq, len(causes))
		}
	}
	events.draw(svg, "event")
	for i, id := range c.CausesOf(c.Selected) {
		if i < maxArrows && c.Causes[id].Call != 0 {
			c.arrow(svg, id, top, " chosen")
		}
	}
	writes.draw(below, "write")
	rejected.draw(below, "failed")
}

// labelWrite puts as many words of a write's label on its bar as fit.
func (c *Chart) labelWrite(svg *dom.Node, id analysis.WriteID, left, right float64) {
	const padding = 4
	if right-left < 3*labelSize {
		return
	}
	for words := strings.Fields(c.WriteLabel(id)); len(words) > 0; words = words[:len(words)-1] {
		if text := strings.Join(words, " "); draw.TextWidth(text, labelSize, false, false) <= right-left-2*padding {
			label(svg, "on-bar", left+padding, writeTop+13, text)
			return
		}
	}
}

// arrow draws one watch event with its way to a reconcile, and from the write behind it if that is in this row.
func (c *Chart) arrow(svg *dom.Node, id analysis.CauseID, top float64, class string) {
	var lines, dot layer
	cause, link := &c.Causes[id], c.Link(id)
	x := c.xOf(cause.Seq)
	if w := &c.Writes[link.Write]; c.Reconciles[link.From].Key == cause.Key {
		lines.line(min(x, c.xOf(w.Answered)), writeTop+writeHeight, x, eventY)
	}
	if cause.Reconcile != 0 {
		lines.arrow(x, eventY, c.xOf(c.Reconciles[cause.Reconcile].Start), top-3)
	}
	lines.draw(svg, "link "+link.Confidence.String()+class)
	dot.line(x, eventY, x, eventY)
	dot.draw(svg, "event"+class)
}
