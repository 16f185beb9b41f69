// Package looppanel renders the panels beside the control loop diagram: "Why?", the state tables, and the
// controls of the playground and the exercises.
package looppanel

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Panels renders a loopplay.Panel.
type Panels struct {
	*loopplay.Panel
	Lang string
	// About is the content of the tab "About". If it is set, it has the code's buttons.
	About  *dom.Node
	Source *dom.Node // controller-runtime's worker loop, if its tab is selected
	// Do returns the message for an action.
	Do func(action loopplay.Action, value string) dom.Msg
	// ToggleCheck returns the message that opens or closes the error check of Code.Lines[line].
	ToggleCheck func(line int) dom.Msg
}

func (p Panels) say(key string, args ...string) string { return text.In(p.Lang, "loop."+key, args...) }

// el returns an element with a class and a text, either of which can be empty.
func el(tag, class, content string, children ...*dom.Node) *dom.Node {
	e := dom.Elem(tag)
	if class != "" {
		e.Attr("class", class)
	}
	if content != "" {
		children = append([]*dom.Node{dom.Text(content)}, children...)
	}
	return e.Body(children...)
}

// on reports an action with the value that read finds in the element.
func (p Panels) on(e *dom.Node, event string, action loopplay.Action, read func(element app.Value) string) *dom.Node {
	return e.Attr("data-act", "loop-"+string(action)).On(event, func(e dom.Event) dom.Msg {
		return p.Do(action, read(e.Source))
	})
}

func (p Panels) button(class, label string, action loopplay.Action, value string) *dom.Node {
	return p.on(el("button", class, label).Attr("type", "button"), "click", action, func(app.Value) string { return value })
}

func fieldValue(field app.Value) string { return field.Get("value").String() }

func (p Panels) menu(label string, action loopplay.Action, options []loopplay.Option, chosen string) *dom.Node {
	var items []*dom.Node
	for _, o := range options {
		items = append(items, el("option", "", o.Label).Attr("data-value", o.Value).Attr("selected", o.Value == chosen))
	}
	return p.on(el("select", "", "", items...).Attr("aria-label", label), "change", action, func(menu app.Value) string {
		return menu.Get("selectedOptions").Index(0).Call("getAttribute", "data-value").String()
	})
}

// form returns a one-line text field with a submit button.
func (p Panels) form(label, example, submit string, action loopplay.Action) *dom.Node {
	field := el("input", "", "").Attr("aria-label", label).Attr("placeholder", example).Attr("spellcheck", "false").Attr("autocapitalize", "off")
	field.On("keydown", func(e dom.Event) dom.Msg { return dom.When(e.IsEnter(), p.Do(action, fieldValue(e.Source))) })
	button := el("button", "", submit).Attr("type", "button").OnClick(func(e dom.Event) dom.Msg {
		return p.Do(action, fieldValue(e.Source.Get("previousElementSibling")))
	})
	return el("div", "tools", "", field, button).Attr("data-act", "loop-"+string(action))
}

// Why lists every cause of the explained key. The numbers of one cause match the diagram's badges.
func (p Panels) Why() *dom.Node {
	w := &p.Diagram.Why
	var body []*dom.Node
	if w.Ignored != nil {
		body = append(body, el("h2", "", w.IgnoredTitle), p.steps(w.Ignored, true))
	}
	title, note := w.Title, w.Subject
	if w.Key == 0 {
		if title, note = p.say("why"), p.say("why.nothing"); p.Selection.Key != "" {
			note = p.say("why.unknown", "key", text.Visible(p.Selection.Key))
		}
	}
	follow := p.button("close", "×", loopplay.Explain, "").Attr("aria-label", p.say("why.follow")).Attr("hidden", p.Selection.Key == "")
	body = append(body, el("h2", "", title, follow), el("p", "", note).Attr("hidden", note == ""))
	for i, steps := range w.Causes {
		open := i == w.Numbered
		if len(w.Causes) > 1 || !open {
			label := p.say("why.cause", "n", strconv.Itoa(i+1), "of", strconv.Itoa(len(w.Causes)+w.More))
			if !open && len(steps) > 0 {
				label += " · " + steps[0].Title
			}
			body = append(body, p.button("cause", label, loopplay.Cause, strconv.Itoa(i+1)).Attr("aria-expanded", strconv.FormatBool(open)))
		}
		body = append(body, p.steps(steps, open))
	}
	if w.More > 0 {
		body = append(body, el("p", "", p.say("why.more", "n", strconv.Itoa(w.More))))
	}
	return el("section", "loop-why", "", body...).Attr("aria-label", p.say("why"))
}

