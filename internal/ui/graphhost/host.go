// Package graphhost runs a graph in continuous time in a browser. It requests frames only while the graph moves and
// is visible, and never renders the rest of the page.
package graphhost

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/app"
	"github.com/informerscope/informerscope/wasm/draw"
)

// Painter paints frames with WebGL.
type Painter interface {
	ShowFrame(f diagram.Frame, pal draw.Palette, scale, dx, dy float64)
	// Painted calls back when the last frame is on the screen.
	Painted(func())
}

// Size is a width and a height in px.
type Size struct{ W, H float64 }

// Graph is a moving picture.
type Graph interface {
	// Frame returns the picture for a stage, and the picture's own size. The host scales it to the stage's width.
	Frame(stage Size) (diagram.Frame, Size)
	NeedsFrames() bool
	// Tick lets time pass before a frame.
	Tick(elapsed time.Duration)
}

// Preview is a recording that covers the stage until the first frame is on the screen.
type Preview interface {
	IsShown() bool
	// Follow gives the graph the preview's time.
	Follow()
	// Replace ends the preview.
	Replace()
}

// Page is what the page around the graph decides.
type Page struct {
	Graph   Graph // nil on a page without one
	StageID string
	Preview Preview // can be nil
	OnInput func()  // if set, it is called whenever the user shows that they are still there

	Palette draw.Palette
	Painter Painter // nil without WebGL
	Unseen  bool    // the tab is hidden, or a dialog covers the graph
	// Borrow moves the painter's canvas into an element, and Return moves it back.
	Borrow func(id string)
	Return func()
}

// svgInterval is the shortest time between two frames in SVG.
const svgInterval = 45 * time.Millisecond

// Host connects a graph to the document. The zero Host is ready for use.
type Host struct {
	page Page

	stage    app.Value // nil on a page without a graph
	size     Size      // of the stage
	inView   bool
	cleanups []func() // end the observers of the stage
	svg      layeredSVG
	painted  bool // the first frame is on the screen

	onFrame   app.Func
	requested bool
	lastFrame time.Duration // 0 after a stop
}

// Sync starts, updates or stops the graph. Call it after each render of the page.
func (h *Host) Sync(p Page) {
	if h.stage != nil && !h.stage.Get("isConnected").Bool() {
		h.detach()
	}
	h.page = p
	if p.Graph == nil {
		return
	}
	if h.stage == nil {
		h.attach()
	}
	h.Show()
}

// Show brings the picture up to date, and resumes the frames if they are needed.
func (h *Host) Show() {
	h.paint()
	h.request()
}

func (h *Host) runs() bool {
	isSeen := h.stage != nil && h.inView && !h.page.Unseen
	return isSeen && h.page.Graph.NeedsFrames()
}

func (h *Host) request() {
	if !h.runs() {
		h.lastFrame = 0
		return
	}
	if h.onFrame == nil {
		h.onFrame = app.FuncOf(func(app.Value, []app.Value) any {
			h.requested = false
			h.frame(Duration(app.Window().Get("performance").Call("now")))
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
	if h.painted || h.page.Preview == nil {
		h.page.Graph.Tick(elapsed)
	} else {
		h.page.Preview.Follow()
	}
	h.paint()
}

func (h *Host) paint() {
	p := &h.page
	f, size := p.Graph.Frame(h.size)
	if p.Painter != nil && h.size.W > 0 {
		p.Painter.ShowFrame(f, p.Palette, h.size.W/size.W, 0, 0)
	}
	// The painter's first frame takes a while, because it compiles shaders.
	isBlank := !h.painted && (p.Preview == nil || !p.Preview.IsShown())
	if p.Painter == nil || isBlank {
		h.svg.show(h.stage, f, sheet{size, p.Palette, p.StageID})
	} else {
		h.svg.clear()
	}
}

// Duration converts a JavaScript number of milliseconds.
func Duration(ms app.Value) time.Duration {
	return time.Duration(ms.Float() * float64(time.Millisecond))
}
