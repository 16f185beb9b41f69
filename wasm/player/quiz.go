package player

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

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
	p.Quiz = quiz.Start(p.quizEnv(), h.Of, h.Seed)
}

func (p *Player) quizEnv() quiz.Env {
	return quiz.Env{Missed: p.Progress().Missed, InRoom: p.InRoom(), Teaching: p.teaching()}
}

// forwardQuiz handles a message of the quiz or an answer to any question, and reports whether msg is one.
func (p *Player) forwardQuiz(msg any) bool {
	switch msg := msg.(type) {
	case quiz.Answer:
		p.answer(msg)
	case quiz.Next, quiz.Retry, quiz.Restart:
		p.updateQuiz(msg)
	case quiz.Print:
		p.emit(effect.Paper{})
	default:
		return false
	}
	return true
}

func (p *Player) updateQuiz(msg any) {
	if p.Hash.Page != "quiz" {
		return
	}
	effects := p.Quiz.Update(p.quizEnv(), msg)
	p.Hash.Seed = p.Quiz.Seed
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
	return p.Quiz.Key(p.quizEnv(), name)
}

// QuizScreen returns the quiz for display.
func (p *Player) QuizScreen() quiz.Screen {
	s := quiz.Screen{Model: p.Quiz, ID: p.Quiz.Of, Env: p.quizEnv(), Teller: p.Teller(), LessonTitle: p.lessonTitle, Today: p.Today()}
	s.Link = func(to quiz.Place) string {
		return p.Link(Hash{Page: to.Page, Lesson: to.Lesson, Of: to.Of, Step: to.Step})
	}
	if plan := quiz.Plan(s.Of); plan != nil {
		note, _, _ := p.Note(plan.ID)
		s.Closing = note.Ask
	}
	return s
}