func (p Panels) steps(steps []explain.Step, open bool) *dom.Node {
	var items []*dom.Node
	for i := 0; open && i < len(steps); i++ {
		s := &steps[i]
		title := el("b", "", s.Title)
		if s.Seq != 0 {
			title = p.button("", s.Title, loopplay.Seek, strconv.Itoa(int(s.Seq))).Attr("title", p.say("why.seek"))
		}
		detail := s.Detail
		if s.Confidence == analysis.Probable {
			detail += " " + p.say("why.probable")
		}
		items = append(items, el("li", "", "", title, el("span", "", detail)))
	}
	return el("ol", "", "", items...).Attr("hidden", !open)
}

// Tables describes the diagram in text, and has a button for everything that a click in it can do.
func (p Panels) Tables() *dom.Node {
	var body []*dom.Node
	if r := p.Diagram.Roster; len(r.Controllers) > loop.MaxControllers {
		options := []loopplay.Option{{Label: p.say("choose.active")}}
		for _, name := range r.Names(r.Controllers) {
			options = append(options, loopplay.Option{Label: text.Visible(name), Value: name})
		}
		body = append(body, el("div", "tools", "", p.menu(p.say("choose"), loopplay.Controller, options, p.Selection.Controller)))
	}
	for _, t := range p.Diagram.Tables() {
		open := p.button("", p.say("open")+" ›", loopplay.Select, loop.Hit{Kind: "open", Component: t.Component}.ID())
		body = append(body, el("h2", "", t.Title, open.Attr("aria-label", p.say("open.named", "name", t.Title)).Attr("hidden", t.Component == 0)))
		var notes []*dom.Node
		for _, note := range t.Notes {
			notes = append(notes, el("p", "", note))
		}
		body = append(body, el("div", "", "", notes...), p.table(t))
		if t.More != "" {
			if body = append(body, el("p", "", t.More)); t.Rows[0].ID != "" {
				body = append(body, p.form(p.say("why.find"), p.say("why.find"), p.say("why"), loopplay.Explain))
			}
		}
	}
	return el("section", "loop-state", "", body...)
}

func (p Panels) table(t loop.Table) *dom.Node {
	var head, rows []*dom.Node
	for _, name := range t.Head {
		head = append(head, el("th", "", name).Attr("scope", "col"))
	}
	for _, r := range t.Rows {
		name := el("th", "", r.Cells[0])
		if r.ID != "" {
			name = el("th", "", "", p.button("", r.Cells[0], loopplay.Select, r.ID))
		}
		cells := []*dom.Node{name.Attr("scope", "row")}
		for _, cell := range r.Cells[1:] {
			cells = append(cells, el("td", "", cell))
		}
		rows = append(rows, el("tr", "", "", cells...))
	}
	if rows == nil {
		rows = []*dom.Node{el("tr", "", "", el("td", "quiet", p.say("empty")).Attr("colspan", len(head)))}
	}
	return el("table", "state", "", el("thead", "", "", el("tr", "", "", head...)), el("tbody", "", "", rows...)).
		Attr("aria-label", t.Title)
}

// Navigation returns the way back from an open pipeline. In an embed, which has no room for the panels,
// it otherwise returns a button that shows them.
func (p Panels) Navigation(embed bool) *dom.Node {
	var body []*dom.Node
	switch back := p.button("", p.say("back"), loopplay.Close, "").Attr("id", loopplay.CloseID); {
	case p.Pipeline != "" && embed:
		body = []*dom.Node{back}
	case p.Pipeline != "":
		var plans []loopplay.Option
		for _, plan := range [...]string{pipeline.All, pipeline.FIFO, pipeline.Store, pipeline.Workqueue, pipeline.Heap} {
			plans = append(plans, loopplay.Option{Label: text.In(p.Lang, "view."+plan), Value: plan})
		}
		body = []*dom.Node{back, el("b", "", p.Pipeline), p.menu(text.In(p.Lang, "play.view"), loopplay.Plan, plans, p.Plan), el("small", "quiet", p.say("names")).Attr("hidden", !p.Priorities)}
	case embed:
		label := p.say("tab." + p.Tabs[0])
		if p.Editor != nil {
			label = p.say("tab.edit")
		}
		body = []*dom.Node{p.button("", label, loopplay.ToggleWhy, "").Attr("aria-expanded", strconv.FormatBool(p.WhyOpen))}
	}
	return el("div", "tools loop-nav", "", body...).Attr("hidden", body == nil)
}
