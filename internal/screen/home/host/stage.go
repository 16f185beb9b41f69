package host

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/ui/app"
)

// inputEvents show that the user is still there.
var inputEvents = []string{"pointermove", "pointerdown", "keydown", "scroll"}

// attach takes the stage that the page has just rendered.
func (h *Host) attach() {
	stage := app.Window().Get("document").Call("getElementById", home.StageID)
	h.stage = stage
	h.width = stage.Call("getBoundingClientRect").Get("width").Float()
	h.inView = true
	h.observe("ResizeObserver", func(entry app.Value) {
		h.width = entry.Get("contentRect").Get("width").Float()
		h.paint()
	})
	h.observe("IntersectionObserver", func(entry app.Value) {
		h.inView = entry.Get("isIntersecting").Bool()
		h.request()
	})
	for _, event := range inputEvents {
		h.listen(event, func() { h.page.Model.KeepAwake() })
	}

	h.painted = false
	takeOver := func() {
		if h.stage != nil && h.stage.Equal(stage) {
			h.painted = true
			replacePreview(h.page.Model)
			h.show()
		}
	}
	if h.page.Painter == nil {
		takeOver()
		return
	}
	followPreview(h.page.Model)
	h.page.Borrow()
	h.page.Painter.Painted(takeOver)
}

func (h *Host) detach() {
	for _, cleanup := range h.cleanups {
		cleanup()
	}
	h.cleanups = nil
	h.stage = nil
	h.svg.clear()
	if p := h.page; p.Painter != nil {
		p.Painter.ShowFrame(diagram.Frame{}, p.Env.Palette, 1, 0, 0)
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
