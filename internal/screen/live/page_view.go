package live

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// View implements [screen.Screen].
func (p *Page) View() screen.View {
	v := screen.View{Title: p.Title(), Where: p.Model.Where(), Head: p.heading(), Overlay: p.overlay(), Side: p.side()}
	if !p.Model.DetailsOpen() && p.Source.SourcePanel() == nil {
		v.Class = " no-details"
	}
	if p.Model.awaitsInput() {
		v.Class += " asking"
	}
	if p.controls != nil {
		v.Transport = p.controls.Transport()
	}
	return v
}

func (p *Page) changesTab() *dom.Node {
	if !p.Model.Ready {
		return nil
	}
	return p.ChangesTab(route.Hash{Namespace: p.Model.Res.Namespace}, p.Model.Warnings())
}

// heading returns the filters, the headline and the buttons beside it. A phone has its filters below the diagram.
func (p *Page) heading() *dom.Node {
	scope := p.Shell.Part("scope", func() any { return p.scopeLine() }, func() *dom.Node {
		kick, _, _ := p.Mode().Headline()
		return dom.Div().Class("titled").Body(dom.B().Text(kick), dom.Text(" "), dom.Span().Body(dom.Markup(p.scopeLine())...))
	})
	headline := p.Shell.Part("headline", func() any {
		_, _, line := p.Mode().Headline()
		return line
	}, func() *dom.Node {
		_, _, line := p.Mode().Headline()
		return p.Inspector.Headline(line).TabIndex(0) // it has a fixed height, and scrolls
	})
	if p.controls != nil {
		headline = p.controls.Sentence()
	}
	if question := p.Model.namespaceQuestion(); question != nil {
		headline = question
	}
	if question := p.Model.tokenQuestion(); question != nil {
		headline = question
	}
	bar := dom.Div().Class("kick").Body(scope, p.changesTab())
	if p.Layout() == "wide" {
		bar.Body(p.Model.Filters(), scope, p.Model.DetailsButton(), p.changesTab())
	}
	whilePaused := p.clipButton()
	if p.Model.Following() {
		whilePaused = sourcepanel.ToggleButton(p.Lang(), p.Source.SourcePanel() != nil)
	}
	return dom.Div().Class("head live-head").Body(p.Model.Insecure(), p.Model.troubleNotice(), bar, headline, p.Model.actionsWith(p.HasLiveSlots(), whilePaused), p.Model.Acted())
}

// The line beside the menus has this font size, and the window's width less that of the controls, in px.
const scopeLineSize, besideScopeLine = 15, 1000

// scopeLine returns the text beside the menus. It counts each kind of a chain if there is room.
func (p *Page) scopeLine() string {
	l := p.Model
	if l.isAsking() { // nothing has been counted
		return ""
	}
	_, rest, _ := p.Mode().Headline()
	// The total also names the namespace and the selector, which only the wide layout has in fields beside it.
	if p.Layout() != "wide" || l.Following() {
		return rest
	}
	counts := l.countsByKind()
	if counts == "" || draw.TextWidth(counts, scopeLineSize, false, false) > p.Window.W-besideScopeLine {
		return rest
	}
	return counts
}

// HasLiveSlots reports whether the list of changes and the settings are inside the diagram.
func (p *Page) HasLiveSlots() bool {
	if !p.IsStreaming() || p.Layout() != "wide" {
		return false
	}
	return !p.Canvas.ShowsGraph() || HasSlots(GraphSize(p.Window.BoxW, p.Window.BoxH, 1))
}

// overlay returns the controls that are inside the boxes of a wide diagram.
func (p *Page) overlay() *dom.Node {
	if !p.HasLiveSlots() {
		return nil
	}

	return dom.Div().Class("live-over").Body(p.Model.Changes(p.Shell.Part), p.Model.Settings())
}

// side returns the side column.
func (p *Page) side() []*dom.Node {
	l := p.Model
	rest := dom.Div().Class("rest")
	if !p.HasLiveSlots() && p.Layout() != "embed" {
		below := dom.Div().Class("live-below").Body(l.Changes(p.Shell.Part), l.Settings())
		if p.Layout() == "phone" {
			below.Append(l.Filters(), dom.Div().Class("tools").Body(l.DetailsButton()))
		}
		rest.Append(below)
	}
	if p.Model.DetailsOpen() {
		rest.Append(p.Panels.Inspected()).Append(p.sections()...).Append(p.Panels.Details(nil)...)
	}
	source := p.Source.SourceView()
	return []*dom.Node{dom.Section().Class("source-section").Hidden(source == nil).Body(source), rest}
}

// sections returns the Live view's own sections of the side column.
func (p *Page) sections() []*dom.Node {
	views := dom.Section().Body(dom.Div().Class("tools").Role("group").Aria("label", p.T("play.view")).Body(p.Panels.ViewButtons(pipeline.All, pipeline.Workqueue, pipeline.Store)...))
	return append([]*dom.Node{views}, p.Model.Details(p.Shell.Part)...)
}
