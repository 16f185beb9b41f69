package live

import (
	"fmt"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Parts wraps an element that ticks change, so that the host can render it without the rest of the page. The key
// holds everything that render reads and that a tick can change.
type Parts func(name string, key func() any, render func() *dom.Node) *dom.Node

func button(act, label string, m Msg) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label).OnClick(dom.Send(m))
}

// InfoKey changes if a response of the server changes anything outside the parts.
func (l *Live) InfoKey() string {
	var barred []string
	for _, r := range l.Info.Resources {
		barred = append(barred, l.barred(r))
	}
	return fmt.Sprint(l.Ready, l.Info.Resources, l.Info.Insecure, l.Namespaces, l.Warnings(), l.scope.Actions, barred, l.troubleTexts(),
		l.resources(), l.Res.Namespace, l.foundChains, l.needsToken, l.env.Teller().Tell(l.access.question))
}

func (ToggleDetails) apply(l *Live) {
	l.details = !l.DetailsOpen()
	if !l.details {
		l.Link.Token = ""
	}
}

// Insecure returns the warning of a server that does not verify the cluster, or nil.
func (l *Live) Insecure() *dom.Node {
	if !l.Info.Insecure {
		return nil
	}
	return dom.P().Class("notice bad").Text(l.t("live.insecure"))
}

// actionsWith returns the buttons beside the headline: those of the demo cluster, or those of a paused view. If
// hasList is false, the list of changes is out of sight, and a button follows the latest change instead. A paused
// view also shows the host's buttons.
func (l *Live) actionsWith(hasList bool, whilePaused ...*dom.Node) *dom.Node {
	box, buttons := dom.Div().Class("live-actions"), dom.Div().Class("tools")
	if !hasList && !l.Following() {
		buttons.Append(button("follow-latest", l.t("live.follow.latest"), Follow{}))
	}
	if l.Frozen() {
		buttons.Append(whilePaused...)
		return box.Body(buttons.Append(l.saveMenu(), button("resume", l.t("page.live.follow"), Resume{}).Class("main")))
	}
	if len(l.actions()) == 0 {
		return box.Hidden(hasList).Body(buttons)
	}
	return box.Body(buttons.Class("demo").Append(l.demoButtons(hasList)...))
}

// demoButtons returns the demo cluster's actions. If the page has no room for many, a menu holds the later ones.
func (l *Live) demoButtons(hasRoom bool) (buttons []*dom.Node) {
	const few = 3
	actions := l.actions()
	shown := len(actions)
	if !hasRoom && shown > few {
		shown = few - 1
	}
	for _, name := range actions[:shown] {
		buttons = append(buttons, button("demo-"+name, l.t("live.act."+name), Act{name}).Title(l.t("live.act")))
	}
	if shown == len(actions) {
		return buttons
	}
	list := dom.Div()
	for _, name := range actions[shown:] {
		list.Append(dom.Button().Type("button").DataSet("act", "demo-"+name).Text(l.t("live.act." + name)).OnClick(func(e dom.Event) dom.Msg {
			menu := e.Source.Call("closest", "details")
			menu.Set("open", false)
			menu.Call("querySelector", "summary").Call("focus")
			return Act{name}
		}))
	}
	return append(buttons, dom.Details().Class("live-more").Body(dom.Summary().DataSet("act", "demo-more").Text(l.t("live.act.more")), list))
}

// Acted returns the line that shows the result of the last demo action. It is empty while the view is paused.
func (l *Live) Acted() *dom.Node {
	result := ""
	if !l.Frozen() {
		result = l.env.Teller().Tell(l.acted)
	}
	return dom.Code().DataSet("role", "acted").Role("status").Title(result).Text(result)
}

// saveMenu returns the controls that save a replay.
func (p *playhead) saveMenu() *dom.Node {
	if !p.Following() {
		return dom.Span().Hidden(true)
	}
	s := &p.saving
	anonymise := dom.Input().Type("checkbox").DataSet("act", "anonymise").Attr("checked", s.anonymise).OnChange(dom.Send(Anonymise{!s.anonymise}))
	gif := button("save-gif", "GIF", SaveGIF{})
	if s.job != 0 {
		gif = button("save-stop", p.t("film.stop"), StopSaving{})
	}
	progress := dom.Elem("progress").Max(max(s.steps, 1)).Value(s.drawn).Aria("label", "GIF").Hidden(s.job == 0)
	return dom.Details().Class("live-save").Body(
		dom.Summary().DataSet("act", "save").Text(p.t("live.save")),
		dom.Div().Body(
			dom.Label().Body(anonymise, dom.Text(p.t("live.save.anonymise"))),
			dom.Div().Class("tools").Body(button("save-html", p.t("live.save.html"), SaveHTML{}), gif, progress),
			dom.P().DataSet("role", "saved").Role("status").Text(p.env.Teller().Tell(s.result))))
}

// The values that the settings of the simulated workers offer.
var (
	workerChoices   = []float64{1, 2, 3, 4, 5, 6, 8, 10}
	durationChoices = []float64{0, 0.1, 0.5, 1, 2, 5, 10} // seconds
	failureChoices  = []float64{whileUnready, 0, 0.1, 0.25, 0.5, 1}
)

// SettingsID is the id of the element that Settings returns.
const SettingsID = "live-settings"

// Settings returns the settings of the simulated workers.
func (l *Live) Settings() *dom.Node {
	workers := func(v float64) string { return strconv.Itoa(int(v)) }
	duration := func(v float64) string { return control.Duration(time.Duration(v * 1e9)) }
	failure := func(v float64) string {
		if v == whileUnready {
			return l.t("live.setting.unready")
		}
		return control.Percent(v)
	}
	failing := l.Failing
	if l.retries {
		failing = whileUnready
	}
	return dom.Div().ID(SettingsID).Role("group").Aria("label", l.t("live.settings")).Body(
		dom.Span().Class("lab").Text(l.t("live.settings")),
		button("skip", l.t("live.skip"), Skip{}).Title(l.t("live.skip.help")).Hidden(!l.CanSkip()),
		l.setting("workers", control.Workers, float64(l.Workers), workerChoices, workers),
		l.setting("duration", control.ReconcileTime, l.Seconds, durationChoices, duration),
		l.setting("failure", control.FailureRate, failing, failureChoices, failure))
}

func (l *Live) setting(name, label string, value float64, choices []float64, format func(float64) string) *dom.Node {
	choose := func(v float64) dom.Msg { return Knob{name, v} }
	return control.Setting[float64]{Act: name, Label: l.t(label), Values: choices, Current: value, Format: format, Choose: choose}.View()
}
