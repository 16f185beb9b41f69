package closeup

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// objectRow draws objects side by side, each with a branch to a horizontal track through a port. They have their
// names and versions if those fit. The row's ID names the port, which stands for the objects that are only counted.
func (s *sheet) objectRow(id string, r layout.Rect, port layout.Point, objects []state.Note) {
	const bare, counterW = TokenSize + 4, 36
	s.places[id] = port
	y, shown := r.Centre().Y, len(objects)
	if float64(shown)*bare > r.W {
		shown = max(0, int((r.W-counterW)/bare))
		s.label(point(r.X+float64(shown)*bare, y), draw.Start, r.W, draw.Bold("+"+draw.Number(len(objects)-shown)))
	}
	var texts [][]draw.Run
	var versionW, wholeW float64
	for _, o := range objects[:shown] {
		text := []draw.Run{draw.Bold(s.name(o.Key) + " "), draw.Inked("@"+draw.Int(o.RV), draw.Text2)}
		if s.name(o.Key) == s.step.Object(o.Key).Tag {
			text[0].Text = ""
		}
		texts = append(texts, text)
		versionW = max(versionW, s.width(text[1]))
		wholeW = max(wholeW, s.width(text...))
	}
	pitch, omitted := bare, 2
	for i, w := range []float64{versionW, wholeW} {
		if (bare+w+6)*float64(len(objects)) <= r.W {
			pitch, omitted = bare+w+6, 1-i
		}
	}
	for i, o := range objects[:shown] {
		at := point(r.X+float64(i)*pitch+TokenSize/2, y)
		item := id + ":" + s.state.Text(o.Key)
		s.track(at, point(at.X, port.Y), port)
		s.token(item, noteToken(s, o), at)
		if text := texts[i][omitted:]; len(text) > 0 {
			s.As(item, func() { s.label(point(at.X+bare/2+1, y), draw.Start, pitch, text...) })
		}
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

// legendBelow writes a legend below a height, if it fits.
func (s *sheet) legendBelow(y float64, legend [][]draw.Run) {
	if y+s.paragraphHeight(s.room.W, legend...) <= s.room.H+0.5 {
		s.paragraph(layout.Rect{Y: y, W: s.room.W}, legend...)
	}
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
