package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Cue is an event of a recording, with its playing time.
type Cue struct {
	trace.Event
	// Shown is when the workqueue reaches the event. It never decreases. An informer reaches it a little earlier, so
	// that a token has the time to travel from there.
	Shown time.Duration
	Scale float64 // multiplies the lengths of its trips

	Origin   Origin
	Informer trace.ComponentID // of an informer's event, or of an Add from a handler
	IsQuiet  bool              // it has no token of its own, like an object of a list
	Reloads  bool              // events are missing or restated, so the graph must read the state again

	Identity   Identity      // of Event.Key
	Holder     trace.ID      // of a write: the key whose reconcile sends it
	Write      uint64        // the WriteSend that a response or a watch event belongs to
	Text       string        // an index entry
	Label      func() string // of a write; it is called only if the write gets a token
	Verdict    Verdict
	IsProbable bool // the link from a watch event to its Write
	// OvertakesWrite says that a watch event's token would have to leave before that of its write has arrived.
	OvertakesWrite bool
}

// Origin says what added a key.
type Origin int

// The origins.
const (
	FromElsewhere Origin = iota
	FromHandler
	FromWorker // the key's own reconcile
	FromDelay
)

// Verdict says why a token goes no further. It is the end of the name of a message.
type Verdict string

// The verdicts of a handler and of the API server.
const (
	Filtered   Verdict = "filtered"
	NoKey      Verdict = "no-key"
	Unchanged  Verdict = "unchanged"
	Rejected   Verdict = "rejected"
	Unanswered Verdict = "unanswered"
)

// The lengths of the trips of a recording, at a Cue.Scale of 1.
const (
	WatchTime  = 1800 * time.Millisecond // from the API server to the gate
	AddTime    = 650 * time.Millisecond  // the end of that, from the handler
	WriteTime  = 1000 * time.Millisecond
	EnterTime  = enterTime
	GetTime    = hopTime
	ReturnTime = returnTime
	HeapTime   = heapTime
	// NoteTime is how long a verdict or a result stays.
	NoteTime = 1200 * time.Millisecond
)

// Scaled returns the length of one of the cue's trips.
func (c *Cue) Scaled(d time.Duration) time.Duration { return time.Duration(float64(d) * c.Scale) }

// Cue plans an event. Call it in the order of the events, and at least WatchTime before the cue is shown.
func (g *Graph) Cue(c *Cue) {
	b := beat{Event: c.Event, at: c.Shown, text: c.Text, informer: c.Informer, facts: c.Identity.Facts}
	if c.Identity.Name != "" {
		b.object = g.meet(c.Identity)
		b.object.used = c.Shown // at a low speed, that is minutes away
	}
	g.movesUntil(c.Shown + NoteTime)
	switch group := c.Op.Group(); {
	case c.Reloads:
		b.Op = trace.Snapshot
		g.plan.toCache.push(b)
		g.plan.toQueue.push(b)
		g.endWrites(c.Shown)
	case c.Op == trace.WriteSend:
		g.planWrite(c, b.object)
	case c.Op == trace.WriteDone:
		g.planResponse(c)
	case b.object != nil && (group == trace.GroupQueue || group == trace.GroupHeap):
		g.planQueueCue(c, b)
	case c.Op == trace.NoteTake:
		g.planVerdict(c, b.object)
	case c.Op == trace.FIFOReplace, group == trace.GroupStore, group == trace.GroupIndex:
		g.planChange(c, b)
	}
}
