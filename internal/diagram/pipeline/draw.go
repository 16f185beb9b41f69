package pipeline

import (
	"math"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// drawnStep is a diagram with everything that it depends on. An animation needs each diagram several times.
type drawnStep struct {
	key         stepKey
	focus       string
	description *description
	root        *layout.Node
	diagram     *Diagram
}

type stepKey struct {
	layoutKey
	recorder     *trace.Recorder
	seq, prevSeq uint64
	now, began   int64
	subject      string
	asked        bool
	pin          trace.ID
}

func stepKeyOf(step Step, v View) stepKey {
	s := step.State
	key := stepKey{keyOf(v), s.Recorder(), s.Seq, math.MaxUint64, max(step.Now, s.At), step.Began, step.Subject, step.Asked, v.Pin}
	if step.Prev != nil {
		key.prevSeq = step.Prev.Seq
	}
	return key
}

// Draw lays out and paints a step. Do not modify the result, because the view's Sizer can return it again.
func Draw(step Step, v View) *Diagram {
	v, figure := v.resolve(step)
	if figure != nil {
		return drawCloseUp(figure, step, v)
	}
	z := v.Sizer
	if whole := v.Within; whole != nil {
		// A step of the Live view can end within a call, so none of its lines is known to show its end.
		isEnd := step.State.Seq == whole.State.Seq && step.Now >= whole.Now && v.Live == nil
		if !isEnd {
			return v.plannerFor(step).draw(step.State, step.Now)
		}
		step = whole.Step
	}
	if z.Steps == nil { // a running system changes its state in place
		return paint(z.place(step, v))
	}
	if drawn := z.findDrawn(step, v); drawn != nil {
		return drawn.diagram
	}
	d, root := z.place(step, v)
	copy(z.drawn[1:], z.drawn[:])
	z.drawn[0] = drawnStep{stepKeyOf(step, v), v.Focus, d, root, paint(d, root)}
	return z.drawn[0].diagram
}

// findDrawn returns a step that was drawn lately, or nil.
func (z *Sizer) findDrawn(step Step, v View) *drawnStep {
	key := stepKeyOf(step, v)
	for i := range z.drawn {
		if drawn := &z.drawn[i]; drawn.key == key && drawn.focus == v.Focus {
			return drawn
		}
	}
	return nil
}
