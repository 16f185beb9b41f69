package replay

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// A sentence stays for seconds, and a key can fail again meanwhile. Its token then shows a new delay, beside which the
// old numbers would read as false.

// current returns a topic, or the result that has replaced the delay or the failure that it states.
func (s *narration) current(t topic) topic {
	stated := t.reconcile
	switch cause := &s.a.Causes[t.cause]; {
	case t.kind == topicFailure, t.kind == topicHandled, t.kind == topicDelay:
	case t.kind == topicResult && s.a.Reconciles[stated].After > 0:
	case t.kind == topicEnqueued && (cause.Kind == analysis.ByRetry || cause.Kind == analysis.ByRequeueAfter):
		stated = cause.From
	default:
		return t
	}
	latest := s.a.ReconcileAt(t.key, s.seq)
	if latest != stated && !s.hasSettled(latest) {
		latest = s.a.Before(latest)
	}
	if latest <= stated || s.a.Reconciles[latest].Outcome == analysis.Lost {
		return t
	}
	// A success leaves no token that could contradict the past tense.
	if r := &s.a.Reconciles[latest]; r.Outcome == analysis.Succeeded && t.kind != topicFailure {
		return t
	}
	return s.topicOfResult(latest)
}

// hasSettled reports whether a reconcile has ended, or has already asked for a delay.
func (s *narration) hasSettled(id analysis.ReconcileID) bool {
	delay := s.delayOf(id)
	return s.isPast(s.a.Reconciles[id].End) || delay != nil && s.isPast(delay.Seq)
}

// delayOf returns the last delayed request of a reconcile for its own key, or nil.
func (s *narration) delayOf(id analysis.ReconcileID) *analysis.Cause {
	const searched = 64 // requests
	r := &s.a.Reconciles[id]
	all := s.a.Keys[r.Key].Causes
	first, _ := slices.BinarySearchFunc(all, r.Start, func(c analysis.CauseID, seq analysis.Seq) int { return int(s.a.Causes[c].Seq) - int(seq) })
	for _, c := range slices.Backward(all[first:min(len(all), first+searched)]) {
		if cause := &s.a.Causes[c]; cause.From == id && cause.Due != 0 {
			return cause
		}
	}
	return nil
}

// isRetryPending reports whether the queue has ignored a reconcile's backoff, because its key was due sooner.
func (s *narration) isRetryPending(id analysis.ReconcileID) bool {
	delay := s.delayOf(id)
	return delay != nil && s.a.Event(delay.Dropped).Op == trace.HeapIgnored
}
