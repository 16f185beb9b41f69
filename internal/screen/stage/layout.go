package stage

import (
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/wasm/scene"
)

// Stacked reports whether the side column is below the diagram.
func (st *Stage) Stacked() bool {
	hasSide := st.Hash.Stage() && (!st.isCompared() || st.Has().Commands)
	return hasSide && st.Layout() == "wide" && st.Window.W < screen.StackedBelow
}

// Narrow reports whether the side column gives up some width to the diagram.
func (st *Stage) Narrow() bool {
	showsWholePipeline := st.Layout() == "wide" && st.Has().Guided && st.Plan() == scene.All
	return st.Layout() == "embed" || showsWholePipeline && !st.Code.WideCode()
}

// Unit is the factor by which the embed's chrome is scaled, as --u in access.css.
func (st *Stage) Unit() float64 {
	if st.Layout() != "embed" || st.Source.ShowsSource() && !st.Hash.Present { // a listing needs the room
		return 1
	}
	return max(1, min(st.Window.W/640, st.Window.H/360))
}

// Tidy reports whether the page is a lesson that keeps its rarely used controls in the tab "About".
// An embed and a comparison have no side column for that tab.
func (st *Stage) Tidy() bool {
	return st.isGuidedLesson() && st.Layout() != "embed" && !st.isCompared()
}

func (st *Stage) isGuidedLesson() bool {
	return st.Has().Guided && st.Head() != nil && st.Head().Lesson != nil
}

// NarrowStage is the width, in px, below which a stage shows the embed's composition.
const NarrowStage = 640

// layoutFor returns the layout in which the stage draws a plan.
func (st *Stage) layoutFor(plan string) scene.Layout {
	switch {
	case st.Layout() == "embed", st.Sideways():
		return scene.Embed
	case st.Layout() == "phone":
		return scene.Phone
	case plan == loop.Plan && st.Window.BoxW > 0 && st.Window.BoxW < loop.MinWideW:
		return scene.Embed
	case plan == loop.Plan, st.IsStreaming(), st.Window.BoxW == 0:
	case plan != scene.All && st.Window.BoxW < NarrowStage:
		return scene.Embed // its text is 1.5 times as large on a narrow stage
	}
	return scene.Wide
}
