package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
)

type queuePlaces struct {
	sets     workqueue.Places
	laneRows int
	hasCrowd bool // the last row stands for several workers
	heapPlaces
}

func (p *places) specFor(v View, token float64) workqueue.Spec {
	s := workqueue.Spec{Token: token, KeyW: p.keyW.at(token), CardH: max(26, token+4)}
	s.IsTight = p.arrangement != wide || v.W < roomyW
	if p.showsOverlap() && !p.hasPriorities { // the sets of a priority queue do not overlap
		s.BothW = smallWidth(v.Text(diagram.BothTitle))
	}
	if p.arrangement == wide && v.W >= roomyW { // for the word "Add"
		s.Approach = 16
	}
	return s
}

// queueInsets returns the distance from the workqueue's box to its parts.
func (p *places) queueInsets() layout.Insets {
	return layout.Insets{Left: p.pad - 3, Top: p.title + math.Round(p.pad*1.3) - 1, Right: p.pad - 1, Bottom: p.pad - 1}
}

// queueW returns the width of the narrowest box in which every key has its label.
func (p *places) queueW(s workqueue.Spec) float64 {
	const headingEms = 7.3 // the headings of the lane and the rows need that much beside short keys
	insets := p.queueInsets()
	if p.hasPriorities { // without the overlap, the lane is no wider than the rows
		s.KeyW += leastBacklogW + diagram.TokenGap
	}
	s.KeyW = max(s.KeyW, headingEms*p.label)
	return insets.Left + s.Width(1) + insets.Right
}

// leastQueueW is queueW if long keys have two lines.
func (p *places) leastQueueW(v View) float64 {
	return min(p.queueW(p.sets.Spec), p.queueW(p.specFor(v, diagram.TwoLineToken(0))))
}

// fitKeys returns the width of the workqueue. Long keys first get two lines, and then widen the box up to a limit.
// On a low graph, it is the other way round.
func (p *places) fitKeys(v View, usual, widest float64) float64 {
	const lowGraph = 300 // px
	oneLine := usual
	if v.H < lowGraph {
		oneLine = widest
	}
	twoLines := diagram.TwoLineToken(0)
	if p.queueW(p.sets.Spec) > oneLine && p.keyW.at(twoLines) < p.sets.KeyW {
		p.sets.Spec = p.specFor(v, twoLines)
	}
	return math.Round(max(usual, min(p.queueW(p.sets.Spec), widest)))
}

// placeQueue fills the workqueue's box. If its height is short, these give way in turn: the size of the tokens, the
// space between the rows, and the rows of the last workers. The heap keeps its labels unless that leaves only one row.
func (p *places) placeQueue(v View) {
	area := p.workqueue.Inset(p.queueInsets())
	s, size := &p.sets.Spec, workqueue.Size{LaneRows: 1, Rows: p.workers}
	spare := func() float64 {
		size.HeapH = p.leastHeapH(area.W - s.Entry())
		return area.H - s.Height(size)
	}
	const narrowestTwoLines = 100 // px; with less room, a second line helps no label
	small := p.specFor(v, diagram.SmallToken)
	losesNoLabel := small.Width(1) <= max(area.W, s.Width(1)) || s.Width(1)-s.KeyW+narrowestTwoLines > area.W
	if spare() < 0 && losesNoLabel {
		*s = small
	}
	if spare() < 0 {
		s.Pitch, s.CardH = s.Token+2, s.Token
	}
	if lacking := -spare(); lacking > 0 {
		size.Rows -= int(math.Ceil(lacking / s.RowH()))
		if least := min(p.workers, 2); size.Rows < least {
			size.Rows, size.HeapH = least, lowHeapH
		}
		if s.Height(size) > area.H {
			size.Rows = 1
		}
	}
	for size.LaneRows < p.wantedLaneRows(area.W) && area.H-s.Height(size) >= s.Token+diagram.TokenGap {
		size.LaneRows++
	}
	const fullTreeH, mostAir = 124, 8 // px
	if air := math.Floor((size.HeapH + area.H - s.Height(size) - fullTreeH) / float64(size.Rows)); air > 0 {
		s.Pitch = s.RowH() + min(air, mostAir)
	}
	size.HeapH = max(1, size.HeapH+area.H-s.Height(size))
	p.sets = s.Place(area, size)
	p.laneRows, p.hasCrowd, p.rail = size.LaneRows, size.Rows < p.workers, s.Rail()
	p.placeHeap()
}

// wantedLaneRows returns the rows in which the lane has tokens for a usual queue, in a workqueue of some width.
func (p *places) wantedLaneRows(w float64) int {
	const usualQueue, mostRows, mostRowsWithoutHeap = 6, 3, 4
	keys := 2 * usualQueue
	if p.pods > 0 {
		keys = min(p.pods, usualQueue)
	}
	abreast := 1
	for abreast < keys && p.sets.Width(abreast+1) <= w {
		abreast++
	}
	rows := (keys + abreast - 1) / abreast
	switch {
	case p.part != 0: // its remarks count the keys from left to right
		return 1
	case p.hasSmallHeap:
		return min(rows, mostRowsWithoutHeap)
	case p.workqueue.H < 400: // the heap needs the room for its second level
		return min(rows, 2)
	}
	return min(rows, mostRows)
}

// ownRows returns how many workers have a row to themselves.
func (p *places) ownRows() int {
	if p.hasCrowd {
		return p.sets.Rows - 1
	}
	return p.sets.Rows
}

// rowFor returns the row of a worker.
func (p *places) rowFor(worker int) int { return min(worker, p.sets.Rows-1) }

// keyRoom returns the width of the widest key that has a label in the sets.
func (p *places) keyRoom() float64 {
	return max(0, p.sets.Processing.Inset(p.sets.RowsPad()).W)
}

// beforeGate returns where an Add of some width stops.
func (p *places) beforeGate(width float64) point {
	gate := p.sets.Gate()
	return pt(gate.X-diagram.GateGap-width/2, gate.Y)
}

func (p *places) workerCard(worker int) diagram.WorkerCard {
	inset := min(p.pad-1, 8)
	return diagram.WorkerCard{Rect: p.sets.Card(p.rowFor(worker), p.cards.X+inset, p.cards.W-2*inset), TextSize: min(p.label, p.sets.CardH/2+1)}
}

// toHeap returns the way of a key of some width from its worker down to a height.
func (p *places) toHeap(worker int, w, y float64) []point {
	s, row := &p.sets, p.rowFor(worker)
	x := min(s.GetX(), s.Dirty.Right()-w/2)
	return []point{s.Seat(row, w, false), pt(x, s.RowY(row)), pt(x, y)}
}
