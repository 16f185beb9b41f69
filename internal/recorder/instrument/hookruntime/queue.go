package hookruntime

import (
	"fmt"
	"reflect"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
	"github.com/informerscope/informerscope/internal/text/redact"
)

const (
	// maxWorkers limits the worker names of a queue whose items are never marked Done.
	maxWorkers      = 4096
	maxSpareEntries = 16
)

// queueMirror records a workqueue with its delay heap and rate limiter.
type queueMirror struct {
	r             *recorder
	component     traceComponent
	part, limiter tracePart
	heap          *tracePart // part, for a priority queue

	limiterMu     sync.Mutex
	limiterBlocks atomic.Bool

	itemType    reflect.Type // of the first item
	entries     map[any]*queueEntry
	spare       []*queueEntry // released, and kept for their memory
	busy        []bool        // by worker
	shut, drain bool
	paused      bool
}

// queueEntry is the state of one key. A key without state has no entry.
type queueEntry struct {
	item              any
	key               string
	keyText           definition
	dirty, processing bool
	// turns orders the key's places in the queue. There are several of them, and of reconciles,
	// only after a Done without Get.
	turns      []int64
	reconciles []*workScope
	priority   int64

	delayed        *queueCall // the call that set the ready time
	readyAt        time.Time
	due, delayTurn int64

	failures, backoff int64
	limited           []*queueCall // AddRateLimited calls that have not reached AddAfter
}

func (e *queueEntry) bits() int64 {
	return bitIf(len(e.turns) > 0, bitQueued) | bitIf(e.dirty, bitDirty) | bitIf(e.processing, bitProcessing)
}

func (r *recorder) NewQueue(name string, priorities bool) hook.QueueHooks {
	defer r.lock().unlock()
	q := &queueMirror{r: r, entries: map[any]*queueEntry{}}
	q.component = traceComponent{Kind: "controller", Name: shortKey(name), created: r.caller()}
	q.part = tracePart{component: &q.component, kind: "queue"}
	q.heap = &tracePart{component: &q.component, kind: "heap", suffix: "-heap"}
	q.limiter = tracePart{component: &q.component, kind: "limiter", suffix: "-limiter"}
	if priorities {
		q.part.kind, q.heap = "queue priority", &q.part
	}
	return q
}

// FindQueue calls a method that has no effect, and sees which queue it reaches.
func (r *recorder) FindQueue(name string, wrapper interface{ ShuttingDown() bool }) hook.QueueHooks {
	var q *queueMirror
	func() {
		r.probes.Add(1)
		defer r.probes.Add(-1)
		defer r.within(&workScope{found: &q})()
		defer func() { _ = recover() }() // a test double may not implement the method
		wrapper.ShuttingDown()
	}()
	defer r.lock().unlock()
	if q == nil {
		r.notice("A queue has a custom implementation, so its keys and reconciles are not recorded.")
		return nil
	}
	if q.component.Name == "" {
		q.component.Name = shortKey(name)
	}
	return q
}

func (q *queueMirror) Identify() {
	if q.r.probes.Load() > 0 {
		defer q.r.lock().unlock()
		if found := q.r.scope().found; found != nil {
			*found = q
		}
	}
}

func (q *queueMirror) key(item any) string {
	if q.r.program != nil {
		return q.r.program.itemName(item)
	}
	key, itemType := itemText(reflect.ValueOf(item), false), reflect.TypeOf(item)
	if key == "" {
		key = `""`
	}
	if isStruct := key[0] == '{'; isStruct {
		key = q.r.withoutCredentials(key)
	}
	if q.itemType == nil {
		q.itemType = itemType
	} else if itemType != q.itemType {
		key = fmt.Sprintf("%s (%v)", key, itemType)
	}
	return shortKey(key)
}

// withoutCredentials hides the fields of a struct key that hold a credential. A hash keeps different keys apart.
func (r *recorder) withoutCredentials(key string) string {
	hidden := redact.Text(key)
	if hidden == key {
		return key
	}
	return strings.Replace(hidden, "***", "***"+r.hashed(key), 1)
}

// entry returns the item's entry, which the caller must release.
func (q *queueMirror) entry(item any) *queueEntry {
	e := q.entries[item]
	if e == nil {
		e = q.newEntry(item)
		q.entries[item] = e
	}
	if q.part.id == 0 {
		q.register()
	}
	return e
}

