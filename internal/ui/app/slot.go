package app

import "github.com/informerscope/informerscope/internal/ui/dom"

// Slot shows a tree, such as a drawing, in an element of the page without rendering the page. The element's
// other children stay. No [Loop] runs for the tree, so it must have no handlers and no parts.
type Slot struct {
	patcher Loop // only patches
	root    node
}

// NewSlot returns an empty slot that creates its elements with document.
func NewSlot(document Value) *Slot { return &Slot{patcher: Loop{document: document}} }

// Show makes tree a child of container. If the last tree is still there, Show changes only what differs.
func (s *Slot) Show(container Value, tree *dom.Node) {
	if s.root != nil && s.root.element().Get("parentNode").Equal(container) {
		s.root = s.patcher.patch(s.root, tree)
		return
	}
	s.root = s.patcher.mount(tree)
	container.Call("appendChild", s.root.element())
}

// Clear removes the tree from its container.
func (s *Slot) Clear() {
	if s.root != nil {
		s.root.element().Call("remove")
		s.root = nil
	}
}

// Create returns the DOM of a tree that has no handlers and no parts. The caller adds it to the document.
func Create(document Value, tree *dom.Node) Value {
	patcher := Loop{document: document}
	return patcher.mount(tree).element()
}
