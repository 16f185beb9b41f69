package load

import (
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// lowPriority is controller-runtime's priority for the initial list and for resyncs.
const lowPriority = -100

// queue is client-go's delaying queue, or controller-runtime's priority queue.
type queue interface {
	// add adds a key after a delay, and reports whether the key became ready now.
	add(now time.Duration, key, priority int, after time.Duration) (ready bool)
	// expire adds the next delayed key, which must be due.
	expire(now time.Duration) (key, priority int, ready bool)
	nextDue() (machine.Time, bool)
	get() (key, priority int, ok bool)
	done(key int)
	// depth is the number of keys that a worker could take.
	depth() int
	// each lists those keys from the head of the queue.
	each(f func(key, priority int))
}

type clientGoQueue struct {
	ready   *machine.Queue[int]
	delayed delayHeap
}

func (q *clientGoQueue) add(now time.Duration, key, _ int, after time.Duration) bool {
	if after > 0 {
		q.delayed.add(key, now+min(after, Forever-now))
		return false
	}
	_, _, ready := q.ready.AddSlot(key)
	return ready
}

func (q *clientGoQueue) expire(now time.Duration) (int, int, bool) {
	key := q.delayed.take()
	return key, 0, q.add(now, key, 0, 0)
}

func (q *clientGoQueue) get() (int, int, bool) {
	key, got := q.ready.TryGet()
	return key, 0, got == machine.GotKey
}

func (q *clientGoQueue) nextDue() (machine.Time, bool) {
	if q.delayed.Len() == 0 {
		return 0, false
	}
	return int64(q.delayed.entries[0].due), true
}

func (q *clientGoQueue) done(key int) { q.ready.Done(key) }
func (q *clientGoQueue) depth() int   { return q.ready.Len() }

func (q *clientGoQueue) each(f func(int, int)) {
	q.ready.Each(func(key int, bits uint8) {
		if bits&trace.Queued != 0 {
			f(key, 0)
		}
	})
}

type priorityQueue struct{ keys *machine.Priority[int] }

func (q *priorityQueue) add(now time.Duration, key, priority int, after time.Duration) bool {
	return q.keys.Add(int64(now), key, priority, int64(after)).Ready
}

func (q *priorityQueue) expire(now time.Duration) (int, int, bool) {
	key, outcome, ready := q.keys.Expire(int64(now))
	return key, outcome.Priority, ready
}

func (q *priorityQueue) get() (int, int, bool) {
	key, priority, got := q.keys.TryGet()
	return key, priority, got == machine.GotKey
}

func (q *priorityQueue) nextDue() (machine.Time, bool) { return q.keys.Next() }
func (q *priorityQueue) done(key int)                  { q.keys.Done(key) }
func (q *priorityQueue) depth() int                    { return q.keys.Takable() }

func (q *priorityQueue) each(f func(int, int)) {
	q.keys.Each(func(key int, bits uint8, priority int) {
		if bits&(trace.Queued|trace.Processing) == trace.Queued {
			f(key, priority)
		}
	})
}

func newQueue(s *Settings) queue {
	if s.Queue == PriorityQueue {
		return &priorityQueue{machine.NewPriority[int](trace.Tap{}, nil)}
	}
	return &clientGoQueue{machine.NewQueue[int](trace.Tap{}, nil), delayHeap{byKey: make([]delayed, s.Keys())}}
}
