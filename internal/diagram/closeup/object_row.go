package closeup

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// objectRow draws objects side by side, with their versions if those leave room for their names, and returns their
// places. The row's ID names a port, which stands for the objects that are only counted.
func (s *sheet) objectRow(id string, r layout.Rect, port layout.Point, objects []state.Note) (places []layout.Point) {
	const gap, counterW, shortestName = 4, 36, 72
	s.places[id] = port
	y := r.Centre().Y
	if float64(len(objects))*(TokenSize+gap) > r.W {
		shown := max(0, int((r.W-counterW)/(TokenSize+gap)))
		r.W = float64(shown) * (TokenSize + gap)
		s.label(point(r.Right(), y), draw.Start, s.W, draw.Bold("+"+draw.Number(len(objects)-shown)))
		objects = objects[:shown]
	}
	tokens, versions := make([]diagram.Token, len(objects)), make([]draw.Run, len(objects))
	var namesW, versionsW float64
	for i, o := range objects {
		tokens[i], versions[i] = noteToken(s, o), draw.Inked("@"+draw.Int(o.RV), draw.Text2)
		namesW += widthOf(fit(tokens[i], shortestName))
		versionsW += s.width(versions[i]) + gap
	}
	room := r.W - gap*float64(len(objects))
	hasVersions := namesW+versionsW <= room
	if hasVersions {
		room -= versionsW
	}
	fitRow(tokens, room)
	x := r.X
	for i, t := range tokens {
		item := id + ":" + s.state.Text(objects[i].Key)
		places = append(places, point(x+widthOf(t)/2, y))
		s.token(item, t, places[i])
		x += widthOf(t) + gap
		if hasVersions {
			s.As(item, func() { s.label(point(x-1, y), draw.Start, r.W, versions[i]) })
			x += s.width(versions[i]) + gap
		}
	}
	return places
}

// branches joins places to a horizontal track through a port.
func (s *sheet) branches(port layout.Point, places []layout.Point) {
	for _, at := range places {
		s.track(at, point(at.X, port.Y), port)
	}
}

// inRow returns the place of an object in a row.
func (s *sheet) inRow(id string, key trace.ID) string { return s.placeOr(id+":"+s.state.Text(key), id) }

func (s *sheet) placeOr(id, fallback string) string {
	if _, isDrawn := s.places[id]; isDrawn {
		return id
	}
	return fallback
}

// versionsOn returns the key and the resourceVersion of each item.
func versionsOn(s *state.State, shelf state.Shelf) (objects []state.Note) {
	for _, it := range shelf.Items {
		objects = append(objects, state.Note{Key: it.Key, RV: cmp.Or(it.RV, trace.Number(s.Recorder().Object(it.Object).RV))})
	}
	return objects
}

// spare returns how much taller each of n rows can be if they need a height in all. It leaves room for a legend.
// It is negative if the rows have to shrink.
func (s *sheet) spare(h float64, n int) float64 {
	left := s.room.H - h
	if left > 0 {
		left = max(0, left-3*lineH)
	}
	return min(36, left/float64(max(n, 1)))
}
