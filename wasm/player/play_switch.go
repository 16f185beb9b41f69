package player

import "github.com/informerscope/informerscope/internal/screen/stage/loopplay"

// parked is the work that the user left in one of the playground's two modes. It holds the session itself,
// because a link has no room for a long session or for text that was not applied.
type parked struct {
	hash   Hash
	head   *Playhead
	tools  Tools
	editor loopplay.Editor
}

// parkedModes holds the work of "Call the queue" and of "Run a controller".
type parkedModes struct{ queue, loop parked }

// of returns the work in the mode that h opens, and the work in the other mode.
func (m *parkedModes) of(h Hash) (own, other *parked) {
	if h.Program != "" {
		return &m.loop, &m.queue
	}
	return &m.queue, &m.loop
}

// isSandbox reports whether the link opens a playground without a lesson or a goal.
func (h Hash) isSandbox() bool { return h.Page == "play" && h.Lesson+h.Exercise == "" && !h.File }

// park remembers the playground's work before another link opens.
func park(p *Player) {
	if !p.Hash.isSandbox() || p.Head == nil {
		return
	}
	hash, _ := Parse(p.Hash.String()) // without the values that are too long for a link
	own, _ := p.parked.of(p.Hash)
	*own = parked{hash, p.Head, p.Tools, p.loop.editor}
}

// resume returns to parked work if the link leads there from the other mode, and reports whether it did.
func resume(p *Player) bool {
	own, other := p.parked.of(p.Hash)
	switchesMode := own.head != nil && p.Head == other.head
	if !switchesMode || !p.staged().same(own.hash) {
		return false
	}
	p.Head = own.head
	p.Tools = own.tools
	own.editor.Revision = p.loop.editor.Revision + 1
	p.loop.editor = own.editor
	return true
}

// modeLinks returns the links to the work in the other mode, and to a new playground in this mode.
func modeLinks(p *Player) (toOther, toNew string) {
	own := PlaygroundHash()
	other := Hash{Page: "play", Program: loopplay.Sample}
	if p.Hash.Program != "" {
		own, other = other, own
	}
	if _, left := p.parked.of(p.Hash); left.head != nil {
		other = left.hash
	}
	return p.Link(other), p.Link(own)
}
