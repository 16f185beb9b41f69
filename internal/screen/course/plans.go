package course

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// This file says which plan is being taught, and where in it the screen is.

const (
	// planKey names the teacher's own plan in the browser's storage.
	planKey = "informerscope.plan"
	// maxKeptPlan limits a plan that is stored, in bytes, because browsers allow about 5 MB for everything.
	maxKeptPlan = 2 << 20
)

// plans holds the plans that have been read.
type plans struct {
	own        *plan.Plan
	isRestored bool   // own has been looked for in the browser's storage
	problem    string // of the last version of own, if that could not be read

	builtIn         *plan.Plan // the one that was asked for last
	builtInID, lang string
	hasNotes        bool
}

// OwnPlan returns the teacher's own plan, or nil. An attendee has none, even in the teacher's browser.
func (co *Course) OwnPlan() *plan.Plan {
	if co.IsAttendee() {
		return nil
	}
	if !co.plans.isRestored {
		co.plans.own, co.plans.isRestored = plan.Decode(co.Kept(planKey)), true
		if co.plans.own != nil { // a release has stored it without ids
			co.plans.own.Identify(nil)
		}
	}
	return co.plans.own
}

// PlanProblem returns what is wrong with the last version of the teacher's plan, or "".
func (co *Course) PlanProblem() string { return co.plans.problem }

// SetPlanProblem keeps a problem for the teacher's own screens.
func (co *Course) SetPlanProblem(problem string) { co.plans.problem = problem }

// PlanNamed returns the plan that a value of the parameter of names, or nil.
func (co *Course) PlanNamed(id string) *plan.Plan {
	switch id {
	case "":
		return nil
	case route.OwnPlan:
		return co.OwnPlan()
	}
	ps, source := &co.plans, co.builtIn(id)
	if hasNotes := source.Notes != nil; ps.builtInID != id || ps.lang != source.Lang || ps.hasNotes != hasNotes {
		ps.builtIn, ps.builtInID, ps.lang, ps.hasNotes = source.Read(), id, source.Lang, hasNotes
	}
	return ps.builtIn
}

func (co *Course) builtIn(id string) plan.BuiltIn {
	return plan.BuiltIn{ID: id, Lang: co.Lang(), Notes: co.notes.all(co.Lang())}
}

// planID returns the id of the plan that a link is in, or "".
func planID(h route.Hash) string {
	if h.Page == plan.QuizPage && h.Of != "" {
		if id, isOfPlan := strings.CutPrefix(h.Of, route.ClassQuiz); isOfPlan {
			return id
		}
		return ""
	}
	if h.Of == "" && h.Stop > 0 {
		return route.OwnPlan
	}
	return h.Of
}

// NamedPlan returns the plan that a page about a plan is to show, or nil. A single lesson is a plan with one stop.
func (co *Course) NamedPlan() *plan.Plan { return co.PlanNamed(cmp.Or(co.Hash.Of, co.Hash.Lesson)) }

// Place is a stop of a plan. The zero value is outside any plan.
type Place struct {
	Plan *plan.Plan
	ID   string // of the plan
	N    int    // of the stop, from 1
}

// Stop returns the stop.
func (at Place) Stop() *plan.Stop { return at.Plan.Stops[at.N-1] }

// By returns the place some stops later. ok is false if the plan has no such stop.
func (at Place) By(stops int) (to Place, ok bool) {
	at.N += stops
	return at, at.Plan != nil && at.N >= 1 && at.N <= len(at.Plan.Stops)
}

// Hash returns the link to the start of the stop.
func (at Place) Hash() route.Hash {
	h := at.Stop().Hash()
	isOwn := at.ID == route.OwnPlan
	switch {
	case at.Stop().IsQuiz():
		h.Of = route.ClassQuiz + at.ID
	case !isOwn:
		h.Of = at.ID
	}
	// Links to a built-in plan need no number, unless it lists a lesson twice.
	isRepeated := slices.ContainsFunc(at.Plan.Stops[:at.N-1], func(s *plan.Stop) bool { return s.Link == at.Stop().Link })
	if isOwn || isRepeated {
		h.Stop = at.N
	}
	return h
}

// PlanPlace returns the screen's place in a plan.
func (co *Course) PlanPlace() Place {
	id := planID(co.Hash)
	at := Place{Plan: co.PlanNamed(id), ID: id, N: co.Hash.Stop}
	if at.Plan == nil || !canBeStop(co.Hash) {
		return Place{}
	}
	if at.N == 0 {
		at.N = 1 + slices.IndexFunc(at.Plan.Stops, co.ShowsStop)
	}
	// Released links open any built-in plan with either of these.
	isOpening := co.Hash.Page == corepath.Start.Page || co.Hash.Page == corepath.Tour.Page
	if at.N == 0 && isOpening && scenarios.PathNamed(id) != nil {
		at.N = 1
	}
	if _, exists := at.By(0); !exists {
		return Place{}
	}
	return at
}

