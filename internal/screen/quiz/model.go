// Package quiz asks the questions of several lessons again, each with the diagram of its step.
//
// The model does no I/O and stores nothing. [Page] passes messages to [Model.Update], carries out the effects,
// and displays a [Screen].
package quiz

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// Skipped is the option of a question whose answer a teacher revealed.
const Skipped = -1

// Env is what a quiz needs to know about its user.
type Env struct {
	// Missed reports whether the user's last answer to a question was wrong.
	Missed func(Question) bool
	// InRoom is true on a projector. The answers then belong to the class, and are not recorded.
	InRoom bool
	// Teaching lets Next reveal the answer of an open question.
	Teaching bool

	own     *plan.Plan // the teacher's, or nil
	ownStop int        // the number of the open quiz in it
}

// Model is the state of one attempt at a quiz.
type Model struct {
	Of        string // the id of the quiz
	Seed      int
	Questions []Question
	Picked    []int // the option of each answered question
	At        int   // the current question, or len(Questions) at the result
	Repeat    bool  // the attempt repeats wrong answers, and has no score
	Reorder   bool  // the options are in the second order of the seed
}

// The messages of a quiz.
type (
	// Answer picks an option of the open question of a quiz, a lesson or a class. Option 0 is the right one.
	Answer struct{ Option int }
	// Next goes to the next question, and after the last question to the result.
	Next struct{}
	// Retry asks the questions again that were answered wrong in this attempt.
	Retry struct{}
	// Restart starts the quiz of the next seed.
	Restart struct{}
	// startOver discards the answers, and keeps the seed.
	startOver struct{}
	// Print asks the host to print the page. Update ignores it.
	Print struct{}
)

// Record is the effect that adds an answer to the user's progress.
type Record struct {
	Question Question
	Option   int // or Skipped
	// Final is true if the answer completes an attempt whose score counts.
	Final bool
}

// Start returns a new attempt. Users who have missed no question get the same quiz for the same seed.
func Start(env Env, id string, seed int) Model {
	return Model{Of: id, Seed: seed, Questions: choose(env, id, seed)}
}

// Update handles a message. It ignores one that does not apply now.
func (m *Model) Update(env Env, msg any) []effect.Effect {
	switch msg := msg.(type) {
	case Answer:
		return m.answer(env, msg.Option)
	case Next:
		if _, answered := m.Answered(); answered {
			m.At++
			return focusQuestion()
		}
		if env.Teaching {
			return m.answer(env, Skipped)
		}
	case Retry:
		if wrong := m.Wrong(); len(wrong) > 0 {
			*m = Model{Of: m.Of, Seed: m.Seed, Questions: wrong, Repeat: true, Reorder: !m.Reorder}
			return focusQuestion()
		}
	case startOver:
		*m = Start(env, m.Of, m.Seed)
		return focusQuestion()
	case Restart:
		*m = Start(env, m.Of, m.Seed+1)
		return focusQuestion()
	}
	return nil
}

func focusQuestion() []effect.Effect { return []effect.Effect{effect.Focus{ID: QuestionID}} }

func (m *Model) answer(env Env, option int) []effect.Effect {
	q, asked := m.Current()
	_, answered := m.Answered()
	if !asked || answered || q.Gate.Sealed {
		return nil
	}
	if option < Skipped || option >= len(q.Gate.Options) {
		return nil
	}
	m.Picked = append(m.Picked, option)
	focus := effect.Focus{ID: NextID} // the button that had the focus is gone
	if env.InRoom {
		return []effect.Effect{focus}
	}
	complete := len(m.Picked) == len(m.Questions)
	scored := !m.Repeat && !m.Presented(env) && m.Of != route.MissedQuiz
	return []effect.Effect{Record{Question: q, Option: option, Final: complete && scored}, focus}
}

// Key returns the message of a key, or nil. A digit answers, and the keys of a presenter's remote go on.
func (m Model) Key(env Env, key string) any {
	q, asked := m.Current()
	if !asked {
		return nil
	}
	_, answered := m.Answered()
	forward := key == "ArrowRight" || key == "PageDown"
	confirms := forward || key == "Enter"
	switch {
	case answered && confirms, env.Teaching && forward:
		return Next{}
	case answered:
		return nil
	}
	for i, option := range m.Order(q) {
		if key == strconv.Itoa(i+1) {
			return Answer{option}
		}
	}
	return nil
}

// Current returns the question that is shown. ok is false at the result.
func (m Model) Current() (q Question, ok bool) {
	if m.At >= len(m.Questions) {
		return Question{}, false
	}
	return m.Questions[m.At], true
}

// Answered returns the option that was picked for the current question, if there is one.
func (m Model) Answered() (picked int, ok bool) {
	if m.At >= len(m.Picked) {
		return 0, false
	}
	return m.Picked[m.At], true
}

// HasAnswered reports whether the attempt has the answer to a question.
func (m Model) HasAnswered(q Question) bool { return m.answerTo(q) >= 0 }

// answerTo returns the index of a question in Picked, or -1. The question can be from another version of its file.
func (m Model) answerTo(q Question) int {
	return slices.IndexFunc(m.Questions[:len(m.Picked)], func(other Question) bool { return other.id() == q.id() })
}

// Presented reports whether the quiz is on a projector or had an answer revealed. It then has no score.
func (m Model) Presented(env Env) bool { return env.InRoom || slices.Contains(m.Picked, Skipped) }

// Right returns the number of right answers.
func (m Model) Right() int { return len(m.Picked) - len(m.Wrong()) }

// Wrong returns the questions that were answered wrong or skipped.
func (m Model) Wrong() (wrong []Question) {
	for i, picked := range m.Picked {
		if picked != 0 {
			wrong = append(wrong, m.Questions[i])
		}
	}
	return wrong
}
