package pipeline

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// junction returns the point at which the calls enter an open Workqueue, and turn to the gate or the delay heap.
func (p *painter) junction() layout.Point {
	part := QueuePart
	if p.nodes[QueuePart] == nil {
		part = HeapPart
	}
	left := 0.0
	if box := p.nodes[QueueBox]; box != nil {
		left = box.Inner().X
	}
	return point(left+p.columns.turn/2, p.laneY(part))
}

// callersTrack brings the calls into a diagram that starts at the workqueue.
func (p *painter) callersTrack() {
	in := p.junction()
	p.track(point(p.first(QueueBox).X+p.trackWidth()/2, in.Y), in)
	p.stop(callerPlace, in)
	if queue, heap := p.first(QueuePart), p.first(HeapPart); queue.W > 0 && (heap.W == 0 || heap.Y > queue.Y) {
		p.Words(in.X+p.columns.approach/2, in.Y-p.m.token/2-8, p.style.Size, draw.Middle, draw.Text2, draw.Regular("Add"))
	}
}

// gate draws the bar at which an Add ends, unless its key is new. After ShutDown, every Add ends there.
func (p *painter) gate(at layout.Point) {
	p.stop(gatePlace, at)
	p.signs = append(p.signs, func() { diagram.PaintGate(&p.Canvas, at, draw.Right, p.m.token) })
	if p.s.Shut {
		p.cross(at, "gate")
	}
}

// queueTracks lays the tracks of the workqueue, whether its box is open or closed.
func (p *painter) queueTracks() {
	for _, part := range []string{closedQueue, countsPart} {
		if n := p.nodes[part]; n != nil {
			p.gate(point(n.Inner().X-3, p.laneY(part)))
		}
	}
	if p.nodes[countsPart] != nil {
		p.summaryTracks()
	}
	if p.nodes[QueuePart] != nil {
		p.setTracks()
	}
	if heap := p.nodes[HeapPart]; heap != nil {
		diagram.PaintHeapBox(&p.Canvas, heap.Rect)
	}
}

// setTracks lays the loop of the workqueue: through the gate, along the queue, down to a worker, and back on Done.
func (p *painter) setTracks() {
	in, queue := p.junction(), p.nodes[QueuePart]
	p.gate(point(queue.Rect.X, in.Y))
	held, c := p.nodes[ProcessingPart].Inner(), &p.columns
	heldY := p.laneY(ProcessingPart)
	first, last := held.X+p.m.token/2, held.Right()-c.titleW-p.m.token/2
	if c.n > 0 {
		first, last = c.x(held.Right(), -c.extra), c.x(held.Right(), c.n-1)
	}
	behindGate := point(queue.Rect.X+p.m.gutter/2, in.Y)
	p.out.tracks.LayOneWay(in, behindGate)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), in, behindGate)
	p.track(behindGate, point(queue.Rect.Right()-p.m.token/2, in.Y))
	getX := held.Right() + c.exit/2 - 3
	get := []layout.Point{point(getX, in.Y), point(getX, heldY), point(first, heldY)}
	if c.drop > 0 {
		get = append(get, point(first, heldY+c.drop))
	}
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), get...)
	p.out.tracks.LayOneWay(get[0], get[1], point(held.X, heldY))
	p.chevron(point(getX, heldY-p.m.token), draw.Down)
	if !c.isTight {
		p.chevron(point(held.Right()-c.titleW/2, heldY), draw.Left)
	}
	if y := heldY + p.m.token/2 + 13; p.v.roomy() && y < held.Bottom() {
		p.Words(getX, y, p.style.Size, draw.Middle, draw.Text2, draw.Regular("Get"))
	}
	top := heldY
	if p.nodes[BothPart] != nil {
		top = p.laneY(BothPart)
		p.track(point(last, top), point(behindGate.X, top), behindGate)
		if done := p.nodes[donePart].Inner(); p.s.Returned() { // before that, the sign would answer a lesson's question
			p.sign(point(done.Centre().X, top), draw.Left, "Done", done.W-p.style.Widest)
		}
	}
	if p.nodes[HeapPart] != nil {
		p.heapTracks(point(first, heldY))
	}
	p.columnTracks(top, heldY)
}

// columnTracks joins each worker to its places in the two sets.
func (p *painter) columnTracks(top, heldY float64) {
	c, cards := &p.columns, p.stops[WorkersPart]
	for column := -c.extra; column < c.n; column++ {
		x, bottom := c.x(p.nodes[ProcessingPart].Inner().Right(), column), heldY+c.drop
		p.out.tracks.Lay(point(x, top), point(x, heldY), point(x, bottom))
		if c.drop > 0 {
			diagram.PaintTrack(&p.Canvas, p.trackWidth(), point(x+p.m.token, heldY), point(x, heldY), point(x, bottom))
		}
		start, end := top, bottom
		if p.nodes[BothPart] == nil {
			start = bottom
		}
		if column >= 0 && column < len(cards) {
			end = cards[column].At.Y
		}
		p.Line(x, start, x, end, draw.Soft, 2).Part = diagram.TrackMark
		for _, y := range [...]float64{start, bottom} { // the two places that a worker's key can have
			p.Disc(x, y, p.m.token/4, draw.Plate, draw.Soft, 1.5).Part = diagram.TrackMark
		}
	}
}

// heapTracks leads from the workers' columns to the delay heap, and from there around the dirty set to the gate.
func (p *painter) heapTracks(from layout.Point) {
	in, heap, y := p.junction(), p.nodes[HeapPart].Inner(), p.laneY(HeapPart)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), from, point(in.X, from.Y), in)
	p.out.tracks.LayOneWay(from, point(in.X, from.Y))
	p.out.tracks.Lay(point(in.X, from.Y), in)
	p.chevron(point(in.X, from.Y-p.m.token), draw.Up)
	p.chevron(point(p.nodes[ProcessingPart].Rect.X+p.trackWidth(), from.Y), draw.Left)
	p.track(in, point(in.X, y), point(heap.Right()-p.m.token/2, y))
	p.branch(point(in.X, y), ChannelPart)
}

// summaryTracks joins the delay heap and the queue in a diagram without the sets.
func (p *painter) summaryTracks() {
	in := p.junction()
	end := p.nodes[countsPart].Inner().Right() - p.m.token/2
	p.track(in, point(end, in.Y))
	p.branch(in, ChannelPart)
	if p.v.narrow() {
		p.branch(in, countsPart)
	} else {
		x := p.nodes[countsPart].Rect.X
		p.chevron(point(x-p.m.gap, in.Y), draw.Right)
		// An Add that was not delayed joins the track behind the heap.
		top := point(x+p.m.token/2, p.nodes[QueueBox].Rect.Y+p.trackWidth()/2)
		p.track(top, point(top.X, in.Y), point(end, in.Y))
		p.stop(bypassPlace, top)
		p.Words(top.X+p.m.token*0.75, top.Y+p.style.Size, p.style.Size, draw.Start, draw.Text2, draw.Regular("Add"))
	}
}
