//go:build browser && bench

package browser

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

// Bars of live mode: the part of a core that is script while nothing happens, and the script of
// an event, with 1,000 objects, at a rate at which pictures follow each other. An event that comes
// alone finds nothing of the program in the processor's caches, and shares its picture with no other.
// A test of time needs room for a busy machine (slack).
const (
	liveRestBar  = .03
	liveEventBar = 4 * time.Millisecond
	liveAloneBar = 8 * time.Millisecond
)

// Live mode costs next to nothing while nothing happens, and an event costs what it changes.
func TestLiveIsCheapAtRestAndForAnEvent(t *testing.T) {
	p := quiet(t, 1000, Options{ReducedMotion: true}) // the frames of an event's trip have their own benchmark
	time.Sleep(2 * time.Second)
	draws := p.Meter().Draws
	var rest []float64
	for range 3 {
		rest = append(rest, pace(p))
	}
	idle := slices.Min(rest)
	t.Logf("live at rest, 1,000 objects: %.1f %% of a core is script, bar %.0f %%; %d pictures in 6 s", idle*100, liveRestBar*100, p.Meter().Draws-draws)
	if idle > slack*liveRestBar {
		t.Errorf("at rest %.1f %% of a core is script, want %.0f %%", idle*100, liveRestBar*100)
	}

	for _, c := range []struct {
		rate, n int // events a second, and how many
		bar     time.Duration
	}{{20, 100, liveEventBar}, {2, 12, liveAloneBar}} {
		var took []time.Duration
		for range 3 {
			from, start := p.Script(), time.Now()
			Eval[bool](p, fmt.Sprintf(`new Promise(done => { let i = 0; const t = setInterval(() => { quiet.tell('MODIFIED', i*7%%1000); if (++i === %d) { clearInterval(t); setTimeout(done, 400, true) } }, %d) })`, c.n, 1000/c.rate))
			took = append(took, (p.Script()-from-time.Duration(idle*float64(time.Since(start))))/time.Duration(c.n))
		}
		each := slices.Min(took)
		t.Logf("live, 1,000 objects, %d events a second: %.2f ms of script an event, bar %v", c.rate, each.Seconds()*1e3, c.bar)
		if each > slack*c.bar {
			t.Errorf("an event takes %v of script, want %v", each, c.bar)
		}
	}
}
