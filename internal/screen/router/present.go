package router

import (
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/internal/ui/projector"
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
	if r.Hash.Present {
		r.Desk.ReturnToPlan()
	}
	r.Stop()
	r.Present = screen.Present{}
	r.isFullscreen = r.Hash.Present
	r.StopTimer("hud")
	r.Emit(effect.Fullscreen{On: r.Hash.Present})
	r.Emit(effect.Fit{})
}

func (LeftFullscreen) do(r *Router) {
	isInFront := !link.IsDiagnosis(r.Hash.Page) // the diagnosis program leaves the mode itself
	if r.isFullscreen && r.Hash.Present && isInFront {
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
	if !r.Hash.Present || !projector.ShowsKey(k) {
		return
	}
	r.Present.Key = k
	r.Present.Does = ""
	if s.Name != "" {
		r.Present.Does = "keys." + s.Group + "." + s.Name
	}
	r.StartTimer("hud", hudFor, func() { r.Present.Key = "" })
}

// Projector returns the overlays of presentation mode, on a stage or a slide.
func (r *Router) Projector() *dom.Node {
	p := &r.Present
	overlays := projector.Overlays{IsBlank: p.Blank, HasSpot: p.Spot, Key: r.KeyLabel(p.Key)}
	if p.Does != "" {
		overlays.Does = r.T(p.Does)
	}
	messages := map[string]screen.Msg{projector.Leave: TogglePresent{}, projector.Blank: Blank{}}
	view := overlays.View(r.T, func(action string) *dom.Node {
		return dom.Button().Type("button").DataSet("act", action).OnClick(dom.Send(messages[action]))
	})
	isShown := r.Hash.Present && r.Hash.Stage() || r.IsSlide()
	return view.Hidden(!isShown)
}
