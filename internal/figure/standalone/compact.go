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
}

// compact replaces the paint and the font of a drawing's elements by a class.
func (p *paints) compact(n *svgwriter.Node) {
	var kept []svgwriter.Attr
	declarations := ""
	for _, a := range n.Attrs {
		family, _, _ := strings.Cut(a.Name, "-")
		switch {
		case a.Name == "xml:space" || a.Name == "xmlns" || a.Value == svgwriter.Sans: // player/player.css has these
		case a.Value == svgwriter.Mono:
			declarations += "font-family:var(--mono);"
		case a.Name == "font-size":
			declarations += a.Name + ":" + a.Value + "px;"
		case slices.Contains([]string{"fill", "stroke", "font", "text"}, family) && !strings.HasPrefix(a.Value, "url"):
			declarations += a.Name + ":" + a.Value + ";"
		default:
			kept = append(kept, a)
		}
	}
	n.Attrs = kept
	if declarations != "" {
		if !slices.Contains(p.declarations, declarations) {
			p.declarations = append(p.declarations, declarations)
		}
		set(n, "class", p.prefix+"p"+strconv.Itoa(slices.Index(p.declarations, declarations)))
	}
	if n.Name == "tspan" && n.Attrs == nil {
		n.Name = ""
	}
	for i := range n.Children {
		p.compact(&n.Children[i])
	}
}

func (p paints) css() string {
	var b strings.Builder
	for i, declarations := range p.declarations {
		b.WriteString("." + p.prefix + "p" + strconv.Itoa(i) + "{" + declarations + "}")
	}
	return b.String()
}
