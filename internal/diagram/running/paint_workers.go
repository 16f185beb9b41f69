package running

import (
	"math"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// showHeld draws the key of a worker, which can still be on its way through the lane.
func (p *painter) showHeld(o *object, worker int) {
	l, row := p.memberLook(roleHeld, o), p.rowFor(worker)
	t := p.legOf(o)
	if t == nil {
		p.showMember(l, p.sets.Seat(row, l.width, o.is(trace.Dirty)))
		return
	}
	switch done := t.covered(p.g.clock(Lag)); t.to {
	case inBoth:
		p.showMember(l, mix(p.sets.Seat(row, l.width, false), p.sets.Seat(row, l.width, true), done))
	case inQueue:
		p.showMember(l, p.entering(t, l, p.seatBefore(o.arriving, l.width)))
	default:
		p.showMember(l, along(p.sets.ToRow(p.seatBefore(t, l.width), row, l.width), done))
	}
}

// isOnItsWay reports whether the token of a key has not reached its worker yet.
func (p *painter) isOnItsWay(o *object) bool {
	t := p.legOf(o)
	return t != nil && t.to != inBoth
}

func (p *painter) showWorkers() {
	if p.hasWrites {
		p.showCards()
		p.showWrites()
	}
	if p.hasCrowd {
		p.showCrowd()
	}
	for i, w := range p.g.queue.workers {
		if w.key == nil || i >= p.ownRows() {
			continue
		}
		p.showHeld(w.key, i)
		if p.lacks(HeapPart) { // a retry is on its way for so long that the busy worker would look idle
			w.since, w.takes = w.gotAt(), w.task.Takes
		} else if p.isOnItsWay(w.key) {
			continue // the bar starts when the token arrives
		}
		bar, owner := p.workerCard(i).Bar(), w.key.owner
		if p.isRecorded && w.takes < 0 {
			p.pass(look{role: roleProgress, n: owner.colour, size: diagram.UnknownProgress}, i, pt(bar.X, bar.Y), func(c *draw.Canvas) {
				diagram.PaintProgress(c, rect{W: bar.W, H: bar.H}, owner.ink(), diagram.UnknownProgress)
			})
			continue
		}
		width := math.Round(bar.W * share(p.g.eventTime()-w.since, w.takes))
		p.pass(look{role: roleProgress, n: owner.colour, size: width}, i, pt(bar.X, bar.Y), func(c *draw.Canvas) {
			diagram.PaintProgress(c, rect{W: width, H: bar.H}, owner.ink(), 1)
		})
	}
}

// showLitTracks lights the way from the gate to each key that an Add is moving into the dirty set.
func (p *painter) showLitTracks() {
	for i, w := range p.g.queue.workers {
		if w.key == nil {
			continue
		}
		if t := p.legOf(w.key); t != nil && t.to == inBoth {
			p.pass(look{role: roleLit, object: w.key, owner: w.key.owner, n: i}, i, point{}, func(c *draw.Canvas) {
				s := &p.sets
				seat := s.Seat(p.rowFor(i), s.Token, true)
				diagram.PaintTrack(c, s.Token/10, s.Gate(), s.BehindGate(), pt(s.BehindGate().X, seat.Y), seat).Stroke = w.key.owner.ink()
			})
		}
	}
}

// paintReconcileBox draws the column of the cards, which turns into the strip if there is one.
func (p *painter) paintReconcileBox(c *draw.Canvas) {
	column, strip := p.cards, p.strip
	if strip.H == 0 {
		flow.ReconcileBox.Paint(c, column).FillAlpha = 0.6
		return
	}
	top := pt(column.Centre().X, column.Y)
	box := c.Path(diagram.Rounded(
		top, pt(column.Right(), column.Y), pt(column.Right(), strip.Bottom()), pt(strip.X, strip.Bottom()),
		pt(strip.X, strip.Y), pt(column.X, strip.Y), pt(column.X, column.Y), top).Close(), flow.ReconcileBox.Edge, 1.5)
	box.Fill, box.FillAlpha = flow.ReconcileBox.Fill, 0.6
}

// paintReconcileTitle names the box, and says if its workers are simulated.
func (p *painter) paintReconcileTitle(c *draw.Canvas) {
	note := draw.Regular("")
	if p.isReal() {
		name, _, _ := strings.Cut(c.Msg("live.simulated"), "  ")
		note.Text = strings.Trim(name, "*")
	}
	if p.titlesStrip {
		at := pt(p.strip.X+p.pad+2, p.strip.Centre().Y+p.title/3)
		if p.hasWrites {
			at.Y = p.writeLabelY()
		}
		if beside := p.paintTitle(c, at, "diagram.reconcile"); note.Text != "" {
			paintSmall(c, beside, draw.Start, note.Text)
		}
		return
	}
	name, at := draw.Bold(strings.Trim(c.Msg("diagram.reconcile"), "*")), pt(p.cards.Centre().X, p.titleLine(p.cards).Y)
	size := p.title
	if textWidth(size, name) > p.cards.W-8 {
		size = p.label
	}
	c.Words(at.X, at.Y, size, draw.Middle, draw.Text, name)
	if note.Text != "" {
		paintSmall(c, pt(at.X, at.Y+lineH), draw.Middle, note.Text)
	}
}

func (p *painter) paintWorkers(c *draw.Canvas) {
	p.paintReconcileTitle(c)
	for i := range p.sets.Rows {
		card, name := p.workerCard(i), "W"+strconv.Itoa(i+1)
		if p.hasWrites || i >= p.ownRows() { // its words change
			card.Paint(c)
			continue
		}
		card.Name = p.tourCardName(name)
		first := len(c.Out)
		card.Paint(c)
		frame := &c.Out[first]
		frame.ID = "base:" + name
		if i >= min(p.g.queue.size, p.g.plan.workers) { // it is about to start or to leave
			frame.Fill = draw.None
			frame.Dash = [2]float64{3, 3}
		}
	}
}
