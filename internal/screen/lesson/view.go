package lesson

import (
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	if p.Head() == nil {
		return screen.View{} // the notice says why
	}
	bar := stage.Bar{
		Before:    []*dom.Node{p.Turns.View()},
		After:     []*dom.Node{p.QuestionOn("transport"), p.endOn("transport"), p.yourTurn()},
		Next:      p.nextLink(),
		HidesStep: p.leadsOn(),
		Position:  p.Course.Position(),
	}
	return screen.View{
		Title:     p.Title(),
		Where:     p.where(),
		Head:      p.head(),
		Question:  p.QuestionOn("embed"),
		Side:      p.side(),
		Transport: p.Transport.View(bar),
		ClassMenu: p.turnsInClassMenu(),
	}
}

func (p *Page) where() string {
	switch {
	case p.Hash.Embed: // it has no header, for which the next lesson would be parsed
		return ""
	case p.Hash.File:
		return text.Visible(plan.FileName(p.Files.File().Name))
	case !p.Head().Lesson.Ours():
		return p.T("gallery.title")
	}
	return p.Course.OnPath()
}

func (p *Page) head() *dom.Node {
	row := dom.Div().Class("kick").Body(p.Titled(), p.locator(), p.Explorer.OrdersButton())
	if !p.Tidy() {
		row.Append(p.whatIfButton())
	}
	if !p.enginesInAbout() {
		row.Append(p.Comparison.EngineChoice())
	}
	row.Append(p.Comparison.QueueChoice(), p.Sequence.Choice())
	if p.Tidy() {
		row.Append(p.menu())
	}
	return p.HeadWith(row)
}

// HeadWith returns the caption below a row, with the options of the open question if they belong there.
func (p *Page) HeadWith(row *dom.Node) *dom.Node {
	if p.skipsFromTitle() {
		row.Append(p.skipButton())
	}
	head := p.Heading(row)
	if p.QuestionOpen() && p.optionsPlace() == "head" {
		head.Class("asking").Append(p.QuestionOn("head"))
	}
	return head
}

// side returns the side column. An answer's result comes last, so that the tabs and the code keep their places.
func (p *Page) side() []*dom.Node {
	var panels []*dom.Node
	switch {
	case p.HasLoop():
		panels = p.loopSide()
	case p.Tidy():
		panels = p.lessonSide()
	default:
		panels = []*dom.Node{p.Code.CodeOn("wide", "embed"), dom.Div().Class("rest").Body(p.details()...)}
	}
	panels = append(panels, p.loadLinkBelowSide()...)
	return append(panels, p.QuestionOn("wide"), p.endOn("wide"))
}

func (p *Page) loopSide() []*dom.Node {
	panels := p.Loop.SidePanels()
	showsPipeline := panels.Pipeline != ""
	if p.Tidy() {
		panels.About = dom.Div()
		if panels.Tab == loopplay.AboutTab || showsPipeline {
			panels.About = p.about()
		}
	}
	rest := dom.Div().Class("rest").Body(p.Loop.Sections(panels)...).Append(p.Panels.Warnings(), p.unaskedQuestion())
	if showsPipeline {
		rest.Append(panels.About)
	}
	return []*dom.Node{rest}
}

// details returns the state table with the panels around it. Without tabs, it includes the other tabs' contents.
func (p *Page) details() []*dom.Node {
	var orders, code, about *dom.Node
	if !p.Tidy() {
		orders = p.Explorer.OrdersBelow()
		code = p.Code.CodeOn("phone")
	}
	if !p.Tidy() && p.Layout() != "embed" { // an embed never shows the links, for which other lessons are parsed
		about = p.about()
	}
	panels := p.Panels
	violated, kept := panels.Invariants()
	return []*dom.Node{
		violated, panels.Slope(), panels.Metrics(true), panels.Inspected(), panels.Table(), orders,
		panels.Metrics(false), kept, panels.Changed(), panels.Warnings(), code, panels.HeapChoice(), p.unaskedQuestion(), about,
	}
}

// enginesInAbout reports whether the choice of a client-go version is in "About". Many branches are
// about the differences between versions, so they keep it above the caption.
func (p *Page) enginesInAbout() bool { return p.Tidy() && corepath.Position(p.Head().Lesson) > 0 }

