package running

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// heldLook returns the look of a key in a worker's column.
func (p *painter) heldLook(r role, o *object) look {
	return p.keyLook(r, o, p.heldSize(), p.heldRoom(r))
}

// showHeld draws the key of a worker, which can still be on its way through the lane.
func (p *painter) showHeld(o *object, worker int) {
	l, now := p.heldLook(roleHeld, o), p.g.clock(Lag)
	held, both := pt(p.column(worker), p.heldY), pt(p.column(worker), p.bothY)
	switch t := p.legOf(o); {
	case t == nil && o.is(trace.Dirty):
		p.showMember(l, both)
	case t == nil:
		p.showMember(l, held)
	case t.to == inBoth:
		p.showMember(l, mix(held, both, t.covered(now)))
	default:
		queued := p.keyLook(roleHeld, o, p.token, p.line.room)
		head := pt(max(p.lane.X, p.laneEnd()-p.stillAhead(o.arriving)-queued.width)+queued.width/2, p.laneY)
		if t.to == inQueue {
			p.showMember(queued, p.entering(t, queued, head))
			return
		}
		if p.isLive && p.keysOnTheirWay() > 1 { // they share one track, and long names would cover each other
			l = p.keyLook(roleHeld, o, p.heldSize(), min(l.width, shortNameW))
		}
		at := along(append([]point{head}, p.toWorker(worker)...), t.covered(now))
		if !p.isLive { // showMember does that if the token keeps its name
			at.X = min(at.X, p.dirty.Right()-l.width/2)
		}
		p.showMember(l, at)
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
	for i, w := range p.g.queue.workers {
		if w.key == nil || i >= p.ownColumns() {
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

// showLitTracks lights the way from the gate to each key that an Add is lifting into the dirty set.
func (p *painter) showLitTracks() {
	for i, w := range p.g.queue.workers {
		if w.key == nil {
			continue
		}
		if t := p.legOf(w.key); t != nil && t.to == inBoth {
			p.pass(look{role: roleLit, object: w.key, owner: w.key.owner, n: i}, i, point{}, func(c *draw.Canvas) {
				way := append([]point{pt(p.dirty.X, p.laneY)}, p.toBoth(i)...)
				diagram.PaintTrack(c, p.token/10, way...).Stroke = w.key.owner.ink()
			})
		}
	}
}

func (p *painter) paintWorkers(c *draw.Canvas) {
	if p.hasWrites { // showCards names the workers
		p.paintTitle(c, pt(p.reconcile.X+p.pad+2, p.titleLine(p.reconcile).Y), "diagram.reconcile")
		for i := range p.columns {
			p.workerCard(i).Paint(c)
		}
		return
	}
	at := pt(p.reconcile.X+p.pad+2, p.reconcile.Centre().Y+p.title/3)
	if p.arrangement == wide && p.view.Live && !p.hasLowReconcile() {
		at = p.titleLine(p.reconcile)
	}
	const titleAndNoteW = 140
	isStacked := p.view.Live && p.workerCard(0).X-at.X < titleAndNoteW
	if isStacked {
		at.Y = p.reconcile.Centre().Y - 2
	}
	beside := p.paintTitle(c, at, "diagram.reconcile")
	if isStacked {
		beside = pt(at.X, at.Y+p.label)
	}
	if p.view.Live {
		end := p.workerCard(0).X
		if p.hasLowReconcile() && p.hasSlots {
			end = p.settingsSlot.X
		}
		p.heading(c, beside, end-beside.X, "", c.Msg("live.simulated"))
	}
	for i := range p.columns {
		card, number := p.workerCard(i), strconv.Itoa(i+1)
		for _, name := range []string{number, "W" + number} {
			if diagram.TextWidth(p.label, draw.Bold(name)) <= card.W-2 {
				card.Name = name
			}
		}
		card.Name = p.tourCardName(card.Name)
		first := len(c.Out)
		card.Paint(c)
		frame := &c.Out[first]
		frame.ID = "base:W" + number
		if i >= min(p.g.queue.size, p.g.plan.workers) { // it is about to start or to leave
			frame.Fill = draw.None
			frame.Dash = [2]float64{3, 3}
		}
	}
}
