package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// beat is an event with its time on the clock of its part.
type beat struct {
	trace.Event
	at     time.Duration
	early  time.Duration // see maxEarly
	object *object
	text   string  // of Event.Val, which the recorder can forget
	change *change // that caused it, if any
	trip   *trip

	informer trace.ComponentID // in a recording
	worker   int               // from 0; of setWorkers, their number
	takes    time.Duration     // of a Get
}

func (b *beat) shownAt() time.Duration { return b.at - b.early }

// beats wait for a clock, in the order of their events.
type beats struct {
	waiting []beat
	last    time.Duration
}

func (s *beats) push(b beat) {
	s.last = max(s.last, b.at)
	b.at = s.last
	s.waiting = append(s.waiting, b)
}

func (s *beats) until(now time.Duration, apply func(*beat)) {
	for len(s.waiting) > 0 && s.waiting[0].shownAt() <= now {
		apply(&s.waiting[0])
		s.waiting = s.waiting[1:]
	}
	if len(s.waiting) == 0 {
		s.waiting = nil
	}
}

// change is a watch event, or a whole list, on its way through the informer.
type change struct {
	serial  int
	object  *object // nil for a list
	listed  int     // objects in a list
	deletes bool
	cause   int64         // the time of its events
	leaves  time.Duration // the API server
	room    time.Duration // to the nearest token before or behind it; 0 if it has no token
	recordedChange
}

// plan gives events their times and their trips. It runs ahead of every part.
type plan struct {
	rec     *trace.Recorder
	seq     uint64 // of the last event that was read
	objects *objects
	motion  Motion
	serial  int

	toServer, toCache, toQueue beats

	changes           []*change // that have a token
	unstored, unadded []*change // that have not reached the cache, and the queue
	previous          *change   // the last one with a token
	sampledUntil      time.Duration

	queuePlan
}

func (p *plan) read() {
	for p.seq = max(p.seq+1, p.rec.Oldest()) - 1; p.seq < p.rec.Len(); {
		p.seq++
		p.take(p.rec.Event(p.seq))
	}
}

func (p *plan) take(e trace.Event) {
	switch e.Op {
	case trace.ServerPut, trace.ServerDel, trace.ReflWatch, trace.ReflWatchUp, trace.ReflClosed, trace.ReflListed:
		p.toServer.push(p.beat(e))
	case trace.FIFOPush, trace.FIFOReplace:
		p.send(p.beat(e))
	case trace.StorePut, trace.StoreDel:
		b := p.beat(e)
		p.objects.setExists(b.object, e.Op == trace.StorePut)
		b.change = claim(&p.unstored, &b)
		if b.change != nil {
			b.at = b.change.leaves
		}
		p.toCache.push(b)
	case trace.IndexDeclare, trace.IndexAdd, trace.IndexDel:
		b := p.beat(e)
		b.text = p.rec.Text(e.Val)
		p.toCache.push(b)
	case trace.QueueAdd, trace.QueueGet, trace.QueueDone, trace.LimitWhen, trace.LimitForget,
		trace.HeapAdd, trace.HeapEarlier, trace.HeapDue:
		p.planKey(p.beat(e))
	}
}

func (p *plan) beat(e trace.Event) beat {
	b := beat{Event: e, at: time.Duration(e.At)}
	if e.Key != 0 {
		b.object = p.objects.meet(p.rec.Text(e.Key), "")
		b.object.used = b.at
	}
	return b
}

// send plans the way of a delta from the API server.
func (p *plan) send(b beat) {
	c := p.pace(&b)
	b.at = c.leaves
	p.toServer.push(b)
	if b.Op == trace.FIFOReplace {
		c.listed = int(b.B)
		p.toCache.push(b)
	} else {
		c.deletes = b.Type() == trace.DeltaDeleted
		p.unstored = append(p.unstored, c)
		p.unadded = append(p.unadded, c)
	}
	if c.room > 0 {
		p.changes = append(p.changes, c)
	}
}

// claim removes and returns the change that caused a beat. It returns nil if a list caused the beat.
func claim(changes *[]*change, b *beat) *change {
	for len(*changes) > 0 {
		c := (*changes)[0]
		isCurrent := c.cause == b.At
		if isCurrent && c.object != b.object {
			break
		}
		*changes = (*changes)[1:]
		if isCurrent {
			return c
		}
	}
	return nil
}

// The spacing of a burst. Its tokens leave one after another, and close up if the last one is late.
const (
	trainGap  = 220 * time.Millisecond
	closeGap  = time.Second / 30
	closeLate = time.Second
	maxLate   = 2 * time.Second // a change that would be later has no token
	ampleRoom = 500 * time.Millisecond
)

// pace returns the change of a beat, with the time at which it leaves.
func (p *plan) pace(b *beat) *change {
	p.serial++
	c := &change{serial: p.serial, object: b.object, cause: b.At, leaves: b.at}
	if p.motion == None {
		return c
	}
	c.room = ampleRoom
	if before := p.previous; before != nil {
		late := before.leaves - b.at
		if late > maxLate && b.Op != trace.FIFOReplace {
			c.leaves = before.leaves
			c.room = 0
			p.sampled(c.leaves)
			return c
		}
		c.leaves = max(p.queueTime(b.at), before.leaves+p.gap(late))
		c.room = min(c.room, c.leaves-before.leaves)
		before.room = min(before.room, c.room)
	}
	p.previous = c
	return c
}

func (p *plan) gap(late time.Duration) time.Duration {
	if late > closeLate && p.motion != Sparse {
		return closeGap
	}
	return trainGap
}

// sampled notes that an event at a time has no token.
func (p *plan) sampled(at time.Duration) { p.sampledUntil = max(p.sampledUntil, at+Lag+time.Second) }

// expire drops the tokens that have arrived.
func (p *plan) expire(now time.Duration) {
	p.changes = slices.DeleteFunc(p.changes, func(c *change) bool { return c.leaves+handlerLag <= now })
	p.trips = slices.DeleteFunc(p.trips, func(t *trip) bool { return t.end+Lag <= now })
}

func (p *plan) isPending() bool {
	events := len(p.toServer.waiting) + len(p.toCache.waiting) + len(p.toQueue.waiting)
	return events+len(p.changes)+len(p.trips) > 0
}
