package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// longStart is how long a controller or a leader elector may take before it is reported.
const longStart = 30 * second

// minForbidden is the same for an elector that may not use its Lease. A new role takes a moment to apply.
const minForbidden = 5 * second

// ManagerFailure reports a controller that never starts, a lost leader election and a manager that exits
// with an error.
var ManagerFailure = &Rule{
	Kind:         "manager-failure",
	Thresholds:   map[string]any{"start": longStart},
	Lessons:      map[string]string{"": "lost-lease@3", "source": "get-hangs@2", "sync": "forbidden@1", "controller": "get-hangs@2", "setup": "get-hangs@2", "standby": "warm-standby@1"},
	RecordedOnly: true,
	Run:          findManagerFailures,
	Evidence:     managerEvidence,
	HoldsInPart:  func(_ *analysis.Analysis, f *analysis.Finding) bool { return f.Variant == "lease" },
	Explains:     []analysis.Kind{"relist-storm"},
	Covers: func(_ *Pass, cause, symptom *analysis.Finding) bool {
		return cause.Severity == analysis.Warning && cause.Informer == symptom.Informer
	},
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
	// One failure ends the manager and all its other controllers.
	explained := func(from, to analysis.Seq) bool {
		return slices.ContainsFunc(p.list, func(n analysis.Finding) bool {
			return n.Severity == analysis.Warning && slices.ContainsFunc(n.Occurrences, func(o analysis.Occurrence) bool { return from <= o.Seq && o.Seq <= to })
		})
	}
	for _, c := range p.ManagedControllers {
		if c.Failed != 0 && !explained(c.Created, analysis.Latest) {
			reportController(p, c)
		}
	}
	for _, m := range p.Managers {
		if text := p.Rec.Text(m.Error); text != "" && !strings.HasSuffix(text, "context canceled") && !explained(m.Started, m.Ended) {
			p.ReportAs(text, analysis.Finding{Variant: "exit", Severity: analysis.Warning, Count: 1, Seq: m.Ended, Error: m.Error, Site: m.Site,
				Duration: p.At(m.Ended) - p.At(m.Started)})
		}
	}
}

func reportController(p *Pass, c analysis.Lifecycle) {
	name := p.Rec.Text(c.Name)
	n := analysis.Finding{Variant: "controller", Severity: analysis.Warning, Count: 1, Seq: c.Failed, Error: c.Error, Site: c.Site, Args: []string{"name", name}}
	if c.Started == 0 {
		// A program can treat a controller as optional, and a test can expect the error.
		wentOn := slices.ContainsFunc(p.Managers, func(m analysis.Lifecycle) bool { return m.Started > c.Failed })
		n.Variant, n.Severity = "setup", warnIf(!wentOn && !p.IsTest())
		if strings.Contains(p.Rec.Text(c.Error), "no kind is registered") {
			n.Hints = []string{"scheme"}
		}
	}
	p.ReportAs(name, n)
}

func reportUnreadySource(p *Pass, source, controller analysis.Lifecycle) {
	waited := p.Until(cmp.Or(controller.Failed, controller.Ended)) - p.At(max(controller.Started, source.Created))
	if controller.Started == 0 || source.Failed == 0 && controller.Failed == 0 && waited < longStart {
		return
	}
	name, kind := p.Rec.Text(controller.Name), p.Rec.Text(source.Name)
	n := analysis.Finding{Variant: "source", Severity: warnIf(controller.Failed != 0 || waited >= longStart), Count: 1, Duration: waited,
		Seq: cmp.Or(source.Failed, controller.Started), Error: source.Error, Site: source.Site, Args: []string{"name", name, "watched", kind}}
	for _, run := range p.InformerRuns() {
		if !run.Synced && p.Rec.Components()[run.Informer].ObjectKind == kind {
			failure := p.Event(run.Failure)
			n.Variant, n.Informer, n.Error, n.Code = "sync", run.Informer, failure.Val, failureCode(failure)
		}
	}
	switch text := p.Rec.Text(n.Error); {
	case n.Variant == "source" && source.Failed == 0:
		return // the controller failed for another reason
	case strings.Contains(text, "no matches for kind"):
		n.Hints, n.Severity = []string{"crd"}, analysis.Warning
	case strings.Contains(text, "no kind is registered"):
		n.Hints, n.Severity = []string{"scheme"}, analysis.Warning
	case n.Code == statusForbidden:
		n.Hints = []string{"rbac"}
	}
	if controller.Ready != 0 && source.Created > controller.Ready { // a watch that a running controller added
		n.Variant, n.Severity = "late", analysis.Note
	}
	p.ReportAs(name+" "+kind, n)
}

func reportElector(p *Pass, elector analysis.Lifecycle) {
	waited := p.End() - p.At(elector.Started)
	if elector.Failed == 0 && elector.Ready != 0 {
		return
	}
	lock := p.Rec.Text(elector.Name)
	n := analysis.Finding{Variant: "lease", Severity: analysis.Warning, Count: 1, Seq: elector.Failed, Site: elector.Site, Args: []string{"lock", lock}}
	from, to := elector.Ready, cmp.Or(elector.Failed, analysis.Latest)
	isLease := func(resource trace.ComponentID, object trace.ID, sent analysis.Seq) bool {
		return object == elector.Name && from < sent && sent < to && strings.HasPrefix(p.Rec.Components()[resource].Resource, "leases.")
	}
	var last analysis.Seq // the last successful write of the Lease
	for id := range p.Writes {
		// The first failure of the last series says more than the timeout that ends it.
		if w := &p.Writes[id]; isLease(w.Resource, w.Object, w.Sent) && w.Error == 0 && w.Code != 0 {
			n.Write, n.Error, n.Code, last = 0, 0, 0, w.Sent
		} else if isLease(w.Resource, w.Object, w.Sent) && n.Write == 0 {
			n.Write, n.Error, n.Code = analysis.WriteID(id), w.Error, int(w.Code)
		}
	}
	for _, q := range p.Requests {
		if isLease(q.Resource, q.Object, q.Sent) && q.Sent > last && n.Error == 0 && q.Error != 0 && q.Code != statusNotFound {
			n.Error, n.Code = q.Error, int(q.Code)
		}
	}
	if elector.Failed == 0 {
		stillTrying := waited >= longStart && (last != 0 || slices.ContainsFunc(p.Requests, func(q analysis.Request) bool {
			return isLease(q.Resource, q.Object, q.Sent) && p.At(q.Sent)-p.At(elector.Started) >= longStart
		}))
		forbidden := n.Code == statusForbidden && waited >= minForbidden
		if !stillTrying && !forbidden {
			return
		}
		n.Variant, n.Severity, n.Seq, n.Duration = "standby", warnIf(n.Code == statusForbidden), elector.Started, waited
	}
	switch {
	case n.Code == statusForbidden:
		n.Hints = []string{"lease-rbac"}
	case p.Writes[n.Write].Released != 0 || strings.Contains(p.Rec.Text(n.Error), "client rate limiter"):
		n.Hints = []string{"lease-limiter"}
	}
	p.ReportAs(lock, n)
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
