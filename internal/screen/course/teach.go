package course

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

const teachPage = "teach"

// teach is the page for teachers. It shows the plan that the link names, or else lists the plans.
func (p *Pages) teach() []*dom.Node {
	if named := p.NamedPlan(); named != nil {
		return p.planView(named)
	}
	out := []*dom.Node{
		dom.H1().Text(p.T("teach.title")),
		dom.P().Class("lead").Text(p.T("teach.lead")),
		dom.P().Class("quiet").Body(coded(p.T("teach.server"))...),
		p.ownPlanSection(),
	}
	for _, id := range scenarios.Index().Plans {
		builtIn := p.builtIn(id).Read()
		out = append(out, dom.Section().Body(
			dom.H2().Text(p.planTitle(builtIn)),
			dom.P().Class("quiet").Text(builtIn.About),
			p.timetable(Place{Plan: builtIn, ID: id}),
			dom.Div().Class("bar").Body(
				dom.A().Class("plain").DataSet("path", id).Href(p.Href(route.Hash{Page: teachPage, Of: id})).Text(p.T("teach.open")),
				p.ButtonLink("handout", p.T("teach.handout"), route.Hash{Page: route.HandoutPage, Of: id}),
				p.downloadButton(id),
			),
		))
	}
	out = append(out, p.labView().plan(p.PageLink(corepath.LabPage)), p.diagnosisPlan(), dom.H2().Text(p.T("teach.each")))
	for _, part := range scenarios.Course() {
		var rows []*dom.Node
		for _, l := range part.Lessons {
			rows = append(rows, dom.Li().Body(
				dom.A().DataSet("notes", l.ID).Href(p.Href(route.Hash{Page: teachPage, Lesson: l.ID})).Text(p.StopTitle(scenarios.Stop{Lesson: l})),
				dom.Span().Class("quiet").Text(" "+p.Count("teach.minutes", l.Minutes()))))
		}
		out = append(out, dom.Details().Class("notes").Body(
			dom.Summary().Text(p.T("course."+part.ID)), dom.Ul().Class("links").Body(rows...), p.QuizLink(part.ID)))
	}
	return out
}

// ownPlanSection says how to teach one's own plan, and leads to the plan and the results that the browser has stored.
func (p *Pages) ownPlanSection() *dom.Node {
	bar := dom.Div().Class("bar")
	if own := p.OwnPlan(); own != nil {
		bar.Append(p.ButtonLink("own-plan", own.Title, route.Hash{Page: teachPage, Of: route.OwnPlan}))
	}
	return dom.Section().Body(
		dom.H2().Text(p.T("teach.yours")),
		dom.P().Class("quiet").Body(coded(p.T("teach.yours.about"))...),
		p.planProblem(),
		bar.Append(p.Chooser(), p.ButtonLink("votes", p.T("votes.title"), route.Hash{Page: route.VotesPage})),
	)
}

func (p *Pages) planProblem() *dom.Node {
	if p.PlanProblem() == "" {
		return nil
	}
	return plan.ProblemView(p.T("plan.broken"), p.PlanProblem())
}

// coded is a text with what stands between backticks as code.
func coded(s string) (out []*dom.Node) {
	for i, part := range strings.Split(s, "`") {
		if i%2 == 1 {
			out = append(out, dom.Code().Text(part))
		} else if part != "" {
			out = append(out, dom.Text(part))
		}
	}
	return out
}

// timetable lists the stops of a plan with the minutes at which they begin.
func (p *Pages) timetable(at Place) *dom.Node {
	rows := dom.Ol().Class("stops")
	for i, span := range at.Plan.Timetable() {
		at.N = i + 1
		rows.Append(dom.Li().Body(dom.Span().Class("when").Text(p.Count("teach.minute", span.At)), p.stopAnchor(at)))
	}
	return rows
}

func (p *Pages) planTitle(of *plan.Plan) string {
	if of.Minutes == 0 {
		return of.Title
	}
	return of.Title + " ·\u00a0" + p.Count("teach.minutes", of.Minutes)
}

// stopAnchor leads to a stop. The notes of a single lesson are no plan to go through.
func (p *Pages) stopAnchor(at Place) *dom.Node {
	h := at.Hash()
	if p.Hash.Of == "" && at.ID == p.Hash.Lesson {
		h.Of = ""
	}
	link := dom.A().Href(p.Href(h)).Text(at.Stop().Name)
	switch {
	case h.Exercise != "":
		return link.DataSet("exercise", h.Exercise)
	case h.Lesson != "":
		return link.DataSet("lesson", h.Lesson)
	case at.Stop().IsQuiz():
		return link.DataSet("quiz", h.Of)
	}
	return link.DataSet("opening", at.ID)
}
