package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// applyCue changes the workqueue of a recording. The state decides the order of the keys.
func (g *Graph) applyCue(b *beat) {
	r, q, o := g.recorded, &g.queue, b.object
	if b.Op == markSampled {
		g.plan.sampledUntil = b.at + NoteTime
		return
	}
	r.queueSeq = b.Seq
	if b.Op == trace.Snapshot || r.isQueueStale {
		r.isQueueStale = true
		return
	}
	work := r.Work(b.Key, b.Seq)
	g.setFailing(o, work.Failing)
	switch b.Op {
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapDue, trace.QueueFetch:
		g.applyDelay(b)
	}
	if b.Op.Bits() {
		s := r.State(r.Queue, b.Seq)
		g.applyMembership(b, s, work)
		r.isQueueStale = r.isQueueStale || len(q.keys) != len(s.Queue) // the trace contradicts itself
	}
	if r.Priorities && q.heap.isTied(o.delay) { // only the state knows which key was added first
		r.isQueueStale = true
	}
	if b.trip != nil {
		b.trip.worker = g.heldOf(o).worker
		b.trip.hasSucceeded = !work.Failing
	}
}

func (g *Graph) setFailing(o *object, isFailing bool) {
	o.failures = 0
	if isFailing {
		o.failures = 1
	}
	g.heldOf(o).failures = o.failures
}

func (g *Graph) applyDelay(b *beat) {
	q := &g.queue
	if b.Op == trace.HeapDue {
		q.retries++
	}
	switch {
	case b.Op == trace.HeapAdd && b.object.delay != nil:
		g.recorded.isQueueStale = true
	case g.recorded.Priorities:
		q.heap.applySorted(b)
	default:
		q.heap.apply(b)
	}
}

func (g *Graph) applyMembership(b *beat, s *state.State, work Work) {
	q, o, held := &g.queue, b.object, g.heldOf(b.object)
	switch b.Op {
	case trace.QueueAdd, trace.QueueFetch:
		if b.Before&trace.Dirty == 0 {
			o.adds, o.arriving = 1, b.trip
		} else {
			o.adds, o.mergedAt = o.adds+1, b.at
		}
	case trace.QueueRaise:
		q.remove(o)
	case trace.QueueGet:
		const maxSliding = 8
		if q.remove(o) == 0 && b.trip != nil {
			q.gets = append(q.gets[max(0, len(q.gets)-maxSliding):], b.trip)
		}
		q.served++
		q.release(held, worker{})
		q.hand(q.freeWorker(s, b.Actor), worker{key: held, since: time.Duration(b.At), takes: work.Takes, number: work.Number})
		o.adds, o.arriving = 0, nil
		held.arriving = b.trip
	case trace.QueueDone, trace.QueueStray:
		q.release(held, worker{result: work.Result, endedAt: b.at})
		if b.Pushed() {
			o.arriving = b.trip
		}
	}
	key, _ := s.Key(b.Key)
	g.setBits(o, key)
	if b.Pushed() || b.Op == trace.QueueRaise && o.is(trace.Queued) {
		q.insert(o, s.Queue, b.Key)
	}
	q.version++
}

func (g *Graph) setBits(o *object, k state.Key) {
	g.heldOf(o).bits = k.Bits & trace.Processing
	o.bits, o.priority = k.Bits, k.Priority
}

// remove takes a key out of the queue, and returns the position that it had, or -1.
func (q *drawnQueue) remove(o *object) int {
	at := slices.Index(q.keys, o)
	if at == 0 {
		q.keys = q.keys[1:]
	} else if at > 0 {
		q.keys = slices.Delete(q.keys, at, at+1)
		q.reorders++
	}
	return at
}

// insert puts a key where a state's queue has it.
func (q *drawnQueue) insert(o *object, queue []trace.ID, id trace.ID) {
	at := len(queue) - 1
	if at >= 0 && queue[at] != id {
		at = slices.Index(queue, id)
		q.reorders++
	}
	q.keys = slices.Insert(q.keys, max(0, min(at, len(q.keys))), o)
}

