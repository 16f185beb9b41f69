package course

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// Continue returns the stop of the core path after the furthest completed lesson. After the last lesson, it
// returns the first stop that is not completed. The link is "" if the path is complete.
func (co *Course) Continue() (link, title string) {
	done := co.coreDone()
	recap := corepath.Recap.Position() - 1
	next := 0
	for i := range recap {
		if done[i] {
			next = i + 1
		}
	}
	if next == recap {
		next = slices.Index(done, false)
	}
	if next < 0 {
		return "", ""
	}
	return co.stopLink(corepath.StopAt(next + 1))
}

func (co *Course) stopLink(s corepath.Stop) (link, title string) {
	if s.Lesson != nil {
		return co.lessonLink(s.Lesson)
	}
	return co.Href(route.Hash{Page: s.Page}), co.T(s.Page + ".title")
}

// afterStop returns what follows the stop of the core path with that position.
func (co *Course) afterStop(position int) (link, title string) {
	if position == corepath.Length() {
		return co.Href(route.Hash{Page: "course"}), co.T("core.choose")
	}
	return co.stopLink(corepath.StopAt(position + 1))
}

func (co *Course) lessonLink(l *scenarios.Lesson) (link, title string) {
	return co.Href(route.Hash{Page: "lesson", Lesson: l.ID}), co.LessonTitle(l)
}

// afterStart returns what follows "Start here" on the core path: the tour, unless it is completed.
func (co *Course) afterStart() (link, title string) {
	if co.Completed(corepath.Tour) {
		return co.afterStop(corepath.Tour.Position())
	}
	return co.stopLink(corepath.Tour)
}

// afterPlace returns the next stop of a plan. A plan ends with its quiz, or else with the results of its votes.
func (co *Course) afterPlace(at Place) (link, title string) {
	if next, ok := at.By(1); ok {
		return co.Href(next.Hash()), next.Stop().Name
	}
	if at.Stop().IsQuiz() {
		return "", ""
	}
	return co.Href(route.Hash{Page: route.VotesPage}), co.T("votes.title")
}

// afterLesson returns what follows a lesson outside a class plan. A branch leads back to the core path.
// If at most the lab remains, or in a classroom, which has no progress, it leads to the next branch.
func (co *Course) afterLesson(l *scenarios.Lesson) (link, title string) {
	if n := corepath.Position(l); n > 0 {
		return co.afterStop(n)
	}
	link, title = co.Continue()
	lab, _ := co.stopLink(corepath.Lab)
	lessonsRemain := link != "" && link != lab
	if lessonsRemain && l.Ours() && !co.InRoom() {
		return link, title
	}
	for next := scenarios.Next(l); next != nil; next = scenarios.Next(next) {
		if corepath.Position(next) == 0 {
			return co.lessonLink(next)
		}
	}
	return "", ""
}

// Teaching reports whether a step past the end of a screen goes on to the next: on a projector, or in a class plan.
func (co *Course) Teaching() bool {
	return co.InRoom() || co.PlanPlace().Plan != nil && !co.Hash.Embed
}

// isAheadOfStart reports whether the reader is in the tour, to which the home page leads, without "Start here".
func (co *Course) isAheadOfStart() bool {
	return co.Hash.Page == corepath.TourPage && !co.Teaching() && !co.Completed(corepath.Start)
}

// Onward returns what follows the current screen: in a class plan, the next stop, and otherwise the
// next stop of the core path. The link is "" if nothing follows.
func (co *Course) Onward() (link, title string) {
	if at := co.PlanPlace(); at.Plan != nil {
		return co.afterPlace(at)
	}
	if co.corePosition() == corepath.Start.Position() {
		return co.afterStart()
	}
	if co.isAheadOfStart() {
		return co.stopLink(corepath.Start)
	}
	if onPath := (corepath.Stop{Page: co.Hash.Page}).Position(); onPath > 0 {
		return co.afterStop(onPath)
	}
	h := co.Head()
	switch {
	case !co.Hash.Stage() || h == nil:
	case h.Exercise != nil && co.Hash.File: // an author's own exercise is not on the course
	case h.Exercise != nil:
		return co.afterLesson(corepath.LessonOf(h.Exercise))
	case h.Lesson != nil:
		return co.afterLesson(h.Lesson.On(h.Lesson.Queues[0])) // the course lists each lesson on its default queue
	}
	return "", ""
}

// PartName returns the title of a lesson's part of the course, or the tagline for a lesson outside the course.
func (co *Course) PartName(l *scenarios.Lesson) string {
	if !l.Ours() {
		return co.T("page.tagline")
	}
	return co.T("course." + scenarios.Index().Find(l.ID).Part)
}

// corePosition returns the screen's number on the core path, or 0.
func (co *Course) corePosition() int {
	if co.Hash.Stage() && co.Head() != nil {
		return corepath.Position(co.Head().Lesson)
	}
	return corepath.Stop{Page: co.Hash.Page}.Position()
}

// Position says where the screen is: in a class plan, on the core path, or on a branch.
func (co *Course) Position() string {
	if at := co.PlanPlace(); at.Plan != nil {
		return co.CountOf("path.position", at.N, len(at.Plan.Stops))
	}
	n := co.corePosition()
	if n == 0 {
		return co.T("core.branch")
	}
	return co.CountOf("core.position", n, corepath.Length())
}

// OnPath says where the reader is and what comes next. A branch names its part of the course instead.
func (co *Course) OnPath() string {
	if co.isAheadOfStart() { // the next stop would have a lower number
		return co.T("tour.title")
	}
	where := co.Position()
	if at := co.PlanPlace(); at.Plan != nil {
		where = at.Plan.Title + " · " + where
	} else if co.corePosition() == 0 {
		return where + " · " + co.PartName(co.Head().Lesson)
	}
	if _, next := co.Onward(); next != "" && !co.QuestionOpen() { // the next title can hint at the answer
		return where + " · " + co.T("core.next", "title", text.Plain(next))
	}
	return where
}
