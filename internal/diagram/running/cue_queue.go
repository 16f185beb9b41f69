package running

import (
	"github.com/informerscope/informerscope/core/trace"
)

// markSampled is the Op of a beat that says that an event has no token.
const markSampled = trace.Annotation

// heldOf returns the token that a worker has of a key. A priority queue can hold a second entry for a locked key, so
// there it is not the token in the queue.
func (g *Graph) heldOf(o *object) *object {
	if !g.recorded.Priorities {
		return o
	}
	if o.twin == nil {
		o.twin = g.objects.copyOf(o)
	}
	return o.twin
}

// planQueueCue plans the trips of an event of the workqueue. In a real controller, Done and the calls for its result
// come in any order.
func (g *Graph) planQueueCue(c *Cue, b beat) {
	p := &g.plan
	p.lastShown = b.at
	sampledUntil := p.sampledUntil
	inHand := b
	inHand.object = g.heldOf(b.object)
	k, held := &b.object.planned, &inHand.object.planned
	switch b.Op {
	case trace.QueueAdd, trace.QueueFetch:
		g.planRequest(c, &b, atGate)
		if b.Before&trace.Dirty == 0 {
			k.last.hurry(b.at)
			held.last.hurry(b.at)
			b.trip = g.planEntry(c, &b)
		}
	case trace.QueueGet:
		k.toHeap.hurry(b.at)
		if held != k {
			held.last.hurry(b.at)
			held.last = k.last
		}
		b.trip = p.move(&inHand, inQueue, inProcessing, c.Scaled(GetTime))
	case trace.QueueDone:
		held.last.hurry(b.at)
		if b.Pushed() {
			b.trip = p.move(&b, inBoth, inQueue, c.Scaled(ReturnTime))
		} else if !k.toHeap.isUnfinished(b.at) {
			b.trip = p.launch(p.move(&inHand, inProcessing, gone, c.Scaled(slideTime)))
		}
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored:
		g.planDelay(c, &b, held)
	case trace.HeapDue:
		start := b.at - c.Scaled(HeapTime)
		if t := k.toHeap; t != nil {
			t.hurry((t.start + b.at) / 2)
			start = max(start, t.end)
		}
		p.request(&b, inHeap, start)
	}
	if b.Op.Bits() {
		k.bits = b.After
	}
	if b.trip != nil {
		g.movesUntil(b.trip.end + slideTime)
	}
	p.toQueue.push(b)
	if p.sampledUntil != sampledUntil { // the note must not appear before its time
		p.sampledUntil = sampledUntil
		g.sampled(b.at)
	}
}

func (g *Graph) planEntry(c *Cue, b *beat) *trip {
	if b.Pushed() {
		return g.plan.move(b, atGate, inQueue, c.Scaled(EnterTime))
	}
	return g.plan.move(b, inProcessing, inBoth, c.Scaled(GetTime))
}

// planRequest plans the way of a call from outside the workqueue, to the gate or to the heap.
func (g *Graph) planRequest(c *Cue, b *beat, to port) {
	p, k := &g.plan, &b.object.planned
	if c.Origin == FromDelay || p.motion == None {
		return
	}
	isSkipped := c.Origin == FromHandler && g.recorded.isSkipped[c.Informer]
	if isSkipped || b.at-p.lastAdd < minTrip || b.at-k.restsFrom < repeatGap/2 {
		g.sampled(b.at)
		return
	}
	from, length := atHandler, c.Scaled(AddTime)
	if c.Origin != FromHandler {
		from, length = outside, length/2
	}
	// In a train, the tokens are faster, so that they do not cover each other.
	length = min(length, b.at-p.lastAdd)
	if t := p.launch(p.newTrip(b, from, to, max(b.at-length, k.restsFrom), b.at)); t != nil {
		t.informer = c.Informer
		p.lastAdd, k.restsFrom = b.at, b.at
	}
}

// planDelay sends a key to the heap. If either end keeps a token of the key, the trip stays outside that end.
func (g *Graph) planDelay(c *Cue, b *beat, held *plannedKey) {
	p, k := &g.plan, &b.object.planned
	k.toHeap.hurry(b.at)
	if c.Origin != FromWorker {
		g.planRequest(c, b, behindHeap)
		k.restsFrom = b.at
		return
	}
	held.last.hurry(b.at)
	from, to, length := inProcessing, inHeap, HeapTime
	if k.bits&trace.Dirty != 0 {
		from, length = beforeHeap, GetTime
	}
	if b.Op != trace.HeapAdd {
		to = beforeHeap
	}
	k.toHeap = p.newTrip(b, from, to, b.at, b.at+c.Scaled(length))
	b.trip = p.launch(k.toHeap)
}
