package progress

import (
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

// Mark records whether the first and the last answer to a question were right. It is stored as it is.
type Mark byte

// The marks of a question.
const (
	Unasked   Mark = 0
	Right     Mark = '+' // the first and the last answer
	Forgotten Mark = '!' // right at first, and now wrong
	Wrong     Mark = '-' // the first and the last answer
	Corrected Mark = '~' // wrong at first, and now right
	Shown     Mark = '*' // the user has seen the answer without giving one, so no later answer is right at first
)

func (m Mark) isAnswer() bool { return m != Unasked && m != Shown }

func (m Mark) firstWasRight() bool { return m == Right || m == Forgotten }

// after returns the mark after another answer, which can be [quiz.Skipped].
func (m Mark) after(option int) Mark {
	right := option == 0
	firstWasRight := m.firstWasRight() || m == Unasked && right
	switch {
	case option == quiz.Skipped && m.isAnswer():
		return m
	case option == quiz.Skipped:
		return Shown
	case firstWasRight && right:
		return Right
	case firstWasRight:
		return Forgotten
	case right:
		return Corrected
	}
	return Wrong
}

// Marks has the marks of the questions, by lesson id and question id.
type Marks map[string]map[string]Mark

// Of returns the mark of a question.
func (m Marks) Of(q quiz.Question) Mark { return m[q.Lesson.ID][q.Gate.ID] }

// Missed reports whether the last answer to a question was wrong.
func (m Marks) Missed(q quiz.Question) bool { return m.Of(q) == Wrong || m.Of(q) == Forgotten }

// AllMissed returns the missed questions in the order of the course.
func (m Marks) AllMissed() (missed []quiz.Question) {
	for _, q := range quiz.Questions(scenarios.InOrder()...) {
		if m.Missed(q) {
			missed = append(missed, q)
		}
	}
	return missed
}

func (m Marks) set(lesson, question string, mark Mark) {
	if m[lesson] == nil {
		m[lesson] = map[string]Mark{}
	}
	m[lesson][question] = mark
}

// firstTry returns the score of the first answers to a lesson's questions.
func (m Marks) firstTry(l *scenarios.Lesson) (score Score) {
	for _, mark := range m[l.ID] {
		if mark.isAnswer() {
			score.Asked++
		}
		if mark.firstWasRight() {
			score.Right++
		}
	}
	return score
}
