package analysis

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
)

// Supplement holds the tables that come from the supplementary ops. They are empty unless
// Analysis.HasSupplement is true. Only Requests has an empty first row.
type Supplement struct {
	Requests       []Request
	LimiterWaits   []LimiterWait
	ServerWarnings []ServerWarning
	WriteDiffs     []WriteDiff
	Mutations      []Mutation
	HasFailedTest  bool

	// The managers, their controllers and sources, and the leader electors, in order of first appearance.
	Managers, ManagedControllers, Sources, Electors []Lifecycle

	seen          map[Target]ChangeID // the last observed change
	lifecycles    map[lifecycleID]int // indexes one of the four tables
	fieldManagers map[uint16]trace.ID // by server part
	sizes         map[trace.ComponentID]sizeSample
}

func newSupplement() Supplement {
	return Supplement{Requests: []Request{{}}, seen: map[Target]ChangeID{}, lifecycles: map[lifecycleID]int{},
		fieldManagers: map[uint16]trace.ID{}, sizes: map[trace.ComponentID]sizeSample{}}
}

// HasSupplement reports whether the recorder had the hooks for the Supplement.
func (a *Analysis) HasSupplement() bool { return a.Rec.Process.Hooks >= 2 }

// RequestID indexes Analysis.Requests.
type RequestID uint32

// Request is one Get or List that went to the API server. Watches and discovery are not included.
type Request struct {
	Sent, Answered Seq
	Reconcile      ReconcileID // 0 outside a reconcile
	Resource       trace.ComponentID
	List           bool
	ByInformer     bool     // a reflector fills its cache
	Object         trace.ID // the key of a Get; for a List "namespace/", or 0 for all namespaces
	Query          trace.ID // the selector of a List, or the subresource of a Get
	Site           trace.ID
	Error          trace.ID
	Code           int32 // HTTP status; 0 without a response
	Count          int32 // the objects in the response
	Delivery
}

// Method returns "Get" or "List".
func (q *Request) Method() string {
	if q.List {
		return "List"
	}
	return "Get"
}

// Delivery says what client-go did with a request before its final response.
type Delivery struct {
	Released    Seq   // when the client's rate limiter let the last attempt go; 0 if it never waited
	RetriedCode int16 // the highest HTTP status of an attempt that was repeated
	Retries     uint8
}

// LimiterWait is a delay of a write or an uncached read in the client's rate limiter.
type LimiterWait struct {
	Seq       Seq // the end of the wait
	Reconcile ReconcileID
	Write     WriteID
	Request   RequestID
	Duration  int64   // ns
	QPS       float64 // 0 if unknown
}

// ServerWarning is a Warning header in the response to a write or an uncached read.
type ServerWarning struct {
	Write WriteID // 0 for a read
	Text  trace.ID
}

// WriteDiff says how the object that the server returned differs from the one that a write sent. A
// "removed" field was sent but not stored. The recorder compares only a sample of each line's writes.
type WriteDiff struct {
	Write WriteID
	trace.Diff
}

// Mutation is a change that the program made to an object in an informer's cache.
type Mutation struct {
	Seq       Seq // when it was noticed
	Reconcile ReconcileID
	Informer  trace.ComponentID
	Object    trace.ID
	Site      trace.ID // of the write that sent the cached object, or 0
	trace.Diff
}

type sizeSample struct{ bytes, objects float64 }

// CacheSize returns the number of objects in an informer's cache at the end, and about how many bytes
// they take. Bytes is 0 if no sizes were recorded.
func (a *Analysis) CacheSize(id trace.ComponentID) (objects int, bytes int64) {
	inf := a.components[id].informer
	if inf == nil {
		return 0, 0
	}
	for _, change := range inf.latest {
		if a.Changes[change].Type != Deleted {
			objects++
		}
	}
	return objects, int64(objects) * a.ObjectBytes(id)
}

// ObjectBytes returns the mean size of the objects that an informer stored, or 0 if it is unknown.
func (a *Analysis) ObjectBytes(id trace.ComponentID) int64 {
	sample := a.sizes[id]
	if sample.objects == 0 {
		return 0
	}
	return int64(sample.bytes / sample.objects)
}

