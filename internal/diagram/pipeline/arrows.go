package pipeline

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// leg is an arrow between two parts.
type leg struct{ from, to string }

// Route returns the points of the arrow from one part to another, or nil if there is none.
func (d *Diagram) Route(from, to string) []layout.Point { return d.routes[leg{from, to}] }

// first returns the rectangle of the first of some parts that the layout has, or the zero value.
func (p *painter) first(names ...string) layout.Rect {
	for _, name := range names {
		if n := p.nodes[name]; n != nil {
			return n.Rect
		}
	}
	return layout.Rect{}
}

func (p *painter) arrows() {
	informer := p.first(InformerBox, closedInformer, addsPart)
	queue := p.first(QueueBox, closedQueue)
	workers := p.first(WorkersPart)
	reflector := p.first(ReflectorPart, closedInformer)
	fifo := p.first(FIFOPart)
	indexer := p.first(indexerBox)
	handlers := p.first(HandlersPart)

	watch := between(p.first(ServerPart), informer, reflector)
	p.arrow(leg{ServerPart, ReflectorPart}, watch, "watch")
	p.watchSlot(watch)
	if p.s.Server.Link == "partition" {
		p.cross(watch, "cut")
	}
	p.arrow(leg{ReflectorPart, FIFOPart}, between(reflector, fifo, fifo), "")
	p.arrow(leg{FIFOPart, StorePart}, between(fifo, indexer, indexer), "")
	p.arrow(leg{StorePart, HandlersPart}, between(indexer, handlers, handlers), "")

	loop := p.first(LoopPart)
	p.arrow(leg{ChannelPart, LoopPart}, between(p.first(ChannelPart), loop, loop), "")
	p.arrow(leg{LoopPart, HeapPart}, between(loop, p.first(HeapPart), loop), "")

	add := between(informer, queue, p.first(QueuePart, closedQueue))
	if len(add) == 2 && add[0].Y == add[1].Y && p.nodes[QueuePart] != nil {
		add = p.addRoute(add, informer, handlers)
	}
	p.arrow(leg{HandlersPart, QueuePart}, add, "Add")
	if p.s.Shut {
		p.cross(add, "gate")
	}
	if p.nodes[QueuePart] != nil {
		p.setArrows()
	}
	p.arrow(leg{ProcessingPart, WorkersPart}, between(queue, workers, p.first(ProcessingPart, QueueBox, closedQueue)), "")
	if p.hasInformer() && informer.Y == queue.Y {
		if reads := p.arrow(leg{StorePart, WorkersPart}, between(informer, workers, informer), p.say("diagram.reads")); reads >= 0 {
			p.Out[reads].Dash = [2]float64{3, 3}
		}
	}
}

// addRoute extends the arrow between two boxes, so that it leads from the handlers to the queue itself.
func (p *painter) addRoute(between []layout.Point, informer, handlers layout.Rect) []layout.Point {
	end := layout.Point{X: p.first(QueuePart).X, Y: between[1].Y}
	if handlers.W == 0 {
		return []layout.Point{between[0], between[1], end}
	}
	start := layout.Point{X: handlers.Right(), Y: handlers.Centre().Y}
	x := informer.Right() + min(8, (between[1].X-informer.Right())/2)
	return []layout.Point{start, {X: x, Y: start.Y}, {X: x, Y: end.Y}, between[1], end}
}

// setArrows draws the ways between the heap, the queue and the sets.
func (p *painter) setArrows() {
	queue := p.first(QueuePart)
	only := p.first(ProcessingPart)
	_, processing := p.setRects()
	end := layout.Rect{X: queue.Right() - 20, W: 20}
	p.arrow(leg{HeapPart, QueuePart}, between(p.first(HeapPart), queue, end), "")

	get := between(queue, processing, layout.Rect{X: queue.X + queue.W*0.6, Y: queue.Y + queue.H*0.75})
	if only.X > queue.Right() && only.Y > queue.Bottom() { // Get leads around the corner, past the dirty set
		x := queue.Right() + 8
		y := only.Y + min(only.H/2, 44)
		get = []layout.Point{get[0], {X: x, Y: get[0].Y}, {X: x, Y: y}, {X: only.X, Y: y}}
	}
	p.arrow(leg{QueuePart, ProcessingPart}, get, "Get")
	if p.s.Returned() { // before that, the arrow would answer a lesson's question
		p.arrow(leg{BothPart, QueuePart}, between(processing, queue, layout.Rect{X: queue.X + 16, Y: queue.Y + queue.H*0.3}), "Done")
	}
}

