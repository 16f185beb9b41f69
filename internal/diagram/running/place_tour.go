package running

import "github.com/informerscope/informerscope/internal/diagram/layout"

// tourCast is what the boxes make room for in the tour. Elsewhere, it is zero.
type tourCast struct {
	part       Part
	isOff      bool
	hasOverlap bool

	hasShortInformer bool // in a narrow view, the stops about the workqueue need the room
}

// has reports whether a part is drawn.
func (c tourCast) has(part Part) bool {
	return c.part == 0 || part < c.part || part == c.part && !c.isOff
}

// lacks reports whether a part is switched off.
func (c tourCast) lacks(part Part) bool { return c.isOff && c.part == part }

func (c tourCast) showsResults() bool {
	return c.part == InformerPart || c.part == ProcessingPart || c.part == HeapPart
}

// showsOverlap reports whether the way of a key that changes during its reconcile is drawn. The real queue has it
// before the tour explains it, so an earlier stop draws it if the reader's click sends a key that way.
func (c tourCast) showsOverlap() bool { return c.hasOverlap || c.has(ProcessingPart) }

type tourPlaces struct {
	resultsArea rect
	remarkArea  rect
}

// hasStations reports whether the Reflector and the FIFO are drawn. Otherwise, they are points on the track.
func (p *places) hasStations() bool { return !p.hasShortInformer && p.has(InformerPart) }

// showsStoring reports whether a change has a second token for its way to the cache. In a short informer, that
// would cover the next change, so the cache only glows.
func (p *places) showsStoring() bool {
	return p.has(InformerPart) && (!p.hasShortInformer || p.arrangement == wide)
}

// tourInformerW returns the informer's part of the width that it shares with the workqueue.
func (p *places) tourInformerW(both float64) float64 {
	short, whole := 118.0, 214.0
	if p.arrangement == wide {
		short, whole = 220, 400
	}
	switch {
	case p.part == IndexPart:
		return max(whole+30, both/2)
	case p.hasShortInformer:
		return short
	}
	return min(whole, both*0.56)
}

// tourInformerH returns the informer's height on a phone.
func (p *places) tourInformerH() float64 {
	if p.part == IndexPart {
		return 232
	}
	return 122
}

func (p *places) placeTourIndexer(inner rect) {
	p.cacheArea = inner
	if p.part != IndexPart {
		return
	}
	const indexW = 86 // px, with dots
	bottom := inner.Bottom() - p.title - p.pad
	p.remarkArea = between(inner.X, bottom, inner.Right(), inner.Bottom())
	split := inner.Right() - max(indexW, (inner.W-130)*0.72)
	p.cacheArea = between(inner.X, inner.Y, split-p.pad/2, bottom)
	p.indexes = between(split, inner.Y+2, inner.Right()-2, bottom)
}

// placeTourWords puts the results in the Reconcile box, and the remark in the room that the heap will take.
func (p *places) placeTourWords() {
	p.resultsArea = p.strip.Inset(layout.Even(p.pad+2, 0))
	if p.part >= HeapPart {
		return
	}
	p.remarkArea = p.sets.Heap.Inset(layout.Insets{Left: 2, Right: 2})
	p.sets.Heap = rect{}
	if hasTwoLines := p.remarkArea.H >= 2*lineH; !hasTwoLines && p.strip.H > 0 {
		p.resultsArea.W *= 0.44
		p.remarkArea = between(p.resultsArea.Right()+p.pad, p.strip.Y, p.strip.Right()-p.pad, p.strip.Bottom())
	}
}

// pastHeap returns the way of a key of some width that is retried at once, from its worker to the junction.
func (p *places) pastHeap(worker int, w float64) []point {
	y, in := p.heapExitY(), p.sets.Junction()
	return append(p.toHeap(worker, w, y), pt(in.X, y), in)
}
