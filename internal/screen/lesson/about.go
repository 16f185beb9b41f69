package lesson

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// versionsURL leads to what the badges are taken from: lessons on each client-go, and what differs.
const versionsURL = "https://github.com/informerscope/informerscope/blob/main/docs/versions.md"

// badge says on which client-go or controller-runtime this lesson has held, on this engine and on those that
// older ones are, as internal/testing/conformance and scenarios/versions have written it down. Nothing when it has not.
func (p *Page) badge() string {
	proof, ok := p.Head().Lesson.Verified(p.Head().Engine)
	if !ok {
		return ""
	}
	return p.T("page.verified", "version", proof.On())
}

// stepTools returns the controls that a lesson needs only now and then.
func (p *Page) stepTools() []*dom.Node {
	tools := []*dom.Node{p.whatIfButton(), p.Transport.SpeedControl()}
	if p.Head().Part == 0 {
		tools = append(tools, p.Transport.PartButton("wide", "phone"))
	}
	out := []*dom.Node{dom.H2().Text(p.T("lesson.tools")), dom.Div().Class("tools").Body(tools...)}
	if loop := p.Loop.Panel(); loop != nil && loop.Code.Rows != nil && !p.QuestionOpen() {
		out = append(out, p.Loop.Views().CodeTools())
	}
	return out
}

// about is the tab "About": further controls, where the lesson comes from, and where it leads.
func (p *Page) about() *dom.Node {
	l := p.Head().Lesson
	var out []*dom.Node
	if p.Tidy() {
		out = p.stepTools()
	}
	if out = append(out, p.Comparison.EngineNote()); p.enginesInAbout() {
		out = append(out, p.Comparison.EngineChoice())
	}
	out = append(out, dom.H2().Text(p.T("page.sources")), dom.Ul().Class("links").Body(dom.Each(l.Sources, func(i int) *dom.Node {
		return dom.Li().Body(sourceLink(l.Sources[i]))
	})...))
	if proof, ok := l.Verified(p.Head().Engine); ok {
		said := []*dom.Node{dom.Text(p.T("page.proof", "version", proof.Library.String(), "n", strconv.Itoa(proof.Compared)) + " ")}
		if proof.Name == "client-go" { // the table is of its versions
			said = append(said, screen.ExternalLink(versionsURL, p.badge()).Class("badge").Title(p.T("page.versions")))
		}
		out = append(out, dom.P().Class("proof").Body(said...))
	} else {
		out = append(out, dom.P().Class("proof").Text(p.unproved()))
	}
	if before := l.Before(); len(before) > 0 {
		out = append(out, dom.H2().Text(p.T("course.before")), dom.Ul().Class("links").Body(dom.Each(before, func(i int) *dom.Node {
			return dom.Li().Body(p.Course.LessonAnchor(before[i]))
		})...))
	}
	if l.Ours() {
		var branches []*dom.Node
		for _, branch := range corepath.Branches(l) {
			branches = append(branches, dom.Li().Body(p.Course.LessonAnchor(branch)))
		}
		out = append(out, screen.List("h2", p.T("core.branches"), "links", branches)...)
		out = append(out, p.Course.ExercisesAfter(l)...)
		out = append(out, dom.P().Body(dom.A().DataSet("act", "notes").Href(p.Href(route.Hash{Page: "teach", Lesson: l.ID})).Text(p.T("teach.link", "n", strconv.Itoa(l.Minutes())))))
		out = append(out, dom.P().Body(dom.A().DataSet("act", "edit").Href(p.Href(route.Hash{Page: "edit", Lesson: l.ID})).Text(p.T("edit.lesson"))))
	}
	return dom.Section().Class("about").Body(out...)
}

// unproved says why the lesson has no proof: a reader's own file was never run.
func (p *Page) unproved() string {
	switch l := p.Head().Lesson; {
	case p.Hash.File:
		return p.T("file.unverified", "library", l.Library().Name)
	case l.Unverified != "":
		return l.Unverified
	}
	return p.T("page.unverified", "library", p.Head().Lesson.Library().Name)
}

func sourceLink(source string) *dom.Node {
	url, ok := scenarios.SourceURL(source)
	if !ok {
		return dom.Text(source)
	}
	return screen.ExternalLink(url, source)
}

// endOn is what stands at the end of a lesson: it is done, or only its last step was opened by
// a link. The layout has its place for it where it has the questions.
func (p *Page) endOn(place string) *dom.Node {
	pl := p.Head()
	if p.AskPlace() != place || !p.Ended() {
		return dom.Div().Class("end").Hidden(true)
	}
	resume := p.resumeLink()
	if resume != nil && p.Layout() == "phone" { // a second row would cover the diagram
		return dom.Div().Class("end").Body(dom.P().Body(dom.B().Text(p.T("lesson.incomplete.short")+p.T("play.between")), resume))
	}
	news := p.T("course.last")
	if p.Course.Progress().Has(pl.Lesson.ID) && !p.Hash.File {
		news = "✓ " + p.T("course.done")
	}
	body := []*dom.Node{dom.P().Body(dom.B().Text(news+" "), dom.Span().Class("quiet").Text(p.Course.CoreCount()))}
	if resume != nil {
		body = append(body, dom.P().Class("toquiz").Body(dom.Text(p.T("lesson.incomplete")+p.T("play.between")), resume))
	}
	if wrong := len(p.Wrong()); wrong > 0 {
		body = append(body, p.retry(p.T("ask.missed", "n", strconv.Itoa(wrong)), false))
	}
	isBranch := pl.Lesson.Ours() && corepath.Position(pl.Lesson) == 0
	if part := scenarios.Index().PartEndingWith(pl.Lesson.ID); part != "" && isBranch {
		body = append(body, p.Course.QuizLink(part))
	}
	if place == "wide" { // the other places have no room, and about lists them too
		body = append(body, p.Course.ExercisesAfter(pl.Lesson)...)
		body = append(body, p.loadLink()...)
	}
	return dom.Div().Class("end").Body(body...)
}

const nextID = "next-lesson"

// leadsOn reports whether the link to the next lesson replaces Step. An embed shows only its own lesson.
func (p *Page) leadsOn() bool { return p.Ended() && (p.Layout() != "embed" || p.Hash.Present) }

// nextLink stands where Step was at the end of a lesson, and takes over its focus.
func (p *Page) nextLink() *dom.Node {
	if !p.leadsOn() {
		return dom.A().Hidden(true)
	}
	p.passFocus()
	link, title := p.Course.Onward()
	label := p.T("course.next")
	if resume, _ := p.Course.Continue(); link == "" {
		link, title = p.Href(route.Hash{Page: "course"}), p.T("page.lessons")
	} else if corepath.Position(p.Head().Lesson) == 0 && link == resume {
		title = p.T("core.return") + p.T("join.colon") + title
	}
	return dom.A().ID(nextID).Class("main").DataSet("act", "next").Href(link).Body(dom.Span().Body(dom.Text(label+" "), dom.Small().Text(text.Plain(title))), screen.Icon("step"))
}

// passFocus moves the focus from a Step button that is about to be hidden to the link that replaces it.
func (p *Page) passFocus() {
	if p.Shell.Mounted() && browser.Window().Get("document").Call("querySelector", "[data-act=step]:focus").Truthy() {
		p.Shell.Later(func() { browser.FocusOn(browser.Element(nextID)) })
	}
}
