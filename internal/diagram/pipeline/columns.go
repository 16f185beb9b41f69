package pipeline

import (
	"cmp"
	"math"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// columns are the workers' columns, which run through the two sets down to the Reconcile box.
type columns struct {
	held   []heldKey
	n      int     // 0 if the workers are too many to have a column each
	extra  int     // columns at the left, for keys whose worker has moved on without Done
	pitch  float64 // the width that each can count on if it needs it, px
	titleW float64 // of the processing set's title, px
	// isTight says that the names need the room at the right of the columns, so the labels of the sets stand above
	// and below the tokens.
	isTight        bool
	hasLabelsBelow bool    // in a tight step, the title or a note stands below the tokens
	drop           float64 // how far a key in processing stands below its track, px

	needs  []float64     // the width at which each column, from the right, shows the names of this step whole, px
	placed placedColumns // set when the step is painted

	exit     float64 // the width of the gutter for Get, px
	turn     float64 // the width of the gutter that leads to the delay heap, px
	approach float64 // from that gutter to the gate, px
}

// entry returns the width that is outside the dirty set, at its left.
func (c *columns) entry() float64 { return c.turn + c.approach }

// columnMargin is the width of a column that its token leaves free, px.
const columnMargin = 8

// keyW returns the width that a token can count on in a column.
func (c *columns) keyW() float64 { return c.pitch - columnMargin }

// heldKey is a key in the processing set, or the outline of one that left it in this step.
type heldKey struct {
	flow.Card
	column int // its worker's index; an extra column is negative
	dirty  bool
}

// width returns the least width of all columns, px.
func (c *columns) width() float64 { return float64(c.n+c.extra) * c.pitch }

// beside returns the room that the labels need at the right of the columns, given the width of the last column.
func (c *columns) beside(last float64) float64 {
	if !c.isTight {
		return c.titleW
	}
	if !c.hasLabelsBelow {
		return 0
	}
	const clearance = 4 // px from the last column's line
	return max(0, c.titleW+clearance-tightOverhang-max(last, diagram.SmallToken+10)/2)
}

// tightOverhang is how far a tight label reaches into the gutter for Get, below its track, px.
const tightOverhang = diagram.SmallToken - 1

func (d queueParts) workerColumns() columns {
	const mostExtra = 2
	c := columns{n: max(1, len(d.s.Workers)), held: d.heldKeys()}
	c.titleW = math.Ceil(draw.Width(d.title("", "diagram.processing").Runs, d.style.Size)) + 2
	for _, h := range c.held {
		c.extra = max(c.extra, -h.column)
	}
	room, widest := d.v.W*0.42, 2*d.m.token+8
	if d.v.Plan == All && !d.v.narrow() {
		room, widest = d.v.W*0.19, d.m.token+22
	}
	if d.v.narrow() || d.v.Controls.hasQueueSlots() {
		widest = d.m.token + 20
	}
	if d.v.Plan == All && !d.v.narrow() && !d.v.roomy() {
		widest = d.m.token + 10
	}
	c.exit, c.turn, c.approach = d.m.gutter, d.m.gutter, 2
	if d.startsAtQueue() {
		c.approach = math.Round(d.v.W / 22)
	}
	if d.v.narrow() { // a wider diagram would be scaled down
		const margins = 14
		room = min(room, d.v.W-margins-c.entry()-d.m.token-c.titleW-c.exit)
	}
	c.pitch = 2 * math.Floor(min(room/float64(c.n), widest)/2)
	d.widenForNames(&c)
	hasNote := func(h heldKey) bool { return h.Status != "" }
	c.hasLabelsBelow = d.titleIsBelow() || slices.ContainsFunc(c.held, hasNote)
	if d.inMotion() {
		last := &d.motion.last.columns
		c.exit, c.turn, c.isTight = last.exit, last.turn, last.isTight
		c.hasLabelsBelow = last.hasLabelsBelow
		if last.n == c.n {
			c.pitch = last.pitch
		}
	}
	overflows := d.inMotion() && !c.fit(d.motion.root)
	if c.pitch < d.m.token+10 || c.extra > mostExtra || overflows {
		c.n, c.extra, c.isTight = 0, 0, false
	}
	if c.n > 1 && d.v.roomy() && !d.v.Controls.hasQueueSlots() { // a key does not pass over those of other workers
		c.drop = d.m.gutter
	}
	c.needs = d.columnNeeds(&c)
	return c
}

// widenForNames gives the columns, and then the gutters, the width of the widest token as far as any layout has
// room. The columns get more from a layout that has more; see columnPlan.
func (d queueParts) widenForNames(c *columns) {
	const margins, heapW, largeHeapW, informerW = 24, 130, 260, 150 // px
	if c.pitch < d.m.token+10 {
		return
	}
	room := d.v.W
	switch {
	case d.v.narrow() || d.startsAtQueue():
	case d.v.Plan == All || d.showsCluster():
		room *= 0.44
	default:
		room -= informerW
	}
	workers := float64(c.n)
	if steps := d.v.Sizer.chapter(); steps != nil {
		workers = max(workers, float64(len(steps[len(steps)-1].State.Workers)))
	}
	beside := d.m.gutter + c.approach
	hasHeap := d.v.Plan == Heap || d.v.Controls.Heap.Len() > 0 || d.inChapter(usesHeap)
	if hasHeap && (!d.v.narrow() || d.v.Plan == All) { // on a phone, it can have its own row
		abreast := 1.0
		if d.inChapter(delaysSeveral) {
			abreast = 2
		}
		beside = max(heapW, abreast*(d.style.Widest+margins))
		if d.v.Plan == Heap || d.s.Channels.On {
			beside = max(beside, largeHeapW)
		}
	}
	spare := room - margins - c.turn - beside - workers*c.pitch - c.titleW - c.exit
	more := d.style.Widest - d.m.token
	if more == 0 { // short names lack room only beside a heap in the whole pipeline
		c.isTight = d.v.cramped() && hasHeap && workers > 1
		return
	}
	c.isTight = !d.v.roomy() && spare < workers*(d.style.Widest+10-c.pitch)
	wider := 2 * math.Floor(max(0, min(d.style.Widest+10-c.pitch, spare/workers))/2)
	c.pitch += wider
	spare -= wider * workers
	if d.v.Sizer.Steps == nil { // a new key must not move the tracks of a running system
		return
	}
	if spare >= more {
		c.exit += more
	}
	leavesLaneRoom := d.style.Widest < room/5
	if spare >= 2*more && leavesLaneRoom && !d.hasDownwardTrack() {
		c.turn += more
	}
}

func delaysSeveral(step Step) bool { return !step.inMotion() && len(step.State.Heap) > 1 }

func usesHeap(step Step) bool { return step.State.Walked(trace.HeapAdd) }

// heldKeys returns the keys in the processing set, and the outlines of those that this step finished.
func (d queueParts) heldKeys() (held []heldKey) {
	copies := map[trace.ID]int{}
	taken := map[int]bool{-1: true}
	columnOf := func(actor uint16) int {
		return slices.IndexFunc(d.s.Workers, func(w state.Worker) bool { return w.Actor == actor })
	}
	add := func(k state.Key, actor uint16, column int) *flow.Card {
		h := heldKey{d.keyCard(k, copies[k.ID]), column, heldPlace(d.s, k.Bits) == BothPart}
		if d.hasFailed(k.ID) {
			h.Token.Failed = true
			h.Status = d.say("diagram.failed")
		}
		h.Which = int64(actor)
		if h.dirty && k.Bits&trace.Queued == 0 {
			h.Token.Count = k.Merged
		}
		copies[k.ID]++
		taken[column] = true
		held = append(held, h)
		return &held[len(held)-1].Card
	}
	for i, w := range d.s.Workers {
		if k, _ := d.s.Key(w.Key); d.isWorking(w) && k.Bits&trace.Processing != 0 {
			if c := add(k, w.Actor, i); d.isDuplicate(k) {
				markViolation(c, d.say("stage.twice"))
			}
		}
	}
	extra := 0
	for _, key := range d.keys.Processing {
		if copies[key] > 0 {
			continue
		}
		k, _ := d.s.Key(key)
		column := columnOf(k.Actor)
		if taken[column] {
			extra++
			column = -extra
		}
		switch c := add(k, k.Actor, column); {
		case d.v.HoldsSeveral:
			c.Status = d.say("stage.left")
		case !d.ended():
			markViolation(c, d.say("stage.left"))
		}
	}
	for _, e := range slices.Backward(d.events) {
		if e.Op != trace.QueueDone && e.Op != trace.QueueStray {
			continue
		}
		k, _ := d.s.Key(e.Key)
		hasLeft := k.Bits == 0 && copies[e.Key] == 0 && !d.returns(e.Key)
		if column := max(0, columnOf(e.Actor)); hasLeft && !taken[column] {
			c := add(k, e.Actor, column)
			c.ID = ""
			c.Part = "key " + UniqueName(d.s, e.Key)
			c.Status = cmp.Or(c.Status, d.say("diagram.done"))
			c.Ghost = true
			c.Focus = false
		}
	}
	return held
}

// returns reports whether a key is added later in the step. Its outline would then be a second token.
func (d queueParts) returns(key trace.ID) bool {
	isLaterAdd := func(e trace.Event) bool {
		return e.Seq > d.s.Seq && e.Key == key && (e.Op == trace.QueueAdd || e.Op == trace.QueueFetch)
	}
	return d.inMotion() && slices.ContainsFunc(d.motion.last.events, isLaterAdd)
}

// fit reports whether a layout has room for the columns.
func (c *columns) fit(root *layout.Node) bool {
	held := root.Find(ProcessingPart)
	return held == nil || c.width()+c.beside(0) <= held.Inner().W+1 && c.exit == held.Pad.Right
}

// hasFailed reports whether this step counted a failure in a key's latest reconcile.
func (d *description) hasFailed(key trace.ID) bool {
	for _, e := range slices.Backward(d.events) {
		if e.Key == key && (e.Op == trace.LimitWhen || e.Op == trace.QueueGet) {
			return e.Op == trace.LimitWhen
		}
	}
	return false
}
