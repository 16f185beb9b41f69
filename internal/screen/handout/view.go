package handout

import (
	"cmp"
	"fmt"
	"image/color"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/scenarios"
)

// ink is the palette of a figure in every theme.
var ink = draw.TwoColours(color.RGBA{A: 255}, color.RGBA{255, 255, 255, 255})

// View implements [screen.Screen]. web/app/handout.css has the styles.
func (p *Page) View() screen.View {
	view := screen.View{Title: p.T("handout.title"), BodyClass: "handout"}
	s := p.sheet
	if s == nil {
		view.Body = []*dom.Node{
			dom.H1().Text(view.Title),
			dom.P().Class("lead").Hidden(p.Files.Missing()).Text(p.T("handout.none")),
			dom.Div().Class("bar").Body(p.ButtonLink("teach", p.T("handout.plans"), route.Hash{Page: "teach"})),
		}
		return view
	}

	// The progress is printed too, so that a sheet that was printed too early says so.
	status := dom.P().Class("progress").Role("status").Text(p.CountOf("handout.drawing", s.drawn, len(s.parts)))
	if s.isDrawn() {
		status = dom.P().Class("hint").Role("status").Text(p.T("handout.ready"))
	}
	bar := dom.Div().Class("bar").Body(screen.Press("print", p.T("page.print"), quiz.Print{}).Disabled(!s.isDrawn()), p.backLink())

	paper := dom.Div().Class("sheet").Body(dom.Header().Body(dom.H1().Text(s.title), dom.Span().Class("name").Text(p.T("result.name"))))
	for _, pt := range s.parts[:s.drawn] {
		paper.Append(dom.Lazy(dom.Part{Name: "stop", Key: [2]int{p.made, pt.number}, Render: func() *dom.Node { return s.partView(pt) }}))
	}
	if s.isDrawn() {
		paper.Append(s.answers()...)
	}
	view.Title = s.title // browsers print it at the top of each page
	view.Body = []*dom.Node{bar, status, paper}
	return view
}

func (p *Page) backLink() *dom.Node {
	h := &p.Hash
	if h.File {
		return p.ButtonLink("teach", p.T("handout.lesson"), route.Hash{Page: "lesson", File: true, Lesson: h.Lesson, Src: h.Src, Packed: h.Packed, Prose: h.Prose})
	}
	return p.ButtonLink("teach", p.T("handout.back"), route.Hash{Page: "teach", Of: h.Of, Lesson: h.Lesson})
}

// partView returns a part as blocks, each of which stays on one page. The first has the heading.
func (s *sheet) partView(pt *part) *dom.Node {
	var blocks []*dom.Node
	for _, q := range pt.questions {
		blocks = append(blocks, s.questionView(q))
	}
	if len(blocks) == 0 {
		blocks = append(blocks, s.withoutQuestions(pt))
	}
	first := dom.Div().Class("together").Body(dom.H2().Text(s.titleOf(pt, pt.heading)), blocks[0])
	return dom.Section().Class("part").Body(first).Append(blocks[1:]...)
}

// titleOf returns a name after the part's number, which is its place in the plan.
func (s *sheet) titleOf(pt *part, name string) string {
	switch {
	case name == "":
		return s.numbered("handout.part", pt.number)
	case len(s.parts) == 1:
		return name
	}
	return strconv.Itoa(pt.number) + ". " + name
}

func (s *sheet) questionView(q *question) *dom.Node {
	options := dom.Ol().Class("options")
	texts := q.Lesson.Options(s.lang, q.Gate.ID)
	for _, option := range q.Gate.Order() {
		options.Append(dom.Li().Body(dom.Markup(texts[option])...))
	}
	asked := dom.P().Class("asked").Body(dom.B().Text(s.numbered("handout.question", q.number)), dom.Text(" "))
	asked.Append(dom.Markup(q.Lesson.Text(s.lang, q.Gate.ID))...)
	caption := dom.P().Class("caption").Hidden(q.caption == "").Body(dom.Markup(q.caption)...)
	block := s.block(fmt.Sprint("q", q.number), q.figures, caption, asked, options).DataSet("question", strconv.Itoa(q.number))
	if q.startsPage {
		block.Class("new-page")
	}
	return block
}

func (s *sheet) withoutQuestions(pt *part) *dom.Node {
	id := fmt.Sprint("part", pt.number)
	switch l := pt.Lesson(); {
	case l != nil && l.Exercise() != nil:
		return s.exerciseView(id, pt, l.Exercise())
	case pt.isRepeated:
		return dom.P().Text(s.say("handout.repeated"))
	case len(pt.figures) > 0:
		return s.block(id, pt.figures)
	case pt.IsQuiz():
		return dom.P().Text(s.say("handout.quiz"))
	}
	return dom.P().Text(s.say("handout.screen"))
}

func (s *sheet) exerciseView(id string, pt *part, x *scenarios.Exercise) *dom.Node {
	goal := dom.P().Class("asked").Body(dom.Markup(x.Text(s.lang, "goal"))...)
	if x.Program() != nil {
		return dom.Div().Class("block").Body(dom.Pre().Text(x.Starter()), dom.Div().Class("words").Body(goal))
	}
	calls := dom.P().Hidden(len(x.Allow) == 0).Body(dom.Text(s.say("handout.calls")+" "), dom.Code().Text(strings.Join(x.Allow, ", ")))
	return s.block(id, pt.figures, goal, calls)
}

// block returns figures with the text that belongs to them. id keeps the ids inside the figures apart.
func (s *sheet) block(id string, pictures []picture, words ...*dom.Node) *dom.Node {
	out := dom.Div().Class("block")
	for i, pic := range pictures {
		options := svgwriter.Options{W: pic.w, H: pic.h, Margin: edge, Prefix: fmt.Sprint("handout-", id, "-", i)}
		drawing := dom.Div().Role("img").Aria("label", cmp.Or(pic.alt, s.say("handout.figure"))).Body(browser.Picture(options, pic.shapes, ink))
		shown := dom.Figure().Set("style", fmt.Sprintf("width:%.2fpx", (pic.w+2*edge)*pic.scale()))
		if pic.side != "" {
			shown.Append(dom.Elem("figcaption").Text(s.sideName(pic.side)))
		}
		shown.Append(drawing)
		if pic.isPartial {
			shown.Append(dom.Small().Text(s.say("handout.partial")))
		}
		out.Append(shown)
	}
	if len(pictures) > 1 || len(pictures) == 1 && pictures[0].w > narrow.w {
		out.Class("stacked")
	}
	if len(words) > 0 {
		out.Append(dom.Div().Class("words").Body(words...))
	}
	return out
}

// sideName names an engine by its client-go versions, and a queue by its library.
func (s *sheet) sideName(side string) string {
	if slices.Contains(sim.Queues(), side) {
		return s.say("compare.queue." + side)
	}
	return s.say("compare.version." + side)
}
