package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
)

const (
	minFailures = 5 // in a row
	minFailing  = 3 * second

	variantIgnored  = "ignored"
	variantNegative = "negative"
)

// KeepsFailing reports keys whose reconciles fail again and again, grouped by error. It is a note if the key
// recovered, or if the failures can be intended.
var KeepsFailing = &Rule{
	Kind:       "keeps-failing",
	Thresholds: map[string]any{"failures": minFailures, "span": minFailing},
	Lessons:    map[string]string{"": "backoff-ladder@15", variantIgnored: "reconcile-result@2", variantNegative: "reconcile-result@2"},
	Run:        findFailures,
	Evidence:   failureEvidence,
}

func findFailures(p *Pass) {
	for k := range analysis.KeyID(len(p.Keys)) {
		var series []analysis.ReconcileID
		for _, id := range p.Keys[k].Reconciles {
			switch {
			case p.Inconclusive(id):
			case p.FailedBy(id) != 0 && p.Reconciles[id].Outcome != analysis.Panicked:
			case failed(p, id):
				series = append(series, id)
			default:
				reportFailures(p, series, id)
				series = series[:0]
			}
		}
		reportFailures(p, series, 0)

		// controller-runtime ignores a delay that has already passed.
		last := p.ReconcileAt(k, analysis.Latest)
		if r := &p.Reconciles[last]; r.Outcome == analysis.Succeeded && r.Reported && r.After < 0 {
			p.Report(analysis.Finding{Variant: variantNegative, Severity: analysis.Note, Count: 1, Reconcile: last, Args: []string{"after", "-" + explain.Duration(-r.After)}})
		}
	}
}

// failed reports whether a reconcile failed and will be tried again. That includes one that answers a write
// which can never succeed with a requeue.
func failed(p *Pass, id analysis.ReconcileID) bool {
	switch p.Reconciles[id].Outcome {
	case analysis.Failed, analysis.Panicked:
		return true
	case analysis.RequeueAfter, analysis.Requeued:
		switch p.Writes[p.FailedWrite(id)].Code {
		case analysis.StatusBadRequest, analysis.StatusForbidden, analysis.StatusInvalid:
			return true
		case analysis.StatusConflict:
			return hidingRead(p, id) != 0
		}
	}
	return false
}

// hidingRead returns a Get that found nothing although the object exists, because the informer's selector
// excludes it. It returns 0 if the reconcile has none.
func hidingRead(p *Pass, r analysis.ReconcileID) analysis.ReadID {
	failure := p.FailedWrite(r)
	w := &p.Writes[failure]
	alreadyExists := w.Verb == trace.VerbCreate && w.Code == analysis.StatusConflict
	for id := range p.LatestReads(r) {
		read := &p.Reads[id]
		neverCached := !read.List && p.Cached(read.Informer, read.Object) == 0
		hasSelector := p.Rec.Components()[read.Informer].Selector != ""
		createdEarlier := failure == 0 && p.Writes[read.Missed].Verb == trace.VerbCreate
		exists := createdEarlier || alreadyExists && p.ReadBefore(failure) == id
		if neverCached && hasSelector && exists {
			return id
		}
	}
	return 0
}

// missingRead returns the last read of a reconcile if it found nothing and the error says so, or 0.
func missingRead(p *Pass, r analysis.ReconcileID) analysis.ReadID {
	id := p.FinalRead(r)
	if p.Reads[id].Count == 0 && strings.Contains(p.Rec.Text(p.Reconciles[r].Error), "not found") {
		return id
	}
	return 0
}

// reportFailures reports a series of failures. Next is the reconcile that ended it, or 0.
func reportFailures(p *Pass, series []analysis.ReconcileID, next analysis.ReconcileID) {
	if len(series) < minFailures {
		return
	}
	last := series[len(series)-1]
	r, began := &p.Reconciles[last], p.Reconciles[series[0]].Start
	n := analysis.Finding{Count: len(series), Reconcile: last, Write: p.FailedWrite(last), Duration: p.ObservedAfter(p.ControllerOfReconcile(last), began)}
	ended := p.At(p.Reconciles[next].Start)
	if next != 0 {
		n.Duration = ended - p.At(began) - p.PausedTime(p.ControllerOfReconcile(last), began, p.Reconciles[next].Start)
	}
	if n.Duration < minFailing {
		return
	}
	n.Error = cmp.Or(r.Error, p.Writes[n.Write].Error)
	for _, id := range sample(series, analysis.MaxOccurrences) {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Reconcile: id, Write: p.FailedWrite(id)})
	}
	n.Spans = p.Lasting(began, r.End)
	isBug := describeFailure(p, &n)
	if followsDeletion(p, next) && n.Variant == "deleting" { // it failed before that
		n.Variant = "error"
	}

	gaveUp := p.Reconciles[next].Outcome == analysis.Terminal
	deleted := followsDeletion(p, next)
	recovered := next != 0 && !gaveUp && !deleted
	polls := n.Error == 0            // AddRateLimited without an error is also a way to wait
	provoked := p.IsTest() && !isBug // tests cause errors on purpose
	n.Severity = warnIf(!recovered && (!deleted && !polls && !provoked || failedItsTest(p, series, next)))
	switch {
	case gaveUp:
		n.Variant, n.Code = "gave-up", 0
		n.Facts = []analysis.Fact{{Label: "terminal", Value: p.Rec.Text(p.Reconciles[next].Error)}}
	case deleted:
		n.Facts = []analysis.Fact{{Label: "deleted", Value: explain.Duration(ended)}}
	case recovered:
		n.Facts = []analysis.Fact{{Label: "recovered", Value: explain.Duration(ended)}}
		if n.Variant != variantIgnored { // that mistake remains
			n.Variant, n.Code = "recovered", 0
		}
	case r.RetryAt != 0:
		n.Facts = []analysis.Fact{{Label: "retry", Value: explain.Duration(r.RetryAt - p.At(r.End))}}
	}
	label := "" // notes are not worth one finding for each error
	if n.Severity == analysis.Warning {
		label = analysis.ErrorClass(p.Rec.Text(n.Error), p.KeyName(r.Key))
	}
	p.ReportAs(label, n)
}

