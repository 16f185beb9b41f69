package dom

import "strings"

var escaper = strings.NewReplacer("&", "&amp;", "'", "&#39;", "<", "&lt;", ">", "&gt;", `"`, "&#34;")

// Escape returns a text as HTML, like html.EscapeString. Importing that package links its table of 2,000 entities.
func Escape(text string) string { return escaper.Replace(text) }

// HTML returns the tree as markup, with all text and values escaped. It leaves out the handlers, and renders
// the parts. It supports no void elements.
func (e *Node) HTML() string {
	var b strings.Builder
	size := e.size()
	b.Grow(size + size/16) // for the escapes
	e.writeHTML(&b)
	return b.String()
}

// printedTag is the tag of a node whose text is markup. No element can have it.
const printedTag = "#printed"

// Printed returns a node that has the same [Node.HTML] as a tree, in a fraction of the memory. It has no other use:
// do not change it or mount it.
func (e *Node) Printed() *Node { return &Node{tag: printedTag, text: e.HTML()} }

// size returns about how long the markup is, without its escapes and its parts.
func (e *Node) size() int {
	n := len(e.text) + 2*len(e.tag) + len("<></>")
	for _, a := range e.attrs {
		n += len(a.name) + len(a.value) + len(` =""`)
	}
	for _, child := range e.children {
		n += child.size()
	}
	return n
}

func (e *Node) writeHTML(b *strings.Builder) {
	if e.tag == printedTag {
		b.WriteString(e.text)
		return
	}
	if e.part != nil {
		e.part.Render().writeHTML(b)
		return
	}
	if e.tag == "" {
		b.WriteString(Escape(e.text))
		return
	}
	write(b, "<", e.tag)
	for _, a := range e.attrs {
		write(b, " ", a.name, `="`, Escape(a.value), `"`)
	}
	b.WriteString(">")
	for _, child := range e.children {
		child.writeHTML(b)
	}
	write(b, "</", e.tag, ">")
}

func write(b *strings.Builder, texts ...string) {
	for _, text := range texts {
		b.WriteString(text)
	}
}
