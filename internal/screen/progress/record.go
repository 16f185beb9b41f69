// Package progress records which lessons, exercises and quizzes a user has completed.
//
// The host keeps a [Record] in the browser as text. Released versions have stored that text, so its format
// can only grow.
package progress

import (
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

// Record is the progress of one user. Use [Parse] to make one.
type Record struct {
	Lessons   map[string]Score // the lessons whose last step was reached
	Exercises map[string]bool  // solved without the solution
	Quizzes   map[string]Attempts
	Start     bool // "Start here" is completed
	Tour      bool // the last stop of the tour was reached
	Recap     bool // the recap was opened
	Lab       bool // the user marked the lab as completed
	Marks     Marks
}

// Missed reports whether the last answer to a question was wrong.
func (r *Record) Missed(q quiz.Question) bool { return r.Marks.Missed(q) }

// First returns how many questions of a lesson were right at the first try, and how many were answered.
func (r *Record) First(l *scenarios.Lesson) (right, asked int) {
	score := r.Marks.FirstTry(l)
	return score.Right, score.Asked
}

// Has reports whether a lesson is completed.
func (r *Record) Has(id string) bool {
	_, ok := r.Lessons[id]
	return ok
}

// Finish records a completed lesson, and reports whether the progress changed.
func (r *Record) Finish(id string, s Score) bool {
	if r.Has(id) && !s.Beats(r.Lessons[id]) {
		return false
	}
	r.Lessons[id] = s
	return true
}

// Any reports whether anything was done.
func (r *Record) Any() bool {
	anyPage := r.Start || r.Tour || r.Recap || r.Lab
	return anyPage || len(r.Lessons)+len(r.Exercises)+len(r.Quizzes)+len(r.Marks) > 0
}

// Score counts the answered questions, and the right answers.
type Score struct{ Right, Asked int }

// Beats reports whether s replaces an earlier score of a lesson: it has more answers, or more right ones.
func (s Score) Beats(earlier Score) bool {
	return s.Asked > earlier.Asked || s.Asked == earlier.Asked && s.Right > earlier.Right
}

// Attempts is the best score of a quiz, and how often the quiz was taken.
type Attempts struct{ Right, Asked, Times int }

// maxTimes limits the count of attempts.
const maxTimes = 9999

// With returns the attempts after one more. The best score has the largest share of right answers.
func (a Attempts) With(s Score) Attempts {
	if a.Asked == 0 || s.Right*a.Asked > a.Right*s.Asked {
		a.Right, a.Asked = s.Right, s.Asked
	}
	a.Times = min(a.Times+1, maxTimes)
	return a
}

// ExerciseKey names the user's work on an exercise in the browser's storage.
func ExerciseKey(id string) string { return "informerscope.exercise." + id }
