package pipeline

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// tree draws the delay heap with its root on the track. A heap that does not fit is a
// lane, in the order in which its keys are due.
type tree struct {
	*description
	cards  []flow.Card // in the order of the array
	labelW float64     // of the widest time, px
	nameW  float64     // of the widest token, px
	lane   flow.Lane
}

// ringsW is the width that an entry needs besides its token, px.
const ringsW = 2*flow.RingGap + 2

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
		t.nameW = max(t.nameW, c.Token.Width(d.m.token))
		t.cards = append(t.cards, c)
	}
	return t
}

// cell returns the width that an entry on the lowest level needs for a token of some width.
func (t *tree) cell(tokenW float64) float64 {
	return max(t.m.token+t.labelW, tokenW+4) + 2*flow.RingGap
}

// Set draws the tree, or the lane if the tree has no room.
func (t *tree) Set(f *flow.Flow) {
	lowest := diagram.HeapLevel(max(0, len(t.cards)-1))
	leaves := float64(int(1) << lowest)
	named := t.cell(t.style.Widest)
	f.Ask(max(1.6*t.m.gutter, t.nameW+ringsW), min(leaves, 2)*t.cell(t.nameW), leaves*named)
	isTooLow := f.Level == layout.Count || lowest > 0 && f.Level < layout.Plain
	needsNoTree := lowest == 0 && t.v.Plan != Heap
	if isTooLow || needsNoTree || leaves*t.cell(t.nameW) > f.Room.W {
		t.lane.Set(f)
		return
	}
	rowH := f.Style.Token + 2*flow.RingGap
	if t.style.Widest > t.m.token { // a wide token would touch the label of its parent
		rowH += flow.LabelH
	}
	f.Figure(float64(lowest)*rowH+f.Style.LaneH()+flow.LabelH+3, func(_ *draw.Canvas, r layout.Rect) {
		const roomyCell = 130
		r.H = f.Style.LaneH()
		t.lane.PaintFrame(f, r)
		spare := max(0, r.W-leaves*max(named, roomyCell)) // a few keys stay together
		r.W -= spare
		if t.v.Plan != Heap { // in the middle, a key would seem to mark a time on the axis below
			r.X += spare / 2
		}
		t.paint(f, r, rowH)
	})
}

// paint draws the tree below the row of its root.
func (t *tree) paint(f *flow.Flow, root layout.Rect, rowH float64) {
	for i := range t.cards {
		at, _ := diagram.HeapSlot(root.Centre(), root.W, rowH, i)
		card := &t.cards[i]
		item := card.Put(f, at, HeapPart)
		if i > 0 {
			parent, _ := diagram.HeapSlot(root.Centre(), root.W, rowH, (i-1)/2)
			diagram.PaintHeapEdge(f.Canvas, at, parent)
			item.Siding = []layout.Point{{X: at.X, Y: root.Centre().Y}}
		}
		if y := at.Y + f.Style.Token/2 + flow.RingGap + 14; card.Status != "" {
			f.Canvas.Words(at.X, y, f.Style.Size, draw.Middle, draw.Text2, draw.Regular(card.Status)).ID = card.ID
		}
	}
}
