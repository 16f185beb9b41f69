package loop

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// The places at which tokens stop. placeOf adds the number of a component or a listener.
const (
	serverPlace  = "server"
	watchPlace   = "watch"
	cachePlace   = "cache"
	gatePlace    = "gate"
	handlerPlace = "handler"
	queuePlace   = "queue"
	addPlace     = "add"  // where a call ends: at the gate of the dirty set, or before the heap
	heldPlace    = "held" // dirty keys that wait for their own reconcile to end
	heapPlace    = "heap"
	workerPlace  = "worker" // the seat of a worker's key
	cardPlace    = "card"   // where its calls and writes start

	// These exist only once.
	channelPlace = "channel"
	readPlace    = "read"
	requestPlace = "request" // a write that is in flight or has been rejected
	doorPlace    = "door"    // where the API server rejects a write
)

func placeOf[N ~uint16](name string, n N) string { return name + " " + strconv.Itoa(int(n)) }

func (m *metrics) trackWidth() float64 { return m.token / 4 }

// track lays and draws a track that tokens follow in one direction.
func (p *painter) track(points ...point) {
	p.tracks.LayOneWay(points...)
	diagram.PaintTrack(&p.rails, p.trackWidth(), points...)
}

// branch lays and draws a thinner track, which tokens follow in both directions.
func (p *painter) branch(points ...point) *draw.Shape {
	p.tracks.Lay(points...)
	return diagram.PaintTrack(&p.rails, p.trackWidth()/2, points...)
}

// The directions of a sign, in degrees.
const rightwards, downwards, leftwards, upwards = 0, 90, 180, 270

// sign draws a chevron on a track.
func (p *painter) sign(at point, direction float64) {
	p.Arrow(at.X, at.Y, direction, draw.Neutral, p.token/4).Part = diagram.SignMark
}

// highlight draws a part of a track in the subject's colour.
func (p *painter) highlight(points ...point) {
	p.Path(diagram.Rounded(points...), p.tone, p.trackWidth()/2)
}

// barrier draws a bar across a horizontal track.
func (p *painter) barrier(at point, ink draw.Ink) {
	p.Box(at.X-3, at.Y-p.gutter/2, 6, p.gutter, 2, ink, draw.None, 0)
}

func (p *painter) stop(place string, at point, siding ...point) {
	p.stops = append(p.stops, flow.Stop{Place: place, At: at, Siding: siding})
}

// find returns the item of a key in a place, preferably the one with the number which. If the key is not drawn
// there, the item has only the place's stop. If the place is not drawn, the item is zero.
func (p *painter) find(place, key string, which int64) (found flow.Item) {
	for _, stop := range p.stops {
		if stop.Place == place {
			found.Stop = stop
		}
	}
	for _, item := range p.flow.Items {
		isBetter := found.ID == "" || item.Which == which && found.Which != which
		if item.Place == place && item.Key == key && isBetter {
			found = item
		}
	}
	return found
}

// source is like find, for a token that is about to leave. It gives a key's dot an ID, so that the dot can be hidden.
func (p *painter) source(place, key string, which int64) flow.Item {
	found := p.find(place, key, which)
	if found.ID != "" || !isSet(place) {
		return found
	}
	for i := range p.Out {
		if dot := &p.Out[i]; dot.Key == key && dot.Part == place {
			dot.ID = "dot:" + place + ":" + key
			found.ID = dot.ID
		}
	}
	return found
}

// isSet reports whether a place is a part of a workqueue, which holds a key only once.
func isSet(place string) bool {
	name, _, _ := strings.Cut(place, " ")
	return name == queuePlace || name == heldPlace || name == heapPlace
}

// countID returns the ID of the labels that count the tokens of a place, or call it empty. The held keys count
// with the lane, because both are dirty.
func countID(place string) string { return "count:" + strings.Replace(place, heldPlace, queuePlace, 1) }

// route returns the way between two stops, or nil.
func (p *painter) route(from, to flow.Stop) []point {
	if from.Place == "" || to.Place == "" {
		return nil
	}
	return flow.Route(p.tracks, from, to)
}

// paintHotLoop colours the whole circuit that an endless loop takes.
func (p *painter) paintHotLoop() {
	c, r := p.writer(), p.writtenRow()
	isLooping := slices.ContainsFunc(p.controllers, func(c controller) bool { return p.components[c.id].looping })
	if !isLooping || c == nil || r == nil {
		return
	}
	circuit := []string{placeOf(watchPlace, r.informer), placeOf(queuePlace, c.id), requestPlace, placeOf(serverPlace, r.resource)}
	var way []point
	for i, place := range circuit {
		next := circuit[(i+1)%len(circuit)]
		piece := p.route(p.find(place, "", 0).Stop, p.find(next, "", 0).Stop)
		if piece == nil {
			return
		}
		way = append(way, piece...)
	}
	diagram.PaintTrack(&p.rails, p.trackWidth()/2, way...).Stroke = draw.Err
	for i := range p.Out {
		if sign := &p.Out[i]; sign.Part == diagram.SignMark {
			sign.Stroke, sign.StrokeWidth = draw.Err, 3
		}
	}
}
