package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Happening is an event at the time when the graph shows it.
type Happening struct {
	Kind   Kind
	At     time.Duration
	Key    string
	Worker int           // from 1; 0 if no worker holds the key
	Count  int           // see Kind
	Delay  time.Duration // of Failed: the rate limiter's answer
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
	h := Happening{Kind: kind, At: b.at + g.now - g.clock(lag), Key: b.object.key, Count: count}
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

func (g *Graph) notify() {
	happened := g.happened
	g.happened = nil
	for _, h := range happened {
		g.Notify(h)
	}
}
