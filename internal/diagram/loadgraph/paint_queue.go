package loadgraph

import (
	"math"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// hasLargeKeys reports whether the eye can follow each key.
func (p *painter) hasLargeKeys() bool { return p.key.scale == 1 && p.laneGrid.Pitch >= 18 }

// cellAt returns the centre of a cell in a turned grid. Small dots fill a column from the track outwards.
func (p *painter) cellAt(g diagram.Grid, i int) point {
	if p.hasLargeKeys() {
		return g.At(i)
	}
	nth := i % g.Columns
	aside := (nth + 1) / 2
	if nth%2 == 0 {
		aside = -aside
	}
	return g.At(i - nth + (g.Columns-1)/2 + aside)
}

// laneAt returns the centre of a dot of the queue. The head is at the right.
func (p *painter) laneAt(i int) point {
	at := p.cellAt(p.laneGrid, i)
	return pt(p.lane.Right()-(at.Y-p.lane.X), at.X)
}

// heapAt returns the centre of a dot of the heap. The root is at the left.
func (p *painter) heapAt(i int) point {
	at := p.cellAt(p.heapGrid, i)
	return pt(at.Y, at.X)
}

// lengthOf returns how far some keys reach from the first column of a grid, px.
func (p *painter) lengthOf(g diagram.Grid, keys int) float64 {
	return g.Pitch * min(float64(keys)/float64(p.key.scale*g.Columns), float64(g.Cells/g.Columns-1))
}

func (p *painter) showQueue() {
	g, n, scale := p.g, &p.counts, p.key.scale
	// A slow key is shown if it is rare among the dots, and if it stays in its cell for long enough.
	showsSlow := g.settings.SlowEvery > 4*(scale-1) && !g.isBrief(g.settings.SlowWork)
	skipped := (scale - g.taken%scale) % scale // a dot keeps its key while the queue advances
	p.showApproach(pt(p.lane.X-1, p.laneY), p.lane.W+1, p.laneGrid, n.queued)
	p.showDots("queue", p.laneGrid, dotsFor(n.queued, scale), p.laneAt, func(i int) dot {
		first, end := i*scale, min((i+1)*scale, n.queued)
		d := p.keyDot(g.order.at(min(first+skipped, end-1)))
		if p.isBlurred { // the queue can fill and drain several times a second
			d |= asPale
		}
		if first >= n.queued-n.low {
			d |= asHollow
		}
		for ahead := first; showsSlow && ahead < end; ahead++ {
			if g.settings.IsSlow(g.order.at(ahead)) {
				d |= asSlow
			}
		}
		return d
	})
	l := p.headingOf(p.dirty)
	p.write(&l, draw.Start, draw.Text2, p.count("loadgraph.queued", n.queued))
	p.explain(&l, neutral|asHollow, draw.Text2, p.countIfAny("loadgraph.low", n.low))
	p.explain(&l, asSlow, draw.Text2, p.countIfAny("loadgraph.slow-key", oneIf(showsSlow)))
	p.write(&l, draw.End, draw.Text2, p.view.Text("loadgraph.head"))
}

// showApproach continues a track through a box, up to the keys at its far end. A negative length leads to the left.
func (p *painter) showApproach(from point, length float64, g diagram.Grid, keys int) {
	free := math.Abs(length)
	if keys > 0 {
		free = max(1, free-float64(dotsFor(keys, p.key.scale*g.Columns))*g.Pitch-p.pad-p.rail)
	}
	p.pass("approach", strconv.Itoa(int(free)), from, func(c *draw.Canvas) {
		diagram.PaintTrack(c, p.rail, point{}, pt(math.Copysign(free, length), 0))
	})
}

// showHeap draws the delayed keys band by band, starting with the band that is due first. If that would
// flicker, the bands keep the order of their keys.
func (p *painter) showHeap() {
	left, band, passed := p.counts.heap, 0, 0
	p.showApproach(pt(p.heap.Right()+1, p.returnY), -p.heap.W-1, p.heapGrid, p.counts.delayed)
	p.showDots("heap", p.heapGrid, dotsFor(p.counts.delayed, p.key.scale), p.heapAt, func(i int) dot {
		for passed <= i*p.key.scale {
			for b := range left {
				isSooner := !p.isBlurred && left[b].due < left[band].due
				if left[b].count > 0 && (left[band].count == 0 || isSooner) {
					band = b
				}
			}
			passed += left[band].count
			left[band].count = 0
		}
		return dot(band)
	})
	l := p.headingOf(p.heap)
	p.write(&l, draw.Start, draw.Text2, p.count("loadgraph.heap", p.counts.delayed))
	p.showCountdown()
}

// showCountdown says why the keys are delayed, and when the next one is due.
func (p *painter) showCountdown() {
	const radius, steps = 4.5, 48
	l, next := p.noteOf(p.heap), p.counts.next
	ring, due, left := "", "", time.Duration(0)
	if next != nil && !p.g.isBrief((next.DueAt-max(next.DelayedAt, p.g.lastDue))/3) {
		left = steps * (next.DueAt - p.g.Now()) / (next.DueAt - next.DelayedAt)
		due = p.view.Text("loadgraph.due", "time", load.Span(p.view.Text, next.DueAt-p.g.Now()))
	}
	p.write(&l, draw.Start, draw.Text2, p.delayReason())
	at := pt(l.right-radius, l.y-radius)
	l.right -= 2*radius + 5
	if p.write(&l, draw.End, draw.Text2, due) {
		ring = strconv.Itoa(int(left))
	}
	p.pass("countdown", ring, at, func(c *draw.Canvas) { c.Ring(0, 0, radius, float64(left+1)/steps, draw.Wait, 2, draw.Line) })
}

func (p *painter) delayReason() string {
	n, s := &p.counts, p.g.settings
	switch {
	case n.delayed == 0:
		return ""
	case n.retries == n.delayed:
		return p.view.Text("loadgraph.retries")
	case n.retries > 0:
		return p.count("running.heap", n.retries)
	case s.Poll == 0:
		return p.view.Text("loadgraph.limited")
	case s.Handler == load.LimitedAdd:
		return p.view.Text("loadgraph.mixed")
	}
	return p.view.Text("loadgraph.polls")
}
