package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// roomy reports whether the room allows large titles and labelled arrows.
func (v View) roomy() bool { return v.W >= 800 && v.H >= 440 }

// narrow reports whether the boxes have to be stacked.
func (v View) narrow() bool { return v.W < 520 }

// option is one way to arrange some parts.
type option struct {
	cost  float64 // how much worse it is than the usual arrangement; see loss
	build func() *layout.Node
}

// The costs of arrangements.
const (
	unusual    = 1.5 // parts have other places
	incomplete = 5   // a box that the plan is not about is left out
	closed     = 45  // a box is closed although the plan opens it
)

// pairs returns every combination of two lists of options.
func pairs(first, second []option, cost float64, join func(a, b *layout.Node) *layout.Node) (all []option) {
	for _, a := range first {
		for _, b := range second {
			all = append(all, option{a.cost + b.cost + cost, func() *layout.Node { return join(a.build(), b.build()) }})
		}
	}
	return all
}

// arranger builds the trees of parts for some steps that share a layout.
type arranger struct {
	v     View
	steps []*description
	parts map[string]*samples

	pad      layout.Insets // inside a part
	gap      float64       // between parts, for an arrow
	labelGap float64       // between boxes, for an arrow with a label
}

func newArranger(steps []*description) *arranger {
	a := &arranger{v: steps[0].v, steps: steps, parts: map[string]*samples{}, pad: layout.Even(6, 3), gap: 11, labelGap: 12}
	if a.v.roomy() {
		a.pad = layout.Even(9, 6)
		a.gap = 18
		a.labelGap = 44
	}
	if a.v.Plan == All && a.v.W < 1100 {
		a.labelGap = a.gap
	}
	return a
}

// samples returns a part at every step.
func (a *arranger) samples(name string) *samples {
	if a.parts[name] != nil {
		return a.parts[name]
	}
	s := &samples{}
	for _, d := range a.steps {
		if p := d.parts[name]; p != nil {
			s.used = s.used || !d.unused[name]
			s.subject = s.subject || p.Subject
			s.parts = append(s.parts, p)
			s.widths = s.widths.Max(p.Widths())
		}
	}
	a.parts[name] = s
	return s
}

// part returns the node of a part, or nil if no step uses it.
func (a *arranger) part(name string) *layout.Node {
	content := a.samples(name)
	if !content.used {
		return nil
	}
	n := &layout.Node{Name: name, Content: content, Subject: content.subject, Pad: a.pad}
	switch name {
	case footerPart, addsPart, countsPart, limiterPart:
		n.Pad = layout.Even(4, 0)
		n.Short = true
	case FIFOPart:
		if !a.usesFIFO() {
			n.Narrow = true
			content.widths.Want = content.widths.Whole
		}
		if n.Narrow && a.v.Plan == FIFO && !a.v.narrow() {
			content.widths.Want += 40 // for "initial list: processed" in two lines
		}
	case StorePart, IndexPart:
		content.widths.Want = max(content.widths.Want, 150)
		if a.v.Live != nil && a.v.roomy() && name == IndexPart {
			content.widths.Want = max(content.widths.Want, 330) // a long value, its count and its squares
		}
	case WorkersPart, ChannelPart, LoopPart, factoryPart:
		n.Short = true
	case ReflectorPart:
		n.Narrow = a.usesFIFO()
	case ServerPart, closedInformer, closedQueue:
		n.Narrow = true
		n.Short = a.v.narrow()
		if !a.v.narrow() { // long names must not take the room of the open boxes
			most := max(content.widths.Floor, a.v.W/4)
			content.widths.Whole = min(content.widths.Whole, most)
			content.widths.Want = min(content.widths.Want, most)
		}
	}
	return n
}

// usesFIFO reports whether the FIFO needs room for deltas. In the Live view, one can arrive at any time.
func (a *arranger) usesFIFO() bool {
	return a.v.Live != nil || slices.ContainsFunc(a.steps, (*description).usesFIFO)
}

func (a *arranger) only(name string, cost float64) []option {
	return []option{{cost, func() *layout.Node { return a.part(name) }}}
}

// box puts a node inside a box with a title.
func (a *arranger) box(name string, inside *layout.Node) *layout.Node {
	n := layout.Row(0, inside)
	n.Name = name
	n.Pad = layout.Insets{Left: 5, Top: 22, Right: 5, Bottom: 5}
	if a.v.roomy() {
		n.Pad = layout.Insets{Left: 9, Top: 31, Right: 9, Bottom: 9}
	}
	return n
}

