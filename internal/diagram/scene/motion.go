package scene

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// MoveKind says what a move does to the shapes of its ID.
type MoveKind = diagram.MoveKind

// The kinds of moves that you can make yourself. Moves also returns other kinds, which At plays.
const (
	Slide  = diagram.Slide  // along Path; Path ends where Build puts the shape
	Appear = diagram.Appear // fades in
	Leave  = diagram.Leave  // Shapes go along Path and fade out
	Drop   = diagram.Drop   // like Leave, but Shapes are not drawn before the move starts
	Drain  = diagram.Drain  // Shapes follow Path while they fade
	Shake  = diagram.Shake  // once, to both sides
)

// MaxMs is the longest time that the result of Moves takes, ms.
const MaxMs = 900.0

// Move is one motion within a step.
type Move = diagram.Move

// Total returns how long moves take, ms.
func Total(moves []Move) float64 { return diagram.Total(moves) }

// At returns the frame at a time, in ms, within the moves that lead to shapes. From Total on, that is shapes itself.
func At(shapes []draw.Shape, moves []Move, at float64) []draw.Shape {
	return diagram.At(shapes, moves, at)
}

// Trips returns how the picture of before becomes that of after: the states that the events lead through, and
// the tokens that travel between them. They take at most four seconds.
func Trips(before, after *state.State, events []trace.Event, v View) []Move {
	v.Prev = before
	step, view := v.step(after), v.pipeline()
	view.Sizer = cmp.Or(view.Sizer, &pipeline.Sizer{})
	moves := pipeline.Trips(step, events, view)
	return diagram.ScaleMoves(moves, v.scaleOf(pipeline.Draw(step, view)))
}

// Moves is like Trips, but takes at most MaxMs.
func Moves(before, after *state.State, events []trace.Event, v View) []Move {
	return diagram.Within(Trips(before, after, events, v), MaxMs)
}

// WayDash is the dash pattern with which Trail draws a Slide or a Leave.
var WayDash = [2]float64{1, 7}

// Trail returns shapes for a reader who sees no motion. The tracks that the last token took have its colour,
// and the path of a Slide or a Leave is dotted.
func Trail(shapes []draw.Shape, moves []Move) []draw.Shape {
	shapes = diagram.MarkLastTrip(shapes, moves)
	for _, m := range moves {
		if (m.Kind == Slide || m.Kind == Leave) && len(m.Path) > 1 {
			shapes = append(shapes, draw.Shape{Kind: draw.Path, Segs: m.Path, Stroke: draw.Neutral, StrokeWidth: 2, Dash: WayDash, RoundCap: true})
		}
	}
	return shapes
}
