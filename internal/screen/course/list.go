package course

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// resetButton resets the progress, or undoes the reset. One element does both, so it keeps the focus.
func (p *Pages) resetButton() *dom.Node {
	act, label, m := "forget", "course.reset", screen.Msg(ForgetAll{})
	if p.CanUndoReset() && !p.Progress().Any() {
		act, label, m = "undo-reset", "progress.undo", UndoReset{}
	}
	return screen.Press(act, p.T(label), m).Hidden(!p.Progress().Any() && !p.CanUndoReset())
}

// after names the lessons to know first. It returns "" if there are none.
func (p *Pages) after(lessons []*scenarios.Lesson) string {
	if len(lessons) == 0 {
		return ""
	}
	var titles []string
	for _, l := range lessons {
		titles = append(titles, scenarios.Cited(p.Lang(), "{"+l.Number+"}"))
	}
	return p.T("course.after", "n", strings.Join(titles, p.T("join.list")))
}

// coreRow is a stop of the core path with its title and duration.
func (p *Pages) coreRow(link *dom.Node, s corepath.Stop) *dom.Node {
	var picture *dom.Node
	var title, about string
	if l := s.Lesson; l != nil {
		picture, title, about = Glyph(planOf(l)), l.Text(p.Lang(), "title"), l.Text(p.Lang(), "question")
	} else {
		picture, title, about = Glyph(loop.Plan), p.T(s.Page+".title"), p.T(s.Page+".about")
	}
	return dom.Li().Body(link.Body(picture, dom.B().Text(strconv.Itoa(s.Position())),
		dom.Span().Class("what").Body(dom.B().Body(dom.Markup(title)...), dom.Text(" "), dom.Span().Body(dom.Markup(about)...)),
		dom.Span().Class("meta").Body(dom.Span().Class("level").Text(p.stopDuration(s))), p.Ticked(p.Completed(s))))
}

func (p *Pages) stopDuration(s corepath.Stop) string {
	switch s {
	case corepath.Start:
		return p.Count("teach.minutes", corepath.StartMinutes)
	case corepath.Tour:
		return p.Count("teach.minutes", corepath.TourMinutes)
	case corepath.Recap:
		return p.Count("teach.minutes", corepath.RecapMinutes)
	case corepath.Lab:
		return p.T("lab.duration")
	}
	return p.Count("teach.minutes", corepath.Minutes(s.Lesson))
}

// courseRow is a lesson with its title, level and prerequisites.
func (p *Pages) courseRow(l *scenarios.Lesson) *dom.Node {
	level := dom.Span().Class("level l" + strconv.Itoa(l.Level)).Text(p.T("level." + strconv.Itoa(l.Level)))
	return dom.Li().Body(dom.A().Class("branch").Href(p.Href(route.Hash{Page: "lesson", Lesson: l.ID})).DataSet("lesson", l.ID).Body(
		Glyph(planOf(l)),
		dom.Span().Class("what").Body(dom.B().Body(dom.Markup(l.Text(p.Lang(), "title"))...), dom.Text(" "), dom.Span().Body(dom.Markup(l.Text(p.Lang(), "question"))...)),
		dom.Span().Class("meta").Body(dom.Span().Class("before").Text(p.after(l.Before())), level), p.Tick(l)))
}

