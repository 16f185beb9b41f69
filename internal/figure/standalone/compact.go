package standalone

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/svgwriter"
)

// paints holds the CSS declarations of each class that compact has given out.
type paints struct {
	prefix       string // goes before the names of the classes
	declarations []string
	classes      map[string]string // by their declarations
}

// compact replaces the paint and the font of a drawing's elements by a class.
func (p *paints) compact(n *svgwriter.Node) {
	kept, declarations := n.Attrs[:0], make([]byte, 0, 256)
	declare := func(name, value, end string) {
		declarations = append(append(append(append(declarations, name...), ':'), value...), end...)
	}
	for _, a := range n.Attrs {
		family, _, _ := strings.Cut(a.Name, "-")
		switch {
		case a.Name == "xml:space" || a.Name == "xmlns" || a.Value == svgwriter.Sans: // player/player.css has these
		case a.Value == svgwriter.Mono:
			declare("font-family", "var(--mono)", ";")
		case a.Name == "font-size":
			declare(a.Name, a.Value, "px;")
		case slices.Contains([]string{"fill", "stroke", "font", "text"}, family) && !strings.HasPrefix(a.Value, "url"):
			declare(a.Name, a.Value, ";")
		default:
			kept = append(kept, a)
		}
	}
	n.Attrs = kept
	if len(declarations) > 0 {
		set(n, "class", p.classOf(declarations))
	}
	if n.Name == "tspan" && len(n.Attrs) == 0 {
		n.Name = ""
	}
	for i := range n.Children {
		p.compact(&n.Children[i])
	}
}

func (p *paints) classOf(declarations []byte) string {
	class, isKnown := p.classes[string(declarations)]
	if !isKnown {
		if p.classes == nil {
			p.classes = map[string]string{}
		}
		class = p.prefix + "p" + strconv.Itoa(len(p.declarations))
		p.declarations, p.classes[string(declarations)] = append(p.declarations, string(declarations)), class
	}
	return class
}

// css returns the rules of the classes from a number on.
func (p *paints) css(from int) string {
	var b strings.Builder
	for i, declarations := range p.declarations[from:] {
		b.WriteString("." + p.prefix + "p" + strconv.Itoa(from+i) + "{" + declarations + "}")
	}
	return b.String()
}
