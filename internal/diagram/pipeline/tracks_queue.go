package pipeline

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// junction returns the point at which every key enters an open Queue.
func (p *painter) junction() layout.Point {
	part := QueuePart
	if p.nodes[QueuePart] == nil {
		part = HeapPart
	}
	return point(p.gutterX(part), p.laneY(part))
}

// queueTracks lays the loop of the workqueue: along the queue, down to a worker, and back on Done or through
// the delay heap.
func (p *painter) queueTracks() {
	if p.nodes[countsPart] != nil {
		p.summaryTracks()
	}
	if p.nodes[QueuePart] == nil {
		return
	}
	in := p.junction()
	if p.v.Plan == OnlySets {
		p.stop(callerPlace, in)
		p.addSign(in, draw.Right, 0)
	}
	held, c := p.nodes[ProcessingPart].Inner(), &p.columns
	bothY, heldY := p.laneY(BothPart), p.laneY(ProcessingPart)
	first, last := held.X+p.m.token/2, held.Right()-c.titleW-p.m.token/2
	if c.n > 0 {
		first, last = c.x(held.Right(), -c.extra), c.x(held.Right(), c.n-1)
	}

	getX := held.Right() + p.m.gutter/2
	get := []layout.Point{in, point(getX, in.Y), point(getX, heldY), point(first, heldY)}
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), get...)
	p.out.tracks.LayOneWay(append(get, point(held.X, heldY))...)
	p.chevron(point(getX, bothY), draw.Down)
	if y := in.Y - p.m.token/2 - 13; p.v.roomy() {
		p.Words(getX, y, p.style.Size, draw.Middle, draw.Text2, draw.Regular("Get"))
	}
	p.chevron(point(held.Right()-c.titleW/2, heldY), draw.Left)

	p.track(point(last, bothY), point(in.X, bothY), in, point(in.X+p.m.token, in.Y))
	if done := p.nodes[donePart].Inner(); p.s.Returned() { // before that, the sign would answer a lesson's question
		p.sign(point(done.Centre().X, bothY), draw.Left, "Done", done.W)
	}
	if p.nodes[HeapPart] != nil {
		p.heapTracks(point(first, heldY))
	}
	p.columnTracks(bothY, heldY)
}

// columnTracks joins each worker to its places in the two sets.
func (p *painter) columnTracks(bothY, heldY float64) {
	c := &p.columns
	for column := -c.extra; column < c.n; column++ {
		x, bottom := c.x(p.nodes[ProcessingPart].Inner().Right(), column), heldY+c.drop
		p.out.tracks.Lay(point(x, bothY), point(x, heldY), point(x, bottom))
		if c.drop > 0 {
			diagram.PaintTrack(&p.Canvas, p.trackWidth(), point(x+p.m.token, heldY), point(x, heldY), point(x, bottom))
		}
		end := bottom
		if workers := p.nodes[WorkersPart]; workers != nil && column >= 0 && column < len(p.s.Workers) {
			end = workers.Inner().Y
		}
		p.Line(x, bothY, x, end, draw.Soft, 2).Part = diagram.TrackMark
		for _, y := range [...]float64{bothY, bottom} { // the two places that a worker's key can have
			p.Disc(x, y, p.m.token/4, draw.Plate, draw.Soft, 1.5).Part = diagram.TrackMark
		}
	}
}

// heapTracks leads from the workers' columns through the delay heap to the queue.
func (p *painter) heapTracks(from layout.Point) {
	in, heap, y := p.junction(), p.nodes[HeapPart].Inner(), p.laneY(HeapPart)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), from, point(in.X, from.Y), point(in.X, p.laneY(BothPart)-p.m.token))
	p.out.tracks.LayOneWay(from, point(in.X, from.Y))
	p.out.tracks.Lay(point(in.X, from.Y), in)
	p.chevron(point(in.X, from.Y-p.m.token*0.7), draw.Up)
	p.chevron(point(p.nodes[ProcessingPart].Rect.X-p.trackWidth(), from.Y), draw.Left)
	p.track(point(in.X, (in.Y+y)/2), point(in.X, y), point(heap.Right()-p.m.token/2, y))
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
		p.chevron(point(p.nodes[countsPart].Rect.X-p.m.gap, in.Y), draw.Right)
	}
}
