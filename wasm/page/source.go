package page

import (
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/sourcepanel"
	"github.com/informerscope/informerscope/wasm/player"
)

// sourceSeen is what the panel with client-go's source was last scrolled for.
type sourceSeen struct {
	model  sourcepanel.Model
	height float64
}

// sourceClass returns the page's classes for the panel.
func sourceClass(p *Page) string {
	switch panel := player.SourcePanel(p.Player); {
	case panel == nil:
		p.sourceSeen = sourceSeen{}
		return ""
	case panel.Position > 0:
		return " sourced by-line"
	}
	return " sourced"
}

// sourceView returns the panel, or nil if it is closed.
func sourceView(p *Page) *dom.Node {
	panel := player.SourcePanel(p.Player)
	if panel == nil {
		return nil
	}
	p.later(func() { showSourceLine(p, panel) })
	return panel.View(p.Lang())
}

// sourceSection returns the panel with the button that opens it, for a page that has no tab for it.
func sourceSection(p *Page) *dom.Node {
	view := sourceView(p)
	toggle := dom.Div().Class("tools").Body(sourcepanel.ToggleButton(p.Lang(), view != nil))
	return dom.Section().Class("source-section").Hidden(p.Head == nil).Body(toggle, view)
}

// showSourceLine scrolls to the highlighted line once, and only if it is near an edge or out of view.
func showSourceLine(p *Page, panel *sourcepanel.Model) {
	const marginPx = 40
	lines := element(sourcepanel.LinesID)
	if !lines.Truthy() {
		return
	}
	was := p.sourceSeen
	height := lines.Get("clientHeight").Float()
	p.sourceSeen = sourceSeen{*panel, height}
	row := lines.Call("querySelector", ".current")
	if p.sourceSeen == was || !row.Truthy() {
		return
	}
	if panel.Position == 0 {
		lines.Set("scrollTop", 0)
	}
	top, rowHeight := row.Get("offsetTop").Float(), row.Get("offsetHeight").Float()
	if above := top - lines.Get("scrollTop").Float(); above < marginPx || above+rowHeight > height-marginPx {
		lines.Set("scrollTop", top-(height-rowHeight)/2)
	}
	isBelow := p.Layout() == "phone" && !p.Sideways() || p.Stacked()
	if isBelow && was.model.Position == 0 && panel.Position > 0 { // the diagram and the line must both be in view
		element(stageID).Call("scrollIntoView")
	}
}
