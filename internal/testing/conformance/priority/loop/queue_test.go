package loop

import (
	"reflect"
	"slices"
	"sync/atomic"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

type (
	request       = reconcile.Request
	anyQueue      = workqueue.TypedRateLimitingInterface[request]
	priorityQueue = priorityqueue.PriorityQueue[request]
)

func requestFor(name string) (r request) {
	r.Name = name
	return r
}

// gate holds goroutines until the replay lets one pass or the manager stops.
type gate struct {
	pass    chan struct{}
	stop    <-chan struct{}
	waiting atomic.Int32
}

// wait returns false if the manager has stopped.
func (g *gate) wait() bool {
	g.waiting.Add(1)
	defer g.waiting.Add(-1)
	select {
	case <-g.pass:
		return true
	case <-g.stop:
		return false
	}
}

// gatedQueue wraps the queue that controller-runtime chose. It holds workers before Get and
// collects the keys that a handler adds.
type gatedQueue struct {
	anyQueue
	idle     *gate
	priority int // of the latest Get

	collecting bool
	adds       []add
}

type add struct {
	key      string
	priority int
	apply    func()
}

// wrap returns a queue that is a priority queue only if inner is one.
func (q *gatedQueue) wrap(inner anyQueue) anyQueue {
	q.anyQueue = inner
	if p, ok := inner.(priorityQueue); ok {
		return gatedPriorityQueue{q, p}
	}
	return q
}

func (q *gatedQueue) add(a add) {
	if q.collecting {
		q.adds = append(q.adds, a)
	} else {
		a.apply()
	}
}

func (q *gatedQueue) Add(r request) { q.add(add{r.Name, 0, func() { q.anyQueue.Add(r) }}) }

func (q *gatedQueue) Get() (request, bool) {
	if !q.idle.wait() {
		return request{}, true
	}
	return q.anyQueue.Get()
}

type gatedPriorityQueue struct {
	*gatedQueue
	inner priorityQueue
}

func (q gatedPriorityQueue) AddWithOpts(o priorityqueue.AddOpts, requests ...request) {
	for _, r := range requests {
		a := add{key: r.Name, apply: func() { q.inner.AddWithOpts(o, r) }}
		if o.Priority != nil {
			a.priority = *o.Priority
		}
		q.add(a)
	}
}

func (q gatedPriorityQueue) GetWithPriority() (r request, priority int, shutdown bool) {
	if !q.idle.wait() {
		return r, 0, true
	}
	r, q.priority, shutdown = q.inner.GetWithPriority()
	return r, q.priority, shutdown
}

// hasWork reports whether Get would return without blocking.
func (q *gatedQueue) hasWork() bool {
	n := q.Len()
	if _, ok := q.anyQueue.(priorityQueue); ok {
		// Len includes ready keys that a worker is still processing.
		for _, key := range private(q.anyQueue, "locked").MapKeys() {
			if item := private(q.anyQueue, "items").MapIndex(key); item.IsValid() && item.Elem().FieldByName("ReadyAt").IsNil() {
				n--
			}
		}
	}
	return n > 0
}

// moveToBack reorders client-go's queue if key is at index from or later. Keys with exactly the
// same ready time leave client-go's heap in no specified order; see docs/deviations.md.
func (q *gatedQueue) moveToBack(key string, from int) {
	if _, ok := q.anyQueue.(priorityQueue); ok {
		return
	}
	queue := private(q.anyQueue, "TypedDelayingInterface", "TypedInterface", "queue").Elem().Elem()
	keys := queue.Convert(reflect.TypeFor[[]request]()).Interface().([]request)
	if i := slices.Index(keys, requestFor(key)); i >= from {
		copy(keys[i:], keys[i+1:])
		keys[len(keys)-1] = requestFor(key)
	}
}