// lessonSide returns the side column of a lesson about a single pipeline, with the tabs of a control loop lesson.
func (p *Page) lessonSide() []*dom.Node {
	selected := p.Code.SideTab()
	var tabs []*dom.Node
	for _, tab := range []string{loopplay.CodeTab, loopplay.StateTab, loopplay.AboutTab} {
		tabs = append(tabs, screen.Press(tab, p.T("loop.tab."+tab), stage.ShowSide{Tab: tab}).Aria("pressed", tab == selected))
	}
	code := dom.Section().Hidden(true)
	rest := dom.Div().Class("rest")
	switch selected {
	case loopplay.CodeTab:
		mayShowAnswer := p.QuestionOpen() && p.Code.OwnCode() && p.Hash.Code == "" // a question can be about the sample's code
		if !mayShowAnswer {
			code = p.Code.CodeOn("wide", "phone")
		}
		broken := dom.Section().Hidden(true)
		if len(p.Shown().Broken) > 0 {
			broken = p.Panels.Promises()
		}
		rest.Class("below-code").Body(broken, p.Panels.Metrics(true), p.Panels.Inspected(), p.Panels.Warnings(), p.unaskedQuestion())
	case loopplay.StateTab:
		rest.Body(p.details()...)
	case loopplay.AboutTab:
		rest.Body(p.Panels.Inspected(), p.about())
	}
	bar := dom.Div().Class("tabbar").Body(dom.Div().Role("group").Aria("label", p.T("loop.tabs")).Body(tabs...))
	return []*dom.Node{bar, code, rest}
}

// locator says which boxes of the control loop the diagram opens.
func (p *Page) locator() *dom.Node {
	if p.Plan() == loop.Plan || p.ShowsSequence() {
		return dom.Span().Class("locator").Hidden(true)
	}
	label := p.T("loop.locator." + course.OpenedBoxes(p.Plan()))
	return dom.Span().Class("locator").Body(course.Glyph(p.Plan()).Role("img").Aria("label", label).Title(label), dom.Span().Aria("hidden", true).Text(label))
}

// whatIfButton opens the current step in the playground.
func (p *Page) whatIfButton() *dom.Node {
	return dom.Button().Type("button").Class("whatif").DataSet("act", "whatif").Hidden(p.Hash.Frame.ReadOnly).Title(p.T("fork.whatif.title")).
		Text(p.T("fork.whatif")).OnClick(dom.Send(stage.WhatIf{}))
}

// yourTurn returns "Your turn", which is hidden until the reader can act. It returns nil if the page never offers
// an action, because page.css keeps room beside Step for the element.
func (p *Page) yourTurn() *dom.Node {
	isPlainEmbed := p.Layout() == "embed" && !p.Hash.Present
	if isPlainEmbed || p.Hash.Frame.ReadOnly || p.AttendsOnPhone() || p.Turns.actions() == nil {
		return nil
	}
	box := dom.Section().Class("turn").Aria("label", p.T("turn.title"))
	actions, _ := p.Turns.Turn()
	if actions == nil || p.QuestionOpen() {
		return box.Hidden(true)
	}
	title := dom.B().Text(p.T("turn.title") + " ")
	hint := p.T("turn.offer")
	if p.InTurn() {
		hint = p.T("turn.taken")
	}
	return box.Class("open").Body(dom.P().Body(title, dom.Span().Text(hint)), dom.Div().Class("tools").Body(p.turnButtons()...))
}

// turnButtons returns a button for each action of "Your turn".
func (p *Page) turnButtons() (buttons []*dom.Node) {
	actions, _ := p.Turns.Turn()
	for _, a := range actions {
		buttons = append(buttons, screen.Press("turn-"+a.ID, a.LabelIn(p.Lang()), TakeTurn{ID: a.ID}).Aria("pressed", a.ID == p.Hash.Turn))
	}
	return buttons
}

// turnsInClassMenu returns the actions of "Your turn" on an attendee's phone, and otherwise nil.
func (p *Page) turnsInClassMenu() []*dom.Node {
	if !p.AttendsOnPhone() || p.QuestionOpen() {
		return nil
	}
	return p.turnButtons()
}
