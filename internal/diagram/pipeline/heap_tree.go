package pipeline

import (
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// tree draws the delay heap twice: as a tree, which shows why entries swap, and as client-go's array.
type tree struct {
	*description
	entries []state.Wait // the first of the array
	total   int
	places  int // a step that removes an entry keeps its place
	step    heapStep
	list    *flow.List
}

// The numbers of entries in a tree of three and of four levels.
const smallTree, largeTree = 7, 15

func (d *description) tree() flow.Block {
	t := &tree{description: d, total: len(d.s.Heap), list: d.delayed()}
	t.entries = slices.Clone(d.s.Heap[:min(t.total, largeTree)])
	t.step, _ = d.lastHeapStep()
	t.places = min(max(t.total, len(t.step.order), smallTree), largeTree)
	return t
}

// Set draws the entries that have room, and lists or counts the others.
func (t *tree) Set(f *flow.Flow) {
	const arrayH, narrowestLeaf = 54, 92
	f.Ask(280, 330, 330)
	if f.Level == layout.Count {
		t.list.Set(f)
		f.Hidden += omittedFigure
		return
	}
	level := f.Level
	places := t.places
	if f.Room.W/8 < narrowestLeaf || f.Level < layout.Compact {
		places = smallTree
	}
	edgeH := 4.0
	if f.Level >= layout.Plain {
		edgeH = 8 * float64(f.Level-layout.Compact)
	}
	if f.Room.W < 600 || places > smallTree {
		f.Level = layout.Plain // large cards do not fit side by side
	}
	levels := bits.Len(uint(places))
	edgeH += min(f.Spare/float64(levels-1), 30)
	cardRoom := func(i int) float64 { return f.Room.W/float64(int(1)<<depth(i)) - 4 }
	cards := make([]flow.Card, min(places, t.total))
	cardH := flow.CardH
	for i := range cards {
		cards[i] = t.ticket(t.entries[i])
		cards[i].Verb = "[" + strconv.Itoa(i) + "]"
		cards[i].Status = readyTime(t.entries[i])
		_, h := cards[i].Size(f, cardRoom(i))
		cardH = max(cardH, h)
	}
	f.Figure(float64(levels)*(cardH+edgeH)-edgeH, func(c *draw.Canvas, r layout.Rect) {
		centre := func(i int) layout.Point {
			across := 1 << depth(i)
			return layout.Point{X: r.X + (float64(i+1-across)+0.5)*r.W/float64(across), Y: r.Y + float64(depth(i))*(cardH+edgeH) + cardH/2}
		}
		t.edges(c, centre, places)
		for i := range cards {
			cards[i].At(f, centre(i), cardRoom(i))
		}
		if edgeH > 2*badgeRadius && len(t.step.swaps) > 1 {
			t.numberSwaps(c, centre, places)
		}
	})
	f.Level = layout.OneLine // a slot has room for one line
	f.Figure(arrayH, func(c *draw.Canvas, r layout.Rect) { t.array(f, r, places) })
	f.Level = level
	rest := flow.List{Total: t.total - len(cards), Unit: "diagram.keys.more"}
	for _, c := range t.list.Cards {
		if c.Pinned && !slices.ContainsFunc(cards, func(drawn flow.Card) bool { return drawn.ID == c.ID }) {
			rest.Cards = append(rest.Cards, c)
		}
	}
	rest.Set(f)
}

func readyTime(w state.Wait) string { return "@" + strings.ReplaceAll(draw.Exact(w.Due), " ", "") }

// depth returns the level of entry i. The root has level 0.
func depth(i int) int { return bits.Len(uint(i+1)) - 1 }

// edges joins parents and children. An edge along which entries swapped is thick.
func (t *tree) edges(c *draw.Canvas, centre func(int) layout.Point, places int) {
	for i := range places {
		at := centre(i)
		parent := (i - 1) / 2
		edge := draw.Shape{Kind: draw.Path, Segs: path([]layout.Point{centre(parent), at}).Segs, Stroke: draw.Neutral, StrokeWidth: 1.5}
		if i >= t.total {
			edge.Stroke = draw.Line
			c.Disc(at.X, at.Y, 4, draw.Line, draw.None, 0)
		} else if slices.Contains(t.step.swaps, [2]int{i, parent}) || slices.Contains(t.step.swaps, [2]int{parent, i}) {
			edge.Stroke = draw.Wait
			edge.StrokeWidth = 5
		}
		if i > 0 {
			c.Add(edge)
		}
	}
}

// array draws the entries in a row, with their indices below and the swaps of the step above.
func (t *tree) array(f *flow.Flow, r layout.Rect, places int) {
	const indent, arcH = 42, 12
	c := f.Canvas
	pitch := (r.W - indent) / float64(places)
	x := func(i int) float64 { return r.X + indent + (float64(i)+0.5)*pitch }
	top := r.Y + arcH
	c.Words(r.X, top+18, t.style.Size, draw.Start, draw.Text2, draw.Regular(t.say("stage.tree.array")))
	for i := range places {
		c.Box(x(i)-pitch/2, top, pitch, flow.CardH+4, 0, draw.Panel, draw.Soft, 1)
		c.Words(x(i), r.Bottom()-2, t.style.Size, draw.Middle, draw.Text2, draw.Regular(strconv.Itoa(i)))
	}
	for i, w := range t.entries[:min(places, t.total)] {
		card := t.card("slot:"+UniqueName(t.s, w.Key), w.Key)
		card.Edge = draw.Wait
		timed := card
		timed.Status = readyTime(w)
		if _, h := timed.Size(f, pitch-2); h == flow.CardH {
			card = timed
		}
		card.At(f, layout.Point{X: x(i), Y: top + flow.CardH/2 + 2}, pitch-2)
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

const badgeRadius = 9.0

// numberSwaps gives the order of the swaps along the edges.
func (t *tree) numberSwaps(c *draw.Canvas, centre func(int) layout.Point, places int) {
	for n, swap := range t.step.swaps {
		parent := min(swap[0], swap[1])
		child := max(swap[0], swap[1])
		if child >= min(places, t.total) || (child-1)/2 != parent {
			continue
		}
		x := (centre(parent).X + centre(child).X) / 2
		y := (centre(parent).Y + centre(child).Y) / 2
		c.Disc(x, y, badgeRadius, draw.Text, draw.None, 0)
		c.Words(x, y+4.5, t.style.Size, draw.Middle, draw.Bg, draw.Bold(strconv.Itoa(n+1)))
	}
}
