package course

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/drafts"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

const progressKey = "informerscope.done"

// RecordQuiz records an answer of the current quiz, and with the last answer its score.
func (co *Course) RecordQuiz(q quiz.Model, answer quiz.Record) {
	co.Earn(func(done *progress.Record) {
		// A teacher's own questions and quizzes are not part of the course.
		if answer.Question.Lesson.Ours() {
			done.Answer(answer.Question, answer.Option)
		}
		if answer.Final && quiz.IsScored(q.Of) {
			done.Quizzes[q.Of] = done.Quizzes[q.Of].With(progress.Score{Right: q.Right(), Asked: len(q.Questions)})
		}
	})
}

// Earn changes the progress, and stores it if it differs. It does nothing on a projector, where the work is the class's.
func (co *Course) Earn(change func(*progress.Record)) {
	if co.InRoom() {
		return
	}
	done := co.Progress()
	before := done.String()
	if change(done); done.String() != before {
		co.keepProgress()
	}
}

// Progress returns the stored progress, with what other tabs have added or erased. The record is valid for the current
// message.
func (co *Course) Progress() *progress.Record {
	if text, isChanged := co.stored.Read(&co.Context, progressKey); isChanged {
		co.done = progress.Parse(text)
	}
	return co.done
}

// keepProgress stores the changes that the current message has made to [Course.Progress].
func (co *Course) keepProgress() {
	co.stored.Write(&co.Context, progressKey, co.Progress().String())
}

// ForgetAll erases the user's progress, with the work on quizzes and exercises.
type ForgetAll struct{}

func (ForgetAll) do(co *Course) {
	if co.Progress().Any() {
		co.erased = co.done
		co.erasedWork = nil
	}
	co.done = progress.Parse("")
	co.keepProgress()
	keys := quiz.AttemptKeys()
	for _, x := range scenarios.Exercises() {
		key := progress.ExerciseKey(x.ID)
		keys = append(append(keys, key, key+progress.OwnWorkSuffix), drafts.Keys(key)...)
	}
	for _, key := range keys {
		if work := co.Kept(key); work != "" {
			co.erasedWork = append(co.erasedWork, effect.Keep{Name: key, Text: work})
			co.Emit(effect.Keep{Name: key})
		}
	}
}

// UndoReset restores the progress that ForgetAll erased, and keeps what was completed since.
type UndoReset struct{}

func (UndoReset) do(co *Course) {
	if co.erased == nil {
		return
	}
	co.done = progress.Parse(co.Progress().String() + " " + co.erased.String())
	for _, work := range co.erasedWork {
		if co.Kept(work.Name) == "" {
			co.Emit(work)
		}
	}
	co.erased, co.erasedWork = nil, nil
	co.keepProgress()
}

// CanUndoReset reports whether UndoReset has progress to restore.
func (co *Course) CanUndoReset() bool { return co.erased != nil }

// ResultText returns the user's results as plain text.
func (co *Course) ResultText() string {
	return co.Progress().Report(co.Teller(), co.Today(), co.Env.Base, co.LessonTitle)
}

// Missed reports whether the last answer to a question was wrong.
func (co *Course) Missed(q quiz.Question) bool { return co.Progress().Missed(q) }

// TimesTaken returns how often the user has finished a quiz.
func (co *Course) TimesTaken(quizID string) int { return co.Progress().Quizzes[quizID].Times }

// Completed reports whether the reader has completed a stop of the core path.
func (co *Course) Completed(s corepath.Stop) bool {
	switch s {
	case corepath.Start:
		return co.Progress().Start
	case corepath.Tour:
		return co.Progress().Tour
	case corepath.Recap:
		return co.Progress().Recap
	case corepath.Lab:
		return co.Progress().Lab
	}
	return co.Progress().Has(s.Lesson.ID)
}

// coreDone returns whether each stop of the core path is completed, starting with "Start here".
func (co *Course) coreDone() (done []bool) {
	done = append(done, co.Completed(corepath.Start), co.Completed(corepath.Tour))
	for _, l := range scenarios.Index().CorePath {
		done = append(done, co.Progress().Has(l.ID))
	}
	return append(done, co.Completed(corepath.Recap), co.Completed(corepath.Lab))
}

// CoreScore returns the number of completed stops on the core path.
func (co *Course) CoreScore() int {
	return len(slices.DeleteFunc(co.coreDone(), func(done bool) bool { return !done }))
}

// ToggleLabDone marks the lab as completed, or removes the mark.
type ToggleLabDone struct{}

func (ToggleLabDone) do(co *Course) {
	co.Progress().Lab = !co.Progress().Lab
	co.keepProgress()
}

// StepStart records step n of "Start here", whose steps go from 1 to last.
func (co *Course) StepStart(n, last int) {
	co.Earn(func(done *progress.Record) { done.StepStart(n, last) })
}

// StepTour records the use of switch n of the tour, whose switches go from 1 to last.
func (co *Course) StepTour(n, last int) {
	co.Earn(func(done *progress.Record) { done.StepTour(n, last) })
}

// completeRecap is the click on the link that follows the recap's rules.
type completeRecap struct{}

func (completeRecap) do(co *Course) { co.Earn(func(done *progress.Record) { done.Recap = true }) }
