package tour

import (
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// View implements [screen.Screen]. web/app/tour.css has the styles.
func (p *Page) View() screen.View {
	if !p.isOpen() {
		return screen.View{}
	}
	s := p.stop()
	root := dom.Div().Class("front-screen tour").DataSet("stop", s.id).DataSet("size", p.size().Name)
	if p.Hash.Embed {
		root.Class("embedded")
	}
	root.Body(p.stepper(), dom.H1().Text(p.Title()), p.sentences(), p.turn(), p.figure(), p.links(), p.announcement())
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

// announcement tells screen readers where Next or Back has led, because the focus stays on the button.
func (p *Page) announcement() *dom.Node {
	words := ""
	switch t := plainText(p.Lang()); {
	case p.model != nil && p.model.isOn && p.hasAnswer:
		words = p.stop().sentence(t, true)
	case p.hasMoved && p.model != nil:
		words = p.Title() + t("play.between") + p.stop().sentence(t, false)
	case p.hasMoved:
		words = p.Title() + t("play.between") + p.About()
	}
	return dom.P().Class("sr").Role("status").Text(words)
}

// turn returns Back and Next. They stay in one place from stop to stop.
func (p *Page) turn() *dom.Node {
	isAtStart := p.position() == 0 && !p.model.isOn
	back := control.Back(p.T).DataSet("act", "back").OnClick(dom.Send(advance{-1})).Aria("disabled", isAtStart)
	label, isAtEnd := p.T("tour.next"), p.whole != nil
	if isInPlan := p.Hash.Of != ""; isAtEnd && !isInPlan && !p.Hash.Embed {
		label = p.T("tour.lessons")
	}
	next := control.StepWith(dom.Text(label)).DataSet("act", "next").OnClick(dom.Send(advance{1})).Aria("disabled", isAtEnd && p.Hash.Embed)
	return dom.Div().Class("tour-turn").Hidden(p.Hash.Frame.Controls == "none").Body(back, next)
}

// links returns the links to the lesson and to the lines of client-go.
func (p *Page) links() *dom.Node {
	s := p.stop()
	links := dom.Div().Class("tour-links").Hidden(p.Hash.Frame.Controls == "none")
	if s.part == running.IndexPart {
		links.Append(p.linkOut("missing", p.T("tour.index.missing"), route.Hash{Page: "lesson", Lesson: "missing-index", StepID: "missing", Predict: "0"}))
	}
	return links.Append(
		p.linkOut("source", p.T("tour.source"), s.sourceLink()),
		p.linkOut("lesson", p.T("tour.lesson"), route.Hash{Page: "lesson", Lesson: s.lesson}),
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
