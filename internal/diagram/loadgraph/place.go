package loadgraph

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

type (
	point = layout.Point
	rect  = layout.Rect
)

func pt(x, y float64) point { return point{X: x, Y: y} }

// Height returns the preferred height of a graph at a width, px.
func Height(w float64) float64 { return math.Round(min(max(w*0.3, 320), 400)) }

// places is where the parts are. The keys go round clockwise: through the lane, down to the workers, and back
// through the delay heap.
type places struct {
	server, informer, cacheArea rect // empty in a narrow view
	workqueue, dirty, lane      rect
	flagRow, heap, processing   rect

	pad, lineH, title, rail, token float64
	laneY, returnY, dueX, getX     float64 // the four sides of the loop
	source, handler                point
}

func place(v View) places {
	const wide, roomy, tall = 720, 420, 260
	p := places{pad: 8, lineH: 22, title: 16, rail: 6, token: 12}
	margin, gap := 30.0, 30.0
	if v.W < roomy || v.H < tall {
		p = places{pad: 5, lineH: 19, title: 14, rail: 5, token: 10}
		margin, gap = 19, 16
	}
	whole := rect{X: v.X + 1, Y: v.Y + 1, W: math.Floor(max(v.W, 240)) - 2, H: math.Floor(max(v.H, 180)) - 2}
	p.workqueue = whole
	if v.W >= wide && v.H >= tall {
		p.server = rect{X: whole.X, Y: whole.Y, W: max(156, math.Round(v.W*0.16)), H: 48}
		p.informer = rect{X: whole.X, Y: whole.Y + 62, W: p.server.W, H: whole.H - 62}
		p.workqueue = whole.Inset(layout.Insets{Left: p.server.W + 18})
	}
	inner := p.workqueue.Inset(layout.Insets{Left: margin, Right: margin, Top: p.lineH + p.pad - 3, Bottom: p.pad})
	lowerH, flagH := math.Round(max(68, inner.H*0.37)), flagHeight+p.pad+2
	p.dirty = inner.Inset(layout.Insets{Bottom: lowerH + flagH})
	p.lane = p.dirty.Inset(layout.Insets{Left: p.pad - 2, Right: p.pad - 2, Top: p.lineH, Bottom: p.pad - 2})
	p.flagRow = rect{X: inner.X, Y: p.dirty.Bottom(), W: inner.W, H: flagH}
	p.heap = rect{X: inner.X, Y: p.flagRow.Bottom(), W: math.Round((inner.W - gap) * 0.47), H: lowerH}
	p.processing = rect{X: p.heap.Right() + gap, Y: p.heap.Y, W: inner.W - p.heap.W - gap, H: lowerH}

	p.laneY = p.lane.Centre().Y
	p.returnY = p.content(p.heap).Centre().Y
	p.dueX = inner.X - margin/2
	p.getX = inner.Right() + margin/2
	p.handler = pt(whole.X+p.rail/2, p.laneY)
	p.source = p.handler
	if p.hasInformer() {
		p.handler.X = p.informer.Right() - 24
		p.source = pt(p.handler.X, p.server.Centre().Y)
		p.cacheArea = p.informer.Inset(layout.Insets{Left: 10, Right: 8, Top: p.laneY + 40 - p.informer.Y, Bottom: p.lineH + 2})
	}
	return p
}

func (p *places) hasInformer() bool { return p.informer.W > 0 }

// content returns the area of a box between its heading and its note.
func (p *places) content(box rect) rect {
	return box.Inset(layout.Insets{Left: p.pad, Right: p.pad, Top: p.lineH, Bottom: p.lineH - 1})
}

// laneArea and heapArea are turned, because their dots fill one column after another.
func (p *places) laneArea() rect { return turned(p.lane.Inset(layout.Even(5, 2))) }
func (p *places) heapArea() rect { return turned(p.content(p.heap)) }

func turned(r rect) rect { return rect{X: r.Y, Y: r.X, W: r.H, H: r.W} }

// maxDots returns the limit for the dots of one part.
func maxDots(v View) int {
	if v.Sparse {
		return 320
	}
	return 720
}

// scaleFor returns how many keys a dot must stand for, so that some keys fit in the lane and in the heap.
func scaleFor(v View, keys int) int {
	const lanePitch = 7
	p := place(v)
	heapPitch := min(4, math.Floor(p.heapArea().W/10))
	room := min(maxDots(v), diagram.GridOf(p.laneArea(), lanePitch).Cells, diagram.GridOf(p.heapArea(), heapPitch).Cells)
	return diagram.Grid{Cells: room}.ScaleFor(keys)
}

// centredGrid returns the largest n cells, with equal margins beside the columns.
func centredGrid(area rect, n int, largest float64) diagram.Grid {
	g := diagram.FitGrid(area, n, math.Floor(min(largest, area.W)), 1)
	rows := g.Cells / g.Columns
	g.Columns = max(1, dotsFor(n, rows))
	g.Cells = rows * g.Columns
	g.Area.X += math.Round((area.W - float64(g.Columns)*g.Pitch) / 2)
	return g
}

// dotsFor rounds up, so that no key is without a dot.
func dotsFor(keys, scale int) int { return (keys + scale - 1) / scale }
