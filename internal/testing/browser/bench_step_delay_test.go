//go:build browser && bench

package browser

import (
	"slices"
	"testing"
	"time"
)

// pressStep resolves to the milliseconds from a click on Step until the painter has drawn.
const pressStep = `(async () => {
	const draws = meter.draws, start = performance.now();
	document.querySelector('[data-act=step]').click();
	while (meter.draws === draws) await new Promise((done) => setTimeout(done, 2));
	return performance.now() - start;
})()`

func TestTimingOfTheFirstFrameOfAStep(t *testing.T) {
	const steps, target = 6, 100 * time.Millisecond
	site := Serve(t)
	for _, id := range []string{"first-light", "worker-panics", "everyone-waits"} {
		t.Run(id, func(t *testing.T) {
			p := Open(t, site.URL+"/#predict=0&s="+id, Options{}).Ready()
			var cpu []time.Duration
			var elapsed []float64
			for range steps {
				windDown(p)
				before := p.Busy()
				elapsed = append(elapsed, Eval[float64](p, pressStep))
				cpu = append(cpu, (p.Busy() - before).Round(time.Millisecond))
			}
			t.Logf("main-thread CPU time %v, elapsed ms %.0f", cpu, elapsed)
			medianFrame(p, func() { p.Click("back"); p.Settle() })
			slices.Sort(cpu)
			if median := cpu[steps/2]; median > target {
				t.Errorf("the first frame takes %v, want at most %v", median, target)
			}
		})
	}
}
