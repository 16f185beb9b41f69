package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// tourCast is what the boxes make room for in the tour. Elsewhere, it is zero.
type tourCast struct {
	part       Part
	isOff      bool
	hasOverlap bool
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

type tourPlaces struct {
	reconcileBox rect // on a phone, it has a second row for the results
	resultsArea  rect
	remarkArea   rect

	hasShortInformer bool // in a narrow view, the stops about the workqueue need the room
}

// tourPitch is the least width of a worker's column in the tour, px. Its card says more than its name.
const tourPitch = 68

// hasStations reports whether the Reflector and the FIFO are drawn. Otherwise, they are points on the track.
func (p *places) hasStations() bool { return !p.hasShortInformer && p.has(InformerPart) }

// showsStoring reports whether a change has a second token for its way to the cache. In a short informer, that
// would cover the next change, so the cache only glows.
func (p *places) showsStoring() bool {
	return p.has(InformerPart) && (!p.hasShortInformer || p.arrangement == wide)
}

// placeTour shares the room between the informer and the workqueue.
func (p *places) placeTour(v View) {
	const roomForAll = 1150 // px
	isAboutQueue := p.part > InformerPart && p.part < IndexPart
	p.hasShortInformer = isAboutQueue && v.W < roomForAll
	if p.arrangement == tall {
		p.placeTourDownwards(v)
		return
	}
	if p.part < IndexPart {
		width, wholeWidth, gap := 128.0, 244.0, 8.0
		if p.arrangement == wide {
			width, wholeWidth, gap = 232, 440, 32
			p.token = 36
		}
		if !p.hasShortInformer {
			width = wholeWidth
		}
		p.informer = between(p.informer.X, 1, p.informer.X+width, p.workqueue.Bottom())
		p.workqueue = between(p.informer.Right()+gap, 1, v.W-1, p.workqueue.Bottom())
		p.reconcile = between(p.informer.X, p.reconcile.Y, v.W-1, v.H-1)
	} else { // the Indexer gets the whole height
		if p.arrangement == compact {
			p.narrowServer(100)
		}
		p.informer.H = p.server.H
		p.reconcile = between(p.workqueue.X, p.reconcile.Y, v.W-1, v.H-1)
	}
	p.reconcileBox = p.reconcile
}

// narrowServer gives a part of the API server's width to the informer.
func (p *places) narrowServer(width float64) {
	spare := p.server.W - width
	p.server.W -= spare
	p.serverArea.W -= spare
	p.source.X -= spare / 2
	p.informer = p.informer.Inset(layout.Insets{Left: -spare})
}

func (p *places) placeTourDownwards(v View) {
	const gap, reconcileH, resultsH = 7, 36, 32
	informerH, bottom := 88.0, v.H-1
	switch p.part {
	case InformerPart:
		informerH = 150
	case IndexPart:
		informerH = 236
	}
	if p.showsResults() {
		bottom -= resultsH
	}
	p.informer.H = informerH
	p.reconcile = between(1, bottom-reconcileH, v.W-1, bottom)
	p.reconcileBox = between(1, p.reconcile.Y, v.W-1, v.H-1)
	p.workqueue = between(1, p.informer.Bottom()+gap, v.W-1, p.reconcile.Y-gap)
}

// placeTourInformer places the handler and the Indexer, and the Reflector and the FIFO if they are drawn.
func (p *places) placeTourInformer() {
	box := p.informer.Inset(layout.Even(p.pad, p.pad))
	if p.arrangement == tall {
		const labelsW = 130
		x := p.source.X
		p.reflector = around(pt(x, p.informer.Y), 0, 0)
		p.handler = around(pt(x, box.Bottom()-15), p.transitW-6, p.token+6)
		p.branch = pt(x, p.handler.Y-14)
		p.indexer = between(p.informer.X+labelsW, box.Y, box.Right(), box.Bottom())
		p.door = pt(p.indexer.X, p.branch.Y)
	} else {
		y, w, h := p.source.Y, 2*p.token+8, p.token+p.pad
		p.reflector = around(pt(p.informer.X, y), 0, 0)
		p.handler = around(pt(box.Right()-w/2, y), w, h)
		p.branch = pt(math.Round(box.X+(p.handler.X-box.X)*0.55), y)
		p.indexer = between(box.X, y+h/2+2.8*p.pad, box.Right(), box.Bottom())
		p.door = pt(p.branch.X, p.indexer.Y)
	}
	p.fifo = around(mix(p.reflector.Centre(), p.handler.Centre(), 0.5), 0, 0)
	if p.hasStations() {
		p.placeTourStations(box)
	}
	p.cacheArea = p.indexer.Inset(layout.Even(p.pad-1, p.pad/2))
	if p.part == IndexPart {
		p.placeTourIndexer(p.cacheArea)
	}
}

// placeTourStations puts the Reflector and the FIFO on the track, before the branch to the cache.
func (p *places) placeTourStations(box rect) {
	h := p.handler
	if p.arrangement == tall {
		p.reflector = around(pt(p.source.X, p.informer.Y+42), h.W, h.H)
		p.fifo = between(h.X, p.reflector.Bottom()+8, h.Right(), p.branch.Y-14)
		return
	}
	p.branch.X = math.Round(box.X + box.W*0.66)
	p.door.X = p.branch.X
	p.reflector = between(box.X+2, h.Y, box.X+2+max(h.W, 58), h.Bottom())
	p.fifo = between(p.reflector.Right()+2*p.pad, h.Y, p.branch.X-2.5*p.pad, h.Bottom())
}

func (p *places) placeTourIndexer(inner rect) {
	bottom := inner.Bottom() - p.title - p.pad
	p.remarkArea = between(inner.X, bottom, inner.Right(), inner.Bottom())
	if p.arrangement == tall {
		split := inner.Y + 3*p.token + 10
		p.cacheArea = between(inner.X, inner.Y, inner.Right(), split)
		p.indexes = between(inner.X+2, split+4, inner.Right(), bottom)
		return
	}
	split := inner.X + inner.W*0.5
	if p.arrangement == compact { // the cache keeps its names, and the index has dots
		split = inner.X + inner.W*0.385
	}
	p.indexes = between(inner.X+2, inner.Y+2, split-p.pad, bottom)
	p.cacheArea = between(split, inner.Y, inner.Right(), bottom)
}

// placeTourWords places the remark and the results, in the room that the later parts will take.
func (p *places) placeTourWords() {
	const titleEms = 5.4
	r := p.reconcile
	p.resultsArea = between(r.X+p.pad+titleEms*p.title, r.Y, p.workerCard(0).X-2*p.pad, r.Bottom())
	if p.arrangement == tall {
		p.resultsArea = between(r.X+p.pad+2, r.Bottom(), r.Right()-p.pad, p.reconcileBox.Bottom())
	}
	switch {
	case p.part == InformerPart: // no key can take the overlap, and the informer leaves little width
		p.remarkArea = between(p.lane.X, p.lane.Bottom()+p.pad/2, p.getX-p.token, p.getY-p.token/2)
	case p.part < HeapPart:
		p.remarkArea = between(p.workqueue.X+2*p.pad+2, p.heapArea.Y, p.heapArea.Right(), p.heapArea.Bottom())
	}
}

// pastHeap returns the way of a key that is retried at once, from its worker to the lane.
func (p *places) pastHeap(worker int) []point {
	x := p.column(worker)
	return []point{pt(x, p.heldY), pt(x, p.getY), pt(p.retryX, p.getY), pt(p.retryX, p.laneY)}
}
