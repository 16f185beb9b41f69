package rules

import "github.com/informerscope/informerscope/internal/diagnosis/analysis"

// InvalidWrite reports writes that fail validation.
var InvalidWrite = &Rule{
	Kind:         "invalid-write",
	Thresholds:   map[string]any{"code": analysis.StatusInvalid},
	Lessons:      map[string]string{"": "reconcile-result@2"},
	RecordedOnly: true, // otherwise the lesson must produce the finding
	Run: func(p *Pass) {
		for id := range analysis.WriteID(len(p.Writes)) {
			w := &p.Writes[id]
			// A test can send an invalid object on purpose.
			if w.Code == analysis.StatusInvalid && !p.ByTest(w) {
				p.Report(analysis.Finding{Variant: "rejected", Severity: analysis.Warning,
					Count: 1, Reconcile: w.Reconcile, Write: id})
			}
		}
	},
	Evidence: func(_ *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		return []analysis.Step{{Write: o.Write, Fault: "failed"}}
	},
}
