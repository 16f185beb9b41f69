package engine

import (
	"time"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/trace"
)

// restClient identifies a token bucket. controller-runtime builds a REST client for each kind and each
// list kind, in the manager's client and again in its APIReader, and client-go limits each separately.
type restClient struct {
	kind       string
	list, live bool
}

// bucket is the client-side rate limiter of one REST client.
type bucket struct {
	restClient
	fullAt int64 // when it has all its tokens again
}

// throttling is the state of a worker's current request in the rate limiter.
type throttling struct {
	sendAt  int64 // when the request's token is ready, or 0 if it did not wait
	tooLate bool  // the token would come after the deadline, so the request fails at once
}

func (e *simulation) bucket(client restClient) *bucket {
	for _, b := range e.buckets {
		if b.restClient == client {
			return b
		}
	}
	e.buckets = append(e.buckets, &bucket{restClient: client})
	return e.buckets[len(e.buckets)-1]
}

// sends reports whether s makes a request to the API server.
func (w *worker) sends(s *script.Stmt) bool {
	switch s.Op {
	case script.Get, script.List:
		named := s.Op == script.List || s.X == nil || w.eval(s.X) != ""
		return (s.Live || w.e.variant.Cache(s.Kind).Disabled) && named
	case script.Create:
		return true
	case script.Apply:
		return w.eval(s.X) != ""
	case script.Update, script.UpdateStatus, script.Patch, script.PatchStatus, script.Delete:
		return w.variable(s.Var).object.Name != ""
	}
	return false
}

// throttle takes a token for the request of s, and reports whether the worker must wait for it.
func (w *worker) throttle(s *script.Stmt) bool {
	e, limit := w.e, w.e.variant.Client
	if limit.QPS == 0 || w.sendAt != 0 || e.terminating || !w.sends(s) {
		return false
	}
	b, interval := e.bucket(restClient{s.Kind, s.Op == script.List, s.Live}), int64(time.Second)/int64(limit.QPS)
	fullAt := max(b.fullAt, e.now()) + interval
	ready := max(fullAt-int64(limit.Burst)*interval, e.now())
	if w.deadline != 0 && ready >= w.deadline {
		w.tooLate = true
		return false
	}
	b.fullAt = fullAt
	if ready == e.now() {
		return false
	}
	w.sendAt = ready
	annotate(w.c.tap, w.key.name, "throttled", ready-e.now(), 0)
	w.log(Record{Type: "throttle"})
	return true
}

// traceWait records how long the request that is the current cause has waited for its token.
func (w *worker) traceWait(tap trace.Tap) {
	if w.sendAt != 0 {
		wait := w.e.emit(tap, trace.RequestWait, "")
		wait.A, wait.B = w.sendAt-w.since, int64(w.e.variant.Client.QPS)*1000
	}
}
