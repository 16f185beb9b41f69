package dom

import (
	"html"
	"strings"
)

// HTML returns the tree as markup, with all text and values escaped. It leaves out the handlers, and renders
// the parts. It supports no void elements.
func (e *Node) HTML() string {
	var b strings.Builder
	e.writeHTML(&b)
	return b.String()
}

func (e *Node) writeHTML(b *strings.Builder) {
	if e.part != nil {
		e.part.Render().writeHTML(b)
		return
	}
	if e.tag == "" {
		b.WriteString(html.EscapeString(e.text))
		return
	}
	b.WriteString("<" + e.tag)
	for _, a := range e.attrs {
		b.WriteString(" " + a.name + `="` + html.EscapeString(a.value) + `"`)
	}
	b.WriteString(">")
	for _, child := range e.children {
		child.writeHTML(b)
	}
	b.WriteString("</" + e.tag + ">")
}
