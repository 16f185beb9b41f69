package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// port is an end of a trip.
type port int

const (
	atHandler port = iota
	atGate
	inQueue
	inProcessing
	inBoth
	beforeHeap // between the processing set and the heap
	inHeap
	gone
	outside    // any code but a handler
	behindHeap // where a handler's AddAfter enters it
)

// trip is the way of a token, on the workqueue's clock. A trip to the gate ends at the time of its Add. The others
// start with their event, or when the key's previous trip ends.
//
// A trip inside the sets has no token of its own. It only says where the key's one token is.
type trip struct {
	serial     int
	object     *object
	from, to   port
	worker     int
	change     *change       // of an Add of the handler
	cause      time.Duration // the earliest start
	start, end time.Duration
	waitsFor   *trip // an earlier trip of the key that delays it

	informer     trace.ComponentID // of an Add of a recorded handler
	hasSucceeded bool              // it goes to the heap without an error
}

// The lengths of trips, if there is time for them.
const (
	slideTime  = 250 * time.Millisecond
	hopTime    = 500 * time.Millisecond
	enterTime  = 600 * time.Millisecond
	heapTime   = 700 * time.Millisecond
	returnTime = 1000 * time.Millisecond
	minTrip    = 100 * time.Millisecond // a shorter trip to the gate is skipped
)

func (t *trip) isUnfinished(at time.Duration) bool { return t != nil && at < t.end }

func (t *trip) isUnderway(at time.Duration) bool { return t.isUnfinished(at) && at >= t.start }

// leg returns the trip, or the earlier one that it still waits for. It returns nil if the key has arrived.
func (t *trip) leg(at time.Duration) *trip {
	if !t.isUnfinished(at) {
		return nil
	}
	for at < t.start && t.waitsFor != nil {
		t = t.waitsFor
	}
	return t
}

// covered returns the share of the way that is behind the token.
func (t *trip) covered(at time.Duration) float64 {
	done := share(at-t.start, t.end-t.start)
	return (done + ease(done)) / 2
}

// hurry shortens a trip, and those that it waits for, so that the key arrives by a deadline. The plan is ahead of
// the picture, so none of them has started.
func (t *trip) hurry(deadline time.Duration) {
	if !t.isUnfinished(deadline) {
		return
	}
	if earlier := t.waitsFor; earlier != nil {
		earlier.hurry(max(t.cause, earlier.cause+(deadline-earlier.cause)*3/5))
		t.start = max(t.cause, earlier.end)
	}
	t.end = max(deadline, t.start)
}
