package running

import (
	"math"
	"slices"
	"time"
)

// write is a request on its way from a worker to the API server, where it waits for its response.
type write struct {
	serial int
	seq    uint64
	object *object
	holder *object // the token of the key whose reconcile sends it
	label  string

	leaves, arrives time.Duration
	room            time.Duration // to the nearest write before or behind it
	answered        time.Duration
	echoed          time.Duration // when it leaves again as a watch event
	ends            time.Duration
	verdict         Verdict
	status          int // HTTP
}

const (
	never     = time.Duration(math.MaxInt64)
	maxWrites = 256 // that are remembered while they have no response
)

func (g *Graph) planWrite(c *Cue, o *object) {
	r := g.recorded
	g.plan.serial++
	w := &write{
		serial: g.plan.serial, seq: c.Seq, object: o, holder: g.heldOf(g.meet(r.Key(c.Holder))),
		leaves: c.Shown, arrives: c.Shown, room: aloneRoom, answered: never, echoed: never, ends: never,
	}
	if g.plan.motion != None {
		w.arrives += c.Scaled(WriteTime)
	}
	if n := len(r.writes); n > 0 && c.Scale > 0 {
		ahead := r.writes[n-1]
		w.room = w.leaves - ahead.leaves
		if w.room < minTrip || ahead.object == o && w.room < repeatGap {
			g.sampled(c.Shown)
			return
		}
		ahead.room = min(ahead.room, w.room)
	}
	w.label = c.Label()
	r.writes = append(r.writes[max(0, len(r.writes)-maxWrites):], w)
}

func (r *recorded) writeOf(seq uint64) *write {
	for _, w := range slices.Backward(r.writes) {
		if w.seq == seq {
			return w
		}
	}
	return nil
}

func (g *Graph) planResponse(c *Cue) {
	if w := g.recorded.writeOf(c.Write); w != nil {
		w.verdict, w.status = c.Verdict, int(c.A)
		w.answered = max(w.arrives, c.Shown)
		w.ends = w.answered + NoteTime
		g.movesUntil(w.ends)
	}
}

// echo notes that the watch event of a write leaves the API server.
func (g *Graph) echo(seq uint64, at time.Duration) {
	if w := g.recorded.writeOf(seq); w != nil {
		w.echoed = min(w.echoed, max(at, w.arrives))
	}
}

// hasJustArrived reports whether the token of a write of an object has reached the API server just before a time.
func (r *recorded) hasJustArrived(o *object, at time.Duration) bool {
	return slices.ContainsFunc(r.writes, func(w *write) bool { return w.object == o && w.arrives <= at && at < w.arrives+repeatGap })
}

// endWrites drops the writes whose responses may be missing.
func (g *Graph) endWrites(at time.Duration) {
	for _, w := range g.recorded.writes {
		w.ends = min(w.ends, at)
	}
}
