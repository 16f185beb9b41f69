package load

import "time"

// Object is the state of one object's key.
type Object struct {
	IsDirty      bool // the key is queued, or will be when its worker calls Done
	IsChanged    bool // no reconcile has seen the user's change yet
	HasSucceeded bool // at least once
	HasFailed    bool // in its last reconcile
	isApplying   bool // the key is in Run.applying

	ChangedAt time.Duration
	// DueAt is 0 unless the key is in the delay heap. In client-go's queue, a key can be both delayed and dirty.
	DelayedAt, DueAt time.Duration

	dirtyAt  time.Duration
	attempts int
}

// Worker is the state of one worker. Its other fields are valid only while it is busy.
type Worker struct {
	IsBusy       bool
	IsThrottled  bool // it waits for a token of the client limit
	Key          int
	Since, Until time.Duration // of that wait, or else of the work

	priority, callsLeft int
}

// EventKind says what happened to a key.
type EventKind int

// The first three kinds pass the event handler. If it calls AddRateLimited, the key goes to the delay heap.
const (
	Listed   EventKind = iota // at the start, also if the objects were just created
	Resynced                  // from the cache
	Changed                   // by the user
	Due                       // the key left the delay heap
	Started
	Succeeded
	Failed
)

// Event is something that happened to a key. The key's Object already has its new state.
type Event struct {
	Kind     EventKind
	At       time.Duration
	Key      int
	Worker   int  // from 0, for Started, Succeeded and Failed
	IsMerged bool // the key was already dirty
	IsLow    bool // an Add without a delay, or a key that is due, has a low priority

}

// Now returns the simulated time.
func (r *Run) Now() time.Duration { return r.now }

// Objects returns the state of each object that exists, by key. The caller must not change it.
func (r *Run) Objects() []Object { return r.objects }

// Workers returns the state of each worker. The caller must not change it.
func (r *Run) Workers() []Worker { return r.workers }

// Depth returns the number of keys that wait for a worker.
func (r *Run) Depth() int { return r.queue.depth() }

// EachQueued lists those keys from the head of the queue. For the priority queue, it sorts them.
func (r *Run) EachQueued(f func(key int, isLow bool)) {
	r.queue.each(func(key, priority int) { f(key, priority < 0) })
}
