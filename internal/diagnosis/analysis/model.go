package analysis

import "github.com/informerscope/informerscope/core/trace"

// Each ID indexes the Analysis table of the same name. Row 0 of every table is empty, so 0 means
// "none" and is always safe to look up.
type (
	ControllerID uint32
	KeyID        uint32
	ReconcileID  uint32
	CauseID      uint32
	CallID       uint32
	ChangeID     uint32
	WriteID      uint32
	ReadID       uint32
)

// Seq is the sequence number of a trace event; 0 means that the event has not happened. Use
// Analysis.At for its time.
type Seq uint32

// Latest is later than every event.
const Latest = ^Seq(0)

// Confidence says how well the trace supports a link.
type Confidence uint8

// The confidence levels, weakest first.
const (
	Unknown Confidence = iota
	Probable
	Exact
)

func (c Confidence) String() string { return [...]string{"unknown", "probable", "exact"}[c] }

// Controller is a workqueue and its workers.
type Controller struct {
	Component  trace.ComponentID
	Name       string              // unique within the analysis
	Keys       []KeyID             // in order of first appearance
	Reconciles []ReconcileID       // in order of Start
	Workers    int                 // the most reconciles that ran at once
	Caches     []trace.ComponentID // the informers that its reconciles read
	// Hidden marks a layer of another controller's queue, or a library's own queue. It has no keys.
	Hidden bool
	// Direct marks a reconciler that one test calls itself. It has no queue.
	Direct bool
	// First is the first instance of a controller that was stopped and started again, as happens in a
	// test suite. For any other controller, it is the controller itself.
	First ControllerID

	namedBy trace.ComponentID // the layer whose name it has, if any
	pauses  []pauseEdge
	controllerState
}

// Key is one key of one controller.
type Key struct {
	Controller ControllerID
	Name       trace.ID
	Reconciles []ReconcileID // in order of Start
	Causes     []CauseID     // in order of Seq

	keyState
}

// Outcome is how a reconcile ended.
type Outcome uint8

// The outcomes.
const (
	Running      Outcome = iota // Done has not been called
	Succeeded                   // no error and no requeue
	RequeueAfter                // asked to run again after Reconcile.After
	Requeued                    // Result.Requeue
	Failed                      // returned an error, or called AddRateLimited
	Terminal                    // returned a TerminalError
	Panicked
	Lost    // the end is missing because of a gap or a restart
	Aborted // the test that called it stopped, as in t.Fatal
)

func (o Outcome) String() string {
	return [...]string{"running", "succeeded", "requeue-after", "requeued", "failed", "terminal", "panicked", "lost", "aborted"}[o]
}

// Reconcile is the time between Get and Done for one key.
type Reconcile struct {
	Key        KeyID
	Number     uint32 // counts the key's reconciles from 1
	Ready      Seq    // when the key could first be handed to a worker
	Start, End Seq
	Worker     uint16 // trace actor
	Outcome    Outcome
	Reported   bool     // Outcome is the recorded Result, not inferred from queue calls
	ID         trace.ID // controller-runtime's reconcileID
	Error      trace.ID // that it returned, or the last one that its worker passed to utilruntime.HandleError
	Handled    Seq      // that call of HandleError, or 0; it can follow End
	Stack      trace.ID // recorded for a long reconcile or a panic
	Priority   int32
	Lowest     int32 // the key's priority before it was raised
	After      int64 // ns

	Failures int32             // the limiter's count that survived the reconcile
	Returned Seq               // the Result, or the Forget that stands in for it
	WaitsFor trace.ComponentID // the unsynced informer that blocked a read
	Blocked  int64             // how long workers were busy between Ready and Start, in ns
	RetryAt  int64             // when the backoff after a failure ends, in ns; 0 without a retry

	cause CauseID // the heads of lists, newest first
	read  ReadID
	write WriteID
}

// CauseKind says what asked for a reconcile.
type CauseKind uint8

// The kinds of cause.
const (
	ByUnknown     CauseKind = iota // the request is not in the trace
	ByEvent                        // a watch event, or a change found by a relist
	ByInitialList                  // the handler's initial list
	ByResync
	ByRequeueAfter
	ByRetry
	ByAdd       // any other call of Add or AddAfter
	ByRelist    // a relist replayed an object that had not changed
	ByFault     // run --provoke stale ran the key again
	ByTestCall  // a test called Reconcile
	ByTestRetry // run --provoke errors repeated that call
)

func (k CauseKind) String() string {
	return [...]string{"unknown", "watch-event", "initial-list", "resync", "requeue-after", "retry", "add", "relisted", "provoked", "test", "test-retry"}[k]
}

