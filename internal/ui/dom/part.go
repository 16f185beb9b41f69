package dom

// Part is a subtree that is rendered only if its key has changed, or by [Mounted.Refresh].
type Part struct {
	// Name tells apart the parts that can appear at one position.
	Name string
	// Key must be comparable. It should hold everything that Render reads.
	Key any
	// Render returns the content, which must not be nil.
	Render func() *Node
	// Rendered, if set, is called after each render of the part, when the DOM is up to date.
	Rendered func(Mounted)
}

// Lazy returns the node of a part.
func Lazy(p Part) *Node { return &Node{part: &p} }

// Part returns the part that [Lazy] received, or nil for any other node.
func (e *Node) Part() *Part { return e.part }

// Mounted is a [Part] that was put into the document.
type Mounted interface {
	// Element returns the DOM node of the part's content.
	Element() Value
	// InDocument reports whether the part is still in the document.
	InDocument() bool
	// Refresh renders the part, and nothing else, after the queued handlers have run.
	Refresh()
}
