package replay

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// A burst is one operation, such as a rollout. It consists of runs of watch events.
const (
	runPause     = 3 * time.Second  // ends a run
	burstPause   = 12 * time.Second // ends a burst; new Pods can take this long to become ready
	minRunEvents = 3                // fewer are background noise
	longestBurst = time.Minute
	// A stretch shows the state before the first event, and the reconciles after the last.
	beforeBurst, afterBurst = time.Second / 4, 2 * time.Second
)

// run is watch events without a pause between them.
type run struct {
	first, last time.Duration
	events      int
}

// isWatchEvent reports whether an informer has received a change from its watch, and not from a list.
func isWatchEvent(e *trace.Event) bool {
	return e.Op == trace.FIFOPush && e.Type() <= trace.DeltaDeleted && !e.Unknown()
}

func runsOf(rec *trace.Recorder) (runs []run) {
	for e := range rec.Range(1, rec.Len()) {
		if !isWatchEvent(&e) {
			continue
		}
		at := time.Duration(e.At)
		if len(runs) == 0 || at-runs[len(runs)-1].last > runPause {
			runs = append(runs, run{first: at})
		}
		r := &runs[len(runs)-1]
		r.last = at
		r.events++
	}
	return runs
}

// Burst returns the stretch of the last burst of watch events that had begun by the moment that is shown, or else of
// the first burst. found is false if there are only lists.
func (p *Player) Burst() (from, to time.Duration, found bool) {
	runs := runsOf(p.src.Analysis.Rec)
	isNoise := func(r run) bool { return r.events < minRunEvents }
	if busy := slices.DeleteFunc(slices.Clone(runs), isNoise); len(busy) > 0 {
		runs = busy
	}
	if len(runs) == 0 {
		return 0, 0, false
	}
	burst := runs[0]
	for _, r := range runs[1:] {
		if r.first-burst.last <= burstPause {
			burst.last = r.last
		} else if r.first <= p.now {
			burst = r
		} else {
			break
		}
	}
	// On a cluster that never rests, the playhead chooses the part.
	if burst.last-burst.first > longestBurst {
		burst.first = max(burst.first, min(p.now, burst.last-longestBurst))
		burst.last = burst.first + longestBurst
	}
	start, end := p.Span()
	return max(start, burst.first-beforeBurst), min(end, burst.last+afterBurst), true
}
