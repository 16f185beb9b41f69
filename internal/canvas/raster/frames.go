package raster

import (
	"image"
	"reflect"
	"slices"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Frames returns a function like Paint for the frames of an animation. It repaints only the areas that differ
// from the frame before. Do not modify the shapes or the images afterwards.
func Frames(w, h, scale float64, pal draw.Palette, fonts *Fonts) func([]draw.Shape) (*image.RGBA, error) {
	var last *image.RGBA
	var before []draw.Shape
	return func(shapes []draw.Shape) (img *image.RGBA, err error) {
		if last == nil {
			img, err = Paint(shapes, w, h, scale, pal, fonts)
		} else {
			img = &image.RGBA{Pix: slices.Clone(last.Pix), Stride: last.Stride, Rect: last.Rect}
			for _, area := range changedAreas(before, shapes, scale) {
				within := slices.DeleteFunc(slices.Clone(shapes), func(s draw.Shape) bool { return !reach(s, scale).Overlaps(area) })
				paintOn(img.SubImage(area).(*image.RGBA), within, scale, pal, fonts)
			}
		}
		last, before = img, shapes
		return img, err
	}
}

// changedAreas returns separate rectangles outside which two frames paint the same shapes in the same order.
func changedAreas(before, after []draw.Shape, scale float64) (areas []image.Rectangle) {
	var changed []draw.Shape
	for _, s := range after {
		i := slices.IndexFunc(before, func(b draw.Shape) bool { return b.X == s.X && b.Y == s.Y && reflect.DeepEqual(b, s) })
		if i < 0 {
			changed = append(changed, s)
			continue
		}
		changed = append(changed, before[:i]...)
		before = before[i+1:]
	}
	for _, s := range append(changed, before...) {
		area := reach(s, scale)
		for i := slices.IndexFunc(areas, area.Overlaps); i >= 0; i = slices.IndexFunc(areas, area.Overlaps) {
			area = area.Union(areas[i])
			areas = slices.Delete(areas, i, i+1)
		}
		areas = append(areas, area)
	}
	return areas
}

// reach returns the pixels that a shape can touch.
func reach(s draw.Shape, scale float64) image.Rectangle {
	x0, y0, x1, y1 := s.Bounds()
	dx, dy := s.StrokeWidth, s.StrokeWidth
	if s.Kind == draw.Words { // a fallback font can be larger than the one that was measured
		dx, dy = s.Size+(x1-x0)/2, s.Size/2
	}
	return image.Rect(int((x0-dx)*scale), int((y0-dy)*scale), int((x1+dx)*scale), int((y1+dy)*scale)).Inset(-2)
}
