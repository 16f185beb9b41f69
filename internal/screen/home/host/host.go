// Package host connects the home page's graph, its controls and its preview to package graphhost.
package host

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/graphhost"
)

// Host implements [graphhost.Graph] and [graphhost.Preview] for the home page.
type Host struct {
	Graphs *graphhost.Host
	// Dispatch runs a function on the page's loop.
	Dispatch func(func() (render bool))
	// OnChange is called after a message that went to the model, and not to the page.
	OnChange func()

	model       *home.Model // nil on other pages
	env         home.Env
	isPresented bool // the graph keeps running while the presenter talks
	figure      dom.Mounted
	renders     int
	summary     home.Summary // of the rendered figure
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

// Offer puts the graph of a model into p, unless the model is nil. Call it after each render.
func (h *Host) Offer(page *home.Page, model *home.Model, p *graphhost.Page) {
	h.model = model
	if h.model == nil {
		closePreview()
		return
	}
	h.env = page.ViewEnv()
	h.isPresented = page.Hash.Present
	h.wakeIfPresented()
	switch {
	case h.env.Still:
		h.model.SetMotion(running.None)
	case p.Painter == nil:
		h.model.SetMotion(running.Sparse)
	default:
		h.model.SetMotion(running.Full)
	}
	p.Graph = h
	p.Preview = h
	p.StageID = home.StageID
	p.OnInput = h.model.KeepAwake
	h.refresh()
}

// Frame returns the picture at the size that the window has chosen.
func (h *Host) Frame(graphhost.Size) (diagram.Frame, graphhost.Size) {
	return h.model.Frame(h.env), graphhost.Size{W: h.env.Size.W, H: h.env.Size.H}
}

// NeedsFrames reports whether the graph moves.
func (h *Host) NeedsFrames() bool { return h.model.NeedsFrames() }

// Tick advances the model.
func (h *Host) Tick(elapsed time.Duration) {
	h.model.Tick(elapsed)
	h.wakeIfPresented()
	h.refreshIfChanged()
}

func (h *Host) wakeIfPresented() {
	if h.isPresented {
		h.model.Wake()
	}
}

func (h *Host) send(msg dom.Msg) {
	if h.model != nil {
		h.model.Update(msg)
		h.refresh()
		h.Graphs.Show()
		h.OnChange()
	}
}

func (h *Host) refreshIfChanged() {
	if h.model.Summary() != h.summary {
		h.refresh()
	}
}

func (h *Host) refresh() {
	h.Dispatch(func() bool {
		h.figure.Refresh()
		return false
	})
}
