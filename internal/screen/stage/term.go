package stage

import (
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keycolour"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// Term toggles a glossary entry. An empty ID closes the entry, and an unknown ID is ignored.
type Term struct{ ID string }

// TermID is the id of the glossary's panel.
const TermID = "term"

func (m Term) do(in *Inspector) {
	switch {
	case m.ID == "" || m.ID == *in.Term:
		*in.Term = ""
		in.Emit(effect.Focus{})
	case scenarios.TermNamed(m.ID) != nil:
		*in.Term = m.ID
		in.Hash.Zone = ""
		in.NoCard()
		in.Emit(effect.Focus{ID: TermID + "-title"})
	}
}

// asked returns a function that renders text, with a button for the first use of each glossary term.
func (in *Inspector) asked() func(string) []*dom.Node {
	had := map[string]bool{}
	return func(s string) (out []*dom.Node) {
		for _, w := range in.Teller().Words(s, had) {
			if w.Term == "" {
				out = append(out, dom.Text(w.Text))
				continue
			}
			out = append(out, dom.Button().Type("button").Class("word").DataSet("term", w.Term).Aria("expanded", *in.Term == w.Term).
				Text(w.Text).OnClick(dom.Send(Term{ID: w.Term})))
		}
		return out
	}
}

// Meaning returns the panel of the open glossary entry.
func (in *Inspector) Meaning() *dom.Node {
	t := scenarios.TermNamed(*in.Term)
	if t == nil || !in.Hash.Stage() {
		return dom.Section().ID(TermID).Class(ExplainID).Hidden(true)
	}
	return dom.Section().ID(TermID).Class(ExplainID).Role("dialog").Aria("labelledby", TermID+"-title").Body(
		in.titleBar(TermID, t.Names(in.Lang())[0], Term{}),
		dom.P().Body(dom.Markup(t.Text(in.Lang()))...),
		in.shownBy(t),
	)
}

// shownBy links to the lessons that show a term, or its counterpart in client-go.
func (in *Inspector) shownBy(t *scenarios.Term) *dom.Node {
	said := in.T("term.lessons")
	if t.Beside {
		said = in.T("term.beside")
	}
	body := []*dom.Node{dom.Span().Text(said + in.T("play.between"))}
	for _, id := range t.Lessons {
		l := scenarios.Find(id)
		body = append(body, dom.A().Href(in.Href(route.Hash{Page: "lesson", Lesson: id})).Text(in.LessonTitle(l)), dom.Text(" "))
	}
	return dom.P().Class("shown").Body(body...)
}

// Entries returns a list of terms with their definitions.
func (in *Inspector) Entries(terms []*scenarios.Term) *dom.Node {
	var rows []*dom.Node
	for _, t := range terms {
		also := ""
		for _, n := range t.Names(in.Lang())[1:] {
			also += in.T("join.list") + n
		}
		rows = append(rows, dom.Div().DataSet("term", t.ID).Body(
			dom.Dt().Body(dom.B().Text(t.Names(in.Lang())[0]), dom.Span().Text(also)),
			dom.Dd().Body(dom.P().Body(dom.Markup(t.Text(in.Lang()))...), in.shownBy(t))))
	}
	return dom.Dl().Class("terms").Body(rows...)
}

// Headline returns the headline, with each key in the colour of its token.
func (in *Inspector) Headline(line string) *dom.Node {
	var keys keycolour.Keys
	switch legend := in.Canvas.Legend(); {
	case legend == nil:
	case in.IsStreaming():
		keys = keycolour.OfState(in.Shown(), legend.Ink)
	default:
		keys = keycolour.OfRun(in.Shown(), legend)
	}
	return dom.H1().Class(captionClass(line)).DataSet("role", "headline").Body(keymark.Caption(line, keys, in.Palette(), in.asked())...)
}

// shortCaption is how many Latin characters fit in two lines of an embed.
const shortCaption = 145

// captionClass returns "long" for a caption that needs smaller type in an embed.
func captionClass(caption string) string {
	width := 0
	for _, r := range text.Plain(caption) {
		width++
		if r >= '\u2e80' { // Chinese characters and punctuation are twice as wide
			width++
		}
	}
	if width > shortCaption {
		return "long"
	}
	return "short"
}
