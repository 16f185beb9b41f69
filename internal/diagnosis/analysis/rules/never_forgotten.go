package rules

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

// NeverForgotten reports a key whose failure count survives a success.
var NeverForgotten = &Rule{
	Kind:     "never-forgotten",
	Lessons:  map[string]string{"": "never-forgotten@6"},
	Unit:     "reconciles",
	Run:      findMissingForgets,
	Evidence: forgetEvidence,
}

func findMissingForgets(p *Pass) {
	var kept grouped[analysis.KeyID, analysis.Occurrence]
	for id := range analysis.ReconcileID(len(p.Reconciles)) {
		r := &p.Reconciles[id]
		if r.Failures == 0 || !r.OK() || p.Inconclusive(id) {
			continue
		}
		// Without a recorded Result, an error or a delayed retry can mean that the reconcile failed.
		sawError := r.Handled != 0 || p.FailedWrite(id) != 0
		mayHaveFailed := !r.Reported && (r.Outcome == analysis.RequeueAfter || sawError)
		if !mayHaveFailed {
			kept.add(r.Key, analysis.Occurrence{Reconcile: id})
		}
	}
	for k, list := range kept.all {
		n := analysis.Finding{Variant: "success", Severity: analysis.Warning, Count: len(list), Reconcile: list[len(list)-1].Reconcile, Occurrences: list,
			Site: p.Causes[lastBackoff(p, k, analysis.Latest)].Site}
		if !p.Reconciles[n.Reconcile].Reported {
			n.Confidence = analysis.Probable
		}
		p.Report(n)
	}
}

// lastBackoff returns the last rate-limited request for a key before an event, or 0.
func lastBackoff(p *Pass, k analysis.KeyID, before analysis.Seq) (last analysis.CauseID) {
	for _, id := range p.Keys[k].Causes {
		if c := &p.Causes[id]; c.Backoff && c.Seq < before {
			last = id
		}
	}
	return last
}

func forgetEvidence(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	r, retry := &p.Reconciles[o.Reconcile], lastBackoff(p, o.Key, o.Seq)
	done := &analysis.Remark{Message: "no-forget", Args: []string{"n", explain.Count(int(r.Failures))},
		Actor: evidence.Controller, Target: evidence.Queue, Reconcile: o.Reconcile, Seq: r.End, Site: p.Causes[retry].Site}
	return []analysis.Step{{Cause: retry}, {Result: o.Reconcile}, {Remark: done, Fault: "no-forget"}}
}