func (a *Analysis) applySupplement(e *trace.Event) {
	switch e.Op {
	case trace.ReadSend:
		a.setRow(uint32(len(a.Requests)))
		a.Requests = append(withRoom(a.Requests), Request{
			Sent: a.seq, Reconcile: a.scopeReconcile(e), Resource: a.Rec.ComponentOf(e.Part), List: e.After&trace.ReadList != 0,
			ByInformer: e.After&trace.ReadByInformer != 0, Object: e.Key, Query: e.Val, Site: a.Rec.SiteOf(e.Seq),
		})
	case trace.ReadDone, trace.RequestWait, trace.RequestRetry, trace.RequestWarning, trace.WriteDiff:
		a.continueRequest(e)
	case trace.ReconcileError:
		a.handleError(e)
	case trace.TestEnd:
		a.HasFailedTest = a.HasFailedTest || e.After&trace.TestFailed != 0
	case trace.DirectBegin:
		a.beginDirect(e)
	case trace.DirectEnd:
		a.endDirect(e)
	case trace.ObjectSeen:
		a.see(e)
	case trace.WriteManager:
		a.fieldManagers[e.Part] = e.Val
	case trace.CacheSelect:
		if read := &a.Reads[a.Reconciles[a.scopeReconcile(e)].read]; read.List && read.Selector == 0 {
			read.Selector, read.Count = e.Val, int32(e.A)
		}
	case trace.CacheMutation:
		a.Mutations = append(a.Mutations, Mutation{Seq: a.seq, Reconcile: a.scopeReconcile(e), Informer: a.Rec.ComponentOf(e.Part),
			Object: e.Key, Site: a.Rec.SiteOf(e.Seq), Diff: a.Rec.Diff(e.A)})
	case trace.ObjectSize:
		id := a.Rec.ComponentOf(e.Part)
		sample := a.sizes[id]
		a.sizes[id] = sizeSample{sample.bytes + float64(e.A)*float64(e.B), sample.objects + float64(e.B)}
	case trace.FaultPlan, trace.FaultInject, trace.FaultRelease, trace.FaultSkip:
		a.applyFault(e)
	case trace.ManagerState:
		a.changeState(&a.Managers, e)
	case trace.ControllerState:
		a.changeState(&a.ManagedControllers, e)
	case trace.SourceState:
		a.changeState(&a.Sources, e)
	case trace.LeaderState:
		a.changeState(&a.Electors, e)
	}
}

func (a *Analysis) scopeReconcile(e *trace.Event) ReconcileID {
	scope := a.scope(e)
	if id := a.row(scope, trace.QueueGet); id != 0 {
		return ReconcileID(id)
	}
	return ReconcileID(a.row(scope, trace.DirectBegin))
}

// continueRequest reads an event whose cause is a write or an uncached read.
func (a *Analysis) continueRequest(e *trace.Event) {
	write, request := WriteID(a.row(a.cause(), trace.WriteSend)), RequestID(a.row(a.cause(), trace.ReadSend))
	if write == 0 && request == 0 {
		return
	}
	w, q := &a.Writes[write], &a.Requests[request]
	delivery := &w.Delivery
	if request != 0 {
		delivery = &q.Delivery
	}
	switch {
	case e.Op == trace.ReadDone && request != 0:
		q.Answered, q.Code, q.Count, q.Error = a.seq, int32(e.A), int32(e.B), e.Val
	case e.Op == trace.RequestWait:
		delivery.Released = a.seq
		a.LimiterWaits = append(withRoom(a.LimiterWaits), LimiterWait{Seq: a.seq, Reconcile: cmp.Or(w.Reconcile, q.Reconcile),
			Write: write, Request: request, Duration: e.A, QPS: float64(e.B) / 1000})
	case e.Op == trace.RequestRetry:
		delivery.Retries = min(delivery.Retries, 254) + 1
		delivery.RetriedCode = max(delivery.RetriedCode, int16(e.A))
	case e.Op == trace.RequestWarning:
		a.ServerWarnings = append(a.ServerWarnings, ServerWarning{Write: write, Text: e.Val})
	case e.Op == trace.WriteDiff && write != 0:
		a.WriteDiffs = append(a.WriteDiffs, WriteDiff{write, a.Rec.Diff(e.A)})
	}
}

// setFieldManager completes the write that e answers.
func (a *Analysis) setFieldManager(e *trace.Event) {
	if id := a.row(a.cause(), trace.WriteSend); id != 0 && e.A != 0 {
		a.Writes[id].Manager = a.fieldManagers[e.Part]
	}
}
