package lesson

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
)

// Answered says that the user has answered a question. Option 0 is the right one.
type Answered struct {
	Gate         string
	Step, Option int
}

// Answered records an answer to the question before a step.
func (p *Page) Answered(g *scenarios.Gate, step, option int) {
	if p.Ask.Answered == nil {
		p.Ask.Answered = map[int]int{}
	}
	p.Ask.Open = false
	if p.Ask.Answered[step] == 0 && option == 0 {
		p.Ask.Right++
	}
	p.Ask.Answered[step] = option + 1
	p.Send(Answered{Gate: g.ID, Step: step, Option: option})
	q := quiz.Question{Lesson: p.Head().Lesson, Step: step, Gate: g}
	if !p.InRoom() && q.Lesson.Ours() && p.Course.Progress().Marks.Answer(q, option == 0) {
		p.Course.KeepProgress()
	}
}

// Retry repeats a wrongly answered question: the one whose answer is shown, or else the first.
type Retry struct{}

func (Retry) do(p *Page) {
	wrong := p.Wrong()
	if len(wrong) == 0 {
		return
	}
	at := wrong[0]
	if slices.Contains(wrong, p.Head().Step) {
		at = p.Head().Step
	}
	p.GoTo(at - 1)
	p.Head().Playing = false
	p.Ask.Open = true
	p.Ask.Repeats = true
	p.Hash.Zone = ""
}

// Wrong returns the steps whose questions were last answered wrongly, in this visit or an earlier one. It returns nil
// in front of an audience.
func (p *Page) Wrong() (steps []int) {
	h := p.Head()
	if p.InRoom() || !p.showsLesson() || p.Hash.Predict == "0" {
		return nil
	}
	ours := h.Lesson.Ours()
	for _, q := range quiz.Questions(h.Lesson) {
		picked := p.Ask.Answered[q.Step]
		missedBefore := picked == 0 && ours && p.Course.Missed(q)
		if picked > 1 || missedBefore {
			steps = append(steps, q.Step)
		}
	}
	return steps
}

// asks opens the question before the next step, if one is due and not open yet, and reports whether it did.
func (p *Page) asks() bool {
	if p.Ask.Open || !p.Turns.questionIsDue() {
		return false
	}
	p.Ask.Open = true
	p.Hash.Zone = "" // a zone uses the same number keys
	p.Head().Playing = false
	return true
}

// Verdict returns the question before the current step, and the chosen option or quiz.Skipped. The question is nil if
// there is no result to show.
func (p *Page) Verdict() (g *scenarios.Gate, picked int) {
	if !p.HasVerdict() {
		return nil, 0
	}
	h := p.Head()
	return h.Run.Steps[h.Step].Gate, p.Ask.Answered[h.Step] - 1
}

// AskPlace returns the place for questions and for the end of a lesson, so that they never cover the diagram. A wide
// page uses the side column. They go above Step on a phone, in a comparison, and if that column is below the diagram.
func (p *Page) AskPlace() string {
	at := p.Layout()
	lacksColumn := at == "wide" && (p.Comparison.Names() != nil || p.Stacked())
	if at == "phone" || lacksColumn {
		return "transport"
	}
	return at
}

// Key returns the answer that a key from 1 to 4 chooses, or nil if no question is open.
func (p *Page) Key(k string) screen.Msg {
	g := p.Gate()
	isOption := len(k) == 1 && strings.Contains("1234", k)
	if !p.Ask.Open || g == nil || !isOption {
		return nil
	}
	n := int(k[0] - '1')
	if order := g.Order(); n < len(order) {
		return quiz.Answer{Option: order[n]}
	}
	return screen.Nothing{}
}

// openQuestion returns the question before the next step.
func (p *Page) openQuestion() quiz.Question {
	return quiz.Question{Lesson: p.Head().Lesson, Gate: p.Gate()}
}

// asksInCaption reports whether the open question replaces the caption. Below its diagram, a phone has room only
// for the answers.
func (p *Page) asksInCaption() bool {
	isOnPhone := p.Tidy() && p.Layout() == "phone"
	return isOnPhone && p.QuestionOpen() && p.Ballot(p.openQuestion()) == nil
}

// question returns the open question, or the result of the last answer.
func (p *Page) question() *dom.Node {
	if p.QuestionOpen() {
		return p.choices(p.openQuestion())
	}
	gate, picked := p.Verdict()
	if gate == nil {
		return dom.Div().Class("ask").Hidden(true)
	}
	card := dom.Div().Class("ask done").Class(quiz.OutcomeClass(picked)).Role("status").Body(p.verdict(gate, picked)...)
	if p.AskPlace() == "transport" { // a long explanation scrolls there
		card.TabIndex(0)
	}
	return card
}

// choices returns a question with a button for each answer.
func (p *Page) choices(q quiz.Question) *dom.Node {
	if ballot := p.Ballot(q); ballot != nil {
		return ballot
	}
	order := q.Gate.Order()
	texts := q.Lesson.Options(p.Lang(), q.Gate.ID)
	answers := dom.Div().Class("tools").Body(dom.Each(order, func(i int) *dom.Node {
		return quiz.OptionButton(i, texts[order[i]]).OnClick(dom.Send(quiz.Answer{Option: order[i]}))
	})...)
	card := dom.Div().Class("ask").Role("group")
	if p.asksInCaption() {
		return card.Class("answers").Aria("label", text.Plain(q.Text(p.Lang()))).Body(answers)
	}
	heading := dom.P().Body(dom.B().Body(q.Heading(p.Lang())...))
	return card.Aria("label", p.T("ask.title")).Body(heading, answers, dom.P().Class("quiet").Text(p.T("ask.skip")))
}

// verdict returns the result of an answer, with its explanation and the score.
func (p *Page) verdict(g *scenarios.Gate, picked int) []*dom.Node {
	score := ""
	if of := len(p.Ask.Answered); of > 0 {
		score = p.CountOf("ask.first", p.Ask.Right, of)
	}
	label := p.T("ask.again")
	left := len(p.Wrong())
	if picked <= 0 {
		label = p.Count("ask.others", left)
	}
	q := quiz.Question{Lesson: p.Head().Lesson, Gate: g}
	return append(q.Verdict(p.Teller(), picked, score), p.retry(label, left == 0 || picked <= 0 && !p.Ask.Repeats))
}

// retry returns the button that sends Retry.
func (p *Page) retry(label string, off bool) *dom.Node {
	return dom.Button().Type("button").Class("retry").DataSet("act", "retry").Hidden(off).Text(label).OnClick(dom.Send(Retry{}))
}

// QuestionOn returns the question if place is the AskPlace, and otherwise a hidden element.
func (p *Page) QuestionOn(place string) *dom.Node {
	if at := p.AskPlace(); at != place || at == "embed" && !p.AsksInFrame() {
		return dom.Div().Class("ask").Hidden(true)
	}
	return p.question()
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

// answer records the answer to the open question, and shows the step with the result.
func (p *Page) answer(m quiz.Answer) {
	g := p.Gate()
	if g == nil || !p.Ask.Open {
		return
	}
	step := p.Head().Step + 1
	p.Answered(g, step, m.Option)
	p.GoTo(step)
}