// between returns an arrow across the gap between two neighbours, as near to the middle of aim as possible.
// It returns nil if either is missing.
func between(from, to, aim layout.Rect) []layout.Point {
	const corner = 8 // arrows keep off the rounded corners
	if from.W == 0 || to.W == 0 {
		return nil
	}
	top := max(from.Y, to.Y)
	bottom := min(from.Bottom(), to.Bottom())
	if top < bottom {
		y := math.Round(max(top+corner, min(aim.Centre().Y, bottom-corner)))
		if from.X < to.X {
			return []layout.Point{{X: from.Right(), Y: y}, {X: to.X, Y: y}}
		}
		return []layout.Point{{X: from.X, Y: y}, {X: to.Right(), Y: y}}
	}
	start := layout.Point{Y: from.Bottom()}
	end := layout.Point{Y: to.Y}
	if to.Y < from.Y {
		start.Y = from.Y
		end.Y = to.Bottom()
	}
	inside := func(x float64, r layout.Rect) float64 { return math.Round(max(r.X+corner, min(x, r.Right()-corner))) }
	end.X = inside(inside(aim.Centre().X, from), to)
	start.X = inside(end.X, from)
	if start.X == end.X {
		return []layout.Point{start, end}
	}
	y := start.Y + (end.Y-start.Y)*0.35
	return []layout.Point{start, {X: start.X, Y: y}, {X: end.X, Y: y}, end}
}

func path(points []layout.Point) *draw.Pen {
	pen := &draw.Pen{Segs: make([]draw.Seg, 0, len(points))}
	pen.Move(points[0].X, points[0].Y)
	for _, point := range points[1:] {
		pen.To(point.X, point.Y)
	}
	return pen
}

// arrow draws a route, with its label if there is room. It returns the index of the line's shape, or -1.
func (p *painter) arrow(l leg, route []layout.Point, label string) int {
	if route == nil {
		return -1
	}
	p.out.routes[l] = route
	line := len(p.Out)
	tip := route[len(route)-1]
	before := route[len(route)-2]
	p.Path(path(route), draw.Neutral, 1.5).Part = BoxMark
	head := p.Arrow(tip.X, tip.Y, math.Atan2(tip.Y-before.Y, tip.X-before.X)*180/math.Pi, draw.Neutral, 5)
	head.StrokeWidth = 1.5
	head.Part = BoxMark
	if label != "" && p.v.roomy() {
		p.arrowLabel(route, label)
	}
	return line
}

func (p *painter) arrowLabel(route []layout.Point, label string) {
	size := p.style.Size
	if len(route) == 2 && route[0].X == route[1].X {
		p.Words(route[0].X+8, (route[0].Y+route[1].Y)/2+size*0.32, size, draw.Start, draw.Text2, draw.Regular(label))
		return
	}
	for i := 1; i < len(route); i++ {
		if math.Abs(route[i].X-route[i-1].X) >= draw.TextWidth(label, size, false, false)+3 {
			p.Words((route[i].X+route[i-1].X)/2, route[i].Y-9, size, draw.Middle, draw.Text2, draw.Regular(label))
			return
		}
	}
}

// cross marks a route that nothing can pass.
func (p *painter) cross(route []layout.Point, id string) {
	const arm = 4.5
	if route == nil {
		return
	}
	x := (route[0].X + route[1].X) / 2
	y := (route[0].Y + route[1].Y) / 2
	s := p.Path(draw.From(x-arm, y-arm).To(x+arm, y+arm).Move(x-arm, y+arm).To(x+arm, y-arm), draw.Err, 3)
	s.ID = id
	s.Part = BoxMark
}
