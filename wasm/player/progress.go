package player

import (
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/scenarios"
)

// Progress is what a user has completed. It is kept only in the user's browser.
type Progress struct {
	Lessons   map[string]Score // whose last step was reached
	Exercises map[string]bool  // that were solved without their solution
	Quizzes   map[string]Taken
	Start     bool // "Start here" is completed
	recap     bool
	lab       bool
	marks     progress.Marks
}

type (
	// Score counts the answered questions of a lesson, and the right answers.
	Score progress.Score
	// Taken is the best result of a quiz, and how often it was taken.
	Taken progress.Attempts
	// Mark records whether the first and the last answer to a question were right.
	Mark progress.Mark
)

const progressKey = "informerscope.done"

// ReadProgress reads the result of [Progress.String], and skips what it does not understand.
func ReadProgress(text string) *Progress {
	r := progress.Parse(text)
	p := &Progress{Lessons: map[string]Score{}, Exercises: r.Exercises, Quizzes: map[string]Taken{}, Start: r.Start, recap: r.Recap, lab: r.Lab, marks: r.Marks}
	for id, score := range r.Lessons {
		p.Lessons[id] = Score(score)
	}
	for id, attempts := range r.Quizzes {
		p.Quizzes[id] = Taken(attempts)
	}
	return p
}

func (p *Progress) record() progress.Record {
	r := progress.Parse("")
	r.Exercises, r.Start, r.Marks = p.Exercises, p.Start, p.marks
	r.Recap, r.Lab = p.recap, p.lab
	for id, score := range p.Lessons {
		r.Lessons[id] = progress.Score(score)
	}
	for id, taken := range p.Quizzes {
		r.Quizzes[id] = progress.Attempts(taken)
	}
	return r
}

// String returns the text to store.
func (p *Progress) String() string { return p.record().String() }

// Missed reports whether the last answer to a question was wrong.
func (p *Progress) Missed(q Question) bool { return p.marks.Missed(quiz.Question(q)) }

// Mark returns the mark of a question.
func (p *Progress) Mark(q Question) Mark { return Mark(p.marks.Of(quiz.Question(q))) }

// First returns how many questions of a lesson were right at the first try, and how many were answered.
func (p *Progress) First(l *scenarios.Lesson) (good, asked int) {
	score := p.marks.FirstTry(l)
	return score.Right, score.Asked
}

// Has reports whether a lesson is completed.
func (p *Progress) Has(id string) bool {
	_, ok := p.Lessons[id]
	return ok
}

// finish records a completed lesson, and reports whether the progress changed.
func (p *Progress) finish(id string, s Score) bool {
	if p.Has(id) && !progress.Score(s).Beats(progress.Score(p.Lessons[id])) {
		return false
	}
	p.Lessons[id] = s
	return true
}

// recordQuiz records an answer of the current quiz, and with the last answer its score.
func (p *Player) recordQuiz(answer quiz.Record) {
	done := p.Progress()
	changed := done.marks.Answer(answer.Question, answer.Right)
	if q := p.Quiz; answer.Final {
		score := progress.Score{Right: q.Right(), Asked: len(q.Questions)}
		done.Quizzes[q.Of] = Taken(progress.Attempts(done.Quizzes[q.Of]).With(score))
	}
	if changed || answer.Final {
		p.keepProgress()
	}
}

// Progress returns what the browser has kept. A browser that keeps nothing, or forbids to
// ask, has an empty one.
func (p *Player) Progress() *Progress {
	if p.done == nil {
		p.done = ReadProgress(p.kept(progressKey))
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
	if p.Progress().finish(h.Lesson.ID, Score{p.Ask.Right, len(p.Ask.Answered)}) {
		p.keepProgress()
	}
}

func (p *Player) keepProgress() { p.emit(Keep{Name: progressKey, Text: p.Progress().String()}) }

// Any reports whether anything was done.
func (p *Progress) Any() bool {
	anyPage := p.Start || p.recap || p.lab
	return anyPage || len(p.Lessons)+len(p.Exercises)+len(p.Quizzes)+len(p.marks) > 0
}

// ForgetAll is the reset of the course page.
type ForgetAll struct{}

func (ForgetAll) do(p *Player) {
	if p.Progress().Any() {
		p.erased = p.done
	}
	p.done = ReadProgress("")
	p.emit(Keep{Name: progressKey})
}

// UndoReset restores the progress that ForgetAll erased, and keeps what was completed since.
type UndoReset struct{}

func (UndoReset) do(p *Player) {
	if p.erased == nil {
		return
	}
	p.done, p.erased = ReadProgress(p.Progress().String()+" "+p.erased.String()), nil
	p.keepProgress()
}

// CanUndoReset reports whether UndoReset has progress to restore.
func (p *Player) CanUndoReset() bool { return p.erased != nil }
