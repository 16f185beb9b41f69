package scene

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// Build returns the picture of s, painted first to last.
func Build(s *state.State, v View) []draw.Shape { return Draw(s, nil, v).Shapes }

// Draw returns the picture of s with the trips of the events that lead to it from v.Prev.
func Draw(s *state.State, events []trace.Event, v View) diagram.Picture {
	d := pipeline.Draw(v.step(s), v.pipeline())
	k := v.scaleOf(d)
	pic := diagram.Picture{Shapes: scaled(d.Shapes, k), Boxes: pipeline.Boxes(d.Parts, k)}
	pic.W, pic.H = v.Size()
	pic.H = cmp.Or(v.Options.Crop, pic.H)
	pic.Acts = func() []diagram.Act { return diagram.Planned(Trips(v.Prev, s, events, v)) }
	pic.Summary = func() string { return "" }
	return pic
}

func (v View) step(s *state.State) pipeline.Step {
	return pipeline.Step{State: s, Prev: v.Prev, Now: v.Now, Began: v.Began, Subject: v.Subject, Asked: v.Detail.Asked}
}

func (v View) pipeline() pipeline.View {
	if v.Layout == Live || v.Plan == "" {
		v.Plan = pipeline.Workqueue
	}
	d := v.Detail
	v.Options.W, v.Options.H = v.Size()
	return pipeline.View{
		Plan: v.Plan, TextSize: v.MinText(), Text: v.Text, Focus: v.Focus, Options: v.Options,
		Base: d.Base, Cap: d.Cap, Adds: d.Adds, Gets: d.Gets, Pin: d.Pin, Recent: d.Recent, Branched: d.Ghosts,
		HoldsSeveral: d.HoldsSeveral,
	}
}

// FullHeight returns the height at which the chapter of Options.Sizer shows all its items. It is at least the
// natural height.
func (v View) FullHeight() float64 {
	if v.Options.Sizer == nil {
		return new(pipeline.Sizer).Height(v.pipeline())
	}
	return v.Options.Sizer.Height(v.pipeline())
}

// ContentHeight returns how much of the view's height the chapter of Options.Sizer needs. Options.Sizer must be set.
func (v View) ContentHeight() float64 { return v.Options.Sizer.ContentHeight(v.pipeline()) }

// scaleOf returns the factor from a diagram's px to the view's. A diagram that is larger than its room shrinks.
func (v View) scaleOf(d *pipeline.Diagram) float64 {
	w, h := v.Size()
	return min(w/d.W, cmp.Or(v.Options.Crop, h)/d.H)
}

// scaled returns a copy of shapes that is k times as large.
func scaled(shapes []draw.Shape, k float64) []draw.Shape {
	shapes = slices.Clone(shapes)
	for i := 0; k != 1 && i < len(shapes); i++ {
		shapes[i] = shapes[i].Scaled(k)
	}
	return shapes
}
