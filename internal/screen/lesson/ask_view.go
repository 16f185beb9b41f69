package lesson

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// questionID is the id of the open question's group of options.
const questionID = "question"

// optionsPlace returns the place for the open question's options: "head" for directly below the question, or else
// the AskPlace. A phone has them above Step, within reach of a thumb, because they would push its diagram out of view.
// In a figure, the AskPlace is directly below the caption.
func (p *Page) optionsPlace() string {
	hasCaptionOnTop := p.Hash.Present && p.Hash.Frame.Narrate == ""
	if p.Layout() == "wide" || p.Layout() == "embed" && hasCaptionOnTop {
		return "head"
	}
	return p.AskPlace()
}

// asksInCaption reports whether the open question replaces the caption. Otherwise it heads its options.
func (p *Page) asksInCaption() bool {
	if !p.QuestionOpen() || p.Exporting {
		return false
	}
	isVote := p.Class.Ballot(p.openQuestion()) != nil
	return p.optionsPlace() == "head" || p.Layout() == "phone" && !isVote
}

// QuestionOn returns the open question or the result of the last answer if it belongs in that place, and otherwise a
// hidden element.
func (p *Page) QuestionOn(place string) *dom.Node {
	gate, picked := p.Verdict()
	switch {
	case p.Layout() == "embed" && !p.AsksInFrame():
	case p.QuestionOpen():
		if place == p.optionsPlace() {
			return p.choices(p.openQuestion()).ID(questionID).TabIndex(-1)
		}
	case gate != nil && place == p.AskPlace():
		card := dom.Div().Class("ask done").Class(quiz.OutcomeClass(picked)).Body(p.verdict(gate, picked)...)
		if place == "transport" { // a long explanation scrolls there
			card.TabIndex(0)
		}
		return card
	}
	return dom.Div().Class("ask").Hidden(true)
}

// choices returns a question with a button for each answer.
func (p *Page) choices(q quiz.Question) *dom.Node {
	if ballot := p.Class.Ballot(q); ballot != nil {
		if takesPart := p.Class.IsPresenter() || p.Class.Voting(); !takesPart { // no presenter will end the question
			ballot.Append(p.skipButton())
		}
		return ballot
	}
	order := q.Gate.Order()
	texts := q.Lesson.Options(p.Lang(), q.Gate.ID)
	answers := dom.Div().Class("tools").Body(dom.Each(order, func(i int) *dom.Node {
		return quiz.OptionButton(i, texts[order[i]]).OnClick(dom.Send(quiz.Answer{Option: order[i]}))
	})...)
	if !p.skipsFromTitle() {
		answers.Append(p.skipButton())
	}
	card := dom.Div().Class("ask").Role("group").Aria("label", text.Plain(q.Text(p.Lang())))
	if p.asksInCaption() {
		return card.Class("answers").Body(answers)
	}
	return card.Body(dom.P().Body(dom.B().Body(q.Heading(p.Lang())...)), answers)
}

// skipsFromTitle reports whether Skip stands above the question. Among a phone's options it would be too close to Step.
func (p *Page) skipsFromTitle() bool { return p.Layout() == "phone" && p.asksInCaption() }

func (p *Page) skipButton() *dom.Node {
	label := p.T("ask.skip.button")
	return screen.Press("skip-question", label, stage.Proceed{}).Class("skip-question").Aria("keyshortcuts", SkipKey).Title(label + " (" + SkipKey + ")")
}

// Heard returns what a screen reader announces: the open question with its options, or else the step, after the result
// of the answer that led to it.
func (p *Page) Heard() string {
	if p.QuestionOpen() {
		return p.questionHeard(p.openQuestion())
	}
	gate, picked := p.Verdict()
	if gate == nil || p.Head().Part > 0 {
		return p.Story.Heard()
	}
	q := quiz.Question{Lesson: p.Head().Lesson, Gate: gate}
	return quiz.VerdictText(q, p.Teller(), picked) + p.T("play.between") + p.Story.Heard()
}

func (p *Page) questionHeard(q quiz.Question) string {
	texts := q.Lesson.Options(p.Lang(), q.Gate.ID)
	var options []string
	for position, option := range q.Gate.Order() {
		options = append(options, strconv.Itoa(position+1)+p.T("join.colon")+text.Plain(texts[option]))
	}
	return p.PlainT("ask.heard", "question", text.Plain(q.Text(p.Lang())), "options", strings.Join(options, p.T("join.parts")), "skip", SkipKey)
}

// verdict returns the result of an answer, with its explanation and the score.
func (p *Page) verdict(g *scenarios.Gate, picked int) []*dom.Node {
	score := ""
	if s := p.score(); s.Asked > 0 {
		key := "ask.first"
		if p.Course.IsAttendee() { // the presenter can have reopened a question from an earlier visit
			key = "ask.score"
		}
		score = p.CountOf(key, s.Right, s.Asked)
	}
	label := p.T("ask.again")
	left := len(p.Wrong())
	if picked <= 0 {
		label = p.Count("ask.others", left)
	}
	q := quiz.Question{Lesson: p.Head().Lesson, Gate: g}
	return append(q.Verdict(p.Teller(), picked, score), p.retry(label, left == 0 || picked <= 0 && !p.Ask.Repeats))
}

// outcome says in a word whether the picked option is right.
func (p *Page) outcome(picked int) string {
	if picked == 0 {
		return "**✓ " + p.T("ask.right") + "**"
	}
	return "**✗ " + p.T("lesson.wrong") + "**"
}

// retry returns the button that sends Retry.
func (p *Page) retry(label string, off bool) *dom.Node {
	return dom.Button().Type("button").Class("retry").DataSet("act", "retry").Hidden(off).Text(label).OnClick(dom.Send(Retry{}))
}

// unaskedQuestion shows the next step's question as plain text if the link turns questions off.
func (p *Page) unaskedQuestion() *dom.Node {
	g := p.Gate()
	if g == nil || p.Hash.Predict != "0" {
		return dom.Div().Hidden(true)
	}
	return dom.Section().Body(
		dom.H2().Text("◆ "+p.T("page.think")),
		dom.P().Body(dom.Markup(p.Head().Lesson.Text(p.Lang(), g.ID))...),
	)
}
