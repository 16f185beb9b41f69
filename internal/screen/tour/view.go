package tour

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// View implements [screen.Screen]. web/tour.css has the styles.
func (p *Page) View() screen.View {
	if !p.isOpen() {
		return screen.View{}
	}
	s := p.stop()
	root := dom.Div().Class("front-screen tour").DataSet("stop", s.id).DataSet("size", p.size().Name)
	if p.Hash.Embed {
		root.Class("embedded")
	}
	root.Body(p.stepper(), dom.H1().Text(p.Title()), p.sentences(), p.figure(), p.onward())
	return screen.View{Title: p.T("tour.title") + p.T("join.colon") + p.Title(), BodyClass: "front", Body: []*dom.Node{root}}
}

// Title returns the question of the stop.
func (p *Page) Title() string { return p.stop().say(p.T, "question") }

// About returns the two sentences of the stop.
func (p *Page) About() string {
	s, t := p.stop(), plainText(p.Lang())
	return s.sentence(t, false) + t("play.between") + s.sentence(t, true)
}

// sentences makes the sentence about the current run the darker one.
func (p *Page) sentences() *dom.Node {
	sentence := func(isOn bool) *dom.Node {
		isCurrent := p.model == nil || p.model.isOn == isOn
		return dom.Span().DataSet("current", isCurrent).Body(dom.Markup(p.stop().sentence(p.T, isOn))...)
	}
	return dom.P().Class("tour-sentences").Hidden(p.Hash.Frame.Narrate == "off").Body(sentence(false), dom.Text(p.T("play.between")), sentence(true))
}

func (p *Page) figure() *dom.Node {
	if p.whole == nil {
		return p.trialFigure()
	}
	return p.Home.Figure(p.whole, p.Home.ViewEnv())
}

func (p *Page) stopLink(position int) string {
	return p.Href(route.Hash{Page: PageName, Step: position, Of: p.Hash.Of})
}

func (p *Page) stepper() *dom.Node {
	list := dom.Elem("ol")
	for i := range stops {
		a := dom.A().Href(p.stopLink(i)).DataSet("passed", i <= p.position()).Body(dom.Span().Text(stops[i].say(p.T, "name")))
		if i == p.position() {
			a.Aria("current", "step")
		}
		list.Append(dom.Elem("li").Body(a))
	}
	return dom.Nav().Class("tour-stops").Aria("label", p.T("tour.stops")).Body(list)
}

// onward returns the links to the other stops, to the lesson and to the lines of client-go.
func (p *Page) onward() *dom.Node {
	s, at := p.stop(), p.position()
	back := dom.A().DataSet("act", "back").Href(p.stopLink(max(0, at-1))).Hidden(at == 0).Aria("label", p.T("tour.back")).Text("‹")
	next := dom.A().DataSet("act", "next").Href(p.stopLink(at + 1)).Text(p.T("tour.next") + "\u00a0›")
	if at == len(stops)-1 {
		link, title := p.Course.Onward()
		label := p.T("tour.lessons")
		if isInPlan := p.Hash.Of != ""; isInPlan {
			label = p.T("tour.next")
		}
		next = dom.A().DataSet("act", "next").Href(link).Title(title).Hidden(p.Hash.Embed).Text(label + "\u00a0›")
	}
	return dom.Div().Class("tour-onward").Hidden(p.Hash.Frame.Controls == "none").Body(
		dom.Div().Class("tour-turn").Body(back, next),
		dom.Div().Class("tour-links").Body(
			p.linkOut("source", p.T("tour.source"), s.sourceLink()),
			p.linkOut("lesson", p.T("tour.lesson"), route.Hash{Page: "lesson", Lesson: s.lesson}),
		),
	)
}

// sourceLink returns the link to the lines of client-go that implement the stop's part.
func (s *stop) sourceLink() route.Hash {
	return route.Hash{Page: "lesson", Lesson: s.lesson, StepID: s.step, Code: "client-go", Func: s.function, Predict: "0"}
}

// linkOut returns a link to a lesson. From an embed, it opens the whole app in a new tab.
func (p *Page) linkOut(act, label string, to route.Hash) *dom.Node {
	a := dom.A().DataSet("act", act).Text(label + "\u00a0›")
	to.Lang = p.Hash.Lang
	if p.Hash.Embed {
		return a.Href(to.String()).Target("_blank").Rel("noopener")
	}
	to.Theme, to.Present = p.Hash.Theme, p.InRoom()
	return a.Href(to.String())
}

func counted(t Text, id string, n int) string { return t(id, "n", strconv.Itoa(n)) }
