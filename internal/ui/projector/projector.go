// Package projector has the overlays of presentation mode, which both WebAssembly programs show: the spotlight, the
// pressed key, the button that leaves the mode and the blank screen.
package projector

import "github.com/informerscope/informerscope/internal/ui/dom"

// SpotID is the id of the spotlight.
const SpotID = "spotlight"

// The actions of the buttons.
const (
	Leave = "leave"
	Blank = "blank"
)

// ShowsKey reports whether a press of a KeyboardEvent.key appears on the screen. The buttons of a remote do not, because
// their label would cover the graph at every step.
func ShowsKey(key string) bool { return key != "PageDown" && key != "PageUp" }

// Overlays is what lies over a presented screen.
type Overlays struct {
	IsBlank, HasSpot bool
	Key              string // the label of the pressed key, or ""
	Does             string // what that key does
}

// View returns the overlays. button returns an empty button that has an action.
func (o Overlays) View(t func(id string, args ...string) string, button func(action string) *dom.Node) *dom.Node {
	return dom.Div().Class("projector").Body(
		dom.Div().ID(SpotID).Class(SpotID).Aria("hidden", true).Hidden(!o.HasSpot),
		dom.Div().Class("hud").Aria("hidden", true).Hidden(o.Key == "").Body(dom.Kbd().Text(o.Key), dom.Span().Text(o.Does)),
		button(Leave).Text("×").Aria("label", t("present.leave")).Title(t("present.leave")+" (Esc)"),
		button(Blank).Class("blank").Hidden(!o.IsBlank).Aria("label", t("present.back")),
	)
}
