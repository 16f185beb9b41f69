//go:build !priority

package main

import (
	"fmt"
	"math/rand"
	"reflect"
	"runtime"
	"sync/atomic"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
)

// manualClock stands still. Its timers fire soon, so the waiting loop keeps running.
type manualClock struct {
	clock.RealClock
	seconds, timers atomic.Int64
}

func (c *manualClock) Now() time.Time { return time.Unix(c.seconds.Load(), 0) }

func (c *manualClock) NewTimer(time.Duration) clock.Timer {
	c.timers.Add(1)
	return c.RealClock.NewTimer(time.Millisecond)
}

type subject struct {
	workqueue.RateLimitingInterface
	base     *workqueue.Type
	delaying workqueue.DelayingInterface
	clock    manualClock
}

// wrapper hides the queue's type from the hooks.
type wrapper struct{ workqueue.Interface }

// pausable is workqueue.Pausable, which older versions lack.
type pausable interface {
	Pause()
	Resume()
}

type pausableWrapper struct {
	wrapper
	pausable
}

func wrap(q workqueue.Interface) workqueue.Interface {
	if p, ok := q.(pausable); ok {
		return pausableWrapper{wrapper{q}, p}
	}
	return wrapper{q}
}

// pausers returns the layers of the queue that can pause it.
func (q *subject) pausers() (layers []pausable) {
	for _, layer := range []any{q.base, q.delaying, q.RateLimitingInterface} {
		if p, ok := layer.(pausable); ok {
			layers = append(layers, p)
		}
	}
	return layers
}

func (q *subject) resume() {
	for _, layer := range q.pausers() {
		layer.Resume()
	}
}

func newSubject() *subject {
	q := &subject{base: workqueue.New()}
	q.delaying = workqueue.NewDelayingQueueWithConfig(workqueue.DelayingQueueConfig{Queue: wrap(q.base), Clock: &q.clock})
	q.RateLimitingInterface = workqueue.NewRateLimitingQueueWithDelayingInterface(q.delaying, workqueue.NewItemExponentialFailureRateLimiter(time.Second, time.Minute))
	q.AddAfter("never", 1e6*time.Hour)
	return q
}

// pauseOrResume calls one of the two methods on any layer.
func (q *subject) pauseOrResume(random *rand.Rand) {
	layers := q.pausers()
	if layers == nil {
		return
	}
	if layer := layers[random.Intn(len(layers))]; random.Intn(2) == 0 {
		layer.Pause()
	} else {
		layer.Resume()
	}
}

func (q *subject) operate(random *rand.Rand, key string) {
	switch n := random.Intn(20); {
	case n < 7:
		q.Add(key)
	case n < 11:
		q.AddAfter(key, time.Duration(random.Intn(20)-2)*time.Second)
	case n < 14:
		q.AddRateLimited(key)
	case n < 17:
		q.Forget(key)
	case n < 19:
		q.clock.seconds.Add(1)
	default:
		q.Done(key)
	}
}

// settle waits until the waiting loop has nothing to do.
func (q *subject) settle() {
	for field(q.delaying, "waitingForAddCh").Len() > 0 {
		runtime.Gosched()
	}
	for n := q.clock.timers.Load(); q.clock.timers.Load() < n+2; {
		time.Sleep(time.Millisecond)
	}
}

func (q *subject) inspect(s *state, mark func()) {
	q.settle()
	mark()
	queue := field(q.base, "queue")
	if queue.Kind() == reflect.Interface {
		queue = queue.Elem().Elem()
	}
	for i := 0; i < queue.Len(); i++ {
		s.Queue = append(s.Queue, fmt.Sprint(queue.Index(i)))
	}
	paused := field(q.base, "paused")
	s.Paused = paused.IsValid() && paused.Bool()
	s.Dirty, s.Processing = keysOf(field(q.base, "dirty")), keysOf(field(q.base, "processing"))
}

// inspectHeap lets all delays end, because the heap is a local variable.
func (q *subject) inspectHeap(s *state) {
	for q.Len() > 0 {
		item, _ := q.Get()
		q.Done(item)
	}
	q.clock.seconds.Add(3600)
	q.settle()
	s.HeapKnown, s.Delayed = true, append(keysOf(field(q.base, "dirty")), "never")
}
