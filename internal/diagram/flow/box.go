package flow

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Box is the look of a box. If its fill and its edge have one colour, the fill is faint.
type Box struct{ Fill, Edge draw.Ink }

// The four boxes of the control loop, which look the same in every diagram.
var (
	ServerBox    = Box{draw.Panel, draw.Line}
	InformerBox  = Box{draw.OK, draw.OK}
	QueueBox     = Box{draw.Plate, draw.Dirty} // the dirty set inside it has the tint
	ReconcileBox = Box{draw.ProcTint, draw.Proc}
)

// Paint draws the box.
func (b Box) Paint(c *draw.Canvas, r layout.Rect) *draw.Shape {
	const radius, edgeWidth, faint = 9, 1.5, 0.06
	s := c.Box(r.X, r.Y, r.W, r.H, radius, b.Fill, b.Edge, edgeWidth)
	if b.Fill == b.Edge {
		s.FillAlpha = faint
	}
	return s
}

// Panel returns blocks that share a frame of the part's whole width. Below the level Names, the frame is
// invisible and takes no room.
func Panel(blocks ...Block) Block {
	return Func(func(f *Flow) {
		pad, outset, edge := layout.Even(7, 4), layout.Insets{}, draw.Line
		if f.Level < layout.Names {
			pad, outset, edge = layout.Insets{}, layout.Even(-4, -1.5), draw.None
		}
		f.Break()
		room, top, frame := f.Room, f.y, len(f.shapes())
		if f.Canvas != nil {
			f.Canvas.Box(0, 0, 0, 0, 5, draw.None, edge, 1)
		}
		f.Room = room.Inset(layout.Even(pad.Left, 0))
		f.y += pad.Top
		for _, b := range blocks {
			b.Set(f)
		}
		f.Room = room
		f.lineH += f.y - top + pad.Bottom // the panel counts as one full line
		f.x, f.y = room.W, top
		if f.Canvas != nil {
			r := layout.Rect{X: room.X, Y: room.Y + top, W: room.W, H: f.lineH}.Inset(outset)
			s := &f.Canvas.Out[frame]
			s.X, s.Y, s.W, s.H = r.X, r.Y, r.W, r.H
		}
	})
}
