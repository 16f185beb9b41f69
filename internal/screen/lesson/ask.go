package lesson

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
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
	p.record(g, option)
	p.keepAnswers()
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

// maySkip reports whether the current step forward may skip the open question. A presenter's remote has no key but
// "next", so it skips. Play never does.
func (p *Page) maySkip() bool {
	isPresenter := p.Course.Teaching() || p.Class.IsPresenter()
	return isPresenter && !p.Head().Playing || p.Transport.MaySkip()
}

// pointAtQuestion responds to a step that must wait. The focus outlines the options, and a screen reader repeats the
// question. No option gets the focus, because a repeated Enter or Space would choose it.
func (p *Page) pointAtQuestion() {
	p.Head().Playing = false
	p.Emit(effect.Focus{ID: questionID, Stay: true, Reveal: true})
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

// AskPlace returns the place for an answer's result and for the end of a lesson, so that they never cover the diagram.
// A wide page uses the side column. They go above Step on a phone, in a comparison, and if that column is below the
// diagram.
func (p *Page) AskPlace() string {
	at := p.Layout()
	lacksColumn := at == "wide" && (p.Comparison.Names() != nil || p.Stacked())
	if at == "phone" || lacksColumn {
		return "transport"
	}
	return at
}

// SkipKey skips the open question.
const SkipKey = "0"

// Key returns the answer that a key from 1 to 4 chooses, or the message for SkipKey. It returns nil if no question is
// open.
func (p *Page) Key(k string) screen.Msg {
	if k == SkipKey && p.QuestionOpen() {
		return stage.Proceed{}
	}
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
