package pipeline

import (
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The places of the indexes. Either way, they share a track with the store.
const (
	indexBeside = true
	indexBelow  = false
)

// indexer puts the items and the indexes in one panel. The track runs down the left side of the items.
func (a *arranger) indexer(beside bool) *layout.Node {
	pad := a.pad
	pad.Left = a.aisle
	pad.Bottom++
	if a.steps[0].titlesBeside() {
		pad.Top++
		pad.Right = a.station.Right
	}
	n := layout.Column(0, a.part(StorePart, pad), a.part(IndexPart, pad))
	if beside {
		left := layout.Insets{Left: a.pad.Left + 2, Top: pad.Top, Right: 4, Bottom: pad.Bottom}
		n = layout.Row(0, a.part(IndexPart, left), a.part(StorePart, pad))
	}
	n.Name = indexerBox
	return n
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
	add(unusual, func() *layout.Node { return layout.Column(a.gap, a.indexer(indexBelow), short(a.handlers())) })
	if a.v.narrow() {
		return all
	}
	if a.samples(IndexPart).used {
		add(0, func() *layout.Node { return layout.Column(a.token, a.indexer(indexBeside), short(a.handlers())) })
	}
	if a.samples(handlerParts[0]).used {
		add(2*unusual, func() *layout.Node {
			return layout.Row(0, padded(a.indexer(indexBeside), layout.Insets{Bottom: a.token}), a.handlers())
		})
	}
	return all
}

// informers returns the arrangements of an open Informer. The Reflector, the FIFO and the first handler are
// always on the main track.
func (a *arranger) informers() (all []option) {
	add := func(cost float64, inside func() *layout.Node) {
		all = append(all, option{cost, func() *layout.Node { return a.openBox(InformerBox, inside()) }})
	}
	if a.v.narrow() {
		add(0, func() *layout.Node {
			source := layout.Column(0, a.part(ReflectorPart, a.station), a.part(FIFOPart, a.station))
			source.Pad.Left = a.aisle - a.station.Left
			return layout.Column(0, short(source), a.indexer(indexBelow), short(a.handlers()))
		})
		return all
	}
	source := func() *layout.Node {
		reflector := a.part(ReflectorPart, a.station)
		reflector.Narrow = true
		n := layout.Row(a.gap/2, reflector, a.part(FIFOPart, a.station))
		if !a.samples(handlerParts[0]).used { // the branch to the Indexer still needs its room
			n.Pad.Right = a.aisle
		}
		return short(n)
	}
	for i, beside := range []bool{indexBeside, indexBelow} {
		add(unusual*float64(i), func() *layout.Node {
			return layout.Column(a.token, short(layout.Row(0, source(), a.handlers())), a.indexer(beside))
		})
		if a.v.Live != nil && a.v.roomy() { // an event must not rearrange the parts
			return all
		}
		add(unusual*float64(i+1), func() *layout.Node {
			return layout.Row(0, layout.Column(a.token, source(), a.indexer(beside)), a.handlers())
		})
		if !a.samples(IndexPart).used {
			break
		}
	}
	add(3*unusual, func() *layout.Node { return layout.Row(0, source(), a.lowered(a.indexer(indexBelow)), a.handlers()) })
	return all
}
