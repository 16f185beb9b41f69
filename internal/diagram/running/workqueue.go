package running

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// drawnQueue is the queue, its sets, its delay heap and the workers, as drawn.
type drawnQueue struct {
	keys    []*object
	served  int     // Gets
	gets    []*trip // the latest, after which the queue moves up
	heap    delayHeap
	retries int
	workers []worker
	size    int // the number of workers that take keys

	lastAt, lastCause time.Duration // of the last beat and its event

	version  int // changes with the keys
	reorders int // how often a key has entered or left in the middle
}

type worker struct {
	key          *object
	since, takes time.Duration
	number       int           // see Work
	result       Result        // of its last reconcile,
	endedAt      time.Duration // and the playing time of that
	task         *Task         // in the tour
}

func (q *drawnQueue) busy() (n int) {
	for _, w := range q.workers {
		if w.key != nil {
			n++
		}
	}
	return n
}

func (q *drawnQueue) push(o *object, arriving *trip) {
	o.ticket = q.served + len(q.keys)
	o.arriving = arriving
	q.keys = append(q.keys, o)
}

func (q *drawnQueue) hand(n int, w worker) {
	for len(q.workers) <= n {
		q.workers = append(q.workers, worker{})
	}
	w.result, w.endedAt = q.workers[n].result, q.workers[n].endedAt
	q.workers[n] = w
	w.key.worker = n
}

// eventTime returns the time of the trace that the workqueue shows. It is the inverse of plan.queueTime.
func (g *Graph) eventTime() time.Duration {
	if g.recorded != nil {
		return g.recorded.time
	}
	q, now := &g.queue, g.clock(Lag)
	t := min(now, q.lastCause+max(now-q.lastAt, (now-q.lastAt)*(catchUp+1)/catchUp))
	if next := g.plan.toQueue.waiting; len(next) > 0 {
		return min(t, time.Duration(next[0].At))
	}
	return t
}

func (g *Graph) applyToQueue(b *beat) {
	q, o := &g.queue, b.object
	q.version++
	q.lastAt = b.at
	q.lastCause = time.Duration(b.At)
	g.movesUntil(b.at + Lag + pulseTime)
	if b.trip != nil {
		g.movesUntil(b.trip.end + Lag + slideTime)
	}
	switch b.Op {
	case setWorkers:
		q.size = b.worker
	case trace.QueueAdd:
		g.add(b)
	case trace.QueueGet:
		g.get(b)
	case trace.QueueDone:
		if b.Pushed() {
			q.push(o, b.trip)
			g.tell(Requeued, b, Lag, len(q.keys))
		}
		if o.is(trace.Processing) {
			q.workers[o.worker] = worker{}
		}
		o.bits = b.After
	case trace.LimitWhen:
		o.failures = int(b.Failures())
		g.tell(Failed, b, Lag, o.failures)
	case trace.LimitForget:
		g.tell(Succeeded, b, Lag, o.failures)
		o.failures = 0
	case trace.HeapAdd, trace.HeapEarlier:
		q.heap.apply(b)
	case trace.HeapDue:
		q.heap.apply(b)
		q.retries++
		g.tell(Retried, b, Lag, o.failures)
	}
	if g.tour != nil {
		g.tour.observe(b, q)
	}
}

func (g *Graph) add(b *beat) {
	o := b.object
	wasDirty := o.is(trace.Dirty)
	o.bits = b.After
	o.adds++
	switch {
	case b.Pushed():
		g.queue.push(o, b.trip)
		g.tell(Queued, b, Lag, len(g.queue.keys))
	case wasDirty:
		o.mergedAt = b.shownAt()
		g.tell(Merged, b, Lag, o.adds)
	default:
		o.arriving = b.trip
		g.tell(Dirtied, b, Lag, 0)
	}
}

func (g *Graph) get(b *beat) {
	const maxSliding = 8
	q, o := &g.queue, b.object
	q.keys = q.keys[min(1, len(q.keys)):]
	q.served++
	since, takes := time.Duration(b.At), b.takes
	if b.trip != nil {
		q.gets = append(q.gets[max(0, len(q.gets)-maxSliding):], b.trip)
		travel := b.trip.end - b.at
		since, takes = since+travel, takes-travel
	}
	q.hand(b.worker, worker{key: o, since: since, takes: takes, task: b.task})
	o.bits = b.After
	o.arriving = b.trip
	g.tell(Started, b, Lag, o.adds)
	o.adds = 0
}

// workerIndex returns 0 for the worker W1.
func workerIndex(name string) int {
	number, _ := strconv.Atoi(strings.TrimPrefix(name, "W"))
	return max(0, number-1)
}
