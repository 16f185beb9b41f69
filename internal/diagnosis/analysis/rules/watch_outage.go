package rules

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const minOutage = 5 * second

// WatchOutage reports a time in which informers had no working watch. It is a note, because the
// controller cannot prevent it.
var WatchOutage = &Rule{
	Kind:       "watch-outage",
	Thresholds: map[string]any{"span": minOutage},
	Lessons:    map[string]string{"": "watch-again@3"},
	Run:        findOutages,
	Evidence:   outageEvidence,
}

func findOutages(p *Pass) {
	n := analysis.Finding{Variant: "down", Severity: analysis.Note, Extent: analysis.Extent{Explains: harmOutage}}
	informers := map[trace.ComponentID]bool{}
	var covered analysis.Seq // outages of several informers at one time count once
	for _, o := range p.WatchOutages {
		failure := p.Event(o.From)
		down := p.Until(o.To) - failure.At
		// The server is there if it refuses the watch. That is the controller's problem, a relist storm.
		refused := analysis.FailureCode(failure) >= analysis.StatusBadRequest && analysis.FailureCode(failure) <= analysis.StatusNotFound
		if down < minOutage || refused {
			continue
		}
		informers[o.Informer] = true
		n.Spans = append(n.Spans, p.Lasting(o.From, o.To)...)
		if o.From > covered {
			n.Occurrences = append(n.Occurrences, analysis.Occurrence{Seq: o.From})
		}
		covered = max(covered, cmp.Or(o.To, analysis.Latest))
		if down > n.Duration {
			n.Informer, n.Seq, n.Duration, n.Error = o.Informer, o.From, down, failure.Val
		}
	}
	n.Count, n.Args = len(n.Occurrences), []string{"n", explain.Count(len(informers))}
	if n.Count > 0 {
		p.Report(n)
	}
}

func outageEvidence(p *Pass, _ *analysis.Finding, at analysis.Occurrence) []analysis.Step {
	o := p.WatchOutages[slices.IndexFunc(p.WatchOutages, func(o analysis.WatchOutage) bool { return o.From == at.Seq })]
	down := p.Until(o.To) - p.At(o.From)
	steps := []analysis.Step{
		{Remark: &analysis.Remark{Message: "watch", Actor: evidence.Cache, Target: evidence.Server, Informer: o.Informer, Seq: o.From,
			Result: p.Rec.Text(p.Event(o.From).Val)}, Fault: "watch"},
		{Remark: &analysis.Remark{Message: "behind", Args: timeArg(down), Actor: evidence.Cache, Informer: o.Informer, Seq: o.From, Duration: down}},
	}
	if o.To != 0 {
		steps = append(steps, analysis.Step{Remark: &analysis.Remark{Message: "caught-up", Actor: evidence.Server, Target: evidence.Cache, Informer: o.Informer, Seq: o.To}})
	}
	return steps
}
