// Package host runs the home page's graph in a browser. It requests frames only while the graph moves and is visible,
// and never renders the rest of the page.
package host

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Painter paints frames with WebGL.
type Painter interface {
	ShowFrame(f diagram.Frame, pal draw.Palette, scale, dx, dy float64)
	// Painted calls back when the last frame is on the screen.
	Painted(func())
}

// Page is what the page around the graph decides.
type Page struct {
	Model   *home.Model // nil on other pages
	Env     home.Env
	Painter Painter // nil without WebGL
	Unseen  bool    // the tab is hidden, or a dialog covers the graph

	// Dispatch runs a function on the page's loop.
	Dispatch func(func() (render bool))
	// Borrow moves the painter's canvas into the element home.StageID, and Return moves it back.
	Borrow, Return func()
}

// svgInterval is the shortest time between two frames in SVG.
const svgInterval = 45 * time.Millisecond

// Host connects a model to the document. The zero Host is ready for use.
type Host struct {
	page    Page
	figure  dom.Mounted
	renders int
	summary home.Summary // of the rendered figure

	stage    app.Value // nil on other pages
	width    float64   // of the stage, in CSS pixels
	inView   bool
	cleanups []func() // end the observers of the stage
	svg      layeredSVG
	painted  bool // the first frame is on the screen

	onFrame   app.Func
	requested bool
	lastFrame time.Duration // 0 after a stop
}

// Figure returns the model's figure as a part that the host can render alone.
func (h *Host) Figure(m *home.Model, env home.Env) *dom.Node {
	env.Send = h.send
	h.renders++
	return dom.Lazy(dom.Part{
		Name: home.PageName,
		Key:  h.renders,
		Render: func() *dom.Node {
			h.summary = m.Summary()
			return m.Figure(env)
		},
		Rendered: func(part dom.Mounted) { h.figure = part },
	})
}

// Sync starts, updates or stops the graph. Call it after each render of the page.
func (h *Host) Sync(p Page) {
	if h.stage != nil && !h.stage.Get("isConnected").Bool() {
		h.detach()
	}
	h.page = p
	if p.Model == nil {
		closePreview()
		return
	}
	switch {
	case p.Env.Still:
		p.Model.SetMotion(running.None)
	case p.Painter == nil:
		p.Model.SetMotion(running.Sparse)
	default:
		p.Model.SetMotion(running.Full)
	}
	if h.stage == nil {
		h.attach()
	}
	h.show()
}

func (h *Host) send(msg dom.Msg) {
	if h.page.Model != nil {
		h.page.Model.Update(msg)
		h.show()
	}
}

// show brings the HTML and the picture up to date, and resumes the frames if they are needed.
func (h *Host) show() {
	h.refresh()
	h.paint()
	h.request()
}

func (h *Host) refresh() {
	h.page.Dispatch(func() bool {
		h.figure.Refresh()
		return false
	})
}

func (h *Host) runs() bool {
	isSeen := h.stage != nil && h.inView && !h.page.Unseen
	return isSeen && h.page.Model.NeedsFrames()
}

func (h *Host) request() {
	if !h.runs() {
		h.lastFrame = 0
		return
	}
	if h.onFrame == nil {
		h.onFrame = app.FuncOf(func(app.Value, []app.Value) any {
			h.requested = false
			h.frame(duration(app.Window().Get("performance").Call("now")))
			h.request()
			return nil
		})
	}
	if !h.requested {
		h.requested = true
		app.Window().Call("requestAnimationFrame", h.onFrame)
	}
}

func (h *Host) frame(now time.Duration) {
	if h.lastFrame == 0 {
		h.lastFrame = now
	}
	elapsed := now - h.lastFrame
	isEarly := h.page.Painter == nil && elapsed < svgInterval
	if !h.runs() || isEarly {
		return
	}
	h.lastFrame = now
	m := h.page.Model
	if h.painted {
		m.Tick(elapsed)
	} else {
		followPreview(m)
	}
	h.paint()
	if m.Summary() != h.summary {
		h.refresh()
	}
}

func (h *Host) paint() {
	p := &h.page
	f := p.Model.Frame(p.Env)
	if p.Painter != nil && h.width > 0 {
		p.Painter.ShowFrame(f, p.Env.Palette, h.width/p.Env.Size.W, 0, 0)
	}
	// The painter's first frame takes a while, because it compiles shaders.
	isBlank := !h.painted && !preview().Truthy()
	if p.Painter == nil || isBlank {
		h.svg.show(h.stage, f, p.Env)
	} else {
		h.svg.clear()
	}
}

func duration(ms app.Value) time.Duration {
	return time.Duration(ms.Float() * float64(time.Millisecond))
}
