package playground

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
)

// parked is the work that the user left in one of the playground's modes. It holds the session itself,
// because a link has no room for text that was not applied, or for Redo.
type parked struct {
	hash   route.Hash
	head   *stage.Playhead
	tools  Tools
	editor loopplay.Editor
}

// parkedModes holds the work of "Call the queue" and of "Run a controller".
type parkedModes struct {
	queue, loop parked
	leftLoad    bool // the previous page was the mode "Under load"
}

// of returns the work in the mode that h opens, and the work in the other mode.
func (m *parkedModes) of(h route.Hash) (own, other *parked) {
	if h.Program != "" {
		return &m.loop, &m.queue
	}
	return &m.queue, &m.loop
}

// Park remembers the playground's work before another link opens.
func (p *Page) Park() {
	p.parked.leftLoad = p.Hash.Page == route.LoadPage

	if !p.Hash.IsSandbox() || p.Head() == nil {
		return
	}
	hash, _ := route.Parse(p.Hash.String()) // as the link to it will be read
	own, _ := p.parked.of(p.Hash)
	*own = parked{hash, p.Head(), p.Tools, p.Loop.Editor}
}

// newMode returns the link to a new playground in one of the modes.
func newMode(isLoop bool) route.Hash {
	if isLoop {
		return route.Hash{Page: "play", Program: loopplay.Sample}
	}
	return route.PlaygroundHash()
}

// workLink returns the link to the work in a mode, or to a new playground if there is none.
func (p *Page) workLink(isLoop bool) string {
	h := newMode(isLoop)
	if left, _ := p.parked.of(h); left.head != nil {
		h = left.hash
	} else if isLoop {
		h.Program = cmp.Or(p.ownProgram(), h.Program)
	}
	return p.Href(h)
}

// resume returns to parked work if the link leads there from another mode, and reports whether it did.
func (p *Page) resume() bool {
	own, other := p.parked.of(p.Hash)
	switchesMode := own.head != nil && (p.Head() == other.head || p.parked.leftLoad)
	if !switchesMode || !p.IsSame(own.hash) {
		return false
	}
	p.SetHead(own.head)
	p.Tools = own.tools
	own.editor.Revision = p.Loop.Editor.Revision + 1
	p.Loop.Editor = own.editor
	p.draft = p.currentDraft()
	return true
}
