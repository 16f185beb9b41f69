package closeup

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// The places of the heap that hold no token.
const (
	heapEntrance = "AddAfter"
	arrayEnd     = "array"
)

// Widths, px.
const (
	heapTitleW  = 80.0
	cellMargins = 4.0 // beside a token in the array
)

func (p heapPose) isCompared(i int) bool {
	return p.current != nil && (p.current.i == i || p.current.j == i)
}

// size returns how many entries belong to the heap. An entry that Pop has swapped to the end does not.
func (p heapPose) size() int {
	isRemoving := p.told > 0 && p.call.event.Op == trace.HeapDue
	if n := len(p.array); isRemoving && n > 0 && p.array[n-1].Key == p.call.event.Key {
		return n - 1
	}
	return len(p.array)
}

// paintEdge joins entry i to its parent. The edge is strong if the call compares or has swapped along it.
func (p heapPose) paintEdge(s *sheet, i int, child, parent layout.Point) {
	swapped := func(m siftMove) bool { return m.kind == siftSwap && m.i == i }
	edge := diagram.PaintHeapEdge(&s.rails, child, parent)
	switch {
	case i >= p.size():
		edge.StrokeAlpha /= 3
	case p.isCompared(i) && p.isCompared(parentOf(i)):
		edge.Stroke, edge.StrokeWidth, edge.StrokeAlpha = draw.Text, 4, 0
	case p.told > 0 && slices.ContainsFunc(p.call.moves[:p.told], swapped):
		edge.StrokeWidth, edge.StrokeAlpha = 4, 0
	}
}

func (p heapPose) paintTree(s *sheet, r layout.Rect, slots int) {
	const above, below, tallestRow = 24, 32, 76
	leaves := float64(diagram.HeapLevel(slots - 1))
	rowH := min(tallestRow, (r.H-above-below)/leaves)
	root := point(r.Centre().X, r.Y+above+(r.H-above-below-rowH*leaves)/2)
	centre := func(i int) layout.Point {
		at, _ := diagram.HeapSlot(root, r.W, rowH, i)
		return at
	}
	crossesTree := p.isMoving && p.current.kind == siftLast && p.current.j < slots
	if crossesTree {
		diagram.PaintTrack(&s.rails, trackW, centre(p.current.i), centre(p.current.j))
	}
	for i := range slots {
		node := treeNode{i: i, isLeaf: i >= slots/2, hasIndex: slots < largeTree}
		node.at, node.w = diagram.HeapSlot(root, r.W, rowH, i)
		if i > 0 {
			p.paintEdge(s, i, node.at, centre(parentOf(i)))
		}
		if i >= len(p.array) {
			s.vacancy(node.at, 7)
			continue
		}
		entry, room := p.array[i], node.tokenRoom()
		if isBesideCount := i == 1 && len(p.array) > slots && rowH < 2*lineH; isBesideCount {
			room = min(room, node.w-2*heapTitleW)
		}
		id, token := s.queueID("ticket", entry.Key), fit(s.step.Key(entry.Key), room)
		if p.isCompared(i) {
			token.PaintOutline(&s.Canvas, node.at, TokenSize, 4, draw.Text).Fill = draw.Lit
		}
		token.Hollow = i >= p.size()
		s.token(id, token, node.at)
		if !crossesTree {
			s.As(id, func() { node.paintLabels(s, widthOf(token), entry.Due) })
		}
	}
}

// treeNode is the place of entry i. A leaf has its labels below its token, and any other entry beside it.
type treeNode struct {
	i                int
	at               layout.Point
	w                float64 // that it has to itself, px
	isLeaf, hasIndex bool
}

// nodeTimeW is the least room for a ready time beside a token, px.
const nodeTimeW = 44.0

