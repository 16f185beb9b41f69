package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Branch returns the Sizer of a step that a reader adds to z's chapter. The chapter's keys keep their colours, and
// its boxes stay still unless the step needs more room. lesson is the chapter's trace.
func (z *Sizer) Branch(lesson *trace.Recorder, step Step) *Sizer {
	b := &Sizer{Enlarge: z.Enlarge, Script: z.Script, trunk: z, legend: diagram.NewLegend(diagram.KeysOf(lesson))}
	for _, key := range diagram.KeysOf(step.State.Recorder()) {
		b.legend.Token(key)
	}
	b.Steps = func() []Step {
		return append(slices.Clip(z.chapter()), Step{State: step.Prev, Now: step.Began}, step)
	}
	return b
}

// branchLayout gives a branch the layout of its trunk, or the nearest one that also holds the added step.
func (z *Sizer) branchLayout(shared *sharedLayout, v View) {
	ofTrunk := v
	ofTrunk.Sizer = z.trunk
	trunk := z.trunk.layoutFor(ofTrunk)
	shared.steps, shared.root = slices.Clip(trunk.steps), trunk.root
	fits := trunk.root != nil
	for _, step := range z.chapter()[len(trunk.steps):] {
		d := describe(step, v, shared.namespace)
		shared.steps = append(shared.steps, d)
		fits = fits && !trunk.outgrown(d)
	}
	if !fits {
		a := newArranger(shared.steps)
		a.trunk = trunk.parts
		shared.root = a.place(layout.Count, trunk.root)
	}
}
