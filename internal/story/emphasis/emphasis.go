// Package emphasis marks a step's subject in a pipeline diagram.
//
// It works on the shapes that scene.Build returns, so it serves every plan and layout.
// Package loop does the same for the control loop diagram.
package emphasis

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
)

// Step is the step that a diagram shows.
type Step struct {
	State   *state.State
	Events  []trace.Event
	Subject string  // see scenarios.Item; "" selects the step's most important event
	W, H    float64 // the size of the diagram
}

// Mark is a part of the subject as it is drawn.
type Mark struct {
	Part           string // as a scenario spells it
	X0, Y0, X1, Y1 float64
}

// Diagram is a diagram with its subject marked.
type Diagram struct {
	Shapes []draw.Shape
	Marks  []Mark
	Tone   draw.Ink // the colour of the subject, or None if there is no subject
}

// Tone returns the colour of a subject.
func Tone(fault bool) draw.Ink {
	if fault {
		return draw.Err
	}
	return draw.Text
}

// The outline of a subject, in pixels.
const (
	outlineWidth = 2.5
	tokenGap     = 3.0 // around a key or an object
	labelGap     = 4.0 // around text and lines
)

// Apply marks the subject of a step. It modifies shapes.
func Apply(shapes []draw.Shape, step Step) Diagram {
	all := findParts(shapes)
	chosen, fault := choose(all, step)
	isCloseUp := len(shapes) > 0 && shapes[0].Part == closeup.Mark
	if isCloseUp {
		all = all.withTitles(shapes)
		d := outlineHighlights(shapes, Tone(fault))
		isComplete := d.Marks != nil || step.State.Structure.Name != "" // a direct call can change nothing
		if isComplete && !all.hasNamed(step.Subject) {
			return d
		}
		chosen, fault = choose(all, step)
	}
	if len(chosen) == 0 {
		return Diagram{Shapes: shapes}
	}
	d := Diagram{Tone: Tone(fault), Shapes: make([]draw.Shape, 0, len(shapes)+2*len(chosen))}
	firstLabel := len(shapes) // the backgrounds of all labels go here, so that none covers another label
	for _, p := range chosen {
		d.Marks = append(d.Marks, p.mark(step.W, step.H))
		if p.style == label {
			firstLabel = min(firstLabel, p.first)
		}
	}
	joinRows(d.Marks)
	for i, s := range shapes {
		if s.Piece == draw.Focus && s.Dash == [2]float64{} {
			continue // the subject's outline replaces it
		}
		for j, p := range chosen {
			if i == firstLabel && p.style == label {
				d.Shapes = append(d.Shapes, d.Marks[j].box(draw.Lit, draw.None))
			}
			if p.style == token && i == p.first { // below the token, so that its badge stays whole
				d.Shapes = append(d.Shapes, ring(&s, d.Tone))
			}
			isTinted := p.style == region && !isCloseUp // the region of a close-up is most of its picture
			if p.style == label && p.framed && p.first <= i && i <= p.last && d.Marks[j].holds(&s) {
				light(&s)
			} else if i == p.first && isTinted && p.framed {
				s.Fill = draw.Lit
				s.FillAlpha = .55 // the cards in it must still stand out
			}
		}
		d.Shapes = append(d.Shapes, s)
	}
	for j, p := range chosen {
		if p.style != token {
			d.Shapes = append(d.Shapes, d.Marks[j].box(draw.None, d.Tone))
		}
	}
	return d
}

// mark returns the outline of a part, inside a diagram of w×h pixels.
func (p *part) mark(w, h float64) Mark {
	dx, dy := labelGap, labelGap/2
	switch {
	case p.style == token:
		dx, dy = tokenGap, tokenGap
	case p.framed:
		dx, dy = 0, 0
	}
	const bleed = outlineWidth / 2
	return Mark{p.name, max(p.x0-dx, -bleed), max(p.y0-dy, -bleed), min(p.x1+dx, w+bleed), min(p.y1+dy, h+bleed)}
}

// joinRows gives neighbouring handlers one outline, which crosses none of their text.
func joinRows(marks []Mark) {
	for i := range marks {
		for j := range marks {
			a, b := &marks[i], &marks[j]
			if strings.HasPrefix(a.Part, "handler") && strings.HasPrefix(b.Part, "handler") && a.Y0 < b.Y1 && b.Y0 < a.Y1 {
				a.X0, a.Y0, a.X1, a.Y1 = min(a.X0, b.X0), min(a.Y0, b.Y0), max(a.X1, b.X1), max(a.Y1, b.Y1)
				b.X0, b.Y0, b.X1, b.Y1 = a.X0, a.Y0, a.X1, a.Y1
			}
		}
	}
}

// holds reports whether a shape lies inside the mark.
func (m Mark) holds(s *draw.Shape) bool {
	const slack = 3
	x0, y0, x1, y1 := s.Bounds()
	return m.X0-slack <= x0 && x1 <= m.X1+slack && m.Y0-slack <= y0 && y1 <= m.Y1+slack
}

func (m Mark) box(fill, stroke draw.Ink) draw.Shape {
	s := draw.Shape{Kind: draw.Rect, Piece: draw.Focus, X: m.X0, Y: m.Y0, W: m.X1 - m.X0, H: m.Y1 - m.Y0, R: 6, Fill: fill, Stroke: stroke}
	if stroke != draw.None {
		s.StrokeWidth = outlineWidth
	}
	return s
}

// ring returns the outline of a token, given its outermost shape.
func ring(around *draw.Shape, tone draw.Ink) draw.Shape {
	gap := tokenGap
	if around.Key == "" && around.Kind == draw.Rect { // it has an outline of its own
		gap = 1
	}
	x0, y0, x1, y1 := around.Bounds()
	s := Mark{X0: x0 - gap, Y0: y0 - gap, X1: x1 + gap, Y1: y1 + gap}.box(draw.Plate, tone)
	s.ID = around.ID
	s.R = around.R + gap
	if around.Key != "" && around.Dash != [2]float64{} { // a token that has left must not look present
		s.Fill = draw.Lit
		s.Dash = around.Dash
	}
	if strings.HasPrefix(around.ID, "emptied:") {
		s.Dash = around.Dash
	}
	return s
}

// light gives a background the highlight colour.
func light(s *draw.Shape) {
	switch s.Fill {
	case draw.Bg, draw.Plate, draw.Panel, draw.Body, draw.ProcTint, draw.DirtyTint:
		if s.Piece == draw.Whole && s.Kind != draw.Words {
			s.Fill = draw.Lit
		}
	}
}
