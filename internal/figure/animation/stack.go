package animation

import (
	"encoding/binary"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// stack holds layers in an order that paints every frame correctly. A shape gets a second layer only if
// two frames paint it in a different order.
type stack struct {
	layers []*layer
	byLook map[string][]*layer
}

// match pairs a shape of a frame with a layer.
type match struct {
	index int
	layer *layer
	below *match
}

// place returns a layer for each shape of a frame, and adds those that are missing. effects can be nil.
func (s *stack) place(shapes []draw.Shape, effects [][]*Effect) []*layer {
	if effects == nil {
		effects = make([][]*Effect, len(shapes))
	}
	if s.byLook == nil {
		s.byLook = map[string][]*layer{}
	}
	frame := s.reuse(shapes, effects)
	if !slices.Contains(frame, nil) {
		return frame
	}
	merged := make([]*layer, 0, len(s.layers)+len(shapes))
	copied := 0
	for i, l := range frame {
		if l != nil {
			merged = append(merged, s.layers[copied:l.depth+1]...)
			copied = l.depth + 1
			continue
		}
		frame[i] = &layer{shape: shapes[i], timing: timing{effects: effects[i]}}
		merged = append(merged, frame[i])
		look := LookOf(&shapes[i])
		s.byLook[look] = append(s.byLook[look], frame[i])
	}
	s.layers = append(merged, s.layers[copied:]...)
	for depth, l := range s.layers {
		l.depth = depth
	}
	return frame
}

// reuse returns an existing layer, or nil, for each shape. It finds the longest common subsequence of the
// frame and the stack with the Hunt-Szymanski algorithm.
func (s *stack) reuse(shapes []draw.Shape, effects [][]*Effect) []*layer {
	var look []byte
	best := []*match{nil} // best[n] is the lowest top of n matches in order
	for i := range shapes {
		look = AppendLook(look[:0], &shapes[i])
		candidates := s.byLook[string(look)]
		if len(candidates) > 1 {
			sort.Slice(candidates, func(a, b int) bool { return candidates[a].depth > candidates[b].depth })
		}
		for _, l := range candidates {
			if !slices.Equal(l.effects, effects[i]) {
				continue
			}
			n := sort.Search(len(best), func(n int) bool { return n > 0 && best[n].layer.depth >= l.depth })
			if n == len(best) {
				best = append(best, nil)
			}
			best[n] = &match{i, l, best[n-1]}
		}
	}
	frame := make([]*layer, len(shapes))
	for m := best[len(best)-1]; m != nil; m = m.below {
		frame[m.index] = m.layer
	}
	return frame
}

// LookOf returns a string that is equal for shapes that look the same and belong to the same key.
func LookOf(s *draw.Shape) string { return string(AppendLook(make([]byte, 0, 256), s)) }

// AppendLook appends the result of LookOf to b.
func AppendLook(b []byte, s *draw.Shape) []byte {
	b = append(b, byte(s.Kind), byte(s.Fill), byte(s.Stroke), byte(s.Hatch), byte(s.Anchor), bit(s.RoundCap))
	b = appendNumbers(b, s.X, s.Y, s.W, s.H, s.R, s.Frac, s.Size, s.Alpha, s.FillAlpha, s.StrokeAlpha, s.StrokeWidth, s.Dash[0], s.Dash[1],
		s.HatchPitch, s.HatchWidth, s.HatchAlpha, s.ClipX, s.ClipY, s.ClipW, s.ClipH, s.ClipR)
	for _, g := range s.Segs {
		b = appendNumbers(append(b, g.Op), g.X, g.Y, g.X1, g.Y1, g.X2, g.Y2)
	}
	for _, r := range s.Runs {
		b = appendNumbers(append(b, byte(r.Ink), bit(r.Bold), bit(r.Mono)), r.Size, float64(len(r.Text)))
		b = append(b, r.Text...)
	}
	return append(b, s.Key...)
}

func appendNumbers(b []byte, numbers ...float64) []byte {
	for _, v := range numbers {
		b = binary.AppendUvarint(b, uint64(int64(v*1e6+.5)))
	}
	return b
}

func bit(set bool) byte {
	if set {
		return 1
	}
	return 0
}
