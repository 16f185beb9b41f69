package running

import (
	"math"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Part is a part that the tour adds to the graph.
type Part int

// The parts, in the order of the tour.
const (
	InformerPart Part = iota + 1
	QueuePart
	DirtyPart
	ProcessingPart
	HeapPart
	IndexPart
)

// Tour describes a graph that has the parts up to Part. If that part is off, the events come from a stand-in.
type Tour struct {
	Part    Part
	IsOff   bool
	Subject string // the key that the remarks are about
	// Span is the length of the time axis of the reconciles.
	Span time.Duration
	// Task returns the reconcile that a Get has started.
	Task func(get uint64) *Task
}

// Task is what one reconcile does.
type Task struct {
	Takes   time.Duration
	Version int // of the object that it reads

	// These describe its lookup, if it has one.
	Node           string
	Visited, Found []string
}

// NewTour returns the graph of a stop of the tour.
func NewTour(rec *trace.Recorder, t Tour) *Graph {
	g := New(rec)
	g.tour = &tour{Tour: t, held: map[uint16]*object{}}
	g.plan.tour = g.tour
	return g
}

// tour is what a graph has only in the tour.
type tour struct {
	Tour

	// A stand-in can hold a key several times. Each entry then has its own copy of the object.
	queued []*object
	held   map[uint16]*object // by actor

	// The other fields are as drawn.
	requests   requests
	finished   []attempt // of all keys
	results    []attempt // of the subject
	lookup     worker    // the latest reconcile
	hasOverlap bool      // a key has been dirty and processing at once
}

// attempt is a finished reconcile.
type attempt struct {
	object    *object
	from, to  time.Duration
	version   int
	hasFailed bool
	staleFor  int // the newer version whose result it has replaced, or 0
}

func (t *tour) lacks(part Part) bool { return t != nil && t.IsOff && t.Part == part }

// entryOf returns the object whose token an event of the workqueue moves.
func (t *tour) entryOf(b *beat, all *objects) *object {
	hasWorkqueue := t.Part >= QueuePart
	holdsKeysOnce := hasWorkqueue && (!t.IsOff || t.Part > ProcessingPart)
	switch {
	case holdsKeysOnce:
		return b.object
	case b.Op == trace.QueueAdd && b.Pushed():
		t.queued = append(t.queued, all.copyOf(b.object))
		return t.queued[len(t.queued)-1]
	case b.Op == trace.QueueAdd:
		return t.queued[slices.IndexFunc(t.queued, func(o *object) bool { return o.key == b.object.key })]
	case b.Op == trace.QueueGet:
		t.held[b.Actor] = t.queued[0]
		t.queued = t.queued[1:]
	}
	return t.held[b.Actor]
}

// planRetryAtOnce plans a beat of a failure without the delay heap. The Add and the Done are one trip, through the
// place where the heap would be. It reports whether the beat is part of such a failure.
func (p *plan) planRetryAtOnce(b *beat, k *plannedKey) (t *trip, ok bool) {
	switch {
	case b.Op == trace.LimitWhen:
		k.last.hurry(b.at)
		k.isDue = true
	case b.Op == trace.QueueAdd && k.isDue:
		k.isDue = false
		k.retriesAtOnce = b.Before&trace.Dirty == 0
	case b.Op == trace.QueueDone && k.retriesAtOnce:
		k.retriesAtOnce = false
		p.lastReturn = p.move(b, inProcessing, inQueue, returnTime)
		return p.lastReturn, true
	default:
		return nil, false
	}
	return nil, true
}

// observe notes a beat that the workqueue has applied.
func (t *tour) observe(b *beat, q *drawnQueue) {
	o := b.object
	switch b.Op {
	case trace.QueueAdd:
		t.hasOverlap = t.hasOverlap || o.is(trace.Processing)
	case trace.QueueGet:
		t.lookup = q.workers[o.worker]
	case trace.LimitWhen, trace.LimitForget:
		task, now := q.workers[o.worker].task, time.Duration(b.At)
		t.finish(attempt{object: o, from: now - task.Takes, to: now, version: task.Version, hasFailed: b.Op == trace.LimitWhen})
	}
}

func (t *tour) finish(a attempt) {
	t.finished = append(t.finished, a)
	if a.object.key != t.Subject {
		return
	}
	for _, earlier := range t.results {
		if earlier.version > a.version {
			a.staleFor = max(a.staleFor, earlier.version)
		}
	}
	t.results = append(t.results, a)
}

// busyPercent returns the share of the time since the first reconcile in which the only worker had a key.
func (g *Graph) busyPercent() int {
	all, now := g.tour.finished, g.eventTime()
	busy := time.Duration(0)
	for _, a := range all {
		busy += a.to - a.from
	}
	if w := g.queue.workers[0]; w.key != nil {
		busy += max(0, now-w.gotAt())
	}
	return int(math.Round(100 * share(busy, now-all[0].from)))
}

// gotAt returns the time of a worker's Get in the tour. Its bar can start later, but ends on time.
func (w worker) gotAt() time.Duration { return w.since + w.takes - w.task.Takes }

// visited returns the keys that the latest lookup has visited by now.
func (g *Graph) visited() []string {
	w := g.tour.lookup
	if w.task == nil || g.eventTime() < w.since {
		return nil
	}
	all := w.task.Visited
	n := 1 + int(share(g.eventTime()-w.since, w.takes)*float64(len(all)))
	return all[:min(n, len(all))]
}
