package rules

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

const (
	minBypasses = 5 // in one series of failures
	longBackoff = second
)

// BackoffBypassed reports a failing key that events re-add before its backoff ends. It is a note while the
// backoff is too short to matter, or if the events are those of other objects, which the key can be waiting for.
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
	needless := slices.DeleteFunc(slices.Clone(early), func(o analysis.Occurrence) bool { return isNewsOfAnotherObject(p, o) })
	isHarmful := len(needless) >= minBypasses
	if isHarmful {
		early = needless
	}
	last := early[len(early)-1]
	link := p.Link(last.Cause)
	n := analysis.Finding{Variant: "events", Severity: warnIf(isHarmful && delay >= longBackoff), Count: len(early), Duration: delay,
		Reconcile: last.Reconcile, Cause: last.Cause, Change: link.Change, Paths: p.Paths(link.Change),
		Error: p.Reconciles[p.Before(last.Reconcile)].Error, Occurrences: early[:len(early)-1]}
	if link.Call == 0 {
		n.Site = p.Causes[last.Cause].Site
	} else if p.Reconciles[link.From].Key == p.Reconciles[last.Reconcile].Key {
		n.Variant, n.Write, n.Confidence = "own", link.Write, link.Confidence
	}
	p.Report(n)
}

// isNewsOfAnotherObject reports whether an early retry follows someone else's change to an object other than the
// key's own, such as a child.
func isNewsOfAnotherObject(p *Pass, o analysis.Occurrence) bool {
	k, link := p.Reconciles[o.Reconcile].Key, p.Link(o.Cause)
	if link.Change == 0 || p.Reconciles[link.From].Key == k {
		return false
	}
	name, _ := p.KeyObject(k)
	change, own := &p.Changes[link.Change], p.OwnObject(o.Reconcile)
	// A child can have its owner's name.
	isOwned := p.Edge(p.Calls[link.Call].Listener, p.Keys[k].Controller).Kind == "Owns"
	isOtherKind := own.Informer != 0 && p.ResourceOf(own.Informer) != p.ResourceOf(change.Informer)
	return p.Rec.Text(change.Object) != name || isOwned || isOtherKind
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
