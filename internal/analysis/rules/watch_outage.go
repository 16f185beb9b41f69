package rules

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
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
	Explains:   []analysis.Kind{"stale-read", "keeps-failing", "relist-storm", "stuck-worker", "backoff-bypassed"},
	Covers:     duringOutage,
}

func longOutages(p *Pass) (list []analysis.WatchOutage) {
	for _, o := range p.WatchOutages {
		code := failureCode(p.Event(o.From))
		refused := code >= statusBadRequest && code <= statusNotFound // a relist storm explains these
		if p.Until(o.To)-p.At(o.From) >= minOutage && !refused {
			list = append(list, o)
		}
	}
	return list
}

func findOutages(p *Pass) {
	var worst analysis.Finding
	informers := map[trace.ComponentID]bool{}
	var occurrences []analysis.Occurrence
	var covered analysis.Seq // outages of several informers at one time count once
	for _, o := range longOutages(p) {
		informers[o.Informer] = true
		if o.From > covered {
			occurrences = append(occurrences, analysis.Occurrence{Seq: o.From})
		}
		covered = max(covered, cmp.Or(o.To, analysis.Latest))
		if down := p.Until(o.To) - p.At(o.From); down > worst.Duration {
			worst = analysis.Finding{Variant: "down", Severity: analysis.Note, Informer: o.Informer, Seq: o.From, Duration: down, Error: p.Event(o.From).Val}
		}
	}
	if len(occurrences) > 0 {
		worst.Count, worst.Occurrences, worst.Args = len(occurrences), occurrences, []string{"n", explain.Count(len(informers))}
		p.Report(worst)
	}
}

// duringOutage reports whether most occurrences of a symptom fall into an outage.
func duringOutage(p *Pass, _, symptom *analysis.Finding) bool {
	if symptom.Variant == "duplicate" || symptom.Variant == "panic" || symptom.Variant == "unsynced" {
		return false
	}
	outages, inside := longOutages(p), 0
	for _, o := range symptom.Occurrences {
		if slices.ContainsFunc(outages, func(w analysis.WatchOutage) bool { return w.From <= o.Seq && (w.To == 0 || o.Seq <= w.To) }) {
			inside++
		}
	}
	return inside*2 > len(symptom.Occurrences)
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
