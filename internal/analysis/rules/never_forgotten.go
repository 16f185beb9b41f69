package rules

import (
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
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
	kept := make([][]analysis.Occurrence, len(p.Keys))
	for id := analysis.ReconcileID(1); int(id) < len(p.Reconciles); id++ {
		r := &p.Reconciles[id]
		if r.Failures == 0 || r.End == 0 || !r.OK() {
			continue
		}
		// Without a recorded Result, a rejected write or a delayed retry can mean that it failed.
		succeeded := r.Reported || r.Outcome == analysis.Succeeded && p.LastWrite(id, analysis.Rejected) == 0
		shut := p.Controllers[p.Keys[r.Key].Controller].ShutDown()
		if succeeded && (shut == 0 || shut > r.End) {
			kept[r.Key] = append(kept[r.Key], analysis.Occurrence{Reconcile: id})
		}
	}
	for k, list := range kept {
		if len(list) == 0 {
			continue
		}
		n := analysis.Finding{Variant: "success", Severity: analysis.Warning, Count: len(list), Reconcile: list[len(list)-1].Reconcile, Occurrences: list}
		if !p.Reconciles[n.Reconcile].Reported {
			n.Confidence = analysis.Probable
		}
		n.Site = p.Causes[lastBackoff(p, analysis.KeyID(k), analysis.Latest)].Site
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
