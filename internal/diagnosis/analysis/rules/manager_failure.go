package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// longStart is how long a controller or a leader elector may take before it is reported.
const longStart = 30 * second

// ManagerFailure reports a controller that never starts, a lost leader election and a manager that exits
// with an error.
var ManagerFailure = &Rule{
	Kind:       "manager-failure",
	Thresholds: map[string]any{"start": longStart},
	Lessons: map[string]string{"": "lost-lease@3", "source": "get-hangs@2", "sync": "forbidden@1", "controller": "get-hangs@2",
		"setup": "get-hangs@2", "standby": "warm-standby@1"},
	RecordedOnly: true,
	Run:          findManagerFailures,
	Evidence:     managerEvidence,
	Explains:     harmNoSync,
}

func findManagerFailures(p *Pass) {
	for _, source := range p.Sources {
		if source.Ready == 0 && source.Controller >= 0 {
			reportUnreadySource(p, source, p.ManagedControllers[source.Controller])
		}
	}
	for _, elector := range p.Electors {
		reportElector(p, elector)
	}
	// One failure ends the manager and all its other controllers, so only the first is reported.
	warnedBetween := func(from, to analysis.Seq) bool {
		return slices.ContainsFunc(p.list, func(n analysis.Finding) bool {
			return n.Severity == analysis.Warning && slices.ContainsFunc(n.Occurrences, func(o analysis.Occurrence) bool { return from <= o.Seq && o.Seq <= to })
		})
	}
	for _, c := range p.ManagedControllers {
		if c.Failed != 0 && !warnedBetween(c.Created, analysis.Latest) {
			reportController(p, c)
		}
	}
	for _, m := range p.Managers {
		text := p.Rec.Text(m.Error)
		if text == "" || analysis.IsCanceled(text) || warnedBetween(m.Started, m.Ended) {
			continue
		}
		n := analysis.Finding{Variant: "exit", Severity: analysis.Warning, Count: 1, Seq: m.Ended, Error: m.Error, Site: m.Site, Duration: p.At(m.Ended) - p.At(m.Started)}
		if strings.HasPrefix(text, "failed waiting for all runnables to end") {
			n.ExplainedBy = harmNoShutdown
		}
		p.ReportAs(text, n)
	}
}

// hintsFor returns the advice for an error that says what is missing.
func hintsFor(message string) []string {
	switch {
	case strings.Contains(message, "no matches for kind"):
		return []string{"crd"}
	case strings.Contains(message, "no kind is registered"):
		return []string{"scheme"}
	}
	return nil
}

func reportController(p *Pass, c analysis.Lifecycle) {
	name := p.Rec.Text(c.Name)
	n := analysis.Finding{Variant: "controller", Severity: analysis.Warning, Count: 1, Seq: c.Failed, Error: c.Error, Site: c.Site,
		Args: []string{"name", name}, Hints: hintsFor(p.Rec.Text(c.Error))}
	if c.Started == 0 {
		// A program can treat a controller as optional, and a test can expect the error.
		wentOn := slices.ContainsFunc(p.Managers, func(m analysis.Lifecycle) bool { return m.Started > c.Failed })
		n.Variant, n.Severity = "setup", warnIf(!wentOn && !p.IsTest())
	}
	p.ReportAs(name, n)
}

func reportUnreadySource(p *Pass, source, controller analysis.Lifecycle) {
	waited := p.Until(cmp.Or(controller.Failed, controller.Ended)) - p.At(max(controller.Started, source.Created))
	overdue := controller.Failed != 0 || waited >= longStart
	if controller.Started == 0 || source.Failed == 0 && !overdue {
		return
	}
	name, kind := p.Rec.Text(controller.Name), p.Rec.Text(source.Name)
	n := analysis.Finding{Variant: "source", Count: 1, Duration: waited, Seq: cmp.Or(source.Failed, controller.Started), Error: source.Error, Site: source.Site,
		Args: []string{"name", name, "watched", kind}}
	atFault := source.Failed != 0 // otherwise the controller failed for another reason
	for _, run := range p.InformerRuns() {
		if !run.Synced && p.Rec.Components()[run.Informer].ObjectKind == kind {
			failure := p.Event(run.Failure)
			n.Variant, n.Informer, n.Error, n.Code, atFault = "sync", run.Informer, failure.Val, analysis.FailureCode(failure), true
		}
	}
	if !atFault {
		return
	}
	n.Hints = hintsFor(p.Rec.Text(n.Error))
	n.Severity = warnIf(overdue || n.Hints != nil) // waiting does not install a CRD
	if n.Code == analysis.StatusForbidden {
		n.Hints = []string{"rbac"}
	}
	addedLater := controller.Ready != 0 && source.Created > controller.Ready // the controller runs without it
	if addedLater {
		n.Variant, n.Severity = "late", analysis.Note
	}
	p.ReportAs(name+" "+kind, n)
}

func managerEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) (steps []analysis.Step) {
	remark := func(message string, seq analysis.Seq, result, site trace.ID) *analysis.Remark {
		return &analysis.Remark{Message: message, Args: n.Args, Actor: evidence.Controller, Seq: seq, Result: p.Rec.Text(result), Site: site}
	}
	switch n.Variant {
	case "exit":
		return []analysis.Step{{Remark: remark("manager-exit", o.Seq, n.Error, n.Site), Fault: "manager-exit"}}
	case "controller", "setup":
		steps = []analysis.Step{{Remark: remark("controller-failed", o.Seq, n.Error, n.Site), Fault: "no-start"}}
	case "standby":
		return []analysis.Step{{Remark: remark("standby", o.Seq, n.Error, n.Site), Fault: "standby"}}
	case "lease":
		steps = []analysis.Step{{Write: o.Write, Fault: "lease"}, {Remark: remark("lease-lost", o.Seq, 0, n.Site)}}
		if o.Write == 0 {
			steps[1].Fault = "lease"
		}
	case "deposed":
		lost := &analysis.Remark{Message: "lease-lost", Args: n.Args, Actor: evidence.Controller, Seq: lossBefore(p, o.Seq).Failed}
		return []analysis.Step{{Remark: lost}, {Cause: p.FirstCause(o.Reconcile)}, {Write: o.Write, Fault: "deposed"}}
	default:
		watch := remark("source-failed", o.Seq, n.Error, n.Site)
		watch.Target = evidence.Server
		steps = []analysis.Step{{Remark: watch, Fault: "source"}}
	}
	for _, m := range p.Managers {
		if m.Error != 0 && m.Started < o.Seq && o.Seq < m.Ended {
			return append(steps, analysis.Step{Remark: remark("manager-exit", m.Ended, m.Error, m.Site)})
		}
	}
	return steps
}
