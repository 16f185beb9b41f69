package pipeline

import (
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// spec returns what the workqueue makes room for in all steps.
func (a *arranger) spec() workqueue.Spec {
	spec := a.steps[len(a.steps)-1].spec
	for _, d := range a.steps {
		spec.BothW, spec.Approach = max(spec.BothW, d.spec.BothW), max(spec.Approach, d.spec.Approach)
	}
	return spec
}

// sets returns the dirty set, the processing set and the delay heap, with the margins of package workqueue.
func (a *arranger) sets() *layout.Node {
	spec := a.spec()
	a.samples(ProcessingPart).spec = spec
	held := padded(a.part(ProcessingPart, spec.RowsPad()), layout.Insets{Left: spec.Leg()})
	lane := spec.LanePad()
	lane.Top = a.station.Top // it lies on the main track
	column := layout.Column(spec.Gap(), short(a.part(QueuePart, lane)), held, a.heap())
	column.Pad.Left = spec.Entry()
	if a.steps[0].hasDownwardTrack() { // the junction lies on it
		column.Pad.Left += (a.aisle - spec.Gutter()) / 2
	}
	return column
}

// withWorkers puts the Reconcile box at the right of the sets.
func (a *arranger) withWorkers(sets *layout.Node) *layout.Node {
	pad := layout.Even(a.pad.Left, 1)
	if lacksWidth := a.v.narrow() || !a.v.roomy() && a.v.Controls.Worker.Len() > 0; lacksWidth {
		pad = layout.Even(3, 1)
	}
	workers := a.part(WorkersPart, pad)
	if workers != nil {
		workers.Narrow = true
	}
	return layout.Row(a.gap, sets, workers)
}

// alignWorkers gives the Reconcile box of a placed layout the height of the processing set.
func alignWorkers(root *layout.Node) {
	if workers, held := root.Find(WorkersPart), root.Find(ProcessingPart); workers != nil {
		const taller = 3 // px; its title is larger than that of the set
		workers.Rect.Y, workers.Rect.H = held.Rect.Y-taller, held.Rect.H+taller
	}
}

// heap returns the delay heap with what belongs below it, or nil if no step uses it.
func (a *arranger) heap() *layout.Node {
	return layout.Column(0, a.heapAndChannel(), short(a.part(limiterPart, layout.Even(a.station.Left, 0))))
}

func (a *arranger) heapPad() layout.Insets {
	return layout.Insets{Left: a.gutter, Top: 2, Right: a.gap}
}

func (a *arranger) heapBox() *layout.Node {
	pad := layout.Even(a.station.Left+2, a.station.Top)
	pad.Top -= 2
	return a.part(HeapPart, pad)
}

func (a *arranger) heapAndChannel() *layout.Node {
	loop := layout.Row(a.gap, a.part(ChannelPart, a.station), a.part(LoopPart, a.pad))
	return layout.Column(0, a.heapBox(), short(loop))
}

// queues returns the arrangements of an open Workqueue.
func (a *arranger) queues() []option {
	all := []option{{0, func() *layout.Node { return a.withWorkers(a.openBox(QueueBox, a.sets())) }}}
	hasChannel := a.samples(HeapPart).used && a.samples(ChannelPart).used
	if hasChannel && a.v.Plan != All && !a.v.narrow() && !a.v.Controls.hasQueueSlots() {
		all = append(all, option{closed, a.summaryBox})
	}
	return all
}

func (a *arranger) summaryBox() *layout.Node { return a.openBox(QueueBox, a.heapAndSummary()) }

// heapAndSummary returns the delay heap with only the lane of the queue, for a room that is too low for the sets.
func (a *arranger) heapAndSummary() *layout.Node {
	heap := layout.Column(0, a.heapBox(), short(a.part(ChannelPart, a.station)))
	behindGate := a.station
	behindGate.Top = a.heapBox().Pad.Top
	behindGate.Left += a.token + 2*diagram.GateGap
	summary := layout.Column(2, short(a.part(countsPart, behindGate)), a.part(LoopPart, a.pad), a.part(limiterPart, a.station))
	if a.v.narrow() {
		return padded(layout.Column(a.gap, heap, short(summary)), a.heapPad())
	}
	summary.Narrow = true
	widths := &a.samples(limiterPart).widths
	widths.Want = min(widths.Want, a.v.W/4)
	return padded(layout.Row(a.gap, heap, summary), a.heapPad())
}

// largeHeaps returns the arrangements of a Workqueue that gives most of its room to the delay heap.
func (a *arranger) largeHeaps() []option {
	withSets := a.queues()[0].build
	if hasOneRow := a.steps[len(a.steps)-1].workerRows() == 1; hasOneRow && a.v.narrow() { // the time axis needs the width
		withSets = func() *layout.Node { return a.openBox(QueueBox, a.sets()) }
	}
	all := []option{{0, func() *layout.Node { return a.aboveWorkers(withSets()) }}}
	if a.v.Controls.hasQueueSlots() { // the workers have buttons
		return append(all, option{closed, func() *layout.Node { return a.aboveWorkers(a.summaryBox()) }})
	}
	cost := 0.0
	if a.steps[0].inChapter(hasTakenKey) {
		cost = closed
	}
	return append([]option{{cost, a.summaryBox}}, all...)
}
