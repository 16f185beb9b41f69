package dom

import "github.com/informerscope/informerscope/internal/canvas/svgwriter"

// Drawing returns a copy of a drawing as SVG elements. A part of it without a name becomes a text node.
func Drawing(drawing *svgwriter.Node) *Node {
	if drawing.Name == "" {
		return Text(drawing.Text)
	}
	e := SVG(drawing.Name)
	e.attrs = make(named[string], 0, len(drawing.Attrs))
	for _, a := range drawing.Attrs {
		e.Set(a.Name, a.Value)
	}
	if drawing.Text != "" {
		e.appendChild(Text(drawing.Text))
	}
	for i := range drawing.Children {
		e.AddSVG(&drawing.Children[i])
	}
	return e
}

// AddSVG appends a copy of a drawing, and returns the copy.
func (e *Node) AddSVG(drawing *svgwriter.Node) *Node { return e.appendChild(Drawing(drawing)) }
