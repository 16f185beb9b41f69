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

// changeLook returns the look of a change on the main track.
func (p tripPainter) changeLook(r role, c *change) look {
	const smallest, step = 4, 3 // px; with steps, the size rarely changes
	toReflector := diagram.Length(p.fromServer()) / reflectorLag.Seconds()
	room := step * math.Floor(min(toReflector, p.informerSpeed())*c.room.Seconds()/step)
	l := p.inTrain(r, c.object, p.token, max(smallest, room), c.room)
	if r == roleStoring && l.width > shortNameW { // it would cover the token that it is a copy of
		return l.asDot(largestDot)
	}
	return l
}

// inTrain returns a token with its label, unless it would cover its neighbours on a track. They are some px and some
// time away. A short label, and that of the marked key, can touch them in a station.
func (p *painter) inTrain(r role, o *object, size, room float64, apart time.Duration) look {
	l := p.labelled(r, o, size)
	mayTouch := apart >= ampleRoom && (l.width <= shortNameW || o.key == p.view.Marked)
	if l.width <= room || mayTouch || apart >= aloneRoom {
		return l
	}
	return dot(r, o, min(room, largestDot))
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
	l := p.versionLook(p.changeLook(r, c), c)
	switch {
	case p.arrangement != tall: // a long label must not reach into the dirty set
		at.X = min(max(at.X, l.width/2+1), p.beforeGate(l.width).X)
	case at.Y < p.informer.Y+l.size/2: // it would cover the API server's objects
		l = l.asDot(heapDot)
	default:
		at.X = min(at.X, p.view.W-l.width/2-1)
	}
	p.passOnTrack(l, c.serial, at)
}

// showStation draws the objects that wait in a part of a paused informer.
func (p tripPainter) showStation(label int, waiting []*object, box rect) {
	if len(waiting) == 1 {
		p.passToken(p.lookIn(roleEvent, waiting[0], p.token, box.W+2*p.pad), label, box.Centre())
	} else if len(waiting) > 1 {
		p.passLabel(label, len(waiting), box.Centre(), func(c *draw.Canvas) { paintStack(c, len(waiting)) })
	}
}

// paintStack draws many objects that travel together, such as a list.
func paintStack(c *draw.Canvas, n int) {
	count := draw.Bold(draw.Number(n))
	w := max(diagram.SmallToken, textWidth(diagram.LabelSize, count)+8)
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
	return !isStillMember && !lacksEntry && (t.to != gone || p.isSeatFree(t.worker))
}

// isSeatFree reports whether a worker's row has room for a key that is done. The next key can already be near.
func (p tripPainter) isSeatFree(worker int) bool {
	workers := p.g.queue.workers
	if worker >= p.ownRows() {
		return false
	}
	if worker >= len(workers) || workers[worker].key == nil {
		return true
	}
	next := p.legOf(workers[worker].key)
	if next == nil {
		return false
	}
	isEarlyInGet := next.to == inProcessing && next.covered(p.g.clock(Lag)) < 0.5
	return next.to == inQueue || isEarlyInGet
}

// showTrips draws the Adds on their way to the gate, and the keys that leave their workers.
func (p tripPainter) showTrips() {
	for _, t := range p.g.plan.trips {
		if p.isShown(t) {
			l, at := p.tokenOn(t)
			p.passToken(l, t.serial, at)
		}
	}
}

// tokenOn returns the look and the place of a trip's own token.
func (p tripPainter) tokenOn(t *trip) (look, point) {
	if t.to == atGate || t.to == behindHeap {
		return p.requestOn(t)
	}
	l := p.memberLook(roleTrip, t.object)
	l.n, l.style = 0, asKey|asFailed
	if t.hasSucceeded {
		l.style = asKey
	}
	door := (p.sets.Processing.Bottom() + p.sets.Heap.Y) / 2
	way := p.toHeap(t.worker, l.width, door)
	if t.to == gone {
		l.style = asKey | asPale
		return l, way[0]
	}
	if t.from == beforeHeap { // its key stays in the sets, and it is too close to them for a label
		l = l.asDot(heapDot)
		l.style |= asRequest
		way = []point{pt(p.sets.GetX(), door)}
	}
	if t.to == inHeap { // a new entry is the last of its line, so that line is free
		slot := p.delayedAt(t.object.delay)
		way = append(way, pt(way[len(way)-1].X, slot.Y), slot)
	}
	return l, along(way, t.covered(p.g.clock(Lag)))
}

// requestOn returns the look and the place of a call such as Add. It stays outside the sets, and travels without its
// label where that has no room.
func (p tripPainter) requestOn(t *trip) (look, point) {
	l := p.labelled(roleTrip, t.object, p.sets.Token)
	l.style = asKey | asRequest
	if p.hasWrites && t.from == inHeap && t.object.failures > 0 {
		l.style |= asFailed
	}
	small := l.asDot(min(largestDot, 2*(p.sets.Dirty.X-p.sets.Junction().X)))
	way := p.toJunction(t)
	if t.to == behindHeap {
		way = append(way, pt(p.sets.Junction().X, p.heapExitY()))
	} else {
		way = append(way, pt(max(p.sets.Junction().X, p.beforeGate(small.width).X), p.sets.Gate().Y))
	}
	at := along(way, t.covered(p.g.clock(Lag)))
	beside := pt(min(at.X, p.beforeGate(l.width).X), at.Y)
	switch {
	case t.from == inHeap && at.X-l.width/2 >= p.sets.Heap.X: // it has not left the heap's box
		return l, at
	case p.arrangement == tall:
		isAboveSets := at.Y+l.size/2 <= p.sets.Dirty.Y && at.X >= l.width/2 && at.X+l.width/2 <= p.view.W
		if isAboveSets && at.Y < p.workqueue.Y {
			return l, at
		}
	case t.from == inHeap || t.to == behindHeap: // it passes the informer's objects
		if beside.X-l.width/2 >= p.informer.Right()-p.pad {
			return l, beside
		}
	case p.isChain && t.from == atHandler: // it starts behind the handler, whose label stays readable
		beside.X = min(max(at.X, p.rows[0].handler.Right()+l.width/2), p.beforeGate(l.width).X)
		return l, beside
	default:
		return l, beside
	}
	return small, at
}

// toJunction returns the way of a call up to the junction before the gate.
func (p tripPainter) toJunction(t *trip) []point {
	in := p.sets.Junction()
	switch {
	case t.from == inHeap:
		root := p.slots[0].Centre()
		return []point{p.delayedAt(t.object.delay), root, pt(in.X, root.Y), in}
	case t.from != atHandler:
	case !p.hasRows:
		if !p.isRecorded || t.informer == p.g.recorded.Opened {
			return p.fromInformer()
		}
	default:
		if row, _ := p.rowOf(t.informer); row.y > 0 {
			return p.fromRow(row)
		}
	}
	return []point{in}
}