func (q *queueMirror) newEntry(item any) (e *queueEntry) {
	if last := len(q.spare) - 1; last >= 0 {
		e, q.spare = q.spare[last], q.spare[:last]
	} else {
		e = &queueEntry{}
	}
	if key := q.key(item); key != e.key {
		e.key, e.keyText = key, definition{}
	}
	// A pointer's text is rarely used again, and would push the others out of the table of texts.
	if e.item = item; isPointer(item) && q.r.needs(&e.keyText) {
		e.keyText.id = q.r.uncachedText(e.key)
	}
	return e
}

// register includes the queue in snapshots. A queue that is never used is not recorded.
func (q *queueMirror) register() bool {
	ok := q.r.definePart(&q.part)
	if ok && !q.shut {
		q.r.queues[q] = true
	}
	return ok
}

func (q *queueMirror) release(e *queueEntry) {
	if e.bits() == 0 && e.delayed == nil && e.failures == 0 && len(e.reconciles)+len(e.limited) == 0 {
		delete(q.entries, e.item)
		if len(q.spare) < maxSpareEntries {
			*e = queueEntry{key: e.key, keyText: e.keyText, turns: e.turns, reconciles: e.reconciles}
			q.spare = append(q.spare, e)
		}
	}
}

// change records an event that took the key from the membership before to its current one.
func (q *queueMirror) change(op int64, e *queueEntry, before, cause, actor int64) int64 {
	return q.r.emit(traceEvent{op: op, part: &q.part, key: e.key, keyText: &e.keyText, before: before, after: e.bits(), cause: cause, actor: actor})
}

// actor returns the scope's worker if the worker belongs to this queue.
func (q *queueMirror) actor(s *workScope) int64 { return bitIf(s.queue == q, s.actor) }

func (q *queueMirror) Add(item any, dirty, processing, shuttingDown bool) {
	defer q.r.lock().unlock()
	e := q.entry(item)
	defer q.release(e)
	call := q.r.scope().due
	if call == nil {
		call = q.call(e, callAdd, 0, 0)
	}
	call.applied = true
	if shuttingDown {
		q.r.emit(traceEvent{op: opQueueDropped, part: &q.part, key: e.key, cause: call.seq})
		return
	}
	before := e.bits()
	if e.dirty = true; !dirty && !processing {
		before &^= bitQueued // a new place, even if a Done without Get left the key another
		e.turns = append(e.turns, q.r.seq)
	}
	q.change(opQueueAdd, e, before, call.seq, 0)
}

func (q *queueMirror) Get(item any) {
	defer q.r.lock().unlock()
	e := q.entry(item)
	before := e.bits()
	if len(e.turns) > 0 {
		e.turns = append(e.turns[:0], e.turns[1:]...)
	}
	e.dirty, e.processing, e.priority = false, true, 0
	s := &workScope{queue: q, key: e.key, actor: q.takeWorker()}
	s.seq = q.change(opQueueGet, e, before, 0, s.actor)
	e.reconciles = append(e.reconciles, s)
}

// takeWorker returns the lowest worker number that holds no key, or 0.
func (q *queueMirror) takeWorker() int64 {
	for i, busy := range q.busy {
		if !busy {
			q.busy[i] = true
			return int64(i + 1)
		}
	}
	if len(q.busy) == maxWorkers {
		return 0
	}
	q.busy = append(q.busy, true)
	return int64(len(q.busy))
}

func (q *queueMirror) Begin(item any) {
	defer q.r.lock().unlock()
	e := q.entry(item)
	defer q.release(e)
	if n := len(e.reconciles); n > 0 && e.reconciles[n-1].labels == nil && q.part.id != 0 {
		q.r.enter(e.reconciles[n-1])
		q.r.openPath(e.reconciles[n-1])
		if q.component.Workers == 0 {
			q.r.noteWorker(e.reconciles[n-1])
		}
	}
}

func (q *queueMirror) Done(item any, requeued bool) {
	defer q.r.lock().unlock()
	e := q.entry(item)
	defer q.release(e)
	s, before, op := q.endReconcile(e), e.bits(), int64(opQueueDone)
	// A worker of client-go defers Done. controller-runtime, which sets Workers, reports its panics itself.
	if s.seq != 0 && q.component.Workers == 0 {
		caller := q.r.caller()
		if caller.panics {
			q.r.recordPanic(&q.part, s)
		}
		if s.worker != nil {
			s.worker.finish(s, q.r.now, caller)
		}
	}
	if e.processing = false; requeued {
		if len(e.turns) > 0 {
			op = opQueueStray
		}
		e.turns = append(e.turns, q.r.seq)
	}
	site := q.r.pathID(s)
	q.r.emit(traceEvent{op: op, part: &q.part, key: e.key, keyText: &e.keyText, before: before, after: e.bits(), cause: s.seq, actor: s.actor, site: site})
	if q.r.faults != nil {
		q.r.faults.reconciled(s)
	}
}

