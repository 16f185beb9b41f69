package running

import (
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// along returns the point at a share of a way. It cuts the corners, as the tracks do.
func along(way []point, t float64) point {
	const radius = 7
	length := diagram.Length(way)
	px := t * length
	reach := min(radius, px, length-px)
	return mix(pointAt(way, px-reach), pointAt(way, px+reach), 0.5)
}

func pointAt(way []point, px float64) point {
	for i := 1; i < len(way); i++ {
		piece := diagram.Length(way[i-1 : i+1])
		if px < piece {
			return mix(way[i-1], way[i], px/piece)
		}
		px -= piece
	}
	return way[len(way)-1]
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

// transitSize returns the largest size at which a token does not cover its neighbours in a train.
func (p tripPainter) transitSize(c *change, speed float64) float64 {
	const overlap, smallest = 3, 4
	room := speed * c.room.Seconds()
	if room+overlap >= diagram.SmallToken {
		return max(diagram.SmallToken, min(p.token, math.Floor(room)-2))
	}
	return max(smallest, 3*math.Floor((room-1)/3)) // in steps, so that the size rarely changes
}

// showChanges draws the objects on their way from the API server to the cache and the handler.
func (p tripPainter) showChanges() {
	atBranch := min(p.reaches(p.branch), cacheLag-hopTime)
	for _, c := range p.g.plan.changes {
		age := p.g.now - c.leaves
		if age < 0 {
			break
		}
		if age >= atBranch && age < cacheLag {
			to := p.cacheArea.Centre()
			if c.object != nil {
				to = p.cell(c.object)
			}
			way := slices.Concat([]point{p.onMainTrack(c, atBranch)}, p.toDoor(), []point{pt(p.door.X, to.Y), to})
			p.showChange(roleStoring, c, along(way, share(age-atBranch, cacheLag-atBranch)))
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
		way := []point{p.source, reflector}
		if c.object != nil && len(p.served()) > 0 {
			from := p.serverGrid().At(p.g.server.objects.position(c.object))
			way = []point{from, pt(from.X, p.source.Y), pt(reflector.X, p.source.Y), reflector}
		}
		return along(way, share(age, reflectorLag))
	}
	from, to, start, end := reflector, fifo, reflectorLag, p.reaches(fifo)
	if age >= end {
		from, to, start, end = fifo, p.handler.Centre(), end, handlerLag
	}
	t := share(age-start, end-start)
	if c.room >= ampleRoom {
		t = ease(t)
	}
	return mix(from, to, t)
}

func (p tripPainter) showChange(r role, c *change, at point) {
	if c.object == nil {
		p.pass(look{role: r, n: c.listed}, c.serial, at, func(canvas *draw.Canvas) { paintStack(canvas, c.listed) })
		return
	}
	l := look{role: r, object: c.object, size: p.transitSize(c, p.informerSpeed())}
	if r == roleStoring {
		l.size = min(l.size, max(p.cachedSize(), p.token/2))
	}
	if c.deletes {
		l.style = asDeletion
	}
	p.passToken(l, c.serial, at)
}

// showStation draws the objects that wait in a part of a paused informer.
func (p tripPainter) showStation(label int, waiting []*object, box rect) {
	if len(waiting) == 1 {
		p.passToken(look{role: roleEvent, object: waiting[0], size: p.token}, label, box.Centre())
	} else if len(waiting) > 1 {
		p.passLabel(label, len(waiting), box.Centre(), func(c *draw.Canvas) { paintStack(c, len(waiting)) })
	}
}

// paintStack draws many objects that travel together, such as a list.
func paintStack(c *draw.Canvas, n int) {
	count := draw.Bold(draw.Number(n))
	w := max(diagram.SmallToken, diagram.TextWidth(diagram.TagSize, count)+8)
	for _, offset := range [...]float64{4, 0, -4} {
		paintRect(c, around(pt(offset, -offset), w, diagram.SmallToken), 4, draw.Text, draw.Bg).StrokeWidth = 1.5
	}
	c.Words(-4, 8, diagram.TagSize, draw.Middle, draw.Bg, count)
}

// showTrips draws the keys that travel to the workqueue and inside it. It returns how many tokens are in the lane
// before their Add.
func (p tripPainter) showTrips() (arriving int) {
	now := p.g.clock(Lag)
	for _, t := range p.g.plan.trips {
		awaitsKey := t.to == inBoth && t.object.is(trace.Processing) && t.object.dirtiedAt == t.end // the key slides up to meet it
		if now < t.start || now >= t.end && !awaitsKey {
			continue
		}
		done := share(now-t.start, t.end-t.start)
		if t.change == nil || t.change.room >= ampleRoom {
			done = (done + ease(done)) / 2
		}
		way := p.way(t)
		l, at := p.tripLook(t, way), along(way, done)
		if t.isSecond && t.to == inQueue {
			l.size, at = p.overtake(t, l.size, at)
		} else if t.from == atHandler && p.lane.Overlaps(layout.Square(at, 1)) {
			arriving++
		}
		p.passToken(l, t.serial, at)
	}
	return arriving
}

func (p tripPainter) tripLook(t *trip, way []point) look {
	l := look{role: roleTrip, object: t.object, size: max(p.heldSize(), p.token/2), style: asKey}
	switch {
	case t.from == atHandler:
		l.size = p.transitSize(t.change, diagram.Length(way)/(t.end-t.start).Seconds())
	case t.to == atWorker:
		l.size = p.heldSize()
		l.style |= asDone
	case t.to == inHeap || t.object.failures > 0:
		l.style |= asFailed
	}
	return l
}

// way returns the track of a trip. Its end follows the key's place.
func (p tripPainter) way(t *trip) (way []point) {
	x := p.column(t.worker)
	switch t.from {
	case atHandler:
		way = []point{p.handler.Centre(), pt(p.retryX, p.laneY)}
	case inQueue:
		way = []point{p.laneAt(min(t.behind, 2))}
	case inHeap:
		way = p.fromHeap()
	case inProcessing:
		way = []point{pt(x, p.heldY)}
	case inBoth:
		way = []point{pt(x, p.bothY)}
		if t.to == inQueue {
			way = p.toBoth(t.worker)
			slices.Reverse(way)
		}
	}
	switch t.to {
	case inQueue:
		return append(way, p.slot(t.ticket))
	case inBoth:
		return append(way, p.toBoth(t.worker)...)
	case inProcessing:
		return slices.Concat(way, p.toWorker(t.worker)[:3], []point{p.heldAt(t.object, t.worker)})
	case inHeap:
		to, _ := p.heapSlot(0)
		if d := t.object.delay; d != nil {
			to, _ = p.delayedAt(d)
		}
		return append(way, pt(x, p.errorY), pt(to.X, p.errorY), to)
	}
	return append(way, pt(x, p.workerBox(t.worker).Y-p.heldSize()/2))
}

// overtake turns a second Add of a key into a dot on the lane's edge, so that the queue never seems to hold a key twice.
func (p tripPainter) overtake(t *trip, size float64, at point) (float64, point) {
	inLane := at.X - p.lane.X
	if inLane <= 0 || at.Y != p.laneY {
		return size, at
	}
	left := p.slot(t.ticket).X - at.X
	at.Y += (p.token/2 + 4) * min(1, 2*min(inLane, left)/p.token)
	return min(size, p.token/2), at
}
