package running

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// heapPlaces are the places of the first entries of the delay heap.
type heapPlaces struct {
	slots      []heapSlot
	isTree     bool
	headingEnd float64 // the x up to which the heap's name and count can reach
}

// heapSlot is the place of an entry. Its height is the size of its token.
type heapSlot struct {
	rect
	dueRoom float64 // what is free at its right, px
}

// The sizes in the heap, px.
const (
	ringRoom = 8  // what the ring of a delay adds to the size of its token
	dueW     = 40 // of the time that is left
	moreW    = 30 // of the number of entries without a slot
	heapDot  = 12
	lowHeapH = 24 // with only a heading and dots
)

func (p *places) heapHeadingW() float64 {
	if p.arrangement == wide {
		return 170
	}
	return 104
}

// leastHeapH returns the height at which a heap of some width has a token for its first key.
func (p *places) leastHeapH(w float64) float64 {
	oneRow := p.sets.Token + ringRoom + 2
	switch {
	case p.part != 0 && p.part < HeapPart: // the remark takes what is left
		return 1
	case p.hasSmallHeap:
		return lowHeapH
	case p.heapHeadingW()+p.sets.KeyW+ringRoom+moreW <= w:
		return oneRow
	}
	return p.label + 5 + oneRow
}

// placeHeap makes the heap a tree if its first two levels have room for labels, and otherwise a list.
func (p *places) placeHeap() {
	box, token := p.sets.Heap, p.sets.Token
	keyW := min(p.sets.KeyW, p.keyRoom())
	p.headingEnd = box.X + p.heapHeadingW()
	top := box.Y + p.label + 5 // below the heading
	rootTop := top
	if box.Centre().X-keyW/2-ringRoom >= p.headingEnd {
		rootTop = box.Y + p.pad/2
	}
	hasTwoLevels := rootTop+2*(token+ringRoom)+4 <= box.Bottom() && 2*(keyW+ringRoom)+4 <= box.W
	// A priority queue keeps its waiting keys in the order of their times.
	if p.isTree = hasTwoLevels && !p.hasPriorities; p.isTree {
		p.placeTree(rootTop+ringRoom/2+1, keyW)
	} else {
		p.placeList(top, keyW)
	}
}

// placeTree gives tokens to the levels that have room for labels, and dots to the others.
func (p *places) placeTree(y, keyW float64) {
	const smallest = 6
	box := p.sets.Heap.Inset(layout.Even(2, 0))
	for depth := range maxHeapDepth {
		w, h, size := box.W/float64(int(1)<<depth), box.Bottom()-y-ringRoom/2, p.sets.Token
		if depth > 1 && (h < size || w-ringRoom < keyW) {
			size = math.Floor(min(heapDot, w-3, h))
		}
		if size < smallest {
			return
		}
		for range 1 << depth {
			at, room := diagram.HeapSlot(pt(box.Centre().X, math.Round(y+size/2)), box.W, 0, len(p.slots))
			p.slots = append(p.slots, heapSlot{rect: layout.Around(at, math.Ceil(room)-ringRoom, size)})
		}
		y += size + max(min(ringRoom, size/2), min(box.H/16, size/2))
	}
}

// placeList fills the heap with tokens line by line, and the rest of its last line with dots.
func (p *places) placeList(top, keyW float64) {
	box, token := p.sets.Heap, p.sets.Token
	line := between(box.X+ringRoom, top+1, box.Right()-ringRoom/2, top+1+token+ringRoom)
	if line.Bottom() > box.Bottom() { // the only line is beside the heading
		line = between(p.headingEnd, box.Y, box.Right()-moreW, box.Bottom())
	} else { // the second ring of a marked key must clear the heading
		line.Y += min(ringRoom/2, box.Bottom()-line.Bottom())
	}
	x := line.X
	for line.H >= token+ringRoom && keyW+ringRoom <= line.W {
		if x+keyW+ringRoom > line.Right() {
			if line.Bottom()+line.H > box.Bottom() {
				break
			}
			x = line.X
			line.Y += line.H
		}
		slot := heapSlot{rect: rect{X: x + ringRoom/2, Y: line.Centre().Y - token/2, W: keyW, H: token}}
		slot.dueRoom = min(dueW, line.Right()-x-keyW-ringRoom)
		p.slots = append(p.slots, slot)
		x += keyW + ringRoom + slot.dueRoom
	}
	for ; len(p.slots) == 0 || x+heapDot <= line.Right(); x += heapDot + cellGap {
		p.slots = append(p.slots, heapSlot{rect: rect{X: x, Y: line.Centre().Y - heapDot/2, W: heapDot, H: heapDot}})
	}
}

// slotOf returns the place of an entry. The entries that have none share the last place.
func (p *places) slotOf(index int) heapSlot { return p.slots[min(index, len(p.slots)-1)] }

// heapExitY returns the height at which keys leave the heap.
func (p *places) heapExitY() float64 {
	if p.lacks(HeapPart) { // the track passes below the name
		return p.sets.Heap.Bottom() - min(p.sets.Heap.H/4, p.sets.Token)
	}
	return p.slots[0].Centre().Y
}
