package page

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
	"github.com/informerscope/informerscope/internal/ui/keymark"
)

// liveGraph paints the Live view's graph on the stage. It implements [graphhost.Guest].
type liveGraph struct {
	page    *Page
	look    graphLook         // of the last frame; zero if the stage shows something else
	passing []diagram.Passing // a copy of the last frame's
}

// graphLook is what decides the picture, besides the frame.
type graphLook struct {
	boxW, boxH float64
	palette    draw.Palette
}

// show follows a change of the model or the window. If frames are running, the next one shows the model.
func (g *liveGraph) show(p *Page) {
	g.page = p
	if g.look == (graphLook{}) {
		p.later(p.syncGraphs)
	}
	canWait := p.graphs.IsRunning() || p.graphs.IsHidden()
	if !canWait || g.look != g.currentLook() {
		g.paint()
	}
	p.later(p.overlay.placeTokens)
}

// leave notes that the stage shows another picture.
func (g *liveGraph) leave() { g.look = graphLook{} }

// offer gives the host the graph, if the stage shows it.
func (g *liveGraph) offer(to *graphhost.Page) {
	if g.page != nil && g.page.Canvas.ShowsGraph() {
		to.Guest, to.StageID, to.Unseen = g, stage.ID, g.page.Window.Hidden
	}
}

// NeedsFrames reports whether the graph is shown and moves.
func (g *liveGraph) NeedsFrames() bool {
	return g.page.Canvas.ShowsGraph() && g.page.Live.Model.NeedsFrames()
}

// Repaint paints the next frame on the page's loop.
func (g *liveGraph) Repaint() { g.page.loop.Dispatch(g.next) }

func (g *liveGraph) currentLook() graphLook {
	return graphLook{g.page.Window.BoxW, g.page.Window.BoxH, g.page.Palette()}
}

// next paints the next frame. The buttons over the graph follow with each tick, and after the last frame.
func (g *liveGraph) next() (render bool) {
	p := g.page
	if !p.Canvas.ShowsGraph() {
		return false
	}
	g.paint()
	if !g.NeedsFrames() {
		p.later(p.overlay.placeTokens)
	} else if p.overlay.marks.key != "" {
		p.overlay.drawRings()
		id := "key:" + p.overlay.marks.key
		hasTooltip := id == p.overlay.pointer.id && p.Inspector.Card != ""
		if hasTooltip && p.Inspector.Card != p.Inspector.Cards([]string{id})[0] {
			p.take(stage.Hover{ID: id})
		}
	}
	return false
}

func (g *liveGraph) paint() {
	p := g.page
	p.take(live.Animate{Sparse: p.stage.painter == nil})
	look := g.currentLook()
	w, h := live.GraphSize(look.boxW, look.boxH, p.Unit())
	f := p.Live.Model.Frame(w, h)
	isSame := look == g.look && f.RestsLike(p.stage.layers) && slices.EqualFunc(f.Passing, g.passing, isSameToken)
	if !isSame {
		g.look, g.passing = look, append(g.passing[:0], f.Passing...)
		p.stage.showFrame(f, look.palette, w, h, "")
	}
	p.graphs.Resume()
}

func isSameToken(a, b diagram.Passing) bool {
	return a.DX == b.DX && a.DY == b.DY && &a.Shapes[0] == &b.Shapes[0]
}

// hitInGraph is like draw.Hit, but every token and dot stands for its key, a row selects its workload, and the
// delay heap opens its list.
func hitInGraph(shapes []draw.Shape, x, y float64) string {
	id := draw.Hit(shapes, x, y)
	if strings.HasPrefix(id, flow.MorePrefix) {
		return id
	}
	if key := keymark.At(shapes, x, y, ""); key != "" {
		return "key:" + key
	}
	if isRowLink(id) {
		return id
	}
	if id == "zone:"+pipeline.HeapPart {
		return flow.MorePrefix + pipeline.HeapPart
	}
	return ""
}

func isRowLink(id string) bool { return strings.HasPrefix(id, flow.RowPrefix) || id == flow.FoldID }

// clearUnconnectedLive empties the stage while Live has nothing to show. The last lesson's diagram would pass for
// the cluster.
func (p *Page) clearUnconnectedLive() {
	if p.Live.Model == nil || len(p.stage.shapes) == 0 || p.Canvas.Shown() != nil {
		return
	}
	p.live.graph.leave()
	p.stage.Show([]draw.Shape{}, p.Palette(), p.stage.w, p.stage.h, "")
	p.later(p.overlay.placeTokens)
}
