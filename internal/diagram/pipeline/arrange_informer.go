package pipeline

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// indexerPad returns the room around a part of the Indexer whose aisle is at its left.
func (a *arranger) indexerPad() layout.Insets {
	pad := a.pad
	pad.Left = a.aisle
	pad.Bottom++
	if a.steps[0].titlesBeside() {
		pad.Top++
		pad.Right = a.station.Right
	}
	return pad
}

// indexerColumn puts the indexes below the items. They share an aisle, on the side that pad leaves free.
func (a *arranger) indexerColumn(pad layout.Insets) *layout.Node {
	return layout.Column(0, a.part(StorePart, pad), a.part(IndexPart, pad))
}

// indexerRow puts the indexes at the left of the items, with the aisle between them.
func (a *arranger) indexerRow() *layout.Node {
	pad := a.indexerPad()
	left := layout.Insets{Left: a.pad.Left + 2, Top: pad.Top, Right: 4, Bottom: pad.Bottom}
	return layout.Row(0, a.part(IndexPart, left), a.part(StorePart, pad))
}

// handlers stacks the lanes of the listeners, with room at the left for the track that reaches them.
func (a *arranger) handlers() *layout.Node {
	var lanes []*layout.Node
	for _, name := range handlerParts {
		lanes = append(lanes, a.part(name, a.station))
	}
	n := layout.Column(a.gap-4, lanes...)
	if n == nil {
		return nil
	}
	n.Name = HandlersPart
	pad := layout.Insets{Left: a.aisle - a.station.Left}
	hasQueue := a.v.Plan == All || a.samples(closedQueue).used
	if len(n.Cells) > 1 && hasQueue && !a.v.narrow() { // their tracks join again
		pad.Right = a.aisle - a.station.Right
	}
	return padded(n, pad)
}

// lowered puts the Indexer below the main track.
func (a *arranger) lowered(indexer *layout.Node) *layout.Node {
	return padded(indexer, layout.Insets{Top: a.station.Top + flow.HeadingH + a.steps[0].style.LaneH()})
}

// indexerAlone returns the arrangements of an Informer that shows only its Indexer and handlers.
func (a *arranger) indexerAlone() (all []option) {
	add := func(cost float64, inside func() *layout.Node) {
		all = append(all, option{cost, func() *layout.Node { return a.openBox(InformerBox, inside()) }})
	}
	add(unusual, func() *layout.Node { return layout.Column(a.gap, a.indexerColumn(a.indexerPad()), short(a.handlers())) })
	if a.v.narrow() {
		return all
	}
	if a.samples(IndexPart).used {
		add(0, func() *layout.Node { return layout.Column(a.token, a.indexerRow(), short(a.handlers())) })
	}
	if a.samples(handlerParts[0]).used {
		add(2*unusual, func() *layout.Node {
			return layout.Row(0, padded(a.indexerRow(), layout.Insets{Bottom: a.token}), a.handlers())
		})
	}
	return all
}

// informers returns the arrangements of an open Informer. The Reflector, the FIFO and the first handler are
// always on the main track, and the Indexer's aisle starts at the fork after the FIFO.
func (a *arranger) informers() (all []option) {
	add := func(cost float64, inside func() *layout.Node) {
		all = append(all, option{cost, func() *layout.Node { return a.openBox(InformerBox, inside()) }})
	}
	if a.v.narrow() {
		add(0, func() *layout.Node {
			source := layout.Column(0, a.part(ReflectorPart, a.station), a.part(FIFOPart, a.station))
			source.Pad.Left = a.aisle - a.station.Left
			return layout.Column(0, short(source), a.indexerColumn(a.indexerPad()), short(a.handlers()))
		})
		return all
	}
	source := func() *layout.Node {
		reflector := a.part(ReflectorPart, a.station)
		reflector.Narrow = true
		return short(layout.Row(a.gap/2, reflector, a.part(FIFOPart, a.station)))
	}
	hasHandlers, hasIndex := a.samples(handlerParts[0]).used, a.samples(IndexPart).used
	cost := 0.0
	if hasIndex { // as on the home page, the indexes are below the FIFO, and the items below the handlers
		add(0, func() *layout.Node {
			handlers := cmp.Or(a.handlers(), &layout.Node{})
			return &layout.Node{Cells: [][]*layout.Node{{source(), handlers}, a.indexerRow().Cells[0]}, GapY: a.gap}
		})
		cost = unusual
	}
	isFixed := a.v.Live != nil && a.v.roomy() // an event must not rearrange the parts
	if isFixed && hasIndex {
		return all
	}
	// Long names need the whole width of the box for the Indexer.
	if hasLongNames := a.steps[0].style.Widest > longName; hasLongNames && hasHandlers && !isFixed {
		add(cost, func() *layout.Node {
			return layout.Column(turnRoom-4, short(layout.Row(0, source(), a.handlers())), a.indexerColumn(a.indexerPad()))
		})
		cost += unusual
	}
	// The items are below the FIFO, and the handlers have the whole height for their notes.
	add(cost, func() *layout.Node {
		pad := a.indexerPad()
		pad.Left, pad.Right = a.pad.Left+2, a.aisle
		lanes := source()
		lanes.Pad.Right = a.aisle - a.station.Right
		handlers := a.handlers()
		if hasHandlers { // their tracks branch from the Indexer's aisle
			handlers.Pad.Left = 0
			handlers.Narrow = a.v.Plan == All
		}
		return layout.Row(0, layout.Column(a.gap, lanes, a.indexerColumn(pad)), handlers)
	})
	if isFixed {
		return all
	}
	// In a low room, the Indexer has its own column.
	add(3*unusual, func() *layout.Node {
		return layout.Row(0, source(), a.lowered(a.indexerColumn(a.indexerPad())), a.handlers())
	})
	return all
}
