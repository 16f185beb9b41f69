package running

import (
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// keyLook returns the look of a key at rest. It is pale until its token has arrived.
func (p *painter) keyLook(r role, o *object, size float64, arriving *trip) look {
	l := look{role: r, object: o, size: size, style: asKey}
	if arriving.isUnfinished(p.g.clock(Lag)) {
		l.style |= asPale
		return l
	}
	if o.failures > 0 {
		l.style |= asFailed
	}
	if r != roleDelayed && o.adds > 1 {
		l.n = o.adds
	}
	return l
}

// taggedSlots returns how many keys of the queue have a token. In a long queue, the others are dots.
func (p *painter) taggedSlots() int {
	if len(p.g.queue.keys) > p.slots {
		return p.slots / 2
	}
	return p.slots
}

// slot returns the place of the key with a ticket. The keys move up after each Get.
func (p *painter) slot(ticket int) point {
	q := &p.g.queue
	position := float64(ticket - q.served)
	if ticket-q.served >= p.taggedSlots() {
		position = float64(p.slots - 1)
	}
	for _, at := range q.gets {
		position += 1 - p.progress(p.g.clock(Lag)-at)
	}
	return pt(p.getX-max(0, min(position, float64(p.slots-1)))*p.lanePitch(), p.laneY)
}

func (p *painter) showQueue() {
	q := &p.g.queue
	tagged := min(len(q.keys), p.taggedSlots())
	for _, o := range q.keys[:tagged] {
		p.passToken(p.keyLook(roleQueued, o, p.token, o.arriving), o.serial, p.slot(o.ticket))
	}
	p.showBacklog(q.keys[tagged:])
	at := pt(p.queueLabelX()+3*p.label+4, p.laneLabelY())
	p.passLabel(queueCount, len(q.keys), at, func(c *draw.Canvas) {
		p.paintCount(c, point{}, p.lane.Right()-at.X, draw.Start, pipeline.QueuePart, "diagram.keys", len(q.keys))
	})
	if p.g.Counts().Sampled {
		at := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
		p.passLabel(sampleNotice, 0, at, func(c *draw.Canvas) { paintSmall(c, point{}, draw.End, c.Msg("diagram.sample")) })
	}
}

// showBacklog draws the end of a long queue as columns of dots.
func (p *painter) showBacklog(keys []*object) {
	const scaleW = 76
	if len(keys) == 0 {
		p.backlog = layer{}
		return
	}
	right := p.getX - (float64(p.taggedSlots())-0.5)*p.lanePitch()
	left := p.lane.X + p.lane.H/3
	turned := rect{W: p.lane.H - 4, H: right - left} // its rows are the lane's columns
	cells := fitGrid(turned, len(keys), math.Floor(turned.W/2), p.dotPitch())
	if cells.cells < len(keys) {
		turned.H -= scaleW
		cells = gridOf(turned, p.dotPitch())
	}
	scale := cells.scaleFor(len(keys))
	skipped := (scale - keys[0].ticket%scale) % scale // a dot keeps its key while the queue moves up
	dots := (len(keys) - skipped + scale - 1) / scale
	top := math.Round(p.laneY - float64(cells.columns)*cells.pitch/2)
	p.update(&p.backlog, [3]int{keys[0].ticket + skipped, dots, scale}, func(c *draw.Canvas) {
		for i := range dots {
			at := cells.at(i)
			p.paintToken(c, look{object: keys[skipped+i*scale], size: cells.tokenSize(p.token), style: asKey}, pt(right-at.Y, top+at.X))
		}
		if scale > 1 {
			paintSmall(c, pt(left-2, p.laneY+4), draw.Start, c.Msg("diagram.scale", "n", draw.Number(scale)))
		}
	})
}

// heldAt returns the place of a key that a worker holds. An Add lifts it into the dirty set.
func (p *painter) heldAt(o *object, worker int) point {
	held := pt(p.column(worker), p.heldY)
	if !o.is(trace.Dirty) || !o.is(trace.Processing) {
		return held
	}
	return mix(held, pt(held.X, p.bothY), p.progress(p.g.clock(Lag)-o.dirtiedAt))
}

func (p *painter) showWorkers() {
	for i, w := range p.g.queue.workers {
		o := w.key
		if o == nil {
			continue
		}
		p.passToken(p.keyLook(roleHeld, o, p.heldSize(), o.arriving), o.serial, p.heldAt(o, i))
		bar := p.progressBar(i)
		width := math.Round(bar.H + (bar.W-bar.H)*share(p.g.eventTime()-w.since, w.takes))
		p.pass(look{role: roleProgress, n: o.owner.colour, size: width}, i, pt(bar.X, bar.Y), func(c *draw.Canvas) {
			c.Box(0, 0, width, bar.H, bar.H/2, o.owner.ink(), draw.None, 0)
		})
	}
}
