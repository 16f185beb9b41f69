package closeup

import (
	"container/heap"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

var heapOps = []trace.Op{trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored, trace.HeapDue}

// siftKind says what a siftMove is. It is also the end of its message's key.
type siftKind string

const (
	siftSwap     siftKind = "swap"  // a child is due before its parent
	siftStay     siftKind = "stay"  // it is not
	siftChildren siftKind = "child" // two children are compared
	siftLast     siftKind = "last"  // the entry to remove changes places with the last, without a comparison
)

// siftMove is a comparison of two entries, a swap, or both.
type siftMove struct {
	kind siftKind
	i, j int
	a, b state.Wait // the entries at i and j before the move
}

func (m siftMove) swaps() bool { return m.kind == siftSwap || m.kind == siftLast }

// heapCall is a call of container/heap. It implements heap.Interface to record what that package does.
type heapCall struct {
	event trace.Event
	name  string       // the end of its message's key
	index int          // of the event's key in start
	start []state.Wait // the array before the first move
	moves []siftMove

	array []state.Wait
}

// replayHeapCall runs the call behind an event on a copy of the array before it. It returns nil if the array lacks
// the event's key.
func replayHeapCall(before []state.Wait, e trace.Event) *heapCall {
	c := &heapCall{event: e, start: slices.Clone(before), array: slices.Clone(before)}
	c.index = slices.IndexFunc(before, func(w state.Wait) bool { return w.Key == e.Key })
	entry := state.Wait{Key: e.Key, Due: e.Due(), Since: e.At, Order: e.Order()}
	switch {
	case e.Op == trace.HeapAdd:
		c.name, c.index = "push", len(before)
		c.start = append(c.start, entry)
		heap.Push(c, entry)
	case c.index < 0:
		return nil
	case e.Op == trace.HeapEarlier:
		c.name = "fix"
		c.start[c.index], c.array[c.index] = entry, entry
		heap.Fix(c, c.index)
	case e.Op == trace.HeapIgnored:
		c.name = "ignored"
	case c.index == 0:
		c.name = "pop"
		heap.Pop(c)
	default: // of equal ready times, the simulator takes the oldest, which need not be the root
		c.name = "tie"
		heap.Remove(c, c.index)
	}
	return c
}

// after returns the array after n moves. It still has an entry that the call removes.
func (c *heapCall) after(n int) []state.Wait {
	array := slices.Clone(c.start)
	for _, m := range c.moves[:n] {
		if m.swaps() {
			array[m.i], array[m.j] = m.b, m.a
		}
	}
	return array
}

func parentOf(i int) int { return (i - 1) / 2 }

func (c *heapCall) Len() int { return len(c.array) }

func (c *heapCall) Less(i, j int) bool {
	move := siftMove{siftStay, i, j, c.array[i], c.array[j]}
	if j != parentOf(i) {
		move.kind = siftChildren
	}
	c.moves = append(c.moves, move)
	return move.a.Due < move.b.Due
}

func (c *heapCall) Swap(i, j int) {
	if n := len(c.moves); n > 0 {
		c.moves[n-1].kind = siftSwap
	} else if i != j {
		c.moves = append(c.moves, siftMove{siftLast, i, j, c.array[i], c.array[j]})
	}
	c.array[i], c.array[j] = c.array[j], c.array[i]
}

func (c *heapCall) Push(entry any) { c.array = append(c.array, entry.(state.Wait)) }

func (c *heapCall) Pop() any {
	c.array = c.array[:len(c.array)-1]
	return nil
}
