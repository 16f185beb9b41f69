package running

import (
	"math"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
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
		if hasArrived {
			p.showNumber(i, w.number)
		}
	}
	if p.hasCrowd {
		p.update(&p.crowd, [4]int{p.g.queue.version}, p.paintCrowd)
		if p.loner != nil {
			p.showHeld(p.loner, p.ownColumns())
		}
	}
}

// showNumber says how often a worker's key has been reconciled. It tells a loop from a slowed-down single change.
func (p *painter) showNumber(column, n int) {
	at := pt(p.column(column), p.heldY+p.token/2+lineH/2+3)
	if n < 2 || at.Y+lineH/2 > p.reconcile.Y+p.pad {
		return
	}
	p.pass(look{role: roleNumber, n: n}, column, at, func(c *draw.Canvas) {
		words := "#" + draw.Number(n)
		for _, message := range [...]string{"running.number.short", "running.number"} {
			if longer := c.Msg(message, "n", draw.Number(n)); smallWidth(longer) <= p.columnPitch {
				words = longer
			}
		}
		paintRect(c, around(point{}, smallWidth(words)+4, lineH-2), 4, draw.Plate, draw.None)
		c.Words(0, 4.5, diagram.LabelSize, draw.Middle, draw.Text, draw.Regular(words))
	})
}

func (p *painter) paintStatus(c *draw.Canvas, l look) {
	card, status := p.workerCard(l.n), draw.Regular(brief(time.Duration(l.size)))
	if l.text != "" {
		status = draw.Inked(c.Msg("running.result."+l.text), draw.Text2)
	}
	switch Result(l.text) {
	case ResultError, ResultPanic, ResultRetry:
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
	c.Words(card.Centre().X, bar.Y-(bar.X-card.X), diagram.LabelSize, draw.Middle, draw.Text, runs...)
}

// paintCrowd draws the keys of the workers that share the last column, and counts the busy ones.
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
	card, busy, workers := p.workerCard(first), len(held)+len(both), max(len(all), p.g.queue.size)-first
	p.loner = nil
	if busy == 1 {
		p.loner = append(held, both...)[0]
	} else {
		p.paintCrowdKeys(c, both, between(left, p.bothY-p.token/2, p.getX-p.rail, p.bothY+p.token/2))
		p.paintCrowdKeys(c, held, between(left, p.getY+p.rail, right, p.processing.Bottom()-2))
	}
	label := draw.Number(busy) + "/" + draw.Number(workers)
	names := "*W" + strconv.Itoa(first+1) + "–" + strconv.Itoa(first+workers) + ":* "
	for _, longer := range [...]string{c.Msg("running.busy", "count", label), names + c.Msg("running.busy", "count", draw.Number(busy))} {
		if smallWidth(longer) < card.W {
			label = longer
		}
	}
	paintOnCard(c, card, draw.Rich(label, draw.Text2, diagram.LabelSize)...)
	if busy > 0 {
		diagram.PaintProgress(c, card.Bar(), draw.Proc, float64(busy)/float64(workers))
	}
}

func (p *painter) paintCrowdKeys(c *draw.Canvas, keys []*object, area rect) {
	grid := namedCells(area, len(keys), p.token+2, p.widest(keys), shortestNameW)
	if grid.Cells == 0 {
		grid = squareCells(diagram.FitGrid(area, len(keys), largestDot, smallestPitch))
	}
	for i, scale := 0, grid.ScaleFor(len(keys)); i < len(keys); i += scale {
		p.paintToken(c, p.keyLook(roleResting, keys[i], grid.TokenSize(p.token), grid.room()), grid.At(i/scale))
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
