package pipeline

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
)

// heapOrders are the arrays that container/heap goes through in one call. Pop swaps before its entry leaves.
// Push and Fix swap after theirs has arrived, so the first array of after is the one before any swap.
type heapOrders struct{ before, after [][]state.Wait }

// heapSwaps returns the swaps of a beat, if the diagram is about them.
func (t *planner) heapSwaps(b beat) (orders heapOrders) {
	if t.last.v.Plan != Tree || len(b.hops) > 1 || t.isSample {
		return orders
	}
	events := t.events[b.first:b.end]
	steps := heapSteps(t.s, events)
	if len(steps) != 1 || steps[0].swaps == nil {
		return orders
	}
	step, array := steps[0], slices.Clone(t.s.Heap)
	list := &orders.before
	if step.op != trace.HeapDue {
		e := events[slices.IndexFunc(events, func(e trace.Event) bool { return e.Op == step.op })]
		if step.op == trace.HeapAdd {
			array = append(array, state.Wait{})
		}
		array[step.at] = state.Wait{Key: e.Key, Due: e.Due(), Since: e.At, Order: e.Order()}
		list = &orders.after
		orders.after = append(orders.after, slices.Clone(array))
	}
	for _, swap := range step.swaps {
		array[swap[0]], array[swap[1]] = array[swap[1]], array[swap[0]]
		*list = append(*list, slices.Clone(array))
	}
	return orders
}

// drawHeap paints the current state with another array.
func (t *planner) drawHeap(array []state.Wait, now int64) *Diagram {
	s := t.s.Clone()
	s.Heap = array
	return t.draw(s, now)
}

// swap shows some arrays, one after another.
func (t *planner) swap(arrays [][]state.Wait, now int64) {
	for _, array := range arrays {
		next := t.drawHeap(array, now)
		end := t.End + diagram.SettleMs
		t.settle(next, nil, end)
		t.show(next, end)
		t.End = end + 2*diagram.StopMs
	}
}
