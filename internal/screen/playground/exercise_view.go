package playground

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// taskOn returns the exercise's goal as a banner, or nil in another layout or without an exercise.
func (ex *Exercise) taskOn(layouts ...string) *dom.Node {
	if ex.Head().Exercise == nil || !slices.Contains(layouts, ex.Layout()) || ex.goalIsInBar() {
		return nil
	}
	label := dom.Span().Text(ex.T("ex.goal") + ex.T("join.colon"))
	return dom.P().Class("task").DataSet("role", "goal").Body(label).Append(dom.Markup(ex.Head().Exercise.Text(ex.Lang(), "goal"))...)
}

// solutionExplanation says why the solution works, after the reader has found it or asked for it.
func (ex *Exercise) solutionExplanation(x *scenarios.Exercise) *dom.Node {
	box := dom.Div().Class("explanation")
	why := x.Text(ex.Lang(), "explanation")
	solved := ex.Practice.Reached || ex.Practice.Told
	if !solved || why == "" {
		return box.Hidden(true)
	}
	return box.Body(dom.H2().Text(ex.T("lesson.exercise.why")), dom.P().Body(dom.Markup(why)...))
}

// neededLessons links to the lessons that teach what an exercise needs.
func (ex *Exercise) neededLessons(x *scenarios.Exercise) *dom.Node {
	body := []*dom.Node{dom.Text(ex.T("lesson.exercise.needs"))}
	for i, l := range x.Before() {
		if i > 0 {
			body = append(body, dom.Text(" · "))
		}
		body = append(body, ex.Course.LessonAnchor(l))
	}
	return dom.P().Hidden(ex.Layout() == "embed").Body(body...)
}

// goalIsInBar reports whether an exercise's goal is above a phone's commands, instead of in the banner.
// An exercise with an editor has no commands, and an attendee has them in the row of the class.
func (ex *Exercise) goalIsInBar() bool {
	hasCommands := ex.Head().Exercise != nil && ex.Head().Exercise.Program() == nil
	return hasCommands && ex.Layout() == "phone" && !ex.AttendsOnPhone()
}

// goal returns the goal above a phone's buttons, where it stays visible. A tap expands it from one line.
func (ex *Exercise) goal() *dom.Node {
	button := dom.Button().Type("button").Class("goal").DataSet("act", "goal")
	if !ex.goalIsInBar() {
		return button.Hidden(true)
	}
	mark := ""
	if ex.Practice.Reached && ex.Practice.isOwn() {
		mark = "✓ "
	}
	return button.Aria("expanded", ex.Tools.Goal).Body(dom.B().Text(mark+ex.T("ex.goal")), dom.Text(" "), dom.Span().Body(dom.Markup(ex.Head().Exercise.Text(ex.Lang(), "goal"))...)).
		OnClick(dom.Send(screen.Fold{What: "goal"}))
}

// panel returns the side panel of an exercise: the result, the editor if there is one, and the hints.
func (ex *Exercise) panel() *dom.Node {
	x := ex.Head().Exercise
	if x == nil {
		return dom.Section().Hidden(true)
	}
	is := ex.Practice
	var hints []*dom.Node
	for n := range is.Hints {
		hints = append(hints, dom.Li().Body(dom.Markup(x.Text(ex.Lang(), "hint"+strconv.Itoa(n+1)))...))
	}
	next := dom.A().Class("button").DataSet("act", "next-exercise").Href(ex.Href(route.Hash{Page: "course"})).Text(ex.T("ex.course"))
	if link, title := ex.Course.Onward(); link != "" {
		next.Href(link).Text(ex.T("ex.next", "title", title))
	}
	progress := dom.P().DataSet("role", "used").Hidden(is.Reached).Text(ex.Count("ex.used", ex.Used()))
	if x.Program() != nil {
		progress = ex.Loop.Views().Attempt(ex.Head().BaseRun)
	}
	onward := dom.Div().Class("tools").Hidden(!is.Reached)
	if is.Reached { // above the editor, so that it is in view
		onward.Body(next)
		next = nil
	}
	return dom.Section().Class("exercise").Body(
		ex.taskOn("embed"),
		dom.P().DataSet("role", "reached").Hidden(!is.Reached).Body(dom.Span().Class("tick").Hidden(!is.isOwn()).Aria("hidden", true).Text("✓ "), dom.B().Text(ex.Achieved())),
		ex.solutionExplanation(x),
		onward,
		progress,
		ex.creditNote(),
		dom.Div().Aria("live", "polite").Body(dom.Ol().Hidden(len(hints) == 0).Body(hints...)),
		dom.Div().Class("tools").Role("group").Aria("label", ex.T("ex.kick")).Body(ex.helpButtons()...).Append(ex.draftsMenu(), next),
		ex.neededLessons(x),
	)
}

// creditNote says why the open work does not count, unless the result of a finished solution says so.
func (ex *Exercise) creditNote() *dom.Node {
	note, is := dom.P().DataSet("role", "no-credit"), ex.Practice
	switch {
	case is.isOwn() && ex.stored().Shown:
		return note.Text(ex.T("ex.seen"))
	case is.Borrowed && !is.Reached && ex.earns():
		return note.Text(ex.T("ex.borrowed"))
	}
	return note.Hidden(true)
}

// helpButtons returns the buttons for a hint, for the solution and for starting over.
func (ex *Exercise) helpButtons() []*dom.Node {
	given, all := ex.Practice.Hints, ex.Head().Exercise.Hints
	return []*dom.Node{
		screen.Press("hint", ex.CountOf("ex.hint", min(given+1, all), all), Hint{}).Disabled(given == all),
		screen.Press("solve", ex.T("ex.solve"), Solve{}),
		screen.Press("anew", ex.T("ex.anew"), Anew{}).Disabled(ex.Head().Session.Branch().Last() == 0 && ex.Practice.isOwn()),
	}
}
