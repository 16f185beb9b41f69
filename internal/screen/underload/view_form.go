package underload

import (
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	countStops  = "1 2 3 4 5 6 8 10 12 16 20 25 30 35 40 50 60 80 100 150 200"
	periodStops = "5s 10s 15s 20s 30s 45s 1m 2m 3m 5m 10m 15m 20m 30m 1h"
)

// stops lists the values of each slider. The field above a slider takes any other value.
var stops = map[string]string{
	"objects":        "10 20 50 100 200 300 400 500 750 1000 1500 2000 3000 4000 5000 6000 8000 10000 15000 20000 30000 50000 100000",
	"workers":        countStops,
	"reconcile":      "1ms 2ms 5ms 10ms 20ms 30ms 50ms 75ms 100ms 150ms 200ms 250ms 350ms 500ms 750ms 1s 1.5s 2s 3s 5s 10s 30s",
	"failures":       "0 1 2 5 10 25 50 90",
	"poll":           "off " + periodStops,
	"resync":         "off " + periodStops + " 2h 10h",
	"calls":          "0 1 2 3 4 5 6 8 10 15 20 30 50",
	"qps":            "off 1 2 5 10 20 30 50 100 200 500 1000",
	"outage":         "off 5s 10s 30s 1m 2m 3m 5m 8m 10m 12m 15m 20m 30m 1h 2h",
	"max-delay":      "1s 5s 10s 30s 1m 2m 5m 10m 1000s 30m 1h",
	"slow-every":     "off " + countStops,
	"slow-reconcile": "1s 2s " + periodStops,
}

// groups names the field with which each group of the settings begins.
var groups = map[string]string{"objects": "work", "calls": "client", "queue": "queue", "outage": "retries", "change": "change"}

// controls returns the question's own fields, and a summary of the others.
func (p *Page) controls(problem *load.Problem) *dom.Node {
	names := p.form.question().Controls
	row := dom.Div().Class("load-controls")
	for _, name := range names {
		field := load.FieldOf(name)
		row.Append(p.field(field, problem).Title(p.t("load.field." + name + ".about")))
	}
	toggle := screen.Press("show-settings", p.t("set.title"), toggleSettings{}).Aria("expanded", p.showsSettings)
	return row.Append(dom.P().Body(toggle, dom.Span().Text(loadsummary.Inputs(p.t, &p.form.settings, names...))))
}

// settings returns the other fields.
func (p *Page) settings(problem *load.Problem) *dom.Node {
	panel := dom.Section().Class("load-settings").Aria("label", p.t("set.title")).Hidden(!p.showsSettings)
	if !p.showsSettings {
		return panel
	}
	var group *dom.Node
	for i := range load.Fields {
		field := &load.Fields[i]
		if name := groups[field.Name]; name != "" {
			group = dom.Elem("fieldset").Body(dom.Elem("legend").Text(p.t("load.group." + name)))
			panel.Append(group)
		}
		if !slices.Contains(p.form.question().Controls, field.Name) {
			group.Append(p.field(field, problem).Append(dom.Small().Text(p.t("load.field." + field.Name + ".about"))))
		}
	}
	example := form{settings: p.form.question().Settings()}
	return panel.Append(dom.A().DataSet("act", "start-over").Href(p.href(&example)).Text(p.t("ex.anew")))
}

func (p *Page) field(field *load.Field, problem *load.Problem) *dom.Node {
	id := "load-" + field.Name
	value := p.form.value(field)
	input := dom.Input().Type("text").Spellcheck(false).Attr("autocomplete", "off").Attr("autocapitalize", "off")
	if field.Kind() == load.Choice {
		input = dom.Select()
		for _, choice := range field.Choices {
			input.Append(dom.Option().Value(choice).Text(loadsummary.Choice(p.t, field, choice)))
		}
		if !slices.Contains(field.Choices, value) { // from a link
			input.Append(dom.Option().Value(value).Text(value))
		}
	}
	input.ID(id).Value(value).OnChange(screen.Typed(func(value string) screen.Msg { return setField{field, value} }))
	if problem != nil && problem.Field == field.Name {
		input.Aria("invalid", true).Aria("describedby", answerID)
	}
	// The value is a text field, because a load can have any value between the slider's stops.
	return dom.Div().Class("load-field slider").Body(dom.Label().For(id).Text(p.t("load.field."+field.Name)), input, p.slider(field))
}

// slider returns nil for a field without stops.
func (p *Page) slider(field *load.Field) *dom.Node {
	values := strings.Fields(stops[field.Name])
	if len(values) == 0 {
		return nil
	}
	slider := control.Range(0, len(values)-1, 1, nearest(field, values, p.form.settings)).Name(field.Name)
	slider.Aria("label", p.t("load.field."+field.Name)).Aria("valuetext", field.Get(&p.form.settings))
	return slider.OnInput(screen.Number(func(i float64) screen.Msg {
		return setField{field, values[min(max(int(i), 0), len(values)-1)]}
	}))
}

// nearest returns the index of the value that is closest to a field's.
func nearest(field *load.Field, values []string, s load.Settings) (index int) {
	want := field.Number(&s)
	closest := math.Inf(1)
	for i, value := range values {
		field.Set(&s, value)
		if distance := math.Abs(field.Number(&s) - want); distance < closest {
			index = i
			closest = distance
		}
	}
	return index
}
