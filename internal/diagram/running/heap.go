package running

import (
	"container/heap"
	"slices"
	"sort"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// delay is an entry of the delay heap.
type delay struct {
	key        *object
	since, due time.Duration
	carrier    *trip // the last trip that took its token to or from its slot
	index      int

	from, to int // the indexes before and after its last move
	movedAt  time.Duration
}

// delayHeap is ordered by container/heap, as client-go's is.
type delayHeap []*delay

// maxHeapDepth is the number of levels that can be drawn.
const maxHeapDepth = 5

func (h *delayHeap) apply(b *beat) {
	d := b.object.delay
	switch {
	case b.Op == trace.HeapAdd:
		d = &delay{key: b.object, since: time.Duration(b.At), due: time.Duration(b.Due())}
		heap.Push(h, d)
		d.from = d.index
		d.to = d.index
	case d == nil:
	case b.Op == trace.HeapEarlier:
		d.since = time.Duration(b.At)
		d.due = time.Duration(b.Due())
		heap.Fix(h, d.index)
	default:
		heap.Remove(h, d.index)
	}
	h.noteMoves(b.at)
}

// applySorted is apply for a priority queue, which keeps its waiting keys in the order of their ready times.
func (h *delayHeap) applySorted(b *beat) {
	d, first := b.object.delay, len(*h)
	if d != nil {
		first = d.index
		*h = slices.Delete(*h, first, first+1)
		b.object.delay = nil
	}
	if b.Op == trace.HeapAdd || b.Op == trace.HeapEarlier && d != nil {
		due := time.Duration(b.Due())
		at := sort.Search(len(*h), func(i int) bool { return (*h)[i].due > due })
		b.object.delay = &delay{key: b.object, since: time.Duration(b.At), due: due, from: at, to: at}
		*h = slices.Insert(*h, at, b.object.delay)
		first = min(first, at)
	}
	for i := first; i < len(*h); i++ {
		(*h)[i].index = i
	}
	h.noteMoves(b.at)
}

// isTied reports whether an entry of a sorted heap is due at the same time as another.
func (h delayHeap) isTied(d *delay) bool {
	ties := func(i int) bool { return i >= 0 && i < len(h) && h[i].due == d.due }
	return d != nil && (ties(d.index-1) || ties(d.index+1))
}

func (h delayHeap) noteMoves(at time.Duration) {
	for _, d := range h[:min(len(h), 1<<maxHeapDepth)] {
		if d.index != d.to {
			d.from = d.to
			d.to = d.index
			d.movedAt = at
		}
	}
}

func (h delayHeap) Len() int           { return len(h) }
func (h delayHeap) Less(i, j int) bool { return h[i].due < h[j].due }

func (h delayHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index = i
	h[j].index = j
}

func (h *delayHeap) Push(entry any) {
	d := entry.(*delay)
	d.index = len(*h)
	d.key.delay = d
	*h = append(*h, d)
}

func (h *delayHeap) Pop() any {
	d := (*h)[len(*h)-1]
	d.key.delay = nil
	*h = slices.Delete(*h, d.index, d.index+1)
	return d
}
