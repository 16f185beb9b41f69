package pipeline

import (
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// tree draws the delay heap with its root on the track. The edges are tracks too. The plan Tree also has
// client-go's array. A heap that does not fit is a lane, in the order in which its keys are due.
type tree struct {
	*description
	entries []state.Wait // the first of the array
	cards   []flow.Card  // of the entries
	total   int
	labelW  float64 // of the widest time, px
	step    heapStep
	lane    flow.Lane
}

// indexW is the room for the index beside a time, px.
const indexW = 26

// The numbers of entries in a tree of three and of four levels.
const smallTree, largeTree = 7, 15

func (d *description) tree() flow.Block {
	t := &tree{description: d, total: len(d.s.Heap), lane: flow.Lane{List: d.delayed(), ExitLeft: true, Open: true}}
	isTooLarge := t.total > smallTree && d.v.Plan != Tree
	if d.s.Priorities() || isTooLarge || len(t.lane.Cards) > t.total {
		return t.lane
	}
	t.entries = slices.Clone(d.s.Heap[:min(t.total, largeTree)])
	for _, w := range t.entries {
		c := d.ticket(w)
		if d.v.Plan == Tree {
			c.Status = readyTime(w)
		}
		t.labelW = max(t.labelW, draw.TextWidth(c.Status, d.style.Size, false, false))
		t.cards = append(t.cards, c)
	}
	if d.v.Plan == Tree && !d.inMotion() {
		t.step, _ = d.lastHeapStep()
	}
	return t
}

func readyTime(w state.Wait) string { return "@" + strings.ReplaceAll(draw.Exact(w.Due), " ", "") }

// depth returns the level of entry i. The root has level 0.
func depth(i int) int { return bits.Len(uint(i+1)) - 1 }

// width returns the width at which a token passes the labels of a tree with some places.
func (t *tree) width(places int, labelW float64) float64 {
	if places <= 1 {
		return labelW
	}
	return float64(places+1) * (t.m.token + 2*flow.RingGap + labelW) / 2
}

// leftToRight returns the entries of the subtree at i, in a heap of n, in the order in which they are drawn.
func leftToRight(i, n int) []int {
	if i >= n {
		return nil
	}
	return slices.Concat(leftToRight(2*i+1, n), []int{i}, leftToRight(2*i+2, n))
}

// places returns the number of nodes to draw in a width. Only the plan Tree draws empty ones.
func (t *tree) places(f *flow.Flow) int {
	if t.v.Plan != Tree {
		return max(1, t.total)
	}
	grows := t.inChapter(func(step Step) bool { return len(step.State.Heap) > smallTree })
	if grows && f.Level >= layout.Compact && t.width(largeTree, t.labelW) <= f.Room.W {
		return largeTree
	}
	return smallTree
}

// Set draws the entries that have room, and counts the others.
func (t *tree) Set(f *flow.Flow) {
	const arrayH = 56
	places := t.places(f)
	levels := depth(places-1) + 1
	w := t.width(places, t.labelW)
	isSubject := t.v.Plan == Tree
	f.Ask(1.6*t.m.gutter, t.width(min(places, 3), t.labelW), w)
	if isSubject {
		f.Ask(0, t.width(places, t.labelW+indexW), 330)
	}
	isTooLow := f.Level == layout.Count || !isSubject && levels > 1 && f.Level < layout.Plain
	if w > f.Room.W || isTooLow {
		t.lane.Set(f)
		if isSubject {
			f.Hidden += omittedFigure
		}
		return
	}
	if isSubject && t.v.roomy() && t.width(places, t.labelW+indexW) > f.Room.W {
		f.Omitted++
	}
	rowH := f.Style.Token + 2*flow.RingGap
	if isSubject {
		rowH += min(f.Spare/float64(levels-1), 44)
	}
	f.Figure(float64(levels-1)*rowH+f.Style.LaneH()+flow.LabelH+3, func(_ *draw.Canvas, r layout.Rect) {
		r.H = f.Style.LaneH()
		t.lane.PaintFrame(f, r)
		if !isSubject { // a few keys stay together
			spare := max(0, r.W-max(w, 70*float64(places+1)))
			r.W -= spare
			if t.v.Plan != Heap { // in the middle, a key would seem to mark a time on the axis below
				r.X += spare / 2
			}
		}
		t.paint(f, r, places, rowH)
	})
	if !isSubject {
		return
	}
	f.Figure(arrayH, func(_ *draw.Canvas, r layout.Rect) { t.array(f, r, places) })
	if hidden := t.total - places; hidden > 0 {
		f.Hidden += hidden
		(&flow.Text{Runs: rich(f.Style.Count("diagram.keys.more", hidden)), ID: flow.MorePrefix + HeapPart}).Set(f)
	}
}

// paint draws the tree below the row of its root.
func (t *tree) paint(f *flow.Flow, root layout.Rect, places int, rowH float64) {
	c := f.Canvas
	order := leftToRight(0, places)
	centre := func(i int) layout.Point {
		x := root.X + float64(slices.Index(order, i)+1)*root.W/float64(places+1)
		return layout.Point{X: math.Round(x), Y: root.Centre().Y + math.Round(float64(depth(i))*rowH)}
	}
	hasIndices := t.v.Plan == Tree && t.width(places, t.labelW+indexW) <= root.W
	sidings := make([][]layout.Point, places)
	for i := 1; i < places; i++ {
		parent := (i - 1) / 2
		edge := []layout.Point{centre(i), {X: centre(i).X, Y: centre(parent).Y}, centre(parent)}
		sidings[i] = slices.Concat(edge[1:], sidings[parent])
		t.paintEdge(c, i, edge)
	}
	for i := range min(places, t.total) {
		at, card := centre(i), &t.cards[i]
		card.Put(f, at, HeapPart).Siding = sidings[i]
		y := at.Y + f.Style.Token/2 + flow.RingGap + 14
		if hasIndices { // an index belongs to the slot, so it stays during a swap
			left := at.X - (t.labelW+indexW)/2
			c.Words(left+indexW-3, y, f.Style.Size, draw.End, draw.Text2, draw.Regular("["+strconv.Itoa(i)+"]"))
			at.X += indexW / 2
		}
		if card.Status != "" {
			c.Words(at.X, y, f.Style.Size, draw.Middle, draw.Text2, draw.Regular(card.Status)).ID = card.ID
		}
	}
}

// paintEdge joins entry i to its parent. An edge along which entries swapped is thick, and has the swap's number.
func (t *tree) paintEdge(c *draw.Canvas, i int, points []layout.Point) {
	const badgeRadius = 9.0
	edge := diagram.PaintTrack(c, 2.5, points...)
	if i >= t.total {
		c.Disc(points[0].X, points[0].Y, 5, draw.Line, draw.None, 0).Part = diagram.TrackMark
		return
	}
	parent := (i - 1) / 2
	n := slices.IndexFunc(t.step.swaps, func(swap [2]int) bool { return swap == [2]int{i, parent} || swap == [2]int{parent, i} })
	if n < 0 {
		edge.Stroke = draw.Neutral
		edge.StrokeWidth = 2
		return
	}
	edge.Stroke = draw.Wait
	edge.StrokeWidth = 4.5
	if corner := points[1]; len(t.step.swaps) > 1 {
		c.Disc(corner.X, corner.Y, badgeRadius, draw.Text, draw.None, 0)
		c.Words(corner.X, corner.Y+4.5, t.style.Size, draw.Middle, draw.Bg, draw.Bold(strconv.Itoa(n+1)))
	}
}

// array draws the entries in a row, with their indices below and the swaps of the step above.
func (t *tree) array(f *flow.Flow, r layout.Rect, places int) {
	const indent, arcH, slotH = 42, 12, diagram.SmallToken + 4
	c := f.Canvas
	pitch := (r.W - indent) / float64(places)
	x := func(i int) float64 { return r.X + indent + (float64(i)+0.5)*pitch }
	top := r.Y + arcH
	c.Words(r.X, top+18, t.style.Size, draw.Start, draw.Text2, draw.Regular(t.say("stage.tree.array")))
	for i := range places {
		c.Box(x(i)-pitch/2, top, pitch, slotH, 0, draw.Panel, draw.Soft, 1)
		c.Words(x(i), r.Bottom()-2, t.style.Size, draw.Middle, draw.Text2, draw.Regular(strconv.Itoa(i)))
	}
	for i, w := range t.entries[:min(places, t.total)] {
		c.As("slot:"+UniqueName(t.s, w.Key), func() {
			t.cards[i].Token.Paint(c, layout.Point{X: x(i), Y: top + slotH/2}, min(t.m.token, slotH-2))
		})
	}
	for _, swap := range t.step.swaps {
		if max(swap[0], swap[1]) >= places {
			continue
		}
		left := x(min(swap[0], swap[1])) + 6
		right := x(max(swap[0], swap[1])) - 6
		c.Path(draw.From(left, top-1).C(left, top-arcH, right, top-arcH, right, top-1), draw.Wait, 3)
		c.Arrow(left, top-1, draw.Down, draw.Wait, 4)
		c.Arrow(right, top-1, draw.Down, draw.Wait, 4)
	}
}