// followsDeletion reports whether the deletion of its key's object is among the causes of a reconcile. That
// replaces the work that had failed.
func followsDeletion(p *Pass, id analysis.ReconcileID) bool {
	key := &p.Keys[p.Reconciles[id].Key]
	for cause := range p.LatestCauses(id) {
		call := &p.Calls[p.Causes[cause].Call]
		c := &p.Changes[call.Change]
		if c.Object != key.Name || c.Previous == 0 || p.Rec.Meta(p.Changes[c.Previous].Value).Deleting {
			continue
		}
		edge := p.Edge(call.Listener, key.Controller).Kind // a child can have its owner's name
		if (c.Type == analysis.Deleted || p.Rec.Meta(c.Value).Deleting) && (edge == "For" || edge == "") {
			return true
		}
	}
	return false
}

// failedItsTest reports whether a write that can never succeed was failing when a test that wrote the key's object
// failed. That test did not cause the error on purpose.
func failedItsTest(p *Pass, series []analysis.ReconcileID, next analysis.ReconcileID) bool {
	first, code := &p.Reconciles[series[0]], p.Writes[p.FailedWrite(series[len(series)-1])].Code
	if !p.IsTest() || code != analysis.StatusInvalid && code != analysis.StatusBadRequest {
		return false
	}
	return slices.ContainsFunc(p.tests(), func(test codepath.Test) bool {
		meanwhile := p.At(first.Start) <= test.Decided && test.Decided <= p.Until(p.Reconciles[next].Start)
		wroteIt := func(w analysis.Write) bool { return w.Object == p.Keys[first.Key].Name && p.TestOf(w.Sent) == test.ID }
		return test.Result == codepath.Failed && meanwhile && slices.ContainsFunc(p.Writes, wroteIt)
	})
}

// describeFailure sets the variant of a finding. It reports whether the failure is a bug whatever the input was.
func describeFailure(p *Pass, n *analysis.Finding) (isBug bool) {
	r, w := &p.Reconciles[n.Reconcile], &p.Writes[n.Write]
	n.Read = hidingRead(p, n.Reconcile)
	switch {
	case r.Outcome == analysis.Panicked:
		n.Variant, n.Write, n.Stack, n.Site = "panic", 0, r.Stack, r.Stack
	case n.Read != 0:
		n.Variant, n.Args = "hidden", []string{"selector", p.Rec.Components()[p.Reads[n.Read].Informer].Selector}
		n.Site = cmp.Or(w.Site, p.Reads[n.Read].Site)
	case w.Verb == trace.VerbApply && w.Code == analysis.StatusConflict:
		n.Variant = "manager"
	case r.Outcome == analysis.Failed && r.Reported && r.After > 0:
		n.Variant, n.Args, n.ExplainedBy = variantIgnored, []string{"after", explain.Duration(r.After)}, harmOutage
	case analysis.IsCanceled(p.Rec.Text(n.Error)):
		n.Variant = "canceled"
	default:
		describeError(p, n)
		return false
	}
	return true
}

// describeError sets the variant of an error that can have a cause outside the reconciler.
func describeError(p *Pass, n *analysis.Finding) {
	n.Variant, n.Code = "error", int(p.Writes[n.Write].Code)
	n.ExplainedBy = harmOutage | harmCacheWait | harmWrongKey
	if n.Code == analysis.StatusConflict {
		n.ExplainedBy |= harmConflicts
	}
	if n.Write == 0 {
		n.Read = missingRead(p, n.Reconcile)
		n.Site = p.Reads[n.Read].Site
	}
	own := p.OwnObject(n.Reconcile)
	switch {
	case p.IsTerminating(own):
		n.Variant = "deleting"
	case own.Type == analysis.Deleted && p.Reads[n.Read].Object == own.Object:
		n.Variant = "gone"
	}
}

func failureEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	cause, result := analysis.Step{Cause: p.FirstCause(o.Reconcile)}, analysis.Step{Result: o.Reconcile}
	hidden, missing := hidingRead(p, o.Reconcile), missingRead(p, o.Reconcile)
	switch {
	case p.Reconciles[o.Reconcile].Outcome == analysis.Panicked:
		result.Fault = "panic"
	case n.Variant == variantIgnored, n.Variant == variantNegative:
		result.Fault = n.Variant
	case hidden != 0, o.Write != 0:
		return []analysis.Step{cause, {Read: hidden, Fault: "hidden"}, {Write: o.Write, Fault: "failed"}, result}
	case missing != 0:
		return []analysis.Step{cause, {Read: missing, Fault: "failed"}, result}
	default:
		result.Fault = "error"
	}
	return []analysis.Step{cause, {Read: p.FinalRead(o.Reconcile)}, result} // the read locates the reconciler
}
