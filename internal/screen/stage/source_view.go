package stage

import (
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// sourceSeen is what the panel with client-go's source was last scrolled for.
type sourceSeen struct {
	model  sourcepanel.Model
	height float64
}

// SourceClass returns the page's classes for the panel.
func (sr *Source) SourceClass() string {
	switch panel := sr.SourcePanel(); {
	case panel == nil:
		sr.sourceSeen = sourceSeen{}
		return ""
	case panel.Position > 0:
		return " sourced by-line"
	}
	return " sourced"
}

// SourceView returns the panel, or nil if it is closed.
func (sr *Source) SourceView() *dom.Node {
	panel := sr.SourcePanel()
	if panel == nil {
		return nil
	}
	sr.Shell.Later(func() { sr.showSourceLine(panel) })
	return panel.View(sr.Lang())
}

// SourceSection returns the panel with the button that opens it, for a page that has no tab for it.
func (sr *Source) SourceSection() *dom.Node {
	view := sr.SourceView()
	toggle := dom.Div().Class("tools").Body(sourcepanel.ToggleButton(sr.Lang(), view != nil))
	return dom.Section().Class("source-section").Hidden(sr.Head() == nil).Body(toggle, view)
}

// showSourceLine scrolls to the highlighted line once, and only if it is near an edge or out of view.
func (sr *Source) showSourceLine(panel *sourcepanel.Model) {
	const marginPx = 40
	lines := browser.Element(sourcepanel.LinesID)
	if !lines.Truthy() {
		return
	}
	was := sr.sourceSeen
	height := lines.Get("clientHeight").Float()
	sr.sourceSeen = sourceSeen{*panel, height}
	row := lines.Call("querySelector", ".current")
	if sr.sourceSeen == was || !row.Truthy() {
		return
	}
	if panel.Position == 0 {
		lines.Set("scrollTop", 0)
	}
	top, rowHeight := row.Get("offsetTop").Float(), row.Get("offsetHeight").Float()
	if above := top - lines.Get("scrollTop").Float(); above < marginPx || above+rowHeight > height-marginPx {
		lines.Set("scrollTop", top-max(0, height-rowHeight)/2) // a row that is taller than the pane shows its start
	}
	isAskedFor := was.model.Step == nil && (sr.Hash.Func != "" || sr.IsStreaming())
	if panel.Position > 0 || isAskedFor {
		sr.revealSource(lines)
	}
}

// revealSource scrolls a page that has the listing below the diagram, so that both are in view if they fit.
func (sr *Source) revealSource(lines app.Value) {
	const enoughPx = 260 // of the listing
	edge := func(el app.Value, side string) float64 { return el.Call("getBoundingClientRect").Get(side).Float() }
	controlsPx := 80.0
	switch {
	case sr.Sideways() && sr.Hash.Line != "":
		browser.Window().Call("scrollTo", 0, 0) // the listing moves beside the diagram
		return
	case sr.Stacked():
		controlsPx = 130
	case sr.Layout() != "phone":
		return
	}
	hiddenPx := min(edge(lines, "bottom"), edge(lines, "top")+enoughPx) + controlsPx - sr.Window.H
	if stageTop := edge(browser.Element(ID), "top"); hiddenPx > 1 || stageTop < -1 {
		browser.Window().Call("scrollBy", 0, max(stageTop, hiddenPx))
	}
}
