package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// port is an end of a trip.
type port int

const (
	atHandler port = iota
	inQueue
	inProcessing
	inBoth
	inHeap
	atWorker
)

// trip is the way of a key, on the workqueue's clock. An Add of the handler arrives at the time of its event.
// The other trips are part of a loop, so they start at that time, and an outline holds the key's new place until
// the token arrives.
type trip struct {
	serial     int
	object     *object
	from, to   port
	isSecond   bool // the queue holds the key during the trip
	ticket     int
	worker     int
	behind     float64       // of a Get: how many places the key still had to move up
	change     *change       // of an Add of the handler
	cause      time.Duration // the time of its event
	start, end time.Duration
	waitsFor   *trip // an earlier trip of the key that delays it
}

// The lengths of trips.
const (
	slideTime  = 250 * time.Millisecond
	hopTime    = 320 * time.Millisecond
	failTime   = 650 * time.Millisecond
	returnTime = 850 * time.Millisecond
	minTrip    = 120 * time.Millisecond
)

// plannedKey is where a key will be.
type plannedKey struct {
	bits           uint8
	ticket, worker int
	isDue          bool // its next Add comes from the heap
	leavesLane     time.Duration
	last, toHeap   *trip
}

// queuePlan is the part of a plan that concerns the workqueue.
type queuePlan struct {
	workers   int
	takes     time.Duration
	tickets   int
	trips     []*trip
	lastCause time.Duration // the time of the last event
	lastGet   *trip
	returnsAt time.Duration // the earliest start of the next trip back to the queue
	spentTo   time.Duration // see affords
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
	p.toQueue.push(b)
}

func (p *plan) planKey(b beat) {
	k := &b.object.planned
	at := p.queueTime(b.at)
	if b.Op == trace.QueueAdd && !k.isDue {
		b.change = claim(&p.unadded, &b)
		if b.change == nil {
			b.change = p.pace(&b)
		}
		at = max(at, b.change.leaves)
	}
	b.at = at
	if b.Op.Bits() {
		k.bits = b.After
		if b.Pushed() {
			k.ticket = p.tickets
			p.tickets++
		}
	}
	b.trip = p.tripOf(&b, k)
	b.worker = k.worker
	b.takes = p.takes
	p.pushToQueue(b)
}

// tripOf plans the trip that shows a beat. It returns nil if there is none.
func (p *plan) tripOf(b *beat, k *plannedKey) *trip {
	switch b.Op {
	case trace.QueueAdd:
		return p.planAdd(b, k)
	case trace.QueueGet:
		return p.planGet(b, k)
	case trace.LimitForget:
		k.last.hurry(b.at)
		return p.follow(b, k.last, k.port(), atWorker, hopTime)
	case trace.LimitWhen:
		k.last.hurry(b.at)
		k.toHeap = p.follow(b, k.last, k.port(), inHeap, failTime)
	case trace.HeapAdd:
		return k.toHeap
	case trace.HeapDue:
		k.isDue = true
	case trace.QueueDone:
		if b.Pushed() {
			k.last = p.follow(b, k.last, inBoth, inQueue, returnTime)
			return k.last
		}
		k.last = nil
	}
	return nil
}

func (k *plannedKey) port() port {
	switch {
	case k.bits&trace.Processing == 0:
		return inQueue
	case k.bits&trace.Dirty != 0:
		return inBoth
	}
	return inProcessing
}

func (p *plan) planAdd(b *beat, k *plannedKey) (t *trip) {
	if k.isDue {
		t = p.follow(b, k.toHeap, inHeap, k.port(), returnTime)
		k.isDue = false
		k.toHeap = nil
	} else if b.change.room > 0 {
		t = p.addTrip(b, atHandler, k.port(), b.change.leaves+handlerLag-Lag, b.at)
	}
	if t != nil {
		t.isSecond = !b.Pushed() || t.start < k.leavesLane
	}
	if b.Pushed() {
		k.last = t
	}
	return t
}

func (p *plan) planGet(b *beat, k *plannedKey) *trip {
	k.worker = workerIndex(p.rec.ActorName(b.Actor))
	t := p.follow(b, k.last, inQueue, inProcessing, hopTime)
	startsAtOnce := t != nil && t.waitsFor == nil
	if ahead := p.lastGet; ahead != nil && startsAtOnce {
		t.behind = (ahead.behind + 1) * (1 - ease(share(b.at-ahead.cause, slideTime)))
	}
	k.leavesLane = b.at
	if t != nil {
		k.leavesLane = t.end
	}
	k.last = t
	p.lastGet = t
	return t
}

// follow plans a trip that starts with a beat, or at the end of the key's previous trip.
func (p *plan) follow(b *beat, previous *trip, from, to port, length time.Duration) *trip {
	const maxWait = failTime + returnTime
	if p.motion == None {
		return nil
	}
	start := b.at
	if previous.isUnfinished(b.at) {
		start = previous.end
	}
	if to == inQueue {
		start = max(start, p.returnsAt)
	}
	if start-b.at > maxWait || !p.affords(b.at) {
		p.sampled(b.at)
		return nil
	}
	t := p.addTrip(b, from, to, start, start+length)
	if previous.isUnfinished(b.at) {
		t.waitsFor = previous
	}
	if to == inQueue {
		p.returnsAt = start + trainGap
	}
	return t
}

func (p *plan) addTrip(b *beat, from, to port, start, end time.Duration) *trip {
	p.serial++
	k := &b.object.planned
	t := &trip{
		serial: p.serial, object: b.object, from: from, to: to, ticket: k.ticket, worker: k.worker,
		change: b.change, cause: b.at, start: start, end: end,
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

func (t *trip) isUnfinished(at time.Duration) bool { return t != nil && at < t.end }

// hurry shortens a trip to a worker, and those that it waits for, so that the key arrives before its reconcile
// ends. The plan is ahead of the picture, so none of them has started.
func (t *trip) hurry(deadline time.Duration) {
	if t == nil {
		return
	}
	if t.end > deadline {
		if earlier := t.waitsFor; earlier != nil {
			earlier.hurry(max(t.cause, deadline-max(minTrip, (deadline-earlier.start)/3)))
			t.start = max(t.cause, earlier.end)
		} else {
			t.start = t.cause
		}
		t.end = max(deadline, t.start+minTrip)
	}
	t.waitsFor = nil
}
