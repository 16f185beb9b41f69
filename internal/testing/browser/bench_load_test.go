//go:build browser && bench

package browser

import (
	"testing"
	"time"
)

// TestLoadTiming polls 10,000 objects for a simulated hour, which is about 600,000 reconciles.
func TestLoadTiming(t *testing.T) {
	const target = 4 * time.Second
	for _, queue := range []string{"client-go", "priority"} {
		p := openLoad(t, "load.objects=10&load.workers=50&load.reconcile=100ms&load.duration=1h&load.queue="+queue, Options{ReducedMotion: true})
		settle(p)
		Eval[bool](p, `window.longest = 0, new PerformanceObserver(list => list.getEntries().forEach(e => longest = Math.max(longest, e.duration)))
			.observe({type: "longtask"}), true`)
		start := time.Now()
		enterLoad(p, "objects", "10000")
		has(p, ".load-facts", "600,")
		answered := time.Since(start)
		p.Wait(loadIsReady)
		t.Logf("%s: the answer took %v, all fixes %v, and the longest task %.0f ms", queue, answered, time.Since(start), Eval[float64](p, "longest"))
		if answered > target {
			t.Errorf("%s: want at most %v", queue, target)
		}
	}
}
