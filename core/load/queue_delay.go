package load

import (
	"container/heap"
	"time"
)

// delayHeap holds the delayed keys of client-go's queue. Like client-go, it uses container/heap and compares only
// times, so keys that are due together leave in the same order. machine.Delay would keep their order of arrival.
type delayHeap struct {
	entries []*delayed
	byKey   []delayed
}

type delayed struct {
	key   int
	due   time.Duration // 0 if the key is not in the heap
	index int
}

// add delays a key. If it is delayed already, the earlier time wins.
func (h *delayHeap) add(key int, due time.Duration) {
	entry := &h.byKey[key]
	switch {
	case entry.due == 0:
		*entry = delayed{key: key, due: due, index: h.Len()}
		heap.Push(h, entry)
	case due < entry.due:
		entry.due = due
		heap.Fix(h, entry.index)
	}
}

// take removes the key that is due first.
func (h *delayHeap) take() (key int) {
	entry := heap.Pop(h).(*delayed)
	entry.due = 0
	return entry.key
}

func (h *delayHeap) Len() int           { return len(h.entries) }
func (h *delayHeap) Less(i, j int) bool { return h.entries[i].due < h.entries[j].due }
func (h *delayHeap) Push(entry any)     { h.entries = append(h.entries, entry.(*delayed)) }

func (h *delayHeap) Swap(i, j int) {
	h.entries[i], h.entries[j] = h.entries[j], h.entries[i]
	h.entries[i].index = i
	h.entries[j].index = j
}

func (h *delayHeap) Pop() any {
	last := h.entries[h.Len()-1]
	h.entries = h.entries[:h.Len()-1]
	return last
}
