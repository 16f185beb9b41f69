// Package progress records which lessons, exercises and quizzes a user has completed.
//
// The host keeps a [Record] in the browser as text. Released versions have stored that text, so its format
// can only grow.
package progress

// Record is the progress of one user. Use [Parse] to make one.
type Record struct {
	Lessons   map[string]Score // the lessons whose last step was reached
	Exercises map[string]bool  // solved without the solution
	Quizzes   map[string]Attempts
	Start     bool // "Start here" is completed
	Recap     bool // the recap was opened
	Lab       bool // the user marked the lab as completed
	Marks     Marks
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
