package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
)

// placeAcross puts the four boxes side by side.
func (p *places) placeAcross(v View) {
	gap, leastInformer := 6.0, 160.0
	if p.arrangement == wide {
		gap, leastInformer = 18, 320
	}
	serverGap := gap
	if p.arrangement == wide && !p.isLive { // for the word "watch"
		serverGap = 40
	}
	if p.hasRows { // for the track that joins the handlers
		gap = max(gap, 12)
		leastInformer += 40
	}
	if p.isChain { // its rows have the names, too
		leastInformer = max(leastInformer, 286)
	}
	p.cards = between(v.W-1-p.cardsW(v), 1, v.W-1, v.H-1)
	// The keys in the workqueue need their labels more than the API server's objects do.
	shared := p.cards.X - p.pad - gap - leastInformer - serverGap
	p.server = between(1, 1, p.serverW(v, shared-p.leastQueueW(v)), v.H-1)
	needsTitleW := p.isChain && p.arrangement == compact && p.server.Right()+p.leastQueueW(v) > shared
	if needsTitleW {
		p.cards = between(v.W-1-bareCardsW, 1, v.W-1, v.H-1)
	}
	left, right, bottom := p.server.Right()+serverGap, p.cards.X-p.pad, v.H-1
	if h := p.stripH(v); h > 0 {
		p.strip = between(left, bottom-h, v.W-1, bottom)
		bottom = p.strip.Y - min(8, p.pad)
	}
	both := right - left - gap
	queueW := p.fitKeys(v, p.usualQueueW(both), both-leastInformer)
	p.informer = between(left, 1, right-queueW-gap, bottom)
	p.workqueue = between(right-queueW, 1, right, bottom)
	if needsTitleW {
		p.strip, p.titlesStrip = between(p.workqueue.X, bottom-titleStripH, v.W-1, bottom), true
		p.workqueue.H -= titleStripH + p.pad
	}
	p.placeQueue(v)

	p.source = pt(math.Round(p.server.Centre().X), p.sets.Gate().Y)
	p.serverArea = between(4, p.source.Y+14, p.server.Right()-3, v.H-6)
	if p.arrangement == wide {
		p.serverArea = between(8, p.source.Y+28, p.server.Right()-7, bottom)
	}
	// Without its sliders, as in a picture, the home page's strip would be empty.
	if p.strip.H > 0 && p.part == 0 && !v.Live {
		p.titlesStrip = true
		p.cards = between(p.cards.X, p.sets.Processing.Y, p.cards.Right(), p.cards.Bottom())
	}
}

// serverW returns the x of the API server's right side. Names move it up to a limit.
func (p *places) serverW(v View, limit float64) float64 {
	usual, widest, listH := 84.0, 156.0, v.H-80
	if p.arrangement == wide {
		usual, widest, listH = 146, 0.21*v.W, v.H-180
	}
	widest = max(usual, min(widest, limit))
	keyW := p.keyW.oneLine
	switch {
	case p.arrangement == wide && p.hasSlots:
		return 178
	case p.arrangement == wide && p.isLive:
		return 108
	case p.arrangement == wide && p.hasWrites: // an object waits there for its answer
		return min(max(usual, keyW+16), widest, 0.16*v.W)
	case p.pods == 0:
		return usual - 6
	}
	// A list of whole names comes first. If that is too large, the Pods are dots beside their owners' names.
	columns := math.Ceil(float64(p.pods) / max(1, math.Floor(listH/(diagram.SmallToken+2))))
	if listW := columns*(keyW+cellGap) + 2*p.pad + 6; listW <= widest {
		return max(usual, listW)
	}
	return math.Round(min(widest, keyW+float64(p.replicas)*diagram.SmallToken+2*p.pad+6))
}

// usualQueueW returns the workqueue's part of the width that it shares with the informer, if its keys are short.
func (p *places) usualQueueW(both float64) float64 {
	const widestBesideCluster = 380
	switch {
	case p.part != 0:
		return both - p.tourInformerW(both)
	case p.isLive:
		return min(widestBesideCluster, both*0.34)
	case p.hasWrites:
		return both * 0.46
	}
	return both * 0.52
}
