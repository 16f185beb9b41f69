package router

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

type (
	// TogglePresent enters or leaves presentation mode.
	TogglePresent struct{}
	// LeftFullscreen reports that the browser has left full screen.
	LeftFullscreen struct{}
	// Blank makes the screen black, or brings the picture back.
	Blank struct{}
	// Spotlight dims everything but a circle around the pointer, or around the step's subject if there is no pointer.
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

// hud shows a pressed key in presentation mode.
func (r *Router) hud(k string, s Shortcut) {
	if !r.Hash.Present {
		return
	}
	r.Present.Key = k
	r.Present.Does = "keys." + s.Group + "." + s.Name
	r.StartTimer("hud", hudFor, func() { r.Present.Key = "" })
}

// SpotID is the id of the spotlight.
const SpotID = "spotlight"

// Projector returns the overlays of presentation mode: the spotlight, the pressed key and the blank screen. That mode
// scales the embed's layout to the screen: three times at 1080p, where the smallest text is 39 px and a key's letter
// 63.
func (r *Router) Projector() *dom.Node {
	on := r.Hash.Present && r.Hash.Stage()
	return dom.Div().Class("projector").Hidden(!on).Body(
		dom.Div().ID(SpotID).Class(SpotID).Aria("hidden", true).Hidden(!r.Present.Spot),
		dom.Div().Class("hud").Aria("hidden", true).Hidden(r.Present.Key == "").Body(dom.Kbd().Text(r.KeyLabel(r.Present.Key)), dom.Span().Text(r.T(r.Present.Does))),
		screen.Press("leave", "×", TogglePresent{}).Aria("label", r.T("present.leave")).Title(r.T("present.leave")+" (Esc)"),
		dom.Button().Type("button").Class("blank").DataSet("act", "blank").Hidden(!r.Present.Blank).Aria("label", r.T("present.back")).
			OnClick(dom.Send(Blank{})),
	)
}
