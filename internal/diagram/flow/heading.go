package flow

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// HeadingH is the height of the line above a lane, px. It leaves room for a token's badge.
const HeadingH = 22.0

// Heading returns a title that takes exactly one line, so that the track below it never moves.
func Heading(t *Text) Block {
	return Func(func(f *Flow) {
		f.Ask(t.Width(f), 0, 0)
		t.Line(f, f.Place(f.Room.W, HeadingH), draw.Start)
	})
}

// Line writes the text in one line at the top of a rectangle, with its gloss if that fits. It returns the width
// that it used.
func (t *Text) Line(f *Flow, r layout.Rect, anchor draw.Anchor) float64 {
	size := f.Style.Size + t.Grow
	runs, w := t.Runs, t.Width(f)
	if t.Gloss != nil && w+t.glossW <= r.W {
		runs, w = slices.Concat(runs, t.Gloss), w+t.glossW
	}
	if f.Canvas == nil {
		return w
	}
	x := r.X
	if anchor == draw.End {
		x = r.Right()
	}
	s := f.Canvas.Words(x, r.Y+baseline-1, size, anchor, draw.Text, runs...)
	s.ID = t.ID
	s.Zone = t.Zone
	return w
}

// Column is some blocks in a stretch of a part's width.
type Column struct {
	X, W   float64 // from the part's left side, px
	Blocks []Block
}

// Columns sets columns side by side. Together they count as one full line.
func (f *Flow) Columns(columns ...Column) {
	f.Break()
	room, top, bottom := f.Room, f.y, f.y
	for _, column := range columns {
		f.Room.X = room.X + column.X
		f.Room.W = column.W
		for _, b := range column.Blocks {
			b.Set(f)
		}
		bottom = max(bottom, f.y+f.lineH)
		f.Break()
		f.y = top
	}
	f.Room = room
	f.Place(room.W, bottom-top)
}

// Indented returns blocks that leave px free at the left, for a track.
func Indented(px float64, blocks ...Block) Block {
	return Func(func(f *Flow) {
		outer := f.widths
		f.widths = layout.Widths{}
		f.Columns(Column{px, f.Room.W - px, blocks})
		inner := f.widths
		f.widths = outer
		f.Ask(inner.Floor+px, inner.Whole+px, inner.Want+px)
	})
}

// SkipTo ends the line, and continues no higher than y px below the top of the part.
func (f *Flow) SkipTo(y float64) {
	f.Break()
	f.y = max(f.y, y)
}
