package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
)

type queuePlaces struct {
	lane, dirty, overlap, processing rect // dirty also includes overlap
	heapArea                         rect
	hasSigns                         bool // there is room to name the tracks

	// The tracks and the rows of keys.
	retryX, doneX, getX                      float64
	laneY, doneY, bothY, getY, heldY, errorY float64

	slots       int // in the lane
	columns     int
	columnPitch float64
	levels      []heapLevel
}

type heapLevel struct{ y, size float64 }

func (p *places) placeQueue(workers int) {
	box, half := p.workqueue, p.token/2
	p.laneY = p.source.Y
	p.retryX = box.X + half + p.pad - 4
	if p.arrangement == tall {
		p.laneY = box.Y + 57
		p.retryX = p.source.X
	}
	laneH := p.token + p.pad + 1
	p.doneX = p.retryX + half + p.pad + 2
	p.doneY = p.laneY + p.token + p.pad - 1
	span := box.Bottom() - p.doneY
	row := func(share float64) float64 { return math.Round(p.doneY + share*span) }
	p.bothY = row(0.24)
	p.getY = row(0.52)
	p.heldY = row(0.70)
	p.errorY = row(0.88)
	p.hasSigns = span >= 130

	dirtyBottom := row(0.08)
	if p.hasSigns {
		dirtyBottom = p.doneY + half + lineH
	}
	p.dirty = between(p.doneX-p.rail-2, p.laneY-laneH/2-p.label-p.pad-1, box.Right()-p.pad, dirtyBottom)
	p.lane = between(p.doneX+p.rail+2, p.laneY-laneH/2, p.dirty.Right()-p.pad/2-2, p.laneY+laneH/2)
	p.getX = math.Round(p.lane.Right() - laneH/2)
	p.slots = max(1, int((p.lane.W-laneH)/p.lanePitch())+1)

	const labelEms = 5.2 // the width of "processing"
	labelW := labelEms*p.label + p.pad
	left := p.getX - half - max(2*p.token+4, box.W*0.25) - labelW
	const spare = 50 // px that more workers can take from the heap
	left = max(box.X+box.W*0.38, left-spare, min(left, p.getX-half-float64(workers)*(p.token+2)-labelW))
	p.processing = between(left, row(0.115), p.dirty.Right()-3, box.Bottom()-p.pad/2-1)
	p.overlap = between(left-p.pad/2, p.processing.Y, p.dirty.Right(), row(0.37))
	p.columns = max(1, workers)
	p.columnPitch = math.Floor(min(80, (p.getX-half-left-labelW)/float64(p.columns)))

	p.heapArea = between(p.retryX+half, dirtyBottom+p.pad/2, p.overlap.X-2, box.Bottom()-4)
	p.placeHeap()
}

// placeHeap gives each level of the tree the largest tokens that fit.
func (p *places) placeHeap() {
	const smallest = 6
	ring := min(p.pad, 8)
	y := p.heapArea.Y + lineH + ring
	for depth := range maxHeapDepth {
		room := p.heapArea.Bottom() - y - ring/2
		size := math.Floor(min(p.token, p.heapArea.W/float64(int(1)<<depth)-ring/2, room))
		if size < diagram.SmallToken {
			size = min(size, 12)
		}
		if size < smallest && depth > 0 {
			return
		}
		p.levels = append(p.levels, heapLevel{math.Round(y + size/2), max(size, smallest)})
		y += size + max(1, min(p.heapArea.H/12-6, size/2))
	}
}

func (p *places) lanePitch() float64 { return p.token + math.Floor(p.pad/2) }

// laneAt returns the place of a position in the queue. The head is 0.
func (p *places) laneAt(position float64) point {
	return pt(p.getX-max(0, min(position, float64(p.slots-1)))*p.lanePitch(), p.laneY)
}

// column returns the x of a worker.
func (p *places) column(worker int) float64 {
	return math.Round(p.getX - p.token/2 - (float64(p.columns-min(worker, p.columns-1))-0.5)*p.columnPitch)
}

func (p *places) heldSize() float64 { return max(4, min(p.token, p.columnPitch)) }

func (p *places) heapSlots() int { return 1<<len(p.levels) - 1 }

// heapSlot returns the place and the size of an entry. Entries below the last level have the last place.
func (p *places) heapSlot(index int) (at point, size float64) {
	index = min(index, p.heapSlots()-1)
	depth := 0
	for 2<<depth <= index+1 {
		depth++
	}
	width := 1 << depth
	x := p.heapArea.X + p.heapArea.W*(float64(index+1-width)+0.5)/float64(width)
	return pt(math.Round(x), p.levels[depth].y), p.levels[depth].size
}

func (p *places) workerBox(worker int) rect {
	w := p.columnPitch - math.Ceil(p.columnPitch/10)
	return around(pt(p.column(worker), p.reconcile.Centre().Y), w, p.reconcile.H-2*p.pad+2)
}

func (p *places) progressBar(worker int) rect {
	box := p.workerBox(worker)
	return around(pt(box.Centre().X, box.Bottom()-box.H*0.24), box.W*0.8, p.rail*2/3)
}

// fromHeap returns the track from the root of the heap to the main track.
func (p *places) fromHeap() []point {
	root, _ := p.heapSlot(0)
	return []point{root, pt(p.retryX, root.Y), pt(p.retryX, p.laneY)}
}

// toWorker returns the track from the head of the queue to a worker's column.
func (p *places) toWorker(worker int) []point {
	x := p.column(worker)
	return []point{pt(p.getX, p.laneY), pt(p.getX, p.getY), pt(x, p.getY), pt(x, p.heldY)}
}

// toBoth returns the track that passes the queue. An Add takes it to a key that is being processed, and Done
// takes it back.
func (p *places) toBoth(worker int) []point {
	x := p.column(worker)
	return []point{pt(p.doneX, p.laneY), pt(p.doneX, p.doneY), pt(x, p.doneY), pt(x, p.bothY)}
}
