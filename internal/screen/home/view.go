package home

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Env is what the view needs from the page. Lang, Text, Palette and Href are required.
type Env struct {
	Lang    string
	Text    Text
	Palette draw.Palette
	Size    demo.Size
	Embed   bool
	Still   bool // reduced motion
	// NoSentence and NoButtons leave the narration and the playback to the host page of an embed.
	NoSentence, NoButtons bool
	// Href returns the link to a page, or to a lesson if page is "lesson".
	Href func(page, lesson string) string
	// Onward and OnwardLabel replace the link to the tour for a user who has started the course.
	Onward, OnwardLabel string
	// Share is the page's message that opens the Share dialog.
	Share dom.Msg
	// Send receives the messages for Update.
	Send func(dom.Msg)
}

// on returns a handler that sends a message to the model, and nothing to the page.
func (env Env) on(h dom.Handler) dom.Handler {
	return func(e dom.Event) dom.Msg {
		env.Send(h(e))
		return nil
	}
}

func (env Env) send(msg dom.Msg) dom.Handler { return env.on(dom.Send(msg)) }

// Screen puts the heading above a figure.
func Screen(env Env, figure *dom.Node) *dom.Node {
	t := env.Text
	label := dom.Span().Body(dom.Markup(cmp.Or(env.OnwardLabel, t("front.start")))...)
	onward := dom.A().DataSet("act", "continue").Href(cmp.Or(env.Onward, env.Href("tour", ""))).Body(label, chevron())
	post := button("post", t("front.post")).Aria("haspopup", "dialog").OnClick(dom.Send(env.Share))
	screen := dom.Div().Class("front-screen")
	if env.Embed {
		return screen.Class("embedded").Body(dom.H1().Class("sr").Text(t("front.title")), figure)
	}
	lead := "front.running"
	if env.Still {
		lead = "front.still"
	}
	head := dom.Div().Class("front-head").Body(
		dom.H1().Text(t("front.title")),
		dom.P().Text(t(lead)+t("play.between")+t("front.hint.parts")),
		dom.Div().Class("front-actions").Body(onward, post),
	)
	return screen.Body(head, figure)
}

func chevron() *dom.Node { return dom.Span().Aria("hidden", true).Text("\u00a0›") }

func button(act, label string) *dom.Node {
	return dom.Button().Type("button").DataSet("act", act).Text(label)
}

// Figure returns the sentence, the graph's elements and the controls. The host paints into the element StageID.
func (m *Model) Figure(env Env) *dom.Node {
	status := ""
	if m.announced != nil {
		status = spoken(*m.announced, env.Text)
	}
	figure := dom.Section().ID("front").Class("front-figure").DataSet("size", env.Size.Name)
	figure.Attr("style", svgwriter.Vars(env.Palette)+"--ratio:"+decimal(env.Size.W/env.Size.H))
	return figure.Body(
		m.sentenceLine(env),
		dom.Div().Class("front-body").Body(m.graph(env), m.sliderRow(env)),
		m.bar(env),
		dom.P().Class("sr").Role("status").Text(status),
	)
}

// longestBeside is the width of the widest token that stands beside the sentence in a narrow view, px. A wider one
// is its first word.
const longestBeside = 72

func (m *Model) sentenceLine(env Env) *dom.Node {
	s, t := m.sentence(), env.Text
	token := dom.Span().Class("front-token").Hidden(s.Key == "")
	if s.Key != "" {
		named := m.demo.Graph().Token(s.Key)
		token.Role("img").Aria("label", s.Key).Title(s.Key).Style("background", svgwriter.Var(named.Ink)).Text(named.Label)
		if isLong := named.Width(diagram.SmallToken) > longestBeside; isLong {
			token.Class("long")
		}
	}
	hold, release := env.send(holdSentence{true}), env.send(holdSentence{false})
	why := dom.A().DataSet("act", "why").Href(env.Href("lesson", s.Lesson)).Body(dom.Text(t("front.why")), chevron())
	why.On("pointerenter", hold).On("pointerleave", release).On("focus", hold).On("blur", release)
	if env.Embed {
		why.Target("_blank").Rel("noopener")
	}
	words := dom.Span().Body(dom.B().Text(t(s.ID, s.Args...)), dom.Text(t("play.between")+t(s.ID+".so", s.Args...)+" "), why)
	return dom.P().Class("front-sentence").Hidden(env.NoSentence).Body(token, words)
}
