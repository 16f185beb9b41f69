package trace

// The ops of format 2 describe the control loop. They belong to no Group, so State.Apply ignores
// them, and Ops does not list them. Files store their numbers.
//
// A scope is the event that began the work an actor is doing: NoteTake for a handler call, QueueGet
// for a reconcile. Unless a comment says otherwise, an event's cause is its scope, or 0 outside any.
const (
	// Gap says that A events (0 if unknown) of Part's component were lost here, for the reason Val.
	// With Part 0, they may belong to any component.
	Gap Op = 128 + iota
	// Snapshot says that the next events of Part with the Restated flag rebuild it from empty.
	Snapshot
	// ObjectDiff says that the object Val differs from its version B by Recorder.Diff(A). Part is a
	// store or a server. It may come long after the object's other events.
	ObjectDiff
	// HandlerPredicate says that the predicate Val passed (A is 1) or filtered (0) the notification for
	// Key at the listener Part. B is its depth inside And, Or and Not; only depth 0 decides.
	HandlerPredicate
	// HandlerMap says that the mapper Val of the listener Part mapped Key to A keys, possibly none.
	HandlerMap
	// Enqueue is a call that asks the queue Part for Key: Before is CallAdd, CallAddAfter or
	// CallAddRateLimited, A the delay asked for and B the priority. It is the cause of its effects.
	Enqueue
	// ReconcileBegin says that Reconcile is called for Key with the reconcileID Val. Part is the queue.
	ReconcileBegin
	// ReconcileEnd says that Reconcile returned: Val is the error, A is RequeueAfter, B the priority
	// and After holds the Result flags. Part is the queue.
	ReconcileEnd
	// CacheGet is a read of Key from the store Part. A is the object's resourceVersion, or 0 if it was
	// not found, and B the store's. The object Val is optional.
	CacheGet
	// CacheList is a read of A objects from the store Part at its resourceVersion B. Val is the
	// selector or "index=value", and Key the namespace; both are optional.
	CacheList
	// CacheWait says that a read of Key blocks until the informer of Part syncs (A is 0), or that the
	// wait is over (1), with the error Val if it failed.
	CacheWait
	// WriteSend is a request to change Key at the server Part: Before is the verb, Val the subresource,
	// A the resourceVersion sent and After holds the Write flags.
	WriteSend
	// WriteDone is the response to the WriteSend that is its cause. A is the HTTP status, or 0 without
	// a response. Val is the returned object (its RV is "" for a Status) and B the ID of the error text.
	// Key is the final key.
	WriteDone
	// Expectation says that Key still expects A creations and B deletions after Val: "expect",
	// "observe", "satisfied", "unsatisfied", "expired" or "delete". Part is the queue.
	Expectation
	// Stack samples a running scope: its site is the stack, and Val the goroutine's state.
	Stack
	// ReflError says that ListAndWatch of the reflector Part failed with the error Val and the code A.
	ReflError
	// Annotation is a remark Val that changes no state, such as the branch that a script took or a
	// limit that the recorder reached. The producer defines A and B.
	Annotation
	// Heartbeat says that the process was still running. It has no operands.
	Heartbeat

	loopOpsEnd
)

// firstSkippable is the lowest op that a reader accepts without knowing it.
const firstSkippable Op = 192

// Restated, in Event.Flag, marks an event that belongs to a Snapshot. It describes existing state, so
// do not count it as something that happened.
const Restated uint8 = 2

// Queue methods, in Before of Enqueue.
const (
	CallAdd uint8 = iota
	CallAddAfter
	CallAddRateLimited
)

// Flags of ReconcileEnd, in After.
const (
	ResultError    uint8 = 1 << iota // also set with ResultTerminal and ResultPanic
	ResultTerminal                   // the error is a TerminalError
	ResultPanic                      // Reconcile panicked
	ResultRequeue                    // Result.Requeue
	ResultPriority                   // Result.Priority is set
)

// Verbs, in Before of WriteSend.
const (
	VerbCreate uint8 = 1 + iota
	VerbUpdate
	VerbPatch
	VerbApply
	VerbDelete
	VerbDeleteCollection
)

// Flags of WriteSend, in After.
const (
	WriteDryRun       uint8 = 1 << iota
	WriteGenerateName       // Key ends with the prefix of the name
)

// WriteFinalized, in After of WriteDone, says that the object is being deleted and has no finalizers left.
const WriteFinalized uint8 = 1

var (
	methodNames = [...]string{"Add", "AddAfter", "AddRateLimited"}
	verbNames   = [...]string{"", "create", "update", "patch", "apply", "delete", "deletecollection"}
)

// Verb returns the verb of a WriteSend, the queue method of an Enqueue, or "".
func (e *Event) Verb() string {
	switch n := int(e.Before); {
	case e.Op == WriteSend && n < len(verbNames):
		return verbNames[n]
	case e.Op == Enqueue && n < len(methodNames):
		return methodNames[n]
	}
	return ""
}

var loopInfos = [loopOpsEnd - Gap]Info{
	{Name: "gap", A: "lost", Val: "reason"},
	{Name: "snapshot"},
	{Name: "object.diff", A: "diff", B: "old", Val: "object", Object: true},
	{Name: "handler.predicate", A: "passed", B: "depth", Val: "predicate"},
	{Name: "handler.map", A: "count", Val: "mapper"},
	{Name: "queue.call", A: "wait", B: "priority", Before: "method"},
	{Name: "reconcile.begin", Val: "id"},
	{Name: "reconcile.end", A: "wait", B: "priority", Val: "error", After: "failed terminal panicked requeue prioritized"},
	{Name: "cache.get", A: "rv", B: "store", Val: "object", Object: true},
	{Name: "cache.list", A: "count", B: "store", Val: "selector"},
	{Name: "cache.wait", A: "over", Val: "error"},
	{Name: "write.send", A: "rv", Val: "subresource", Before: "verb", After: "dryRun generateName"},
	{Name: "write.done", A: "code", B: "error", Val: "object", Object: true, After: "finalized unchanged"},
	{Name: "expectation", A: "creations", B: "deletions", Val: "what"},
	{Name: "stack", Val: "state"},
	{Name: "reflector.error", A: "code", Val: "error"},
	{Name: "annotation", A: "a", B: "b", Val: "text"},
	{Name: "heartbeat"},
}

var unknownInfo = Info{Name: "unknown"}

func (op Op) info() *Info {
	switch {
	case op < ops:
		return &opInfos[op]
	case op >= Gap && op < loopOpsEnd:
		return &loopInfos[op-Gap]
	case op >= ReadSend && op < supplementOpsEnd:
		return &supplementInfos[op-ReadSend]
	}
	return &unknownInfo
}
