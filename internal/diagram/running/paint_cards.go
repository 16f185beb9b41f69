package running

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// showCards writes on the card of each real worker how long it has been busy, or what its reconcile returned.
func (p *painter) showCards() {
	for i := range p.ownRows() {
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
			p.showNumber(i, w)
		}
	}
}

// showNumber says how often a worker's key has been reconciled. It tells a loop from a slowed-down single change.
func (p *painter) showNumber(row int, w worker) {
	if w.number < 2 {
		return
	}
	room := p.keyRoom() - p.memberLook(roleHeld, w.key).width - diagram.BadgeReach - 4
	end := pt(p.sets.Processing.Right()-p.sets.RowsPad().Right, p.sets.RowY(row))
	p.pass(look{role: roleNumber, n: w.number, width: room}, row, end, func(c *draw.Canvas) {
		n := draw.Number(w.number)
		if words := firstThatFits(room, c.Msg("running.number", "n", n), c.Msg("running.number.short", "n", n), "#"+n); words != "" {
			width := smallWidth(words) + 4
			paintRect(c, around(pt(-width/2, 0), width, lineH-2), 4, draw.Plate, draw.None)
			c.Words(-2, 4.5, diagram.LabelSize, draw.End, draw.Text, draw.Regular(words))
		}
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
	const roomForBoth = 68
	switch {
	case card.W >= roomForBoth:
	case l.text == "idle", textWidth(diagram.LabelSize, status) > card.W:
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

// showCrowd draws the last row, which stands for several workers.
func (p *painter) showCrowd() {
	p.update(&p.crowd, stamp{p.g.queue.version, p.markedSerial()}, p.paintCrowd)
	if p.loner != nil {
		p.showHeld(p.loner, p.ownRows())
	}
}

// paintCrowd draws the keys of those workers, and counts the busy ones. One key has a token, and the others are dots.
func (p *painter) paintCrowd(c *draw.Canvas) {
	first, all := p.ownRows(), p.g.queue.workers
	var keys []*object
	for _, w := range all[min(first, len(all)):] {
		if w.key != nil {
			keys = append(keys, w.key)
		}
	}
	busy, workers := len(keys), p.workers-first
	p.paintCrowdKeys(c, keys)

	card, count := p.workerCard(first), draw.Number(busy)+"/"+draw.Number(workers)
	names := "W" + strconv.Itoa(first+1) + "–" + strconv.Itoa(first+workers)
	forms := [][]draw.Run{{draw.Bold(names), draw.Regular(" " + count)}, {draw.Bold(names)}, {draw.Regular(count)}, nil}
	if p.hasWrites { // the other cards say whether they are busy, too
		forms[1] = []draw.Run{draw.Regular(c.Msg("running.busy", "count", count))}
	}
	paintOnCard(c, card, longestIn(card.W-2, diagram.LabelSize, forms...)...)
	if busy > 0 {
		diagram.PaintProgress(c, card.Bar(), draw.Proc, float64(busy)/float64(workers))
	}
}

func (p *painter) paintCrowdKeys(c *draw.Canvas, keys []*object) {
	const leastForDots = 20 // px
	s := &p.sets
	y := s.RowY(p.ownRows())
	row := s.Processing.Inset(s.RowsPad())
	held := between(row.X, y-s.Token/2, s.GetX()-s.Rail(), y+s.Token/2)
	both := between(s.Processing.X+2, held.Y, row.X-s.Gap()-2, held.Bottom())
	isDirty := func(o *object) bool { return o.is(trace.Dirty) && s.BothW > 0 }

	p.loner = nil
	if len(keys) > 0 {
		chosen := max(0, slices.IndexFunc(keys, func(o *object) bool { return o.key == p.view.Marked }))
		o, w := keys[chosen], p.memberLook(roleHeld, keys[chosen]).width+diagram.BadgeReach
		others := slices.Delete(slices.Clone(keys), chosen, chosen+1)
		takesOverlap := isDirty(o) && slices.ContainsFunc(others, isDirty)
		if len(others) == 0 || w+leastForDots <= held.W && !takesOverlap {
			p.loner, keys, held = o, others, held.Inset(layout.Insets{Left: w})
		}
	}
	p.paintDots(c, slices.DeleteFunc(slices.Clone(keys), isDirty), held)
	p.paintDots(c, slices.DeleteFunc(keys, func(o *object) bool { return !isDirty(o) }), both)
}

// paintDots draws keys in the middle of an area. If they are too many, it draws a sample.
func (p *painter) paintDots(c *draw.Canvas, keys []*object, area rect) {
	grid := diagram.FitGrid(area, len(keys), largestDot, smallestPitch)
	scale := grid.ScaleFor(len(keys))
	lines := math.Ceil(float64(min(len(keys), grid.Cells)) / float64(grid.Columns))
	grid.Area.Y += math.Floor((area.H - lines*grid.Pitch) / 2)
	for i := 0; i < len(keys); i += scale {
		p.paintKey(c, p.keyLook(roleResting, keys[i], grid.TokenSize(largestDot), 0), grid.At(i/scale))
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
