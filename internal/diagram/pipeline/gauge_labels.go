package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// axisLabels writes labels in one line, and leaves out any that would touch an earlier one.
type axisLabels struct {
	canvas  *draw.Canvas
	room    layout.Rect
	y, size float64
	taken   [][2]float64
}

// newAxisLabels returns a line with the width of room and the baseline y.
func newAxisLabels(c *draw.Canvas, room layout.Rect, y, size float64) *axisLabels {
	return &axisLabels{canvas: c, room: room, y: y, size: size}
}

// Put centres a label on x, or as near as the room allows. It returns nil if the place is taken.
func (l *axisLabels) Put(x float64, runs ...draw.Run) *draw.Shape {
	const gap = 4
	w := draw.Width(runs, l.size)
	left := max(l.room.X, min(x-w/2, l.room.Right()-w))
	touches := func(span [2]float64) bool { return left < span[1]+gap && span[0] < left+w+gap }
	if w > l.room.W || slices.ContainsFunc(l.taken, touches) {
		return nil
	}
	l.Reserve(left, left+w)
	return l.canvas.Words(left+w/2, l.y, l.size, draw.Middle, draw.Text2, runs...)
}

// Reserve keeps later labels out of a stretch of the line.
func (l *axisLabels) Reserve(left, right float64) { l.taken = append(l.taken, [2]float64{left, right}) }
