package course

import (
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

const progressKey = "informerscope.done"

// RecordQuiz records an answer of the current quiz, and with the last answer its score.
func (co *Course) RecordQuiz(q quiz.Model, answer quiz.Record) {
	done := co.Progress()
	changed := done.Marks.Answer(answer.Question, answer.Right)
	if answer.Final {
		score := progress.Score{Right: q.Right(), Asked: len(q.Questions)}
		done.Quizzes[q.Of] = done.Quizzes[q.Of].With(score)
	}
	if changed || answer.Final {
		co.KeepProgress()
	}
}

// Progress returns what the browser has kept. A browser that keeps nothing, or forbids to
// ask, has an empty one.
func (co *Course) Progress() *progress.Record {
	if co.done == nil {
		co.done = progress.Parse(co.Kept(progressKey))
	}
	return co.done
}

func (co *Course) KeepProgress() {
	co.Emit(effect.Keep{Name: progressKey, Text: co.Progress().String()})
}

// ForgetAll is the reset of the course page.
type ForgetAll struct{}

func (ForgetAll) do(co *Course) {
	if co.Progress().Any() {
		co.erased = co.done
	}
	co.done = progress.Parse("")
	co.Emit(effect.Keep{Name: progressKey})
}

// UndoReset restores the progress that ForgetAll erased, and keeps what was completed since.
type UndoReset struct{}

func (UndoReset) do(co *Course) {
	if co.erased == nil {
		return
	}
	co.done, co.erased = progress.Parse(co.Progress().String()+" "+co.erased.String()), nil
	co.KeepProgress()
}

// CanUndoReset reports whether UndoReset has progress to restore.
func (co *Course) CanUndoReset() bool { return co.erased != nil }

// Score is how many lessons are done, how many questions of theirs were answered, and how many
// rightly; next is the first lesson that is not done, nil when all are.
func (co *Course) Score() (done, right, asked int, next *scenarios.Lesson) {
	for _, l := range scenarios.InOrder() {
		if s, ok := co.Progress().Lessons[l.ID]; ok {
			done, right, asked = done+1, right+s.Right, asked+s.Asked
		} else if next == nil {
			next = l
		}
	}
	return done, right, asked, next
}

// ResultText is the result as a text.
func (co *Course) ResultText() string {
	return co.Progress().Report(co.Teller(), co.Today(), co.Env.Base, co.LessonTitle)
}

// Missed reports whether the last answer to a question was wrong.
func (co *Course) Missed(q quiz.Question) bool { return co.Progress().Missed(q) }

// TimesTaken returns how often the user has finished a quiz.
func (co *Course) TimesTaken(quizID string) int { return co.Progress().Quizzes[quizID].Times }

// CompleteStart marks "Start here" as completed.
func (co *Course) CompleteStart() {
	if !co.InRoom() && !co.Progress().Start {
		co.Progress().Start = true
		co.KeepProgress()
	}
}
