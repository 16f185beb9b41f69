package rules

import (
	"cmp"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/explain"
)

const (
	minFailures      = 5 // in a row
	minFailing       = 3 * second
	statusBadRequest = 400
	statusNotFound   = 404
	statusInvalid    = 422
)

// KeepsFailing reports keys whose reconciles fail again and again, grouped by error.
var KeepsFailing = &Rule{
	Kind:       "keeps-failing",
	Thresholds: map[string]any{"failures": minFailures, "span": minFailing},
	Lessons:    map[string]string{"": "backoff-ladder@15", "ignored": "reconcile-result@2", "negative": "reconcile-result@2"},
	Run:        findFailures,
	Evidence:   failureEvidence,
}

func findFailures(p *Pass) {
	for k := range p.Keys {
		var series []analysis.ReconcileID
		shut := p.Controllers[p.Keys[k].Controller].ShutDown()
		for _, id := range p.Keys[k].Reconciles {
			switch r := &p.Reconciles[id]; {
			case r.End == 0, r.Outcome == analysis.Lost, shut != 0 && r.End > shut, canceled(p, r.Error): // its result says nothing
			case failed(p, id):
				series = append(series, id)
			default:
				reportFailures(p, series, id)
				series = series[:0]
			}
		}
		reportFailures(p, series, 0)
		reportNegativeRequeue(p, p.ReconcileAt(analysis.KeyID(k), analysis.Latest))
	}
}

// reportNegativeRequeue notes a key's last reconcile if it asked for a delay that has already passed,
// which controller-runtime ignores.
func reportNegativeRequeue(p *Pass, last analysis.ReconcileID) {
	if r := &p.Reconciles[last]; r.Reported && r.Outcome == analysis.Succeeded && r.After < 0 {
		p.Report(analysis.Finding{Variant: "negative", Severity: analysis.Note, Count: 1, Reconcile: last, Args: []string{"after", "-" + explain.Duration(-r.After)}})
	}
}

// canceled reports whether an error comes from a shutdown, which cancels contexts before it stops queues.
func canceled(p *Pass, err trace.ID) bool {
	return err != 0 && strings.HasSuffix(p.Rec.Text(err), "context canceled")
}

// failed reports whether a reconcile failed and will be tried again. That includes one that hides a
// rejected write behind a requeue.
func failed(p *Pass, id analysis.ReconcileID) bool {
	switch p.Reconciles[id].Outcome {
	case analysis.Failed, analysis.Panicked:
		return true
	case analysis.RequeueAfter, analysis.Requeued:
		w := failedWrite(p, id)
		code := p.Writes[w].Code
		return code == statusBadRequest || code == statusForbidden || code == statusInvalid || code == statusConflict && hidingRead(p, id) != 0
	}
	return false
}

// failedWrite returns the last write of a reconcile that got an error status, or 0. Deleting an object
// that is already gone is not a failure.
func failedWrite(p *Pass, r analysis.ReconcileID) analysis.WriteID {
	for id := range p.LatestWrites(r) {
		if w := &p.Writes[id]; w.Code >= statusBadRequest && (w.Code != statusNotFound || w.Verb != trace.VerbDelete) {
			return id
		}
	}
	return 0
}

// hidingRead returns a Get that found nothing although the object exists, because the informer's selector
// excludes it. It returns 0 if the reconcile has none.
func hidingRead(p *Pass, r analysis.ReconcileID) analysis.ReadID {
	w := failedWrite(p, r)
	exists := p.Writes[w].Verb == trace.VerbCreate && p.Writes[w].Code == statusConflict
	for id := range p.LatestReads(r) {
		read := &p.Reads[id]
		if read.List || read.Live || read.Count > 0 || p.Rec.Components()[read.Informer].Selector == "" || p.Cached(read.Informer, read.Object) != 0 {
			continue
		}
		if exists && readBefore(p, w) == id || w == 0 && p.Writes[read.Missed].Verb == trace.VerbCreate {
			return id
		}
	}
	return 0
}

// missingRead returns the last read of a reconcile if it found nothing and the error says so, or 0.
func missingRead(p *Pass, r analysis.ReconcileID) analysis.ReadID {
	for id := range p.LatestReads(r) {
		if read := &p.Reads[id]; !read.List && read.Count == 0 && strings.Contains(p.Rec.Text(p.Reconciles[r].Error), "not found") {
			return id
		}
		break
	}
	return 0
}

// isTerminating reports whether a reconcile read its own object, and that object now waits for a finalizer.
func isTerminating(p *Pass, r analysis.ReconcileID) bool {
	for id := range p.LatestReads(r) {
		read := &p.Reads[id]
		if read.List || read.Object != p.Keys[p.Reconciles[r].Key].Name {
			continue
		}
		c := &p.Changes[p.Cached(read.Informer, read.Object)]
		if meta := p.Rec.Meta(c.Value); c.Type != analysis.Deleted && c.Seq < read.Seq && meta.Deleting && meta.Finalizers != 0 {
			return true
		}
	}
	return false
}

