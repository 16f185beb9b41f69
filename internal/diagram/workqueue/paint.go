package workqueue

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// LegZone is the ID of the dirty set's leg. diagram.DirtyZone is that of its top.
const LegZone = "zone:leg"

func (p *Places) hasLeg() bool { return p.BothW > 0 && p.Processing.H > 0 }

// PaintSets draws the dirty and processing sets. Paint them before the tracks.
func (p *Places) PaintSets(c *draw.Canvas) {
	if !p.hasLeg() {
		diagram.PaintSets(c, p.Dirty, p.Processing)
		return
	}
	const radius, short = diagram.SetRadius, 3 // the leg ends a little above the processing set
	top := p.Dirty
	leg := rect{X: top.X, Y: top.Bottom() - radius, W: p.Leg() + p.overlapW()}
	leg.H = p.Processing.Bottom() - short - leg.Y
	fill := c.Path(diagram.Rounded(
		pt(leg.X, leg.Y), pt(leg.X, leg.Bottom()), pt(leg.Right(), leg.Bottom()), pt(leg.Right(), leg.Y)).Close(), draw.None, 0)
	fill.ID, fill.Fill = LegZone, draw.DirtyTint
	c.Box(top.X, top.Y, top.W, top.H, radius, draw.DirtyTint, draw.None, 0).ID = diagram.DirtyZone
	diagram.PaintSets(c, rect{}, p.Processing)
	both := leg.Inset(layout.Insets{Left: p.Leg(), Top: p.Processing.Y - leg.Y})
	tint := c.Box(both.X, both.Y, both.W, both.H, radius/2, draw.Dirty, draw.None, 0)
	tint.Part, tint.FillAlpha = diagram.BoxMark, 0.16
	edge := c.Path(diagram.Rounded(
		pt(top.Centre().X, top.Y), pt(top.Right(), top.Y), pt(top.Right(), top.Bottom()), pt(leg.Right(), top.Bottom()),
		pt(leg.Right(), leg.Bottom()), pt(leg.X, leg.Bottom()), pt(leg.X, top.Y), pt(top.Centre().X, top.Y)), draw.Dirty, 1.5)
	edge.Part, edge.StrokeAlpha = diagram.BoxMark, 0.5
}

// PaintTracks draws the tracks from the junction on, with their signs, and the gate. heapY is the height at which
// keys leave the heap, and each row's line ends at the x cards. Paint the lane and the heap's box after it.
func (p *Places) PaintTracks(c *draw.Canvas, heapY, cards float64) {
	rail, gate, x := p.Rail(), p.Gate(), p.GetX()
	chevron := func(at point, direction float64) { diagram.Chevron(c, at, direction, rail*0.75) }
	for row := range p.Rows {
		p.paintRow(c, row, max(cards, x))
	}
	diagram.PaintTrack(c, rail, p.Junction(), pt(p.Lane.X+rail, gate.Y))
	head, end := pt(p.Lane.Right()-rail, gate.Y), p.RowY(p.Rows-1)
	if p.Heap.H > 0 {
		end = p.Heap.Y + rail/2
		diagram.PaintTrack(c, rail, p.FromHeap(heapY)...)
		chevron(pt(p.Junction().X, (gate.Y+heapY)/2), draw.Up)
	}
	if p.Rows > 0 || p.Heap.H > 0 {
		diagram.PaintTrack(c, rail, head, pt(x, gate.Y), pt(x, end))
		chevron(pt(x, p.Dirty.Bottom()+p.Gap()+p.headingH()/2), draw.Down)
	}
	for row := 0; p.hasLeg() && row < p.Rows; row++ {
		way := p.UpLeg(row, p.Token)
		way[0].X -= p.Token / 4 // the edge of the seat
		diagram.PaintTrack(c, rail, way...)
	}
	diagram.PaintGate(c, gate, draw.Right, p.Token)
}

// paintRow joins the two seats of a worker's key to its card.
func (p *Places) paintRow(c *draw.Canvas, row int, end float64) {
	first, held := p.Seat(row, p.Token, true), p.Seat(row, p.Token, false)
	c.Line(first.X, first.Y, end, first.Y, draw.Soft, 1.5).Part = diagram.TrackMark
	seats := []point{held, first}
	if first == held {
		seats = seats[:1]
	}
	for _, at := range seats {
		c.Disc(at.X, at.Y, p.Token/4, draw.Plate, draw.Soft, 1.5).Part = diagram.TrackMark
	}
}

// Headings returns the lines above the lane, the overlap and the rows.
func (p *Places) Headings() (dirty, both, processing rect) {
	const corner = 9 // px
	dirty = rect{X: p.Dirty.X + corner, Y: p.Lane.Y - HeadingH, W: p.Lane.Right() - p.Dirty.X - corner, H: HeadingH}
	processing = p.Processing.Inset(p.RowsPad())
	processing.H = HeadingH
	return dirty, rect{X: p.Processing.X, Y: processing.Y, W: p.overlapW(), H: HeadingH}, processing
}
