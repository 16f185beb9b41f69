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
	nodeTimeW   = 44.0 // the least room for a ready time beside a token
	nodeIndexW  = 22.0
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
func (p heapPose) paintEdge(s *sheet, i int, child, parent layout.Point, isOutline bool) {
	swapped := func(m siftMove) bool { return m.kind == siftSwap && m.i == i }
	edge := diagram.PaintHeapEdge(&s.rails, child, parent)
	if isOutline { // a straight edge would pass behind the rows between them
		x := parent.X + outlineIndent/2
		edge.Segs = draw.From(x, parent.Y).Bend(x, child.Y, child.X+outlineIndent/2, child.Y, 6).Segs
	}
	switch {
	case i >= p.size():
		edge.StrokeAlpha /= 3
	case p.isCompared(i) && p.isCompared(parentOf(i)):
		edge.Stroke, edge.StrokeWidth, edge.StrokeAlpha = draw.Text, 4, 0
	case p.told > 0 && slices.ContainsFunc(p.call.moves[:p.told], swapped):
		edge.StrokeWidth, edge.StrokeAlpha = 4, 0
	}
}

// treeNodes returns the places of the tree's entries. In an outline, a place is the left end of its token.
func treeNodes(s *sheet, r layout.Rect, plan *heapPlan) []treeNode {
	const tallestRow = 76
	r = r.Inset(layout.Insets{Top: plan.rootDrop})
	if plan.isOutline {
		nodes := make([]treeNode, min(plan.slots, max(tinyTree, plan.fullest)))
		pitch := min(s.tokenH+pad, (r.H-pad)/float64(len(nodes)))
		y := r.Y + pad - 2 + pitch/2
		var visit func(i int)
		visit = func(i int) {
			if i < len(nodes) {
				at := point(r.X+float64(diagram.HeapLevel(i))*outlineIndent, y)
				nodes[i] = treeNode{i: i, at: at, hasIndex: true}
				y += pitch
				visit(2*i + 1)
				visit(2*i + 2)
			}
		}
		visit(0)
		return nodes
	}
	above, below := s.tokenH/2+11, s.tokenH/2+19
	leaves := float64(diagram.HeapLevel(plan.slots - 1))
	rowH := min(tallestRow, (r.H-above-below)/leaves)
	root := point(r.Centre().X, r.Y+above+(r.H-above-below-rowH*leaves)/2)
	nodes := make([]treeNode, plan.slots)
	for i := range nodes {
		nodes[i] = treeNode{i: i, isLeaf: i >= plan.slots/2, hasIndex: plan.slots < largeTree}
		nodes[i].at, nodes[i].w = diagram.HeapSlot(root, r.W, rowH, i)
	}
	return nodes
}

