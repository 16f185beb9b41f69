package playground

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/keyname"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

const formLineID = "form-line"

// commands is the fold with every verb, by who acts or is acted upon.
func (fm *Forms) commands() *dom.Node {
	open := fm.Tools.Form.Shown
	fold := "fold"
	if open {
		fold += " open"
	}
	head := dom.H2().Body(
		dom.Button().Type("button").Class(fold).DataSet("act", "commands").Aria("expanded", open).Body(screen.Icon("step"), dom.Text(fm.T("form.all"))).
			OnClick(dom.Send(screen.Fold{What: "commands"})))
	if !open {
		return dom.Section().Class("commands").Body(head)
	}
	f := fm.Tools.Form
	body := []*dom.Node{head}
	if fm.Head().Exercise == nil {
		body = append(body, dom.Label().Class("field").Body(dom.Span().Text(fm.T("form.find")),
			dom.Input().Type("search").DataSet("act", "find-verb").OnInput(screen.Typed(func(v string) screen.Msg { return FindVerb{Text: v} }))))
	}
	var own []sim.Verb
	found := 0
	for _, g := range screen.VerbGroups {
		var verbs []sim.Verb
		for _, v := range fm.Verbs(g) {
			if found++; v.Own {
				own = append(own, v)
			} else {
				verbs = append(verbs, v)
			}
		}
		body = append(body, fm.verbs(fm.T("group."+g.Name()), "", verbs)...)
	}
	body = append(body, fm.verbs(fm.T("group.own"), fm.T("form.own"), own)...)
	body = append(body, dom.P().Hidden(found > 0).Text(fm.T("form.none", "q", tell.Middle(text.Visible(f.Find), screen.MaxAsked))), dom.P().Body(fm.LanguageLink()))
	return dom.Section().Class("commands").Body(body...)
}

// verbs are the buttons of a group, and below them the form of the one that is open.
func (fm *Forms) verbs(title, about string, verbs []sim.Verb) []*dom.Node {
	if len(verbs) == 0 {
		return nil
	}
	chips := []*dom.Node{dom.Span().Class("lab").Body(dom.Text(title), dom.Small().Hidden(about == "").Text(about))}
	var form []*dom.Node
	for _, v := range verbs {
		open, help := fm.Tools.Form.Verb == v.Name, scenarios.VerbHelp(fm.Lang(), v)
		chips = append(chips, dom.Button().Type("button").Class("chip").DataSet("verb", v.Name).Aria("expanded", open).
			Title(help).Text(v.Name).OnClick(dom.Send(OpenForm{Verb: v.Name})))
		if open {
			form = []*dom.Node{fm.form("form-"+strings.ToLower(v.Name), v.Name, help, fm.T("form.give"), Give{})}
		}
	}
	return append([]*dom.Node{dom.Div().Class("tools").Role("group").Aria("label", title).Body(chips...)}, form...)
}

// form is the form that is open. Its element has a kind of its own, so that no field keeps what was
// typed into another form's: what is typed is never written back, since a browser's field that is
// written to meanwhile loses letters.
func (fm *Forms) form(kind, name, help, does string, says screen.Msg) *dom.Node {
	body := []*dom.Node{dom.P().Text(help)}
	var last []*dom.Node
	for _, f := range fm.OpenFields() {
		if f.Name == sim.FieldWait || f.Name == sim.FieldTimes {
			last = append(last, fm.formField(f, says))
		} else {
			body = append(body, fm.formField(f, says))
		}
	}
	misread, wrong := fm.Misread() != "", fm.Trouble()
	body = append(body, dom.Div().Class("both").Hidden(len(last) == 0).Body(last...),
		dom.Elem("written-"+strconv.Itoa(fm.Rewritten())).Body(dom.Label().Class("written").Body(dom.Span().Text(fm.T("form.line")),
			dom.Input().Type("text").ID(formLineID).DataSet("act", "form-line").Value(fm.FieldsLine()).Spellcheck(false).Attr("autocomplete", "off").Aria("invalid", misread).
				OnInput(screen.Typed(func(v string) screen.Msg { return Write{Text: v} })).OnKeyDown(fm.entered(says)))),
		dom.Div().Class("tools").Body(
			dom.Button().Type("button").Class("main").DataSet("act", "give").Disabled(misread).Text(does).OnClick(dom.Send(says)),
			screen.Press("copy-line", fm.T("share.copy"), screen.CopyField{ID: formLineID}),
			dom.Span().Role("status").Text(fm.Tell(fm.Tools.Form.Said))),
		dom.P().Class("wrong").Role("status").Text(wrong)) // last, so that no button moves while one types
	return dom.Elem(kind).Attr("class", "form").Attr("role", "group").Attr("aria-label", name).Body(body...)
}

