package diagram

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
)

// At returns the frame at a time within the moves that lead to a still. From Total on, that is the still
// itself. The shapes that move come last.
func At(still []draw.Shape, moves []Move, ms float64) []draw.Shape {
	if ms >= Total(moves)-rounding {
		return still
	}
	return Redraw(nil, still, moves, ms)
}

// Redraw is like At, but overwrites an earlier result of Redraw, or nil. It never returns the still itself.
func Redraw(earlier, still []draw.Shape, moves []Move, ms float64) []draw.Shape {
	if ms >= Total(moves)-rounding {
		return append(earlier[:0], still...)
	}
	ms = max(ms, 0)
	return AppendPassing(changed(AppendResting(earlier[:0], still, moves, ms), moves, ms), moves, ms)
}

// AppendResting appends the state that is shown at a time, without the tokens in transit. It changes only
// when a Hold or a Hide starts or ends.
func AppendResting(shapes, still []draw.Shape, moves []Move, ms float64) []draw.Shape {
	const roomForTokens = 16
	hidden := map[string]bool{}
	for i := range moves {
		switch m := &moves[i]; {
		case !Runs(m, ms):
		case m.Kind == Hold:
			still = m.Shapes
		case m.Kind == Hide:
			hidden[m.ID] = true
		}
	}
	shapes = slices.Grow(shapes, len(still)+roomForTokens)
	for i := range still {
		if !hidden[still[i].ID] {
			shapes = append(shapes, still[i])
		}
	}
	return shapes
}

// AppendPassing appends the shapes that are drawn only while their move runs, such as the tokens in transit.
func AppendPassing(shapes []draw.Shape, moves []Move, ms float64) []draw.Shape {
	for i := range moves {
		if m := &moves[i]; isPassing(m, ms) {
			shapes = passing(m, routeOf(m), ms).appendTo(shapes)
		}
	}
	return shapes
}

// isPassing reports whether a move's own shapes are drawn on top of the resting shapes at a time.
func isPassing(m *Move, ms float64) bool {
	return m.Kind == Travel && len(m.Shapes) > 0 && Runs(m, ms)
}

// routeOf returns a move's measured path, or nil if the move stays in one place.
func routeOf(m *Move) *outline.Route {
	if len(m.Path) < 2 {
		return nil
	}
	return outline.NewRoute(m.Path)
}

func passing(m *Move, route *outline.Route, ms float64) Passing {
	p := Passing{Shapes: m.Shapes}
	if route != nil {
		x, y := route.At(progress(m, ms))
		p.DX, p.DY = x-m.Path[0].X, y-m.Path[0].Y
	}
	return p
}

func (p Passing) appendTo(shapes []draw.Shape) []draw.Shape {
	for i := range p.Shapes {
		shapes = append(shapes, p.Shapes[i].Shifted(p.DX, p.DY))
	}
	return shapes
}

// isChanging reports whether a move slides resting shapes at a time.
func isChanging(m *Move, ms float64) bool {
	return m.Kind == Slide && m.ID != "" && phase(m, ms) < 1
}

// changed applies the moves that slide resting shapes. It modifies shapes.
func changed(shapes []draw.Shape, moves []Move, ms float64) []draw.Shape {
	byID := map[string][]*Move{}
	for i := range moves {
		if m := &moves[i]; isChanging(m, ms) {
			byID[m.ID] = append(byID[m.ID], m)
		}
	}
	if len(byID) == 0 {
		return shapes
	}
	below := shapes[:0]
	var sliding []draw.Shape
	for _, s := range shapes {
		for _, m := range byID[s.ID] {
			s = slid(s, m, ms)
		}
		if len(byID[s.ID]) > 0 {
			sliding = append(sliding, s)
		} else {
			below = append(below, s)
		}
	}
	return append(below, sliding...)
}

// slid returns a shape at the place where a Slide has it at a time.
func slid(s draw.Shape, m *Move, ms float64) draw.Shape {
	if len(m.Path) == 0 {
		return s
	}
	x, y := Position(m, ms)
	end := m.Path[len(m.Path)-1]
	return s.Shifted(x-end.X, y-end.Y)
}
