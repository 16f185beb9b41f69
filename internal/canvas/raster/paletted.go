package raster

import (
	"image"
	"image/color"
)

// Paletted reduces an opaque image to 256 colours, which makes its PNG much smaller. Areas keep their
// colour; only antialiased edges change.
func Paletted(img *image.RGBA) *image.Paletted {
	seen := map[color.RGBA]int{}
	eachRun(img, func(c color.RGBA, _, _, n int) { seen[c] += n })
	colours, index := palette(seen, 256)
	out := image.NewPaletted(img.Rect, colours)
	eachRun(img, func(c color.RGBA, x, y, n int) {
		run, i := out.Pix[out.PixOffset(x, y):][:n], index[c]
		for at := range run {
			run[at] = i
		}
	})
	return out
}

// eachRun visits each horizontal run of n pixels of one colour.
func eachRun(img *image.RGBA, visit func(c color.RGBA, x, y, n int)) {
	for y := img.Rect.Min.Y; y < img.Rect.Max.Y; y++ {
		for x := img.Rect.Min.X; x < img.Rect.Max.X; {
			c, n := img.RGBAAt(x, y), 1
			for x+n < img.Rect.Max.X && img.RGBAAt(x+n, y) == c {
				n++
			}
			c.A = 255
			visit(c, x, y, n)
			x += n
		}
	}
}
