package pipeline

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// Places that are not parts. The others have the name of their part, or are "handler NAME" or "index NAME=VALUE".
const (
	callerPlace   = "caller"          // where an Add comes from if no handler or worker is drawn for it
	handlersPlace = "closed informer" // stands for all that is inside a closed Informer
	bypassPlace   = "bypass"          // where an Add comes from if the callers' track leads through the delay heap
	gatePlace     = "gate"            // where an Add is merged or admitted
	fifoKeysPlace = "fifo keys"
)

func point(x, y float64) layout.Point { return layout.Point{X: x, Y: y} }

// tracks joins the parts. It uses only the gutters and lanes.
func (p *painter) tracks() {
	switch {
	case p.v.Plan == OnlyFIFO:
		p.fifoTrack()
	case p.startsAtQueue():
		p.callersTrack()
	case p.v.narrow():
		p.downwardTrack()
	case p.v.Plan == Store:
		p.indexerTracks()
	default:
		p.mainTrack()
	}
	p.queueTracks()
	for _, part := range slices.Sorted(maps.Keys(p.stops)) {
		for _, stop := range slices.Backward(p.stops[part]) {
			p.out.stops[stop.Place] = stop
		}
	}
	for _, sign := range p.signs {
		sign()
	}
}

func (d *description) trackWidth() float64 { return d.spec.Rail() }

// track lays and draws a track.
func (p *painter) track(points ...layout.Point) {
	p.out.tracks.Lay(points...)
	diagram.PaintTrack(&p.Canvas, p.trackWidth(), points...)
}

// stop gives a place a stop, unless one of its lists has one.
func (p *painter) stop(place string, at layout.Point) {
	p.out.stops[place] = flow.Stop{Place: place, At: at}
}

// laneY returns the middle of the lane below a part's heading.
func (p *painter) laneY(part string) float64 {
	if stops := p.stops[part]; len(stops) > 0 {
		return stops[0].At.Y
	}
	return p.nodes[part].Inner().Y + flow.HeadingH + p.style.LaneH()/2
}

// gutterX returns the middle of the gutter at the left of a part.
func (p *painter) gutterX(part string) float64 { return p.nodes[part].Inner().X - p.m.aisle/2 }

// branch lays a track from a point down to every row of some parts, and along each row.
func (p *painter) branch(from layout.Point, parts ...string) {
	for _, part := range parts {
		if p.nodes[part] == nil {
			continue
		}
		if stops := p.stops[part]; len(stops) > 0 && (part == ServerPart || part == StorePart) {
			stops[0].At = point(from.X, stops[0].At.Y) // the first place in the row is another object's
		}
		room := p.nodes[part].Inner()
		near, far := max(room.X, from.X+p.m.aisle/2)+p.m.token/2, room.Right()
		if room.Right() < from.X {
			near, far = room.Right()-p.m.token/2, room.X
		}
		for _, y := range p.rows(part) {
			p.out.tracks.Lay(from, point(from.X, y), point(far, y))
			diagram.PaintTrack(&p.Canvas, p.trackWidth(), from, point(from.X, y), point(near, y))
			p.rowLine(part, point(near, y), far)
		}
	}
}

// rowLine joins the tokens of a row, from its start towards the x far, unless their labels stand between them.
func (p *painter) rowLine(part string, start layout.Point, far float64) {
	end := start
	for i := range p.out.Items {
		item := &p.out.Items[i]
		isFarther := item.At.Y == start.Y && math.Abs(item.At.X-far) < math.Abs(end.X-far)
		if item.Part == part && isFarther {
			end = item.At
		}
	}
	line := layout.Square(start, 1).Union(layout.Square(end, 1))
	if end != start && !slices.ContainsFunc(diagram.Labels(p.v.Sizer.contents), line.Overlaps) {
		diagram.PaintTrack(&p.Canvas, 2, start, end)
	}
}

// rows returns the y of each row of tokens in a part.
func (p *painter) rows(part string) (ys []float64) {
	for _, stop := range p.stops[part] {
		ys = append(ys, stop.At.Y)
	}
	for i := range p.out.Items {
		if item := &p.out.Items[i]; item.Part == part && item.Siding == nil {
			ys = append(ys, item.At.Y)
		}
	}
	listsort.Stable(ys, cmp.Compare)
	return slices.Compact(ys)
}

// chevron shows the direction of a track. Signs are painted after all tracks.
func (p *painter) chevron(at layout.Point, direction float64) {
	size := p.trackWidth() * 0.75
	p.signs = append(p.signs, func() { diagram.Chevron(&p.Canvas, at, direction, size) })
}

// sign names a horizontal track above a point, if the diagram has room and the name fits in a width.
func (p *painter) sign(at layout.Point, direction float64, name string, room float64) {
	p.chevron(at, direction)
	if p.v.roomy() && draw.TextWidth(name, p.style.Size, false, false) <= room {
		p.Words(at.X, at.Y-p.m.token/2-4, p.style.Size, draw.Middle, draw.Text2, draw.Regular(name))
	}
}

// cross marks a point that nothing can pass.
func (p *painter) cross(at layout.Point, id string) {
	arm := p.trackWidth() * 0.8
	p.signs = append(p.signs, func() {
		s := p.Path(draw.From(at.X-arm, at.Y-arm).To(at.X+arm, at.Y+arm).Move(at.X-arm, at.Y+arm).To(at.X+arm, at.Y-arm), draw.Err, 3.5)
		s.ID = id
		s.Part = diagram.BoxMark
	})
}

// watchSign marks the track between the API server and the Informer.
func (p *painter) watchSign(at layout.Point, direction, room float64) {
	if p.s.Server.Link == "partition" {
		p.cross(at, "cut")
	} else {
		p.sign(at, direction, "watch", room)
	}
	p.watchSlot(at)
}
