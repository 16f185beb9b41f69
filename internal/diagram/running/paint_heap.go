package running

import (
	"fmt"
	"math"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

func (p *painter) heapLabel() point {
	return pt(p.sets.Heap.X+p.pad/2+4, p.sets.Heap.Y+min(p.label+4, lowHeapH-7))
}

// heapName returns the message that names the heap, and leaves room for its count.
func (p *painter) heapName() string {
	if p.hasPriorities {
		return "running.waiting"
	}
	return diagram.HeapTitle
}

// paintEdge joins a slot of the heap to its parent. Both have a seat, which shows while a token is on its way.
func (p *painter) paintEdge(c *draw.Canvas, index int) {
	child, parent := p.slotOf(index), p.slotOf((index-1)/2)
	diagram.PaintHeapEdge(c, child.Centre(), parent.Centre())
	paintSeat(c, child.Centre(), child.H)
	paintSeat(c, parent.Centre(), parent.H)
}

// delayedAt returns the place of an entry, which can be on its way to another slot.
func (p *painter) delayedAt(d *delay) point {
	to := p.slotOf(d.index).Centre()
	return mix(to, p.slotOf(d.from).Centre(), 1-p.progress(p.g.clock(Lag)-d.movedAt))
}

// carryEntries notes which entries are in transit. It returns how many are outside the heap's box, and how many
// have neither a slot nor a trip.
func (p *painter) carryEntries() (outside, hidden int) {
	hidden = max(0, len(p.g.queue.heap)-len(p.slots))
	for _, t := range p.g.plan.trips {
		trips, d := tripPainter{p}, t.object.delay
		if t.from != inHeap && t.to != inHeap || !trips.isShown(t) {
			continue
		}
		d.carrier = t
		if _, at := trips.tokenOn(t); !p.sets.Heap.Contains(at) {
			outside++
		}
		if d.index >= len(p.slots) {
			hidden--
		}
	}
	return outside, hidden
}

func (p *painter) showHeap() {
	all := p.g.queue.heap
	shown := all[:min(len(all), len(p.slots))]
	for i := 1; i < len(shown) && p.isTree; i++ {
		p.pass(look{role: roleEdge, n: i}, i, point{}, func(c *draw.Canvas) { p.paintEdge(c, i) })
	}
	outside, hidden := p.carryEntries()
	for _, d := range shown {
		if (tripPainter{p}).isShown(d.carrier) {
			continue
		}
		slot, at := p.slotOf(d.index), p.delayedAt(d)
		l := p.lookIn(roleDelayed, d.key, slot.H, slot.W)
		l.style = asKey
		at.X = max(p.sets.Heap.X+l.width/2, min(at.X, p.sets.Heap.Right()-l.width/2))
		if l.size >= diagram.SmallToken {
			p.showDelay(d, l, at)
		}
		if p.hasWrites && d.key.failures > 0 {
			l.style |= asFailed
		}
		p.passToken(l, d.key.serial, at)
	}
	p.passLabel(heapCount, len(all)-outside, p.heapLabel(), func(c *draw.Canvas) {
		x := textWidth(p.label, c.Say(draw.Text, p.label, p.heapName())[0]) + 6
		message := "running.heap"
		if p.hasWrites { // not every delay is a retry
			message = "diagram.keys"
		}
		p.paintCount(c, pt(x, 0), p.headingEnd-p.heapLabel().X-x-2, pipeline.HeapPart, message, len(all)-outside)
	})
	if hidden > 0 {
		at := pt(p.sets.Heap.Right()-4, p.heapLabel().Y)
		if p.hasErrorSign() {
			at.Y += lineH
		}
		p.passLabel(hiddenCount, hidden, at, func(c *draw.Canvas) {
			paintSmall(c, point{}, draw.End, "+"+draw.Number(hidden))
		})
	}
}

// showDelay draws the time that is left as a ring around the token of a look, and in seconds if there is room.
func (p *painter) showDelay(d *delay, l look, at point) {
	const steps = 32
	left := d.due - p.g.eventTime()
	l.role = roleRing
	l.n = min(steps-1, int(math.Ceil(steps*share(left, d.due-d.since))))
	p.pass(l, d.key.serial, at, func(c *draw.Canvas) { p.tokenOf(l).PaintDelay(c, point{}, l.size, float64(l.n)/steps) })
	if hasArrived := at.X == p.slotOf(d.index).Centre().X; hasArrived {
		p.showTimeLeft(d, l, at)
	}
}

// showTimeLeft writes what is left of a delay beside its token, or below a leaf of the tree.
func (p *painter) showTimeLeft(d *delay, token look, at point) {
	slot, entries := p.slotOf(d.index), len(p.g.queue.heap)
	left, wordsW := countdownStep(d.due-p.g.eventTime()), float64(dueW)
	if !p.hasWrites { // a simulated delay is a few seconds
		left, wordsW = max(0, d.due-p.g.eventTime()+time.Second-1).Truncate(time.Second), 24
	}
	room := (slot.W-token.width)/2 + slot.dueRoom
	if d.index == 0 && p.isTree {
		room -= moreW
	}
	below := at.Y + token.size/2 + lineH + 1
	anchor := draw.Start
	switch {
	case wordsW+ringRoom/2 <= room:
		at = pt(at.X+token.width/2+ringRoom, at.Y+5)
	case p.isTree && 2*d.index+1 >= entries && below < p.sets.Heap.Bottom():
		at.Y, anchor = below, draw.Middle
	default:
		return
	}
	p.pass(look{role: roleDue, size: float64(left), n: int(anchor)}, d.key.serial, at, func(c *draw.Canvas) {
		paintSmall(c, point{}, anchor, countdownText(left))
	})
}

// showsMinutes reports whether a countdown has the form "2:44". In one unit, it would seem to stand still.
func showsMinutes(left time.Duration) bool { return time.Minute <= left && left < time.Hour }

// countdownStep rounds a time to what countdownText shows of it.
func countdownStep(left time.Duration) time.Duration {
	if seconds := left.Round(time.Second); showsMinutes(seconds) {
		return seconds
	}
	return twoDigits(left)
}

func countdownText(left time.Duration) string {
	if left == 0 {
		return "0 s"
	}
	if showsMinutes(left) {
		return fmt.Sprintf("%d:%02d", left/time.Minute, left%time.Minute/time.Second)
	}
	return brief(left)
}
