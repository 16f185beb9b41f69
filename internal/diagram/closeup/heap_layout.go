package closeup

import (
	"math"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// Sizes in the heap close-up, px.
const (
	clockH         = 59.0
	siftLogW       = 236.0
	narrowestQueue = 208.0
	entranceW      = 112.0 // to the right of the array, for the call's track and its name
	queueGap       = 5.0
	outlineIndent  = 24.0
	outlineLabelsW = 90.0 // for the index and the ready time beside a token
)

// heapPlan says how much of the heap is drawn, and in which arrangement.
type heapPlan struct {
	fullest int // the entries that it is made for
	slots   int // of the tree

	isOutline bool    // the leaves do not fit side by side, so each entry has a row, indented by its level
	rootDrop  float64 // the root stands below the title, because it does not fit beside it
	logW      float64 // beside the tree, or 0 if the log is below it
	lacksLog  bool
	logLines  int // that the longest call needs
	cells     int // of the array
	abreast   int // cells in a row
	cellW     float64
	arrayW    float64
	callDrop  float64 // the array reaches the edge, so the call's name has a line of its own
	hasDots   bool    // the array's tokens have no letters, because the tree has their names
	isStacked bool    // the clock and the queue each have the whole width
	laneRows  int
}

// plans lists the arrangements from the most complete to the lowest.
func (h *delayHeap) plans(s *sheet, fullest int) (plans []*heapPlan) {
	for _, slots := range []int{largeTree, smallTree, tinyTree} {
		if slots > tinyTree && fullest <= slots/2 {
			continue
		}
		whole := h.planFor(s, fullest, slots)
		if slots == largeTree && (whole.isOutline || s.isNarrow()) {
			continue
		}
		lower := *whole
		lower.laneRows = 1
		if lower.arrayRows() > 1 {
			lower.setArray(s, s.tokenH)
		}
		plans = append(plans, whole, &lower)
	}
	return plans
}

// choose returns the first plan that fits the room's height, or else the last. That can lose its log.
func (h *delayHeap) choose(s *sheet, fullest int) (plan *heapPlan) {
	for _, plan = range h.plans(s, fullest) {
		if plan.height(s, false) <= s.room.H {
			return plan
		}
	}
	plan.lacksLog = plan.logW == 0 && plan.height(s, false) > s.room.H+lineH
	return plan
}

func (h *delayHeap) planFor(s *sheet, fullest, slots int) *heapPlan {
	const mostLaneRows = 3
	w := s.room.W
	p := &heapPlan{fullest: fullest, slots: slots, laneRows: 1}
	leaves := float64(slots+1) / 2
	treeW := max(leaves*(s.tokenW+cellMargins), leaves/2*(s.tokenW+2*nodeTimeW))
	if slots == largeTree { // its entries have no index
		treeW = max(360, leaves*(s.tokenW+cellMargins), leaves/2*(s.tokenW+nodeTimeW+2*pad))
	}
	treeW = max(treeW, s.tokenW+2*nodeTimeW)
	if p.isOutline = treeW > w-2*pad; p.isOutline {
		treeW = s.tokenW + float64(diagram.HeapLevel(slots-1))*outlineIndent + outlineLabelsW
		if slots > tinyTree && treeW > w-2*pad {
			p.slots = tinyTree
		}
	}
	if room := w - 2*pad - treeW; !s.isNarrow() && room >= siftLogW {
		p.logW = max(siftLogW, min(siftLogW+2*s.growth(), 0.42*w, room))
	}
	if besideRoot := (w - 2*pad - p.logW - s.tokenW) / 2; p.isOutline || besideRoot < heapTitleW+nodeIndexW {
		p.rootDrop = lineH
	}
	for _, step := range h.chapter {
		p.logLines = max(p.logLines, restingPose(step).countLines(step, p.logRoom(s)))
	}

	queueW := max(narrowestQueue, s.tokenW+3*pad)
	p.isStacked = s.isNarrow()
	p.arrayW = math.Floor(min(max(0.55*w, pad+float64(min(fullest, p.slots))*(s.tokenW+cellMargins)), w-queueW))
	queueW = w - p.arrayW
	if p.isStacked {
		p.arrayW, queueW = w-entranceW, w
		if pad+float64(min(fullest, p.slots))*(s.tokenW+cellMargins) > p.arrayW { // the call's name goes below the array
			p.arrayW, p.callDrop = w-2*pad, tightLineH
		}
	}
	p.setArray(s, s.tokenW)
	abreast := max(1, int((queueW-2*laneInset-laneGapX)/(s.tokenW+laneGapX)))
	if s.growth() > 0 {
		p.laneRows = max(1, min(mostLaneRows, (h.queued+abreast-1)/abreast))
	}
	return p
}

// setArray lays out cells for tokens of some width. It leaves out the cells that no step fills if the names need
// their room, and wraps the others.
func (p *heapPlan) setArray(s *sheet, tokenW float64) {
	const usualCell = 54
	w := p.arrayW - pad
	p.hasDots = tokenW < s.tokenW
	p.abreast = max(1, int(w/(tokenW+cellMargins)))
	p.cells = min(p.slots, max(1, p.fullest, p.abreast))
	p.abreast = min(p.abreast, p.cells)
	p.cellW = min(max(usualCell, tokenW+2*cellMargins), w/float64(p.abreast))
}

func (p *heapPlan) arrayRows() int { return (p.cells + p.abreast - 1) / p.abreast }

// arrayRowH returns the height of a row of cells with their indices.
func (f *Figure) arrayRowH() float64 { return f.tokenH + 26 }

func (p *heapPlan) logRoom(s *sheet) float64 {
	if p.logW > 0 {
		return p.logW
	}
	return s.room.W - 2*pad
}

// treeH returns the height that the tree would like, or the least that it can do with.
func (p *heapPlan) treeH(s *sheet, isRoomy bool) float64 {
	levels := float64(diagram.HeapLevel(p.slots - 1))
	switch {
	case p.isOutline:
		return p.rootDrop + pad + float64(min(p.slots, max(tinyTree, p.fullest)))*(s.tokenH+4)
	case isRoomy && p.slots == largeTree:
		return p.rootDrop + s.tokenH + 184
	case isRoomy:
		return p.rootDrop + s.tokenH + 144
	}
	return p.rootDrop + s.tokenH + 30 + levels*(s.tokenH+2)
}

// logH is like treeH. The least log has the call and one more line.
func (p *heapPlan) logH(isRoomy bool) float64 {
	if isRoomy {
		return float64(max(5, p.logLines))*lineH + pad
	}
	return 3 * lineH
}

// belowTreeH returns the height of the array and of what follows it.
func (p *heapPlan) belowTreeH(s *sheet) (arrayH, restH float64) {
	arrayH = float64(p.arrayRows())*s.arrayRowH() + p.callDrop
	restH = p.queueH(s) + queueGap
	if p.isStacked {
		restH += clockH + s.turnH()
	}
	return arrayH, restH
}

func (p *heapPlan) queueH(s *sheet) float64 {
	return float64(p.laneRows)*(s.tokenH+laneGapY) - laneGapY + 28
}

// turnH returns the height of the track from the array's end back to the gate of a stacked queue.
func (f *Figure) turnH() float64 { return f.tokenH + 4 }

func (p *heapPlan) height(s *sheet, isRoomy bool) float64 {
	arrayH, restH := p.belowTreeH(s)
	if p.logW > 0 {
		return max(p.treeH(s, isRoomy), p.logH(isRoomy)+6) + arrayH + restH
	}
	return p.treeH(s, isRoomy) + p.logH(isRoomy) + arrayH + restH
}

// heapPlaces are the parts of a plan in a room.
type heapPlaces struct{ box, tree, log, array, queue, clock layout.Rect }

func (p *heapPlan) place(s *sheet) (at heapPlaces) {
	r := s.room
	arrayH, restH := p.belowTreeH(s)
	at.box = layout.Rect{W: r.W, H: r.H - restH}
	at.array = layout.Rect{X: pad, Y: at.box.H - arrayH, W: p.arrayW - pad, H: arrayH}
	at.tree = layout.Rect{X: pad, W: r.W - p.logW - 2*pad, H: at.array.Y}
	at.log = layout.Rect{X: at.tree.Right() + pad/2, Y: 6, W: p.logW, H: at.tree.H - 6}
	if p.slots == largeTree { // the last time of the third level needs the room
		at.log.X, at.log.W = at.log.X+pad, at.log.W-pad+2
	}
	if p.logW == 0 && !p.lacksLog {
		at.log = layout.Rect{X: pad, W: at.tree.W, H: max(2*lineH, min(p.logH(true), at.tree.H-p.treeH(s, false)))}
		at.tree.H -= at.log.H
		at.log.Y = at.tree.H
		if at.log.H > 4*lineH { // it keeps off the leaves' labels
			at.log = at.log.Inset(layout.Insets{Top: pad / 2})
		}
	}
	at.clock = layout.Rect{Y: at.box.H + 3, W: p.arrayW - pad, H: clockH}
	at.queue = layout.Rect{X: p.arrayW, Y: at.box.H + queueGap, W: r.W - p.arrayW, H: p.queueH(s)}
	if p.isStacked {
		at.queue.X, at.queue.Y, at.queue.W = 0, at.queue.Y+s.turnH(), r.W
		at.clock.Y, at.clock.W = at.queue.Bottom()+3, r.W
	}
	return at
}
