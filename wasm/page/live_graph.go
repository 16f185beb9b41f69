package page

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/browser"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/player"
)

// svgFrameEvery is the pause between two frames without WebGL.
const svgFrameEvery = 70 * time.Millisecond

// liveGraph paints the Live view's graph on the stage. It requests frames only while the graph moves and is visible.
type liveGraph struct {
	page      *Page
	onFrame   app.Func
	requested bool // the browser will call onFrame
	offScreen bool
	look      graphLook         // of the last frame; zero if the stage shows something else
	passing   []diagram.Passing // a copy of the last frame's
}

// graphLook is what decides the picture, besides the frame.
type graphLook struct {
	boxW, boxH float64
	palette    draw.Palette
}

// show follows a change of the model or the window. If frames are running, the next one shows the model.
func (g *liveGraph) show(p *Page) {
	if g.page == nil {
		g.start(p)
	}
	canWait := g.requested || !g.isVisible()
	if !canWait || g.look != g.currentLook() {
		g.paint()
	}
	p.later(p.overlay.placeTokens)
}

// leave notes that the stage shows another picture.
func (g *liveGraph) leave() { g.look = graphLook{} }

func (g *liveGraph) start(p *Page) {
	g.page = p
	g.onFrame = app.FuncOf(func(app.Value, []app.Value) any {
		g.requested = false
		p.loop.Dispatch(g.next)
		return nil
	})
	if app.InBrowser {
		observer := browser.Window().Get("IntersectionObserver").New(app.FuncOf(func(_ app.Value, args []app.Value) any {
			g.offScreen = !args[0].Index(args[0].Length() - 1).Get("isIntersecting").Bool()
			g.wake()
			return nil
		}))
		p.later(func() { observer.Call("observe", browser.Element(stage.ID)) }) // the first link opens before the stage exists
	}
}

// wake shows what has happened while the stage was out of sight.
func (g *liveGraph) wake() {
	if g.page != nil {
		g.page.loop.Dispatch(g.next)
	}
}

func (g *liveGraph) isVisible() bool { return !g.offScreen && !g.page.Window.Hidden }

func (g *liveGraph) currentLook() graphLook {
	return graphLook{g.page.Window.BoxW, g.page.Window.BoxH, g.page.Palette()}
}

// next paints the next frame. The buttons over the graph follow with each tick, and after the last frame.
func (g *liveGraph) next() (render bool) {
	p := g.page
	if !p.router.Canvas.ShowsGraph() || !g.isVisible() {
		return false
	}
	g.paint()
	if !g.requested {
		p.later(p.overlay.placeTokens)
	} else if p.overlay.marks.key != "" {
		p.overlay.drawRings()
		id := "key:" + p.overlay.marks.key
		hasTooltip := id == p.overlay.pointer.id && p.Card != ""
		if hasTooltip && p.Card != p.Cards([]string{id})[0] {
			p.take(player.Hover{ID: id})
		}
	}
	return false
}

func (g *liveGraph) paint() {
	p := g.page
	p.take(player.Forward{Msg: live.Animate{Sparse: p.stage.painter == nil}})
	look := g.currentLook()
	w, h := live.GraphSize(look.boxW, look.boxH, p.Unit())
	f := p.LiveScreen().Frame(w, h)
	isSame := look == g.look && f.RestsLike(p.stage.layers) && slices.EqualFunc(f.Passing, g.passing, isSameToken)
	if !isSame {
		g.look, g.passing = look, append(g.passing[:0], f.Passing...)
		p.stage.showFrame(f, look.palette, w, h, "")
	}
	if g.isVisible() && p.LiveScreen().NeedsFrames() {
		g.request()
	}
}

func isSameToken(a, b diagram.Passing) bool {
	return a.DX == b.DX && a.DY == b.DY && &a.Shapes[0] == &b.Shapes[0]
}

func (g *liveGraph) request() {
	switch {
	case g.requested:
	case g.page.stage.painter == nil:
		browser.Window().Call("setTimeout", g.onFrame, svgFrameEvery.Milliseconds())
	default:
		browser.Window().Call("requestAnimationFrame", g.onFrame)
	}
	g.requested = true
}

// hitInGraph is like draw.Hit, but every token and dot stands for its key, and the delay heap opens its list.
func hitInGraph(shapes []draw.Shape, x, y float64) string {
	id := draw.Hit(shapes, x, y)
	if strings.HasPrefix(id, flow.MorePrefix) {
		return id
	}
	if key := keymark.At(shapes, x, y, ""); key != "" {
		return "key:" + key
	}
	if id == "zone:"+pipeline.HeapPart {
		return flow.MorePrefix + pipeline.HeapPart
	}
	return ""
}
