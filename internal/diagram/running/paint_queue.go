package running

import (
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

// keyLook returns the look of a key at rest. It is an empty outline until its token has arrived.
func (p *painter) keyLook(r role, o *object, size float64, arriving *trip) look {
	l := look{role: r, object: o, size: size, style: asKey}
	switch {
	case arriving.isUnfinished(p.g.clock(Lag)):
		l.style |= asAwaited
	case r == roleDelayed: // a badge would hide its ring
	case o.adds > 1:
		l.n = o.adds
	case o.failures > 0:
		l.style |= asFailed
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
	if ticket-q.served >= p.taggedSlots() {
		return p.laneAt(float64(p.slots - 1))
	}
	behind := 0.0
	for _, at := range q.gets {
		behind += 1 - p.progress(p.g.clock(Lag)-at)
	}
	free := p.slots - len(q.keys)
	if free < 0 {
		free = 1 // before the dots
	}
	return p.laneAt(float64(ticket-q.served) + min(behind, float64(free)))
}

// showQueue draws the keys in the lane, and returns how many keys a dot stands for.
func (p *painter) showQueue() (scale int) {
	q := &p.g.queue
	tagged := min(len(q.keys), p.taggedSlots())
	for _, o := range q.keys[:tagged] {
		p.passToken(p.keyLook(roleQueued, o, p.token, o.arriving), o.serial, p.slot(o.ticket))
	}
	return p.showBacklog(q.keys[tagged:])
}

func (p *painter) showQueueLabels(scale, arriving int) {
	q := &p.g.queue
	at := pt(p.queueLabelX()+3*p.label+4, p.laneLabelY())
	p.passLabel(queueCount, len(q.keys), at, func(c *draw.Canvas) {
		room := p.lane.Right() - at.X
		if scale > 1 {
			words := c.Msg("diagram.scale", "n", draw.Number(scale))
			paintSmall(c, pt(room, 0), draw.End, words)
			room -= smallWidth(words) + legendGap
		}
		p.paintCount(c, point{}, room, pipeline.QueuePart, "diagram.keys", len(q.keys))
	})
	if arriving > 0 && len(q.keys) <= p.slots {
		p.passLabel(arrivingCount, arriving, pt(p.lane.Right(), at.Y), func(c *draw.Canvas) {
			paintSmall(c, point{}, draw.End, c.Msg("running.arriving", "n", draw.Number(arriving)))
		})
	}
	corner := pt(p.workqueue.Right()-p.pad-2, p.titleLine(p.workqueue).Y)
	if p.g.Counts().Sampled {
		p.passLabel(titleNote, 0, corner, func(c *draw.Canvas) { paintSmall(c, point{}, draw.End, c.Msg("diagram.sample")) })
	} else {
		p.passLabel(titleNote, 1, corner, paintBadgeLegend)
	}
}

// showBacklog draws the end of a long queue as columns of dots, and returns how many keys each stands for.
func (p *painter) showBacklog(keys []*object) (scale int) {
	if len(keys) == 0 {
		p.backlog = layer{}
		return 1
	}
	right := p.getX - (float64(p.taggedSlots())-0.5)*p.lanePitch()
	left := p.lane.X + p.lane.H/3
	turned := rect{W: p.lane.H - 4, H: right - left} // its rows are the lane's columns
	cells := diagram.FitGrid(turned, len(keys), math.Floor(turned.W/2), p.dotPitch())
	scale = cells.ScaleFor(len(keys))
	skipped := (scale - keys[0].ticket%scale) % scale // a dot keeps its key while the queue moves up
	dots := (len(keys) - skipped + scale - 1) / scale
	top := math.Round(p.laneY - float64(cells.Columns)*cells.Pitch/2)
	p.update(&p.backlog, [3]int{keys[0].ticket + skipped, dots, scale}, func(c *draw.Canvas) {
		for i := range dots {
			at := cells.At(i)
			p.paintToken(c, look{object: keys[skipped+i*scale], size: cells.TokenSize(p.token), style: asKey}, pt(right-at.Y, top+at.X))
		}
	})
	return scale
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
