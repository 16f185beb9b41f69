package raster

import (
	"image"
	"math/rand/v2"
	"testing"

	"golang.org/x/image/vector"
)

func TestTilesCoverWhatOneLargeMaskWould(t *testing.T) {
	const seed, tolerance = 1, 256*tileSize/512 + 2 // an edge drifts by up to 1/512 of a pixel in each row
	random := rand.New(rand.NewPCG(seed, seed))
	at := image.Rect(-20, 30, 900, 700)
	for range 20 {
		triangle := make(contour, 3)
		whole := vector.NewRasterizer(at.Dx(), at.Dy())
		for i := range triangle {
			x, y := random.Float64()*float64(at.Dx()), random.Float64()*float64(at.Dy())
			triangle[i].X, triangle[i].Y = x+float64(at.Min.X), y+float64(at.Min.Y)
			if i == 0 {
				whole.MoveTo(float32(x), float32(y))
			}
			whole.LineTo(float32(x), float32(y))
		}
		whole.ClosePath()
		want := image.NewAlpha(at)
		whole.Draw(want, at, image.Opaque, image.Point{})
		for i, got := range new(painter).mask([]contour{triangle}, at).Pix {
			if diff := int(got) - int(want.Pix[i]); max(diff, -diff) > tolerance {
				t.Fatalf("seed %d, %v: pixel %d is %d, want %d", seed, triangle, i, got, want.Pix[i])
			}
		}
	}
}
