package playground

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// settingsPanel returns the collapsible section with the playground's settings.
func (fm *Forms) settingsPanel() *dom.Node {
	h := fm.Head()
	open := fm.Tools.Settings
	fold := "fold"
	if open {
		fold += " open"
	}
	head := dom.H2().Body(
		dom.Button().Type("button").Class(fold).DataSet("act", "settings").Aria("expanded", open).Body(screen.Icon("step"), dom.Text(fm.T("playground.simulation"))).
			OnClick(dom.Send(screen.Fold{What: "settings"})),
	)
	if !open {
		return dom.Section().Class("settings").Body(head)
	}
	same := func(v string) string { return v }
	k := fm.Knobs()
	body := []*dom.Node{head,
		fm.setting("auto", fm.T("set.auto"), []string{"off", "on"}, onOff(k.Auto), fm.optionLabel("set.auto."),
			func(v string) screen.Msg { return RunCommand{Command: sim.Command{Verb: "auto", Text: v}} }),
		fm.durationSetting(k.Takes),
		fm.failureSetting(k.Fails),
		dom.P().Text(fm.T("set.knobs")),
	}
	if h.Base != nil {
		c := h.World.Config()
		body = append(body, dom.P().Text(fm.T("set.lesson", "engine", c.Engine, "n", strconv.Itoa(len(c.Workers)))))
		if turns := fm.Comparison.Turns(); len(turns) > 1 {
			body = append(body, fm.queueSetting(turns))
		}
		body = append(body, fm.besideButton())
		return dom.Section().Class("settings").Body(body...)
	}
	s := fm.Settings()
	change := func(set func(s settings.Settings, v string) settings.Settings) func(v string) screen.Msg {
		return func(v string) screen.Msg { return Settle{Engine: fm.Head().Engine, Settings: set(fm.Settings(), v)} }
	}
	body = append(body,
		fm.workersSetting(s.Count()),
		fm.setting("engine", fm.T("page.engine"), sim.Engines(), h.Engine, same,
			func(v string) screen.Msg { return Settle{Engine: v, Settings: fm.Settings()} }),
		fm.queueSetting(fm.Comparison.Turns()),
		fm.besideButton(),
		fm.setting("limiter", fm.T("set.limiter"), withValue(settings.LimiterNames(), s.Limits().Name), s.Limits().Name, fm.optionLabel("set.limiter."),
			change(settings.Settings.Limiter)),
		fm.setting("index", fm.T("set.index"), withValue([]string{"on", "off"}, indexChoice(s)), indexChoice(s), fm.optionLabel("set.index."),
			change(func(s settings.Settings, v string) settings.Settings { return s.Index(v == "on") })),
		fm.setting("begin", fm.T("set.informer"), []string{"listed", "reconciled", "cold"}, beginChoice(s), fm.optionLabel("set.informer."),
			change(func(s settings.Settings, v string) settings.Settings {
				s.Cold = v == "cold"
				s.Reconciled = v == "reconciled"
				return s
			})),
		dom.P().DataSet("role", "waits").Text(fm.limiterText(s.Limits())),
		fm.headerForms(),
		dom.P().Text(fm.T("set.anew")),
		dom.Div().Class("tools").Hidden(!fm.Unsettles()).Body(
			screen.Press("unsettle", fm.T("set.back"), Unsettle{})),
	)
	return dom.Section().Class("settings").Body(body...)
}

func (fm *Forms) durationSetting(current time.Duration) *dom.Node {
	const ms = time.Millisecond
	return control.Setting[time.Duration]{
		Act: "set-duration", Label: fm.T(control.ReconcileTime), Format: control.Duration,
		Values: []time.Duration{0, 100 * ms, 500 * ms, 1000 * ms, 3000 * ms, 10000 * ms}, Current: current,
		Choose: func(d time.Duration) dom.Msg {
			return RunCommand{Command: sim.Command{Verb: "set", Text: "duration", After: d}}
		},
	}.View()
}

