package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

// placeDownwards puts the boxes below each other. Only the cards are beside the workqueue.
func (p *places) placeDownwards(v View) {
	const gap, trackGap = 6, 14
	left, bottom := 1.0, v.H-1
	if p.hasWrites {
		left = gutter
	}
	room := v.W - 1 - left - p.pad
	cardsW, stripH := p.cardsW(v), p.stripH(v)
	if p.fitKeys(v, room-cardsW, room-cardsW); p.queueW(p.sets.Spec) > room-cardsW { // the keys need the width of the title
		cardsW, stripH, p.titlesStrip = bareCardsW, max(stripH, titleStripH), true
		p.sets.Spec = p.specFor(v, p.token)
		p.fitKeys(v, room-cardsW, room-cardsW)
	}
	if stripH > 0 {
		p.strip = between(left, bottom-stripH, v.W-1, bottom)
		bottom = p.strip.Y - p.pad
	}
	p.server = between(1, 1, v.W-1, p.tallServerH(v))
	p.serverArea = between(6, 26, v.W-6, p.server.Bottom()-6)
	top := p.server.Bottom() + gap
	informerH := p.tallInformerH(v, bottom-top-trackGap, left+room-cardsW)
	p.informer = between(left, top, v.W-1, top+informerH)
	p.workqueue = between(left, p.informer.Bottom()+trackGap, left+room-cardsW, bottom)
	p.cards = between(v.W-1-cardsW, p.workqueue.Y, v.W-1, v.H-1)
	if !p.has(QueuePart) { // the informer's box includes the lane
		p.informer.W = p.workqueue.W
		p.cards = between(p.cards.X, top, v.W-1, v.H-1)
	}
	p.placeQueue(v)
	p.titleInset = p.sets.Junction().X - left + 14
	p.source = pt(p.sets.Junction().X+2, p.server.Centre().Y)
	if p.pods > 0 {
		p.source.Y = p.server.Bottom() - 2.5
	}
}

func (p *places) tallServerH(v View) float64 {
	const bare, frame, mostLines, rosterLineH, usualRosterLines = 30, 33, 2, 18, 6
	const usualH = 660 // px; a higher graph has room for more owners
	if p.pods == 0 {
		return bare
	}
	linesOf := func(n int, w float64) float64 { return math.Ceil(float64(n) / max(1, math.Floor((v.W-12)/w))) }
	if lines := linesOf(p.pods, p.keyW.oneLine+cellGap); lines <= mostLines {
		return frame + lines*(p.token+4)
	}
	lines := linesOf(p.owners, p.keyW.oneLine+float64(p.replicas)*smallestRosterPitch)
	return frame + min(lines, usualRosterLines+math.Floor(max(0, v.H-usualH)/rosterLineH))*rosterLineH
}

// tallInformerH returns the informer's part of the height that it shares with a workqueue of some width.
func (p *places) tallInformerH(v View, both, queueW float64) float64 {
	if p.part != 0 {
		return p.tourInformerH()
	}
	const mostRows, least, usual = 4, 164, 200
	size := workqueue.Size{LaneRows: 1, Rows: min(p.workers, mostRows), HeapH: p.leastHeapH(queueW - p.sets.Entry() - 2*p.pad)}
	spare := both - p.sets.Height(size) - p.queueInsets().Top - p.queueInsets().Bottom
	if v.Live { // a cluster has more objects than keys in its queue
		return max(usual, spare-max(0, spare-300)*0.4)
	}
	return max(least, min(spare, usual))
}
