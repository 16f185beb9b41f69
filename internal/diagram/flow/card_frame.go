package flow

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// paintFrame draws the card without its text.
func (c *Card) paintFrame(canvas *draw.Canvas, r layout.Rect) {
	const radius = 4
	box := canvas.Box(r.X, r.Y, r.W, r.H, radius, cmp.Or(c.Fill, draw.Plate), cmp.Or(c.Edge, draw.Neutral), 1.25)
	if c.Ghost {
		box.Fill = draw.None
	}
	if c.Dashed || c.Ghost {
		box.Dash = [2]float64{4, 4}
	}
	if c.Focus {
		canvas.Box(r.X, r.Y, r.W, r.H, radius, draw.None, draw.Text, 3).Piece = draw.Focus
	}
}
