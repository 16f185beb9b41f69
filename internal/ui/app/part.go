package app

import "github.com/informerscope/informerscope/internal/ui/dom"

// mountedPart implements [dom.Mounted]. Use it only on the [Loop].
type mountedPart struct {
	loop     *Loop
	shown    *dom.Part
	content  node
	stale    bool // Refresh was called after the last render
	released bool
}

// Element returns the DOM node of the part's content.
func (p *mountedPart) Element() Value { return p.element() }

// InDocument reports whether the part is still in the document.
func (p *mountedPart) InDocument() bool { return !p.released }

// Refresh renders the part, and nothing else, after the queued handlers have run.
func (p *mountedPart) Refresh() {
	if !p.stale {
		p.stale = true
		p.loop.staleParts = append(p.loop.staleParts, p)
		p.loop.signal()
	}
}

func (p *mountedPart) element() Value { return p.content.element() }

func (p *mountedPart) update(ui *dom.Node) bool {
	next := ui.Part()
	if next == nil || next.Name != p.shown.Name {
		return false
	}
	changed := next.Key != p.shown.Key
	p.shown = next
	if changed {
		p.render()
	}
	return true
}

func (p *mountedPart) render() {
	p.stale = false
	p.content = p.loop.patch(p.content, p.shown.Render())
	p.announce()
}

// announce schedules the call of Rendered.
func (p *mountedPart) announce() {
	if rendered := p.shown.Rendered; rendered != nil {
		p.loop.Defer(func() {
			if p.InDocument() {
				rendered(p)
			}
		})
	}
}

func (p *mountedPart) release() {
	p.released = true
	p.content.release()
}
