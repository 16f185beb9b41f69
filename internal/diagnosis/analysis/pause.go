package analysis

import (
	"cmp"
	"iter"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

// pauseEdge is the start or the end of a pause. A controller's edges alternate, beginning with a start.
type pauseEdge struct {
	seq   Seq
	total int64 // the time that the queue was paused before it, in ns
}

func (c *Controller) isPaused() bool { return len(c.pauses)%2 == 1 }

// pause reads a call of Pause or Resume.
func (a *Analysis) pause(e *trace.Event) {
	id := a.controller(a.Rec.ComponentOf(e.Part))
	a.Controllers[id].addRunning(0, e.At)
	a.setPaused(id, e.Op == trace.QueuePause, a.seq)
}

func (a *Analysis) setPaused(id ControllerID, paused bool, at Seq) {
	if c := &a.Controllers[id]; c.isPaused() != paused {
		c.pauses = append(c.pauses, pauseEdge{at, a.pausedUpTo(id, at)})
	}
}

// pauseEdges returns a controller's edges up to an event.
func (a *Analysis) pauseEdges(id ControllerID, at Seq) []pauseEdge {
	all := a.Controllers[id].pauses
	return all[:sort.Search(len(all), func(i int) bool { return all[i].seq > at })]
}

// Pauses yields the first and the last event of each pause of a controller's queue. The last is 0 if the pause goes on.
func (a *Analysis) Pauses(id ControllerID) iter.Seq2[Seq, Seq] {
	return func(yield func(from, to Seq) bool) {
		edges := a.Controllers[id].pauses
		for i := 0; i < len(edges); i += 2 {
			var to Seq
			if i+1 < len(edges) {
				to = edges[i+1].seq
			}
			if !yield(edges[i].seq, to) {
				return
			}
		}
	}
}

// PausedAt reports whether a controller's queue is paused just after an event.
func (a *Analysis) PausedAt(id ControllerID, at Seq) bool { return len(a.pauseEdges(id, at))%2 == 1 }

// PausedTime returns how long a controller's queue was paused between two events, in ns. To is 0 for the end of the trace.
func (a *Analysis) PausedTime(id ControllerID, from, to Seq) int64 {
	return max(0, a.pausedUpTo(id, cmp.Or(to, Latest))-a.pausedUpTo(id, from))
}

func (a *Analysis) pausedUpTo(id ControllerID, at Seq) int64 {
	edges := a.pauseEdges(id, at)
	if len(edges) == 0 {
		return 0
	}
	last := edges[len(edges)-1]
	if len(edges)%2 == 0 {
		return last.total
	}
	now := a.end
	if at <= a.seq {
		now = a.At(at)
	}
	return last.total + now - a.At(last.seq)
}
