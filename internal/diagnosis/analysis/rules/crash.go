package rules

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Crash reports a panic that ends the process, in a reconcile or in an event handler, predicate or map
// function. A reconcile that is retried after its panic is left to KeepsFailing.
var Crash = &Rule{
	Kind:         "crash",
	Lessons:      map[string]string{"": "worker-panics@2", "handler": "panic-ends-it@5"},
	RecordedOnly: true,
	Run:          findCrashes,
	Evidence: func(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
		if o.Call == 0 {
			return []analysis.Step{{Cause: p.FirstCause(o.Reconcile)}, {Read: p.FinalRead(o.Reconcile)}, {Result: o.Reconcile, Fault: "panic"}}
		}
		return []analysis.Step{{Writer: o.Change}, {Change: o.Change}, {Call: o.Call, Fault: "panic"}}
	},
}

func findCrashes(p *Pass) {
	if !p.Recorded() {
		return // a simulation shows its panics itself, and goes on after them
	}
	for id := range analysis.ReconcileID(len(p.Reconciles)) {
		if r := &p.Reconciles[id]; p.IsFatal(id) {
			p.Report(analysis.Finding{Variant: "reconcile", Severity: analysis.Warning, Count: 1, Reconcile: id, Error: r.Error, Stack: r.Stack, Site: r.Stack})
		}
	}
	// Nothing retries a notification, so its panic needs a fix even if the program recovers from it.
	for id := range analysis.CallID(len(p.Calls)) {
		if call := &p.Calls[id]; call.Panicked {
			edge := p.Edge(call.Listener, 0)
			mayBeGoexit := call.Stack == 0 && p.IsTest() // as from t.Fatal, which looks the same without a stack
			p.Report(analysis.Finding{Variant: "handler", Severity: warnIf(!mayBeGoexit), Count: 1, Proven: true, Call: id, Change: call.Change, Seq: call.Start,
				Controller: p.ControllerOf(edge.To), Informer: p.Rec.ComponentOf(call.Listener), Listener: call.Listener,
				Stack: call.Stack, Site: cmp.Or(call.Stack, edge.Site)})
		}
	}
}