func (q *drawnQueue) release(held *object, idle worker) {
	if held.worker < len(q.workers) && q.workers[held.worker].key == held {
		q.workers[held.worker] = idle
	}
}

// freeWorker returns the index of an actor, or the next free one if the trace does not number its workers.
func (q *drawnQueue) freeWorker(s *state.State, actor uint16) int {
	const mostWorkers = 1 << 12
	n := workerIndex(s.Recorder().ActorName(actor)) % mostWorkers
	for n < len(q.workers) && q.workers[n].key != nil {
		n++
	}
	return n
}

func (g *Graph) loadQueue() {
	r, q := g.recorded, &g.queue
	r.isQueueStale = false
	r.version++
	for _, o := range g.objects.byKey {
		o.bits, o.adds, o.mergedAt, o.arriving, o.delay = 0, 0, 0, nil, nil
		if o.twin != nil {
			o.twin.bits, o.twin.arriving = 0, nil
		}
	}
	*q = drawnQueue{size: r.Workers}
	if r.HasNoQueue {
		return
	}
	s := r.State(r.Queue, r.queueSeq)
	for i := range s.Keys {
		if k := &s.Keys[i]; k.Bits&trace.Processing != 0 {
			held, work := g.heldOf(g.loadKey(*k)), r.Work(k.ID, r.queueSeq)
			q.hand(q.freeWorker(s, k.Actor), worker{key: held, since: heldSince(s, k), takes: work.Takes, number: work.Number})
		}
	}
	for _, id := range s.Queue {
		k, _ := s.Key(id)
		q.push(g.loadKey(k), nil)
	}
	g.loadDelays(r.State(r.Delays, r.queueSeq))
}

// heldSince returns the time of a key's Get. A second entry of a priority queue overwrites Key.Since.
func heldSince(s *state.State, k *state.Key) time.Duration {
	for _, w := range s.Workers {
		if w.Busy && w.Key == k.ID {
			return time.Duration(w.Since)
		}
	}
	return time.Duration(k.Since)
}

func (g *Graph) loadKey(k state.Key) *object {
	r := g.recorded
	o := g.meet(r.Key(k.ID))
	g.setBits(o, k)
	g.setFailing(o, r.Work(k.ID, r.queueSeq).Failing)
	o.adds, o.mergedAt = k.Merged, -pulseTime
	if o.is(trace.Queued) {
		o.adds++
	}
	return o
}

func (g *Graph) loadDelays(s *state.State) {
	r, waits := g.recorded, s.Heap
	if r.Priorities {
		waits = s.Sorted()
	}
	for _, w := range waits {
		o := g.meet(r.Key(w.Key))
		if o.delay != nil { // a gap has hidden the end of its earlier delay
			continue
		}
		g.setFailing(o, r.Work(w.Key, r.queueSeq).Failing)
		n := len(g.queue.heap)
		g.queue.heap.Push(&delay{key: o, since: time.Duration(w.Since), due: time.Duration(w.Due), from: n, to: n})
	}
}

// Contents is the keys of a workqueue, as they are drawn.
type Contents struct {
	Queued  []string // the next first
	Held    []string // in the order of their workers
	Dirty   []string // those of Held that need another reconcile
	Delayed []string // in the order of the heap's array, or of a priority queue's ready times
}

// Contents returns all keys of the workqueue, including those that are only counted.
func (g *Graph) Contents() (c Contents) {
	for _, o := range g.queue.keys {
		c.Queued = append(c.Queued, o.key)
	}
	for _, w := range g.queue.workers {
		if w.key == nil {
			continue
		}
		c.Held = append(c.Held, w.key.key)
		if g.objects.byKey[w.key.key].is(trace.Dirty) {
			c.Dirty = append(c.Dirty, w.key.key)
		}
	}
	for _, d := range g.queue.heap {
		c.Delayed = append(c.Delayed, d.key.key)
	}
	return c
}
