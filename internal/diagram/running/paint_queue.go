package running

import (
	"math"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// line is the contents of the lane in one frame.
type line struct {
	room  float64 // for each name
	free  float64 // the length that the queue leaves
	taken float64 // the length from the head that keys take on their way to a worker
	named int     // keys with a token; in a long queue, the others are dots
	scale int     // keys per dot
	drawn int     // keys whose token or dot is in the lane

	leaving int // of those, the keys on their way to a worker; only the tour counts them
}

// laneGap is the distance between two tokens in the lane, px.
const laneGap = 6

// keyLook returns the look of a key in the sets.
func (p *painter) keyLook(r role, o *object, size, room float64) look {
	l := p.fitted(r, o, size, room)
	l.style = asKey
	if o.adds > 1 {
		l.n = o.adds
	} else if o.failures > 0 {
		l.style |= asFailed
	} else if p.hasPriorities && r == roleQueued && o.is(trace.Processing) {
		l.style |= asLocked
	}
	return l
}

// legOf returns the trip that a key's token is on, or nil.
func (p *painter) legOf(o *object) *trip {
	if p.g.plan.motion == None {
		return nil
	}
	return o.arriving.leg(p.g.clock(Lag))
}

// showMember draws the one token that a key has in the dirty and processing sets.
func (p *painter) showMember(l look, at point) {
	o := l.object
	if p.isLive {
		l, at = p.insideSets(l, at)
	}
	if o.adds > 1 && p.g.plan.motion != None && p.g.clock(Lag) < o.mergedAt+pulseTime {
		p.passPulse(rolePulse, l, o.serial, at)
	}
	if l.role == roleHeld && at.Y < p.laneY+p.token {
		p.line.taken = max(p.line.taken, (p.laneEnd()-at.X+l.width/2+laneGap)*min(1, 2*(p.laneY+p.token-at.Y)/p.token))
	}
	if p.lane.Contains(at) {
		p.line.drawn++
	}
	p.passToken(l, o.serial, at)
}

// laneEnd returns the x of the right side of the first key.
func (p *painter) laneEnd() float64 { return p.getX + p.token/2 }

func (p *painter) laneLength() float64 { return p.laneEnd() - p.lane.X }

// namedLength returns the part of the lane that has tokens if the queue is long.
func (p *painter) namedLength() float64 {
	if p.isChain {
		return math.Round(p.laneLength() * 0.75)
	}
	return math.Round(p.laneLength() * 0.62)
}

func (p *painter) pitchOf(o *object) float64 {
	return p.fitted(roleQueued, o, p.token, p.line.room).width + laneGap
}

// placeLine shortens the names until the queue fits in the lane.
func (p *painter) placeLine() {
	keys := p.g.queue.keys
	fill := func(room, length float64) {
		p.line = line{room: min(room, p.laneLength()-laneGap), free: length}
		for ; p.line.named < len(keys) && p.pitchOf(keys[p.line.named]) <= p.line.free; p.line.named++ {
			p.line.free -= p.pitchOf(keys[p.line.named])
		}
	}
	if p.isChain { // a workload's key has its whole name, or none
		if fill(diagram.MaxTokenW, p.laneLength()); p.line.named < len(keys) {
			fill(p.namedLength()-laneGap, p.namedLength())
		}
		return
	}
	for _, room := range [...]float64{164, liveNameW, 92, shortNameW} {
		if fill(room, p.laneLength()); p.line.named == len(keys) {
			return
		}
	}
	fill(shortNameW, p.namedLength())
}

// stillAhead returns how much of the lane is taken by keys that workers have got before the trip of a Get. A nil
// trip is after all of them.
func (p *painter) stillAhead(of *trip) (px float64) {
	for _, t := range p.g.queue.gets {
		if t == of {
			break
		}
		leaves := t.start + (t.end-t.start)/6
		if left := 1 - p.progress(p.g.clock(Lag)-leaves); left > 0 {
			px += left * p.pitchOf(t.object)
		}
	}
	return px
}

// showQueue draws the keys of the queue.
func (p *painter) showQueue() {
	keys := p.g.queue.keys
	right := p.laneEnd() - min(p.line.free, max(p.line.taken, p.stillAhead(nil)))
	limit := min(right, p.laneEnd()-p.line.taken) // a token does not catch up with the one before it
	for _, o := range keys[:p.line.named] {
		l := p.keyLook(roleQueued, o, p.token, p.line.room)
		at := pt(right-l.width/2, p.laneY)
		if t := p.legOf(o); t != nil && p.line.named == len(keys) {
			at = p.entering(t, l, at)
			if at.Y == p.laneY {
				at.X = min(at.X, max(limit-l.width/2, p.doneX))
			}
		}
		if at.Y == p.laneY {
			limit = at.X - l.width/2 - laneGap
		}
		right -= l.width + laneGap
		p.showMember(l, at)
	}
	p.line.scale = p.showBacklog(keys[p.line.named:])
	p.line.drawn += len(keys) - p.line.named
}

// entering returns where a key is on its trip to a place in the lane.
func (p *painter) entering(t *trip, l look, to point) point {
	done := t.covered(p.g.clock(Lag))
	if t.from == atGate {
		from := p.beforeGate(min(l.width, p.transitW))
		if p.isLive && p.arrangement != tall { // the gate is close to the informer
			from.X = max(from.X, p.informer.Right())
		}
		return mix(pt(max(from.X, l.width/2), from.Y), to, done)
	}
	if t.from == inProcessing {
		return along(append(p.pastHeap(t.worker), to), done)
	}
	return along(append(diagram.Reversed(p.toBoth(t.worker)), to), done)
}

func (p *painter) showQueueLabels() {
	at := pt(p.queueLabelX()+3*p.label+4, p.laneLabelY())
	l := look{role: roleLabel, size: queueCount, n: p.line.drawn, width: float64(p.line.scale)}
	p.pass(l, queueCount, at, func(c *draw.Canvas) {
		p.paintCount(c, point{}, p.lane.Right()-at.X, pipeline.QueuePart, "diagram.keys", l.n)
		p.paintLaneScale(c, at)
	})
	corner := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
	switch {
	case p.view.Notice != "":
		p.showNotice(corner)
	case p.g.Counts().Sampled:
		p.passLabel(titleNote, 0, corner, p.paintSampleNote)
	default:
		p.passLabel(titleNote, 1, corner, p.paintKeyLegend)
	}
	if p.hasPriorities {
		p.showLowPriority()
	}
}

// paintLaneScale says how many keys a dot stands for, in a label whose origin is at a point.
func (p *painter) paintLaneScale(c *draw.Canvas, at point) {
	if p.line.scale > 1 {
		below := pt(p.lane.X-at.X, p.lane.Bottom()+lineH-2-at.Y)
		paintSmall(c, below, draw.Start, c.Msg("diagram.scale", "n", draw.Number(p.line.scale)))
	}
}

// showLowPriority counts the keys at the end of a priority queue that others overtake.
func (p *painter) showLowPriority() {
	keys := p.g.queue.keys
	low := len(keys) - sort.Search(len(keys), func(i int) bool { return keys[i].priority < 0 })
	if low = min(low, p.line.drawn); low > 0 {
		p.passLabel(priorityNote, low, pt(p.setLabelEnd(), p.lane.Bottom()+lineH-3), func(c *draw.Canvas) {
			paintSmall(c, point{}, draw.End, c.Msg("running.low", "n", draw.Number(low)))
		})
	}
}

// showBacklog draws the end of a long queue as columns of dots, and returns how many keys each stands for.
func (p *painter) showBacklog(keys []*object) (scale int) {
	if len(keys) == 0 {
		p.backlog = layer{}
		return 1
	}
	right := p.laneEnd() - p.namedLength()
	left := p.lane.X + p.lane.H/3
	turned := rect{W: p.lane.H - 4, H: right - left} // its rows are the lane's columns
	cells := diagram.FitGrid(turned, len(keys), math.Floor(turned.W/2), p.dotPitch())
	scale = cells.ScaleFor(len(keys))
	ticket := p.g.queue.served + p.line.named
	skipped := (scale - ticket%scale) % scale // a dot keeps its key while the queue moves up
	dots := (len(keys) - skipped + scale - 1) / scale
	top := math.Round(p.laneY - float64(cells.Columns)*cells.Pitch/2)
	p.update(&p.backlog, [4]int{ticket + skipped, dots, scale, p.g.queue.reorders}, func(c *draw.Canvas) {
		for i := range dots {
			at := cells.At(i)
			p.paintToken(c, look{object: keys[skipped+i*scale], size: cells.TokenSize(p.token), style: asKey}, pt(right-at.Y, top+at.X))
		}
	})
	return scale
}
