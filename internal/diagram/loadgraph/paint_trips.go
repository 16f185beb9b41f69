package loadgraph

import (
	"strconv"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
	"github.com/informerscope/informerscope/internal/diagram"
)

// way returns the corners of a track.
func (p *painter) way(t track) []point {
	entry, junction := pt(p.lane.X, p.laneY), pt(p.dueX, p.laneY)
	root, corner := pt(p.heap.X, p.returnY), pt(p.dueX, p.returnY)
	switch t {
	case addTrack:
		return []point{p.source, p.handler, entry}
	case dueTrack:
		return []point{root, corner, junction, entry}
	case limitTrack:
		return []point{p.source, p.handler, junction, corner, root}
	case getTrack:
		return []point{pt(p.lane.Right(), p.laneY), pt(p.getX, p.laneY), pt(p.getX, p.returnY), pt(p.crew.Right()+2, p.returnY)}
	default:
		return []point{pt(p.crew.X-2, p.returnY), pt(p.heap.Right(), p.returnY)}
	}
}

// wayOf continues a trip's track to the keys that its token joins.
func (p *painter) wayOf(t *trip) []point {
	way, n := p.way(t.track), &p.counts
	if t.event.Kind == load.Resynced { // it comes from the cache
		way = way[1:]
	}
	switch {
	case t.isThrough:
		return append(way, p.way(getTrack)...)
	case t.track <= dueTrack && t.event.IsMerged: // it ends at the gate
		return diagram.Until(way, diagram.Length(way)-(p.lane.X-p.dirty.X)-diagram.GateGap-p.token/2)
	case t.track <= dueTrack:
		ahead := n.queued - n.low*oneIf(!t.event.IsLow)
		return append(way, pt(p.laneAt(0).X-p.lengthOf(p.laneGrid, ahead), p.laneY))
	case t.track == requeueTrack:
		return append(way, pt(p.heapAt(0).X+p.lengthOf(p.heapGrid, n.delayed), p.returnY))
	}
	return way
}

func (p *painter) showTrips() {
	const seats = int(tracks)*int(tripTime/headway) + 1
	traffic := &p.g.traffic
	for i := range traffic.trips {
		t := &traffic.trips[i]
		if t.painter != p {
			t.route = outline.NewRoute(diagram.Rounded(p.wayOf(t)...).Segs)
			t.painter = p
		}
		at := pt(t.route.At(float64(traffic.now-t.start) / float64(t.duration())))
		at.X = max(at.X, p.view.X+p.token/2+1)
		if t.isChange {
			at.X = max(at.X, p.view.X+p.token)
			p.pass("trip", "change", at, func(c *draw.Canvas) { paintMarker(c, p.token+6) })
		} else {
			p.showToken(t.event, at)
		}
	}
	for range seats - len(traffic.trips) { // the later pieces keep their numbers
		p.piece("", "", nil)
	}
}

func (p *painter) showToken(e load.Event, at point) {
	d := dot(p.g.bandOf(e.Key))
	switch {
	case p.hasInformer() && at.X <= p.handler.X:
		d |= asObject
	case e.IsLow:
		d |= asHollow
	}
	hasFailed := e.Kind == load.Failed
	p.pass("trip", d.look()+strconv.FormatBool(hasFailed), at, func(c *draw.Canvas) {
		d.paint(c, point{}, p.token+3).Fill = draw.Bg // sets the token apart from the dots that it overtakes
		c.Out[0].Stroke = draw.None
		body := d.paint(c, point{}, p.token)
		if hasFailed {
			body.Fill = draw.Err
			c.Path(draw.From(0, -3.5).V(0.5).Move(0, 1.8).V(3.5), draw.Bg, 2)
		}
	})
}
