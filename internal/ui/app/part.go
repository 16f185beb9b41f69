package app

// MountedPart is a [Part] that was put into the document. Use it only on the [Loop].
type MountedPart struct {
	loop     *Loop
	shown    Part
	content  node
	stale    bool // Refresh was called after the last render
	released bool
}

// Element returns the DOM node of the part's content.
func (p *MountedPart) Element() Value { return p.dom() }

// InDocument reports whether the part is still in the document.
func (p *MountedPart) InDocument() bool { return !p.released }

// Refresh renders the part, and nothing else, after the queued handlers have run.
func (p *MountedPart) Refresh() {
	if !p.stale {
		p.stale = true
		p.loop.staleParts = append(p.loop.staleParts, p)
		p.loop.signal()
	}
}

func (p *MountedPart) dom() Value { return p.content.dom() }

func (p *MountedPart) update(ui UI) bool {
	next, ok := ui.(Part)
	if !ok || next.Name != p.shown.Name {
		return false
	}
	changed := next.Key != p.shown.Key
	p.shown = next
	if changed {
		p.render()
	}
	return true
}

func (p *MountedPart) render() {
	p.stale = false
	p.content = p.loop.patch(p.content, p.shown.Render())
	p.announce()
}

// announce schedules the call of Rendered.
func (p *MountedPart) announce() {
	if rendered := p.shown.Rendered; rendered != nil {
		p.loop.Defer(func() {
			if p.InDocument() {
				rendered(p)
			}
		})
	}
}

func (p *MountedPart) release() {
	p.released = true
	p.content.release()
}
