package diagnosis

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/internal/ui/projector"
)

// presentation is the state of presentation mode.
type presentation struct {
	isBlank, hasSpot bool
	key              string // the last one that was pressed
	presses          int
}

// anyKey among the shortcuts takes every key.
const anyKey = "*"

// remoteKeys are the arrows that the buttons of a presenter's remote stand for.
var remoteKeys = map[string]string{"PageDown": "ArrowRight", "PageUp": "ArrowLeft"}

// keyMessages describe the pressed keys that have the same meaning on every tab.
var keyMessages = map[string]string{
	"ArrowRight": "keys.remote.step", "ArrowLeft": "keys.remote.back",
	"Space": "keys.time.play", "s": "keys.remote.spot", "b": "keys.remote.blank", ".": "keys.remote.blank", "t": "keys.page.theme",
}

// canPresent reports whether the page has room for a slide of web/app/present.css.
func (a *App) canPresent() bool { return !a.place.Embed && !a.page.Phone }

func (a *App) isSlide() bool { return a.place.IsPresented() && a.canPresent() }

// presentKeys returns the shortcuts of presentation mode.
func (a *App) presentKeys() []string {
	switch {
	case a.isSlide() && a.present.isBlank:
		return []string{anyKey}
	case a.isSlide():
		return []string{"p", "P", "Escape", "b", "B", ".", "s", "S", "PageDown", "PageUp"}
	case a.canPresent():
		return []string{"p", "P"}
	}
	return nil
}

// updatePresentation handles the controls and keys of presentation mode. It returns false for other messages, and
// turns a key of the remote into an arrow.
func (a *App) updatePresentation(m *Msg) bool {
	p, key := &a.present, ""
	if m.Action == "press" {
		key = keyboard.Name(m.Value, false)
	}
	switch {
	case !a.isSlide():
		starts := a.canPresent() && (m.Action == "present" || key == "p")
		if starts {
			a.setPresented(true)
		}
		return starts
	case m.Action == projector.Blank, key != "" && p.isBlank:
		p.isBlank = false
	case key == "Escape" && p.hasSpot:
		p.hasSpot = false
	case m.Action == projector.Leave, key == "Escape", key == "p":
		a.setPresented(false)
	case key == "":
		return false
	case key == "b", key == ".":
		p.isBlank = true
	default:
		if projector.ShowsKey(key) {
			p.key, p.presses = key, p.presses+1
		}
		p.hasSpot = p.hasSpot != (key == "s")
		if arrow := remoteKeys[key]; arrow != "" {
			m.Value = arrow
		}
		a.redraw()
		return key == "s"
	}
	a.redraw()
	return true
}

func (a *App) setPresented(on bool) {
	a.present = presentation{}
	a.emit(Effect{Type: fullscreenEffect, Value: strconv.FormatBool(on)})
	a.visit(a.place.Presented(on))
}

// overlays returns what lies over a slide.
func (a *App) overlays() *dom.Node {
	p := &a.present
	o := projector.Overlays{IsBlank: p.isBlank, HasSpot: p.hasSpot, Key: keyboard.Label(p.key)}
	if p.key == "Space" {
		o.Key = a.t("keys.space")
	}
	if id := keyMessages[p.key]; id != "" {
		o.Does = a.t(id)
	}
	view := o.View(a.t, func(action string) *dom.Node { return dom.Button().Type("button").DataSet("act", action) })
	// The program has no timers. A new element restarts the animation that hides the key.
	view.Children()[1].Set("data-motion", strconv.Itoa(p.presses))
	return view
}
