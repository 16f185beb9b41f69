package page

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// view returns the whole page. The children of the root and of the player keep their places, so that the stage
// stays the same element.
func (p *Page) view() *dom.Node {
	r := p.Router
	p.live.beginRender()
	var v screen.View
	p.later(func() { p.updateTitle(v.Title) })
	p.later(p.rewindSide)
	p.later(p.transfers.route)
	p.later(p.syncGraphs)
	v = r.Current().View()
	p.onlyActions = v.OnlyActions
	p.later(p.overlay.refreshMarks)
	p.later(p.live.placeLiveOverlay)
	return dom.Div().Class(p.classes(v.Class)).DataSet("page", p.Hash.Page).Body(
		p.inFront(r.SkipLink),
		p.inFront(func() *dom.Node { return r.Header(v.Where) }),
		r.NoticeBar(),
		r.ClassBar(v),
		dom.Main().Class(strings.TrimSpace("home "+v.BodyClass)).Hidden(p.Hash.Stage() || p.transfers.behind()).Body(v.Body...),
		p.aroundStage(v),
		dom.Div().ID(cardID).Class("card"),
		dom.Div().Class("sr").Aria("live", "polite").Role("status").Text(p.Mode().Heard()),
		r.Inspector.Explanation(),
		r.Inspector.Meaning(),
		p.inFront(r.HelpDialog),
		p.inFront(r.Projector),
		r.Search.LookupDialog(),
		p.inFront(r.Share.View),
		r.Explorer.OrdersDialog(),
		r.Class.ClassScreen().CodeDialog(),
	)
}

// aroundStage returns the stage with a screen's parts around it.
func (p *Page) aroundStage(v screen.View) *dom.Node {
	if v.Transport == nil {
		v.Transport = p.Transport.View(stage.Bar{})
	}
	ov := &p.overlay
	return dom.Main().ID("player").Class("player").Hidden(!p.Hash.Stage()).Body(
		cmp.Or(v.Head, dom.Div().Class("head")),
		dom.Div().Class("over").Body(cmp.Or(v.Actions, dom.Div().Class("overlay")), ov.zoneButtons(), ov.tokens(), valueButtons(), p.Canvas.TextAlternative(), v.Overlay),
		dom.Div().ID(stage.ID).Class("stage").Style("--ratio", p.stageRatio()).Aria("hidden", true).
			On("pointermove", ov.hover).On("pointerleave", ov.unhover).OnClick(ov.click).
			On("pointerdown", ov.touchDown).On("pointerup", ov.touchUp).On("pointercancel", ov.touchCancel).On("contextmenu", ov.noMenu),
		cmp.Or(v.Question, dom.Div().Class("ask").Hidden(true)),
		dom.Aside().Class("side").Aria("label", p.T("page.side")).Body(v.Side...),
		dom.Div().Class("transport").Body(v.Transport...),
	)
}

// classes returns the classes of the root element, with those of the screen.
func (p *Page) classes(ofScreen string) string {
	class := "app " + p.Layout()
	playing := p.Hash.Stage()
	switch {
	case p.Stacked():
		class += " stacked"
	case playing && p.Layout() == "wide":
		class += " fixed"
	}
	if p.Sideways() {
		class += " sideways"
	}
	class += p.attendeeClasses()
	if p.transfers.behind() {
		class += " behind"
	}
	if p.IsQuiet() {
		class += " figure"
	}
	if p.Tidy() {
		class += " tidy"
	}
	if p.Narrow() {
		class += " narrow"
	}
	if p.Code.WideCode() {
		class += " wide-code"
	}
	if p.Code.WideCode() && p.Plan() == pipeline.All {
		class += " whole"
	}
	if p.Layout() == "embed" && (p.Code.HasCode() || p.Source.SourcePanel() != nil) {
		class += " coded"
	}
	class += p.Comparison.CompareClass() + p.Loop.LoopClass() + p.Source.SourceClass() + ofScreen
	if tone := p.Canvas.Tone(); playing && tone != draw.None {
		class += " tone-" + tone.String() // the caption takes the subject's colour
	}
	if f := p.Hash.Frame; playing {
		if f.Controls != "" {
			class += " controls-" + f.Controls
		}
		if f.Narrate != "" {
			class += " narrate-" + f.Narrate
		}
	}
	switch {
	case p.Hash.Present && playing:
		class += " present"
	case p.IsSlide():
		class += " slide"
	case p.InRoom():
		class += " room"
	}
	return class
}

// inFront returns a part that the diagnosis program also has, or a placeholder while that shows the page.
func (p *Page) inFront(part func() *dom.Node) *dom.Node {
	if p.transfers.behind() {
		return dom.Span().Hidden(true)
	}
	return part()
}

// rewindSide scrolls the side column to its top when it shows another lesson, exercise or page.
func (p *Page) rewindSide() {
	shown := p.Hash.Page + " " + p.Hash.Lesson + " " + p.Hash.Exercise
	if shown == p.sideOf {
		return
	}
	p.sideOf = shown
	panes := browser.Window().Get("document").Call("querySelectorAll", ".side, .side > .rest")
	for i := range panes.Length() {
		panes.Index(i).Set("scrollTop", 0)
	}
}

// updateTitle sets the document's title if it has changed.
func (p *Page) updateTitle(name string) {
	title := text.Visible(text.Plain(cmp.Or(name, p.T("front.title")))) + " – Informerscope"
	if title != p.lastTitle {
		p.lastTitle = title
		browser.Window().Get("document").Set("title", title)
	}
}
