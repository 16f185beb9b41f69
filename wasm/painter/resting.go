package painter

import (
	"image"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

// resting holds the shapes that stand still, and finds the areas in which they have changed.
type resting struct {
	shapes, spare []*keptShape // in paint order
	byPlace       map[place]*keptShape
	updates       int
	damage        damage
}

// keptShape is a shape with its triangles.
type keptShape struct {
	stamp
	bounds image.Rectangle
	index  int         // in resting.shapes
	update int         // the last one that contained the shape
	source *draw.Shape // see diagram.Frame.Source
	shape  *draw.Shape // kept apart, so that a search reads little memory
}

// update replaces the shapes. Only the shapes that keep their look and their order cause no damage.
func (r *resting) update(f *diagram.Frame, c *cutter) {
	shapes := f.Resting()
	before, next := r.shapes, 0
	r.shapes, r.spare = r.spare[:0], before
	r.updates++
	for i := range shapes {
		source := f.Source(i)
		var k *keptShape
		if source != nil && next < len(before) && before[next].source == source {
			k = before[next]
		} else {
			k = r.find(&shapes[i], before[next:])
		}
		switch {
		case k == nil:
			k = r.keep(&shapes[i], c)
			r.damage.add(k.bounds)
		case k.index >= next: // an earlier shape was skipped, so its area is already damaged
			r.skip(before[next:k.index])
			next = k.index + 1
		}
		k.index, k.update, k.source = i, r.updates, source
		r.shapes = append(r.shapes, k)
	}
	r.skip(before[next:])
	for _, k := range before {
		if k.update != r.updates && r.byPlace[placeOf(k.shape)] == k {
			delete(r.byPlace, placeOf(k.shape))
		}
	}
	clear(before)
}

// find returns an equal shape of the previous update that this update has not used, or nil.
func (r *resting) find(s *draw.Shape, remaining []*keptShape) *keptShape {
	if len(remaining) > 0 && looksLike(s, remaining[0].shape) {
		return remaining[0]
	}
	if k := r.byPlace[placeOf(s)]; k != nil && k.update != r.updates && looksLike(s, k.shape) {
		return k
	}
	return nil
}

func (r *resting) skip(shapes []*keptShape) {
	for _, k := range shapes {
		r.damage.add(k.bounds)
	}
}

// keep cuts a new shape. It copies the shape's slices, because the caller can reuse them.
func (r *resting) keep(s *draw.Shape, c *cutter) *keptShape {
	own := *s
	k := &keptShape{stamp: c.stamp(s), shape: &own}
	k.bounds = k.pixels()
	k.shape.Segs = slices.Clone(s.Segs)
	k.shape.Runs = slices.Clone(s.Runs)
	if r.byPlace == nil {
		r.byPlace = map[place]*keptShape{}
	}
	r.byPlace[placeOf(s)] = k
	return k
}

// appendWithin appends the shapes that touch an area, in paint order.
func (r *resting) appendWithin(stamps []stamp, area image.Rectangle) []stamp {
	for _, k := range r.shapes {
		if overlap(&k.bounds, &area) {
			stamps = append(stamps, k.stamp)
		}
	}
	return stamps
}

// place is a hash of a shape's position, size and colours. If two shapes share it, only the later one is found.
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

// looksLike reports whether two shapes have the same triangles.
func looksLike(a, b *draw.Shape) bool {
	return a.Kind == b.Kind && a.X == b.X && a.Y == b.Y && a.W == b.W && a.H == b.H && a.R == b.R && a.Frac == b.Frac &&
		a.Fill == b.Fill && a.FillAlpha == b.FillAlpha && a.Alpha == b.Alpha &&
		a.Stroke == b.Stroke && a.StrokeAlpha == b.StrokeAlpha && a.StrokeWidth == b.StrokeWidth && a.Dash == b.Dash && a.RoundCap == b.RoundCap &&
		a.Hatch == b.Hatch && a.HatchPitch == b.HatchPitch && a.HatchWidth == b.HatchWidth && a.HatchAlpha == b.HatchAlpha &&
		a.ClipX == b.ClipX && a.ClipY == b.ClipY && a.ClipW == b.ClipW && a.ClipH == b.ClipH && a.ClipR == b.ClipR &&
		a.Size == b.Size && a.Anchor == b.Anchor && slices.Equal(a.Runs, b.Runs) && slices.Equal(a.Segs, b.Segs)
}
