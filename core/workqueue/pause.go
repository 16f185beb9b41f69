package workqueue

// Pausable is a workqueue that can stop handing out items. Typed implements it. A delaying or rate limiting
// queue implements it if the queue that it wraps does, which the default one does. Use a type assertion:
//
//	queue.(workqueue.Pausable).Pause()
//
// Source: client-go util/workqueue, queue.go (v0.38).
type Pausable interface {
	// Pause makes Get block until Resume or a shutdown, even if items are queued. All other methods work as
	// before. If a paused queue is shut down, Get reports the shutdown at once and the items stay queued.
	Pause()
	// Resume ends a pause. It does nothing if the queue is not paused.
	Resume()
}

// Pause makes Get block until Resume or a shutdown. One Resume ends any number of calls. See Pausable.
func (q *Typed[T]) Pause() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.queue.Pause()
}

// Resume lets Get hand out items again, also after a shutdown.
func (q *Typed[T]) Resume() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.wake(q.queue.Resume())
}

// The wrapping queues have a second type each, so that a type assertion succeeds only if Pause has an effect.
type (
	pausableDelaying[T comparable] struct {
		*delaying[T]
		Pausable
	}
	pausableRateLimiting[T comparable] struct {
		*rateLimiting[T]
		Pausable
	}
)
