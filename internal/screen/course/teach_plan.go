package course

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// planView shows a plan with its notes and answers, as a teacher takes it along on paper.
func (p *Pages) planView(named *plan.Plan) []*dom.Node {
	at := Place{Plan: named, ID: cmp.Or(p.Hash.Of, p.Hash.Lesson)}
	isLesson := p.Hash.Of == ""
	out := []*dom.Node{dom.H1().Text(p.T("teach.title"))}
	if !isLesson {
		out = []*dom.Node{dom.H1().Text(p.planTitle(named)), plan.NotesView(named.About).Class("lead")}
	}
	out = append(out, dom.P().Class("quiet").Text(p.T("teach.class")), p.planButtons(at), p.planStatus(at))
	if !isLesson {
		out = append(out, p.timetable(at), p.overrun(named))
	}
	for i, span := range named.Timetable() {
		at.N = i + 1
		when := p.T("teach.when", "from", strconv.Itoa(span.At), "to", strconv.Itoa(span.Until()))
		if isLesson {
			when = p.Count("teach.minutes", span.Minutes)
		}
		head := dom.H2().Body(p.stopAnchor(at), dom.Span().Class("quiet").Text(" "+when))
		out = append(out, dom.Section().Class("stop").Body(head).Append(p.stopContents(at)...).Append(plan.NotesView(at.Stop().Notes)))
	}
	return out
}

// overrun warns of a plan whose stops take longer than its minutes.
func (p *Pages) overrun(of *plan.Plan) *dom.Node {
	spans := of.Timetable()
	total := spans[len(spans)-1].Until()
	if of.Minutes == 0 || total <= of.Minutes {
		return nil
	}
	return dom.P().Class("plan-problem").Text(p.CountOf("teach.overrun", total, of.Minutes))
}

func (p *Pages) planButtons(at Place) *dom.Node {
	bar := dom.Div().Class("bar")
	if p.Hash.Of != "" {
		at.N = 1
		bar.Append(p.ButtonLink("start-plan", p.T("teach.start"), at.Hash()).Class("start-plan"), p.SpeakerLink().Class("plain"))
	}
	bar.Append(
		p.ButtonLink("handout", p.T("teach.handout"), route.Hash{Page: route.HandoutPage, Of: p.Hash.Of, Lesson: p.Hash.Lesson}),
		screen.Press("print", p.T("teach.print"), quiz.Print{}),
	)
	if at.ID != route.OwnPlan {
		bar.Append(p.downloadButton(at.ID))
	}
	return bar.Append(
		p.ButtonLink("votes", p.T("votes.title"), route.Hash{Page: route.VotesPage}),
		p.ButtonLink("paths", p.T("teach.all"), route.Hash{Page: teachPage}),
	)
}

func (p *Pages) downloadButton(id string) *dom.Node {
	return screen.Press("download-plan", p.T("teach.download"), downloadPlan{id})
}

// planStatus says that the teacher's file is broken, or that the notes of a built-in plan are missing.
func (p *Pages) planStatus(at Place) *dom.Node {
	status := dom.Div().Role("status")
	switch _, isLoaded, hasFailed := p.Note(at.ID); {
	case at.ID == route.OwnPlan:
		status.Body(p.planProblem())
	case hasFailed:
		status.Body(dom.P().Body(dom.Text(p.T("teach.lost")), screen.Press("load-notes", p.T("teach.again"), LoadNotes{})))
	case !isLoaded:
		status.Body(dom.P().Text(p.T("teach.wait")))
	}
	return status
}

// stopContents returns what the teacher must know of a stop's screen.
func (p *Pages) stopContents(at Place) []*dom.Node {
	switch l := at.Stop().Lesson(); {
	case at.Stop().IsQuiz():
		return []*dom.Node{dom.P().Text(p.Count("teach.quiz", quiz.MaxQuestions))}
	case l != nil && l.Exercise() != nil:
		return p.taughtExercise(l.Exercise())
	case l != nil:
		return p.taughtLesson(at, l)
	case at.N == 1 && scenarios.PathNamed(at.ID) != nil: // the notes of a built-in opening refer to the sample controller
		first, _ := at.By(1)
		code := first.Hash()
		code.Step, code.Code = firstGet(first.Stop().Lesson()), route.OwnCode
		return []*dom.Node{dom.P().Body(dom.A().DataSet("act", "own").Href(p.Href(code)).Text(p.T("teach.own")))}
	}
	return nil
}

// firstGet is the first step in which a worker's loop runs, or else the first one.
func firstGet(l *scenarios.Lesson) int {
	return max(1, slices.IndexFunc(l.Items, func(it scenarios.Item) bool {
		return slices.ContainsFunc(it.Calls, func(c scenarios.Call) bool { return c.Command.Verb == "Get" })
	}))
}

func (p *Pages) taughtLesson(at Place, l *scenarios.Lesson) []*dom.Node {
	// The picture has the colours of paper, so that it can be printed in any theme.
	id := "stop-" + strconv.Itoa(at.N)
	p.Shell.Later(func() { p.Canvas.DrawStill(id, l, Asking(l), draw.Light()) })
	out := []*dom.Node{dom.P().Body(dom.B().Body(dom.Markup(l.Text(p.Lang(), "question"))...)), dom.Div().Class("still").ID(id).Aria("hidden", "true")}
	asked := dom.Dl()
	for _, q := range at.Stop().Questions() {
		question := p.T("teach.before", "n", strconv.Itoa(q.Step), "q", l.Text(p.Lang(), q.Gate.ID))
		asked.Append(dom.Div().Body(dom.Dt().Body(dom.Markup(question)...), dom.Dd().Body(p.reasons(l, q.Gate))))
	}
	if len(asked.Children()) == 0 {
		return out
	}
	return append(out, dom.Div().Class("replies").Body(dom.H3().Text(p.T("teach.questions")), asked))
}

// reasons are the options of a question, numbered as the lesson shows them, each with why it is right or not.
func (p *Pages) reasons(l *scenarios.Lesson, g *scenarios.Gate) *dom.Node {
	texts := l.Options(p.Lang(), g.ID)
	var rows []*dom.Node
	for _, o := range g.Order() {
		text := texts[o]
		if o == 0 {
			text = "✓ " + text
		}
		rows = append(rows, dom.Li().Body(dom.B().Body(dom.Markup(text)...), dom.Text(" "), dom.Span().Body(dom.Markup(l.Why(p.Lang(), g.ID, o))...)))
	}
	return dom.Ol().Body(rows...)
}

func (p *Pages) taughtExercise(x *scenarios.Exercise) []*dom.Node {
	var hints, solution []*dom.Node
	for n := range x.Hints {
		hints = append(hints, dom.Li().Body(dom.Markup(x.Text(p.Lang(), "hint"+strconv.Itoa(n+1)))...))
	}
	for _, line := range x.Solution() {
		solution = append(solution, dom.Li().Body(dom.Code().Text(line.String())))
	}
	return []*dom.Node{
		dom.P().Body(dom.Markup(x.Text(p.Lang(), "goal"))...),
		dom.Div().Class("replies").Body(append(screen.List("h3", p.T("teach.hints"), "links", hints), screen.List("h3", p.T("teach.solution"), "links", solution)...)...),
	}
}
