package emphasis

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// withTitles returns the parts of a close-up. A zone can fill the whole picture, so its title stands for it.
func (all parts) withTitles(shapes []draw.Shape) parts {
	for i, s := range shapes {
		if s.Kind != draw.Words || s.Zone == "" {
			continue
		}
		title := &part{name: s.Zone, style: label, first: i, last: i}
		title.x0, title.y0, title.x1, title.y1 = s.Bounds()
		all = append(slices.DeleteFunc(all, func(p *part) bool { return p.name == s.Zone }), title)
	}
	return all
}

// hasNamed reports whether a subject names a part that is drawn.
func (all parts) hasNamed(subject string) bool {
	names := strings.Split(strings.TrimPrefix(subject, "!"), ",")
	return slices.ContainsFunc(names, func(name string) bool { return all.named(name) != nil })
}

// outlineHighlights makes the subject whatever a close-up has highlighted by itself.
func outlineHighlights(shapes []draw.Shape, tone draw.Ink) Diagram {
	d := Diagram{Tone: tone}
	for _, s := range shapes {
		d.Shapes = append(d.Shapes, s)
		if name, _ := partOf(&s); s.Fill == draw.Lit && name != "" {
			x0, y0, x1, y1 := s.Bounds()
			d.Marks = append(d.Marks, Mark{name, x0, y0, x1, y1})
			s.Piece, s.Fill, s.StrokeWidth = draw.Focus, draw.None, outlineWidth
			if s.Stroke == draw.Text {
				s.Stroke = tone
			}
			d.Shapes = append(d.Shapes, s)
		}
	}
	return d
}
