package painter

import (
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/canvas/outline"
)

// BenchmarkMeshOfTenThousandSquares is the worst a stage has to show: a square a key.
func BenchmarkMeshOfTenThousandSquares(b *testing.B) {
	s := draw.Shape{Kind: draw.Path, Fill: draw.Dirty, FillAlpha: .75}
	for i := range 10_000 {
		x, y := float64(i/100*5), float64(i%100*5)
		s.Segs = append(s.Segs, outline.Seg{Op: 'M', X: x, Y: y}, outline.Seg{Op: 'L', X: x + 4, Y: y},
			outline.Seg{Op: 'L', X: x + 4, Y: y + 4}, outline.Seg{Op: 'L', X: x, Y: y + 4}, outline.Seg{Op: 'Z', X: x, Y: y})
	}
	var m mesh
	b.ReportAllocs()
	for range b.N {
		m.build([]draw.Shape{s}, draw.Light(), 1, 0, 0, nil)
	}
}
