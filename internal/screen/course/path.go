package course

import (
	"slices"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/text"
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

// afterStart returns what follows "Start here": the first stop of the class plan, or else the tour if it is not completed.
func (co *Course) afterStart() (link, title string) {
	plan := scenarios.PathNamed(co.Hash.Of)
	switch {
	case plan == nil && co.Completed(corepath.Tour):
		return co.afterStop(corepath.Tour.Position())
	case plan == nil:
		return co.stopLink(corepath.Tour)
	}
	to := route.StopHash(plan.Stops[0], plan.ID)
	if to.Lesson == start.Onward {
		to.Step = start.OnwardStep
	}
	return co.Href(to), co.LessonTitle(scenarios.Find(to.Lesson))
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

// PlanStop returns the class plan that the screen is part of, or nil, and the screen's number in it.
// "Start here" or the tour is 1, the stops follow, and the quiz is last.
func (co *Course) PlanStop() (plan *scenarios.Path, n int) {
	plan = quiz.Plan(co.Hash.Of)
	if plan != nil {
		return plan, len(plan.Stops) + 2
	}
	plan = scenarios.PathNamed(co.Hash.Of)
	if plan != nil && (co.Hash.Page == corepath.Start.Page || co.Hash.Page == corepath.Tour.Page) {
		return plan, 1
	}
	if h := co.Head(); plan != nil && h != nil && co.Hash.Stage() {
		if i := stopIndex(plan, h.Lesson, h.Exercise); i >= 0 {
			return plan, i + 2
		}
	}
	return nil, 0
}

// Teaching reports whether a step past the end of a screen goes on to the next: on a projector, or in a class plan.
func (co *Course) Teaching() bool {
	plan, _ := co.PlanStop()
	return co.InRoom() || plan != nil && !co.Hash.Embed
}

// isAheadOfStart reports whether the reader is in the tour, to which the home page leads, without "Start here".
func (co *Course) isAheadOfStart() bool {
	return co.Hash.Page == corepath.TourPage && !co.Teaching() && !co.Completed(corepath.Start)
}

// Onward returns what follows the current screen: in a class plan, the next stop or the final quiz, and otherwise the
// next stop of the core path. The link is "" if nothing follows.
func (co *Course) Onward() (link, title string) {
	if co.corePosition() == corepath.Start.Position() {
		return co.afterStart()
	}
	if co.isAheadOfStart() {
		return co.stopLink(corepath.Start)
	}
	plan, n := co.PlanStop()
	if onPath := (corepath.Stop{Page: co.Hash.Page}).Position(); onPath > 0 && plan == nil {
		return co.afterStop(onPath)
	}
	if plan != nil && n <= len(plan.Stops) {
		next := plan.Stops[n-1]
		return co.Href(route.StopHash(next, plan.ID)), co.StopTitle(next)
	} else if plan != nil && co.Hash.Stage() {
		return co.Href(route.Hash{Page: "quiz", Of: quiz.ClassPrefix + plan.ID}), quiz.Title(co.T, quiz.ClassPrefix+plan.ID)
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
	if plan, n := co.PlanStop(); plan != nil {
		return co.CountOf("path.position", n, len(plan.Stops)+2)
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
	if plan, _ := co.PlanStop(); plan != nil {
		where = co.T("path."+plan.ID) + " · " + where
	} else if co.corePosition() == 0 {
		return where + " · " + co.PartName(co.Head().Lesson)
	}
	if _, next := co.Onward(); next != "" && !co.QuestionOpen() { // the next title can hint at the answer
		return where + " · " + co.T("core.next", "title", text.Plain(next))
	}
	return where
}

// stopsOf returns the stops of the plan with that id. Without such a plan, it returns the lesson as the only stop,
// or nil if there is no such lesson either.
func stopsOf(planID, lessonID string) []scenarios.Stop {
	if plan := scenarios.PathNamed(planID); plan != nil {
		return plan.Stops
	}
	if l := scenarios.Find(lessonID); l != nil {
		return []scenarios.Stop{{Lesson: l, Span: scenarios.Span{Minutes: l.Minutes()}}}
	}
	return nil
}

// stopIndex returns the position in a plan of an exercise, or else of a lesson on any of its queues, or -1.
func stopIndex(plan *scenarios.Path, l *scenarios.Lesson, x *scenarios.Exercise) int {
	return slices.IndexFunc(plan.Stops, func(s scenarios.Stop) bool {
		if x != nil || s.Exercise != nil {
			return s.Exercise == x
		}
		return l != nil && s.Lesson == l.On(l.Queues[0])
	})
}
