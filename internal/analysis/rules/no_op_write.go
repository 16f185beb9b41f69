package rules

import (
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
)

const minNoOps = 10 // reconciles

// NoOpWrite reports a controller that sends a write that changes nothing in most of its reconciles.
var NoOpWrite = &Rule{
	Kind:       "no-op-write",
	Thresholds: map[string]any{"least": minNoOps},
	Lessons:    map[string]string{"": "status-loop"},
	Unit:       "reconciles",
	Run: func(p *Pass) {
		findNoOpWrites(p)
		addRestoredFields(p)
	},
	Evidence: func(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		return []analysis.Step{{Cause: firstCause(p, o.Reconcile)}, {Read: readBefore(p, o.Write)}, {Write: o.Write, Fault: "no-op"}}
	},
}

func findNoOpWrites(p *Pass) {
	keys, controllers := make([][]analysis.WriteID, len(p.Keys)), make([]int, len(p.Controllers))
	for id := range p.Reconciles {
		if w, k := p.LastWrite(analysis.ReconcileID(id), analysis.NoOp), p.Reconciles[id].Key; w != 0 {
			keys[k] = append(keys[k], w)
			controllers[p.Keys[k].Controller]++
		}
	}
	for k, writes := range keys {
		c := p.Keys[k].Controller
		if len(writes) == 0 || controllers[c] < minNoOps || controllers[c]*2 <= len(p.Controllers[c].Reconciles) {
			continue
		}
		last := writes[len(writes)-1]
		w := &p.Writes[last]
		_, confidence := p.Effect(last)
		// Server-side apply is meant to be sent on every reconcile.
		p.Report(analysis.Finding{Variant: "write", Severity: warnIf(w.Verb != trace.VerbApply), Confidence: confidence,
			Count: len(writes), Reconcile: w.Reconcile, Write: last, Occurrences: occurrencesOf(p, writes)})
	}
}
