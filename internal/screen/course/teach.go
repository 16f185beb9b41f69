package course

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/wasm/draw"
)

// teach is for those who teach the course: the paths, or with their notes the stops of one, or one
// lesson, as they are taken along on paper.
func (p *Pages) teach() []*dom.Node {
	if stops := p.Taught(); len(stops) > 0 {
		return p.class(stops)
	}
	out := []*dom.Node{dom.H1().Text(p.T("teach.title")), dom.P().Class("lead").Text(p.T("teach.lead")), dom.P().Class("quiet").Body(coded(p.T("teach.server"))...)}
	for _, path := range scenarios.Paths() {
		out = append(out, dom.Section().Body(dom.H2().Text(p.pathTitle(path)), dom.P().Class("quiet").Text(p.T("path."+path.ID+".about")),
			p.minutes(path),
			dom.A().Class("plain").DataSet("path", path.ID).Href(p.Href(route.Hash{Page: "teach", Of: path.ID})).Text(p.T("teach.open"))))
	}
	out = append(out, p.labView().plan(p.PageLink(corepath.LabPage)), p.diagnosisPlan(), dom.H2().Text(p.T("teach.each")))
	for _, part := range scenarios.Course() {
		var rows []*dom.Node
		for _, l := range part.Lessons {
			rows = append(rows, dom.Li().Body(
				dom.A().DataSet("notes", l.ID).Href(p.Href(route.Hash{Page: "teach", Lesson: l.ID})).Text(p.StopTitle(scenarios.Stop{Lesson: l})),
				dom.Span().Class("quiet").Text(" "+p.Count("teach.minutes", l.Minutes()))))
		}
		out = append(out, dom.Details().Class("notes").Body(
			dom.Summary().Text(p.T("course."+part.ID)), dom.Ul().Class("links").Body(rows...), p.QuizLink(part.ID)))
	}
	return out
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

// minutes is the plan of a class: what begins when.
func (p *Pages) minutes(path scenarios.Path) *dom.Node {
	var rows []*dom.Node
	row := func(s scenarios.Span, what *dom.Node) {
		rows = append(rows, dom.Li().Body(dom.Span().Class("when").Text(p.Count("teach.minute", s.At)), what))
	}
	row(path.Opening, p.openingLink(path))
	for _, s := range path.Stops {
		row(s.Span, p.stopAnchor(s, path.ID))
	}
	row(path.Quiz, p.quizAnchor(quiz.ClassPrefix+path.ID))
	row(path.End, dom.Span().Text(p.T("teach.end")))
	return dom.Ol().Class("stops").Body(rows...)
}

// openingLink opens a class plan with the tour or with "Start here": all of it if there is time, or else its last lesson.
func (p *Pages) openingLink(path scenarios.Path) *dom.Node {
	to := route.Hash{Page: corepath.Opening(&path).Page, Of: path.ID}
	if lessons := start.Lessons(); to.Page == start.PageName && path.Opening.Minutes < corepath.StartMinutes {
		to.Step = lessons[len(lessons)-1]
	}
	return dom.A().DataSet("opening", path.ID).Href(p.Href(to)).Text(p.T(to.Page + ".opening"))
}

func (p *Pages) pathTitle(path scenarios.Path) string {
	return p.T("path."+path.ID) + " ·\u00a0" + p.Count("teach.minutes", path.Minutes)
}

// class is the stops with all that a teacher wants beside them.
func (p *Pages) class(stops []scenarios.Stop) []*dom.Node {
	p.Shell.Later(func() { p.drawStops(stops) })
	path := scenarios.PathNamed(p.Hash.Of)
	out := []*dom.Node{dom.H1().Text(p.T("teach.title"))}
	if path != nil {
		out = []*dom.Node{dom.H1().Text(p.pathTitle(*path)), dom.P().Class("lead").Text(p.T("path." + path.ID + ".about"))}
	}
	out = append(out, dom.P().Class("quiet").Text(p.T("teach.class")),
		dom.Div().Class("bar").Body(screen.Press("print", p.T("page.print"), quiz.Print{}), p.ButtonLink("paths", p.T("teach.all"), route.Hash{Page: "teach"})))
	if l := stops[0].Lesson; l != nil {
		news := []*dom.Node{}
		if _, here, lost := p.Note(l.ID); lost {
			news = append(news, dom.P().Body(dom.Text(p.T("teach.lost")), screen.Press("load-notes", p.T("teach.again"), LoadNotes{})))
		} else if !here {
			news = append(news, dom.P().Text(p.T("teach.wait")))
		}
		out = append(out, dom.Div().Role("status").Body(news...))
	}
	part := func(what *dom.Node, s scenarios.Span, body ...*dom.Node) {
		when := p.Count("teach.minutes", s.Minutes)
		if path != nil {
			when = p.T("teach.when", "from", strconv.Itoa(s.At), "to", strconv.Itoa(s.Until()))
		}
		head := dom.H2().Body(what, dom.Span().Class("quiet").Text(" "+when))
		out = append(out, dom.Section().Class("stop").Body(append([]*dom.Node{head}, body...)...))
	}
	if path != nil {
		n, _, _ := p.Note(path.ID)
		own := route.Hash{Page: "lesson", Lesson: stops[0].Lesson.ID, Step: firstGet(stops[0].Lesson), Code: route.OwnCode, Of: path.ID}
		out = append(out, p.minutes(*path))
		part(p.openingLink(*path), path.Opening, p.replies("", n.Show),
			dom.P().Body(dom.A().DataSet("act", "own").Href(p.Href(own)).Text(p.T("teach.own"))))
	}
	for _, s := range stops {
		if s.Exercise != nil {
			part(p.stopAnchor(s, p.Hash.Of), s.Span, p.taughtExercise(s.Exercise)...)
		} else {
			part(p.stopAnchor(s, p.Hash.Of), s.Span, p.taughtLesson(s.Lesson)...)
		}
	}
	if path != nil {
		n, _, _ := p.Note(path.ID)
		part(p.quizAnchor(quiz.ClassPrefix+path.ID), path.Quiz, dom.P().Text(p.Count("teach.quiz", quiz.MaxQuestions)))
		part(dom.Span().Text(p.T("teach.end")), path.End, p.replies("", n.Ask))
	}
	return out
}

// firstGet is the first step in which a worker's loop runs, or else the first one.
func firstGet(l *scenarios.Lesson) int {
	return max(1, slices.IndexFunc(l.Items, func(it scenarios.Item) bool {
		return slices.ContainsFunc(it.Calls, func(c scenarios.Call) bool { return c.Command.Verb == "Get" })
	}))
}

func (p *Pages) taughtLesson(l *scenarios.Lesson) []*dom.Node {
	var asked []*dom.Node
	for n, it := range l.Items {
		if g := it.Gate; g != nil {
			asked = append(asked, dom.Div().Body(dom.Dt().Body(dom.Markup(p.T("teach.before", "n", strconv.Itoa(n), "q", l.Text(p.Lang(), g.ID)))...), dom.Dd().Body(p.reasons(l, g))))
		}
	}
	n, _, _ := p.Note(l.ID)
	out := []*dom.Node{dom.P().Body(dom.B().Body(dom.Markup(l.Text(p.Lang(), "question"))...)), dom.Div().Class("still").ID("stop-"+l.ID).Aria("hidden", "true")}
	return append(out, p.said("teach.questions", asked), p.replies("teach.show", n.Show), p.replies("teach.ask", n.Ask), p.replies("teach.wrong", n.Wrong))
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

// replies is a list of what is said and what to say to it.
func (p *Pages) replies(title string, all []scenarios.Reply) *dom.Node {
	var rows []*dom.Node
	for _, r := range all {
		rows = append(rows, dom.Div().Body(dom.Dt().Body(dom.Markup(r.Text)...), dom.Dd().Body(dom.Markup(r.Answer)...)))
	}
	return p.said(title, rows)
}

// said is a list below its title, if it has one; nothing where there are no rows.
func (p *Pages) said(title string, rows []*dom.Node) *dom.Node {
	if len(rows) == 0 {
		return dom.Div()
	}
	body := []*dom.Node{dom.Dl().Body(rows...)}
	if title != "" {
		body = append([]*dom.Node{dom.H3().Text(p.T(title))}, body...)
	}
	return dom.Div().Class("replies").Body(body...)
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

// drawStops draws a moment of each lesson in the colours of paper, so that it can be printed in any theme.
func (p *Pages) drawStops(stops []scenarios.Stop) {
	for _, s := range stops {
		if s.Lesson != nil {
			p.Canvas.DrawStill("stop-"+s.Lesson.ID, s.Lesson, Asking(s.Lesson), draw.Light())
		}
	}
}

// stopAnchor leads to where a stop is done; of is the path that goes on from there.
func (p *Pages) stopAnchor(s scenarios.Stop, of string) *dom.Node {
	link := dom.A().Href(p.Href(route.StopHash(s, of))).Text(p.StopTitle(s))
	if s.Exercise != nil {
		return link.DataSet("exercise", s.Exercise.ID)
	}
	return link.DataSet("lesson", s.Lesson.ID)
}
