package raster

import (
	"image"
	"slices"
)

// For an area up to maxExact pixels wide and high, the rasterizer computes with integers. For a larger one it adds
// floats, in an order that depends on the processor. We draw that in tiles, so that the command and the npm package
// write the same bytes. The tiles are small, because the integers' error grows along an edge.
const maxExact, tileSize = 512, 64

// mask is how much of each pixel in at lies inside contours.
func (p *painter) mask(lines []contour, at image.Rectangle) *image.Alpha {
	mask := image.NewAlpha(at)
	switch {
	case at.Empty():
	case at.Dx() <= maxExact && at.Dy() <= maxExact:
		p.rasterize(mask, lines, false)
	default:
		for y := at.Min.Y; y < at.Max.Y; y += tileSize {
			for x := at.Min.X; x < at.Max.X; x += tileSize {
				tile := image.NewAlpha(image.Rect(x, y, x+tileSize, y+tileSize).Intersect(at))
				p.rasterize(tile, lines, true)
				for row := range tile.Rect.Dy() {
					copy(mask.Pix[mask.PixOffset(x, y+row):], tile.Pix[row*tile.Stride:][:tile.Stride])
				}
			}
		}
	}
	return mask
}

// rasterize fills a mask. For a tile, it moves the parts of edges that are outside onto the tile's border, where they
// enclose the same pixels.
func (p *painter) rasterize(mask *image.Alpha, lines []contour, isTile bool) {
	at := mask.Rect
	p.ras.Reset(at.Dx(), at.Dy())
	x0, y0, w, h := float64(at.Min.X), float64(at.Min.Y), float64(at.Dx()), float64(at.Dy())
	place := func(x, y float64) (float32, float32) {
		if isTile {
			x, y = min(max(x, 0), w), min(max(y, 0), h)
		}
		return float32(x), float32(y)
	}
	for _, line := range lines {
		if len(line) == 0 {
			continue
		}
		p.ras.MoveTo(place(line[0].X-x0, line[0].Y-y0))
		for i, from := range line {
			to := line[(i+1)%len(line)]
			if isTile {
				x, y, dx, dy := from.X-x0, from.Y-y0, to.X-from.X, to.Y-from.Y
				crossings := [...]float64{-x / dx, (w - x) / dx, -y / dy, (h - y) / dy}
				slices.Sort(crossings[:])
				for _, t := range crossings {
					if 0 < t && t < 1 {
						p.ras.LineTo(place(x+t*dx, y+t*dy))
					}
				}
			}
			p.ras.LineTo(place(to.X-x0, to.Y-y0))
		}
	}
	p.ras.Draw(mask, at, image.Opaque, image.Point{})
}
