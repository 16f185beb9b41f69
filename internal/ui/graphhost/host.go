// Package graphhost runs a graph in continuous time in a browser. It requests frames only while the graph moves and
// is visible, and never renders the rest of the page.
package graphhost

import (
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/app"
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

// Guest is a graph on the stage of the lessons. That stage places and paints it, because its pointer and its
// overlays need the same frame. The host decides when.
type Guest interface {
	NeedsFrames() bool
	// Repaint brings the graph to the present, and paints it.
	Repaint()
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
	Guest   Guest // instead of Graph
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

// The shortest times between two frames in SVG. A guest's stage redraws both layers.
const (
	svgInterval      = 45 * time.Millisecond
	guestSVGInterval = 70 * time.Millisecond
)

// Host connects a graph to the document. The zero Host is ready for use.
type Host struct {
	page Page

	stage    app.Value // nil on a page without a graph
	size     Size      // of the stage, as it is laid out
	zoom     float64   // by which a slide enlarges the stage, or 1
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
	if h.stage != nil && (p.StageID != h.page.StageID || !h.stage.Get("isConnected").Bool()) {
		h.detach()
	}
	h.page = p
	if p.Graph == nil && p.Guest == nil {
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
	h.Resume()
}

// IsHidden reports whether a graph's stage is out of sight.
func (h *Host) IsHidden() bool { return h.stage != nil && (!h.inView || h.page.Unseen) }

// IsRunning reports whether another frame will be painted.
func (h *Host) IsRunning() bool { return h.requested && h.runs() }

func (h *Host) runs() bool {
	switch {
	case h.stage == nil || h.IsHidden():
		return false
	case h.page.Guest != nil:
		return h.page.Guest.NeedsFrames()
	}
	return h.page.Graph.NeedsFrames()
}

// Resume requests the next frame if it is needed.
func (h *Host) Resume() {
	if !h.runs() {
		h.lastFrame = 0
		return
	}
	if h.onFrame == nil {
		h.onFrame = app.FuncOf(func(app.Value, []app.Value) any {
			h.requested = false
			h.frame(Duration(app.Window().Get("performance").Call("now")))
			h.Resume()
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
	interval := svgInterval
	if h.page.Guest != nil {
		interval = guestSVGInterval
	}
	isEarly := h.page.Painter == nil && elapsed < interval
	if !h.runs() {
		h.repaintGuest() // its clock can have ended the motion since the last frame
		return
	}
	if isEarly {
		return
	}
	h.lastFrame = now
	switch {
	case h.page.Guest != nil: // it has its own clock
	case h.painted || h.page.Preview == nil:
		h.page.Graph.Tick(elapsed)
	default:
		h.page.Preview.Follow()
	}
	h.paint()
}

func (h *Host) repaintGuest() {
	if h.page.Guest != nil && !h.IsHidden() {
		h.page.Guest.Repaint()
	}
}

func (h *Host) paint() {
	p := &h.page
	if p.Guest != nil {
		h.repaintGuest()
		return
	}
	f, size := p.Graph.Frame(h.size)
	if p.Painter != nil && h.size.W > 0 {
		p.Painter.ShowFrame(f, p.Palette, h.zoom*h.size.W/size.W, 0, 0)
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
