package painter

import (
	"image"
	"math"
	"slices"
)

// damage lists the areas of the canvas that must be painted again. They never overlap.
type damage []image.Rectangle

// maxAreas limits damage, because each area takes a draw call and a search of the resting shapes.
const maxAreas = 12

func (d *damage) add(area image.Rectangle) {
	if area.Empty() {
		return
	}
	for i := d.partner(area); i >= 0; i = d.partner(area) {
		if area.In((*d)[i]) {
			return
		}
		area = area.Union((*d)[i])
		*d = slices.Delete(*d, i, i+1)
	}
	*d = append(*d, area)
}

// partner returns the index of the area with which a new one must merge, or -1. If the list is full, that is
// the area that grows least.
func (d damage) partner(area image.Rectangle) int {
	for i := range d {
		if overlap(&d[i], &area) {
			return i
		}
	}
	if len(d) < maxAreas {
		return -1
	}
	best, least := 0, math.MaxInt
	for i, other := range d {
		w := max(area.Max.X, other.Max.X) - min(area.Min.X, other.Min.X)
		h := max(area.Max.Y, other.Max.Y) - min(area.Min.Y, other.Min.Y)
		if growth := w*h - other.Dx()*other.Dy(); growth < least {
			best, least = i, growth
		}
	}
	return best
}

// overlap is like image.Rectangle.Overlaps, which the web app's build does not inline.
func overlap(a, b *image.Rectangle) bool {
	return a.Min.X < b.Max.X && b.Min.X < a.Max.X && a.Min.Y < b.Max.Y && b.Min.Y < a.Max.Y
}
