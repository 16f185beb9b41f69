package walk

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// InSourceOrder returns a step's events in the order of client-go's lines, and numbered in that order. Within
// one action, the simulator makes a few independent changes in another order.
func InSourceOrder(before *state.State, events []trace.Event) []trace.Event {
	events = slices.Clone(events)
	for i := range events {
		for ; i > 0 && runsLater(before, &events[i-1], &events[i]); i-- {
			a, b := &events[i-1], &events[i]
			*a, *b = *b, *a
			a.Seq, b.Seq = b.Seq, a.Seq
			a.Flag, b.Flag = b.Flag, a.Flag
		}
	}
	return events
}

// runsLater reports whether client-go brings about an event after the one that follows it.
func runsLater(s *state.State, e, next *trace.Event) bool {
	if e.Op == trace.ReflRV {
		return next.Op.Group() == trace.GroupFIFO
	}
	indexesSameKey := next.Op.Group() == trace.GroupIndex && next.Key == e.Key
	if e.Op == trace.IndexDel && indexesSameKey {
		return indexNumber(s, e.Val) > indexNumber(s, next.Val)
	}
	return e.Op == trace.StoreDel && indexesSameKey
}

// indexNumber returns the position of an entry's index. An index that the state lacks comes last.
func indexNumber(s *state.State, entry trace.ID) (n int) {
	name, _, _ := strings.Cut(s.Text(entry), "=")
	for n < len(s.Indexers) && s.Indexers[n].Name != name {
		n++
	}
	return n
}
