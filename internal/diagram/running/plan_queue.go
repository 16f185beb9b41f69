package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// plannedKey is where a key will be.
type plannedKey struct {
	bits         uint8
	worker       int
	isDelayed    bool
	isDue        bool          // its next Add comes from the heap
	restsFrom    time.Duration // no trip to the gate starts earlier
	last, toHeap *trip

	retriesAtOnce bool // its next Done takes it past the heap
}

// queuePlan is the part of a plan that concerns the workqueue.
type queuePlan struct {
	workers    int
	takes      time.Duration
	trips      []*trip       // that have their own token
	lastCause  time.Duration // the time of the last event
	lastShown  time.Duration // and when it is drawn
	lastAdd    time.Duration // the end of the last trip from the handler
	lastReturn *trip         // from the overlap to the queue
	spentTo    time.Duration // see affords
}

// setWorkers is the Op of a beat that changes the number of workers.
const setWorkers = trace.None

func (p *plan) setWorkers(at time.Duration, n int, takes time.Duration) {
	p.workers = n
	p.takes = takes
	b := beat{Event: trace.Event{Op: setWorkers, At: int64(at)}, worker: n}
	b.at = p.queueTime(at)
	p.pushToQueue(b)
}

// After a burst has delayed the workqueue, it shows catchUp+1 seconds in every catchUp seconds.
const catchUp = 3

// queueTime returns the earliest time at which the workqueue can show its next event.
func (p *plan) queueTime(cause time.Duration) time.Duration {
	passed := max(0, cause-p.lastCause)
	return max(cause, p.toQueue.last+passed*catchUp/(catchUp+1))
}

func (p *plan) pushToQueue(b beat) {
	p.lastCause = max(p.lastCause, time.Duration(b.At))
	p.lastShown = b.shownAt()
	p.toQueue.push(b)
}

// maxEarly is how long before its time an Add of the handler can reach the gate. It never overtakes an event.
const maxEarly = 450 * time.Millisecond

func (p *plan) planKey(b beat) {
	k := &b.object.planned
	at := p.queueTime(b.at)
	if b.Op == trace.QueueAdd && !k.isDue {
		b.change = p.causeOf(&b)
		at = max(at, b.change.leaves)
		if p.motion != None { // the key needs time to cross the lane before an idle worker gets it
			b.early = min(maxEarly, (at-p.lastShown)*3/4)
		}
	}
	b.at = at
	if p.tour != nil {
		b.object = p.tour.entryOf(&b, p.objects)
		k = &b.object.planned
		if b.Op == trace.QueueGet {
			b.task = p.tour.Task(b.Seq)
			p.takes = b.task.Takes
		}
	}
	if b.Op.Bits() {
		k.bits = b.After
	}
	b.trip = p.tripOf(&b, k)
	b.worker = k.worker
	b.takes = p.takes
	p.pushToQueue(b)
}

// tripOf plans the trips that show a beat, and returns the one that follows it, or nil.
func (p *plan) tripOf(b *beat, k *plannedKey) *trip {
	if p.tour.lacks(HeapPart) {
		if t, ok := p.planRetryAtOnce(b, k); ok {
			return t
		}
	}
	switch b.Op {
	case trace.QueueAdd:
		return p.planAdd(b, k)
	case trace.QueueGet:
		k.worker = workerIndex(p.feeds[0].Rec.ActorName(b.Actor))
		p.move(b, inQueue, inProcessing, hopTime).hurry(b.at + p.takes*2/3)
		return k.last
	case trace.LimitForget:
		k.last.hurry(b.at)
		if k.bits&trace.Dirty == 0 {
			return p.launch(p.move(b, inProcessing, gone, slideTime))
		}
	case trace.LimitWhen:
		return p.planFailure(b, k)
	case trace.HeapAdd:
		k.isDelayed = true
		k.restsFrom = b.at
	case trace.HeapDue:
		p.planRetry(b, k)
	case trace.QueueDone:
		if b.Pushed() {
			k.last.hurry(b.at)
			p.lastReturn = p.move(b, inBoth, inQueue, returnTime)
			return p.lastReturn
		}
	}
	return nil
}

