package walk

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/listsort"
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
	for i, e := range events {
		if e.Op == trace.Step && before.Text(e.Val) == "controller store" {
			groupWrites(before, events[i+1:])
		}
	}
	return events
}

func isWrite(e trace.Event) bool { return e.Op == trace.StorePut || e.Op == trace.StoreDel }

// groupWrites sorts the changes of the store with which some events start, if they write a key several times.
// client-go applies only the last write, so all the key's events move there, and those that undo each other
// stay together.
func groupWrites(s *state.State, events []trace.Event) {
	entryOf := func(e trace.Event) uint64 { return uint64(e.Key)<<32 | uint64(e.Val) }
	lastWrite := map[trace.ID]int{}
	net := map[uint64]int{} // by key and index entry: 1 if the key joins it, and -1 if it leaves
	isOverwritten, end := false, 0
	for ; end < len(events); end++ {
		e := events[end]
		if isWrite(e) {
			_, isRepeat := lastWrite[e.Key]
			isOverwritten = isOverwritten || isRepeat
			lastWrite[e.Key] = end
		} else if e.Op == trace.IndexAdd {
			net[entryOf(e)]++
		} else if e.Op == trace.IndexDel {
			net[entryOf(e)]--
		} else {
			break
		}
	}
	if !isOverwritten {
		return
	}
	// An object is stored before its entries change, and deleted after that.
	rank := func(e trace.Event) int {
		write := -2
		if events[lastWrite[e.Key]].Op == trace.StoreDel {
			write = math.MaxInt16
		}
		switch {
		case isWrite(e):
			return write
		case net[entryOf(e)] == 0:
			return write - 1
		}
		return 3*indexNumber(s, e.Val) + net[entryOf(e)]
	}
	sorted := slices.Clone(events[:end])
	listsort.Stable(sorted, func(a, b trace.Event) int {
		return cmp.Or(lastWrite[a.Key]-lastWrite[b.Key], rank(a)-rank(b))
	})
	for i, e := range sorted {
		e.Seq, e.Flag = events[i].Seq, events[i].Flag
		events[i] = e
	}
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
