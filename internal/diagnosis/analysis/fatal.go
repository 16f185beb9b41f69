package analysis

// exitLag is how long other goroutines can record events while a panic ends the process.
const exitLag = second

// IsFatal reports whether a reconcile panicked without a retry, and the recording ends just after that.
func (a *Analysis) IsFatal(id ReconcileID) bool {
	r := &a.Reconciles[id]
	isRetried := r.RetryAt != 0
	return r.Outcome == Panicked && !isRetried && a.End()-a.At(r.Returned) < exitLag
}

// FinalPanic returns the reconcile or the handler call whose panic the recording ends with. Both are 0 if there is none.
func (a *Analysis) FinalPanic() (ReconcileID, CallID) {
	for id := range ReconcileID(len(a.Reconciles)) {
		if a.IsFatal(id) {
			return id, 0
		}
	}
	for id := range CallID(len(a.Calls)) {
		if call := &a.Calls[id]; call.Panicked && a.End()-a.At(call.End) < exitLag {
			return 0, id
		}
	}
	return 0, 0
}
