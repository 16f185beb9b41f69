package scene

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Still returns the picture of s with the mark of the last trip since v.Prev, as an image shows it.
func Still(s *state.State, v View) []draw.Shape {
	if v.Prev == nil || v.Prev.Seq >= s.Seq {
		return Build(s, v)
	}
	return Draw(s, between(v.Prev, s), v).Still()
}
