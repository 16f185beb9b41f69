package flow

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// SlotPrefix starts the ID of a slot: an invisible rectangle that a diagram keeps free for buttons.
// Its corner radius is half a button's height, which tells the page how much the diagram was scaled.
const SlotPrefix = "zone:slot:"

// AreaPrefix starts the ID of an invisible rectangle that finds the part under a finger.
const AreaPrefix = "zone:area:"

// The height of a button and the distance between two buttons, in px.
const (
	ButtonH   = 27.0
	ButtonGap = 5.0
)

// Buttons holds the widths of the buttons in a slot, in px. The unused entries at its end are 0.
type Buttons [10]float64

// With returns b with one more button at its end. b must not be full.
func (b Buttons) With(width float64) Buttons {
	b[b.Len()] = width
	return b
}

// Len returns the number of buttons.
func (b Buttons) Len() (n int) {
	for n < len(b) && b[n] > 0 {
		n++
	}
	return n
}

// Size returns the size of the buttons if they wrap at a width. At the width 0, they form a column.
func (b Buttons) Size(room float64) (w, h float64) {
	x := 0.0
	for i, width := range b[:b.Len()] {
		if i == 0 {
			h = ButtonH
		} else if x+width > room {
			x = 0
			h += ButtonH + ButtonGap
		}
		w = max(w, x+width)
		x += width + ButtonGap
	}
	return w, h
}

// Width returns the width of the buttons in one row.
func (b Buttons) Width() float64 {
	const unlimited = 1e6
	w, _ := b.Size(unlimited)
	return w
}

// PaintSlot adds a slot to a canvas.
func PaintSlot(c *draw.Canvas, name string, r layout.Rect) {
	paintInvisible(c, SlotPrefix+name, r, ButtonH/2)
}

// PaintArea adds an area to a canvas. It must be painted before the part's own shapes.
func PaintArea(c *draw.Canvas, name string, r layout.Rect) {
	paintInvisible(c, AreaPrefix+name, r, 0)
}

// paintInvisible adds a rectangle that, like the frame of a box, is never animated or a step's subject.
func paintInvisible(c *draw.Canvas, id string, r layout.Rect, radius float64) {
	s := c.Box(r.X, r.Y, r.W, r.H, radius, draw.None, draw.None, 0)
	s.ID = id
	s.Part = "box"
}

// Slot returns a block that keeps whole lines free for buttons, at every level of detail.
func Slot(name string, b Buttons) Block {
	return Func(func(f *Flow) {
		if b.Len() == 0 {
			return
		}
		widest, _ := b.Size(0)
		f.Ask(widest, b.Width(), b.Width())
		w, h := b.Size(f.Room.W)
		f.Space(lineGap)
		r := f.Place(w, h)
		if f.Canvas != nil {
			PaintSlot(f.Canvas, name, r)
		}
		f.Space(gap)
	})
}

// CardWithSlot returns a block of a card and its buttons, at every level of detail. Its label gets
// labelW px if there is room, so that the buttons stay in place while its text changes. The buttons
// are beside the card if they fit, and otherwise below it.
func CardWithSlot(c Card, labelW float64, place, name string, b Buttons) Block {
	return Func(func(f *Flow) {
		widest, _ := b.Size(0)
		f.Ask(max(widest, c.tokenW(f)), b.Width(), b.Width())
		cardW := max(f.Style.Widest, c.tokenW(f)) + textGap + labelW
		f.Ask(0, cardW, cardW+gap+b.Width())
		room := f.Room.W - b.Width() - gap
		isBeside := room >= cardW
		if !isBeside {
			room = f.Room.W
		} else if f.Level < layout.Compact { // more cards share a line
			room = cardW
		}
		m := c.label(f, room-c.margin(f), beside)
		if m.broken { // the version is small print
			m = label{}
		}
		w, h := c.size(f, m)
		c.ask(f)
		if c.hasToken() { // its track is at the left
			f.Break()
		}
		card := layout.Rect{W: min(max(w, cardW), room), H: max(h, ButtonH)}
		var slot layout.Rect
		slot.W, slot.H = b.Size(f.Room.W)
		if isBeside {
			slot.X = card.W + gap
			slot.Y = (card.H - slot.H) / 2
		} else {
			card.W = room
			slot.Y = card.H + lineGap
		}
		both := card.Union(slot)
		at := f.Place(both.W, both.H+lineGap)
		f.x += wordGap // the buttons must be nearer to their own card than to the next
		f.afterCards = c.hasToken()
		for _, r := range []*layout.Rect{&card, &slot} {
			r.X += at.X
			r.Y += at.Y + lineGap
		}
		c.putBeside(f, m, card, place)
		if f.Canvas != nil {
			PaintSlot(f.Canvas, name, slot)
		}
	})
}
