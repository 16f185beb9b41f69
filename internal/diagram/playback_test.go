package diagram

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
)

func TestPlaybackHasTheFramesOfAt(t *testing.T) {
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 84))
		shapes := func(n int) (all []draw.Shape) {
			for i := range n {
				all = append(all, draw.Shape{ID: strconv.Itoa(i), X: r.Float64()})
			}
			return all
		}
		still, moves := shapes(6), make([]Move, 1+r.IntN(8))
		for i := range moves {
			moves[i] = Move{
				ID: strconv.Itoa(1 + r.IntN(5)), Kind: MoveKind(r.IntN(int(Travel) + 1)), Shapes: shapes(1 + r.IntN(4)),
				StartMs: float64(r.IntN(10)), DurMs: float64(r.IntN(10)), Path: draw.From(1, 2).To(30, 2).To(30, 50).Segs[:r.IntN(4)],
			}
		}
		play := NewPlayback(still, moves)
		var last Frame
		var lastResting []draw.Shape
		for range 50 {
			ms := float64(r.IntN(42)-2) / 2
			f := play.At(ms)
			if !reflect.DeepEqual(f.Shapes, At(still, moves, ms)) {
				t.Fatalf("seed %d: the frames at %v ms differ", seed, ms)
			}
			if f.RestsLike(last) && !reflect.DeepEqual(f.Resting(), lastResting) {
				t.Fatalf("seed %d: the frame at %v ms hides a change of its resting shapes", seed, ms)
			}
			for i, s := range f.Resting() {
				if source := f.Source(i); source != nil && !reflect.DeepEqual(*source, s) {
					t.Fatalf("seed %d: shape %d at %v ms differs from its source", seed, i, ms)
				}
			}
			last, lastResting = f, slices.Clone(f.Resting())
		}
	}
}
