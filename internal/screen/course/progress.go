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
	done := co.Progress()
	// A teacher's own questions and quizzes are not part of the course.
	changed := answer.Question.Lesson.Ours() && done.Marks.Answer(answer.Question, answer.Right)
	answer.Final = answer.Final && quiz.IsScored(q.Of)
	if answer.Final {
		score := progress.Score{Right: q.Right(), Asked: len(q.Questions)}
		done.Quizzes[q.Of] = done.Quizzes[q.Of].With(score)
	}
	if changed || answer.Final {
		co.KeepProgress()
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

// KeepProgress stores the changes that the current message has made to [Course.Progress].
func (co *Course) KeepProgress() {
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
	co.KeepProgress()
	keys := quiz.AttemptKeys()
	for _, x := range scenarios.Exercises() {
		key := progress.ExerciseKey(x.ID)
		keys = append(append(keys, key), drafts.Keys(key)...)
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
	co.KeepProgress()
}

// CanUndoReset reports whether UndoReset has progress to restore.
func (co *Course) CanUndoReset() bool { return co.erased != nil }

// Score counts the completed lessons, their right answers and all their answers. next is the first lesson that is not
// completed, or nil.
func (co *Course) Score() (done, right, asked int, next *scenarios.Lesson) {
	for _, l := range scenarios.InOrder() {
		if s, ok := co.Progress().Lessons[l.ID]; ok {
			done++
			right += s.Right
			asked += s.Asked
		} else if next == nil {
			next = l
		}
	}
	return done, right, asked, next
}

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
	co.KeepProgress()
}

// CompleteStart marks "Start here" as completed.
func (co *Course) CompleteStart() {
	if !co.InRoom() && !co.Progress().Start {
		co.Progress().Start = true
		co.KeepProgress()
	}
}

// CompleteTour marks the tour as completed.
func (co *Course) CompleteTour() {
	if !co.InRoom() && !co.Progress().Tour {
		co.Progress().Tour = true
		co.KeepProgress()
	}
}

// completeRecap marks the recap as completed.
func (co *Course) completeRecap() {
	if !co.InRoom() && !co.Progress().Recap {
		co.Progress().Recap = true
		co.KeepProgress()
	}
}