func (n treeNode) tokenRoom() float64 {
	const indexW = 22
	switch {
	case n.isLeaf:
		return n.w - cellMargins
	case n.i == 0:
		return n.w - 2*(heapTitleW+indexW)
	case n.hasIndex:
		return n.w - 2*nodeTimeW
	}
	return n.w - nodeTimeW - 2*pad
}

func (n treeNode) paintLabels(s *sheet, tokenW float64, due int64) {
	reach, y := tokenW/2+7, n.at.Y
	left, right := n.at.X-reach, n.at.X+reach
	switch {
	case n.isLeaf:
		y += TokenSize/2 + 12
		left, right = n.at.X-6, n.at.X-2
	case n.i == 0: // its edges are the flattest
		y -= 5
	}
	if n.hasIndex {
		s.note(point(left, y), draw.End, "["+strconv.Itoa(n.i)+"]")
	}
	if n.isLeaf && !n.hasIndex {
		s.readyTime(point(n.at.X, y), draw.Middle, n.w-2, due)
	} else {
		s.readyTime(point(right, y), draw.Start, max(nodeTimeW, n.at.X+n.w/2-right), due)
	}
}

// readyTime writes a time with as many digits as fit in a room.
func (s *sheet) readyTime(at layout.Point, anchor draw.Anchor, room float64, ns int64) {
	run := draw.Bold(instant(ns))
	for digits := 3; digits >= 0 && s.width(run) > room; digits-- {
		run = draw.Regular(strings.ReplaceAll(draw.Precise(ns, digits), " ", ""))
	}
	s.label(at, anchor, room, run)
}

// arrayRows returns the middles of the array's cells and of the labels below them.
func arrayRows(r layout.Rect) (cells, labels float64) { return r.Y + 6 + TokenSize/2, r.Bottom() - 10 }

// paintArray draws the entries in a row. It leaves out the cells that no step fills if the names need their room.
func (p heapPose) paintArray(s *sheet, r layout.Rect, slots, fullest int) {
	const cellH, usualCell = TokenSize + 4, 54
	cells := min(slots, max(1, fullest, int(r.W/(s.tokenW+cellMargins))))
	pitch := min(max(usualCell, s.tokenW+2*cellMargins), r.W/float64(cells))
	y, below := arrayRows(r)
	for i := range cells {
		at, fill := point(r.X+(float64(i)+0.5)*pitch, y), draw.Plate
		if p.isCompared(i) {
			fill = draw.Lit
		}
		s.Box(at.X-pitch/2, y-cellH/2, pitch, cellH, 0, fill, draw.Soft, 1)
		s.note(point(at.X, below), draw.Middle, strconv.Itoa(i))
		if i < len(p.array) {
			s.token(s.queueID("slot", p.array[i].Key), fit(s.step.Key(p.array[i].Key), pitch-cellMargins), at)
		}
	}
	if hidden := len(p.array) - slots; hidden > 0 {
		s.note(point(pad, 16+lineH), draw.Start, s.Msg("closeup.delay.more", "n", draw.Number(hidden))).ID = flow.MorePrefix + "heap"
	}
}

// paintCall draws the track from the edge of the heap into the array, and names the call that uses it.
func (p heapPose) paintCall(s *sheet, array layout.Rect, addW float64) {
	y, below := arrayRows(array)
	end := point(array.Right()+pad+addW/2, y)
	s.places[arrayEnd], s.places[heapEntrance] = end, point(s.W-addW/2, y)
	s.track(point(array.X+pad, y), point(s.W-trackW/2, y))
	if p.call != nil && p.call.event.Op == trace.HeapDue {
		s.chevron(point(end.X, below), draw.Down)
		s.note(point(end.X+addW/2+4, below), draw.Start, "Add")
		return
	}
	s.chevron(point(s.W-3*pad, y), draw.Left)
	s.note(point(s.W-6, below), draw.End, heapEntrance)
}

// slotOf returns the place of a key in the array.
func (s *sheet) slotOf(key trace.ID) string {
	return s.placeOr(s.queueID("slot", key), arrayEnd)
}
