package page

import (
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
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
	isAskedFor := was.model.Step == nil && (p.Hash.Func != "" || p.isLive())
	if panel.Position > 0 || isAskedFor {
		revealSource(p, lines)
	}
}

// revealSource scrolls a page that has the listing below the diagram, so that both are in view if they fit.
func revealSource(p *Page, lines app.Value) {
	const enoughPx = 260 // of the listing
	edge := func(el app.Value, side string) float64 { return el.Call("getBoundingClientRect").Get(side).Float() }
	controlsPx := 80.0
	switch {
	case p.Sideways() && p.Hash.Line != "":
		window().Call("scrollTo", 0, 0) // the listing moves beside the diagram
		return
	case p.Stacked():
		controlsPx = 130
	case p.Layout() != "phone":
		return
	}
	hiddenPx := min(edge(lines, "bottom"), edge(lines, "top")+enoughPx) + controlsPx - p.Window.H
	if stageTop := edge(element(stageID), "top"); hiddenPx > 1 || stageTop < -1 {
		window().Call("scrollBy", 0, max(stageTop, hiddenPx))
	}
}
