package loop

import "github.com/informerscope/informerscope/internal/diagram/scene"

// The wide control loop fills the stage. A stage outside these sizes, in px, scales it.
const (
	MinWideW, minWideH = 700.0, 300.0
	maxWideW, maxWideH = 900.0, 500.0
)

// Room returns View.W and View.H for the wide layout on a stage of that size.
func Room(stageW, stageH float64) (w, h float64) {
	scale := max(1, min(stageW/maxWideW, stageH/maxWideH))
	w, h = max(stageW/scale-2*scene.Margin, MinWideW), max(stageH/scale-2*scene.Margin, minWideH)
	return min(w, h*3), min(h, w*.7)
}