// list lists the core path and then its branches, with what the
// reader has done, a search, and a way to begin anew.
func (p *Pages) list() []*dom.Node {
	total := progress.Sum(p.Progress().Rows())
	var branches, taken int
	for _, l := range scenarios.InOrder() {
		if corepath.Position(l) == 0 {
			if branches++; p.Progress().Has(l.ID) {
				taken++
			}
		}
	}
	var undo *dom.Node
	if p.CanUndoReset() && p.Progress().Any() {
		undo = screen.Press("undo-reset", p.T("progress.undo"), UndoReset{})
	}
	out := []*dom.Node{
		dom.H1().Text(p.T("course.title")),
		dom.P().Class("lead").Text(p.T("course.lead", "version", upstream.ClientGoVersion, "runtime", upstream.ControllerRuntimeVersion)),
		dom.Div().Class("bar").Body(
			dom.Elem("progress").Attr("max", strconv.Itoa(corepath.Length())).Attr("value", strconv.Itoa(p.CoreScore())).Aria("label", p.T("course.progress")),
			dom.Span().DataSet("role", "progress").Aria("live", "polite").Text(p.CoreCount()),
			dom.Span().Class("quiet").DataSet("role", "branches").Hidden(taken == 0).Text(p.T("core.branches.count", "n", strconv.Itoa(taken), "of", strconv.Itoa(branches))),
			dom.Span().Class("quiet").Hidden(total.Asked == 0).Text(p.CountOf("course.score", total.Right, total.Asked)),
			p.resetButton(),
			undo,
		),
	}
	tools := []*dom.Node{p.Search.SearchForm("find", p.Search.Stood(), func(v string) screen.Msg { return search.Search{Text: v} })}
	if p.CoreScore() < corepath.Length() {
		tools = append(tools, p.continueLink("go"))
	}
	for _, page := range []string{"gallery", "teach", "result"} {
		tools = append(tools, dom.A().Class("plain").DataSet("to", page).Href(p.Href(route.Hash{Page: page})).Text(p.T(page+".title")))
	}
	out = append(out, dom.Div().Class("find").Body(tools...))
	out = append(out, p.Search.SearchResults(p.Search.Query))
	if strings.TrimSpace(p.Search.Query) != "" {
		return out
	}
	path := dom.Section().Class("core-path").Body(dom.H2().Text(p.T("core.title")), dom.P().Class("quiet").Text(p.CoreAbout()), dom.Div().Body(p.CoreRows(p.coreRow)...))
	finished := p.CoreScore() >= corepath.Recap.Position() // the reader has come to choose a branch
	if !finished {
		out = append(out, path)
	}
	out = append(out, dom.Section().Class("topics").Body(dom.H2().Text(p.T("core.topics")), dom.P().Class("quiet").Text(p.T("core.topics.about"))))
	for _, part := range scenarios.Course() {
		var rows, onPath []*dom.Node
		for _, l := range part.Lessons {
			if corepath.Position(l) == 0 {
				rows = append(rows, p.courseRow(l))
			} else {
				onPath = append(onPath, dom.Text(" "), dom.A().Href(p.Href(route.Hash{Page: "lesson", Lesson: l.ID})).Body(dom.Markup(l.Text(p.Lang(), "title"))...))
			}
		}
		out = append(out, dom.Section().Body(
			dom.H2().Text(p.T("course."+part.ID)),
			dom.P().Class("quiet").Text(p.T("course."+part.ID+".about")),
			dom.P().Class("quiet on-path").Hidden(onPath == nil).Body(append([]*dom.Node{dom.Text(p.T("core.also"))}, onPath...)...),
			dom.Ol().Body(rows...), p.exerciseList(part.Exercises()), p.QuizLink(part.ID)))
	}
	if finished {
		out = append(out, path)
	}
	return out
}

// exerciseList is that of a part of the course, with the outcome of each exercise that the user has worked on.
func (p *Pages) exerciseList(all []*scenarios.Exercise) *dom.Node {
	rows := make([]*dom.Node, len(all))
	for i, x := range all {
		work := p.Progress().Exercises[x.ID]
		note := p.after(x.Before())
		if work != (progress.Work{}) { // the outcome matters more than the lessons to take first
			note = p.T(work.Outcome())
		}
		rows[i] = dom.Li().Body(dom.A().Href(p.Href(route.Hash{Page: "play", Exercise: x.ID})).DataSet("exercise", x.ID).Body(
			dom.Span().Class("what").Body(dom.B().Body(dom.Markup(x.Text(p.Lang(), "title"))...), dom.Text(" "), dom.Span().Body(dom.Markup(x.Text(p.Lang(), "goal"))...)),
			dom.Span().Class("meta").Body(dom.Span().Class("before").Text(note)), p.Ticked(work.Counts())))
	}
	return dom.Div().Class("exercises").Hidden(len(all) == 0).Body(dom.H3().Text(p.T("ex.list")), dom.Ol().Body(rows...))
}
