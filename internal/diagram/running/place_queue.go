package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

type queuePlaces struct {
	lane, dirty, processing, heapArea rect

	// The tracks and the rows of keys.
	retryX, doneX, getX       float64
	laneY, bothY, getY, heldY float64

	workersFrom float64 // no number of workers reaches further left
	columnPitch float64
	levels      []heapLevel
	stackedPlaces
}

// heapLevel is a row of the tree. size is the height of its tokens.
type heapLevel struct{ y, size float64 }

func (p *places) placeQueue() {
	box, half := p.workqueue, p.token/2
	p.laneY = p.source.Y
	p.retryX = box.X + 2*p.pad
	gateX := p.retryX + 2*p.pad + 15
	if p.isLive { // the keys need the width for their names
		p.retryX = box.X + p.pad + 6
		gateX = p.retryX + p.pad + 9
	}
	if p.arrangement == tall {
		p.laneY = box.Y + 57
		p.retryX = p.source.X
		gateX = p.retryX + p.transitW/2 + diagram.GateGap
	}
	laneH := p.token + p.pad + 1
	p.doneX = gateX + p.rail + 5
	p.lane = between(p.doneX+p.rail+2, p.laneY-laneH/2, box.Right()-1.5*p.pad-2, p.laneY+laneH/2)
	p.getX = math.Round(p.lane.Right() - laneH/2)

	top := p.lane.Bottom() + math.Ceil(p.pad*0.6)
	p.bothY = top + lineH + half
	p.dirty = between(gateX, p.lane.Y-p.label-p.pad-1, box.Right()-p.pad, p.bothY+half+p.pad/2+2)
	if p.hasPriorities { // its sets do not overlap
		p.dirty.H = p.lane.Bottom() + lineH + 2 - p.dirty.Y
		top = p.dirty.Bottom() + p.pad/2 + 2
		p.bothY = p.dirty.Bottom()
	}
	bottom := box.Bottom() - p.pad/2 - 1
	p.getY = p.dirty.Bottom() + math.Round(min(lineH+half+2*p.pad, (bottom-p.dirty.Bottom())*0.42))
	if p.hasPriorities { // a token clears the name of the set
		p.getY = min(p.getY+2*p.pad, math.Round((top+bottom)/2))
	}
	p.heldY = math.Round(min(p.getY+p.token+2*p.pad, bottom-half-2))
	if p.hasWrites { // near the worker's card
		p.heldY = max(p.heldY, bottom-half-lineH-2*p.pad)
	}

	if p.canStack() {
		p.placeStacked(top)
		return
	}
	heapX, gap := p.retryX+p.pad+7, p.pad+4
	left := p.placeColumns(heapX + gap)
	p.processing = between(left, top, p.dirty.Right()-3, bottom)
	p.heapArea = between(heapX, p.dirty.Bottom()+p.pad/2+2, left-gap, bottom)
	p.placeHeap()
}

// placeColumns shares the width between the heap and the workers, and returns where the processing set starts.
func (p *places) placeColumns(heapX float64) (left float64) {
	const narrowestHeap = 84
	right, columns := p.getX-p.token/2, float64(max(1, p.columns))
	p.workersFrom = heapX + max(narrowestHeap, (right-heapX)*0.3)
	most := min((right-heapX)*(0.43+0.05*columns), right-p.workersFrom)
	wanted := max(p.nameW+p.pad+2, 2*p.token+p.pad)
	if p.hasSmallHeap {
		p.workersFrom = heapX + smallHeapW
		most, wanted = right-p.workersFrom, diagram.MaxTokenW
	}
	if p.part != 0 {
		wanted = max(wanted, tourPitch)
	}
	p.columnPitch = max(1, math.Floor(min(wanted, (most-2)/columns)))
	return right - min(most, columns*p.columnPitch+p.setLabelW())
}

// setLabelW returns the room for the word "processing".
func (p *places) setLabelW() float64 { return 5.2 * p.label }

// ringRoom is the width that the ring of a delay adds to its token, px.
const ringRoom = 8

