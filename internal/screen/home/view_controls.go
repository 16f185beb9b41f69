package home

import (
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// sliderRow lays the sliders over the graph if it has room for them.
func (m *Model) sliderRow(env Env) *dom.Node {
	inputs := dom.Each(demo.Sliders[:], func(i int) *dom.Node {
		s := demo.Sliders[i]
		slide := dom.Typed(func(value string) dom.Msg { return Slide{s.Name, value} })
		return sliderInput(s, m.demo.Settings(), env.Text, env.on(slide)).Hidden(m.link.Hidden[i])
	})
	server, reconcile := dom.Div().Body(inputs[0]), dom.Div().Body(inputs[1:]...)
	row := dom.Div().Class("front-sliders").Body(server, reconcile)
	if serverSlot, reconcileSlot := m.demo.Graph().Slots(m.view(env)); serverSlot.W > 0 {
		row.Class("slotted")
		place(server, serverSlot, env.Size)
		place(reconcile, reconcileSlot, env.Size)
	}
	return row
}

func sliderInput(s demo.Slider, settings demo.Settings, t Text, onInput dom.Handler) *dom.Node {
	input := control.Range(s.Number(demo.Min), s.Number(demo.Max), s.Number(demo.Steps), s.Number(settings))
	input.Name(s.Name).Title(t("front.slider." + s.Name + ".about")).OnInput(onInput)
	return control.Slider(sliderLabel(s, t), sliderValue(s, settings, t), input)
}

var sliderLabels = map[string]string{
	"changes": "front.slider.changes",
	"workers": control.Workers,
	"takes":   control.ReconcileTime,
	"fail":    control.FailureRate,
}

func sliderLabel(s demo.Slider, t Text) string { return t(sliderLabels[s.Name]) }

func sliderValue(s demo.Slider, settings demo.Settings, t Text) string {
	switch s.Name {
	case "changes":
		return t("front.slider.changes.value", "value", s.Number(settings))
	case "takes":
		return control.Duration(settings.Takes)
	case "fail":
		return control.Percent(settings.Failing)
	}
	return s.Number(settings)
}

func (m *Model) bar(env Env) *dom.Node {
	t, graph := env.Text, m.demo.Graph()
	pause := control.Play(t, m.Playing()).DataSet("act", "pause")
	counter := totals(graph.Counts(), t)
	if key := m.Followed(); key != "" {
		counter = whereabouts(key, graph.Where(key), t)
	}
	return dom.Div().Class("front-bar").Hidden(env.NoButtons).Body(
		pause.Hidden(m.motion == running.None).OnClick(env.send(Play{On: !m.Playing()})),
		control.Step(t).DataSet("act", "step").OnClick(env.send(Step{})),
		m.followMenu(env),
		dom.P().Body(
			dom.B().Class("front-hint").Hidden(m.Followed() != "").Text(t("front.hint")),
			dom.Span().Class("front-counter").Text(counter),
		),
	)
}

func (m *Model) followMenu(env Env) *dom.Node {
	label := env.Text("front.follow")
	none := dom.Option().Value("").Text(label)
	if m.Followed() != "" {
		none.Text(env.Text("front.follow.none"))
	}
	menu := dom.Select().DataSet("act", "follow").Aria("label", label).Value(m.Followed()).Body(none)
	for _, key := range m.demo.Keys() {
		menu.Append(dom.Option().Value(key).Text(key))
	}
	return menu.OnChange(env.on(dom.Typed(func(key string) dom.Msg { return Follow{key} })))
}
