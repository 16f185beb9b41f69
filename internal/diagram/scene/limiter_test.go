package scene_test

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
)

func TestDiagramNamesTheRateLimiter(t *testing.T) {
	for _, c := range []struct {
		config sim.Config
		want   string
	}{
		{sim.Config{}, "controller-runtime"},
		{sim.Config{QPS: 10, Burst: 100}, "client-go"},
		{sim.Config{QPS: 1, Burst: 2}, "custom"},
		{sim.Config{Base: time.Second, Max: time.Minute}, "custom"},
	} {
		w := simtest.Play(t, c.config, "AddRateLimited a")
		for _, v := range []scene.View{{}, {Plan: pipeline.All}, {Plan: pipeline.Heap}, {Layout: scene.Embed},
			{Layout: scene.Embed, Plan: pipeline.Heap}, {Layout: scene.Phone, Plan: pipeline.Heap}} {
			if got := strings.Join(diagramLabels(simtest.Fold(w), v), "|"); strings.Contains(got, "limiter: ") {
				t.Errorf("layout %d, %q names a limiter whose settings are unknown: %s", v.Layout, v.Plan, got)
			}
			v.Detail.Base, v.Detail.Cap = w.Ladder()
			if got := strings.Join(diagramLabels(simtest.Fold(w), v), "|"); !strings.Contains(got, "limiter: "+c.want) {
				t.Errorf("layout %d, %q does not name %s: %s", v.Layout, v.Plan, c.want, got)
			}
		}
	}
}
