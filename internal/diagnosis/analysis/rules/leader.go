package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// This file has the variants of ManagerFailure that are about leader election.

const (
	// minForbidden is how long an elector may be refused its Lease. A new role takes a moment to apply.
	minForbidden = 5 * second
	// stopLag is how long reconciles can go on after the Lease is lost, while their context is cancelled.
	stopLag = second
)

// reportElector reports an elector that lost its Lease, or never got it.
func reportElector(p *Pass, elector analysis.Lifecycle) {
	lock := p.Rec.Text(elector.Name)
	n := analysis.Finding{Variant: "lease", Severity: analysis.Warning, Proven: true, Count: 1, Seq: elector.Failed, Site: elector.Site, Args: []string{"lock", lock}}
	lastAttempt := addLeaseError(p, &n, elector)
	forbidden := n.Code == analysis.StatusForbidden
	waited := p.End() - p.At(elector.Started)
	switch {
	case elector.Failed != 0:
		reportWritesWithoutLease(p, elector)
	case elector.Ready != 0:
		return
	case p.At(lastAttempt)-p.At(elector.Started) >= longStart, forbidden && waited >= minForbidden:
		n.Variant, n.Severity, n.Proven, n.Seq, n.Duration = "standby", warnIf(forbidden), false, elector.Started, waited
	default:
		return
	}
	if forbidden {
		n.Hints = []string{"lease-rbac"}
	} else if p.Writes[n.Write].Released != 0 || strings.Contains(p.Rec.Text(n.Error), "client rate limiter") {
		n.Hints = []string{"lease-limiter"}
	}
	p.ReportAs(lock, n)
}

// addLeaseError gives a finding the first error after the last renewal, which says more than the timeout
// that ends the series. It returns the elector's last request.
func addLeaseError(p *Pass, n *analysis.Finding, elector analysis.Lifecycle) (last analysis.Seq) {
	isAttempt := func(resource trace.ComponentID, object trace.ID, sent analysis.Seq) bool {
		return p.IsLease(resource) && object == elector.Name && sent < cmp.Or(elector.Failed, analysis.Latest)
	}
	renewed := elector.Started
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if !isAttempt(w.Resource, w.Object, w.Sent) {
			continue
		}
		last = w.Sent
		if w.Code/100 == 2 {
			n.Write, n.Error, n.Code, renewed = 0, 0, 0, w.Sent
		} else if n.Write == 0 {
			n.Write, n.Error, n.Code = id, w.Error, int(w.Code)
		}
	}
	for _, q := range p.Requests {
		if !isAttempt(q.Resource, q.Object, q.Sent) || q.Sent < renewed {
			continue
		}
		last = max(last, q.Sent)
		if n.Error == 0 && q.Error != 0 && q.Code != analysis.StatusNotFound { // the first elector creates the Lease
			n.Error, n.Code = q.Error, int(q.Code)
		}
	}
	return last
}

// reportWritesWithoutLease reports the writes that reconciles made after their process lost its Lease.
func reportWritesWithoutLease(p *Pass, lost analysis.Lifecycle) {
	elected := analysis.Latest
	for _, e := range p.Electors {
		elected = min(elected, cmp.Or(e.Ready, analysis.Latest))
	}
	for id := range analysis.WriteID(len(p.Writes)) {
		w := &p.Writes[id]
		if w.Reconcile == 0 || !w.Accepted() || p.At(w.Sent) < p.At(lost.Failed)+stopLag {
			continue
		}
		// A controller that ran before the election does not need the Lease.
		needsLease := p.Reconciles[p.Controllers[p.ControllerOfReconcile(w.Reconcile)].Reconciles[0]].Start > elected
		if needsLease && lossBefore(p, w.Sent) == lost {
			p.ReportAs(p.Rec.Text(lost.Name), analysis.Finding{Variant: "deposed", Severity: analysis.Warning, Count: 1, Reconcile: w.Reconcile, Write: id, Seq: w.Sent,
				Args: []string{"lock", p.Rec.Text(lost.Name)}})
		}
	}
}

// lossBefore returns the elector that last lost its Lease before an event. It returns the zero Lifecycle if the
// process holds a Lease at that time, because it got it back or has one for each shard.
func lossBefore(p *Pass, seq analysis.Seq) (lost analysis.Lifecycle) {
	led := slices.DeleteFunc(slices.Clone(p.Electors), func(e analysis.Lifecycle) bool { return cmp.Or(e.Ready, analysis.Latest) > seq })
	for _, e := range led {
		if cmp.Or(e.Failed, e.Ended, analysis.Latest) > seq {
			return analysis.Lifecycle{}
		}
		if e.Failed > lost.Failed {
			lost = e
		}
	}
	return lost
}
