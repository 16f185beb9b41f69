package pipeline

import (
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/wasm/draw"
)

// heapStep is what one call did to the array of the delay heap, in the moves of
// container/heap: Push, Fix or Pop, and the swaps that put everything into its place again.
type heapStep struct {
	op    trace.Op // HeapAdd, HeapEarlier, HeapIgnored or HeapDue
	key   trace.ID
	at    int        // where the entry was, or entered
	swaps [][2]int   // indices
	order []trace.ID // keys of the array before the swaps
}

// heapSteps are those of the step that is shown, oldest first.
func heapSteps(before *state.State, events []trace.Event) (steps []heapStep) {
	var s *state.State
	for _, e := range events {
		switch e.Op {
		case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored, trace.HeapDue:
		default:
			continue
		}
		if s == nil {
			s = before.Apart() // it meets no key but those of the heap
		}
		h := heapStep{op: e.Op, key: e.Key, swaps: s.Swaps(e), at: -1}
		for i, w := range s.Heap {
			h.order = append(h.order, w.Key)
			if w.Key == e.Key {
				h.at = i
			}
		}
		if e.Op == trace.HeapAdd {
			h.at = len(h.order)
			h.order = append(h.order, e.Key)
		}
		s.Apply(e)
		if h.at >= 0 {
			steps = append(steps, h)
		}
	}
	return steps
}

// lastHeapStep is the one that the picture tells of; ok is false when the step shown did
// nothing to the heap.
func (d *description) lastHeapStep() (h heapStep, ok bool) {
	steps := heapSteps(d.Prev, d.events)
	if len(steps) == 0 {
		return h, false
	}
	return steps[len(steps)-1], true
}

// heapTale says in three lines what happened to the array.
func (d *description) heapTale() (key string, args []string) {
	next, t := "", ""
	if len(d.s.Heap) > 0 {
		next, t = d.name(d.s.Heap[0].Key), draw.Exact(d.s.Heap[0].Due)
	}
	h, ok := d.lastHeapStep()
	if !ok {
		if next == "" {
			return "stage.tree.empty", nil
		}
		return "stage.tree.rest", []string{"next", next, "t", t}
	}
	key = map[trace.Op]string{trace.HeapAdd: "stage.tree.push", trace.HeapEarlier: "stage.tree.fix", trace.HeapIgnored: "stage.tree.ignored", trace.HeapDue: "stage.tree.pop"}[h.op]
	timer := d.say("stage.tree.timer", "next", next, "t", t)
	if next == "" {
		timer = d.say("stage.tree.timer.none")
	}
	return key, []string{"key", d.name(h.key), "i", draw.Int(int64(h.at)), "swaps", d.swapList(h), "timer", timer}
}

// swapList prints the swaps of a step: "swap 3 ↔ 1, 1 ↔ 0", or why there is none.
func (d *description) swapList(h heapStep) string {
	if len(h.swaps) == 0 {
		switch {
		case h.op == trace.HeapDue:
			return d.say("stage.tree.last")
		case h.at == 0:
			return d.say("stage.tree.alone")
		}
		return d.say("stage.tree.stays", "parent", d.name(h.order[(h.at-1)/2]))
	}
	var list []string
	for _, s := range h.swaps {
		list = append(list, draw.Int(int64(s[0]))+" ↔ "+draw.Int(int64(s[1])))
	}
	return d.say("stage.tree.swaps", "list", strings.Join(list, d.say("join.list")))
}
