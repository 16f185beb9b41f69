package scene_test

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/text"
)

// diagramLabels returns the English labels of a diagram.
func diagramLabels(s *state.State, v scene.View) (labels []string) {
	v.Text = text.For("en").Text
	for _, shape := range scene.Build(s, v) {
		label := ""
		for _, r := range shape.Runs {
			label += r.Text
		}
		if label != "" {
			labels = append(labels, label)
		}
	}
	return labels
}

func TestDelayAxisCountsFailuresOnlyForBackoff(t *testing.T) {
	for script, want := range map[string]bool{
		"AddRateLimited a":                             true,
		"AddRateLimited a; AddRateLimited b":           false, // b waits for a token
		"AddRateLimited a; AddRateLimited b; Forget b": false,
		"AddAfter a 5s":                                false,
	} {
		s := simtest.Fold(simtest.Play(t, sim.Config{QPS: 1, Burst: 1}, script))
		for _, layout := range []scene.Layout{scene.Wide, scene.Embed, scene.Phone} {
			labels := diagramLabels(s, scene.View{Plan: pipeline.Heap, Layout: layout})
			if slices.Contains(labels, "19+") != want || !want && !slices.Contains(labels, "10 s") {
				t.Errorf("%s, layout %d: want failure counts = %v, got %q", script, layout, want, labels)
			}
		}
	}
}
