package closeup

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Distances between objects, px.
const (
	objectGap   = 4.0
	objectPitch = TokenSize + objectGap // in a column
)

// rowNeed is what some rows of objects need for their whole names.
type rowNeed struct {
	w       float64 // of the widest row, px
	objects int     // in the longest row
}

func (n *rowNeed) add(s *sheet, objects []state.Note) {
	const mostInColumn = 4
	if len(objects) > mostInColumn { // a crowd has short names
		return
	}
	w := 0.0
	for _, o := range objects {
		w += widthOf(fit(noteToken(s, o), diagram.MaxTokenW)) + objectGap
	}
	n.w, n.objects = max(n.w, w), max(n.objects, len(objects))
}

// extraH returns the height that the objects need beyond one row of some width, in order to stand in a column.
func (n rowNeed) extraH(w float64) float64 {
	if n.w <= w {
		return 0
	}
	return float64(max(0, n.objects-1)) * objectPitch
}

// objectRow draws objects side by side, or in a column if r is high enough for that. It returns the way from each to
// the port. The row's ID names the port, which stands for the objects that are only counted.
func (s *sheet) objectRow(id string, r layout.Rect, port layout.Point, objects []state.Note) (ways [][]layout.Point) {
	s.places[id] = port
	lines := int((r.H + objectGap) / objectPitch)
	r.H = TokenSize
	if lines < max(2, len(objects)) {
		for _, at := range s.objectLine(id, r, objects, false) {
			ways = append(ways, []layout.Point{at, point(at.X, port.Y), port})
		}
		return ways
	}
	isMirrored := port.X > r.X // the track runs down the right side, and must not cross the versions
	if isMirrored {
		r.W = min(r.W, port.X-trackW-r.X)
	}
	for i := range objects {
		at := s.objectLine(id, r, objects[i:i+1], isMirrored)[0]
		ways = append(ways, []layout.Point{at, point(port.X, at.Y), port})
		r.Y += objectPitch
	}
	return ways
}

// objectLine draws objects side by side, with their versions if those leave room for their names, and returns their
// places. A mirrored line starts at the right.
func (s *sheet) objectLine(id string, r layout.Rect, objects []state.Note, isMirrored bool) (places []layout.Point) {
	const gap, counterW, shortestName = objectGap, 36, 110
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
	x, direction, anchor := r.X, 1.0, draw.Start
	if isMirrored {
		x, direction, anchor = r.Right(), -1, draw.End
	}
	for i, t := range tokens {
		item := id + ":" + s.state.Text(objects[i].Key)
		places = append(places, point(x+direction*widthOf(t)/2, y))
		s.token(item, t, places[i])
		x += direction * (widthOf(t) + gap)
		if hasVersions {
			s.As(item, func() { s.label(point(x-direction, y), anchor, r.W, versions[i]) })
			x += direction * (s.width(versions[i]) + gap)
		}
	}
	return places
}

// branches lays the ways of a row as tracks.
func (s *sheet) branches(ways [][]layout.Point) {
	for _, way := range ways {
		s.track(way...)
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
