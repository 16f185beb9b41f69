package router

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

type (
	// TogglePresent turns the page into one for a projector, or back.
	TogglePresent struct{}
	// LeftFullscreen says that Escape took the full screen away.
	LeftFullscreen struct{}
	// Blank makes the screen black, or brings the picture back.
	Blank struct{}
	// Spotlight dims all but a round place: at the pointer, or where a room has none, at what the
	// step is about.
	Spotlight struct{}
)

// hudFor is how long a pressed key stays on the screen.
const hudFor = 1500 * time.Millisecond

func (TogglePresent) do(r *Router) {
	if !r.Hash.Presentable() {
		return
	}
	r.Hash.Present = !r.Hash.Present
	r.Stop()
	*r.Present = screen.Present{}
	r.isFullscreen = r.Hash.Present
	r.StopTimer("hud")
	r.Emit(effect.Fullscreen{On: r.Hash.Present})
	r.Emit(effect.Fit{})
}

func (LeftFullscreen) do(r *Router) {
	if r.isFullscreen && r.Hash.Present {
		TogglePresent{}.do(r)
	}
}

func (Blank) do(r *Router) { r.Present.Blank = !r.Present.Blank }

func (Spotlight) do(r *Router) {
	r.Present.Spot = !r.Present.Spot
	r.Emit(effect.Light{})
}

// hud shows a pressed key to the room.
func (r *Router) hud(k string, s Shortcut) {
	if !r.Hash.Present {
		return
	}
	r.Present.Key, r.Present.Does = k, "keys."+s.Group+"."+s.Name
	r.StartTimer("hud", hudFor, func() { r.Present.Key = "" })
}

// The projector shows the embed's composition scaled to the screen (three times at 1080p:
// the smallest type is 39 px, a key's letter 63), with what a room needs: the key that was
// pressed, written large, a blank screen, and the question before its step.

const SpotID = "spotlight"

// Projector is what lies over the picture on a projector.
func (r *Router) Projector() *dom.Node {
	on := r.Hash.Present && r.Hash.Stage()
	return dom.Div().Class("projector").Hidden(!on).Body(
		dom.Div().ID(SpotID).Class(SpotID).Aria("hidden", true).Hidden(!r.Present.Spot),
		dom.Div().Class("hud").Aria("hidden", true).Hidden(r.Present.Key == "").Body(dom.Kbd().Text(r.KeyLabel(r.Present.Key)), dom.Span().Text(r.T(r.Present.Does))),
		dom.Button().Type("button").DataSet("act", "leave").Aria("label", r.T("present.leave")).Title(r.T("present.leave")+" (Esc)").Text("×").
			OnClick(dom.Send(TogglePresent{})),
		dom.Button().Type("button").Class("blank").DataSet("act", "blank").Hidden(!r.Present.Blank).Aria("label", r.T("present.back")).
			OnClick(dom.Send(Blank{})),
	)
}

func (r *Router) presentButton() *dom.Node {
	return dom.Button().Type("button").DataSet("act", "present").Hidden(!r.Hash.Presentable()).Title(r.T("present.title")).Text(r.T("page.present")).
		OnClick(dom.Send(TogglePresent{}))
}
