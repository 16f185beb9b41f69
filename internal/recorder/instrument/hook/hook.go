// Package hook declares the calls that instrumented client-go and controller-runtime make.
// Package hookruntime implements them.
//
// Both packages are compiled into the user's program as part of client-go, so they use only
// Go 1.20 and its standard library. In a vendored tree they are merged into util/workqueue, so
// their top-level names must not collide with that package's.
//
// A change to this package recompiles everything that imports client-go.
package hook

import (
	"context"
	"net/url"
	"time"
)

// Active is nil unless the process is recording. It is set during package initialization.
var Active ProcessHooks

// ProcessHooks creates the hooks of queues and informers, and receives all other calls.
type ProcessHooks interface {
	NewQueue(name string, priorities bool) QueueHooks
	// FindQueue returns the hooks of the queue inside any number of wrappers, or nil for a custom
	// implementation. It gives an unnamed queue the name.
	FindQueue(name string, wrapper interface{ ShuttingDown() bool }) QueueHooks
	NewInformer(example any) InformerHooks
	// Request returns nil if the response is not recorded.
	Request(ctx context.Context, request APIRequest) RequestHooks
	// FakeRequest is like Request for the call of a fake.
	FakeRequest(ctx context.Context, call *FakeCall) RequestHooks
	// Watched reports an object from a watch of Secrets or in a fake's store, before the program receives it.
	Watched(object any)
	// Selected reports how many objects of the goroutine's last cache List a label selector kept.
	Selected(selector interface{ String() string }, count int)
	// Lifecycle reports a step of a manager, a controller, an event source or a leader elector.
	Lifecycle(step Step)
	// Watching reports the user's call of For, Owns or Watches with an example object.
	Watching(object any)
	// Declared reports the source that a builder created for that call.
	Declared(source any, watch Watch)
	// BuildFailed reports that a builder could not create its controller.
	BuildFailed(step Step, example any)
	// Registering follows Source, and names the source that called it.
	Registering(source any)
	// Panicked is called while a reconcile panics, and again with fatal if the panic is not recovered.
	Panicked(value any, fatal bool)
	// HandledError reports a call of utilruntime.HandleError or one of its variants. Err can be nil.
	HandledError(err error, message string)
	// Source describes the listeners that the goroutine registers until it calls end.
	// Predicates is a slice.
	Source(queue QueueHooks, handler, predicates any) (end func())
	// Predicate reports a verdict. A nested predicate is an operand of And or Or.
	Predicate(predicate any, passed, nested bool)
	// Mapper names the handler that is running: a map function, or the kind of an owner.
	Mapper(mapper any)
	Reconcile(ctx context.Context, id string, workers int) (context.Context, func(ReconcileResult))
	// Adopt attributes the goroutine's calls to the reconcile in ctx until it calls end.
	Adopt(ctx context.Context) (end func())
	// AwaitWrite reports that a read waits for the controller's own writes to finish or to reach the cache.
	AwaitWrite(ctx context.Context) (end func())
}

// QueueHooks receives the calls of one workqueue. Changes are reported under the queue's lock.
// A call value is opaque; it links an effect to the earlier call that requested it.
type QueueHooks interface {
	// Identify responds to FindQueue.
	Identify()
	// Add reports the item's state before the call.
	Add(item any, dirty, processing, shuttingDown bool)
	Get(item any)
	// Begin runs on the worker's goroutine, which Get may not.
	Begin(item any)
	Done(item any, requeued bool)
	ShutDown(drain bool)
	// Pause reports a call of Pause or, if paused is false, of Resume. The call may change nothing.
	Pause(paused bool)

	AddAfter(item any, delay time.Duration) (call any)
	// Delay reports that the item is offered to the delay heap.
	Delay(call, item any, readyAt, now time.Time)
	// Due surrounds the Add of a delayed item. Call is nil if the item comes from the heap.
	Due(call, item any) (end func())
	// LockLimiter makes a call of the rate limiter and its report one step.
	LockLimiter() (unlock func())
	RateLimited(call, item any, delay time.Duration, failures int)
	Forget(item any)

	// The remaining calls come from controller-runtime's priority queue.

	// AddWithOpts takes the priority as an int or a *int.
	AddWithOpts(items []any, delay time.Duration, rateLimited bool, priority any) (call any)
	// Apply reports the item's entry after a request to add it.
	Apply(call, item any, priority int, readyAt *time.Time, now time.Time)
	Ready(item any)
}

