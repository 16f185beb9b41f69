package screen

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Text sizes of a Name, px. page.css has the size of two lines too.
const oneLineSize, twoLineSize = 14, 13

// Name is a bold label in an element of a fixed height. It has one or two lines.
type Name []string

// NewName returns a label on one line if that is at most room px wide, and otherwise on two, which can be wider.
func NewName(label string, room float64) Name {
	if (Name{label}).Width() <= room {
		return Name{label}
	}
	for room = max(room, Name{label}.Width()/2); ; room += twoLineSize {
		if lines := draw.WrapName(draw.Run{Text: label, Bold: true}, oneLineSize, room); len(lines) <= 2 {
			return lines
		}
	}
}

// Width returns the width of the wider line, px.
func (n Name) Width() float64 {
	if len(n) == 1 {
		return draw.TextWidth(n[0], oneLineSize, true, false)
	}
	return max(draw.TextWidth(n[0], twoLineSize, true, false), draw.TextWidth(n[1], twoLineSize, true, false))
}

// In makes the name the text of an element, and returns the element.
func (n Name) In(e *dom.Node) *dom.Node {
	if len(n) == 1 {
		return e.Text(n[0])
	}
	return e.Body(dom.Span().Class("two-lines").Body(dom.Span().Text(n[0]), dom.Span().Text(n[1])))
}
