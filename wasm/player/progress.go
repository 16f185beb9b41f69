package player

import (
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
)

const progressKey = "informerscope.done"

// recordQuiz records an answer of the current quiz, and with the last answer its score.
func (p *Player) recordQuiz(answer quiz.Record) {
	done := p.Progress()
	changed := done.Marks.Answer(answer.Question, answer.Right)
	if q := p.Quiz; answer.Final {
		score := progress.Score{Right: q.Right(), Asked: len(q.Questions)}
		done.Quizzes[q.Of] = done.Quizzes[q.Of].With(score)
	}
	if changed || answer.Final {
		p.keepProgress()
	}
}

// Progress returns what the browser has kept. A browser that keeps nothing, or forbids to
// ask, has an empty one.
func (p *Player) Progress() *progress.Record {
	if p.done == nil {
		p.done = progress.Parse(p.kept(progressKey))
	}
	return p.done
}

// kept is what the browser keeps under a name.
func (p *Player) kept(name string) string {
	if p.env.Kept == nil {
		return ""
	}
	return p.env.Kept(name)
}

// reached notes a lesson as done when its last step is shown.
func (p *Player) reached() {
	h := p.Head
	if p.InRoom() || p.Hash.Page != "lesson" || h == nil || h.Lesson == nil || !h.Last() || !h.Lesson.Ours() {
		return
	}
	if p.Progress().Finish(h.Lesson.ID, progress.Score{Right: p.Ask.Right, Asked: len(p.Ask.Answered)}) {
		p.keepProgress()
	}
}

func (p *Player) keepProgress() { p.emit(Keep{Name: progressKey, Text: p.Progress().String()}) }

// ForgetAll is the reset of the course page.
type ForgetAll struct{}

func (ForgetAll) do(p *Player) {
	if p.Progress().Any() {
		p.erased = p.done
	}
	p.done = progress.Parse("")
	p.emit(Keep{Name: progressKey})
}

// UndoReset restores the progress that ForgetAll erased, and keeps what was completed since.
type UndoReset struct{}

func (UndoReset) do(p *Player) {
	if p.erased == nil {
		return
	}
	p.done, p.erased = progress.Parse(p.Progress().String()+" "+p.erased.String()), nil
	p.keepProgress()
}

// CanUndoReset reports whether UndoReset has progress to restore.
func (p *Player) CanUndoReset() bool { return p.erased != nil }
