package rules

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minLists     = 4 // within relistWindow
	relistWindow = 300 * second
	longSync     = 30 * second
)

// RelistStorm reports an informer that lists again and again, or that never syncs.
var RelistStorm = &Rule{
	Kind:        "relist-storm",
	Thresholds:  map[string]any{"lists": minLists, "window": relistWindow, "sync": longSync},
	Lessons:     map[string]string{"": "forbidden@5", "unsynced": "get-hangs@2"},
	Run:         findRelists,
	Evidence:    relistEvidence,
	ExplainedBy: harmNoSync,
}

func findRelists(p *Pass) {
	for _, run := range p.InformerRuns() {
		if len(run.Lists) == 0 {
			continue
		}
		failure := p.Event(run.Failure)
		n := analysis.Finding{Variant: "relist", Severity: analysis.Warning, Informer: run.Informer,
			Error: failure.Val, Code: analysis.FailureCode(failure), Site: p.Rec.Components()[run.Informer].Site}
		first := 0
		for i, seq := range run.Lists {
			for p.At(seq)-p.At(run.Lists[first]) > relistWindow {
				first++
			}
			if count := i - first + 1; count > n.Count {
				n.Count, n.Seq, n.Duration = count, seq, p.At(seq)-p.At(run.Lists[first])
			}
			n.Occurrences = append(n.Occurrences, analysis.Occurrence{Seq: seq})
		}
		waited := p.Until(run.Stopped) - p.At(run.Lists[0])
		failedAgain := run.Failure != 0 && len(run.Lists) > 1 // one failure can be bad luck
		hopeless := waited > longSync || failedAgain || n.Code == analysis.StatusForbidden
		switch {
		case !run.Synced && hopeless:
			n.Variant, n.Count, n.Duration = "unsynced", len(run.Lists), waited
			addWaitingReconciles(p, &n)
		case n.Count >= minLists:
			n.ExplainedBy = harmOutage
		default:
			continue
		}
		p.Report(n)
	}
}

// addWaitingReconciles lets an informer that never synced explain the reconciles that waited for it.
func addWaitingReconciles(p *Pass, n *analysis.Finding) {
	for i := range p.Reconciles {
		r := &p.Reconciles[i]
		startedIt := r.Stack != 0 && p.Frame(r.Stack) == p.Frame(n.Site) // an older recording shows only the stack
		if r.WaitsFor != 0 && r.WaitsFor == n.Informer || startedIt {
			n.Spans, n.Reach, n.Explains = append(n.Spans, p.Lasting(r.Start, r.End)...), append(n.Reach, r.Key), harmCacheWait
		}
	}
}

func relistEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	list := &analysis.Remark{Message: "list", Actor: evidence.Cache, Target: evidence.Server, Informer: n.Informer, Seq: o.Seq, Site: n.Site}
	end := &analysis.Remark{Message: n.Variant, Actor: evidence.Cache, Informer: n.Informer, Seq: o.Seq, Result: p.Rec.Text(n.Error)}
	if n.Code != 0 {
		end.Result = explain.Join(explain.Count(n.Code), end.Result)
	}
	steps := []analysis.Step{{Remark: list, Fault: "list"}, {Remark: end}}
	// In controller-runtime, the first cached read starts the informer.
	for id := 1; id < len(p.Reconciles) && o.Seq == n.Seq; id++ {
		if r := &p.Reconciles[id]; r.WaitsFor != 0 && r.WaitsFor == n.Informer {
			wait := p.Until(r.End) - p.At(r.Start)
			return append(steps, analysis.Step{Fault: "blocked", Remark: &analysis.Remark{Message: "cache-wait", Args: timeArg(wait), Actor: evidence.Controller,
				Target: evidence.Cache, Reconcile: analysis.ReconcileID(id), Informer: n.Informer, Seq: r.Start, Duration: wait, Site: r.Stack}})
		}
	}
	return steps
}
