package rules

import (
	"cmp"
	"sort"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	longWait      = 2 * second // for a worker
	longFirstWait = 5 * second // the same for a warning about the initial list
	minLongWaits  = 5
)

// Saturated reports keys that wait long because all workers are busy.
var Saturated = &Rule{
	Kind:       "saturated",
	Thresholds: map[string]any{"wait": longWait, "waits": minLongWaits},
	Lessons:    map[string]string{"": "pipeline-under-load", "starved": "starved"},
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
	urgent  int // waits that the initial list or a resync does not excuse
}

func (t *queueTally) add(p *Pass, w longWaiter) {
	if w.Blocked > longWait {
		last, kind := &p.Reconciles[t.last], p.Causes[w.Cause].Kind
		w.starved = last.Priority > w.Priority && last.Ready > w.Ready
		t.waiters = append(t.waiters, w)
		if w.Blocked > longFirstWait || kind != analysis.ByInitialList && kind != analysis.ByResync {
			t.urgent++
		}
	}
	t.last = cmp.Or(w.reconcile, t.last)
}

func findSaturation(p *Pass) {
	tallies := make([]queueTally, len(p.Controllers))
	for id := analysis.ReconcileID(1); int(id) < len(p.Reconciles); id++ {
		r := &p.Reconciles[id]
		w := longWaiter{key: r.Key, reconcile: id, Waiting: analysis.Waiting{Ready: r.Ready, Blocked: r.Blocked, Priority: r.Priority}}
		for w.Cause = range p.LatestCauses(id) {
			break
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
		n := analysis.Finding{Variant: "busy", Severity: warnIf(t.urgent >= minLongWaits), Count: 1,
			Facts: []analysis.Fact{{Label: "workers", Value: explain.Count(p.Controllers[c].Workers)}}}
		if starved > 0 && (worst.starved || starved*2 >= len(t.waiters)) {
			n.Variant, n.Severity = "starved", warnIf(t.urgent > 0)
		} else if len(t.waiters) < minLongWaits {
			continue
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
