package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Whole is a step whose inner states are drawn, all in one view and from one list of events. It keeps the step's layout
// and the latest diagrams, because the picture and the trips of a moment need the states of its neighbours.
type Whole struct {
	Step

	last  *description // nil until the step is placed
	root  *layout.Node
	drawn []innerState // the latest last
}

// innerState is the diagram of a state on the way to the end of a step.
type innerState struct {
	seq     uint64
	now     int64
	diagram *Diagram
}

const maxInnerStates = 6

// whole returns the step whose layout a step takes.
func (v View) whole(step Step) Step {
	if v.Within != nil {
		return v.Within.Step
	}
	return step
}

// plannerFor returns a planner for the states on the way to the end of a step, or of the view's whole step.
func (v View) plannerFor(step Step) *planner {
	w := v.Within
	if w == nil {
		w = &Whole{Step: step}
	}
	if w.last == nil {
		if drawn := v.Sizer.findDrawn(w.Step, v); drawn != nil {
			w.last, w.root = drawn.description, drawn.root
		} else {
			w.last, w.root = v.Sizer.place(w.Step, v)
		}
	}
	return &planner{last: w.last, root: w.root, within: v.Within}
}

// diagramOf returns the diagram of a state at a time. It calls paint unless it has that diagram.
func (w *Whole) diagramOf(s *state.State, now int64, paint func() *Diagram) *Diagram {
	inner := innerState{seq: s.Seq, now: max(now, s.At)}
	for _, known := range w.drawn {
		if known.seq == inner.seq && known.now == inner.now {
			return known.diagram
		}
	}
	inner.diagram = paint()
	if len(w.drawn) == maxInnerStates {
		w.drawn = slices.Delete(w.drawn, 0, 1)
	}
	w.drawn = append(w.drawn, inner)
	return inner.diagram
}
