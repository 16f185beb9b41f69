package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

type informerPlaces struct {
	reflector, fifo, handler rect
	branch                   point // where the way to the cache leaves the main track
	door                     point // where it enters the Indexer

	indexer            rect
	cacheArea, indexes rect // each with its title
	legendArea         rect
}

// placeInformer puts the stations on the main track, and the Indexer below them.
func (p *places) placeInformer(v View) {
	box, y := p.informer.Inset(layout.Even(p.pad, p.pad)), p.source.Y
	stations, h := box, p.token+p.pad
	if p.arrangement == tall { // the names of the stations are beside the title, and the track returns at the right
		const titleW, returnW = 66, 11
		y = p.informer.Y + p.label + 10 + math.Floor(h/2)
		box.W -= returnW
		stations = box.Inset(layout.Insets{Left: p.titleInset + titleW})
	}
	endW := max(50, min(72, stations.W*0.18))
	p.reflector = around(pt(stations.X+endW/2+2, y), endW, h)
	p.handler = around(pt(stations.Right()-endW/2-1, y), endW, h)
	middle := p.handler.X - p.reflector.Right()
	p.branch = pt(math.Round(p.handler.X-max(6, middle*0.26-5)), y)
	p.fifo = between(p.reflector.Right()+max(4, middle*0.08), y-h/2, p.branch.X-max(6, middle*0.12), y+h/2)
	if !p.hasStations() {
		p.reflector = around(pt(p.informer.X+p.titleInset, y), 0, 0)
		p.branch.X = math.Round((p.reflector.X + p.handler.X) / 2)
		p.fifo = around(mix(p.reflector.Centre(), p.branch, 0.5), 0, 0)
	}
	p.indexer = between(box.X, y+h/2+p.indexerGap(), box.Right(), box.Bottom())
	p.door = pt(p.branch.X, p.indexer.Y)

	inner := p.indexer.Inset(layout.Even(p.pad-1, p.pad/2))
	switch {
	case p.part != 0:
		p.placeTourIndexer(inner)
	case v.Live:
		p.placeClusterIndexer(inner)
	default:
		p.placeSmallIndexer(inner)
	}
}

// placeSmallIndexer puts the index of a simulation beside the store, or below it if the names need the width.
func (p *places) placeSmallIndexer(inner rect) {
	const leastIndexW, indexH, roomyH = 100, 4*lineH + 4, 170
	if p.arrangement == wide && inner.H > roomyH {
		inner.H -= lineH
		p.legendArea = rect{X: inner.X, Y: inner.Bottom(), W: inner.W, H: lineH}
	}
	storeW := p.keyW.oneLine + float64(p.replicas)*smallestRosterPitch
	if gap := 2 * p.pad; storeW+gap+leastIndexW <= inner.W {
		split := inner.X + max(storeW, (inner.W-gap)*0.5)
		p.cacheArea = between(inner.X, inner.Y, split, inner.Bottom())
		p.indexes = between(split+gap, inner.Y, inner.Right(), inner.Bottom())
		return
	}
	split := inner.Bottom() - min(indexH, inner.H*0.6)
	p.cacheArea = between(inner.X, inner.Y, inner.Right(), split)
	p.indexes = between(inner.X+2, split, inner.Right(), inner.Bottom())
}

// placeClusterIndexer gives the store and the indices the whole width, because their names are long.
func (p *places) placeClusterIndexer(inner rect) {
	const lowestStore = 56 // px: its title, some dots and their scale
	legendH := float64(lineH)
	if inner.H > 170 {
		legendH *= 2
	}
	storeH := inner.H - legendH
	switch {
	case p.indexCount == 0: // at most the name of an empty index
		storeH -= lineH + p.pad
	case inner.H < 200:
		storeH *= 0.62
	case p.indexCount == 1: // the store has workloads or Nodes, which need room for their counts
		storeH *= 0.75
	default:
		storeH *= 0.42
	}
	split := inner.Y + max(lowestStore, storeH)
	p.cacheArea = between(inner.X, inner.Y, inner.Right(), split)
	p.legendArea = between(inner.X, split, inner.Right(), split+legendH)
	p.indexes = between(inner.X+2, p.legendArea.Bottom()+p.pad/2, inner.Right(), inner.Bottom())
}

// fromServer returns the way of a change to the Reflector.
func (p *places) fromServer() []point {
	to := p.reflector.Centre()
	return []point{p.source, pt(p.source.X, to.Y), to}
}

// fromHandler returns the track from a handler to the junction before the gate. It turns at some x.
func (p *places) fromHandler(handler point, x float64) []point {
	in := p.sets.Junction()
	y := in.Y
	if p.arrangement == tall {
		y = math.Round((p.informer.Bottom() + p.workqueue.Y) / 2)
	}
	return []point{handler, pt(x, handler.Y), pt(x, y), pt(in.X, y), in}
}

// fromInformer is fromHandler for the graph of one informer.
func (p *places) fromInformer() []point {
	return p.fromHandler(p.handler.Centre(), p.informer.Right()-8)
}

// indexerGap returns the distance from the stations to the Indexer.
func (p *places) indexerGap() float64 {
	if p.arrangement == wide && p.part == InformerPart { // each station has a note below it
		return lineH + 8
	}
	return 2 * p.pad
}
