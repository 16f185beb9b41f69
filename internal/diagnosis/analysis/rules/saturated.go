package rules

import (
	"cmp"
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	longWait     = 2 * second // for a worker
	minLongWaits = 5
	sustained    = 15 * second // long waits that go on for this long are not a burst
	overtaken    = 5 * second  // behind later keys; one such wait that ends soon is only a note
	minOvertaken = 3
)

// Saturated reports keys that wait long because all workers are busy, or because keys with a higher priority
// overtake them. A burst that drains is a note.
var Saturated = &Rule{
	Kind:        "saturated",
	Thresholds:  map[string]any{"wait": longWait, "waits": minLongWaits, "sustained": sustained, "overtaken": overtaken},
	Lessons:     map[string]string{"": "client-throttle@2", "starved": "starved@6"},
	Run:         findSaturation,
	Evidence:    saturationEvidence,
	ExplainedBy: harmLoad | harmThrottling,
}

// waiter is a key that waited for a worker.
type waiter struct {
	key       analysis.KeyID
	reconcile analysis.ReconcileID // 0 if the key is still queued
	analysis.Waiting
	overtaken bool // a later key with a higher priority went first
}

// queueTally collects the long waits of one controller.
type queueTally struct {
	waiters []waiter
	last    analysis.ReconcileID
	lowest  int64 // when a worker last took a key with a negative priority, in ns

	// An episode is a series of long waits that overlap, apart from those that a list or a pause causes.
	// Its times leave out the pauses.
	episodeStart, episodeEnd, longestEpisode int64
	overtakings                              int  // waits longer than overtaken
	starving                                 bool // some key makes no progress
}

func (t *queueTally) add(p *Pass, w waiter) {
	if w.Blocked-p.HeldTime(w.Ready, p.Reconciles[w.reconcile].Start) <= longWait { // a worker may poll a cache that is held
		return
	}
	controller, start := p.Keys[w.key].Controller, p.Reconciles[w.reconcile].Start
	now, ready := p.Until(start), p.At(w.Ready)
	last := &p.Reconciles[t.last]
	w.overtaken = last.Priority > w.Priority && last.Ready > w.Ready
	t.waiters = append(t.waiters, w)
	listed := p.FromList(w.Cause)
	listMovesOn := listed && now-max(t.lowest, ready) <= overtaken
	if w.overtaken && w.Blocked > overtaken && !listMovesOn {
		t.overtakings++
		if w.reconcile == 0 || w.Blocked > sustained || t.overtakings >= minOvertaken {
			t.starving = true
		}
	}
	if listed || p.PausedAt(controller, w.Ready) {
		return
	}
	now -= p.PausedTime(controller, 0, start)
	ready -= p.PausedTime(controller, 0, w.Ready)
	if t.episodeEnd == 0 || ready > t.episodeEnd {
		t.episodeStart = now
	}
	t.episodeEnd = now
	t.longestEpisode = max(t.longestEpisode, now-t.episodeStart)
}

func findSaturation(p *Pass) {
	for id := range analysis.ControllerID(len(p.Controllers)) {
		var t queueTally
		for _, reconcile := range p.Controllers[id].Reconciles {
			r := &p.Reconciles[reconcile]
			priority := cmp.Or(r.Lowest, r.Priority)
			if r.Blocked > longWait {
				t.add(p, waiter{key: r.Key, reconcile: reconcile, Waiting: analysis.Waiting{Cause: p.FirstCause(reconcile), Ready: r.Ready, Blocked: r.Blocked, Priority: priority}})
			}
			t.last = reconcile
			if priority < 0 {
				t.lowest = p.At(r.Start)
			}
		}
		for _, k := range p.Controllers[id].Keys {
			if waiting, queued := p.Waiting(k); queued && waiting.Blocked > longWait {
				t.add(p, waiter{key: k, Waiting: waiting})
			}
		}
		if len(t.waiters) > 0 {
			reportSaturation(p, id, &t)
		}
	}
}

func reportSaturation(p *Pass, c analysis.ControllerID, t *queueTally) {
	worst := slices.MaxFunc(t.waiters, func(a, b waiter) int { return cmp.Compare(a.Blocked, b.Blocked) })
	inTurn := len(slices.DeleteFunc(slices.Clone(t.waiters), func(w waiter) bool { return w.overtaken }))
	n := analysis.Finding{Variant: "busy", Severity: warnIf(t.longestEpisode > sustained), Count: 1,
		Facts: []analysis.Fact{{Label: "workers", Value: explain.Count(p.Controllers[c].Workers)}}}
	if worst.overtaken || !most(inTurn, len(t.waiters)) {
		n.Variant, n.Severity = "starved", warnIf(t.starving)
	} else if len(t.waiters) < minLongWaits {
		return
	}
	if slices.ContainsFunc(p.Controllers[c].Reconciles, p.IsExtra) { // the work that faults add can cause the backlog
		n.Severity = analysis.Note
	}
	if p.UsesRuntime(c) {
		n.Hints = []string{"runtime"}
	}
	for _, w := range t.waiters {
		n.Key, n.Reconcile, n.Cause, n.Seq, n.Duration = w.key, w.reconcile, w.Cause, w.Ready, w.Blocked
		n.Spans = p.Lasting(w.Ready, p.Reconciles[w.reconcile].Start)
		p.Report(n)
	}
}

func saturationEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r, all := &p.Reconciles[o.Reconcile], p.Controllers[n.Controller].Reconciles
	startedBy := func(seq analysis.Seq) int {
		return sort.Search(len(all), func(i int) bool { return p.Reconciles[all[i]].Start >= seq })
	}
	others := startedBy(cmp.Or(r.Start, analysis.Latest)) - startedBy(o.Seq)
	wait := p.Until(r.Start) - p.At(o.Seq) - p.PausedTime(n.Controller, o.Seq, r.Start)
	steps := []analysis.Step{{Cause: cmp.Or(p.FirstCause(o.Reconcile), o.Cause)}, {Fault: "wait", Remark: &analysis.Remark{Message: "busy",
		Args: append(timeArg(wait), "n", explain.Count(others)), Actor: evidence.Controller, Controller: n.Controller, Seq: o.Seq, Duration: wait}}}
	if o.Reconcile != 0 {
		steps = append(steps, analysis.Step{Remark: &analysis.Remark{Message: "get", Actor: evidence.Queue, Target: evidence.Controller, Reconcile: o.Reconcile, Seq: r.Start}})
	}
	return steps
}