func (p *plan) planAdd(b *beat, k *plannedKey) *trip {
	at := b.shownAt()
	if !k.isDue && b.change.room > 0 {
		start := max(b.change.leaves+handlerLag-Lag, p.lastAdd) // the track has room for one name
		if p.request(b, atHandler, start) {
			p.lastAdd = at
		}
	}
	k.isDue = false
	if b.Before&trace.Dirty != 0 {
		return nil
	}
	k.last.hurry(at)
	if !b.Pushed() {
		return p.move(b, inProcessing, inBoth, hopTime)
	}
	if ahead := p.lastReturn; ahead != nil { // it must reach the lane first
		ahead.hurry(at + (at-ahead.start)/2)
	}
	return p.move(b, atGate, inQueue, enterTime)
}

// planFailure sends a key to the heap. If either end keeps a token of the key, the trip stays outside that end.
func (p *plan) planFailure(b *beat, k *plannedKey) *trip {
	k.last.hurry(b.at)
	k.toHeap.hurry(b.at)
	to := inHeap
	if k.isDelayed {
		to = beforeHeap
	}
	if k.bits&trace.Dirty == 0 {
		k.toHeap = p.move(b, inProcessing, to, heapTime)
	} else {
		k.toHeap = p.newTrip(b, beforeHeap, to, b.at, b.at+hopTime)
	}
	return p.launch(k.toHeap)
}

func (p *plan) planRetry(b *beat, k *plannedKey) {
	start := b.at - heapTime
	if t := k.toHeap; t != nil {
		t.hurry((t.start + b.at) / 2)
		start = max(start, t.end)
	}
	p.request(b, inHeap, start)
	k.isDue = true
	k.isDelayed = false
}

// request plans the way of an Add to the gate, and reports whether there is time for it.
func (p *plan) request(b *beat, from port, start time.Duration) bool {
	k, end := &b.object.planned, b.shownAt()
	start = max(start, k.restsFrom)
	if end-start < minTrip {
		return false
	}
	k.restsFrom = end
	return p.launch(p.newTrip(b, from, atGate, start, end)) != nil
}

// move plans the next trip of the token that a key has in the sets.
func (p *plan) move(b *beat, from, to port, length time.Duration) *trip {
	k, at := &b.object.planned, b.shownAt()
	t := p.newTrip(b, from, to, at, at+length)
	if t != nil && k.last.isUnfinished(at) {
		t.waitsFor = k.last
		t.start = k.last.end
		t.end = t.start + length
	}
	k.last = t
	return t
}

// newTrip returns nil if nothing moves.
func (p *plan) newTrip(b *beat, from, to port, start, end time.Duration) *trip {
	if p.motion == None {
		return nil
	}
	p.serial++
	t := &trip{
		serial: p.serial, object: b.object, from: from, to: to, worker: b.object.planned.worker,
		change: b.change, cause: start, start: start, end: end,
	}
	if b.change != nil {
		t.informer = b.change.informer
	}
	return t
}

// launch gives a trip a token of its own. It returns nil if too many are in transit.
func (p *plan) launch(t *trip) *trip {
	if t == nil {
		return nil
	}
	if !p.affords(p.lastShown) {
		p.sampled(t.start)
		return nil
	}
	p.trips = append(p.trips, t)
	return t
}

// affords limits the rate of trips inside the workqueue, as a token bucket does.
func (p *plan) affords(at time.Duration) bool {
	const burst = 24
	cost := closeGap / 2
	if p.motion == Sparse {
		cost = 2 * closeGap
	}
	if p.spentTo > at+burst*cost {
		return false
	}
	p.spentTo = max(p.spentTo, at) + cost
	return true
}
