package router_test

import (
	"reflect"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/live"
)

// The rates keep changing for some seconds after the last reconcile, but only one view shows any.
func TestLivePaintsOnlyWhatChanged(t *testing.T) {
	for _, plan := range []string{pipeline.All, pipeline.Workqueue, pipeline.Store} {
		s := (&liveSession{pods: 3}).connect(t, "#p=live&view="+plan)
		s.deliver(live.Knob{Name: "failure", V: 0})
		s.elapse(20 * time.Second)
		// The second Add waits for the first reconcile, so the two rates end at different times.
		s.deliver(live.Knob{Name: "duration", V: 2})
		s.event("MODIFIED", 1)
		s.elapse(time.Second)
		s.event("MODIFIED", 1)
		s.elapse(4 * time.Second)
		if plan == pipeline.All {
			s.elapse(running.Lag + time.Second)
		}
		if s.Plan() != plan || s.Live.Model.Moving() {
			t.Fatalf("%s: the view is %s, moving=%t", plan, s.Plan(), s.Live.Model.Moving())
		}
		for range 10 {
			paints := s.paints
			before := scene.Build(s.Shown(), s.Canvas.Scene(s.Shown()))
			s.elapse(time.Second)
			changed := !reflect.DeepEqual(before, scene.Build(s.Shown(), s.Canvas.Scene(s.Shown())))
			showsRates := plan == pipeline.Workqueue // it rounds them
			if painted := s.paints > paints; changed && !painted || painted && !changed && !showsRates {
				t.Errorf("%s: painted=%t, but changed=%t", plan, painted, changed)
			}
		}
	}
}
