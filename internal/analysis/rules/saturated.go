package rules

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	longWait     = 2 * second // for a worker
	minLongWaits = 5
	sustained    = 15 * second // long waits that go on for this long are not a burst
	overtaken    = 5 * second  // behind later keys; one such wait that ends soon is only a note
	minOvertaken = 3
)

// Saturated reports keys that wait long because all workers are busy.
var Saturated = &Rule{
	Kind:       "saturated",
	Thresholds: map[string]any{"wait": longWait, "waits": minLongWaits, "sustained": sustained, "overtaken": overtaken},
	Lessons:    map[string]string{"": "client-throttle@2", "starved": "starved@6"},
	Run:        findSaturation,
	Evidence:   saturationEvidence,
}

// longWaiter is a key that waited long while workers were busy.
type longWaiter struct {
	key       analysis.KeyID
	reconcile analysis.ReconcileID // 0 if the key is still queued
	analysis.Waiting
	starved bool
}

// queueTally collects the long waits of one controller.
type queueTally struct {
	waiters []longWaiter
	last    analysis.ReconcileID
	lowest  int64 // when a worker last took a key with a negative priority, in ns

	// An episode is a series of long waits that overlap, apart from those that a list causes.
	episodeStart, episodeEnd, longestEpisode int64
	overtakings                              int  // waits longer than overtaken
	starving                                 bool // some key makes no progress
}

func (t *queueTally) add(p *Pass, w longWaiter) {
	now := p.Until(p.Reconciles[w.reconcile].Start)
	if w.Blocked > longWait {
		last, kind := &p.Reconciles[t.last], p.Causes[w.Cause].Kind
		listed := kind == analysis.ByInitialList || kind == analysis.ByResync || kind == analysis.ByRelist
		w.starved = last.Priority > w.Priority && last.Ready > w.Ready
		t.waiters = append(t.waiters, w)
		// A list is meant to wait its turn, as long as some of its keys get one.
		if w.starved && w.Blocked > overtaken && (!listed || now-max(t.lowest, p.At(w.Ready)) > overtaken) {
			t.overtakings++
			t.starving = t.starving || w.reconcile == 0 || w.Blocked > sustained || t.overtakings >= minOvertaken
		}
		if !listed {
			if ready := p.At(w.Ready); t.episodeEnd == 0 || ready > t.episodeEnd {
				t.episodeStart = now
			}
			t.episodeEnd = now
			t.longestEpisode = max(t.longestEpisode, now-t.episodeStart)
		}
	}
	if w.reconcile != 0 {
		t.last = w.reconcile
		if w.Priority < 0 {
			t.lowest = now
		}
	}
}

func findSaturation(p *Pass) {
	tallies := make([]queueTally, len(p.Controllers))
	for id := analysis.ReconcileID(1); int(id) < len(p.Reconciles); id++ {
		r := &p.Reconciles[id]
		w := longWaiter{key: r.Key, reconcile: id, Waiting: analysis.Waiting{Ready: r.Ready, Blocked: r.Blocked, Priority: cmp.Or(r.Lowest, r.Priority)}}
		if r.Blocked > longWait {
			w.Cause = firstCause(p, id)
		}
		tallies[p.Keys[r.Key].Controller].add(p, w)
	}
	for k := range analysis.KeyID(len(p.Keys)) {
		if waiting, ok := p.Waiting(k); ok {
			tallies[p.Keys[k].Controller].add(p, longWaiter{key: k, Waiting: waiting})
		}
	}
	for c, t := range tallies {
		var worst longWaiter
		starved := 0
		for _, w := range t.waiters {
			if w.Blocked > worst.Blocked {
				worst = w
			}
			if w.starved {
				starved++
			}
		}
		n := analysis.Finding{Variant: "busy", Severity: warnIf(t.longestEpisode > sustained), Count: 1,
			Facts: []analysis.Fact{{Label: "workers", Value: explain.Count(p.Controllers[c].Workers)}}}
		if starved > 0 && (worst.starved || starved*2 >= len(t.waiters)) {
			n.Variant, n.Severity = "starved", warnIf(t.starving)
		} else if len(t.waiters) < minLongWaits {
			continue
		}
		if usesRuntime(p, analysis.ControllerID(c)) {
			n.Hints = []string{"runtime"}
		}
		for _, w := range t.waiters {
			n.Key, n.Reconcile, n.Cause, n.Seq, n.Duration = w.key, w.reconcile, w.Cause, w.Ready, w.Blocked
			p.Report(n)
		}
	}
}

func saturationEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r, all := &p.Reconciles[o.Reconcile], p.Controllers[n.Controller].Reconciles
	startedBy := func(seq analysis.Seq) int {
		return sort.Search(len(all), func(i int) bool { return p.Reconciles[all[i]].Start >= seq })
	}
	others := startedBy(cmp.Or(r.Start, analysis.Latest)) - startedBy(o.Seq)
	wait := p.Until(r.Start) - p.At(o.Seq)
	steps := []analysis.Step{{Cause: cmp.Or(firstCause(p, o.Reconcile), o.Cause)}, {Fault: "wait", Remark: &analysis.Remark{Message: "busy",
		Args: append(timeArg(wait), "n", explain.Count(others)), Actor: evidence.Controller, Controller: n.Controller, Seq: o.Seq, Duration: wait}}}
	if o.Reconcile != 0 {
		steps = append(steps, analysis.Step{Remark: &analysis.Remark{Message: "get", Actor: evidence.Queue, Target: evidence.Controller, Reconcile: o.Reconcile, Seq: r.Start}})
	}
	return steps
}
