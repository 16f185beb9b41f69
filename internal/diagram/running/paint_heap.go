package running

import (
	"math"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/wasm/draw"
)

func (p *painter) heapLabel() point { return pt(p.heapArea.X+2, p.heapArea.Y+p.label-1) }

// heapName returns the message that names the heap, and leaves room for its count.
func (p *painter) heapName() string {
	if p.heapArea.W < 7*p.label {
		return "diagram.heap.short"
	}
	return "diagram.heap"
}

// paintEdge joins a slot of the heap to its parent.
func (p *painter) paintEdge(c *draw.Canvas, index int, ink draw.Ink, alpha float64) {
	if index > 0 {
		child, _ := p.heapSlot(index)
		parent, _ := p.heapSlot((index - 1) / 2)
		c.Line(child.X, child.Y, parent.X, parent.Y, ink, 1.5).StrokeAlpha = alpha
	}
}

// delayedAt returns the place and the size of an entry, which can be on its way to another slot.
func (p *painter) delayedAt(d *delay) (point, float64) {
	from, _ := p.heapSlot(d.from)
	to, size := p.heapSlot(d.index)
	return mix(from, to, p.progress(p.g.clock(Lag)-d.movedAt)), size
}

func (p *painter) showHeap() {
	all := p.g.queue.heap
	shown := all[:min(len(all), p.heapSlots())]
	for i := range shown {
		p.pass(look{role: roleEdge, n: i}, i, point{}, func(c *draw.Canvas) { p.paintEdge(c, i, draw.Wait, 0.4) })
	}
	for _, d := range shown {
		at, size := p.delayedAt(d)
		if size >= diagram.SmallToken && !d.arriving.isUnfinished(p.g.clock(Lag)) {
			p.showDelay(d, at, size)
		}
		p.passToken(p.keyLook(roleDelayed, d.key, size, d.arriving), d.key.serial, at)
	}
	p.passLabel(heapCount, len(all), p.heapLabel(), func(c *draw.Canvas) {
		x := diagram.TextWidth(p.label, c.Say(draw.Text, p.label, p.heapName())[0]) + 6
		p.paintCount(c, pt(x, 0), p.heapArea.W-x-2, pipeline.HeapPart, "running.heap", len(all))
		if hidden := len(all) - len(shown); hidden > 0 {
			paintSmall(c, pt(p.heapArea.W-4, lineH-2), draw.End, "+"+draw.Number(hidden))
		}
	})
}

// showDelay draws the time that is left as a ring, and in seconds if there is room.
func (p *painter) showDelay(d *delay, at point, size float64) {
	const steps, labelW = 96, 34
	left := d.due - p.g.eventTime()
	part := min(steps-1, int(math.Ceil(steps*share(left, d.due-d.since))))
	p.pass(look{role: roleDial, size: size}, d.key.serial, at, func(c *draw.Canvas) {
		c.Disc(0, 0, size/2+2.5, draw.None, draw.WaitTint, 2.5)
	})
	p.pass(look{role: roleRing, n: part, size: size}, d.key.serial, at, func(c *draw.Canvas) {
		c.Ring(0, 0, size/2+2.5, float64(part)/steps, draw.Wait, 2.5, draw.None)
	})
	room := p.heapArea.W / 2
	if d.index > 0 {
		room /= 2
	}
	if d.index > 2 || room < size/2+labelW {
		return
	}
	seconds := max(0, int(math.Ceil(left.Seconds())))
	p.pass(look{role: roleDue, n: seconds}, d.key.serial, pt(at.X+size/2+8, at.Y+5), func(c *draw.Canvas) {
		paintSmall(c, point{}, draw.Start, strconv.Itoa(seconds)+" s")
	})
}