func (p heapPose) paintTree(s *sheet, r layout.Rect, plan *heapPlan) {
	nodes := treeNodes(s, r, plan)
	crossesTree := p.isMoving && p.current.kind == siftLast && p.current.j < len(nodes) && !plan.isOutline
	if crossesTree {
		diagram.PaintTrack(&s.rails, trackW, nodes[p.current.i].at, nodes[p.current.j].at)
	}
	for i, node := range nodes {
		if i > 0 {
			p.paintEdge(s, i, node.at, nodes[parentOf(i)].at, plan.isOutline)
		}
		if i >= len(p.array) {
			if plan.isOutline {
				node.at.X += outlineIndent / 2
			}
			s.vacancy(node.at, 7)
			continue
		}
		entry := p.array[i]
		id, token := s.queueID("ticket", entry.Key), s.step.Key(entry.Key)
		if plan.isOutline {
			node.at.X += s.widthOf(token) / 2
		}
		if p.isCompared(i) {
			token.PaintOutline(&s.Canvas, node.at, s.tokenH, 4, draw.Text).Fill = draw.Lit
		}
		token.Hollow = i >= p.size()
		s.token(id, token, node.at)
		switch {
		case plan.isOutline:
			at := point(r.Right()-outlineLabelsW+pad, node.at.Y)
			at.X = min(at.X, r.X+s.tokenW+2*outlineIndent+pad)
			s.As(id, func() {
				s.note(at, draw.Start, "["+strconv.Itoa(i)+"]")
				s.readyTime(point(at.X+nodeIndexW, at.Y), draw.Start, r.Right()-at.X-nodeIndexW, entry.Due)
			})
		case !crossesTree:
			s.As(id, func() { node.paintLabels(s, s.widthOf(token), entry.Due) })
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

func (n treeNode) paintLabels(s *sheet, tokenW float64, due int64) {
	reach, y := tokenW/2+7, n.at.Y
	left, right := n.at.X-reach, n.at.X+reach
	switch {
	case n.isLeaf:
		y += s.tokenH/2 + 12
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
	s.label(at, anchor, run)
}

// paintArray draws the entries in rows, each on a track from the edge of the heap.
func (p heapPose) paintArray(s *sheet, r layout.Rect, plan *heapPlan) {
	cellH := s.tokenH + 4
	middle := func(row int) float64 { return r.Y + float64(row)*s.arrayRowH() + 6 + s.tokenH/2 }
	lastY, below := middle(plan.arrayRows()-1), s.tokenH/2+10
	end := point(min(r.Right()+pad+s.tokenW/2, s.W-pad), lastY)
	s.places[arrayEnd], s.places[heapEntrance] = end, point(max(end.X, s.W-s.tokenW/2), lastY)
	s.track(point(r.X+pad, lastY), point(s.W-trackW/2, lastY))
	for row := range plan.arrayRows() - 1 {
		s.track(point(r.X+pad, middle(row)), point(end.X, middle(row)), end)
	}
	for i := range plan.cells {
		at, fill := point(r.X+(float64(i%plan.abreast)+0.5)*plan.cellW, middle(i/plan.abreast)), draw.Plate
		if p.isCompared(i) {
			fill = draw.Lit
		}
		s.Box(at.X-plan.cellW/2, at.Y-cellH/2, plan.cellW, cellH, 0, fill, draw.Soft, 1)
		s.note(point(at.X, at.Y+below), draw.Middle, strconv.Itoa(i))
		if i >= len(p.array) {
			continue
		}
		token := s.step.Key(p.array[i].Key)
		if plan.hasDots {
			token = token.WithLabel("")
		}
		s.token(s.queueID("slot", p.array[i].Key), token, at)
	}
	if hidden := len(p.array) - plan.slots; hidden > 0 {
		at := point(pad, 16+lineH)
		if plan.rootDrop > 0 { // the root is below the title
			at = point(pad+heapTitleW, 16)
		}
		s.note(at, draw.Start, s.Msg("closeup.delay.more", "n", draw.Number(hidden))).ID = flow.MorePrefix + "heap"
	}
	p.paintCall(s, end, lastY+below+plan.callDrop)
}

// paintCall names the call that uses the track at the array's end.
func (p heapPose) paintCall(s *sheet, end layout.Point, y float64) {
	isAtEdge := end.X+usualTokenH+3*pad > s.W
	switch isDue := p.call != nil && p.call.event.Op == trace.HeapDue; {
	case isDue && isAtEdge:
		s.chevron(point(end.X, y), draw.Down)
		s.note(point(end.X-s.tokenH/2-2, y), draw.End, "Add")
	case isDue:
		s.chevron(point(end.X, y), draw.Down)
		s.note(point(end.X+usualTokenH/2+4, y), draw.Start, "Add")
	case isAtEdge:
		s.note(point(end.X-s.tokenH/2-2, y), draw.End, heapEntrance)
	default:
		s.chevron(point(s.W-3*pad, end.Y), draw.Left)
		s.note(point(s.W-6, y), draw.End, heapEntrance)
	}
}

// slotOf returns the place of a key in the array.
func (s *sheet) slotOf(key trace.ID) string {
	return s.placeOr(s.queueID("slot", key), arrayEnd)
}
