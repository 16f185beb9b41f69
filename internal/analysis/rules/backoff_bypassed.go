package rules

import "github.com/informerscope/informerscope/internal/analysis"

const (
	minBypasses = 5 // in one series of failures
	longBackoff = second
)

// BackoffBypassed reports a failing key that events re-add before its backoff ends. It is a note while the
// backoff is too short to matter.
var BackoffBypassed = &Rule{
	Kind:        "backoff-bypassed",
	Thresholds:  map[string]any{"retries": minBypasses, "backoff": longBackoff},
	Lessons:     map[string]string{"": "the-bypass@5"},
	Unit:        "reconciles",
	Run:         findBypasses,
	Evidence:    bypassEvidence,
	ExplainedBy: harmOutage,
}

func findBypasses(p *Pass) {
	for _, key := range p.Keys {
		var early []analysis.Occurrence // in the current series of failures
		var delay int64
		for _, id := range key.Reconciles {
			before := p.Before(id)
			previous := &p.Reconciles[before]
			if previous.RetryAt == 0 || followsDeletion(p, id) {
				reportBypass(p, early, delay)
				early, delay = nil, 0
				continue
			}
			// After a conflict or Requeue, the event is what the reconcile was waiting for.
			awaited := previous.Outcome == analysis.Requeued || p.Writes[p.FailedWrite(before)].Code == analysis.StatusConflict
			provoked := p.IsExtra(id) // a fault caused the backoff, or the rerun
			cause := undelayedCause(p, id)
			if cause != 0 && !awaited && !provoked && !p.Inconclusive(id) && p.At(p.Reconciles[id].Start) < previous.RetryAt {
				early = append(early, analysis.Occurrence{Reconcile: id, Cause: cause})
				delay = max(delay, previous.RetryAt-p.At(previous.End))
			}
		}
		reportBypass(p, early, delay)
	}
}

func reportBypass(p *Pass, early []analysis.Occurrence, delay int64) {
	if len(early) < minBypasses {
		return
	}
	last := early[len(early)-1]
	link := p.Link(last.Cause)
	n := analysis.Finding{Variant: "events", Severity: warnIf(delay >= longBackoff), Count: len(early), Duration: delay,
		Reconcile: last.Reconcile, Cause: last.Cause, Change: link.Change, Paths: p.Paths(link.Change),
		Error: p.Reconciles[p.Before(last.Reconcile)].Error, Occurrences: early[:len(early)-1]}
	if link.Call == 0 {
		n.Site = p.Causes[last.Cause].Site
	} else if p.Reconciles[link.From].Key == p.Reconciles[last.Reconcile].Key {
		n.Variant, n.Write, n.Confidence = "own", link.Write, link.Confidence
	}
	p.Report(n)
}

// undelayedCause returns a cause of a reconcile that was neither delayed nor rate limited, or 0.
func undelayedCause(p *Pass, r analysis.ReconcileID) analysis.CauseID {
	for id := range p.LatestCauses(r) {
		if c := &p.Causes[id]; c.Kind != analysis.ByUnknown && c.Due == 0 && !c.Backoff {
			return id
		}
	}
	return 0
}

func bypassEvidence(p *Pass, _ *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	failed, link := p.Before(o.Reconcile), p.Link(o.Cause)
	if link.From == failed && link.Write != 0 {
		return []analysis.Step{{Write: link.Write, Fault: "bypass"}, {Result: failed}, {Change: link.Change}, {Cause: o.Cause}, {Result: o.Reconcile}}
	}
	return []analysis.Step{{Result: failed}, {Writer: link.Change}, {Change: link.Change}, {Cause: o.Cause, Fault: "bypass"}, {Result: o.Reconcile}}
}
