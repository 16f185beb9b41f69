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

func (p *places) placeInformer(isLive bool) {
	if p.arrangement == tall {
		p.placeInformerDownwards(isLive)
		return
	}
	box, y := p.informer.Inset(layout.Even(p.pad, p.pad)), p.source.Y
	h := p.token + p.pad
	endW := max(56, box.W*0.15)
	p.reflector = around(pt(box.X+endW/2+2, y), endW, h)
	p.handler = around(pt(box.Right()-endW/2-2, y), endW, h)
	p.branch = pt(math.Round(box.X+box.W*0.62), y)
	p.fifo = between(p.reflector.Right()+1.5*p.pad, y-h/2, p.branch.X-2.5*p.pad, y+h/2)
	p.indexer = between(box.X, y+h/2+2.8*p.pad, box.Right(), box.Bottom())

	inner := p.indexer.Inset(layout.Even(p.pad-1, p.pad/2))
	legendH := float64(lineH)
	if inner.H > 170 || inner.H > 148 && p.pods > fewPods {
		legendH *= 2
	}
	bottom := p.indexer.Bottom() - (p.pad - tight.pad)
	share := 0.5
	if inner.W > 400 && isLive {
		share = 0.44
	} else if inner.W < 300 && !isLive {
		share = 0.58
	}
	split := inner.X + inner.W*share
	p.legendArea = between(inner.X, bottom-legendH, inner.Right(), bottom)
	p.indexes = between(inner.X, inner.Y, split-p.pad+2, p.legendArea.Y)
	p.cacheArea = between(split, inner.Y, inner.Right(), p.legendArea.Y)
	p.door = pt(p.branch.X, p.indexer.Y)
	if p.isLive && p.arrangement == wide {
		p.placeIndexesBelow(inner)
	}
}

// placeIndexesBelow gives the store and the indices the whole width of the Indexer, so that several indices can stand
// side by side.
func (p *places) placeIndexesBelow(inner rect) {
	const lowestStore = 60 // px: its title, some dots and their scale
	share := 0.34
	if p.indexCount <= 1 { // the store has owners or Nodes, which need room for their names and counts
		share = 0.62
	}
	split := inner.Y + max(lowestStore, (inner.H-p.legendArea.H)*share)
	p.cacheArea = between(inner.X, inner.Y, inner.Right(), split)
	p.legendArea = between(inner.X, split, inner.Right(), split+p.legendArea.H)
	p.indexes = between(inner.X, p.legendArea.Bottom()+p.pad/2, inner.Right(), inner.Bottom())
}

// fewPods is the number of Pods whose owners fit in one line of the legend.
const fewPods = 5

func (p *places) placeInformerDownwards(isLive bool) {
	const labelsW = 125
	box, x := p.informer, p.source.X
	side := p.token + 6
	legendH := float64(lineH)
	if box.H > 180 && p.pods > fewPods {
		legendH *= 2
	}
	p.reflector = around(pt(x, box.Y+42), p.transitW-6, side)
	p.handler = around(pt(x, box.Bottom()-legendH-21), p.transitW-6, side)
	p.branch = pt(x, p.handler.Y-16)
	p.fifo = between(p.reflector.X, p.reflector.Bottom()+8, p.reflector.Right(), p.branch.Y-14)
	p.legendArea = between(box.X+p.titleInset, box.Bottom()-legendH-3, box.Right()-p.pad, box.Bottom()-3)
	p.indexer = between(box.X+labelsW, box.Y+p.pad, box.Right()-p.pad, p.legendArea.Y-1)
	p.door = pt(p.indexer.X, p.branch.Y)

	inner := p.indexer.Inset(layout.Even(p.pad, 2))
	split := inner.Y + inner.H*0.45
	if isLive {
		split = inner.Y + inner.H*0.56
	}
	p.cacheArea = between(inner.X, inner.Y, inner.Right(), split)
	p.indexes = between(inner.X, split, inner.Right(), inner.Bottom())
}
