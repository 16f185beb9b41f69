package running

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

func (p *painter) heapLabel() point { return pt(p.heapArea.X+p.pad/2+2, p.heapArea.Y+p.label+p.pad/4) }

// heapName returns the message that names the heap, and leaves room for its count.
func (p *painter) heapName() string {
	if p.hasPriorities {
		return "running.waiting"
	}
	if p.heapArea.W < 7*p.label {
		return "diagram.heap.short"
	}
	return diagram.HeapTitle
}

// paintEdge joins a slot of the heap to its parent. Both have a seat, which shows while a token is on its way.
func (p *painter) paintEdge(c *draw.Canvas, index int) {
	child, parent := p.heapSlot(index), p.heapSlot((index-1)/2)
	diagram.PaintHeapEdge(c, child.Centre(), parent.Centre())
	paintSeat(c, child.Centre(), child.H)
	paintSeat(c, parent.Centre(), parent.H)
}

// delayedAt returns the place of an entry, which can be on its way to another slot.
func (p *painter) delayedAt(d *delay) point {
	return mix(p.heapSlot(d.from).Centre(), p.heapSlot(d.index).Centre(), p.progress(p.g.clock(Lag)-d.movedAt))
}

// carryEntries notes which entries are in transit. It returns how many are outside the heap's box, and how many
// have neither a slot nor a trip.
func (p *painter) carryEntries() (outside, hidden int) {
	hidden = max(0, len(p.g.queue.heap)-p.heapSlots())
	for _, t := range p.g.plan.trips {
		trips, d := tripPainter{p}, t.object.delay
		if t.from != inHeap && t.to != inHeap || !trips.isShown(t) {
			continue
		}
		d.carrier = t
		if _, at := trips.tokenOn(t); !p.heapArea.Contains(at) {
			outside++
		}
		if d.index >= p.heapSlots() {
			hidden--
		}
	}
	return outside, hidden
}

func (p *painter) showHeap() {
	all := p.g.queue.heap
	shown := all[:min(len(all), p.heapSlots())]
	for i := 1; i < len(shown) && !p.hasPriorities; i++ {
		p.pass(look{role: roleEdge, n: i}, i, point{}, func(c *draw.Canvas) { p.paintEdge(c, i) })
	}
	outside, hidden := p.carryEntries()
	for _, d := range shown {
		if (tripPainter{p}).isShown(d.carrier) {
			continue
		}
		slot, at := p.heapSlot(d.index), p.delayedAt(d)
		if hidden > 0 && d.index == 0 && !p.hasPriorities { // their number stands beside the root
			slot.W = max(slot.W-64, 36)
		}
		l := p.fitted(roleDelayed, d.key, slot.H, slot.W)
		l.style = asKey
		at.X = max(p.heapArea.X+l.width/2, min(at.X, p.heapArea.Right()-l.width/2))
		if l.size >= diagram.SmallToken {
			p.showDelay(d, l, at)
		}
		if p.hasWrites && d.key.failures > 0 {
			l.style |= asFailed
		}
		p.passToken(l, d.key.serial, at)
	}
	p.passLabel(heapCount, len(all)-outside, p.heapLabel(), func(c *draw.Canvas) {
		x := diagram.TextWidth(p.label, c.Say(draw.Text, p.label, p.heapName())[0]) + 6
		message := "running.heap"
		if p.hasWrites { // not every delay is a retry
			message = "diagram.keys"
		}
		p.paintCount(c, pt(x, 0), p.heapArea.W-x-p.pad, pipeline.HeapPart, message, len(all)-outside)
	})
	if hidden > 0 {
		at := pt(p.heapArea.Right()-3, p.heapLabel().Y+lineH-3)
		if p.hasPriorities {
			at.Y = p.heapArea.Bottom() - 2
		}
		p.passLabel(hiddenCount, hidden, at, func(c *draw.Canvas) {
			paintSmall(c, point{}, draw.End, "+"+draw.Number(hidden))
		})
	}
}

// showDelay draws the time that is left as a ring around the token of a look, and in seconds if there is room.
func (p *painter) showDelay(d *delay, l look, at point) {
	const steps, labelW = 32, 28
	left := d.due - p.g.eventTime()
	l.role = roleRing
	l.n = min(steps-1, int(math.Ceil(steps*share(left, d.due-d.since))))
	p.pass(l, d.key.serial, at, func(c *draw.Canvas) { p.tokenOf(l).PaintDelay(c, point{}, l.size, float64(l.n)/steps) })
	if p.hasWrites {
		p.showTimeLeft(d, l, at)
		return
	}
	if p.heapSlot(d.index).W < l.width+2*labelW || len(p.g.queue.heap) > p.heapSlots() {
		return
	}
	seconds := max(0, int(math.Ceil(left.Seconds())))
	p.pass(look{role: roleDue, n: seconds}, d.key.serial, pt(at.X+l.width/2+ringRoom+1, at.Y+5), func(c *draw.Canvas) {
		paintSmall(c, point{}, draw.Start, strconv.Itoa(seconds)+" s")
	})
}

// showTimeLeft writes what is left of a real delay beside its token, or below a leaf.
func (p *painter) showTimeLeft(d *delay, token look, at point) {
	slot, entries := p.heapSlot(d.index), len(p.g.queue.heap)
	fitsBeside := slot.W >= token.width+2*dueW && entries <= p.heapSlots()
	below := at.Y + token.size/2 + lineH + 1
	anchor := draw.Start
	switch {
	case p.hasPriorities || fitsBeside:
		at = pt(at.X+token.width/2+ringRoom, at.Y+5)
	case 2*d.index+1 >= entries && below < p.heapArea.Bottom():
		at.Y, anchor = below, draw.Middle
	default:
		return
	}
	left := countdownStep(d.due - p.g.eventTime())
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
	if showsMinutes(left) {
		return fmt.Sprintf("%d:%02d", left/time.Minute, left%time.Minute/time.Second)
	}
	return brief(left)
}
