package analysis

import "github.com/informerscope/informerscope/core/trace"

// handleError reads an error that a client-go worker has reported. It replaces an earlier one, because the last
// report is the one that decides about a retry.
func (a *Analysis) handleError(e *trace.Event) {
	id := a.scopeReconcile(e)
	r := &a.Reconciles[id]
	if id == 0 || r.Reported {
		return
	}
	r.Error, r.Handled = e.Val, a.seq
	if causes := a.Keys[r.Key].Causes; len(causes) > 0 {
		a.adoptLateRetry(causes[len(causes)-1])
	}
}

// adoptLateRetry makes a request the retry of the key's last reconcile, if its worker has reported an error and
// called AddRateLimited after Done. Such a call has no recorded scope, and either can come first.
func (a *Analysis) adoptLateRetry(id CauseID) {
	c := &a.Causes[id]
	last := a.ReconcileAt(c.Key, Latest)
	r := &a.Reconciles[last]
	isUnexplainedRetry := c.Kind == ByAdd && c.Backoff && c.From == 0
	isAfterDone := r.End != 0 && c.Seq > r.End
	hasErrorWithoutRetry := r.Handled != 0 && r.Outcome == Succeeded
	if !isUnexplainedRetry || !isAfterDone || !hasErrorWithoutRetry {
		return
	}
	if a.At(c.Seq)-a.At(r.End) <= lateRetryWindow {
		c.Kind, c.From = ByRetry, last
		r.Outcome, r.RetryAt = Failed, max(c.Due, 1)
	}
}

// lateRetryWindow is how long after Done a worker can still be dealing with its error, in ns.
const lateRetryWindow = second

// ErrorAt returns the error of a reconcile as it was known after an event, or 0.
func (a *Analysis) ErrorAt(r *Reconcile, seq Seq) trace.ID {
	if r.Handled <= seq {
		return r.Error
	}
	// The worker's last report is still to come, but it can have made an earlier one.
	const searched = 256 // events
	for at := seq; at > r.Start && seq-at < searched; at-- {
		if e := a.Event(at); e.Op == trace.ReconcileError && Seq(a.Rec.CauseOf(e.Seq)) == r.Start {
			return e.Val
		}
	}
	return 0
}
