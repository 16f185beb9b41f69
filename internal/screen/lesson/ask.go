package lesson

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// Answered says that the user has answered a question. Option 0 is the right one.
type Answered struct {
	Gate         string
	Step, Option int
}

// Answered notes an answer to the question before a step.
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

// Retry asks a question again that was answered wrong: the one whose answer is shown, or the first.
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
	p.Ask.Open, p.Ask.Repeats, p.Hash.Zone = true, true, ""
}

// Wrong are the steps of the lesson whose questions were answered wrong, now or before, and not rightly
// since. A room is not asked again.
func (p *Page) Wrong() (steps []int) {
	h := p.Head()
	if p.InRoom() || h == nil || h.Lesson == nil || !p.Has().Guided || p.Hash.Predict == "0" {
		return nil
	}
	ours := h.Lesson.Ours()
	for _, q := range quiz.Questions(h.Lesson) {
		if picked := p.Ask.Answered[q.Step]; picked > 1 || picked == 0 && ours && p.Course.Progress().Missed(q) {
			steps = append(steps, q.Step)
		}
	}
	return steps
}

// asks opens the question before the next step instead of taking it; false when there is
// none, it is open already, or it was answered before.
func (p *Page) asks() bool {
	g := p.Gate()
	if g == nil || p.Ask.Open || p.Hash.Predict == "0" || p.Layout() == "embed" && !p.AsksInFrame() || p.Ask.Answered[p.Head().Step+1] != 0 {
		return false
	}
	p.Ask.Open, p.Hash.Zone = true, "" // their keys are the same
	p.Head().Playing = false
	return true
}

// Verdict is the question before the step that is shown and the option that was picked, nobody's where it was
// left open; nil where there is nothing to say of it.
func (p *Page) Verdict() (g *scenarios.Gate, picked int) {
	h := p.Head()
	if h == nil || h.Run == nil || !p.Has().Guided {
		return nil, 0
	}
	picked = p.Ask.Answered[h.Step] - 1
	if g = h.Run.Steps[h.Step].Gate; picked == quiz.Skipped && p.Ask.Told != h.Step {
		return nil, 0
	}
	return g, picked
}

// AskPlace is where questions stand, and the end of a lesson: over the side column of the wide
// page; above Step on a phone, and where engines take that column or it stands beneath the
// picture. It never covers the picture it asks about.
func (p *Page) AskPlace() string {
	at := p.Layout()
	if at == "phone" || at == "wide" && (p.Comparison.Names() != nil || p.Stacked()) {
		return "transport"
	}
	return at
}

// Key is the answer that a key from 1 to 4 gives to an open question; nil where none is open.
func (p *Page) Key(k string) screen.Msg {
	g := p.Gate()
	if !p.Ask.Open || g == nil || len(k) != 1 || !strings.Contains("1234", k) {
		return nil
	}
	n := int(k[0] - '1')
	if order := g.Order(); n < len(order) {
		return quiz.Answer{Option: order[n]}
	}
	return screen.Nothing{}
}

// question is the panel: the open question, or what came of the last answer.
func (p *Page) question() *dom.Node {
	g := p.Gate()
	if p.Ask.Open && g != nil {
		q := quiz.Question{Lesson: p.Head().Lesson, Gate: g}
		if ballot := p.Ballot(q); ballot != nil {
			return ballot
		}
		order, texts := g.Order(), p.Head().Lesson.Options(p.Lang(), g.ID)
		return dom.Div().Class("ask").Role("group").Aria("label", p.T("ask.title")).Body(
			dom.P().Body(dom.B().Body(q.Heading(p.Lang())...)),
			dom.Div().Class("tools").Body(dom.Each(order, func(i int) *dom.Node {
				return quiz.OptionButton(i, texts[order[i]]).OnClick(dom.Send(quiz.Answer{Option: order[i]}))
			})...),
			dom.P().Class("quiet").Text(p.T("ask.skip")),
		)
	}
	gate, picked := p.Verdict()
	if gate == nil {
		return dom.Div().Class("ask").Hidden(true)
	}
	return dom.Div().Class("ask done").Class(quiz.OutcomeClass(picked)).Role("status").Body(p.verdict(gate, picked)...)
}

// verdict is what came of an answer: right or not, why, and how many were.
func (p *Page) verdict(g *scenarios.Gate, picked int) []*dom.Node {
	score := ""
	if of := len(p.Ask.Answered); of > 0 {
		score = p.T("ask.first", "n", strconv.Itoa(p.Ask.Right), "of", strconv.Itoa(of))
	}
	label, left := p.T("ask.again"), len(p.Wrong())
	if picked <= 0 {
		label = p.T("ask.others", "n", strconv.Itoa(left))
	}
	q := quiz.Question{Lesson: p.Head().Lesson, Gate: g}
	return append(q.Verdict(p.Teller(), picked, score), p.retry(label, left == 0 || picked <= 0 && !p.Ask.Repeats))
}

// retry asks a question again that was answered wrong.
func (p *Page) retry(label string, off bool) *dom.Node {
	return dom.Button().Type("button").Class("retry").DataSet("act", "retry").Hidden(off).Text(label).OnClick(dom.Send(Retry{}))
}

// QuestionOn is the question where the layout has room for it: over the side column of the
// wide page; above Step on a phone, and where engines take that column or it stands beneath
// the picture. It never covers the picture it asks about.
func (p *Page) QuestionOn(place string) *dom.Node {
	if at := p.AskPlace(); at != place || at == "embed" && !p.AsksInFrame() {
		return dom.Div().Class("ask").Hidden(true)
	}
	return p.question()
}

// unaskedQuestion shows the question that stands before the next step where it is not asked.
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

// answer takes an option of the open question. A lesson says at once whether it is right, and shows the step.
func (p *Page) answer(m quiz.Answer) {
	g := p.Gate()
	if g == nil || !p.Ask.Open {
		return
	}
	step := p.Head().Step + 1
	p.Answered(g, step, m.Option)
	p.GoTo(step)
}
