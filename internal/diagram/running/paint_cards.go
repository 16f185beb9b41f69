package running

import (
	"math"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/wasm/draw"
)

// ownColumns returns how many workers have a column to themselves.
func (p *painter) ownColumns() int {
	if p.hasCrowd {
		return p.columns - 1
	}
	return p.columns
}

// showCards writes on the card of each real worker how long it has been busy, or what its reconcile returned.
func (p *painter) showCards() {
	for i := range p.ownColumns() {
		var w worker
		if i < len(p.g.queue.workers) {
			w = p.g.queue.workers[i]
		}
		l := look{role: roleCard, n: i, text: "idle"}
		hasArrived := w.key != nil && !p.isOnItsWay(w.key)
		switch {
		case !hasArrived && w.result != "" && p.g.now < w.endedAt+NoteTime:
			l.text = string(w.result)
		case w.key != nil:
			l.text, l.size = "", float64(twoDigits(p.g.eventTime()-w.since))
		}
		p.pass(l, i, point{}, func(c *draw.Canvas) { p.paintStatus(c, l) })
	}
	if p.hasCrowd {
		p.update(&p.crowd, [4]int{p.g.queue.version}, p.paintCrowd)
	}
}

func (p *painter) paintStatus(c *draw.Canvas, l look) {
	card, status := p.workerCard(l.n), draw.Regular(brief(time.Duration(l.size)))
	if l.text != "" {
		status = draw.Inked(c.Msg("running.result."+l.text), draw.Text2)
	}
	switch Result(l.text) {
	case ResultError, ResultPanic:
		status.Ink, status.Bold = draw.Err, true
		paintRect(c, card.Rect, 7, draw.None, draw.Err).StrokeWidth = 2
	case ResultOK:
		status.Ink, status.Bold = draw.OK, true
	}
	runs := []draw.Run{draw.Bold("W" + strconv.Itoa(l.n+1) + " "), status}
	const roomForBoth = 70
	switch {
	case card.W >= roomForBoth:
	case l.text == "idle":
		runs = runs[:1]
	default:
		runs = runs[1:]
	}
	paintOnCard(c, card, runs...)
}

func paintOnCard(c *draw.Canvas, card diagram.WorkerCard, runs ...draw.Run) {
	bar := card.Bar()
	c.Words(card.Centre().X, bar.Y-(bar.X-card.X), diagram.TagSize, draw.Middle, draw.Text, runs...)
}

// paintCrowd draws the keys of the workers that share the last column as dots, and counts the busy ones.
func (p *painter) paintCrowd(c *draw.Canvas) {
	first, all := p.ownColumns(), p.g.queue.workers
	var held, both []*object
	for _, w := range all[min(first, len(all)):] {
		if w.key != nil && w.key.is(trace.Dirty) {
			both = append(both, w.key)
		} else if w.key != nil {
			held = append(held, w.key)
		}
	}
	left, right := p.column(first)-p.columnPitch/2+1, p.processing.Right()-3
	p.paintDots(c, both, between(left, p.bothY-p.token/2, p.getX-p.rail, p.bothY+p.token/2))
	p.paintDots(c, held, between(left, p.getY+p.rail, right, p.processing.Bottom()-2))

	card, busy, workers := p.workerCard(first), len(held)+len(both), max(len(all), p.g.queue.size)-first
	label := draw.Number(busy) + "/" + draw.Number(workers)
	if longer := c.Msg("running.busy", "count", label); smallWidth(longer) < card.W-2 {
		label = longer
	}
	paintOnCard(c, card, draw.Regular(label))
	if busy > 0 {
		diagram.PaintProgress(c, card.Bar(), draw.Proc, float64(busy)/float64(workers))
	}
}

func (p *painter) paintDots(c *draw.Canvas, keys []*object, area rect) {
	grid := diagram.FitGrid(area, len(keys), largestDot, smallestPitch)
	for i, scale := 0, grid.ScaleFor(len(keys)); i < len(keys); i += scale {
		p.paintToken(c, look{object: keys[i], size: grid.TokenSize(p.token), style: asKey}, grid.At(i/scale))
	}
}

// twoDigits rounds a duration to two significant digits, so that its label changes less often.
func twoDigits(d time.Duration) time.Duration {
	unit := time.Microsecond
	for d >= 100*unit {
		unit *= 10
	}
	return max(0, d).Round(unit)
}

// brief prints a duration in one unit, such as "34 ms" or "1.3 s".
func brief(d time.Duration) string {
	unit, name := time.Hour, " h"
	switch {
	case d < time.Millisecond:
		unit, name = time.Microsecond, " µs"
	case d < time.Second:
		unit, name = time.Millisecond, " ms"
	case d < 100*time.Second:
		unit, name = time.Second, " s"
	case d < 100*time.Minute:
		unit, name = time.Minute, " min"
	}
	n := math.Round(10*float64(d)/float64(unit)) / 10
	if n >= 10 {
		n = math.Round(n)
	}
	return strconv.FormatFloat(n, 'f', -1, 64) + name
}
