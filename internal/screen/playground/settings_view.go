package playground

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/tell"
)

// settingsPanel is the fold of the playground's settings.
func (fm *Forms) settingsPanel() *dom.Node {
	pl := fm.Head()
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
	k := fm.Knobs()
	body := []*dom.Node{head,
		fm.setting("auto", fm.T("set.auto"), []string{"off", "on"}, onOff(k.Auto), func(v string) string { return fm.T("set.auto." + v) },
			func(v string) screen.Msg { return RunCommand{Command: sim.Command{Verb: "auto", Text: v}} }),
		fm.setting("duration", fm.T("live.duration"), withValue([]string{"0s", "100ms", "500ms", "1s", "3s", "10s"}, k.Takes.String()), k.Takes.String(), func(v string) string { return v },
			func(v string) screen.Msg {
				d, _ := time.ParseDuration(v)
				return RunCommand{Command: sim.Command{Verb: "set", Text: "duration", After: d}}
			}),
		fm.setting("failure", fm.T("live.failure"), withValue([]string{"0", "0.1", "0.25", "0.5", "1"}, screen.Decimal(k.Fails)), screen.Decimal(k.Fails), percent,
			func(v string) screen.Msg {
				f, _ := strconv.ParseFloat(v, 64)
				return RunCommand{Command: sim.Command{Verb: "set", Text: "failure", Value: f}}
			}),
		dom.P().Text(fm.T("set.knobs")),
	}
	if pl.Base != nil {
		c := pl.World.Config()
		body = append(body, dom.P().Text(fm.T("set.lesson", "engine", c.Engine, "n", strconv.Itoa(len(c.Workers)))))
		if turns := fm.Comparison.Turns(); len(turns) > 1 {
			body = append(body, fm.queueSetting(turns))
		}
		body = append(body, fm.besideButton())
		return dom.Section().Class("settings").Body(body...)
	}
	s := fm.Settings()
	same := func(v string) string { return v }
	change := func(set func(s settings.Settings, v string) settings.Settings) func(v string) screen.Msg {
		return func(v string) screen.Msg { return Settle{Engine: fm.Head().Engine, Settings: set(fm.Settings(), v)} }
	}
	body = append(body,
		fm.setting("workers", fm.T("live.workers"), withValue([]string{"1", "2", "3", "4"}, workerCount(s)), workerCount(s), same,
			change(func(s settings.Settings, v string) settings.Settings { return s.Workers(v) })),
		fm.setting("engine", fm.T("page.engine"), sim.AllEngines(), pl.Engine, same,
			func(v string) screen.Msg { return Settle{Engine: v, Settings: fm.Settings()} }),
		fm.queueSetting(fm.Comparison.Turns()),
		fm.besideButton(),
		fm.setting("limiter", fm.T("set.limiter"), withValue(settings.LimiterNames(), s.Limits().Name), s.Limits().Name, fm.limiterName,
			change(func(s settings.Settings, v string) settings.Settings { return s.Limiter(v) })),
		fm.setting("index", fm.T("set.index"), withValue([]string{"on", "off"}, indexChoice(s)), indexChoice(s), fm.indexName,
			change(func(s settings.Settings, v string) settings.Settings { return s.Index(v == "on") })),
		fm.setting("begin", fm.T("set.informer"), []string{"listed", "reconciled", "cold"}, beginChoice(s), func(v string) string { return fm.T("set.informer." + v) },
			change(func(s settings.Settings, v string) settings.Settings {
				s.Cold, s.Reconciled = v == "cold", v == "reconciled"
				return s
			})),
		dom.P().DataSet("role", "waits").Text(fm.limiterText(s.Limits())),
		fm.headerForms(),
		dom.P().Text(fm.T("set.anew")),
		dom.Div().Class("tools").Hidden(!fm.Unsettles()).Body(
			dom.Button().Type("button").DataSet("act", "unsettle").Text(fm.T("set.back")).OnClick(dom.Send(Unsettle{}))),
	)
	return dom.Section().Class("settings").Body(body...)
}

// queueSetting is the menu of the queues that the playground turns to.
func (fm *Forms) queueSetting(queues []string) *dom.Node {
	return fm.setting("queue", fm.T("page.workqueue"), queues, fm.Head().Queue(), func(v string) string { return fm.T("set.queue." + v) },
		func(v string) screen.Msg { return stage.Queue{Name: v} })
}

func (fm *Forms) besideButton() *dom.Node {
	return dom.Div().Class("tools").Body(dom.Button().Type("button").DataSet("act", "set-beside").Aria("pressed", fm.Comparison.TwoQueues()).Text(fm.T("set.beside")).
		OnClick(dom.Send(fm.besides())))
}

// besides shows both queues side by side, or the playground's own again.
func (fm *Forms) besides() screen.Msg {
	if fm.Comparison.TwoQueues() {
		return stage.Queue{Name: fm.Head().Queue()}
	}
	return stage.Queue{Name: "compare"}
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

// workerCount is how many workers of the usual names there are; "" where they have others.
func workerCount(s settings.Settings) string {
	if n := s.Count(); n > 0 {
		return strconv.Itoa(n)
	}
	return ""
}

func (fm *Forms) limiterName(v string) string {
	if v == "" {
		return "–"
	}
	return fm.T("set.limiter." + v)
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

func (fm *Forms) indexName(v string) string {
	if v == "" {
		return "–"
	}
	return fm.T("set.index." + v)
}

// limiterText says how long a limiter lets wait.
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

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

// withValue is list with the value that a link or a script set, where it is none of them.
func withValue(list []string, value string) []string {
	if slices.Contains(list, value) {
		return list
	}
	return append(list, value)
}

func percent(v string) string {
	f, _ := strconv.ParseFloat(v, 64)
	return fmt.Sprintf("%g %%", f*100)
}