// canBeStop reports whether a link is a screen that a class is shown, and not a list or a page about a plan.
func canBeStop(h route.Hash) bool {
	page := route.PageOf(h.Page)
	return page.Presentable || page.Slide
}

// ShowsStop reports whether the screen is that of a stop, and not a detour from it.
func (co *Course) ShowsStop(s *plan.Stop) bool {
	h, head := s.Hash(), co.Head()
	switch {
	case s.File != nil:
		return co.OwnFile() && cmp.Or(co.Hash.Lesson, h.Lesson) == h.Lesson // a class's link omits the id
	case h.Lesson+h.Exercise == "":
		return co.Hash.Page == h.Page
	case head == nil || !co.Hash.Stage():
		return false
	case head.Exercise != nil || h.Exercise != "":
		return head.Exercise != nil && head.Exercise.ID == h.Exercise
	}
	return head.Lesson != nil && head.Lesson.On(head.Lesson.Queues[0]) == s.Lesson()
}

// KeepPlace gives a link the place from which it was opened, so that the plan goes on after a detour. That applies on
// a projector, and within one screen of the teacher's own plan.
func (co *Course) KeepPlace(to *route.Hash) {
	co.KeepPlaceFrom(co.PlanPlace(), to)
}

// KeepPlaceFrom is KeepPlace for a place that the teacher has left earlier.
func (co *Course) KeepPlaceFrom(from Place, to *route.Hash) {
	namesPlace := to.Of != "" || to.Stop > 0
	isTeaching := from.N != 0 && !co.IsAttendee()
	if !isTeaching || namesPlace || !canBeStop(*to) {
		return
	}
	isSameScreen := to.Page == co.Hash.Page && to.Lesson == co.Hash.Lesson
	switch {
	case from.ID == route.OwnPlan && (to.Present || isSameScreen):
		to.Stop = from.N
	case to.Present && route.TakesPlan(*to, from.ID):
		to.Of, to.Stop = from.ID, from.N
	}
}

// StopFile returns the teacher's scenario that the link opens, or nil.
func (co *Course) StopFile() *plan.File {
	if at := co.PlanPlace(); at.ID == route.OwnPlan && co.ShowsStop(at.Stop()) {
		return at.Stop().File
	}
	return nil
}

// TakePlan replaces the teacher's own plan. A class that is in it stays at its stop, wherever that has moved.
func (co *Course) TakePlan(p *plan.Plan) {
	was := co.PlanPlace()
	wasShown := was.ID == route.OwnPlan && co.ShowsStop(was.Stop())
	p.Identify(co.OwnPlan())
	co.plans.own, co.plans.isRestored, co.plans.problem = p, true, ""
	keep := effect.Keep{Name: planKey, Text: p.JSON()}
	if len(keep.Text) > maxKeptPlan {
		keep.Text = "" // an earlier version must not come back after a reload
	}
	co.Emit(keep)
	if was.ID != route.OwnPlan {
		return
	}
	now := Place{Plan: p, ID: was.ID, N: 1 + p.IndexOf(was.Stop().ID)}
	isKept := now.N > 0
	if !isKept {
		now.N = min(was.N, len(p.Stops))
	}
	co.Hash.Stop = now.N
	if !wasShown || isKept && was.Stop().ShowsSameAs(now.Stop()) {
		return
	}
	reopen := now.Hash()
	before, after := was.Stop().Lesson(), now.Stop().Lesson()
	isOtherLesson := before == nil || after == nil || before != after && after.Ours()
	isEdited := isKept && !isOtherLesson && co.Head() != nil
	wasAsking, hadVerdict := co.QuestionOpen(), co.HasVerdict()
	if isEdited {
		reopen.Step = max(reopen.Step, plan.SameStep(before, after, co.LessonStep(), wasAsking))
	}
	co.URL = "" // an edited scenario has the same link
	co.OpenNow(reopen)
	co.Ask.Open = isEdited && wasAsking && co.Gate() != nil
	if isEdited && hadVerdict {
		co.Ask.Told = reopen.Step
	}
}

// FileOf returns the file of a question of the teacher's own plan. ok is false for a built-in lesson.
func (co *Course) FileOf(q quiz.Question) (f plan.File, ok bool) {
	id, _, _ := strings.Cut(plan.Question(q).Key(), "/")
	if i := co.OwnPlan().IndexOf(id); i >= 0 && co.OwnPlan().Stops[i].File != nil {
		return *co.OwnPlan().Stops[i].File, true
	}
	return f, false
}
