package diagram

import (
	"math"
	"math/bits"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// This file paints the parts of a workqueue, so that they look the same in every graph.

// The IDs of the frames that say which set a token is in.
const (
	DirtyZone      = "zone:dirty"
	ProcessingZone = "zone:processing"
	HeapZone       = "zone:heap"
)

// The messages that name the parts. What follows two spaces in a message is an explanation that can be left out.
const (
	WorkqueueTitle  = "diagram.queue"
	DirtyTitle      = "stage.dirty"
	LaneTitle       = "diagram.queue.name"
	BothTitle       = "diagram.both"
	ProcessingTitle = "diagram.processing"
	HeapTitle       = "diagram.heap"
)

// BoxMark is the Part of frames and titles that are never the subject of a step.
const BoxMark = "box"

// GateID is the ID of the gate.
const GateID = "zone:gate"

// GateGap is the distance from the middle of the gate to a token that waits before it, px.
const GateGap = 5.0

// SetRadius is the radius of the corners of a set, px.
const SetRadius = 10

func paintRect(c *draw.Canvas, r layout.Rect, radius float64, fill, stroke draw.Ink, width float64) *draw.Shape {
	return c.Box(r.X, r.Y, r.W, r.H, radius, fill, stroke, width)
}

// PaintSets draws the dirty and processing sets, which can overlap. It leaves out a set without a width.
func PaintSets(c *draw.Canvas, dirty, processing layout.Rect) {
	if dirty.W > 0 {
		paintRect(c, dirty, SetRadius, draw.DirtyTint, draw.None, 0).ID = DirtyZone
	}
	if processing.W > 0 {
		held := paintRect(c, processing, SetRadius, draw.ProcTint, draw.None, 0)
		held.ID, held.FillAlpha = ProcessingZone, 0.6
	}
	if dirty.W > 0 { // the overlap gets both colours
		tint := paintRect(c, dirty, SetRadius, draw.Dirty, draw.Dirty, 1.5)
		tint.Part, tint.FillAlpha, tint.StrokeAlpha = BoxMark, 0.04, 0.5
	}
	if processing.W > 0 { // high contrast doubles a width of 2, to tell the sets apart
		border := paintRect(c, processing, SetRadius, draw.None, draw.Proc, 2)
		border.Part, border.StrokeAlpha = BoxMark, 0.4
	}
}

// PaintGate draws the bar at which an Add is merged or admitted, across a track that runs in a direction, in
// degrees. size is the height of a token. Paint it after the tracks.
func PaintGate(c *draw.Canvas, at layout.Point, direction, size float64) {
	const thickness = 6
	w, h := float64(thickness), size+6
	if direction == draw.Down || direction == draw.Up {
		w, h = h, w
	}
	bar := c.Box(at.X-w/2, at.Y-h/2, w, h, thickness/2, draw.Dirty, draw.None, 0)
	bar.ID, bar.Part = GateID, BoxMark
}

// PauseID is the ID of the sign of a paused queue.
const PauseID = "paused"

// PaintPause draws the sign that stops Get, for tokens of some size: two bars on a plate.
func PaintPause(c *draw.Canvas, at layout.Point, size float64) {
	side := size * 0.7
	plate := c.Box(at.X-side/2, at.Y-side/2, side, side, side/4, draw.Text2, draw.None, 0)
	plate.ID, plate.Part = PauseID, BoxMark
	for _, left := range []float64{-0.24, 0.07} {
		c.Box(at.X+left*side, at.Y-side*0.27, side*0.17, side*0.54, 1, draw.Bg, draw.None, 0).Part = BoxMark
	}
}

// PaintHeapBox draws the pale box of the delay heap. Paint it after the tracks, so that they end at its edge.
func PaintHeapBox(c *draw.Canvas, r layout.Rect) {
	paintRect(c, r, SetRadius, draw.Plate, draw.None, 0).Part = TrackMark
	box := paintRect(c, r, SetRadius, draw.Wait, draw.Wait, 1.25)
	box.ID, box.FillAlpha, box.StrokeAlpha = HeapZone, 0.04, 0.45
}

// HeapLevel returns the level of entry i of a binary heap. The root has level 0.
func HeapLevel(i int) int { return bits.Len(uint(i+1)) - 1 }

// HeapSlot returns the centre of entry i, and the width that the entry has to itself, in a tree of some width
// whose levels are rowH px apart.
func HeapSlot(root layout.Point, width, rowH float64, i int) (at layout.Point, room float64) {
	level := HeapLevel(i)
	inLevel := 1 << level
	room = width / float64(inLevel)
	x := root.X - width/2 + (float64(i+1-inLevel)+0.5)*room
	return layout.Point{X: math.Round(x), Y: root.Y + math.Round(float64(level)*rowH)}, room
}

// PaintHeapEdge joins an entry of the heap to its parent.
func PaintHeapEdge(c *draw.Canvas, child, parent layout.Point) *draw.Shape {
	edge := c.Line(child.X, child.Y, parent.X, parent.Y, draw.Wait, 1.5)
	edge.Part, edge.StrokeAlpha = TrackMark, 0.45
	return edge
}

// WorkerCard is a worker: its name above a progress bar. It needs a height of at least 26 px.
type WorkerCard struct {
	layout.Rect
	Name     string // it must fit
	TextSize float64
}

// UnknownProgress is the progress of a reconcile whose length is unknown or zero. Its bar is striped.
const UnknownProgress = -1.0

// Bar returns the place of the progress bar.
func (w WorkerCard) Bar() layout.Rect {
	const height, roomyCard = 6, 36
	inset := 3.0
	if w.H >= roomyCard && w.W >= roomyCard {
		inset = 7
	}
	return layout.Rect{X: w.X + inset, Y: w.Bottom() - inset - height, W: w.W - 2*inset, H: height}
}

// Paint draws the card of an idle worker. Its first shape is its frame.
func (w WorkerCard) Paint(c *draw.Canvas) {
	bar := w.Bar()
	paintRect(c, w.Rect, min(7, w.W/4), draw.Plate, draw.Proc, 1.25).StrokeAlpha = 0.45
	if w.Name != "" {
		c.Words(w.Centre().X, bar.Y-(bar.X-w.X), w.TextSize, draw.Middle, draw.Text, draw.Bold(w.Name))
	}
	paintRect(c, bar, bar.H/2, draw.Body, draw.None, 0)
}

// PaintProgress fills a share of a worker's bar, from 0 to 1, in the colour of its key.
func PaintProgress(c *draw.Canvas, bar layout.Rect, ink draw.Ink, share float64) {
	s := paintRect(c, bar, bar.H/2, draw.None, draw.None, 0)
	if share == UnknownProgress {
		s.Hatch, s.HatchPitch, s.HatchWidth = ink, 6, 4
		return
	}
	s.W, s.Fill = max(bar.H, bar.W*min(1, share)), ink
}
