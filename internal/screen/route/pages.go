package route

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// Page is a value of the parameter p, with what the app must know before it opens the page's screen.
type Page struct {
	Name string
	// Stage is true if the page shows the diagram and its controls.
	Stage bool
	// Flat is true if the stage has a layout for a phone on its side.
	Flat bool
	// Presentable is true if the page works on a projector.
	Presentable bool
	// Slide is true if the page has a graph without a stage, which presentation mode scales to the screen.
	Slide bool
	// HandsOn is true if a class opens the page together, and each attendee then acts alone.
	HandsOn bool
	// Private is true if a class cannot open the page.
	Private bool
	// StartsAtTop is true if a link to a page without a stage scrolls the window to the top.
	StartsAtTop bool
	// PlayedAs is the page that an embed or a class shows instead, or "".
	PlayedAs string
	// Params are the link parameters that only this page has. A link writes each as PAGE.NAME. See [Own].
	Params []string
	// InPlans is true if a class plan can open the page. The parameter of then names the plan.
	InPlans bool
	// Steps are the ids of the page's steps, if it has a fixed list of them.
	Steps []string
	// StepZero is the position in Steps from which links count. A step can then be added in front without changing what
	// a number means. An embed without a step shows this one too, because published snippets name it that way.
	StepZero int

	of func() []string // the values of the parameter of
}

// pages lists the pages that links and other packages refer to by name, and then those of [Add].
var pages = []Page{
	{Name: "home", Slide: true, HandsOn: true},
	{Name: "course"},
	{Name: "gallery"},
	{Name: "language"},
	{Name: "teach", StartsAtTop: true, of: classPlans},
	{Name: "quiz", Presentable: true, HandsOn: true, of: quizzes},
	{Name: "result"},
	{Name: "lesson", Stage: true, Presentable: true, Flat: true, of: classPlans},
	{Name: "play", Stage: true, Presentable: true, Flat: true, of: classPlans},
	{Name: "edit", Stage: true, Presentable: true, PlayedAs: "lesson", of: classPlans, Params: []string{EditShow}},
	{Name: link.LivePage, Stage: true, Presentable: true, Flat: true},
	{Name: "trace", Stage: true, Presentable: true, Slide: true, Private: true, Params: []string{TraceShow}},
	{Name: link.Page, Slide: true},
	{Name: "start", Presentable: true, HandsOn: true, StartsAtTop: true, of: classPlans},
	{Name: link.ChangesPage, Slide: true},
	{Name: SpeakerPage, StartsAtTop: true},
	{Name: VotesPage, StartsAtTop: true},
}

// The pages of a teacher.
const (
	SpeakerPage = "speaker"
	VotesPage   = "votes"
	HandoutPage = "handout"
)

// TraceShow is the parameter that chooses the view of a trace. The others are its values.
const (
	TraceShow  = "show"
	TraceGraph = "graph"
	TraceSteps = "steps"
)

// EditShow is the parameter that chooses the editor's preview. The others are its values.
const (
	EditShow  = "show"
	EditPost  = "post"
	EditSteps = "steps"
)

// Add adds a page, and returns its name. A screen calls it to initialise a package variable.
func Add(page Page) string {
	if page.InPlans {
		page.of = classPlans
	}
	pages = append(pages, page)
	return page.Name
}

// The ids of the quizzes that do not belong to one part of the course.
const (
	MissedQuiz = "missed" // all questions that were answered wrong
	ClassQuiz  = "class-" // followed by the id of a class plan
)

// PageOf returns the page with a name, or the zero Page.
func PageOf(name string) Page {
	for i := range pages {
		if pages[i].Name == name {
			return pages[i]
		}
	}
	return Page{}
}

func pageNames() (names []string) {
	for _, page := range pages {
		names = append(names, page.Name)
	}
	return names
}

// choices returns the values that the parameter of can have on the page.
func (p Page) choices() []string {
	if p.of == nil {
		return []string{""}
	}
	return append([]string{""}, p.of()...)
}

// OwnPlan is the value of the parameter of for the teacher's own plan, which the browser has stored.
const OwnPlan = "own"

func classPlans() []string { return append(slices.Clone(scenarios.Index().Plans), OwnPlan) }

// TakesPlan reports whether the page of a link can be in the plan with an id.
func TakesPlan(h Hash, id string) bool {
	return slices.Contains(PageOf(h.Page).choices(), id) || PageOf(h.Page).listsStops(id)
}

// listsStops reports whether a value of the parameter of is a plan that lists lessons and exercises, such as "a,b".
func (p Page) listsStops(of string) bool {
	isUnknown := func(id string) bool { return scenarios.Index().Find(id) == nil && scenarios.ExerciseNamed(id) == nil }
	takesPlans := strings.Contains(of, ",") && slices.Contains(p.choices(), OwnPlan)
	return takesPlans && !slices.ContainsFunc(strings.Split(of, ","), isUnknown)
}

func quizzes() (ids []string) {
	for _, part := range scenarios.Index().Parts {
		ids = append(ids, part.ID)
	}
	for _, plan := range classPlans() {
		ids = append(ids, ClassQuiz+plan)
	}
	return append(ids, MissedQuiz)
}

// Stage reports whether the page shows the diagram and its controls.
func (h Hash) Stage() bool {
	playsTrace := h.Page == "trace" && Own(h, TraceShow) == TraceGraph
	return PageOf(h.Page).Stage && !playsTrace
}

// Presentable reports whether the link works on a projector, which has no room for the buttons of an exercise.
func (h Hash) Presentable() bool {
	isExercise := h.Stage() && h.Exercise != ""
	return PageOf(h.Page).Presentable && !isExercise || HasSlide(h)
}

// HasSlide reports whether presentation mode shows the link as a slide. An embed already fits its frame.
func HasSlide(h Hash) bool { return PageOf(h.Page).Slide && !h.Stage() && !h.Embed }

func (h Hash) isLesson() bool     { return h.Page == "lesson" }
func (h Hash) isPlayground() bool { return h.Page == "play" }
func (h Hash) isHome() bool       { return h.Page == "home" }
