package loop

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// queuePlaces says where the parts of one controller's workqueue are. An unused part has no height.
type queuePlaces struct {
	section rect // of the Workqueue box

	dirty   rect // it contains the next four, from top to bottom
	heading rect
	lane    rect
	held    rect // for the dirty keys that a worker holds
	words   rect

	heap rect

	gate         point
	headY, heapY float64 // of the tracks from the lane, and through the heap
}

// queueHeights are the heights of those parts, px.
type queueHeights struct{ title, heading, lane, held, words, heap, margin float64 }

const (
	lanePad  = 3 // around the tokens of a lane, px
	tokenGap = 4 // between tokens, px
)

func (h *queueHeights) total() float64 {
	return h.title + h.heading + h.lane + h.held + h.words + h.heap + h.margin
}

// heapRowH returns the height of a row of delayed keys with their times.
func (m *metrics) heapRowH() float64 { return m.token + m.lineH + 10 }

// queueHeights gives the parts of a workqueue what they need, and then as much of a height as they can use.
func (l *places) queueHeights(d queueDemand, room float64) queueHeights {
	h := queueHeights{title: l.titleH - l.air/2 - 1, lane: l.token + 2*lanePad, margin: lanePad}
	if d.holdsDirty {
		h.held = l.token + 2
	}
	if d.delayed > 0 {
		h.heap = l.heapRowH() + lanePad
	}
	if d.delayed > 0 && l.vertical { // its title has no room for a time
		h.heap += l.lineH
	}
	isUpright := l.vertical || d.keys > 1 && !d.isCrowded && l.keyW > shortNameW // one row could not show the names
	grow := func(part *float64, by float64, isWanted bool) {
		if isWanted && h.total()+by <= room {
			*part += by
		}
	}
	grow(&h.heading, l.lineH+4, true)
	grow(&h.margin, lanePad, true)
	grow(&h.held, tokenGap, d.holdsDirty)
	grow(&h.heap, l.lineH, d.delayed > 0 && !l.vertical)
	grow(&h.words, l.lineH, d.holdsDirty || d.keys > 0)
	grow(&h.lane, l.token+tokenGap, isUpright)
	grow(&h.held, 2*l.air, d.holdsDirty)
	for n := 2; n <= laneKeys; n++ {
		grow(&h.lane, l.token+tokenGap, isUpright && !d.isCrowded && d.keys > n)
	}
	for n := 2; n <= laneKeys; n++ {
		grow(&h.words, l.lineH, d.keys >= n && !isUpright)
		grow(&h.heap, l.heapRowH(), diagram.HeapLevel(d.delayed-1) >= n-1)
	}
	return h
}

// queuesH returns the height of all workqueues, if each can use some room.
func (l *places) queuesH(room float64) (sum float64) {
	for _, d := range l.workqueues[:max(l.queues, 1)] {
		h := l.queueHeights(d, room)
		sum += h.total()
	}
	return sum
}

// queueMargins returns the distance from the side of the box to its vertical tracks, and from those to the sets.
func (l *places) queueMargins() (edge, entry, exit float64) {
	const widestEdge, longestApproach = 24, 28
	edge, entry, exit = l.token/2-4, l.token/2+4, l.token/2-4
	if l.vertical {
		return edge - 2, entry - 4, exit
	}
	if l.w >= MinWideW { // an Add waits before the gate with its name
		entry = max(entry, min(l.keyW/2+lanePad, longestApproach))
	}
	if l.w >= MinWideW && l.keyW > shortNameW { // and a key keeps its name on the way to a worker
		edge = min(l.keyW/2-tokenGap, widestEdge)
	}
	return edge, entry, exit
}

// placeQueues divides the Workqueue box among the controllers. On a phone, keys enter it at the right.
func (l *places) placeQueues() {
	edge, entry, exit := l.queueMargins()
	l.addX, l.getX = l.queue.X+min(edge, l.token/2), l.queue.Right()-edge
	left, right := l.addX+entry, l.getX-exit
	gateX := left
	if l.vertical {
		l.addX, l.getX = l.getX, l.addX
		left, right = l.getX+exit, l.addX-entry
		gateX = right
	}
	count, top := max(l.queues, 1), l.queue.Y
	spare := (l.queue.H - l.queuesH(0)) / float64(count)
	for i, d := range l.workqueues[:count] {
		least, q := l.queueHeights(d, 0), &l.queueParts[i]
		q.section = rect{X: l.queue.X, Y: top, W: l.queue.W, H: math.Floor(least.total() + spare)}
		l.stackQueue(q, l.queueHeights(d, q.section.H), left, right)
		q.gate = pt(gateX, q.lane.Y+lanePad+l.token/2)
		top = q.section.Bottom()
	}
	if q := &l.queueParts[0]; l.skipsQueue {
		if q.headY = l.railY(l.informers); l.vertical {
			q.headY = l.workerY
		}
		q.gate.Y = q.headY
	}
}

// stackQueue puts the parts of a workqueue below each other.
func (l *places) stackQueue(q *queuePlaces, h queueHeights, left, right float64) {
	const textInset = 6
	spare := max(0, q.section.H-h.total()-l.air/2)
	if h.heap > 0 {
		spare = math.Floor(spare / 2)
		h.heap += spare
	}
	y := q.section.Y + h.title
	next := func(height, inset float64) rect {
		y += height
		return between(left+inset, y-height, right-inset, y)
	}
	q.heading = next(h.heading, textInset)
	q.lane = next(h.lane, l.pad)
	held := next(h.held, 0)
	q.words = next(h.words+spare+math.Floor(h.margin/2), textInset).Inset(layout.Insets{Top: 1})
	q.dirty = between(left, q.heading.Y, right, y)
	q.headY = q.lane.Bottom() - lanePad - l.token/2
	if h.held > 0 { // it reaches out of the dirty set, towards the workers
		sides := layout.Insets{Left: l.pad + l.token/2 + 8, Right: -4, Top: (h.held - l.token - 2) / 2}
		if l.vertical {
			sides.Left, sides.Right = sides.Right, sides.Left
		}
		q.held = held.Inset(sides)
	}
	if h.heap > 0 {
		q.heap = next(h.heap, 0).Inset(layout.Insets{Top: lanePad})
		q.heapY = q.heap.Y + l.lineH + 5 + l.token/2
	}
}