func (fm *Forms) failureSetting(current float64) *dom.Node {
	return control.Setting[float64]{
		Act: "set-failure", Label: fm.T(control.FailureRate), Format: control.Percent,
		Values: []float64{0, 0.1, 0.25, 0.5, 1}, Current: current,
		Choose: func(share float64) dom.Msg {
			return RunCommand{Command: sim.Command{Verb: "set", Text: "failure", Value: share}}
		},
	}.View()
}

// workersSetting returns the slider of the workers. current is 0 if they have custom names.
func (fm *Forms) workersSetting(current int) *dom.Node {
	return control.Setting[int]{
		Act: "set-workers", Label: fm.T(control.Workers), Values: []int{1, 2, 3, 4}, Current: current,
		Format: func(n int) string { return cmp.Or(workerCount(n), "–") },
		Choose: func(n int) dom.Msg {
			return Settle{Engine: fm.Head().Engine, Settings: fm.Settings().Workers(workerCount(n))}
		},
	}.View()
}

// queueSetting returns the menu of queues.
func (fm *Forms) queueSetting(queues []string) *dom.Node {
	return fm.setting("queue", fm.T("page.workqueue"), queues, fm.Head().Queue(), func(v string) string { return fm.T("set.queue." + v) },
		func(v string) screen.Msg { return stage.Queue{Name: v} })
}

// besideButton switches between both queues side by side and the playground's own queue.
func (fm *Forms) besideButton() *dom.Node {
	toggle := stage.Queue{Name: "compare"}
	if fm.Comparison.TwoQueues() {
		toggle.Name = fm.Head().Queue()
	}
	return dom.Div().Class("tools").Body(screen.Press("set-beside", fm.T("set.beside"), toggle).Aria("pressed", fm.Comparison.TwoQueues()))
}

// beginChoice names the state in which the informer starts.
func beginChoice(s settings.Settings) string {
	switch {
	case s.Cold:
		return "cold"
	case s.Reconciled:
		return "reconciled"
	}
	return "listed"
}

// workerCount returns a number of workers as a setting, or "" for 0.
func workerCount(n int) string {
	if n > 0 {
		return strconv.Itoa(n)
	}
	return ""
}

// indexChoice is "on" for the usual index, "off" for none, and "" for others.
func indexChoice(s settings.Settings) string {
	for _, on := range []bool{true, false} {
		if s == s.Index(on) {
			return onOff(on)
		}
	}
	return ""
}

// limiterText describes a rate limiter's delays.
func (fm *Forms) limiterText(l settings.Limiter) string {
	key := "set.waits"
	if l.QPS != 0 {
		key = "set.waits.bucket"
	}
	if f := l.FastSlow; f.Valid() {
		return fm.T(key+".fastslow", "fast", tell.Wait(f.Fast), "slow", tell.Wait(f.Slow), "attempts", strconv.Itoa(f.Attempts), "qps", screen.Decimal(l.QPS), "burst", strconv.Itoa(l.Burst))
	}
	return fm.T(key, "base", tell.Wait(l.Base), "max", strconv.Itoa(int(l.Max.Seconds()))+"s", "qps", screen.Decimal(l.QPS), "burst", strconv.Itoa(l.Burst))
}

// setting is a menu with its label before it.
func (fm *Forms) setting(act, label string, values []string, chosen string, text func(string) string, says func(string) screen.Msg) *dom.Node {
	return dom.Label().Class("field").Body(dom.Span().Text(label),
		dom.Select().DataSet("act", "set-"+act).Body(dom.Each(values, func(i int) *dom.Node {
			return dom.Option().Value(values[i]).Selected(values[i] == chosen).Text(text(values[i]))
		})...).OnChange(screen.Typed(says)))
}

// optionLabel returns a function that looks up the message prefix+value. An empty value is shown as a dash.
func (fm *Forms) optionLabel(prefix string) func(string) string {
	return func(value string) string {
		if value == "" {
			return "–"
		}
		return fm.T(prefix + value)
	}
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// withValue appends value if list lacks it, because a link or a script can set any value.
func withValue(list []string, value string) []string {
	if slices.Contains(list, value) {
		return list
	}
	return append(list, value)
}