// endReconcile ends and returns the caller's reconcile of the key, or else the oldest.
func (q *queueMirror) endReconcile(e *queueEntry) *workScope {
	if len(e.reconciles) == 0 {
		return &noScope
	}
	at := 0
	for i, s := range e.reconciles {
		if s.labels == goroutineLabels() {
			at = i
		}
	}
	s := e.reconciles[at]
	last := len(e.reconciles) - 1
	copy(e.reconciles[at:], e.reconciles[at+1:])
	e.reconciles[last], e.reconciles = nil, e.reconciles[:last]
	if s.actor != 0 {
		q.busy[s.actor-1] = false
	}
	q.r.checkShadows(s)
	q.r.leave(s)
	return s
}

func (q *queueMirror) ShutDown(drain bool) {
	defer q.r.lock().unlock()
	if q.shut, q.drain = true, drain; q.part.id != 0 {
		q.r.emit(traceEvent{op: opQueueShut, part: &q.part, a: bitIf(drain, 1)})
	}
	if q.r.faults != nil {
		q.r.faults.shutDown(q)
	}
}

func (q *queueMirror) Pause(paused bool) {
	defer q.r.lock().unlock()
	op := int64(opQueueResume)
	if paused {
		op = opQueuePause
	}
	changesNothing := q.paused == paused
	q.paused = paused
	if q.part.id == 0 {
		q.register()
	}
	q.r.emit(traceEvent{op: op, part: &q.part, after: bitIf(changesNothing, 1)})
}

func (q *queueMirror) sortedEntries() []*queueEntry {
	entries := make([]*queueEntry, 0, len(q.entries))
	for _, e := range q.entries {
		entries = append(entries, e)
	}
	sort.Slice(entries, func(i, j int) bool { return entries[i].key < entries[j].key })
	return entries
}

// restate writes the queue's snapshot. A queue that is shut down and drained is then dropped.
func (q *queueMirror) restate() {
	r := q.r
	if !r.snapshot(&q.part, len(q.entries)) {
		return
	}
	type place struct {
		turn  int64
		entry *queueEntry
	}
	var places, delays []place
	entries, drained := q.sortedEntries(), true
	for _, e := range entries {
		drained = drained && e.bits() == 0
		held := e.bits() & bitProcessing
		for _, s := range e.reconciles {
			r.emit(traceEvent{op: opQueueGet, part: &q.part, key: e.key, actor: s.actor, cause: s.seq, before: bitQueued | bitDirty, after: held})
		}
		if e.priority != 0 {
			r.emit(traceEvent{op: opQueuePriority, part: &q.part, key: e.key, a: e.priority, before: held, after: held})
		}
		if e.dirty && len(e.turns) == 0 {
			q.change(opQueueAdd, e, held, 0, 0)
		}
		for _, turn := range e.turns {
			places = append(places, place{turn, e})
		}
		if e.delayed != nil {
			delays = append(delays, place{e.delayTurn, e})
		}
	}
	restate := func(places []place) {
		sort.SliceStable(places, func(i, j int) bool { return places[i].turn < places[j].turn })
		for _, p := range places {
			if e := p.entry; e.delayed != nil && p.turn == e.delayTurn {
				r.emit(traceEvent{op: opHeapAdd, part: q.heap, key: e.key, cause: e.delayed.seq, a: e.due, b: e.delayTurn})
			} else {
				q.change(opQueueAdd, e, e.bits()&bitProcessing, 0, 0)
			}
		}
	}
	if q.heap == &q.part { // a delayed entry keeps its turn when an Add ends the delay
		places = append(places, delays...)
	}
	restate(places)
	if q.shut {
		r.emit(traceEvent{op: opQueueShut, part: &q.part, a: bitIf(q.drain, 1)})
	}
	if q.paused {
		r.emit(traceEvent{op: opQueuePause, part: &q.part})
	}
	if q.heap != &q.part && q.heap.id != 0 && r.snapshot(q.heap, 0) {
		restate(delays)
	}
	q.restateLimiter(entries)
	if q.shut && drained {
		delete(r.queues, q)
	}
}
