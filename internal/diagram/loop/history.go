package loop

import "github.com/informerscope/informerscope/core/trace"

// lookback is how many events of a recording are searched for facts that no state holds. A simulation
// is searched from its start.
const lookback = 8192

// history holds the facts that state.System does not keep.
type history struct {
	first      uint64 // the oldest event that was searched
	next       uint64 // the first that was not
	simulated  bool
	stopped    bool // the simulated manager has stopped, and no informer has started since
	components []componentHistory
	diffs      map[int64]change       // by resourceVersion
	actions    map[uint64]trace.Event // a reconcile's queue.get to its latest read or write
}

// change is a diff and the resourceVersion that it starts from.
type change struct{ id, before int64 }

type componentHistory struct {
	lag     int64
	paused  bool
	pending []trace.Event // watch events that have not been delivered
	looping bool

	hasChannel  bool // a controller watches a source.Channel
	terminating bool // its manager has received SIGTERM

	lastRead trace.Event // by a controller's workers
}

func readHistory(m Moment) history {
	rec := m.System.Recorder()
	h := history{first: rec.Oldest(), simulated: rec.HasPart("world"), components: make([]componentHistory, len(rec.Components())),
		diffs: map[int64]change{}, actions: map[uint64]trace.Event{}}
	if !h.simulated {
		h.first = max(h.first, m.To-min(m.To, lookback))
	}
	h.next = h.first
	h.advance(rec, m.To)
	return h
}

// advance adds the events up to last.
func (h *history) advance(rec *trace.Recorder, last uint64) {
	for ; h.next <= last; h.next++ {
		seq := h.next
		e := rec.Event(seq)
		c := &h.components[rec.ComponentOf(e.Part)]
		if h.stopped && rec.Parts()[e.Part].Kind == "reflector" {
			h.stopped = false
		}
		if isRead(rec, &e) {
			h.components[rec.ComponentOf(scopeOf(rec, seq).Part)].lastRead = e
		}
		switch e.Op {
		case trace.Restart:
			h.stopped = h.simulated
		case trace.ObjectDiff:
			h.diffs[trace.Number(rec.Object(e.Val).RV)] = change{e.A, e.B}
		case trace.ReflEvent:
			for len(c.pending) > 0 && c.pending[0].A <= e.RV() {
				c.pending = c.pending[1:]
			}
		case trace.QueueGet:
			c.looping = false
		case trace.QueueDone:
			delete(h.actions, rec.CauseOf(seq))
		case trace.CacheGet, trace.CacheList, trace.CacheWait, trace.WriteSend:
			h.actions[rec.CauseOf(seq)] = e
		case trace.Annotation:
			if c.annotate(rec.Text(e.Val), e); uncached(rec, &e) || isThrottled(rec, &e) {
				h.actions[rec.CauseOf(seq)] = e
			}
		}
	}
}

// annotate applies one of the simulator's annotations.
func (c *componentHistory) annotate(what string, e trace.Event) {
	switch what {
	case "pending":
		c.pending = append(c.pending, e)
	case "lag":
		c.lag = e.A
	case "paused", "resumed":
		c.paused = what == "paused"
	case "loop":
		c.looping = true
	case "source.Channel":
		c.hasChannel = true
	case "terminate":
		c.terminating = true
	}
}

func isRead(rec *trace.Recorder, e *trace.Event) bool {
	return e.Op == trace.CacheGet || e.Op == trace.CacheList || e.Op == trace.CacheWait || uncached(rec, e)
}

// isThrottled reports whether e is the simulator's record of a wait in the client's rate limiter.
func isThrottled(rec *trace.Recorder, e *trace.Event) bool {
	return e.Op == trace.Annotation && rec.Text(e.Val) == "throttled"
}
