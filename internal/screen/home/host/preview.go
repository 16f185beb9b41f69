package host

import (
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// preview returns the animation that the boot scripts show until the program has painted. It is falsy afterwards.
func preview() app.Value { return app.Window().Get("informerscope").Get("home") }

// IsShown reports whether the preview still covers the stage.
func (*Host) IsShown() bool { return preview().Truthy() }

// Follow gives the model the preview's time.
func (h *Host) Follow() {
	if p := preview(); p.Truthy() {
		h.model.AdvanceTo(graphhost.Duration(p.Call("time")))
		h.refreshIfChanged()
	}
}

// Replace continues where the preview is. The user's inputs happen now, because the preview could not show
// their effects.
func (h *Host) Replace() {
	p := preview()
	if !p.Truthy() {
		return
	}
	h.Follow()
	m := h.model
	m.Update(home.Play{On: !p.Call("paused").Truthy()})
	inputs := p.Get("inputs")
	for i := range inputs.Length() {
		input := inputs.Index(i)
		if key := input.Get("key"); key.Truthy() {
			m.Update(home.Change{Key: key.String()})
			continue
		}
		value := app.Window().Call("String", input.Get("value")).String()
		switch name := input.Get("name").String(); name {
		case "step":
			m.Update(home.Step{})
		case "follow":
			m.Update(home.Follow{Key: value})
		default:
			m.Update(home.Slide{Name: name, Value: value})
		}
	}
	closePreview()
	h.refresh()
}

func closePreview() {
	if p := preview(); p.Truthy() {
		p.Call("close")
		app.Window().Get("informerscope").Set("home", nil)
	}
}
