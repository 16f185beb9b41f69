package loadgraph

import (
	"strings"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

const textSize = diagram.LabelSize

// line is the free part of a line of text.
type line struct{ left, right, y float64 }

func (p *places) headingOf(box rect) line {
	return line{box.X + p.pad + 1, box.Right() - p.pad, box.Y + p.lineH/2 + 5}
}

func (p *places) noteOf(box rect) line {
	return line{box.X + p.pad + 1, box.Right() - p.pad, box.Bottom() - p.lineH/2 + 5}
}

// fitting returns the first form of a message that fits in some room, or nothing. Bars separate the forms.
func fitting(message string, room float64) (form string, width float64) {
	for message != "" {
		form, message, _ = strings.Cut(message, "|")
		if width = draw.Width(draw.Rich(form, draw.Text2, textSize), textSize); width <= room {
			return form, width
		}
	}
	return "", 0
}

// runs gives each digit its own run. The canvas keeps a texture of every run, and counts change in every frame.
func (p *painter) runs(form string, ink draw.Ink) (runs []draw.Run) {
	for _, run := range draw.Rich(form, ink, textSize) {
		for rest := run.Text; rest != ""; {
			end := len(rest)
			if digit := strings.IndexAny(rest, "0123456789"); digit >= 0 && !p.view.Sparse {
				end = max(1, digit)
			}
			run.Text, rest = rest[:end], rest[end:]
			runs = append(runs, run)
		}
	}
	return runs
}

// write puts a message at one end of a line, and takes its room from the line. It reports whether it wrote anything.
func (p *painter) write(l *line, anchor draw.Anchor, ink draw.Ink, message string) bool {
	const gap = 14
	form, width := fitting(message, l.right-l.left)
	at := pt(l.left, l.y)
	switch {
	case form == "":
	case anchor == draw.End:
		at.X = l.right
		l.right -= width + gap
	default:
		l.left += width + gap
	}
	p.pass("label", form, at, func(c *draw.Canvas) {
		c.Words(0, 0, textSize, anchor, draw.Text, p.runs(form, ink)...)
	})
	return form != ""
}

// explain writes a sample of a dot and its meaning at the start of a line.
func (p *painter) explain(l *line, d dot, ink draw.Ink, message string) {
	const size = 9
	at, rest, look := pt(l.left+size/2.0, l.y-size/2.0), *l, ""
	rest.left += size + 4
	if p.write(&rest, draw.Start, ink, message) {
		*l = rest
		look = d.look()
	}
	p.pass("legend", look, at, func(c *draw.Canvas) { d.paint(c, point{}, size) })
}

func (p *painter) count(key string, n int) string { return p.view.Text(key, "n", load.Count(n)) }

// countIfAny is like count, but returns nothing for 0.
func (p *painter) countIfAny(key string, n int) string {
	if n == 0 {
		return ""
	}
	return p.count(key, n)
}
