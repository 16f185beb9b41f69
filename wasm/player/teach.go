package player

import (
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/course/teaching"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/tell"
)

// The page for teachers: paths, and notes beside lessons. Notes are no part of the program; they are asked
// for once a page wants them.

// noteWhat begins the name of what is got, before a language.
const noteWhat = "notes."

// LoadNotes asks for the notes once more, after they could not be had.
type LoadNotes struct{}

func (LoadNotes) do(p *Player) { p.notes.Retry(p.Lang()) }

// wantNotes asks for the notes where they are to be shown, once a language.
func (p *Player) wantNotes() {
	wrapsUp := p.Hash.Page == "quiz" && quiz.Plan(p.Hash.Of) != nil && p.Quiz.Presented(p.quizEnv())
	if needed := len(p.Taught()) > 0 || wrapsUp; needed && p.notes.Request(p.Lang()) {
		p.emit(Get{What: noteWhat + p.Lang(), URL: p.env.Web + teaching.NotesFile(p.Lang())})
	}
}

// noted takes the notes of a language that were asked for.
func (p *Player) noted(lang string, m effect.Got) { p.notes.Receive(lang, m.Code, m.Body) }

// Taught are the stops of the page for teachers: those of a path, or the one lesson that is asked for.
func (p *Player) Taught() []scenarios.Stop {
	if p.Hash.Page != "teach" {
		return nil
	}
	return teaching.Stops(p.Hash.Of, p.Hash.Lesson)
}

// Note is what a teacher has beside a lesson or a class, and whether the notes are here; lost says that they
// could not be had.
func (p *Player) Note(id string) (n scenarios.Note, here, lost bool) {
	return p.notes.Note(p.Lang(), id)
}

// PrintIgnored says that the browser did not start printing.
type PrintIgnored struct{}

func (PrintIgnored) do(p *Player) { p.say(tell.Message("page.printIgnored"), false) }

// StopHash is the link to a stop of a path; on the page that it opens, what comes next is the path's.
func StopHash(s scenarios.Stop, of string) Hash {
	if s.Exercise != nil {
		return Hash{Page: "play", Exercise: s.Exercise.ID, Of: of}
	}
	return Hash{Page: "lesson", Lesson: s.Lesson.ID, Of: of}
}

// StopTitle is what a stop is called.
func (p *Player) StopTitle(s scenarios.Stop) string {
	if s.Exercise != nil {
		return p.T("ex.named", "title", s.Exercise.Text(p.Lang(), "title"))
	}
	return p.lessonTitle(s.Lesson)
}

// PlanStop returns the class plan that the screen is part of, or nil, and the screen's number in it.
// "Start here" is 1, the stops follow, and the quiz is last.
func (p *Player) PlanStop() (plan *scenarios.Path, n int) {
	if plan = quiz.Plan(p.Hash.Of); plan != nil && p.Hash.Page == "quiz" {
		return plan, len(plan.Stops) + 2
	}
	if plan = scenarios.PathNamed(p.Hash.Of); plan != nil && p.showsStart() {
		return plan, 1
	}
	if h := p.Head; plan != nil && h != nil && p.Hash.Stage() {
		if i := teaching.StopIndex(plan, h.Lesson, h.Exercise); i >= 0 {
			return plan, i + 2
		}
	}
	return nil, 0
}

// teaching reports whether a step past the end of a screen goes on to the next: on a projector, or in a class plan.
func (p *Player) teaching() bool {
	plan, _ := p.PlanStop()
	return p.InRoom() || plan != nil && !p.Hash.Embed
}

// Onward is where the lesson or exercise that is shown leads: on a path to its next stop, and from the last
// one to its quiz; else along the core path. The link is "" where nothing follows.
func (p *Player) Onward() (link, title string) {
	if p.showsStart() {
		return p.afterStart()
	}
	if n := (corepath.Stop{Page: p.Hash.Page}).Position(); n > 0 {
		return p.afterStop(n)
	}
	if plan, n := p.PlanStop(); plan != nil && n <= len(plan.Stops) {
		next := plan.Stops[n-1]
		return p.Link(StopHash(next, plan.ID)), p.StopTitle(next)
	} else if plan != nil && p.Hash.Page != "quiz" {
		return p.Link(Hash{Page: "quiz", Of: quiz.ClassPrefix + plan.ID}), quiz.Title(p.T, quiz.ClassPrefix+plan.ID)
	}
	h := p.Head
	if p.Hash.Page == "quiz" || h == nil || h.Lesson == nil && h.Exercise == nil {
		return "", ""
	}
	lesson := h.Lesson
	if lesson != nil {
		lesson = lesson.On(lesson.Queues[0]) // the course lists each lesson on its default queue
	}
	if h.Exercise != nil && p.Hash.File { // an author's own exercise is not on the course
		return "", ""
	}
	if h.Exercise != nil {
		lesson = corepath.LessonOf(h.Exercise)
	}
	return p.afterLesson(lesson)
}