// Cause is one request to reconcile a key. The queue merges requests, so a reconcile can have many.
type Cause struct {
	Key        KeyID
	Kind       CauseKind
	Confidence Confidence
	Backoff    bool        // the request went through the rate limiter
	Seq        Seq         // the request
	Ready      Seq         // when it made the key dirty; 0 while it is delayed
	Dropped    Seq         // when the queue discarded it, for example for an earlier ready time
	Call       CallID      // the handler call that made the request, or
	From       ReconcileID // the reconcile that made it
	Reconcile  ReconcileID // the reconcile that served it; 0 while it is pending
	Site       trace.ID    // see Analysis.Site
	Due        int64       // the ready time of a delayed request, in ns; otherwise 0

	next CauseID
}

// ChangeType is the type of a cache change or of a handler call.
type ChangeType uint8

// The change types.
const (
	Added ChangeType = 1 + iota
	Updated
	Deleted
)

func (t ChangeType) String() string { return [...]string{"unknown", "added", "updated", "deleted"}[t] }

// Call is one call of an event handler.
type Call struct {
	Start, End Seq
	Listener   uint16 // trace part
	Type       ChangeType
	Kind       CauseKind // ByEvent, ByInitialList, ByResync or ByRelist
	Object     trace.ID  // the object's key
	Change     ChangeID  // 0 for a resync, or if the change is not in the trace
	FilteredBy trace.ID  // the predicate that rejected the event
	Passed     trace.ID  // the last predicate that accepted it
	Mapper     trace.ID
	Panicked   bool
	Stack      trace.ID // of the panic, if it was recorded
	Enqueued   uint32   // the number of requests that it made
}

// Change is a new version of an object, or its removal, in one informer's cache. Analysis.Writer
// returns the write behind it, and Analysis.Paths the changed fields.
type Change struct {
	Seq       Seq
	Informer  trace.ComponentID
	Type      ChangeType
	Object    trace.ID // the object's key
	Previous  ChangeID // of the same object in the same informer
	Relist    bool     // found by a list, so versions may have been skipped
	Initial   bool     // in the informer's first list, or in the cache when the trace began
	Observed  bool     // a request showed it, and no cache; Informer is then the resource
	Value     trace.ID // the trace object
	RV, OldRV int64    // RV is 0 for a removal whose version is unknown

	object  objectID
	diff    Seq
	sibling ChangeID // the same version in another informer
}

// Effect is what a write did.
type Effect uint8

// The effects.
const (
	InFlight   Effect = iota // no response yet
	NoResponse               // cancelled, timed out or a server error: the outcome is unknown
	Rejected
	DryRun
	NoOp
	Changed
)

func (e Effect) String() string {
	return [...]string{"in-flight", "no-response", "rejected", "dry-run", "no-op", "changed"}[e]
}

// Write is one API request that modifies an object. Analysis.Effect says what it did.
type Write struct {
	Sent, Answered Seq
	Reconcile      ReconcileID // 0 outside a reconcile
	Object         trace.ID    // the object's key
	Site           trace.ID
	Error          trace.ID
	Code           int32 // HTTP status
	Resource       trace.ComponentID
	Verb           uint8 // trace.VerbCreate and so on
	Injected       bool  // Informerscope failed the request without sending it
	Subresource    trace.ID
	SentRV, RV     int64
	Manager        trace.ID // the field manager, if it was recorded
	Delivery

	effect     Effect
	confidence Confidence
	flags      uint8 // of the write.send event
	object     objectID
	observed   ChangeID
	next       WriteID
}

// Method returns the name of the client method, such as "Update".
func (w *Write) Method() string {
	return [...]string{"Write", "Create", "Update", "Patch", "Apply", "Delete", "DeleteCollection"}[w.Verb]
}

// Read is one cache read by a reconcile.
type Read struct {
	Seq       Seq
	Reconcile ReconcileID
	Informer  trace.ComponentID
	List      bool
	Live      bool     // a simulated read from the API server; Informer is then the resource
	Object    trace.ID // the key of a Get, or the index query of a List
	Selector  trace.ID // the label selector of a List, if it was recorded; Count is then the number that matched
	Site      trace.ID
	Count     int32
	Missed    WriteID // the controller's own completed write that the cache lacked; see Analysis.Stale
	RV        int64   // of the object for a Get, of the cache for a List

	next ReadID
}

// Gap is a place where events are missing.
type Gap struct {
	Seq    Seq
	Lost   int64 // 0 if the number is unknown
	Reason trace.ID
}
