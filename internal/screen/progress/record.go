// Package progress records which lessons, exercises and quizzes a user has completed.
//
// The host keeps a [Record] in the browser as text. Released versions have stored that text, so its format
// can only grow.
package progress

import "github.com/informerscope/informerscope/internal/screen/quiz"

// Record is the progress of one user. Use [Parse] to make one.
type Record struct {
	// Lessons has the completed lessons. A score is read only if the lesson's marks lack answers; see [Record.First].
	Lessons   map[string]Score
	Exercises map[string]Work
	Quizzes   map[string]Attempts
	Start     bool // "Start here" is completed
	Tour      bool // every switch of the tour was used
	Recap     bool // the user went on from the recap
	Lab       bool // the user marked the lab as completed
	Marks     Marks

	// steps has a bit for each step that the user has taken, until its lesson or page is completed.
	steps map[string]uint64
}

// Missed reports whether the last answer to a question was wrong.
func (r *Record) Missed(q quiz.Question) bool { return r.Marks.Missed(q) }

// Has reports whether a lesson is completed.
func (r *Record) Has(id string) bool {
	_, ok := r.Lessons[id]
	return ok
}

// Any reports whether anything was done.
func (r *Record) Any() bool {
	anyPage := r.Start || r.Tour || r.Recap || r.Lab
	return anyPage || len(r.Lessons)+len(r.Exercises)+len(r.Quizzes)+len(r.Marks)+len(r.steps) > 0
}

// Score counts the answered questions, and the right answers.
type Score struct{ Right, Asked int }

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
