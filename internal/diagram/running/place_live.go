package running

import "math"

// liveCast is what the boxes of a real cluster with simulated workers make room for.
type liveCast struct {
	isLive       bool
	hasSmallHeap bool // no key can enter it
	indexCount   int
}

// The sizes of the Live view's graph, px.
const (
	smallHeapW = 68   // beside the processing set, with the gap
	settingsW  = 590  // of the page's controls in the Reconcile box
	cardPitch  = 72   // of the workers, if the heap is below them
	lowestW    = 1150 // of a graph whose settings are beside the title of the Reconcile box

	reconcileTitleW = 180 // with the word "simulated"
)

// placeLive gives the informers all the room that the API server and the workqueue can spare.
func (p *places) placeLive(v View) {
	switch p.arrangement {
	case wide:
		const gap, widestQueue = 20, 420
		p.token, p.rail, p.pad = 26, 7, 10
		serverW, bottom := 178.0, p.informer.Bottom()
		if !p.hasSlots {
			serverW = 124
		}
		if v.W >= lowestW { // the settings fit beside the title
			bottom = v.H - 58
		}
		split := v.W - min(widestQueue, (v.W-serverW)*0.37)
		p.server = between(1, 1, serverW, v.H-1)
		p.informer = between(serverW+gap, 1, split-gap, bottom)
		p.workqueue = between(split, 1, v.W-1, bottom)
		p.reconcile = between(p.informer.X, bottom+10, v.W-1, v.H-1)
		p.titleInset = p.pad + 2
		p.source.X = p.server.Centre().X
	case compact:
		share := 0.54
		if p.hasSmallHeap {
			share = 0.58
		}
		p.placeRow(v, 78, 10, share, p.workqueue.Bottom())
		p.informer.H = p.server.H
		p.reconcile = between(p.workqueue.X, p.reconcile.Y, v.W-1, v.H-1)
		p.source.X = p.server.Centre().X
	case tall:
		const gap, queueH = 12, 188
		top := p.workqueue.Bottom() - queueH
		if !p.hasSmallHeap {
			top -= max(0, v.H-600) * 0.3
		}
		p.workqueue = between(1, top, v.W-1, p.workqueue.Bottom())
		p.informer = between(1, p.informer.Y, v.W-1, p.workqueue.Y-gap)
	}
}

func (p *places) hasLowReconcile() bool {
	return p.isLive && p.arrangement == wide && p.reconcile.Right()+1 >= lowestW
}

// stackedPlaces are set if the delay heap is below the processing set. The workers then share the whole width, and
// their keys keep their names.
type stackedPlaces struct {
	errorY, doorX float64 // of the track to the heap
}

func (p *places) isStacked() bool { return p.errorY > 0 }

func (p *places) canStack() bool {
	const mostWorkers, lowest, lowestWithHeap = 2, 330, 385
	isHighEnough := p.workqueue.H >= lowestWithHeap || p.hasSmallHeap && p.workqueue.H >= lowest
	hasRoom := p.arrangement == wide && p.columns <= mostWorkers && isHighEnough
	return p.isLive && hasRoom
}

// placeStacked places the processing set from its top, and the heap below it.
func (p *places) placeStacked(top float64) {
	const badgeRoom, aisle, smallW, smallH = 5, 40, 140, 46
	box := p.workqueue
	p.bothY += badgeRoom
	p.dirty.H += badgeRoom
	p.workersFrom = p.dirty.Right() - float64(p.columns)*cardPitch

	left, bottom := p.retryX+p.pad+7, box.Bottom()-p.pad
	right := p.dirty.Right() - 2*cardPitch - 4
	p.heapArea = between(left, bottom-min(190, box.H-310), right, bottom)
	if p.hasSmallHeap {
		p.heapArea = between(left, bottom-smallH, min(right, left+smallW), bottom)
	}
	p.processing = between(p.doneX+p.rail+6, top, p.dirty.Right()-3, p.heapArea.Y-aisle)
	p.errorY = p.processing.Bottom() + p.token/2 + 3
	p.columnPitch = math.Floor((p.processing.W - 4) / float64(p.columns))
	p.doorX = p.heapArea.Right() - p.token
	if math.Abs(p.doorX-p.column(0)) < p.token { // a track is clearer without a small bend
		p.doorX = min(p.column(0), p.heapArea.Right()-p.pad)
	}
	p.getY = p.dirty.Bottom() + p.token
	lowestSeat := p.processing.Bottom() - p.label - p.pad - p.token/2 // above the name of the set
	p.heldY = math.Round(min(p.getY+2*p.token, lowestSeat))
	p.placeHeap()
}

// toCard returns the line from a worker's seats to its card, which passes the heap on its right.
func (p *places) toCard(worker int) []point {
	x, card := p.column(worker), p.workerCard(worker)
	y := p.errorY + 7 + 6*float64(p.columns-1-worker)
	return []point{pt(x, p.bothY), pt(x, y), pt(card.Centre().X, y), pt(card.Centre().X, card.Y)}
}
