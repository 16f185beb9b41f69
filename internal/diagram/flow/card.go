package flow

import (
	"cmp"
	"math"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Card is an item with its labels: an object, a key, a delta or a notification. A list draws as much of it
// as fits. A card without a token is a framed label.
type Card struct {
	ID    string // stays the same while the item is in its part
	Part  string // see draw.Shape
	Token diagram.Token
	Which int64 // tells the items of one key apart: a resource version, or a worker
	Index int   // its position in a list that has cards for only some of its items

	Verb    string // before the name, such as "Updated"
	Name    string // only if no token has it
	Version string // directly after the name, such as "@12"
	Status  string
	Note    string // shown from the level Plain on, or always with KeepNote

	Bundle    string  // neighbours in a lane with the same bundle share an outline
	Delayed   bool    // it has a ring
	Remaining float64 // the part of the ring that is left

	Edge, Fill draw.Ink // around and behind it; None is the usual look
	KeepNote   bool
	Ghost      bool // it was here before this step
	Focus      bool // a second outline
	Pinned     bool // it keeps its name among dots, and gets its label first
	Dashed     bool // its frame is dashed

	em              [fields]float64 // the width of each field at a size of 1 px
	dotFor          string          // the label that its token has no room for
	footnote        *Text
	footnoteHasName bool
}

// RingGap is the distance from a token to the outside of its ring, px.
const RingGap = 5.0

// textGap is the distance from a token to the label at its right, px.
const textGap = 8.0

func (c *Card) hasToken() bool { return c.Token.Ink != draw.None }

func (c *Card) tokenW(f *Flow) float64 { return c.Token.Width(f.Style.Token) }

// margin returns the width that a card needs besides the label at its right.
func (c *Card) margin(f *Flow) float64 {
	if c.hasToken() {
		return c.tokenW(f) + textGap
	}
	return 2 * textGap
}

// size returns the size of a card with a label at its right.
func (c *Card) size(f *Flow, m label) (w, h float64) {
	if c.hasToken() {
		return c.margin(f) + m.w, max(f.Style.Token, m.height())
	}
	return c.margin(f) + m.w, m.height() + CardH - LabelH
}

// Set places a card by itself.
func (c *Card) Set(f *Flow) {
	c.ask(f)
	m := c.label(f, f.Room.W-c.margin(f), beside)
	c.putBeside(f, m, f.Place(c.size(f, m)), "")
}

// putBeside draws a card with its label at the right of its token.
func (c *Card) putBeside(f *Flow, m label, r layout.Rect, place string) {
	words := layout.Rect{X: r.X + textGap, Y: r.Centre().Y - m.height()/2, W: m.w, H: m.height()}
	if c.hasToken() {
		words.X += c.tokenW(f)
		words.Y = r.Y + max(0, f.Style.Token-words.H)/2
		c.highlight(f, r)
		c.Put(f, layout.Point{X: r.X + c.tokenW(f)/2, Y: r.Y + f.Style.Token/2}, place)
	} else if f.Canvas != nil {
		f.Canvas.As(c.ID, func() { c.paintFrame(f.Canvas, r) })
	}
	c.putLabel(f, m, words, draw.Start)
}

// putMirrored draws a card with its label at the left of its token, so that the token can reach a track at the right.
func (c *Card) putMirrored(f *Flow, m label, r layout.Rect, place string) {
	c.highlight(f, r)
	c.Put(f, layout.Point{X: r.Right() - c.tokenW(f)/2, Y: r.Y + f.Style.Token/2}, place)
	c.putLabel(f, m, layout.Rect{X: r.X, Y: r.Y + max(0, f.Style.Token-m.height())/2, W: m.w}, draw.End)
}

// highlight draws the background of a lit token and its label.
func (c *Card) highlight(f *Flow, r layout.Rect) {
	if c.Fill == draw.Lit && f.Canvas != nil && r.W > 0 {
		f.Canvas.Box(r.X, r.Y-2, r.W+2, r.H+4, 7, draw.Lit, draw.None, 0).Part = diagram.TrackMark
	}
}

// PutWithLabel draws the card from its top left corner, with a narrow label at the right. Call it only while painting.
func (c *Card) PutWithLabel(f *Flow, corner layout.Point, place string) *Item {
	c.putBeside(f, c.label(f, math.Inf(1), below), layout.Rect{X: corner.X, Y: corner.Y}, place)
	return &f.Items[len(f.Items)-1]
}

// Put draws the card's token around a point, and records it as an item of a place. It returns nil while the
// part is being measured.
func (c *Card) Put(f *Flow, at layout.Point, place string) *Item {
	canvas, size := f.Canvas, f.Style.Token
	if canvas == nil {
		return nil
	}
	first := len(canvas.Out)
	token := c.Token
	token.Hollow = token.Hollow || c.Ghost
	switch {
	case c.Delayed:
		token.PaintDelay(canvas, at, size, c.Remaining)
	case c.Edge == draw.Err:
		c.halo(f, at, c.Fill, c.Edge).Dash = [2]float64{4, 3}
	case c.Fill == draw.Lit || c.Edge != draw.None:
		c.halo(f, at, c.Fill, cmp.Or(c.Edge, draw.Dirty))
	case c.Focus:
		c.halo(f, at, draw.None, draw.Text).Piece = draw.Focus
	}
	token.Paint(canvas, at, size)
	c.own(canvas.Out[first:])
	return c.record(f, token.Rect(at, size), at, place)
}

// halo draws an outline around the token.
func (c *Card) halo(f *Flow, at layout.Point, fill, edge draw.Ink) *draw.Shape {
	s := c.Token.PaintOutline(f.Canvas, at, f.Style.Token, 3, edge)
	s.Fill = fill
	return s
}

func (c *Card) own(shapes []draw.Shape) {
	for i := range shapes {
		shapes[i].ID = c.ID
		shapes[i].Part = c.Part
	}
}

func (c *Card) record(f *Flow, r layout.Rect, at layout.Point, place string) *Item {
	f.Items = append(f.Items, Item{ID: c.ID, Token: c.Token, Which: c.Which, Ghost: c.Ghost, Rect: r, Stop: Stop{Place: place, At: at}})
	return &f.Items[len(f.Items)-1]
}

// ask records the widths that the card needs with its label at the right.
func (c *Card) ask(f *Flow) {
	if !f.asking {
		return
	}
	w, h := c.size(f, c.label(f, math.Inf(1), beside))
	whole := c.tokenW(f)
	if labelW := (c.em[nameField] + c.em[versionField]) * f.Style.Size; labelW > 0 {
		whole = c.margin(f) + labelW
	}
	f.Ask(0, whole, w)
	f.area += (w + gap) * (h + gap)
}
