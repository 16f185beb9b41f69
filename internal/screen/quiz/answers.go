package quiz

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/tell"
)

// Lessons and classes ask the same questions, and share the elements in this file.

// Heading returns the content of a question's heading.
func (q Question) Heading(lang string) []*dom.Node { return dom.Markup("◆ " + q.Text(lang)) }

// OptionButton returns the button of an option, without a handler. position counts from 0.
func OptionButton(position int, text string) *dom.Node {
	key := strconv.Itoa(position + 1)
	return dom.Button().Type("button").DataSet("answer", key).Body(
		dom.Small().Text(key+" "),
		dom.Span().Body(dom.Markup(text)...),
	)
}

// OutcomeClass returns the class that colours an answer's card. A skipped question has none.
func OutcomeClass(picked int) string {
	switch {
	case picked == 0:
		return "right"
	case picked > 0:
		return "wrong"
	}
	return ""
}

// Verdict says whether the picked option is right, and why. score appears beside the first sentence.
func (q Question) Verdict(t tell.Teller, picked int, score string) []*dom.Node {
	options := q.Lesson.Options(t.Lang, q.Gate.ID)
	space := t.Say("play.between")
	outcome := t.Say("ask.right")
	if picked < 0 {
		outcome = t.Say("ask.told", "answer", options[0])
	} else if picked > 0 {
		outcome = t.Say("lesson.wrong") + space + t.Say("ask.wrong", "answer", options[0])
	}
	out := []*dom.Node{dom.P().Body(dom.B().Body(dom.Markup(outcome+space)...), dom.Span().Class("quiet").Text(score))}
	if picked > 0 {
		if why := q.Lesson.Why(t.Lang, q.Gate.ID, picked); why != "" {
			rejected := dom.Em().Body(dom.Markup(t.Say("ask.not", "answer", options[picked]) + space)...)
			out = append(out, dom.P().Class("why").Body(rejected).Append(dom.Markup(why)...))
		}
	}
	if why := q.Lesson.Why(t.Lang, q.Gate.ID, 0); why != "" {
		out = append(out, dom.P().Class("why").Body(dom.Markup(why)...))
	}
	return out
}
