package pipeline

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// sets returns the queue above the workers' columns, with a node at the left of the processing set. One gutter
// runs down the right side for Get, and one up the left side for keys that come back.
func (a *arranger) sets(beside *layout.Node) *layout.Node {
	queue := a.part(QueuePart, layout.Insets{Left: a.gutter, Top: a.station.Top, Right: a.gutter, Bottom: a.gap - 1})
	held := layout.Insets{Left: a.pad.Left - 2, Right: a.gutter, Bottom: a.pad.Bottom - 1}
	both := a.part(BothPart, held)
	both.Narrow = a.steps[0].columns.n > 0
	held.Top = a.station.Top
	left := layout.Insets{Left: a.gutter}
	grid := &layout.Node{Cells: [][]*layout.Node{
		{short(a.part(donePart, left)), both},
		{cmp.Or(beside, a.part(outsidePart, left)), a.part(ProcessingPart, held)},
	}}
	queue.Short = beside != nil
	return layout.Column(0, queue, grid)
}

// heap returns the delay heap with what belongs below it, or nil if no step uses it.
func (a *arranger) heap() *layout.Node {
	return padded(layout.Column(0, a.heapAndChannel(), short(a.part(limiterPart, layout.Even(a.station.Left, 0)))), a.heapPad())
}

func (a *arranger) heapPad() layout.Insets {
	return layout.Insets{Left: a.gutter - a.station.Left, Right: a.gap - a.station.Right}
}

func (a *arranger) heapAndChannel() *layout.Node {
	loop := layout.Row(a.gap, a.part(ChannelPart, a.station), a.part(LoopPart, a.pad))
	return layout.Column(0, a.part(HeapPart, a.station), short(loop))
}

// queues returns the arrangements of an open Queue.
func (a *arranger) queues() (all []option) {
	add := func(cost float64, inside func() *layout.Node) {
		all = append(all, option{cost, func() *layout.Node { return a.openBox(QueueBox, inside()) }})
	}
	add(0, func() *layout.Node { return a.sets(a.heap()) })
	switch {
	case !a.samples(HeapPart).used:
	case a.v.narrow(): // the heap gets the whole width
		add(2*incomplete, func() *layout.Node { return layout.Column(a.gap, a.heap(), short(a.sets(nil))) })
	case a.samples(ChannelPart).used && a.v.Plan != All && !a.v.Controls.hasQueueSlots():
		add(closed, a.heapAndSummary)
	}
	return all
}

// heapAndSummary returns the delay heap with only the lane of the queue, for a room that is too low for the sets.
func (a *arranger) heapAndSummary() *layout.Node {
	heap := layout.Column(0, a.part(HeapPart, a.station), short(a.part(ChannelPart, a.station)))
	summary := layout.Column(2, short(a.part(countsPart, a.station)), a.part(LoopPart, a.pad), a.part(limiterPart, a.station))
	if a.v.narrow() {
		return padded(layout.Column(a.gap, heap, short(summary)), a.heapPad())
	}
	summary.Narrow = true
	widths := &a.samples(limiterPart).widths
	widths.Want = min(widths.Want, a.v.W/4)
	return padded(layout.Row(a.gap, heap, summary), a.heapPad())
}

// largeHeaps returns the arrangements of a Queue that gives most of its room to the delay heap.
func (a *arranger) largeHeaps() (all []option) {
	for _, queue := range a.queues() {
		all = append(all, option{queue.cost, func() *layout.Node {
			return layout.Column(a.gap, queue.build(), short(a.part(WorkersPart, a.pad)))
		}})
		if !a.v.Controls.hasQueueSlots() && a.v.low() {
			all = append(all, option{queue.cost + 2*incomplete, queue.build})
		}
	}
	if a.v.Controls.hasQueueSlots() { // the workers have buttons
		return append(all, option{closed, func() *layout.Node {
			return layout.Column(a.gap, a.openBox(QueueBox, a.heapAndSummary()), short(a.part(WorkersPart, a.pad)))
		}})
	}
	cost := 0.0
	if a.steps[0].inChapter(func(step Step) bool { return step.State.Walked(trace.QueueGet) }) {
		cost = closed
	}
	return append([]option{{cost, func() *layout.Node { return a.openBox(QueueBox, a.heapAndSummary()) }}}, all...)
}