// entered does what a form says when Enter is pressed in a field of it, but not the Enter that ends the word of an
// input method.
func (fm *Forms) entered(m screen.Msg) dom.Handler {
	return func(e dom.Event) dom.Msg {
		return dom.When(e.IsEnter() && fm.Misread() == "", m)
	}
}

// formField is a field of the form: a menu where there is nothing else to say, or text with what is
// there to choose from.
func (fm *Forms) formField(f sim.Field, does screen.Msg) *dom.Node {
	value, offered := fm.Filled(f), fm.Offered(f)
	label := dom.Span().Text(fm.T("form." + f.Name))
	says := func(v string) screen.Msg { return FillIn{Field: f.Name, Value: v} }
	if Closed(f) {
		if !f.Must {
			offered = append([]string{""}, offered...)
		}
		offered = withValue(offered, value)
		return dom.Label().Class("field").Body(label, dom.Select().DataSet("act", "fill-"+f.Name).Body(dom.Each(offered, func(i int) *dom.Node {
			shown := offered[i]
			if shown == "" {
				shown = "–"
			}
			return dom.Option().Value(offered[i]).Selected(offered[i] == value).Text(diagram.Argument(shown, tell.Name(keyname.Short(shown))))
		})...).OnChange(screen.Typed(says)))
	}
	input := dom.Input().Type("text").DataSet("act", "fill-"+f.Name).Value(fm.First(f)).Spellcheck(false).Attr("autocomplete", "off").OnInput(screen.Typed(says)).OnKeyDown(fm.entered(does))
	switch {
	case f.Kind == sim.ADuration:
		input = input.Placeholder("5s")
	case f.Like != nil:
		input = input.Placeholder(strings.Join(f.Like, " | "))
	}
	if len(offered) == 0 {
		return dom.Label().Class("field").Body(label, input)
	}
	list := "form-like-" + f.Name
	return dom.Label().Class("field").Body(label, input.List(list), dom.DataList().ID(list).Body(dom.Each(offered, func(i int) *dom.Node {
		return dom.Option().Value(offered[i]).Text(offered[i])
	})...))
}

// headerForms are the lines of the header, each with a form; words that stand in a line can be taken
// out.
func (fm *Forms) headerForms() *dom.Node {
	f := fm.Tools.Form
	chips := []*dom.Node{dom.Span().Class("lab").Text(fm.T("set.more"))}
	var form *dom.Node
	for _, h := range fm.Headers() {
		chips = append(chips, dom.Button().Type("button").Class("chip").DataSet("header", h.Key).Aria("expanded", f.Header == h.Key).
			Title(scenarios.HeaderHelp(fm.Lang(), h)).Text(h.Key).OnClick(dom.Send(OpenHeader{Key: h.Key})))
		if f.Header == h.Key {
			form = fm.form("form-header-"+h.Key, h.Key, scenarios.HeaderHelp(fm.Lang(), h), fm.T("set.begin"), SetHeader{})
		}
	}
	body := []*dom.Node{dom.Div().Class("tools").Role("group").Aria("label", fm.T("set.more")).Body(chips...)}
	if form != nil {
		body = append(body, fm.words(f.Header), form)
	}
	return dom.Div().Class("headers").Body(body...)
}

// words are what a line of the header has, each with a button that leaves it out.
func (fm *Forms) words(key string) *dom.Node {
	h, _ := scenarios.HeaderNamed(key)
	value := fm.Settings().Get(key)
	words := []string{value}
	if h.Many {
		words = strings.Fields(value)
	}
	out := []*dom.Node{dom.Span().Class("lab").Text(fm.T("set.now"))}
	for _, w := range words {
		m := LeaveOut{Key: key}
		if h.Many {
			m.Word = w
		}
		label := fm.T("set.without", "word", text.Visible(w))
		out = append(out, dom.Button().Type("button").Class("chip").DataSet("act", "without").Aria("label", label).Title(label).Text(tell.Middle(text.Visible(w), 40)+" ×").OnClick(dom.Send(m)))
	}
	return dom.Div().Class("tools").Role("group").Aria("label", fm.T("set.now")).Hidden(value == "").Body(out...)
}
