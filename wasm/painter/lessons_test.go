package painter

import (
	"math"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
)

// The browser tests paint only a few lessons with WebGL.
func TestEveryStepOfEveryLessonHasAValidMesh(t *testing.T) {
	var m mesh
	anyLabel := func(string, bool, bool, float64, bool) (label, bool) { return label{w: 8, h: 8, advance: 8}, true }
	for _, l := range scenarios.List() {
		f, err := film.Record(l, l.Engines[len(l.Engines)-1])
		if err != nil {
			t.Fatal(err)
		}
		for step := range f.Last() + 1 {
			batches := m.build(f.Panel(step, film.Look{}).Shapes, draw.Light(), 1, 0, 0, anyLabel)
			if len(batches) == 0 {
				t.Errorf("%s, step %d: nothing is painted", l.ID, step)
			}
			for _, b := range batches {
				for _, i := range b.indices {
					if int(i) >= len(b.vertices) || math.IsNaN(float64(b.vertices[i].x+b.vertices[i].y)) {
						t.Fatalf("%s, step %d: vertex %d of %d is missing or has no position", l.ID, step, i, len(b.vertices))
					}
				}
			}
		}
	}
}
