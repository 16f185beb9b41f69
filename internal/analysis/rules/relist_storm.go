package rules

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minLists        = 4 // within relistWindow
	relistWindow    = 300 * second
	longSync        = 30 * second
	statusForbidden = 403
)

// RelistStorm reports an informer that lists again and again, or that never syncs.
var RelistStorm = &Rule{
	Kind:       "relist-storm",
	Thresholds: map[string]any{"lists": minLists, "window": relistWindow, "sync": longSync},
	Lessons:    map[string]string{"": "forbidden@5", "unsynced": "get-hangs@2"},
	Run:        findRelists,
	Evidence:   relistEvidence,
	Explains:   []analysis.Kind{"stuck-worker", "keeps-failing"},
	Covers: func(p *Pass, cause, symptom *analysis.Finding) bool {
		startedIt := symptom.Site != 0 && p.Frame(symptom.Site) == p.Frame(cause.Site) // the read that starts an informer waits for it
		return cause.Variant == "unsynced" && (startedIt || p.Reconciles[symptom.Reconcile].WaitsFor == cause.Informer)
	},
}

func findRelists(p *Pass) {
	for _, run := range p.InformerRuns() {
		if len(run.Lists) == 0 {
			continue
		}
		failure := p.Event(run.Failure)
		n := analysis.Finding{Variant: "relist", Severity: analysis.Warning, Informer: run.Informer,
			Error: failure.Val, Code: failureCode(failure), Site: p.Rec.Components()[run.Informer].Site}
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
		if !run.Synced && (waited > longSync || run.Failure != 0 && (len(run.Lists) > 1 || n.Code == statusForbidden)) {
			n.Variant, n.Count, n.Duration = "unsynced", len(run.Lists), waited
		} else if n.Count < minLists {
			continue
		}
		p.Report(n)
	}
}

// failureCode returns the HTTP status of a reflector's error, or 0.
func failureCode(e trace.Event) int {
	if e.Op == trace.ReflError {
		return max(0, int(e.A))
	}
	return max(0, e.Code())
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
		if r := &p.Reconciles[id]; r.WaitsFor == n.Informer && n.Informer != 0 {
			wait := p.Until(r.End) - p.At(r.Start)
			return append(steps, analysis.Step{Fault: "blocked", Remark: &analysis.Remark{Message: "cache-wait", Args: timeArg(wait), Actor: evidence.Controller,
				Target: evidence.Cache, Reconcile: analysis.ReconcileID(id), Informer: n.Informer, Seq: r.Start, Duration: wait, Site: r.Stack}})
		}
	}
	return steps
}
