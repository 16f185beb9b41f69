package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// maxSorted limits the delayed keys that are sorted for one diagram. It exceeds the number of dots in a lane.
const maxSorted = 1000

// dueOrder is the delayed keys by ready time. Of a heap above maxSorted it sorts a sample, which is enough for
// dots that each stand for several keys.
type dueOrder struct {
	s      *state.State
	sorted []state.Wait
	stride int                // keys for each entry of sorted
	found  map[int]state.Wait // by exact position
}

func dueOrderOf(s *state.State) *dueOrder {
	if len(s.Heap) <= maxSorted {
		return &dueOrder{s: s, sorted: s.Sorted(), stride: 1}
	}
	o := &dueOrder{s: s, stride: len(s.Heap)/maxSorted + 1, found: map[int]state.Wait{}}
	for i := 0; i < len(s.Heap); i += o.stride {
		o.sorted = append(o.sorted, s.Heap[i])
	}
	listsort.Stable(o.sorted, compareDue)
	return o
}

func compareDue(a, b state.Wait) int {
	return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Order, b.Order))
}

// find returns the position of a key, or -1. From then on, that position is exact.
func (o *dueOrder) find(key trace.ID) (position int) {
	w, isDelayed := o.s.Waiting(key)
	if !isDelayed {
		return -1
	}
	if o.stride == 1 {
		return slices.Index(o.sorted, w)
	}
	for _, other := range o.s.Heap {
		if compareDue(other, w) < 0 {
			position++
		}
	}
	o.found[position] = w
	return position
}

// isExact reports whether at returns the very entry of a position.
func (o *dueOrder) isExact(position int) bool {
	_, isFound := o.found[position]
	return o.stride == 1 || isFound
}

// at returns the entry at a position, or the one that the sample has for it.
func (o *dueOrder) at(position int) state.Wait {
	if w, isFound := o.found[position]; isFound {
		return w
	}
	return o.sorted[position/o.stride]
}
