package progress

import (
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

// A lesson is completed when the user has taken each of its steps and answered each of its questions, in any order and
// in any number of visits. A step is taken from the one before it, so a jump takes none.

// MaxSteps limits the steps of a lesson of the course, after step 0.
const MaxSteps = 63

// Step records that the user has taken step n of a lesson.
func (r *Record) Step(l *scenarios.Lesson, n int) {
	if !r.Has(l.ID) {
		r.steps[l.ID] |= 1 << n
		r.complete(l)
	}
}

// StepStart records step n of "Start here", whose steps go from 1 to last.
func (r *Record) StepStart(n, last int) { r.Start = r.Start || r.stepPage(startWord, n, last) }

// StepTour records the use of switch n of the tour, whose switches go from 1 to last.
func (r *Record) StepTour(n, last int) { r.Tour = r.Tour || r.stepPage(tourWord, n, last) }

// stepPage records a step, and reports whether that completes its page.
func (r *Record) stepPage(page string, n, last int) bool {
	r.steps[page] |= 1 << n
	for step := 1; step <= last; step++ {
		if !r.hasTaken(page, step) {
			return false
		}
	}
	delete(r.steps, page)
	return true
}

func (r *Record) hasTaken(id string, step int) bool { return r.steps[id]&(1<<step) != 0 }

// Remaining returns the first step of a lesson that the user has not taken or whose question has no answer, or else 0.
func (r *Record) Remaining(l *scenarios.Lesson) int {
	if r.Has(l.ID) {
		return 0
	}
	for step := 1; step < len(l.Items); step++ {
		gate := l.Items[step].Gate
		lacksAnswer := gate != nil && !r.Marks[l.ID][gate.ID].isAnswer()
		if lacksAnswer || !r.hasTaken(l.ID, step) {
			return step
		}
	}
	return 0
}

func (r *Record) complete(l *scenarios.Lesson) {
	if !r.Has(l.ID) && r.Remaining(l) == 0 {
		r.Lessons[l.ID] = r.Marks.firstTry(l)
		delete(r.steps, l.ID)
	}
}

// Answer records an answer to a question, in its lesson or in a quiz. Option 0 is the right one, and [quiz.Skipped]
// says that the user was shown the answer instead.
func (r *Record) Answer(q quiz.Question, option int) {
	r.markScore(q.Lesson)
	r.Marks.set(q.Lesson.ID, q.Gate.ID, r.Marks.Of(q).after(option))
	r.complete(q.Lesson)
}

// HasAnswered reports whether the user has ever answered a question.
func (r *Record) HasAnswered(q quiz.Question) bool { return r.Marks.Of(q).isAnswer() }

// First returns how many questions of a lesson were right at the first try, and how many were answered. The first
// release stored only a lesson's score, which counts as long as it has more answers than the marks.
func (r *Record) First(l *scenarios.Lesson) Score {
	marked := r.Marks.firstTry(l)
	if stored := r.Lessons[l.ID]; stored.Asked > marked.Asked {
		return stored
	}
	return marked
}

// markScore turns a score without marks into marks, so that a new answer does not pass for the first one. The score
// does not say which questions were wrong, so none of them becomes a missed question.
func (r *Record) markScore(l *scenarios.Lesson) {
	stored := r.Lessons[l.ID]
	for _, q := range quiz.Questions(l) {
		marked := r.Marks.firstTry(l)
		switch {
		case marked.Asked >= stored.Asked || r.HasAnswered(q):
		case marked.Right < stored.Right:
			r.Marks.set(l.ID, q.Gate.ID, Right)
		default:
			r.Marks.set(l.ID, q.Gate.ID, Corrected)
		}
	}
}
