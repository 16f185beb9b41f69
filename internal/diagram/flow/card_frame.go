package flow

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// bandW is the width of the mark for dirty or processing on a frame, px.
const bandW = 7.0

func (c *Card) bands() (w float64) {
	if c.Dirty {
		w += bandW
	}
	if c.Processing {
		w += bandW
	}
	return w
}

// PaintFrame draws the card without its text, and returns the room between its bands. The first shape is
// the card's box.
func (c *Card) PaintFrame(canvas *draw.Canvas, r layout.Rect) (face layout.Rect) {
	const radius = 4
	face = r
	face.W -= c.bands()
	box := canvas.Box(r.X, r.Y, r.W, r.H, radius, cmp.Or(c.Fill, draw.Plate), cmp.Or(c.Edge, draw.Neutral), 1.25)
	if c.Ghost {
		box.Fill = draw.None
	}
	if c.Dashed || c.Ghost {
		box.Dash = [2]float64{4, 4}
	}
	if c.Dirty {
		band := canvas.Box(r.X+1.5, r.Y+1.5, bandW, r.H-3, 2, draw.None, draw.None, 0)
		band.Piece = draw.LeftShoulder
		band.Hatch = draw.Dirty
		band.HatchPitch = 5
		band.HatchWidth = 2.6
		face.X += bandW
	}
	if c.Processing {
		canvas.Box(r.Right()-1.5-bandW, r.Y+1.5, bandW, r.H-3, 2, draw.Proc, draw.None, 0).Piece = draw.RightShoulder
	}
	if c.Focus {
		canvas.Box(r.X, r.Y, r.W, r.H, radius, draw.None, draw.Text, 3).Piece = draw.Focus
	}
	return face
}
