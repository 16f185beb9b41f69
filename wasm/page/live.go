package page

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/player"
	"github.com/informerscope/informerscope/wasm/scene"
)

// This file puts the elements of the Live view in the page.

func (p *Page) isLive() bool { return p.Hash.Page == "live" && p.Live != nil }

// liveClass says whether the side column is shown.
func (p *Page) liveClass() string {
	if p.isLive() && !p.LiveScreen().DetailsOpen() && player.SourcePanel(p.Player) == nil {
		return " no-details"
	}
	return ""
}

// liveHead returns the filters, the headline and the buttons beside it. A phone has its filters below the diagram.
func (p *Page) liveHead() *dom.Node {
	scope := p.livePart("scope", func() any { _, rest, _ := p.Headline(); return rest }, func() *dom.Node {
		kick, rest, _ := p.Headline()
		return dom.Div().Class("titled").Body(dom.B().Text(kick), dom.Text(" "), dom.Span().Body(dom.Markup(rest)...))
	})
	headline := p.livePart("headline", func() any { _, _, line := p.Headline(); return line }, func() *dom.Node {
		_, _, line := p.Headline()
		return p.caption(line).TabIndex(0) // it has a fixed height, and scrolls
	})
	bar := dom.Div().Class("kick").Body(scope, p.changesTab())
	if p.Layout() == "wide" {
		bar.Body(p.LiveScreen().Filters(), scope, p.LiveScreen().DetailsButton(), p.changesTab())
	}
	source := sourcepanel.ToggleButton(p.Lang(), player.SourcePanel(p.Player) != nil)
	return dom.Div().Class("head live-head").Body(p.LiveScreen().Insecure(), bar, headline, p.LiveScreen().Actions(p.hasLiveSlots(), source), p.LiveScreen().Acted())
}

// hasLiveSlots reports whether the list of changes and the settings stand in the diagram.
func (p *Page) hasLiveSlots() bool {
	if !p.isLive() || p.Layout() != "wide" {
		return false
	}
	return !p.showsGraph() || live.HasSlots(live.GraphSize(p.Window.BoxW, p.Window.BoxH, 1))
}

// liveOverlay returns the controls that stand in the boxes of a wide diagram.
func (p *Page) liveOverlay() *dom.Node {
	if !p.hasLiveSlots() {
		return nil
	}
	p.live.placed = [2]string{}
	p.later(p.placeLiveOverlay)
	return dom.Div().Class("live-over").Body(p.LiveScreen().Changes(p.livePart), p.LiveScreen().Settings())
}

// liveSide returns the side column.
func (p *Page) liveSide() []*dom.Node {
	l, rest := p.LiveScreen(), dom.Div().Class("rest")
	if !p.hasLiveSlots() && p.Layout() != "embed" {
		below := dom.Div().Class("live-below").Body(l.Changes(p.livePart), l.Settings())
		if p.Layout() == "phone" {
			below.Append(l.Filters(), dom.Div().Class("tools").Body(l.DetailsButton()))
		}
		rest.Append(below)
	}
	if p.LiveScreen().DetailsOpen() {
		rest.Append(p.details()...)
	}
	source := sourceView(p)
	return []*dom.Node{dom.Section().Class("source-section").Hidden(source == nil).Body(source), rest}
}

// liveSections returns the Live view's own sections of the side column.
func (p *Page) liveSections() []*dom.Node {
	if p.Live == nil {
		return nil
	}
	views := dom.Section().Body(dom.Div().Class("tools").Role("group").Aria("label", p.T("play.view")).Body(p.viewButtons(scene.All, scene.Workqueue, scene.Store)...))
	return append([]*dom.Node{views}, p.LiveScreen().Details(p.livePart)...)
}

// liveObject is the part of the inspector that shows the object from the server.
func (p *Page) liveObject() *dom.Node {
	if p.Live == nil {
		return nil
	}
	return p.LiveScreen().Inspected()
}

// placeLiveOverlay moves the overlay's controls to their slots in the diagram, and hides those that have none.
func (p *Page) placeLiveOverlay() {
	if !p.hasLiveSlots() {
		return
	}
	for i, slot := range [...]struct{ shape, element string }{{pipeline.ChangesSlot, live.ChangesID}, {pipeline.SettingsSlot, live.SettingsID}} {
		style := "display:none"
		if at := slices.IndexFunc(p.stage.shapes, func(s draw.Shape) bool { return s.ID == flow.SlotPrefix+slot.shape }); at >= 0 {
			style = p.styleOver(p.stage.shapes[at])
		}
		if style == p.live.placed[i] {
			continue
		}
		if el := element(slot.element); el.Truthy() {
			el.Get("style").Set("cssText", style)
			p.live.placed[i] = style
		}
	}
}

// styleOver returns the style of an element that covers a rectangle of the diagram.
func (p *Page) styleOver(r draw.Shape) string {
	scale, dx, dy := p.stage.Fit()
	return "left:" + px(dx+r.X*scale) + ";top:" + px(dy+r.Y*scale) + ";width:" + px(r.W*scale) + ";height:" + px(r.H*scale) +
		";--scale:" + strconv.FormatFloat(scale, 'f', 2, 64)
}
