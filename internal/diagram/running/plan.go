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
	facts  *Facts // of the version that it stores, if they are known

	informer trace.ComponentID // in a recording
	worker   int               // from 0; of setWorkers, their number
	takes    time.Duration     // of a Get
	task     *Task             // of a Get in the tour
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
	facts   *Facts        // of its version, if they are known
	owner   *owner        // the colour of that version, if it can differ from the object's
	recordedChange
}

// feed is the events of one informer.
type feed struct {
	Feed
	seq               uint64    // of the last event that was read
	unstored, unadded []*change // that have not reached the cache, and the queue
	previous          *change   // the last one with a token
}

// next returns the first event that has not been read.
func (f *feed) next() (e trace.Event, ok bool) {
	f.seq = max(f.seq+1, f.Rec.Oldest()) - 1
	if f.seq >= f.Rec.Len() {
		return e, false
	}
	return f.Rec.Event(f.seq + 1), true
}

// plan gives events their times and their trips. It runs ahead of every part.
type plan struct {
	feeds   []*feed // the first has the workqueue
	chain   *chain
	tour    *tour
	mapped  map[uint64]*change // the changes of the other feeds, by the Add that each leads to
	objects *objects
	motion  Motion
	serial  int

	toServer, toCache, toQueue beats

	changes      []*change     // that have a token
	lastLeaves   time.Duration // of those
	sampledUntil time.Duration

	queuePlan
}

// read takes the new events in the order of their times. The workqueue's feed comes last among equals, because the
// handlers of the others cause its Adds.
func (p *plan) read() {
	for {
		var from *feed
		var first trace.Event
		for _, f := range p.feeds {
			if e, ok := f.next(); ok && (from == nil || e.At <= first.At) {
				from, first = f, e
			}
		}
		if from == nil {
			return
		}
		from.seq++
		p.take(from, first)
	}
}

func (p *plan) take(f *feed, e trace.Event) {
	if p.tour != nil && p.tour.Part == InformerPart {
		p.takeRequest(f, e)
	}
	switch e.Op {
	case trace.ServerPut, trace.ServerDel, trace.ReflWatch, trace.ReflWatchUp, trace.ReflClosed, trace.ReflListed:
		if p.chain == nil { // the view says which watches of a chain are cut
			p.toServer.push(p.beat(f, e))
		}
	case trace.FIFOPush, trace.FIFOReplace:
		p.send(f, p.beat(f, e))
	case trace.NoteTake:
		if f.Added != nil {
			p.mapToOwner(f, p.beat(f, e))
		}
	case trace.StorePut, trace.StoreDel:
		b := p.beat(f, e)
		p.objects.setExists(b.object, e.Op == trace.StorePut)
		b.change = claim(&f.unstored, &b)
		if b.change != nil {
			b.at = b.change.leaves
		}
		p.toCache.push(b)
	case trace.IndexDeclare, trace.IndexAdd, trace.IndexDel:
		b := p.beat(f, e)
		b.text = f.Rec.Text(e.Val)
		p.toCache.push(b)
	case trace.QueueAdd, trace.QueueGet, trace.QueueDone, trace.LimitWhen, trace.LimitForget,
		trace.HeapAdd, trace.HeapEarlier, trace.HeapDue:
		p.planKey(p.beat(f, e))
	}
}

func (p *plan) beat(f *feed, e trace.Event) beat {
	b := beat{Event: e, at: time.Duration(e.At), informer: f.ID}
	if f.Facts != nil && (e.Op == trace.FIFOPush || e.Op == trace.StorePut) {
		b.facts = f.Facts(e.Val)
	}
	switch {
	case e.Key == 0:
		return b
	case p.chain != nil:
		b.object = p.chain.meet(p.objects, int(f.ID), f.Prefix+f.Rec.Text(e.Key), b.facts)
	default:
		b.object = p.objects.meet(f.Rec.Text(e.Key), "")
	}
	b.object.used = b.at
	return b
}

