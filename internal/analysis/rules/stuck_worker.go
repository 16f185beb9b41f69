package rules

import (
	"strings"

	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

const (
	doneGrace = 2 * second // from a reconcile's return to Done
	minUsual  = 3          // finished reconciles that make a long duration usual
)

// StuckWorker reports a reconcile that runs longer than Analysis.StuckAfter or never calls Done.
var StuckWorker = &Rule{
	Kind:       "stuck-worker",
	Thresholds: map[string]any{"limit": analysis.DefaultStuckAfter, "grace": doneGrace},
	Lessons:    map[string]string{"": "get-hangs@4", "done": "forgotten-done@7"},
	Unit:       "reconciles",
	Run:        findStuckWorkers,
	Evidence:   stuckEvidence,
	Explains:   []analysis.Kind{"manager-failure"}, // a shutdown waits for the worker until its timeout
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		return cause.Severity == analysis.Warning && p.Reconciles[cause.Reconcile].End == 0 &&
			strings.HasPrefix(p.Rec.Text(symptom.Error), "failed waiting for all runnables to end")
	},
}

func findStuckWorkers(p *Pass) {
	type tally struct {
		finished, slow int
		slowTime       int64
	}
	tallies := make([]tally, len(p.Controllers))
	var suspects []analysis.ReconcileID
	for id := analysis.ReconcileID(1); int(id) < len(p.Reconciles); id++ {
		r := &p.Reconciles[id]
		t, took := &tallies[p.Keys[r.Key].Controller], p.WorkTime(id)
		if took > p.StuckAfter || r.End == 0 {
			suspects = append(suspects, id)
		}
		if r.End == 0 || r.Outcome == analysis.Lost {
			continue
		}
		t.finished++
		if took > p.StuckAfter/2 {
			t.slow, t.slowTime = t.slow+1, t.slowTime+took
		}
	}
	for _, id := range suspects {
		r := &p.Reconciles[id]
		t := tallies[p.Keys[r.Key].Controller]
		n := analysis.Finding{Variant: "slow", Severity: analysis.Warning, Count: 1, Reconcile: id,
			Duration: p.WorkTime(id), Stack: r.Stack, Site: r.Stack}
		usual := t.slow >= minUsual && t.slow*2 > t.finished && n.Duration < 3*t.slowTime/int64(t.slow)
		doneIsLate := r.Returned != 0 && p.Until(r.End)-p.At(r.Returned) > doneGrace
		switch {
		case doneIsLate && r.Reported:
			n.Variant = "done"
		case doneIsLate && r.End == 0 && (t.finished == 0 || n.Duration > p.StuckAfter):
			n.Variant, n.Confidence = "done", analysis.Probable
		case n.Duration <= p.StuckAfter:
			continue
		case r.WaitsFor != 0:
			n.Variant, n.Informer = "cache", r.WaitsFor
		case r.End == 0 || r.Outcome == analysis.Lost:
			n.Variant, n.Severity = "running", warnIf(!usual)
		default:
			n.Severity = warnIf(!usual)
		}
		p.Report(n)
	}
}

func stuckEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r := &p.Reconciles[o.Reconcile]
	took := p.Until(r.End) - p.At(r.Start)
	stuck := &analysis.Remark{Message: "blocked", Args: timeArg(took), Actor: evidence.Controller, Reconcile: o.Reconcile,
		Seq: r.Start, Duration: took, Site: r.Stack}
	fault := "blocked"
	switch n.Variant {
	case "done":
		stuck.Message, fault = "no-done", "no-done"
	case "cache":
		stuck.Message, stuck.Target, stuck.Informer = "cache-wait", evidence.Cache, r.WaitsFor
	}
	return []analysis.Step{{Cause: firstCause(p, o.Reconcile)}, {Remark: stuck, Fault: fault}, {Result: o.Reconcile}}
}
