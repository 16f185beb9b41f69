package scene

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Trips returns how the picture of before becomes that of after: the states that the events lead through, and
// the tokens that travel between them. They take at most four seconds.
func Trips(before, after *state.State, events []trace.Event, v View) []diagram.Move {
	v.Prev = before
	step, view := v.step(after), v.pipeline()
	if view.Sizer == nil {
		view.Sizer = &pipeline.Sizer{}
	}
	moves := pipeline.Trips(step, events, view)
	return diagram.ScaleMoves(moves, v.scaleOf(pipeline.Draw(step, view)))
}
