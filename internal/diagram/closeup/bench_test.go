package closeup_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

func BenchmarkCloseUps(b *testing.B) {
	for _, view := range closeUps {
		f := filmWithNames(b, view, [3]string{"web", "invoice", "payment-gateway"})
		b.Run(view+"/step", func(b *testing.B) {
			for b.Loop() {
				pictureAt(f, f.Last(), view, scene.Wide, "en").Trips()
			}
		})
		b.Run(view+"/frame", func(b *testing.B) {
			pic := pictureAt(f, f.Last(), view, scene.Wide, "en")
			moves := pic.Trips()
			for i := 0; b.Loop(); i++ {
				diagram.At(pic.Shapes, moves, diagram.Total(moves)*float64(i%50)/50)
			}
		})
	}
}