// options returns the arrangements of the whole diagram.
func (a *arranger) options() []option {
	var boxes []option
	switch a.v.Plan {
	case OnlyFIFO:
		return a.only(FIFOPart, 0)
	case OnlySets:
		return []option{{0, a.cornerSets}, {unusual, a.flatSetsAndHeap}}
	case Store:
		boxes = a.indexerAlone()
	case FIFO:
		boxes = pairs(a.informers(), a.only(closedQueue, 0), 0, a.fourBoxes(a.v.narrow()))
	case All:
		boxes = slices.Concat(
			pairs(a.informers(), a.queues(), 0, a.fourBoxes(a.v.narrow())),
			pairs(a.informers(), a.only(closedQueue, closed), 0, a.fourBoxes(a.v.narrow())),
			pairs(a.only(closedInformer, closed), a.queues(), 0, a.fourBoxes(a.v.narrow())))
		if a.v.narrow() {
			boxes = append(boxes, pairs(a.informers(), a.queues(), 0, a.fourBoxes(false))...)
		}
	case Heap, Tree:
		workers := a.only(WorkersPart, 0)
		if !a.v.Controls.hasQueueSlots() {
			workers = append(workers, option{unusual, func() *layout.Node { return nil }})
		}
		boxes = pairs(a.largeHeaps(), workers, 0, func(queue, workers *layout.Node) *layout.Node {
			return layout.Column(a.gap, queue, workers)
		})
	default:
		boxes = pairs(a.only(closedInformer, 0), a.queues(), 0, a.fourBoxes(a.v.narrow()))
		if !a.samples(ServerPart).used { // the watch needs the Informer
			boxes = append(boxes, pairs(a.only(addsPart, incomplete), a.queues(), 0, a.fourBoxes(true))...)
		}
	}
	return pairs(boxes, a.only(footerPart, 0), 0, func(boxes, footer *layout.Node) *layout.Node {
		if factory := a.part(factoryPart); factory != nil {
			boxes = layout.Column(a.gap, factory, boxes)
		}
		return layout.Column(3, boxes, footer)
	})
}

// fourBoxes puts the API server and Reconcile around the Informer and the Queue.
func (a *arranger) fourBoxes(stacked bool) func(informer, queue *layout.Node) *layout.Node {
	return func(informer, queue *layout.Node) *layout.Node {
		middle := layout.Row(a.labelGap, informer, queue)
		if stacked {
			middle = layout.Column(a.gap, informer, queue)
		}
		controller := layout.Column(a.gap, middle, a.part(WorkersPart))
		if a.v.narrow() {
			return layout.Column(a.gap, a.part(ServerPart), controller)
		}
		return layout.Row(a.watchGap(), a.part(ServerPart), controller)
	}
}

// join is layout.Row or layout.Column.
type join func(gap float64, nodes ...*layout.Node) *layout.Node

// indexer puts the items and the indexes in one panel.
func (a *arranger) indexer(direction join) *layout.Node {
	n := direction(0, a.part(StorePart), a.part(IndexPart))
	n.Name = indexerBox
	return n
}

// indexerAlone returns the arrangements of an Informer that shows only its Indexer and handlers.
func (a *arranger) indexerAlone() (all []option) {
	for i, direction := range []join{layout.Row, layout.Column} {
		all = append(all, option{unusual * float64(i), func() *layout.Node {
			handlers := a.part(HandlersPart)
			if handlers != nil {
				handlers.Short = true
			}
			return a.box(InformerBox, layout.Column(a.gap, a.indexer(direction), handlers))
		}})
	}
	return all
}

// steadyLiveW is the width, in px, from which the Live view always has the same arrangement, so that an event moves no box.
const steadyLiveW = 1200

// informers returns the arrangements of an open Informer. The Reflector and the FIFO are always at the top.
func (a *arranger) informers() (all []option) {
	row := func(nodes ...*layout.Node) *layout.Node { return layout.Row(a.gap, nodes...) }
	add := func(cost float64, rows func(reflector, fifo, handlers *layout.Node) []*layout.Node) {
		all = append(all, option{cost, func() *layout.Node {
			inside := rows(a.part(ReflectorPart), a.part(FIFOPart), a.part(HandlersPart))
			inside[0].Short = inside[0].Find(StorePart) == nil // spare height goes to the Indexer
			return a.box(InformerBox, layout.Column(a.gap, inside...))
		}})
	}
	add(0, func(reflector, fifo, handlers *layout.Node) []*layout.Node {
		return []*layout.Node{row(reflector, fifo), a.indexer(layout.Row), handlers}
	})
	add(unusual, func(reflector, fifo, handlers *layout.Node) []*layout.Node {
		return []*layout.Node{row(reflector, fifo), row(a.indexer(layout.Column), handlers)}
	})
	if a.v.narrow() {
		add(unusual, func(reflector, fifo, handlers *layout.Node) []*layout.Node {
			return []*layout.Node{reflector, fifo, a.indexer(layout.Column), handlers}
		})
		return all
	}
	add(unusual, func(reflector, fifo, handlers *layout.Node) []*layout.Node {
		return []*layout.Node{row(reflector, fifo, a.indexer(layout.Column)), handlers}
	})
	add(unusual, func(reflector, fifo, handlers *layout.Node) []*layout.Node {
		return []*layout.Node{row(reflector, fifo, handlers), a.indexer(layout.Row)}
	})
	if a.v.Live != nil && a.v.W >= steadyLiveW {
		return all[len(all)-1:]
	}
	return all
}

