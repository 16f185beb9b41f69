package state

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/core/trace"
)

// Priorities reports whether the work queue is the one with priorities.
func (s *State) Priorities() bool { return s.rec.HasPart(trace.PriorityKind) }

// ahead reports whether the entry of a goes before that of b: the higher priority, and among
// equals the older turn.
func (s *State) ahead(a, b *Key) bool {
	if a.Priority != b.Priority {
		return a.Priority > b.Priority
	}
	return a.turn < b.turn
}

// enter puts a key into the line, behind all that go before it: where all are equal, at the back.
func (s *State) enter(k *Key) {
	behind := func(i int) bool {
		other := s.Look(s.Queue[i])
		return other != nil && s.ahead(k, other)
	}
	at := len(s.Queue)
	if at > 0 && behind(at-1) {
		at = sort.Search(at, behind)
	}
	s.Queue = slices.Insert(s.Queue, at, k.ID)
}

// leave takes the first place of a key out of the line.
func (s *State) leave(id trace.ID) {
	switch at := s.queuePosition(id); {
	case at == 0, at < 0 && len(s.Queue) > 0 && !s.Walked(trace.Gap): // a gap may have lost the Add
		s.Queue = s.Queue[1:]
	case at > 0:
		s.Queue = removeAt(s.Queue, at)
	}
}

// queuePosition returns the first position of a key in the queue, or -1.
func (s *State) queuePosition(id trace.ID) int {
	// A priority queue is sorted and has no duplicates.
	if k := s.Look(id); k != nil && len(s.Queue) > maxScanned && s.Queue[0] != id && s.Priorities() {
		at := sort.Search(len(s.Queue), func(i int) bool {
			other := s.Look(s.Queue[i])
			return other == nil || !s.ahead(other, k)
		})
		if at < len(s.Queue) && s.Queue[at] == id {
			return at
		}
	}
	return slices.Index(s.Queue, id)
}

// raise gives the entry of a key a higher priority and the last turn of its class.
func (s *State) raise(k *Key, e *trace.Event) {
	queued := e.After&trace.Queued != 0
	if queued {
		s.leave(e.Key) // found by its old priority
	}
	k.Priority, k.turn = e.Priority(), e.Seq
	if queued {
		s.enter(k)
	}
}
