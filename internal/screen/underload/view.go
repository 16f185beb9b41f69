package underload

import (
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	answerID = "load-answer"
	guideURL = "https://github.com/informerscope/informerscope/blob/main/docs/LANG/guides/load.md"
)

// View implements [screen.Screen]. The body is one part, so that no other screen reuses the stage's element.
func (p *Page) View() screen.View {
	p.renders++
	body := dom.Lazy(dom.Part{Name: route.LoadPage, Key: p.renders, Render: p.body})
	return screen.View{Title: p.Title(), Where: p.Title(), BodyClass: "load", Body: []*dom.Node{body}}
}

// Title returns the screen's name.
func (p *Page) Title() string { return p.t("load.title") }

func (p *Page) t(key string, args ...string) string { return p.app.PlainT(key, args...) }

func (p *Page) body() *dom.Node {
	problem := p.form.problem()
	body := dom.Div().Class("load-screen").DataSet("state", p.state())
	if p.app.Hash.Embed {
		frame := p.app.Hash.Frame
		controls := p.controls(problem).Hidden(!frame.HasAllControls() || frame.ReadOnly)
		return body.Body(p.headline(problem).Hidden(frame.Narrate == "off" && problem == nil), controls, p.picture(), p.foldedNotices())
	}
	side := dom.Div().Class("load-side").Body(p.notices(), p.fixes(), p.facts())
	return body.Body(p.toolbar(), p.headline(problem), p.controls(problem), p.settings(problem), side, p.picture())
}

func (p *Page) state() string {
	switch {
	case p.study == nil:
		return "refused"
	case p.isComputing():
		return "computing"
	}
	return "ready"
}

func (p *Page) toolbar() *dom.Node {
	questions := dom.Nav().Class("load-questions").Aria("label", p.t("load.questions"))
	for _, q := range load.Questions {
		work := p.formFor(q)
		link := dom.A().DataSet("act", "question-"+q.Name).Title(p.t("load.question." + q.Name + ".about"))
		if q.Name == p.form.settings.Question {
			work = p.form
			link.Aria("current", "true")
		}
		questions.Append(link.Href(p.href(&work)).Text(p.t("load.question." + q.Name)))
	}
	return dom.Div().Class("toolbar").Body(p.modes(), questions)
}

// headline shows the answer, or why there is none.
func (p *Page) headline(problem *load.Problem) *dom.Node {
	sentence := dom.H1().ID(answerID).Aria("live", "polite")
	switch {
	case problem != nil:
		sentence.Text(problem.Say(p.t, p.t("load.field."+problem.Field)))
	case p.study == nil || p.study.Base == nil:
		sentence.Text(p.t("load.computing"))
	default:
		a := loadsummary.Of(p.t, p.study)
		lead := a.Lead()
		sentence.Body(dom.B().Text(lead), dom.Text(strings.TrimPrefix(a.Headline(p.t), lead)))
	}
	progress := dom.Elem("progress").Max(100).Aria("label", p.t("load.computing")).Hidden(!p.isComputing())
	if p.rerun == nil {
		progress.Value(p.percent)
	}
	question := dom.P().Text(p.t("load.question." + p.form.settings.Question + ".about"))
	return dom.Div().Class("load-head").Body(question, sentence, progress)
}

func (p *Page) facts() *dom.Node {
	facts := dom.P()
	if p.study != nil && p.study.Base != nil {
		label := dom.B().Text(p.baseRow().Label + p.t("join.colon"))
		facts.Body(label, dom.Text(loadsummary.Join(p.t, loadsummary.FactsOf(p.t, p.study.Base)...)))
	}
	folder := ""
	if p.app.Lang() == screen.Translation {
		folder = screen.Translation + "/"
	}
	guide := screen.ExternalLink(strings.Replace(guideURL, "LANG/", folder, 1), p.t("load.guide"))
	return dom.Div().Class("load-facts").Body(facts, dom.P().Body(dom.Text(loadsummary.LeftOut(p.t)+" "), guide))
}