// isGone reports whether a reconcile's only read looked for the key's own object, which has been deleted.
func isGone(p *Pass, r analysis.ReconcileID, missing analysis.ReadID) bool {
	read := &p.Reads[missing]
	return missing != 0 && len(p.ReadsOf(r)) == 1 && read.Object == p.Keys[p.Reconciles[r].Key].Name &&
		p.Changes[p.Cached(read.Informer, read.Object)].Type == analysis.Deleted
}

// reportFailures reports a series of failures. The reconcile that ended it is 0 if none did.
func reportFailures(p *Pass, series []analysis.ReconcileID, recovery analysis.ReconcileID) {
	if len(series) < minFailures {
		return
	}
	last := series[len(series)-1]
	r, first := &p.Reconciles[last], p.Reconciles[series[0]].Start
	n := analysis.Finding{Variant: "error", Count: len(series), Reconcile: last, Write: failedWrite(p, last), Read: hidingRead(p, last),
		Duration: quietFor(p, p.Keys[r.Key].Controller, first)}
	if recovery != 0 {
		n.Duration = p.At(p.Reconciles[recovery].Start) - p.At(first)
	}
	if n.Duration < minFailing {
		return
	}
	w := &p.Writes[n.Write]
	n.Error = cmp.Or(r.Error, w.Error)
	for _, id := range sample(series, analysis.MaxOccurrences) {
		n.Occurrences = append(n.Occurrences, analysis.Occurrence{Reconcile: id, Write: failedWrite(p, id)})
	}

	isBug := true // whatever the input was
	switch {
	case r.Outcome == analysis.Panicked:
		n.Variant, n.Write, n.Stack, n.Site = "panic", 0, r.Stack, r.Stack
	case n.Read != 0:
		n.Variant, n.Args = "hidden", []string{"selector", p.Rec.Components()[p.Reads[n.Read].Informer].Selector}
		n.Site = cmp.Or(w.Site, p.Reads[n.Read].Site)
	case w.Verb == trace.VerbApply && w.Code == statusConflict:
		n.Variant = "manager"
	case r.Outcome == analysis.Failed && r.Reported && r.After > 0:
		n.Variant, n.Args = "ignored", []string{"after", explain.Duration(r.After)}
	default:
		isBug, n.Code = false, int(w.Code)
		if n.Write == 0 {
			n.Read = missingRead(p, last)
			n.Site = p.Reads[n.Read].Site
		}
		if isTerminating(p, last) {
			n.Variant = "deleting"
		} else if isGone(p, last, n.Read) {
			n.Variant = "gone"
		}
	}
	// Without an error, AddRateLimited can also be a way to poll. Tests provoke errors on purpose.
	n.Severity = warnIf(recovery == 0 && n.Error != 0 && (isBug || !p.IsTest()))
	switch {
	case recovery != 0:
		n.Facts = []analysis.Fact{{Label: "recovered", Value: explain.Duration(p.At(p.Reconciles[recovery].Start))}}
	case r.RetryAt > p.At(r.End):
		n.Facts = []analysis.Fact{{Label: "retry", Value: explain.Duration(r.RetryAt - p.At(r.End))}}
	}
	if recovery != 0 && n.Variant != "ignored" {
		n.Variant, n.Code = "recovered", 0
	}
	label := "" // notes are not worth one finding for each error
	if n.Severity == analysis.Warning {
		label = analysis.ErrorClass(p.Rec.Text(n.Error), p.KeyName(r.Key))
	}
	p.ReportAs(label, n)
}

func failureEvidence(p *Pass, n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Cause: firstCause(p, o.Reconcile)}}
	result := analysis.Step{Result: o.Reconcile}
	hidden, missing := hidingRead(p, o.Reconcile), missingRead(p, o.Reconcile)
	switch {
	case p.Reconciles[o.Reconcile].Outcome == analysis.Panicked:
		result.Fault = "panic"
	case hidden != 0:
		steps = append(steps, analysis.Step{Read: hidden, Fault: "hidden"}, analysis.Step{Write: o.Write, Fault: "failed"})
	case n.Variant == "ignored", n.Variant == "negative":
		result.Fault = n.Variant
	case o.Write != 0:
		steps = append(steps, analysis.Step{Write: o.Write, Fault: "failed"})
	case missing != 0:
		steps = append(steps, analysis.Step{Read: missing, Fault: "failed"})
	default:
		result.Fault = "error"
	}
	if len(steps) == 1 { // the last call that it made locates the reconciler
		for id := range p.LatestReads(o.Reconcile) {
			steps = append(steps, analysis.Step{Read: id})
			break
		}
	}
	return append(steps, result)
}
