package liveindex

import (
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const problemID = "index-problem"

func button(act, label string) *dom.Node {
	return dom.Button().Type("button").DataSet("act", "index-"+act).Text(label)
}

// find returns an element of the panel in which an event happened.
func find(e dom.Event, selector string) app.Value {
	return e.Source.Call("closest", ".own-indexes").Call("querySelector", selector)
}

// keepFocus keeps the focus in the panel when the pressed button disappears.
func keepFocus(e dom.Event) { find(e, "summary").Call("focus") }

// Change is the message that asks for other indexes, as a link has them.
type Change struct{ Indexes string }

// add asks for list with one more index. If that is invalid, the panel shows why and added is false.
func (p Panel) add(list List, name, path string) (m dom.Msg, added bool) {
	list, p.rejection = list.With(name, path)
	if p.rejection != nil {
		return dom.Redraw{}, false
	}
	return Change{list.String()}, true
}

// offer returns a button that adds an index to list.
func (p Panel) offer(act, label string, list List, name, path string) *dom.Node {
	return button(act, label).Title(shown(path)).OnClick(func(e dom.Event) dom.Msg {
		m, added := p.add(list, name, path)
		if added {
			keepFocus(e)
		}
		return m
	})
}

func (p Panel) suggestions() *dom.Node {
	var buttons []*dom.Node
	for _, x := range presets(p.Resource, p.MetadataOnly) {
		label := x.label
		if label == "" {
			label = p.say(x.name)
		}
		if !p.has(x.name) {
			buttons = append(buttons, p.offer(x.name, "+ "+label, p.List, x.name, x.path))
		}
	}
	return dom.Div().Class("tools").Role("group").Aria("label", p.say("suggestions")).Body(buttons...)
}

// form returns the text fields. Only the document holds what is typed, so a render cannot disturb it.
func (p Panel) form() *dom.Node {
	field := func(name, placeholder string) *dom.Node {
		input := dom.Input().Type("text").DataSet("act", "index-"+name).Placeholder(placeholder).Aria("describedby", problemID).
			Spellcheck(false).Attr("autocomplete", "off").Attr("autocapitalize", "off").
			OnKeyDown(func(e dom.Event) dom.Msg {
				if !e.IsEnter() {
					return nil
				}
				return p.submit(e)
			})
		return dom.Label().Class("field").Body(dom.Span().Text(p.say(name)), input)
	}
	return dom.Div().Body(
		field("path", presets(p.Resource, p.MetadataOnly)[0].path),
		dom.Div().Class("tools").Body(field("name", p.say("optional")), button("add", p.say("add")).OnClick(p.submit)))
}

// problem says why the last index was not added, and scrolls a new reason into view.
func (p Panel) problem() *dom.Node {
	reason := p.Teller.Tell(p.rejection)
	return dom.Lazy(dom.Part{
		Name:   problemID,
		Key:    reason,
		Render: func() *dom.Node { return dom.P().ID(problemID).Class("problem").Aria("live", "polite").Text(reason) },
		Rendered: func(part dom.Mounted) {
			if reason != "" {
				part.Element().Call("scrollIntoView", map[string]any{"block": "center"})
			}
		},
	})
}

func (p Panel) submit(e dom.Event) dom.Msg {
	name, path := find(e, "[data-act=index-name]"), find(e, "[data-act=index-path]")
	m, added := p.add(p.List, name.Get("value").String(), path.Get("value").String())
	if added {
		name.Set("value", "")
		path.Set("value", "")
	}
	return m
}