// mapToOwner notes which Add a notification of a child has led to.
func (p *plan) mapToOwner(f *feed, b beat) {
	c, add := claim(&f.unadded, &b), f.Added(b.Seq)
	switch {
	case add > p.feeds[0].seq && c == nil: // a list brought the object
		p.mapped[add] = p.pace(f, &b)
	case add > p.feeds[0].seq:
		p.mapped[add] = c
	case add == 0 && c != nil:
		c.verdict = NoKey
	}
}

// causeOf returns the change that has led to an Add of a handler.
func (p *plan) causeOf(b *beat) *change {
	if c := p.mapped[b.Seq]; c != nil {
		delete(p.mapped, b.Seq)
		return c
	}
	if c := claim(&p.feeds[0].unadded, b); c != nil {
		return c
	}
	return p.pace(p.feeds[0], b)
}

// colour gives a change the state and the colour of its version.
func (p *plan) colour(c *change, f *Facts) {
	switch c.facts = f; {
	case f == nil:
	case p.chain != nil:
		c.owner = p.chain.link(p.objects, c.object, f)
	case f.Revision != "":
		c.owner = p.objects.owners.meet(namespaceOf(c.object.key), f.Group)
	}
}

// send plans the way of a delta from the API server.
func (p *plan) send(f *feed, b beat) {
	c := p.pace(f, &b)
	p.colour(c, b.facts)
	b.at = c.leaves
	p.toServer.push(b)
	if b.Op == trace.FIFOReplace {
		c.listed = int(b.B)
		p.toCache.push(b)
	} else {
		c.deletes = b.Type() == trace.DeltaDeleted
		f.unstored = append(f.unstored, c)
		f.unadded = append(f.unadded, c)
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
	chainGap  = 360 * time.Millisecond // it leaves room for the name of a Deployment
	closeGap  = time.Second / 30
	closeLate = time.Second
	maxLate   = 2 * time.Second // a change that would be later has no token
	ampleRoom = 500 * time.Millisecond
	aloneRoom = handlerLag // no other token is on its track
)

// pace returns the change of a beat, with the time at which it leaves.
func (p *plan) pace(f *feed, b *beat) *change {
	p.serial++
	c := &change{serial: p.serial, object: b.object, cause: b.At, leaves: b.at}
	c.informer, c.takes = f.ID, handlerLag
	if p.motion == None {
		return c
	}
	late := p.lastLeaves - b.at
	if late > maxLate && b.Op != trace.FIFOReplace {
		c.leaves = p.lastLeaves
		p.sampled(c.leaves)
		return c
	}
	c.room = aloneRoom
	if p.chain != nil { // each row has its own train, and a cause leaves before its effect
		c.leaves = max(p.queueTime(b.at), p.lastLeaves+closeGap)
	}
	if before := f.previous; before != nil {
		c.leaves = max(c.leaves, p.queueTime(b.at), before.leaves+p.gap(late))
		c.room = min(c.room, c.leaves-before.leaves)
		before.room = min(before.room, c.room)
	}
	f.previous, p.lastLeaves = c, c.leaves
	return c
}

func (p *plan) gap(late time.Duration) time.Duration {
	if late > closeLate && p.motion != Sparse {
		return closeGap
	}
	if p.chain != nil {
		return chainGap
	}
	return trainGap
}

// sampled notes that an event at a time has no token.
func (p *plan) sampled(at time.Duration) { p.sampledUntil = max(p.sampledUntil, at+Lag+time.Second) }

// expire drops the tokens that have arrived.
func (p *plan) expire(now time.Duration) {
	p.changes = slices.DeleteFunc(p.changes, func(c *change) bool {
		return c.arrives() <= now && (p.chain == nil || c.ends() <= now)
	})
	p.trips = slices.DeleteFunc(p.trips, func(t *trip) bool { return t.end+Lag <= now })
}

func (p *plan) isPending() bool {
	events := len(p.toServer.waiting) + len(p.toCache.waiting) + len(p.toQueue.waiting)
	return events+len(p.changes)+len(p.trips) > 0
}
