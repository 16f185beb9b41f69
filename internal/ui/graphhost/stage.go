package graphhost

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/ui/app"
)

// inputEvents show that the user is still there.
var inputEvents = []string{"pointermove", "pointerdown", "keydown", "scroll"}

// attach takes the stage that the page has just rendered.
func (h *Host) attach() {
	stage := app.Window().Get("document").Call("getElementById", h.page.StageID)
	h.stage = stage
	h.measureZoom()
	shown := sizeOf(stage.Call("getBoundingClientRect"))
	h.size = Size{shown.W / h.zoom, shown.H / h.zoom}
	h.inView = true
	h.observe("ResizeObserver", func(entry app.Value) {
		h.size = sizeOf(entry.Get("contentRect"))
		h.measureZoom()
		h.paint()
	})
	h.listen("resize", func() { // a slide keeps its layout in a larger window
		before := h.zoom
		if h.measureZoom(); h.zoom != before {
			h.paint()
		}
	})
	h.observe("IntersectionObserver", func(entry app.Value) {
		h.inView = entry.Get("isIntersecting").Bool()
		h.repaintGuest()
		h.Resume()
	})
	if h.page.OnInput != nil {
		for _, event := range inputEvents {
			h.listen(event, func() { h.page.OnInput() })
		}
	}

	h.painted = false
	takeOver := func() {
		if h.stage != nil && h.stage.Equal(stage) {
			h.painted = true
			if h.page.Preview != nil {
				h.page.Preview.Replace()
			}
			h.Show()
		}
	}
	if h.page.Painter == nil || h.page.Guest != nil {
		takeOver()
		return
	}
	if h.page.Preview != nil {
		h.page.Preview.Follow()
	}
	h.page.Borrow(h.page.StageID)
	h.page.Painter.Painted(takeOver)
}

// measureZoom compares the stage on the screen with its layout, whose width is rounded.
func (h *Host) measureZoom() {
	h.zoom = 1
	laidOut := h.stage.Get("offsetWidth")
	if !laidOut.Truthy() {
		return
	}
	if shown := sizeOf(h.stage.Call("getBoundingClientRect")); math.Abs(shown.W-laidOut.Float()) > 1 {
		h.zoom = shown.W / laidOut.Float()
	}
}

func sizeOf(rect app.Value) Size { return Size{rect.Get("width").Float(), rect.Get("height").Float()} }

func (h *Host) detach() {
	for _, cleanup := range h.cleanups {
		cleanup()
	}
	h.cleanups = nil
	h.stage = nil
	h.svg.clear()
	if p := h.page; p.Painter != nil && p.Guest == nil {
		p.Painter.ShowFrame(diagram.Frame{}, p.Palette, 1, 0, 0)
		p.Return()
	}
}

// observe passes the newest entry of an observer of the stage to f.
func (h *Host) observe(kind string, f func(entry app.Value)) {
	callback := app.FuncOf(func(_ app.Value, args []app.Value) any {
		f(args[0].Index(args[0].Length() - 1))
		return nil
	})
	observer := app.Window().Get(kind).New(callback)
	observer.Call("observe", h.stage)
	h.cleanups = append(h.cleanups, func() {
		if observer.Get("takeRecords").Truthy() {
			observer.Call("takeRecords") // queued entries would reach the released callback
		}
		observer.Call("disconnect")
		callback.Release()
	})
}

func (h *Host) listen(event string, f func()) {
	callback := app.FuncOf(func(app.Value, []app.Value) any {
		f()
		return nil
	})
	app.Window().Call("addEventListener", event, callback)
	h.cleanups = append(h.cleanups, func() {
		app.Window().Call("removeEventListener", event, callback)
		callback.Release()
	})
}
