package replay

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// A burst is one operation, such as a rollout. It consists of runs of watch events.
const (
	runPause     = 3 * time.Second  // ends a run
	burstPause   = 12 * time.Second // ends a burst; new Pods can take this long to become ready
	noisePerKind = 2                // events in a run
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

// isOfAWorkload reports whether an event can enqueue a key. In a chain of Deployments, that of a Job's Pod cannot.
func (p *Player) isOfAWorkload(e *trace.Event) bool {
	isChild := p.src.IsChain && p.src.Analysis.Rec.ComponentOf(e.Part) > 1
	f := p.src.Facts[e.Val]
	return !isChild || f != nil && f.Parent != ""
}

func (p *Player) runs() (runs []run) {
	rec := p.src.Analysis.Rec
	for e := range rec.Range(1, rec.Len()) {
		if !isWatchEvent(&e) || !p.isOfAWorkload(&e) {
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

// withoutNoise drops the runs that are as small as the restart of a crashing Pod, unless there are no others.
func withoutNoise(runs []run, kinds int) []run {
	var kept []run
	isBusy := func(r run) bool { return r.events > noisePerKind*kinds }
	for i, r := range runs {
		// The last step of a rollout is small too: a Pod and each of its owners become ready.
		isLastStep := i > 0 && isBusy(runs[i-1]) && r.first-runs[i-1].last <= burstPause
		if isBusy(r) || isLastStep && r.events >= max(kinds, 2) {
			kept = append(kept, r)
		}
	}
	if kept == nil {
		return runs
	}
	return kept
}

// Burst returns the stretch of the last burst of watch events that had begun by the moment that is shown, or else of
// the first burst. found is false if there are only lists.
func (p *Player) Burst() (from, to time.Duration, found bool) {
	runs := withoutNoise(p.runs(), len(p.cast.informers))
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
