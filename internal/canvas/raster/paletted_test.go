package raster

import (
	"image"
	"image/color"
	"testing"
)

func TestPalettedKeepsAreasAndStaysCloseElsewhere(t *testing.T) {
	area, img := color.RGBA{16, 21, 28, 255}, image.NewRGBA(image.Rect(0, 0, 64, 64))
	for y := range 64 {
		for x := range 64 {
			if img.SetRGBA(x, y, area); x >= 32 {
				img.SetRGBA(x, y, color.RGBA{uint8(x), uint8(y), 28, 255})
			}
		}
	}
	out := Paletted(img)
	for y := range 64 {
		for x := range 64 {
			got, want := out.At(x, y).(color.RGBA), img.RGBAAt(x, y)
			dr, dg := int(got.R)-int(want.R), int(got.G)-int(want.G)
			if want == area && got != want || max(dr, -dr, dg, -dg) > 8 {
				t.Fatalf("pixel %d,%d is %v, want %v", x, y, got, want)
			}
		}
	}
}
