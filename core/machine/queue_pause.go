package machine

import "github.com/informerscope/informerscope/core/trace"

// PauseSince is the first minor version of client-go whose queues have Pause and Resume.
const PauseSince = 38

// Pause makes TryGet hand out no key until Resume. Add and Done work as before. If the queue is shut down
// while it is paused, TryGet answers GotShutDown, and the queued keys stay queued.
func (q *Queue[T]) Pause() {
	q.Begin()
	// trace: queue.pause
	q.Bits(trace.QueuePause, 0, 0, flagIf(q.paused))
	q.paused, q.special = true, true
}

// Resume ends a pause, also after ShutDown. It does nothing if the queue is not paused.
func (q *Queue[T]) Resume() Wake {
	q.Begin()
	// trace: queue.resume
	q.Bits(trace.QueueResume, 0, 0, flagIf(!q.paused))
	if !q.paused {
		return 0
	}
	q.paused, q.special = false, q.order != nil || q.On()
	return WakeGetters
}

// Paused reports whether Pause was called, and Resume was not called since.
func (q *Queue[T]) Paused() bool { return q.paused }

// wakeGetter returns whom a newly queued key wakes. During a pause, a getter would only block again.
func (q *Queue[T]) wakeGetter() Wake {
	if q.paused {
		return 0
	}
	return WakeGetter
}

func flagIf(set bool) uint8 {
	if set {
		return 1
	}
	return 0
}
