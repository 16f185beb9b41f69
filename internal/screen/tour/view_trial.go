package tour

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
	"github.com/informerscope/informerscope/internal/ui/control"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// stageID is the id of the element that holds the canvas or the SVG.
const stageID = "tour-stage"

func viewOf(run *trial.Showing, size demo.Size, lang string, t Text) running.View {
	return running.View{W: size.W, H: size.H, Lang: lang, Text: t, Source: counted(t, "front.pods", len(run.Pods()))}
}

func frameOf(run *trial.Showing, size demo.Size, lang string, t Text) diagram.Frame {
	return run.Graph.Frame(viewOf(run, size, lang, t))
}

// trialFigure returns the graph of a stop, its switch, its numbers and its buttons.
func (p *Page) trialFigure() *dom.Node {
	m, size := p.model, p.size()
	m.setMotion(p.motion())
	p.wakeIfPresented()
	graph := p.graph(size) // the narration needs the frame
	status := ""
	if p.hasAnswer {
		status = p.Narration()
	}
	figure := dom.Section().Class("tour-figure")
	figure.Attr("style", svgwriter.Vars(p.Palette())+"--ratio:"+strconv.FormatFloat(size.W/size.H, 'f', 4, 64))
	return figure.Body(p.partSwitch(), p.numbers(), graph, p.buttons(), dom.P().Class("sr").Role("status").Text(status))
}

func (p *Page) graph(size demo.Size) *dom.Node {
	m := p.model
	shapes := frameOf(m.run, size, p.Lang(), p.T).Shapes
	pods := home.PodButtons(shapes, m.script.Pods, size, p.T, func(pod *dom.Node, key string) {
		pod.Aria("disabled", m.script.IsFull()).OnClick(dom.Send(change{key}))
	})
	stage := dom.Div().ID(stageID).Class("stage").Role("img").Aria("label", p.alternative())
	resume := home.ResumeButton(p.T).Hidden(!m.timedOut()).OnClick(dom.Send(Play{On: true}))
	env := p.Home.ViewEnv()
	env.Size = size
	parts := home.Parts{
		Areas: m.run.Graph.Areas(viewOf(m.run, size, p.Lang(), p.T)), Open: p.explained,
		OnClick: func(explain home.Explain) dom.Handler { return dom.Send(explain) },
	}
	if !m.isOn {
		parts.Instead = m.instead(p.T, p.explained)
	}
	return dom.Div().Class("front-graph").Body(stage, pods, parts.Buttons(env), parts.Panel(env), resume)
}

// alternative describes the graph. It has the details only while the time stands still, because they would be outdated.
func (p *Page) alternative() string {
	m := p.model
	parts := []string{m.sentence(plainText(p.Lang()), m.isOn)}
	if m.isPlaying() {
		parts = append(parts, p.T("tour.alt.pause"))
	} else {
		parts = append(parts, p.moment())
	}
	return strings.Join(parts, p.T("play.between"))
}

// moment says what the last frame shows.
func (p *Page) moment() string {
	graph := p.model.run.Graph
	c := graph.Counts()
	words := p.T("tour.moment", "waiting", strconv.Itoa(c.Queued), "running", strconv.Itoa(c.Processing), "delayed", strconv.Itoa(c.Delayed))
	if remark := graph.Remark(); remark != "" {
		words += p.T("play.between") + p.T("tour.remark", "words", remark)
	}
	return words
}

// Narration says what the current run has measured, and what a paused graph shows.
func (p *Page) Narration() string {
	if p.whole != nil {
		return p.whole.Narration(p.T)
	}
	m := p.model
	words := m.result(p.T, m.isOn)
	if !m.isPlaying() {
		frameOf(m.run, p.size(), p.Lang(), p.T)
		words += p.T("play.between") + p.moment()
	}
	return words
}

// result returns the two numbers of a run as a sentence.
func (m *model) result(t Text, isOn bool) string {
	a, b, totals := m.measures[0], m.measures[1], m.totals(isOn)
	return t("tour.result", "run", runName(t, isOn), "a", a.name(t), "x", a.value(t, totals), "b", b.name(t), "y", b.value(t, totals))
}

func runName(t Text, isOn bool) string {
	if isOn {
		return t("tour.with")
	}
	return t("tour.without")
}

func (p *Page) partSwitch() *dom.Node {
	m := p.model
	button := dom.Button().Type("button").Role("switch").DataSet("act", "switch").Aria("checked", m.isOn).Aria("describedby", "tour-notice")
	button.OnClick(dom.Send(Flip{})).Body(
		dom.Span().Class("tour-knob").Aria("hidden", true),
		dom.B().Text(m.say(p.T, "switch")),
		dom.Span().Class("tour-state").Aria("hidden", true).Text(p.T("tour.state."+strconv.FormatBool(m.isOn))),
	)
	return dom.Div().Class("tour-switch").Body(button, dom.P().ID("tour-notice").Body(dom.Markup(m.notice(p.T, m.isOn))...))
}

// numbers compares the two runs. The second row is open until the reader has switched the part on.
func (p *Page) numbers() *dom.Node {
	m := p.model
	head := dom.Elem("tr").Body(dom.Elem("td").Text(counted(p.T, "tour.changes", len(m.script.Changes))))
	for _, measure := range m.measures {
		head.Append(dom.Elem("th").Attr("scope", "col").Text(measure.name(p.T)))
	}
	row := func(isOn bool) *dom.Node {
		tr := dom.Elem("tr").DataSet("current", isOn == m.isOn).Body(dom.Elem("th").Attr("scope", "row").Text(runName(p.T, isOn)))
		for _, measure := range m.measures {
			value := "?"
			if !isOn || m.hasBeenOn {
				value = measure.value(p.T, m.totals(isOn))
			}
			tr.Append(dom.Elem("td").Text(value))
		}
		return tr
	}
	return dom.Elem("table").Class("tour-numbers").Body(dom.Elem("thead").Body(head), dom.Elem("tbody").Body(row(false), row(true)))
}

func (p *Page) buttons() *dom.Node {
	m := p.model
	pause := control.Play(p.T, m.isPlaying()).DataSet("act", "pause").OnClick(dom.Send(Play{On: !m.isPlaying()}))
	hint := p.T("front.hint")
	switch {
	case m.script.IsFull():
		hint = counted(p.T, "tour.full", trial.MaxClicks)
	case m.part == running.HeapPart && m.isOn:
		hint = p.T("tour.heap.hint")
	}
	return dom.Div().Class("front-bar").Hidden(p.Hash.Frame.Controls == "none").Body(
		pause.Hidden(m.motion == running.None),
		control.Step(p.T).DataSet("act", "step").OnClick(dom.Send(Step{})),
		control.Restart(p.T).DataSet("act", "restart").OnClick(dom.Send(restart{})),
		dom.P().DataSet("full", m.script.IsFull()).Role("status").Text(hint),
	)
}
