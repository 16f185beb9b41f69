package running

import (
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// along returns the point at a share of a way. It cuts the corners, as the tracks do.
func along(way []point, t float64) point {
	const radius = 7
	length := diagram.Length(way)
	px := t * length
	reach := min(radius, px, length-px)
	return mix(diagram.PointAt(way, px-reach), diagram.PointAt(way, px+reach), 0.5)
}

// tripPainter paints the tokens that are in transit.
type tripPainter struct{ *painter }

// informerSpeed returns the speed of a token between the Reflector and the handler, in px a second.
func (p tripPainter) informerSpeed() float64 {
	return diagram.Length([]point{p.reflector.Centre(), p.handler.Centre()}) / (handlerLag - reflectorLag).Seconds()
}

// reaches returns how long after a change its token passes a point of the informer's track.
func (p tripPainter) reaches(at point) time.Duration {
	seconds := diagram.Length([]point{p.reflector.Centre(), at}) / p.informerSpeed()
	return reflectorLag + time.Duration(seconds*float64(time.Second))
}

// changeLook returns the largest token that does not cover its neighbours in a train. That is a dot if there is no
// room for a name.
func (p tripPainter) changeLook(r role, c *change) look {
	const smallest, step = 4, 3 // px; with steps, the size rarely changes
	toReflector := diagram.Length(p.fromServer()) / reflectorLag.Seconds()
	room := step * math.Floor(min(toReflector, p.informerSpeed())*c.room.Seconds()/step)
	switch {
	case c.room >= ampleRoom, p.arrangement == tall && room >= p.token:
		return p.fitted(r, c.object, p.token, p.transitW)
	case p.arrangement != tall && room >= p.token && room >= min(p.nameWidth(c.object), shortestNameW):
		return p.fitted(r, c.object, p.token, min(room, p.transitW))
	}
	return p.fitted(r, c.object, max(smallest, min(room, largestDot)), 0)
}

// showChanges draws the objects on their way from the API server to the cache and the handler.
func (p tripPainter) showChanges() {
	if p.isChain {
		p.showChainChanges()
		return
	}
	if p.hasRows {
		p.showRowChanges()
		return
	}
	atBranch := min(p.reaches(p.branch), cacheLag-slideTime)
	for _, c := range p.g.plan.changes {
		age := c.age(p.g.now)
		if age < 0 || p.isRecorded && c.informer != p.g.recorded.Opened {
			continue
		}
		if age >= handlerLag {
			if c.verdict != "" {
				p.showVerdict(c, p.handler.Centre(), draw.Middle)
			}
			continue
		}
		if age >= atBranch && age < cacheLag && p.showsStoring() {
			// It stops outside the Indexer, where the object then glows, so that it crosses no other object.
			to := pt(p.door.X, p.door.Y-p.token/2+p.pad/2)
			if p.arrangement == tall {
				to = pt(p.door.X-p.transitW/2, p.door.Y)
			}
			way := []point{p.onMainTrack(c, atBranch), p.branch, to}
			p.showChange(roleStoring, c, along(way, share(age-atBranch, cacheLag-atBranch)))
		}
		if age < pulseTime && c.object != nil && p.pods > 0 {
			p.passPulse(roleSent, p.servedLook(c.object), c.serial, p.servedAt(c.object))
		}
		p.showChange(roleEvent, c, p.onMainTrack(c, age))
	}
	p.showStation(fifoCount, p.g.stations.fifo, p.fifo)
	p.showStation(handlerCount, p.g.stations.handler, p.handler)
}

// onMainTrack returns where a change is at some age. A token that is not part of a train stops in each part.
func (p tripPainter) onMainTrack(c *change, age time.Duration) point {
	reflector, fifo := p.reflector.Centre(), p.fifo.Centre()
	if age < reflectorLag {
		return along(p.fromServer(), share(age, reflectorLag))
	}
	from, to, start, end := reflector, fifo, reflectorLag, p.reaches(fifo)
	if age >= end {
		from, to, start, end = fifo, p.handler.Centre(), end, handlerLag
	}
	t := share(age-start, end-start)
	if c.room >= ampleRoom && p.hasStations() {
		t = ease(t)
	}
	return mix(from, to, t)
}

func (p tripPainter) showChange(r role, c *change, at point) {
	if c.object == nil {
		p.pass(look{role: r, n: c.listed}, c.serial, at, func(canvas *draw.Canvas) { paintStack(canvas, c.listed) })
		return
	}
	p.passToken(p.versionLook(p.changeLook(r, c), c), c.serial, at)
}

// showStation draws the objects that wait in a part of a paused informer.
func (p tripPainter) showStation(label int, waiting []*object, box rect) {
	if len(waiting) == 1 {
		p.passToken(p.fitted(roleEvent, waiting[0], p.token, max(box.W, shortestNameW)), label, box.Centre())
	} else if len(waiting) > 1 {
		p.passLabel(label, len(waiting), box.Centre(), func(c *draw.Canvas) { paintStack(c, len(waiting)) })
	}
}

// paintStack draws many objects that travel together, such as a list.
func paintStack(c *draw.Canvas, n int) {
	count := draw.Bold(draw.Number(n))
	w := max(diagram.SmallToken, diagram.TextWidth(diagram.LabelSize, count)+8)
	for _, offset := range [...]float64{4, 0, -4} {
		paintRect(c, around(pt(offset, -offset), w, diagram.SmallToken), 4, draw.Text, draw.Bg).StrokeWidth = 1.5
	}
	c.Words(-4, 8, diagram.LabelSize, draw.Middle, draw.Bg, count)
}

// isShown reports whether a trip with its own token is drawn now. A key that is in the sets cannot also leave them.
func (p tripPainter) isShown(t *trip) bool {
	if p.g.plan.motion == None || !t.isUnderway(p.g.clock(Lag)) {
		return false
	}
	isStillMember := t.from == inProcessing && t.object.bits != 0
	lacksEntry := (t.from == inHeap || t.to == inHeap) && t.object.delay == nil
	coversCrowd := p.hasCrowd && t.to == gone && t.worker >= p.ownColumns()
	return !isStillMember && !lacksEntry && !coversCrowd
}

// showTrips draws the Adds on their way to the gate, and the keys that leave their workers.
func (p tripPainter) showTrips() {
	for _, t := range p.g.plan.trips {
		if p.isShown(t) {
			l, at := p.tokenOn(t)
			if p.hasRows {
				p.passOnTrack(l, t.serial, at)
			} else {
				p.passToken(l, t.serial, at)
			}
		}
	}
}

// tokenOn returns the look and the place of a trip's own token.
func (p tripPainter) tokenOn(t *trip) (look, point) {
	isFromOutside := t.from == atHandler || t.from == outside
	if isFromOutside && (p.isRecorded || p.isChain) {
		return p.requestOn(t)
	}
	done := t.covered(p.g.clock(Lag))
	if t.to == atGate {
		room := p.transitW
		if t.from == inHeap && p.arrangement != tall { // it passes between the Indexer and the dirty set
			room = min(shortNameW, p.dirty.X-diagram.GateGap-max(p.cacheArea.Right(), p.tableArea.Right()))
		}
		l := p.fitted(roleTrip, t.object, p.token, room)
		l.style = asKey | asRequest
		if p.hasWrites && t.object.failures > 0 {
			l.style |= asFailed
		}
		return l, along(p.toGate(t, p.beforeGate(l.width)), done)
	}
	l := p.heldLook(roleTrip, t.object)
	l.n, l.style = 0, asKey|asFailed
	if t.hasSucceeded {
		l.style = asKey
	}
	way := p.toHeap(t.worker)
	if t.to == gone {
		l.style = asKey | asPale
		return l, way[0]
	}
	if t.from == beforeHeap {
		l.style |= asRequest
		way = way[len(way)-1:]
	}
	if t.to == inHeap { // a new leaf is the last of its level, so that row is free
		slot := p.delayedAt(t.object.delay)
		way = append(way, pt(p.heapDoor().X, slot.Y), slot)
	}
	return l, along(way, done)
}

// toGate returns the way of an Add to its stop before the gate.
func (p tripPainter) toGate(t *trip, stop point) []point {
	x := min(p.retryX, stop.X)
	if t.from == atHandler {
		from := p.handler.Centre()
		return []point{from, pt(from.X, p.laneY), stop}
	}
	root := p.heapSlot(0).Centre()
	return []point{p.delayedAt(t.object.delay), root, pt(x, root.Y), pt(x, p.laneY), stop}
}
