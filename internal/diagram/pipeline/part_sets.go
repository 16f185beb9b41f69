package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// maxListed is how many keys a sentence names.
const maxListed = 3

// sets describes the keys that are both dirty and processing, and below them those that are only processing.
func (d queueParts) sets() {
	d.unused[BothPart] = !d.needsOverlap()
	d.part(BothPart).Add(d.overlap())
	d.part(ProcessingPart).Add(d.processing())
	d.part(donePart).Add(flow.Func(func(f *flow.Flow) { f.Ask(0, 0, 48) }))
	d.part(outsidePart)
}

// overlap returns the keys that are in both sets, with their label.
func (d queueParts) overlap() flow.Block {
	inBoth, keys := d.text(diagram.BothTitle), d.heldRow(true)
	if d.columns.isTight {
		return flow.Sequence(labelAbove(inBoth), keys)
	}
	top := diagram.BadgeReach
	if d.v.roomy() && d.inChapter(func(step Step) bool { return step.State.Returned() }) { // for the sign Done
		top = flow.HeadingH - 4
	}
	label := flow.Func(func(f *flow.Flow) {
		inBoth.Line(f, f.Place(f.Room.W, 0).Inset(layout.Insets{Left: 7, Top: (f.Style.LaneH() - flow.LineH) / 2}), draw.Start)
	})
	return flow.Sequence(space(top), d.besideTitle(keys, label))
}

// processing returns the keys that are only processing, with the set's title and their notes.
func (d queueParts) processing() flow.Block {
	c := &d.columns
	title, keys := d.title(ProcessingPart, diagram.ProcessingTitle), d.heldRow(false)
	var notes []flow.Block
	for _, h := range c.held {
		isCopy := strings.HasSuffix(h.ID, "+")
		hasNote := !isCopy && h.Status != ""
		hasRoom := c.n > 0 && len(notes) < maxListed-1
		if !hasNote || !hasRoom {
			continue
		}
		card := h.Fit(d.m.token, c.titleW)
		card.Name = ""
		notes = append(notes, flow.From(layout.OneLine, card.Footnote(false)))
	}
	if !c.isTight {
		return d.besideTitle(flow.Sequence(space(flow.HeadingH), keys),
			flow.Sequence(flow.Heading(title), space(d.style.LaneH()), flow.Sequence(notes...)))
	}
	title.Gloss = nil
	above := labelAbove(title)
	if d.titleIsBelow() {
		above, notes = space(flow.HeadingH), slices.Insert(notes, 0, flow.Block(title))
	}
	return flow.Func(func(f *flow.Flow) {
		f.Ask(max(c.width()+c.beside(0), c.titleW), 0, 0)
		flow.Sequence(above, keys).Set(f)
		if c.hasLabelsBelow {
			f.Columns(flow.Column{X: f.Room.W + tightOverhang - c.titleW, W: c.titleW, Blocks: notes})
		}
	})
}

// titleIsBelow reports whether a key can rise to the overlap, and would cover a title above its column.
func (d queueParts) titleIsBelow() bool { return d.needsOverlap() || d.inChapter(usedOverlap) }

// labelAbove returns a line with a label at its right end.
func labelAbove(label *flow.Text) flow.Block {
	return flow.Func(func(f *flow.Flow) { label.Line(f, f.Place(f.Room.W, flow.HeadingH), draw.End) })
}

// usedOverlap reports whether a key is in both sets, or has returned from there to the queue.
func usedOverlap(step Step) bool {
	s := step.State
	isInBoth := func(key trace.ID) bool { return heldPlace(s, s.Look(key).Bits) == BothPart }
	return s.Returned() || slices.ContainsFunc(s.Totals().Processing, isInBoth)
}

// needsOverlap reports whether the step needs the place for keys that are both dirty and processing.
func (d queueParts) needsOverlap() bool {
	if d.s.Priorities() { // a locked key's next entry waits in the lane
		return false
	}
	// The boxes must not move when such a key appears, so they keep its place if the next steps are unknown.
	isOpenEnded := d.v.Sizer.Steps == nil || d.v.Live != nil || d.v.Controls.hasQueueSlots()
	isCompared := d.v.Branched || d.v.Plan == OnlySets
	wasInBoth := func(e trace.Event) bool { return e.Op == trace.QueueAdd && heldPlace(d.s, e.After) == BothPart }
	isUsed := usedOverlap(d.Step) || slices.ContainsFunc(d.events, wasInBoth)
	return isOpenEnded || isCompared || isUsed
}

