package loop

import (
	"slices"
	"unicode/utf8"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	measured "github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// The control loop draws its boxes and cards with package flow, as the pipeline does, but chooses their sizes itself.

func (r rect) shared() measured.Rect { return measured.Rect{X: r.x, Y: r.y, W: r.w, H: r.h} }

// card draws a card without its text, and returns the room for that.
func (p *painter) card(c flow.Card, at rect) (face rect) {
	r := c.PaintFrame(&p.Canvas, at.shared())
	return rect{r.X, r.Y, r.W, r.H}
}

// cardName is like clean, but keeps any valid key whole, so that nameLines can tell it from the others.
func cardName(key string) string {
	const longestKey = 63 + 1 + 253 // a namespace and a name
	if utf8.RuneCountInString(key) > longestKey {
		return clean(key)
	}
	return draw.Plain(key)
}

// nameLines returns a name in at most two lines of a width. If it has to shorten the name, the result differs
// from that for any other name in the diagram.
func (p *painter) nameLines(name string, width float64, twoLines bool) []string {
	tooWide := func(line string) bool { return draw.TextWidth(line, minText, true, false) > width }
	if lines := halves(name); twoLines && tooWide(name) && !slices.ContainsFunc(lines, tooWide) {
		return lines
	}
	return []string{p.names.Fit(draw.Bold(name), minText, width)}
}

// centredName writes a name in the middle of r.
func (p *painter) centredName(r rect, size float64, ink draw.Ink, name string) {
	if lines := p.nameLines(name, r.w, r.h >= twoLinesH); len(lines) == 1 {
		name = lines[0]
	}
	p.centred(r, size, ink, draw.Bold(name))
}