// placeHeap gives tokens to the levels of the tree that have room for names, and dots to the others.
func (p *places) placeHeap() {
	const dot, smallest = 12, 6
	y := p.heapArea.Y + lineH + p.pad + 2
	if p.hasWrites && p.arrangement == wide {
		y += diagram.BadgeReach
	}
	if p.hasPriorities {
		for ; len(p.levels) == 0 || y+p.token+ringRoom/2 < p.heapArea.Bottom(); y += p.token + ringRoom + 3 {
			p.levels = append(p.levels, heapLevel{math.Round(y + p.token/2), p.token})
		}
		return
	}
	for depth := range maxHeapDepth {
		w, h := p.heapArea.W/float64(int(1)<<depth), p.heapArea.Bottom()-y-ringRoom/2
		size := p.token
		if h < size || w-ringRoom < min(p.nameW, shortestNameW) {
			size = math.Floor(min(dot, w-3, h))
		}
		if size < smallest && depth > 0 {
			return
		}
		p.levels = append(p.levels, heapLevel{math.Round(y + size/2), max(size, smallest)})
		y += size + max(4, min(p.heapArea.H/12, size/2))
	}
}

// column returns the x of a worker.
func (p *places) column(worker int) float64 {
	return math.Round(p.processing.X + 2 + (float64(min(worker, p.columns-1))+0.5)*p.columnPitch)
}

func (p *places) heldSize() float64 { return max(4, min(p.token, p.columnPitch)) }

func (p *places) heapSlots() int {
	if p.hasPriorities { // a list
		return len(p.levels)
	}
	return 1<<len(p.levels) - 1
}

// dueW is the room for the time that is left of a recorded delay, px.
const dueW = 40

// heapSlot returns the place of an entry, and the room for its token. Entries below the last level have the last place.
func (p *places) heapSlot(index int) rect {
	index = min(index, p.heapSlots()-1)
	if p.hasPriorities {
		w := min(liveNameW, p.heapArea.W-dueW-2*ringRoom)
		return layout.Around(pt(p.heapArea.X+ringRoom+w/2, p.levels[index].y), w, p.token)
	}
	level := p.levels[diagram.HeapLevel(index)]
	at, room := diagram.HeapSlot(pt(p.heapArea.Centre().X, level.y), p.heapArea.W, 0, index)
	return layout.Around(at, min(math.Floor(room)-ringRoom, p.heapArea.W-2*ringRoom), level.size)
}

// heapDoor returns the point between the processing set and the heap.
func (p *places) heapDoor() point {
	if p.isStacked() {
		return pt(p.doorX, p.heapArea.Y-8)
	}
	return pt((p.heapArea.Right()+p.processing.X)/2, p.getY)
}

// toHeap returns the way of a key from its worker to the door of the heap.
func (p *places) toHeap(worker int) []point {
	x, door := p.column(worker), p.heapDoor()
	if p.isStacked() {
		return []point{pt(x, p.heldY), pt(x, p.errorY), pt(door.X, p.errorY), door}
	}
	return []point{pt(x, p.heldY), pt(x, p.getY), door}
}

// beforeGate returns where an Add of some width stops.
func (p *places) beforeGate(width float64) point {
	return pt(p.dirty.X-diagram.GateGap-width/2, p.laneY)
}

func (p *places) workerCard(worker int) diagram.WorkerCard {
	w := min(80, p.columnPitch-math.Ceil(p.columnPitch/10))
	box := around(pt(p.column(worker), p.reconcile.Centre().Y), w, max(26, min(44, p.reconcile.H-2*p.pad+2)))
	if p.isStacked() { // the heap is below the first column
		box = around(pt(p.workersFrom+(float64(worker)+0.5)*cardPitch, box.Centre().Y), cardPitch-8, max(box.H, 36))
	}
	if p.hasWrites { // it has a status beside its name, and stands on the track of the writes
		box = around(box.Centre(), min(96, p.columnPitch-3), min(box.H, p.token+14))
		box.Y = p.writeY + p.token/2 - box.H
	}
	if p.hasCrowd && worker >= p.columns-1 {
		box.W = p.reconcile.Right() - p.pad - box.X
	}
	return diagram.WorkerCard{Rect: box, TextSize: p.label}
}

// toWorker returns the track from the head of the queue to a worker's column.
func (p *places) toWorker(worker int) []point {
	x := p.column(worker)
	return []point{pt(p.getX, p.laneY), pt(p.getX, p.getY), pt(x, p.getY), pt(x, p.heldY)}
}

// toBoth returns the track that passes the queue. It lights up for an Add of a key that is being processed, and
// Done takes the key back on it.
func (p *places) toBoth(worker int) []point {
	return []point{pt(p.doneX, p.laneY), pt(p.doneX, p.bothY), pt(p.column(worker), p.bothY)}
}
