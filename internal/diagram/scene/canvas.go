package scene

import (
	"math"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// rect4 is a zone: left, top, right, bottom.
type rect4 struct{ x0, y0, x1, y1 float64 }

func (r rect4) w() float64  { return r.x1 - r.x0 }
func (r rect4) h() float64  { return r.y1 - r.y0 }
func (r rect4) cx() float64 { return (r.x0 + r.x1) / 2 }
func (r rect4) cy() float64 { return (r.y0 + r.y1) / 2 }

func b2f(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// fitted reports whether runs have room when they are set as small as Prose sets them.
func fitted(room, size float64, runs ...draw.Run) bool {
	return draw.Width(runs, size)*math.Max(.88, 12/size) <= room
}

// canvas is what the figure of one state is drawn on.
type canvas struct {
	draw.Canvas
	s *state.State
}
