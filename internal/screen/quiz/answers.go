package quiz

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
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

// verdict returns the parts of a result as markup: whether the picked option is right, the words that reject a wrong
// one with their reason, and the reason for the right one. Only the first is never empty.
func (q Question) verdict(t tell.Teller, picked int) (outcome, rejected, whyNot, why string) {
	options := q.Lesson.Options(t.Lang, q.Gate.ID)
	space := t.Say("play.between")
	outcome = t.Say("ask.right")
	if picked < 0 {
		outcome = t.Say("ask.told", "answer", options[0])
	} else if picked > 0 {
		outcome = t.Say("lesson.wrong") + space + t.Say("ask.wrong", "answer", options[0])
		whyNot = q.Lesson.Why(t.Lang, q.Gate.ID, picked)
	}
	if whyNot != "" {
		rejected = t.Say("ask.not", "answer", options[picked]) + space
	}
	return outcome + space, rejected, whyNot, q.Lesson.Why(t.Lang, q.Gate.ID, 0)
}

// Verdict says whether the picked option is right, and why. score appears beside the first sentence.
func (q Question) Verdict(t tell.Teller, picked int, score string) []*dom.Node {
	outcome, rejected, whyNot, why := q.verdict(t, picked)
	out := []*dom.Node{dom.P().Body(dom.B().Body(dom.Markup(outcome)...), dom.Span().Class("quiet").Text(score))}
	if whyNot != "" {
		out = append(out, dom.P().Class("why").Body(dom.Em().Body(dom.Markup(rejected)...)).Append(dom.Markup(whyNot)...))
	}
	if why != "" {
		out = append(out, dom.P().Class("why").Body(dom.Markup(why)...))
	}
	return out
}

// VerdictText is [Question.Verdict] as plain text, without a score.
func VerdictText(q Question, t tell.Teller, picked int) string {
	outcome, rejected, whyNot, why := q.verdict(t, picked)
	if whyNot != "" {
		whyNot += t.Say("play.between")
	}
	return strings.TrimSpace(text.Plain(outcome) + text.Plain(rejected) + text.Plain(whyNot) + text.Plain(why))
}
