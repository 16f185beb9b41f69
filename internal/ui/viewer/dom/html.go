package dom

import (
	"html"
	"strings"
)

// HTML returns the element as markup, with all text and values escaped. It supports no void elements.
func (n *Node) HTML() string {
	var b strings.Builder
	n.writeHTML(&b)
	return b.String()
}

func (n *Node) writeHTML(b *strings.Builder) {
	if n.Name == "" {
		b.WriteString(html.EscapeString(n.Text))
		return
	}
	b.WriteString("<" + n.Name)
	for i := 0; i < len(n.Attrs); i += 2 {
		b.WriteString(" " + n.Attrs[i] + `="` + html.EscapeString(n.Attrs[i+1]) + `"`)
	}
	b.WriteString(">" + html.EscapeString(n.Text))
	for _, child := range n.Children {
		child.writeHTML(b)
	}
	b.WriteString("</" + n.Name + ">")
}
