package liveindex

import (
	"github.com/informerscope/informerscope/internal/ui/app"
)

const problemID = "index-problem"

func button(act, label string) *app.Element {
	return app.Button().Type("button").DataSet("act", "index-"+act).Text(label)
}

// find returns an element of the panel in which an event happened.
func find(e app.Event, selector string) app.Value {
	return e.Source.Call("closest", ".own-indexes").Call("querySelector", selector)
}

// keepFocus keeps the focus in the panel when the pressed button disappears.
func keepFocus(e app.Event) { find(e, "summary").Call("focus") }

// add asks for list with one more index, or shows why that is invalid.
func (p Panel) add(list List, name, path string) (added bool) {
	list, p.rejection = list.With(name, path)
	if p.rejection != nil {
		return false
	}
	p.Change(list.String())
	return true
}

// offer returns a button that adds an index to list.
func (p Panel) offer(act, label string, list List, name, path string) app.UI {
	return button(act, label).Title(shown(path)).OnClick(func(e app.Event) bool {
		if p.add(list, name, path) {
			keepFocus(e)
		}
		return true
	})
}

func (p Panel) suggestions() app.UI {
	var buttons []app.UI
	for _, x := range presets(p.Resource, p.MetadataOnly) {
		label := x.label
		if label == "" {
			label = p.say(x.name)
		}
		if !p.has(x.name) {
			buttons = append(buttons, p.offer(x.name, "+ "+label, p.List, x.name, x.path))
		}
	}
	return app.Div().Class("tools").Role("group").Aria("label", p.say("suggestions")).Body(buttons...)
}

// form returns the text fields. Only the document holds what is typed, so a render cannot disturb it.
func (p Panel) form() app.UI {
	field := func(name, placeholder string) app.UI {
		input := app.Input().Type("text").DataSet("act", "index-"+name).Placeholder(placeholder).Aria("describedby", problemID).
			Spellcheck(false).Attr("autocomplete", "off").Attr("autocapitalize", "off").
			OnKeyDown(func(e app.Event) bool { return e.IsEnter() && p.submit(e) })
		return app.Label().Class("field").Body(app.Span().Text(p.say(name)), input)
	}
	return app.Div().Body(
		field("path", presets(p.Resource, p.MetadataOnly)[0].path),
		app.Div().Class("tools").Body(field("name", p.say("optional")), button("add", p.say("add")).OnClick(p.submit)))
}

// problem says why the last index was not added, and scrolls a new reason into view.
func (p Panel) problem() app.UI {
	reason := p.Teller.Tell(p.rejection)
	return app.Part{
		Name:   problemID,
		Key:    reason,
		Render: func() app.UI { return app.P().ID(problemID).Class("problem").Aria("live", "polite").Text(reason) },
		Rendered: func(part *app.MountedPart) {
			if reason != "" {
				part.Element().Call("scrollIntoView", map[string]any{"block": "center"})
			}
		},
	}
}

func (p Panel) submit(e app.Event) bool {
	name, path := find(e, "[data-act=index-name]"), find(e, "[data-act=index-path]")
	if p.add(p.List, name.Get("value").String(), path.Get("value").String()) {
		name.Set("value", "")
		path.Set("value", "")
	}
	return true
}