// InformerHooks receives the calls of one informer's reflector, FIFO and store.
type InformerHooks interface {
	Run(fifo any) (stop func())
	NewListener(handler any) ListenerHooks

	List(rv string)
	Listed(count int, rv string)
	ListFailed(err APIError)
	Watch(rv string, streamingList bool)
	Watching(err APIError)
	WatchEvent(eventType, namespace, name, rv string)
	WatchClosed(err APIError)
	// Progress reports that every change up to rv has been passed to the FIFO.
	Progress(rv string)

	Push(deltaType string, object any, replacesNewest bool)
	Populated(initialCount int)
	Pop(deltas int)
	Processed(initialCount int)

	Put(key string, object any)
	Delete(key string)
	Replace(objects map[string]any, rv string)
	Index(name, value, key string, added bool)
	ReadKey(key string)
	// ReadList takes an empty index for a List. Query is the indexed value or an example object.
	ReadList(index string, query any, count int)
}

// ListenerHooks receives the calls of one event handler registration.
type ListenerHooks interface {
	// Notify takes a nil oldObject for an add and a nil newObject for a delete.
	Notify(oldObject, newObject any, initial bool)
	// Begin reports that the handler starts on the oldest notification.
	Begin()
	End(panicked bool)
	Remove()
}

// RequestHooks receives the calls of one API request.
type RequestHooks interface {
	// Waited reports a call of the client's rate limiter.
	Waited(wait time.Duration, limiter interface{ QPS() float32 })
	// Attempted reports one HTTP round trip. Code is 0 if there was no response.
	Attempted(code int, userAgent string, retry bool)
	Done(response APIResponse)
}

// RequestMode says how the program receives a response.
type RequestMode int

// The modes of Do and DoRaw, of Watch, and of Stream.
const (
	Buffered RequestMode = iota
	Watching
	Streamed
)

// APIRequest is a request that is about to be sent.
type APIRequest struct {
	Mode                RequestMode
	Method, ContentType string
	URL                 *url.URL
	BasePath            string // of the server's URL
	Body                []byte
	BodyIsReader        bool // Body is empty, although the request has one
	Object              any  // that Body encodes, or nil; other goroutines may be changing it
}

// APIResponse is the outcome of a request.
type APIResponse struct {
	APIError
	Body     []byte
	Warnings []string
	Fields   []string // that the error's status names as its causes
	// Decode returns the JSON form of Body, or nil. It can be nil.
	Decode func() map[string]any
	Fake   FakeResult
}

// APIError is an error with its HTTP status. Code is 0 if there was no response.
type APIError struct {
	Err    error
	Code   int
	Reason string
}

// ReconcileResult is what Reconcile returned.
type ReconcileResult struct {
	Requeue, Terminal bool
	RequeueAfter      time.Duration
	Err               error
}

// Subject is the type of what takes a Step.
type Subject int

// The subjects.
const (
	Manager Subject = iota
	Controller
	EventSource
	Elector
)

// State is the result of a Step. Its value is the flag in the trace format.
type State int

// The states.
const (
	Created State = 1 << iota
	Started
	Ready
	Failed
	Ended
)

// Step is a change in the life of a manager, a controller, an event source or a leader elector.
type Step struct {
	Subject        Subject
	State          State
	Of, Controller any // pointers; only a source has a Controller
	Name           string
	Err            error
}

// ReportCreated reports and returns a new manager.
func ReportCreated[T any](manager T) T {
	if Active != nil {
		Active.Lifecycle(Step{Subject: Manager, State: Created, Of: manager})
	}
	return manager
}

// ReportDeclared reports and returns a builder's source.
func ReportDeclared[T any](watch Watch, source T) T {
	if Active != nil {
		Active.Declared(source, watch)
	}
	return source
}

// Watch is a call of a builder's method "For", "Owns" or "Watches".
type Watch struct {
	Method string
	Object any
}

// ReportBuilt reports and returns the error of a builder. The example is the object given to For, or nil.
func ReportBuilt(builder any, name string, example any, err error) error {
	if Active != nil && err != nil {
		Active.BuildFailed(Step{Subject: Controller, Of: builder, Name: name, Err: err}, example)
	}
	return err
}

// ReportDelay calls a rate limiter, and reports and returns its delay.
func ReportDelay[T any](h QueueHooks, call any, item T, failures func(T) int, when func(T) time.Duration) time.Duration {
	if h == nil {
		return when(item)
	}
	defer h.LockLimiter()()
	delay := when(item)
	h.RateLimited(call, item, delay, failures(item))
	return delay
}

// ReportVerdict reports and returns a predicate's verdict.
func ReportVerdict(predicate any, nested, passed bool) bool {
	if Active != nil {
		Active.Predicate(predicate, passed, nested)
	}
	return passed
}
