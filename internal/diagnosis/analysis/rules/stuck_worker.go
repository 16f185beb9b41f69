package rules

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

const (
	doneGrace = 2 * second // from a reconcile's return to Done
	minUsual  = 3          // finished reconciles that make a long duration usual

	variantDone  = "done"
	variantCache = "cache"
)

// StuckWorker reports a reconcile that runs longer than Analysis.StuckAfter or never calls Done. It is a note
// if most reconciles of the controller take about as long.
var StuckWorker = &Rule{
	Kind:       "stuck-worker",
	Thresholds: map[string]any{"limit": analysis.DefaultStuckAfter, "grace": doneGrace},
	Lessons:    map[string]string{"": "get-hangs@4", variantDone: "forgotten-done@7"},
	Unit:       "reconciles",
	Run:        findStuckWorkers,
	Evidence:   stuckEvidence,
}

// pace is how long the finished reconciles of a controller took.
type pace struct {
	finished, slow int
	slowTime       int64
}

func (t pace) isUsual(duration int64) bool {
	return t.slow >= minUsual && most(t.slow, t.finished) && duration < 3*t.slowTime/int64(t.slow)
}

func findStuckWorkers(p *Pass) {
	for _, c := range p.Controllers {
		var t pace
		var suspects []analysis.ReconcileID
		for _, id := range c.Reconciles {
			took := p.WorkTime(id)
			if took > min(p.StuckAfter, doneGrace) && !p.NeverBegan(id) {
				suspects = append(suspects, id)
			}
			if isUnfinished(&p.Reconciles[id]) {
				continue
			}
			t.finished++
			if took > p.StuckAfter/2 {
				t.slow, t.slowTime = t.slow+1, t.slowTime+took
			}
		}
		for _, id := range suspects {
			reportStuckWorker(p, id, t)
		}
	}
}

func isUnfinished(r *analysis.Reconcile) bool { return r.End == 0 || r.Outcome == analysis.Lost }

func reportStuckWorker(p *Pass, id analysis.ReconcileID, t pace) {
	r, d := &p.Reconciles[id], p.delays.Of(id)
	n := analysis.Finding{Variant: "slow", Severity: analysis.Warning, Count: 1, Reconcile: id, Duration: d.Limiter + d.Work, Stack: r.Stack, Site: r.Stack}
	n.Spans, n.ExplainedBy = p.Lasting(r.Start, r.End), harmOutage|harmCacheWait
	if d.Work <= p.StuckAfter {
		n.ExplainedBy |= harmThrottling
	}
	if r.End == 0 {
		n.Explains = harmNoShutdown
	}
	tooLong := n.Duration-p.HeldTime(r.Start, r.End) > p.StuckAfter // it may poll a cache that is held
	doneIsLate := r.Returned != 0 && p.Until(r.End)-p.At(r.Returned) > doneGrace
	// Without controller-runtime, Forget stands in for the return. A worker can also call it first and then work.
	neverCallsDone := r.End == 0 && (t.finished == 0 || tooLong)
	switch {
	case doneIsLate && r.Reported:
		n.Variant = variantDone
	case doneIsLate && neverCallsDone:
		n.Variant, n.Confidence = variantDone, analysis.Probable
	case !tooLong:
		return
	case r.WaitsFor != 0:
		n.Variant, n.Informer = variantCache, r.WaitsFor
	case isUnfinished(r):
		n.Variant, n.Severity = "running", warnIf(!t.isUsual(n.Duration))
	default:
		n.Severity = warnIf(!t.isUsual(n.Duration))
	}
	p.Report(n)
}

func stuckEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r := &p.Reconciles[o.Reconcile]
	took := p.Until(r.End) - p.At(r.Start)
	stuck := &analysis.Remark{Message: "blocked", Args: timeArg(took), Actor: evidence.Controller, Reconcile: o.Reconcile,
		Seq: r.Start, Duration: took, Site: r.Stack}
	fault := "blocked"
	switch n.Variant {
	case variantDone:
		stuck.Message, fault = "no-done", "no-done"
	case variantCache:
		stuck.Message, stuck.Target, stuck.Informer = "cache-wait", evidence.Cache, r.WaitsFor
	}
	return []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Remark: stuck, Fault: fault}, {Result: o.Reconcile}}
}
