package pipeline

import (
	"math"
	"math/bits"
	"slices"

	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// tree draws the delay heap with its root on the track. The edges are tracks too. A heap that does not fit is a
// lane, in the order in which its keys are due.
type tree struct {
	*description
	cards  []flow.Card // in the order of the array
	labelW float64     // of the widest time, px
	lane   flow.Lane
}

// smallTree is the number of entries in a tree of three levels.
const smallTree = 7

func (d delayParts) tree() flow.Block {
	t := &tree{description: d.description, lane: flow.Lane{List: d.delayed(), ExitLeft: true, Open: true}}
	if total := len(d.s.Heap); d.s.Priorities() || total > smallTree || len(t.lane.Cards) > total {
		return t.lane
	}
	for _, w := range d.s.Heap {
		c := d.ticket(w)
		t.labelW = max(t.labelW, draw.TextWidth(c.Status, d.style.Size, false, false))
		t.cards = append(t.cards, c)
	}
	return t
}

// depth returns the level of entry i. The root has level 0.
func depth(i int) int { return bits.Len(uint(i+1)) - 1 }

// width returns the width at which a token passes the labels of a tree with some places.
func (t *tree) width(places int) float64 {
	if places <= 1 {
		return t.labelW
	}
	return float64(places+1) * (t.m.token + 2*flow.RingGap + t.labelW) / 2
}

// leftToRight returns the entries of the subtree at i, in a heap of n, in the order in which they are drawn.
func leftToRight(i, n int) []int {
	if i >= n {
		return nil
	}
	return slices.Concat(leftToRight(2*i+1, n), []int{i}, leftToRight(2*i+2, n))
}

// Set draws the tree, or the lane if the tree has no room.
func (t *tree) Set(f *flow.Flow) {
	places := max(1, len(t.cards))
	levels := depth(places-1) + 1
	w := t.width(places)
	f.Ask(1.6*t.m.gutter, t.width(min(places, 3)), w)
	isTooLow := f.Level == layout.Count || levels > 1 && f.Level < layout.Plain
	if w > f.Room.W || isTooLow {
		t.lane.Set(f)
		return
	}
	rowH := f.Style.Token + 2*flow.RingGap
	f.Figure(float64(levels-1)*rowH+f.Style.LaneH()+flow.LabelH+3, func(_ *draw.Canvas, r layout.Rect) {
		r.H = f.Style.LaneH()
		t.lane.PaintFrame(f, r)
		spare := max(0, r.W-max(w, 70*float64(places+1))) // a few keys stay together
		r.W -= spare
		if t.v.Plan != Heap { // in the middle, a key would seem to mark a time on the axis below
			r.X += spare / 2
		}
		t.paint(f, r, places, rowH)
	})
}

// paint draws the tree below the row of its root.
func (t *tree) paint(f *flow.Flow, root layout.Rect, places int, rowH float64) {
	c := f.Canvas
	order := leftToRight(0, places)
	centre := func(i int) layout.Point {
		x := root.X + float64(slices.Index(order, i)+1)*root.W/float64(places+1)
		return layout.Point{X: math.Round(x), Y: root.Centre().Y + math.Round(float64(depth(i))*rowH)}
	}
	sidings := make([][]layout.Point, places)
	for i := 1; i < places; i++ {
		parent := (i - 1) / 2
		edge := []layout.Point{centre(i), {X: centre(i).X, Y: centre(parent).Y}, centre(parent)}
		sidings[i] = slices.Concat(edge[1:], sidings[parent])
		diagram.PaintTrack(c, 2, edge...).Stroke = draw.Neutral
	}
	for i := range t.cards {
		at, card := centre(i), &t.cards[i]
		card.Put(f, at, HeapPart).Siding = sidings[i]
		y := at.Y + f.Style.Token/2 + flow.RingGap + 14
		if card.Status != "" {
			c.Words(at.X, y, f.Style.Size, draw.Middle, draw.Text2, draw.Regular(card.Status)).ID = card.ID
		}
	}
}
