package graph

import (
	"slices"

	"github.com/informerscope/informerscope/wasm/draw"
)

// reuse keeps the triangles of the previous picture's shapes. Most shapes stay where they are from one
// picture to the next, and cutting them into triangles is the largest cost of painting.
type reuse struct {
	now, before cutShapes
}

// cutShapes holds shapes with their triangles.
type cutShapes struct {
	byPlace map[place]int32 // index in shapes
	shapes  []cutShape
	segs    []draw.Seg // copies, because the caller can reuse its own
	verts   []vertex
	tris    []uint32
}

// cutShape is a shape and where its vertices and indices start and end.
type cutShape struct {
	shape       draw.Shape
	verts, tris [2]int
}

// place is a hash of a shape's position, size and colours. If two shapes share it, only the later one is reused.
type place uint64

func placeOf(s *draw.Shape) place {
	x, y := s.X, s.Y
	if n := len(s.Segs); n > 0 {
		x, y = s.Segs[0].X+3*s.Segs[n/2].X, s.Segs[0].Y+3*s.Segs[n/2].Y
	}
	h := place(s.Kind)
	for _, v := range [...]float64{x, y, s.W, s.H, s.R, float64(s.Fill), float64(s.Stroke), float64(s.Hatch)} {
		h = h*1_000_003 + place(int64(v*16))
	}
	return h
}

// next starts a picture. If keep is false, the scale or the colours have changed, and nothing is reused.
func (r *reuse) next(keep bool) {
	r.before, r.now = r.now, r.before
	r.now.shapes, r.now.segs, r.now.verts, r.now.tris = r.now.shapes[:0], r.now.segs[:0], r.now.verts[:0], r.now.tris[:0]
	if r.now.byPlace == nil {
		r.now.byPlace = map[place]int32{}
	}
	clear(r.now.byPlace)
	if !keep {
		clear(r.before.byPlace)
	}
}

// find returns the triangles of an equal shape in the previous picture.
func (r *reuse) find(s *draw.Shape) (verts []vertex, tris []uint32, ok bool) {
	i, ok := r.before.byPlace[placeOf(s)]
	if !ok || !looksLike(s, &r.before.shapes[i].shape) {
		return nil, nil, false
	}
	c := &r.before.shapes[i]
	return r.before.verts[c.verts[0]:c.verts[1]], r.before.tris[c.tris[0]:c.tris[1]], true
}

// keep stores the triangles of a shape for the next picture.
func (r *reuse) keep(s *draw.Shape, verts []vertex, tris []uint32) {
	c := &r.now
	c.byPlace[placeOf(s)] = int32(len(c.shapes))
	own := *s
	c.segs = append(c.segs, s.Segs...)
	own.Segs = c.segs[len(c.segs)-len(s.Segs):]
	c.shapes = append(c.shapes, cutShape{own, [2]int{len(c.verts), len(c.verts) + len(verts)}, [2]int{len(c.tris), len(c.tris) + len(tris)}})
	c.verts, c.tris = append(c.verts, verts...), append(c.tris, tris...)
}

// looksLike reports whether two shapes that are not text have the same triangles.
func looksLike(a, b *draw.Shape) bool {
	return a.Kind == b.Kind && a.X == b.X && a.Y == b.Y && a.W == b.W && a.H == b.H && a.R == b.R && a.Frac == b.Frac &&
		a.Fill == b.Fill && a.FillAlpha == b.FillAlpha && a.Alpha == b.Alpha &&
		a.Stroke == b.Stroke && a.StrokeAlpha == b.StrokeAlpha && a.StrokeWidth == b.StrokeWidth && a.Dash == b.Dash && a.RoundCap == b.RoundCap &&
		a.Hatch == b.Hatch && a.HatchPitch == b.HatchPitch && a.HatchWidth == b.HatchWidth && a.HatchAlpha == b.HatchAlpha &&
		a.ClipX == b.ClipX && a.ClipY == b.ClipY && a.ClipW == b.ClipW && a.ClipH == b.ClipH && a.ClipR == b.ClipR &&
		slices.Equal(a.Segs, b.Segs)
}