// queues returns the arrangements of an open Queue.
func (a *arranger) queues() (all []option) {
	ways := []func() *layout.Node{a.cornerSets, a.flatSetsAndHeap, a.heapAndTallSets}
	cost := 2 * unusual
	if a.v.Plan == All {
		cost = 6 * unusual
		ways = []func() *layout.Node{a.heapAndTallSets, a.cornerSets}
	}
	for i, sets := range ways {
		all = append(all, option{cost * float64(min(i, 1)), func() *layout.Node { return a.box(QueueBox, sets()) }})
	}
	return all
}

// overlap returns how far the borders of the two sets are apart where they run side by side, px.
func (v View) overlap() float64 {
	if v.roomy() && v.Plan == Workqueue {
		return 16
	}
	return 5
}

// dirty returns the queue with room for the title of the dirty set.
func (a *arranger) dirty() *layout.Node {
	n := layout.Row(0, a.part(QueuePart))
	n.Name = dirtyBox
	n.Pad = layout.Insets{Left: a.pad.Left, Top: 17 + a.pad.Top, Bottom: a.pad.Top + 2}
	return n
}

// The places of waitingLoop, which is on the side of the heap that faces away from the queue.
const (
	loopAbove = true
	loopBelow = false
)

// heap returns the delay heap, with waitingForAddCh and waitingLoop if the scenario has them.
func (a *arranger) heap(above bool) *layout.Node {
	channel := a.part(ChannelPart)
	if channel == nil {
		return a.part(HeapPart)
	}
	loop := layout.Row(a.gap, channel, a.part(LoopPart))
	loop.Short = true
	if above {
		return layout.Column(a.gap, loop, a.part(HeapPart))
	}
	return layout.Column(a.gap, a.part(HeapPart), loop)
}

// cornerSets has dirty along the top and processing down the right side.
func (a *arranger) cornerSets() *layout.Node {
	both := a.part(BothPart)
	both.Pad.Top += a.v.overlap()
	both.Pad.Right += a.v.overlap()
	below := cmp.Or(a.heap(loopBelow), a.part(outsidePart))
	return &layout.Node{Cells: [][]*layout.Node{{a.dirty(), both}, {below, a.part(ProcessingPart)}}, GapX: a.labelGap + 6, GapY: a.gap / 2}
}

// flatSets has dirty at the left and processing at the right.
func (a *arranger) flatSets() *layout.Node {
	dirty := a.dirty()
	dirty.Pad.Right = a.gap
	dirty.Pad.Bottom += a.v.overlap()
	both := a.part(BothPart)
	both.Pad.Top += a.v.overlap()
	both.Pad.Bottom += a.v.overlap()
	processing := a.part(ProcessingPart)
	processing.Pad.Top += a.v.overlap()
	return layout.Row(0, dirty, both, processing)
}

func (a *arranger) flatSetsAndHeap() *layout.Node {
	return layout.Column(a.gap/2, a.flatSets(), a.heap(loopBelow))
}

// tallSets has dirty above processing, which suits long names.
func (a *arranger) tallSets() *layout.Node {
	dirty := a.dirty()
	dirty.Pad.Right = a.pad.Right + a.v.overlap()
	dirty.Pad.Bottom = a.gap
	both := a.part(BothPart)
	both.Pad.Left += a.v.overlap()
	both.Pad.Right += a.v.overlap()
	processing := a.part(ProcessingPart)
	processing.Pad.Left += a.v.overlap()
	return layout.Column(0, dirty, both, processing)
}

func (a *arranger) heapAndTallSets() *layout.Node {
	return layout.Column(a.gap/2, a.heap(loopAbove), a.tallSets())
}

// largeHeaps returns the arrangements of a Queue that gives most of its room to the delay heap.
func (a *arranger) largeHeaps() (all []option) {
	sets := append(a.only(countsPart, incomplete), option{0, a.flatSets})
	if a.v.Controls.hasQueueSlots() { // the counts have no slots
		sets = sets[1:]
	}
	directions := []join{layout.Row, layout.Column}
	if a.v.narrow() {
		directions = directions[1:]
	}
	for _, direction := range directions {
		all = append(all, pairs(a.only(limiterPart, 0), sets, 0, func(sentences, sets *layout.Node) *layout.Node {
			top := direction(4, sentences, sets)
			top.Short = true
			return a.box(QueueBox, layout.Column(a.gap/2, top, a.heap(loopBelow)))
		})...)
	}
	return append(all, option{incomplete, func() *layout.Node {
		return a.box(QueueBox, layout.Column(4, a.part(limiterPart), a.heapAndTallSets()))
	}})
}
