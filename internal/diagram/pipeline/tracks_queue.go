package pipeline

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// junction returns the point at which the calls enter an open Workqueue, and turn to the gate or the delay heap.
func (p *painter) junction() layout.Point {
	if p.sets != nil {
		return p.sets.Junction()
	}
	x := p.nodes[QueueBox].Inner().X + p.m.gutter/2
	if p.hasDownwardTrack() {
		x += (p.m.aisle - p.m.gutter) / 2
	}
	return point(x, p.laneY(HeapPart))
}

// callersTrack brings the calls into a diagram that starts at the workqueue.
func (p *painter) callersTrack() {
	in := p.junction()
	p.track(point(p.first(QueueBox).X+p.trackWidth()/2, in.Y), in)
	p.stop(callerPlace, in)
	if p.sets != nil {
		x := (p.first(QueueBox).X + p.sets.Dirty.X) / 2
		if width := draw.TextWidth("Add", p.style.Size, false, false); width/2 < p.sets.Dirty.X-x {
			p.Words(x, in.Y-p.m.token/2-8, p.style.Size, draw.Middle, draw.Text2, draw.Regular("Add"))
		}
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
	sets, tracks := p.sets, &p.out.tracks
	in, x, entrance := sets.Junction(), sets.GetX(), p.stops[QueuePart][0].At
	end, heapY := sets.RowY(sets.Rows-1), 0.0
	if p.nodes[HeapPart] != nil {
		heapY = p.laneY(HeapPart)
		end = heapY
		tracks.Lay(in, point(in.X, heapY), point(x, heapY))
		p.branch(point(in.X, heapY), ChannelPart)
	}
	tracks.LayOneWay(in, sets.BehindGate(), entrance)
	tracks.Lay(entrance, point(x, in.Y))
	tracks.LayOneWay(point(x, in.Y), point(x, end))
	for row := range sets.Rows {
		left := sets.Seat(row, p.m.token, true)
		if sets.BothW > 0 {
			left.X = sets.BehindGate().X
			tracks.Lay(sets.BehindGate(), left)
		}
		tracks.Lay(left, point(x, left.Y))
	}
	sets.PaintTracks(&p.Canvas, heapY, 0)
	p.setSigns()
	p.stop(gatePlace, sets.Gate())
	if p.s.Shut {
		p.cross(sets.Gate(), "gate")
	}
	if p.s.Paused && p.s.Crash == "" {
		p.signs = append(p.signs, func() { diagram.PaintPause(&p.Canvas, point(x, in.Y), p.m.token) })
	}
}

// setSigns names the tracks of Get and Done where there is room.
func (p *painter) setSigns() {
	sign := func(name string, right, y, left float64) {
		w := draw.TextWidth(name, p.style.Size, false, false)
		if r := (layout.Rect{X: right - w, Y: y - p.style.Size, W: w, H: p.style.Size + 3}); r.X >= left && !p.covers(r.Inset(layout.Even(-4, 0))) {
			p.Words(right, y, p.style.Size, draw.End, draw.Text2, draw.Regular(name))
		}
	}
	_, _, heading := p.sets.Headings()
	sign("Get", heading.Right(), heading.Y+14, heading.X)
	if p.sets.BothW == 0 || !p.s.Returned() { // before that, the sign would answer a lesson's question
		return
	}
	y := p.sets.Processing.Y + flow.HeadingH/2
	diagram.Chevron(&p.Canvas, point(p.sets.BehindGate().X, y), draw.Up, p.trackWidth()*0.75)
	sign("Done", p.sets.Dirty.X-3, y+4, p.sets.Junction().X+p.trackWidth())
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
