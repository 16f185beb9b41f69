package scene

import (
	"cmp"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// The kinds of moves that you can make yourself. Moves also returns other kinds, which At plays.
const (
	Slide = diagram.Slide // along Path; Path ends where Build puts the shape
)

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
