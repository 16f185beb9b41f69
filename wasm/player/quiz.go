package player

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	// MaxQuiz is how many questions a quiz asks.
	MaxQuiz = quiz.MaxQuestions
	// Missed is the id of the quiz of all questions that were answered wrong.
	Missed = quiz.Missed
	// ClassQuiz and the id of a class plan are the id of the plan's quiz.
	ClassQuiz = quiz.ClassPrefix
	// QuizID is the element of the current question, and QuizNextID is the button that goes on.
	QuizID     = quiz.QuestionID
	QuizNextID = quiz.NextID
)

// maxState limits the description of a part of the state, in characters.
const maxState = quiz.MaxViewLength

// Quiz is the current attempt at a quiz.
type Quiz struct {
	Of        string // a part, a class, or Missed
	Seed      int
	Questions []Question
	Picked    []int // of each that was answered, its option
	At        int   // the question that is shown; behind the last one the result

	repeat, reorder bool
}

// Question is the question that a lesson asks before a step.
type Question quiz.Question

func releasedQuestions(all []quiz.Question) (out []Question) {
	for _, q := range all {
		out = append(out, Question(q))
	}
	return out
}

func questions(l *scenarios.Lesson) []Question { return releasedQuestions(quiz.Questions(l)) }

func (q Quiz) model() quiz.Model {
	m := quiz.Model{ID: q.Of, Seed: q.Seed, Picked: q.Picked, At: q.At, Repeat: q.repeat, Reorder: q.reorder}
	for _, question := range q.Questions {
		m.Questions = append(m.Questions, quiz.Question(question))
	}
	return m
}

func releasedQuiz(m quiz.Model) Quiz {
	return Quiz{m.ID, m.Seed, releasedQuestions(m.Questions), m.Picked, m.At, m.Repeat, m.Reorder}
}

// quizMode is the mode of the quiz page.
type quizMode struct{ bare }

// open starts a quiz, or continues the one that the user left to look at a lesson.
func (p quizMode) open() {
	h := &p.Hash
	h.Of = cmp.Or(h.Of, scenarios.Course()[0].ID)
	if h.Seed == 0 {
		h.Seed = p.Progress().Quizzes[h.Of].Times + 1
	} else if h.Seed == p.Quiz.Seed && h.Of == p.Quiz.Of {
		return
	}
	p.Quiz = releasedQuiz(quiz.Start(p.quizEnv(), h.Of, h.Seed))
}

func (p *Player) quizEnv() quiz.Env {
	return quiz.Env{Missed: p.Progress().marks.Missed, InRoom: p.InRoom(), Teaching: p.teaching()}
}

func (p *Player) updateQuiz(msg any) {
	if p.Hash.Page != "quiz" {
		return
	}
	m := p.Quiz.model()
	effects := m.Update(p.quizEnv(), msg)
	p.Quiz, p.Hash.Seed = releasedQuiz(m), m.Seed
	for _, e := range effects {
		if answer, ok := e.(quiz.Record); ok {
			p.recordQuiz(answer)
		} else {
			p.carry(e)
		}
	}
}

// quizKey returns the message of a key in a quiz, or nil.
func (p *Player) quizKey(name string) Msg {
	if p.Hash.Page != "quiz" {
		return nil
	}
	switch m := p.Quiz.model().Key(p.quizEnv(), name).(type) {
	case quiz.Answer:
		return Answer(m)
	case quiz.Next:
		return QuizNext{}
	}
	return nil
}

// QuizScreen returns the quiz for display.
func (p *Player) QuizScreen() quiz.Screen {
	s := quiz.Screen{Model: p.Quiz.model(), Env: p.quizEnv(), Teller: p.Teller(), LessonTitle: p.lessonTitle, Today: p.Today()}
	s.Link = func(to quiz.Place) string {
		return p.Link(Hash{Page: to.Page, Lesson: to.Lesson, Of: to.Of, Step: to.Step})
	}
	if plan := quiz.Plan(s.ID); plan != nil {
		note, _, _ := p.Note(plan.ID)
		s.Closing = note.Ask
	}
	return s
}

type (
	// QuizNext goes to the next question, or to the result. In a class it first reveals an open question's answer.
	QuizNext struct{}
	// QuizAgain asks the questions again that were answered wrong in this quiz.
	QuizAgain struct{}
	// QuizAnew starts another quiz of the same lessons.
	QuizAnew struct{}
)

func (QuizNext) do(p *Player)  { p.updateQuiz(quiz.Next{}) }
func (QuizAgain) do(p *Player) { p.updateQuiz(quiz.Retry{}) }
func (QuizAnew) do(p *Player)  { p.updateQuiz(quiz.Restart{}) }

// Order returns the options of a question in the order in which they are shown. Option 0 is the right one.
func (q Quiz) Order(of Question) []int { return q.model().Order(quiz.Question(of)) }

// Right returns the number of right answers.
func (q Quiz) Right() int { return q.model().Right() }

// Wrong returns the questions that were answered wrong or skipped.
func (q Quiz) Wrong() []Question { return releasedQuestions(q.model().Wrong()) }

// QuizClass returns the class plan that a quiz belongs to, or nil.
func QuizClass(of string) *scenarios.Path { return quiz.Plan(of) }

// QuizTitle returns the title of a quiz.
func (p *Player) QuizTitle(of string) string { return quiz.Title(p.T, of) }

// StateOf describes the diagram of a question for a screen reader.
func (p *Player) StateOf(q Question) []scenarios.View { return quiz.Question(q).State(p.Lang()) }

// Asked returns the question that is shown. ok is false at the result.
func (p *Player) Asked() (q Question, ok bool) {
	if p.Hash.Page != "quiz" {
		return Question{}, false
	}
	current, ok := p.Quiz.model().Current()
	return Question(current), ok
}

// Answered returns the option that was picked for the question that is shown, if there is one.
func (p *Player) Answered() (picked int, ok bool) { return p.Quiz.model().Answered() }

// Presented reports whether the quiz is on a projector or had an answer revealed. It then has no score.
func (p *Player) Presented() bool { return p.Quiz.model().Presented(p.quizEnv()) }
