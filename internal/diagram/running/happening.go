package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Happening is an event at the time when the graph shows it, usually when its token arrives.
type Happening struct {
	Kind   Kind
	At     time.Duration
	Key    string
	Worker int           // from 1; 0 if no worker holds the key
	Count  int           // see Kind
	Delay  time.Duration // of Failed: the rate limiter's answer
	// Stays is the time until the key's next event in the workqueue, as far as the graph can see ahead.
	Stays time.Duration
}

// Kind says what happened to a key.
type Kind int

// The kinds of Happening.
const (
	Changed   Kind = iota // a watch event left the API server
	Cached                // the cache stored the object
	Queued                // Count is the key's position
	Merged                // Count is the number of Adds that now share one reconcile
	Dirtied               // the key was added while a worker held it
	Started               // Count is the number of Adds that the reconcile covers
	Succeeded             // Count is the number of failures before
	Failed                // Count is the number of failures in a row
	Requeued              // Done queued a dirty key
	Retried               // the key left the heap; Queued, Merged or Dirtied follows
)

// tell notes a beat of a part that is drawn with a lag.
func (g *Graph) tell(kind Kind, b *beat, lag time.Duration, count int) {
	if g.Notify == nil {
		return
	}
	h := Happening{Kind: kind, At: b.shownAt() + g.now - g.clock(lag), Key: b.object.key, Count: count, Stays: Lag}
	if lag == Lag && g.plan.motion != None {
		// The way back from the overlap is itself what a requeue looks like, so nothing waits for its end.
		if b.trip != nil && b.trip.from != inBoth && b.trip.from != beforeHeap {
			h.At = b.trip.end + Lag
		}
		h.At = max(h.At, b.object.toldAt)
		b.object.toldAt = h.At
		next := g.nextEvent(b)
		if kind == Requeued && b.trip != nil {
			next = max(next, b.trip.end+(b.trip.end-b.trip.start)/2) // a Get follows that trip
		}
		h.Stays = next + Lag - h.At
	}
	if lag == Lag && b.object.is(trace.Processing) {
		h.Worker = b.object.worker + 1
	}
	if kind == Failed {
		h.Delay = time.Duration(b.Wait())
	}
	at := len(g.happened)
	for at > 0 && g.happened[at-1].At > h.At {
		at--
	}
	g.happened = slices.Insert(g.happened, at, h)
}

// nextEvent returns when the workqueue next shows something about the key of the beat that it is applying. It looks
// only as far as every plan has read by then, so the result does not depend on the frame rate.
func (g *Graph) nextEvent(b *beat) time.Duration {
	horizon := b.shownAt() + Lag - maxEarly
	for _, next := range g.plan.toQueue.waiting[1:] {
		if next.shownAt() >= horizon {
			break
		}
		isRetry := next.Op == trace.QueueAdd && next.change == nil
		isPlainDone := next.Op == trace.QueueDone && !next.Pushed()
		isConsequence := isRetry || isPlainDone || next.Op == trace.HeapAdd || next.Op == trace.HeapEarlier
		if next.object == b.object && !isConsequence {
			return next.shownAt()
		}
	}
	return horizon + Lag
}

func (g *Graph) notify() {
	for len(g.happened) > 0 && (g.happened[0].At <= g.now || g.plan.motion == None) {
		h := g.happened[0]
		h.At = min(h.At, g.now)
		g.happened = g.happened[1:]
		g.Notify(h)
	}
}
