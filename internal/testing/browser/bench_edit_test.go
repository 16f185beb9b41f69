//go:build browser && bench

package browser

import (
	"slices"
	"strings"
	"testing"
)

// ordinaryBlock has twelve lines, the names of Pods and three workers.
const ordinaryBlock = `Add shop/web-7c79c4bf97-x2k4p
Add shop/web-7c79c4bf97-9hq7d
Add shop/web-7c79c4bf97-m5zrw
W1 Get
W2 Get
W3 Get
Add shop/web-7c79c4bf97-x2k4p
W1 Done
W2 Done
W3 Done
W1 Get
W1 Done
`

// longestTaskOfAKey types a key into a block's last comment, and returns the CPU time of the main thread's longest task
// until the new figure shows, ms.
func longestTaskOfAKey(p *Page) (longest float64) {
	events := traceOf(p, func() {
		Eval[bool](p, `(window.lastFigure = `+inPreview+`, performance.mark("key"), true)`)
		p.Key("x")
		p.Wait(`(figure => figure && figure !== lastFigure)(` + inPreview + `) && location.hash.includes('iq=')`)
		p.Settle()
	})
	key := events[slices.IndexFunc(events, func(e traceEvent) bool { return e.Name == "key" })]
	for _, e := range events {
		if onMainThread := e.Process == key.Process && e.Thread == key.Thread; onMainThread && e.Name == "RunTask" {
			longest = max(longest, e.CPU/1000)
		}
	}
	return longest
}

func TestTimingOfAKeyInTheEditor(t *testing.T) {
	const keys, targetMs = 3, 100
	for _, size := range []struct {
		name  string
		times int
	}{{"12 lines", 1}, {"120 lines", 10}} {
		t.Run(size.name, func(t *testing.T) {
			p := editor(t, "&lang=en", Options{})
			previewShows(p, "tea")
			typesInto(p, strings.Repeat(ordinaryBlock, size.times)+"# ")
			previewShows(p, "x2k4p")
			Eval[bool](p, `(`+inRich+`.focus(), true)`)
			var longest []float64
			for range keys {
				longest = append(longest, longestTaskOfAKey(p))
			}
			t.Logf("CPU time of the main thread's longest task for each key: %.0f ms", longest)
			if slices.Sort(longest); longest[keys/2] > targetMs {
				t.Errorf("the median is %.0f ms, want at most %d", longest[keys/2], targetMs)
			}
		})
	}
}