func space(h float64) flow.Block { return flow.Func(func(f *flow.Flow) { f.Space(h) }) }

// besideTitle returns the keys of a set, with the set's title at their right.
func (d queueParts) besideTitle(keys, title flow.Block) flow.Block {
	c := &d.columns
	return flow.Func(func(f *flow.Flow) {
		if c.n > 0 {
			f.Ask(c.width()+c.titleW, 0, 0)
		} else {
			f.Ask(2.5*d.m.gutter+c.titleW, 0, 5*d.m.gutter+c.titleW)
		}
		w := f.Room.W - c.titleW
		f.Columns(flow.Column{W: w, Blocks: []flow.Block{keys}}, flow.Column{X: w, W: c.titleW, Blocks: []flow.Block{title}})
	})
}

// heldRow draws the keys in processing that are dirty, or those that are not.
func (d queueParts) heldRow(dirty bool) flow.Block {
	c := &d.columns
	list := &flow.List{Place: ProcessingPart, Unit: "diagram.keys"}
	drop := c.drop
	if dirty {
		list.Place = BothPart
		drop = 0
	}
	lane := flow.Lane{List: list, Open: true}
	if c.n == 0 {
		for _, h := range c.held {
			if h.dirty == dirty && (!h.Ghost || h.Pinned) {
				h.Name = ""
				list.Cards = append(list.Cards, h.Card)
			}
			if h.dirty == dirty && !h.Ghost {
				list.Total++
			}
		}
		return lane
	}
	return flow.Func(func(f *flow.Flow) {
		right := f.Room.Right() // of the whole set
		if !c.isTight {
			right += c.titleW
		}
		f.Figure(f.Style.LaneH()+drop, func(_ *draw.Canvas, r layout.Rect) {
			r.H -= drop
			f.Stops = append(f.Stops, flow.Stop{Place: list.Place, At: point(c.x(right, 0), r.Centre().Y)})
			for _, h := range c.held {
				if h.dirty == dirty {
					x, w := c.span(right, h.column)
					card := h.Fit(f.Style.Token, w-columnMargin)
					card.Put(f, layout.Point{X: x, Y: r.Centre().Y + drop}, list.Place)
				}
			}
		})
		if d.v.Plan == OnlySets && !dirty {
			f.Figure(flow.LabelH, func(_ *draw.Canvas, r layout.Rect) {
				for i, w := range d.s.Workers {
					x, room := c.span(right, i)
					name := draw.Bold(d.workerName(w, room-6))
					f.Canvas.Words(x, r.Bottom()-4, f.Style.Size, draw.Middle, draw.Text, name)
				}
			})
		}
	})
}

// setFrames draws the dirty and processing sets, which overlap if a key can be in both.
func (p *painter) setFrames(queue *layout.Node) {
	const apart = 3 // px between borders that run side by side
	dirty, processing := queue.Rect, p.nodes[ProcessingPart].Rect
	if both := p.nodes[BothPart]; both != nil {
		dirty, processing = dirty.Union(both.Rect), processing.Union(both.Rect)
		processing.W -= apart
	}
	diagram.PaintSets(&p.Canvas, dirty, processing)
	lane := queue.Inner().Inset(layout.Insets{Left: 4 - queue.Pad.Left, Top: -2, Right: 2 - queue.Pad.Right, Bottom: -2})
	p.rect(lane, panelRadius, draw.None, draw.None).ID = "zone:" + QueuePart
}

// keyCard returns the card of a key. Each earlier copy of the key adds a plus sign to its ID.
func (d queueParts) keyCard(k state.Key, copies int) flow.Card {
	c := d.queueKey(KeyID(d.s, k.ID), k.ID)
	c.ID += strings.Repeat("+", copies)
	return c
}

func markViolation(c *flow.Card, status string) {
	c.Edge = draw.Err
	c.Status = status
}

// holders returns how many cards a key has in the processing set.
func (d queueParts) holders(k state.Key) int {
	if k.Bits&trace.Processing == 0 {
		return 0
	}
	n := 0
	for i := range d.s.Workers {
		if w := &d.s.Workers[i]; w.Busy && w.Key == k.ID {
			n++
		}
	}
	return max(n, 1)
}

// isDuplicate reports whether a key is in two places, which violates an invariant.
func (d queueParts) isDuplicate(k state.Key) bool {
	if len(d.s.Broken) == 0 {
		return false
	}
	places := d.holders(k)
	for _, key := range d.s.Queue {
		if key == k.ID && !d.locked(key) {
			places++
		}
	}
	return places > 1
}
