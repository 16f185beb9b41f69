package pipeline

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// maxListed is how many keys a sentence names.
const maxListed = 3

// sets describes the queue, the keys that are both dirty and processing, and those that are only processing.
func (d *description) sets() {
	d.queue()
	both := &flow.List{Unit: "diagram.keys", Squares: draw.Proc}
	only := &flow.List{Unit: "diagram.keys", Squares: draw.Proc}
	add := func(c flow.Card) {
		list := only
		if c.Dirty {
			list = both
		}
		list.Total++
		if len(list.Cards) < MaxNamed || c.Pinned {
			list.Cards = append(list.Cards, c)
		}
	}
	var again flow.Block
	seen := map[trace.ID]int{}
	for _, w := range d.s.Workers {
		k, _ := d.s.Key(w.Key)
		if !w.Busy || k.Bits&trace.Processing == 0 {
			continue
		}
		c := d.keyCard(k, seen[k.ID])
		c.Note = d.brief(w.Name)
		if d.isDuplicate(k) {
			markViolation(&c, d.say("stage.twice"))
		}
		if c.Dirty {
			again = d.addedAgain(k, c.Note)
		}
		seen[k.ID]++
		add(c)
	}
	for _, key := range d.keys.Processing {
		if k, _ := d.s.Key(key); seen[key] == 0 {
			c := d.keyCard(k, 0)
			if !d.ended() {
				markViolation(&c, d.say("stage.left"))
			}
			add(c)
		}
	}
	only.Cards = append(only.Cards, d.finishedKeys()...)

	p := d.part(BothPart)
	p.Add(flow.From(layout.OneLine, d.text("stage.both.owed")), both)
	if both.Total == 1 && again != nil {
		p.Add(again)
	}
	if d.v.Plan != All { // the sets keep their proportions while they are empty
		d.parts[QueuePart].Add(flow.Func(func(f *flow.Flow) { f.Ask(0, 0, 230) }))
	}
	if d.v.Plan == Workqueue || d.v.Plan == OnlySets {
		p.Add(flow.Func(func(f *flow.Flow) { f.Ask(0, 0, 220) }))
	}
	d.part(ProcessingPart).Add(d.title(ProcessingPart, "diagram.processing"), only)
	d.part(outsidePart).Add(flow.From(layout.Plain, d.text("stage.outside")))
}

// addedAgain explains why a key is in both sets.
func (d *description) addedAgain(k state.Key, worker string) flow.Block {
	if d.locked(k.ID) && k.Bits&trace.Queued != 0 { // the Add that queued it counts too
		k.Merged++
	}
	if k.Merged == 0 || d.v.Plan != Workqueue {
		return nil
	}
	return flow.From(layout.Plain, d.text("diagram.again", "n", draw.Number(k.Merged), "worker", worker))
}

// keyCard returns the card of a key. Each earlier copy of the key adds a plus sign to its ID.
func (d *description) keyCard(k state.Key, copies int) flow.Card {
	c := d.card(KeyID(d.s, k.ID), k.ID)
	c.ID += strings.Repeat("+", copies)
	c.IsKey = true
	c.Dirty = k.Bits&trace.Dirty != 0
	c.Processing = k.Bits&trace.Processing != 0
	return c
}

func markViolation(c *flow.Card, status string) {
	c.Edge = draw.Err
	c.Dashed = true
	c.Status = status
}

// holders returns how many cards a key has in the processing set.
func (d *description) holders(k state.Key) int {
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
func (d *description) isDuplicate(k state.Key) bool {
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

// finishedKeys returns the outlines of the last keys that left both sets in this step.
func (d *description) finishedKeys() (ghosts []flow.Card) {
	var seen []trace.ID
	for _, e := range slices.Backward(d.events) {
		if e.Op != trace.QueueDone && e.Op != trace.QueueStray {
			continue
		}
		k, _ := d.s.Key(e.Key)
		wanted := len(ghosts) == 0 || d.isPinned(e.Key)
		if k.Bits == 0 && wanted && !slices.Contains(seen, e.Key) {
			c := d.card("", e.Key)
			c.Part = "key " + UniqueName(d.s, e.Key)
			c.Status = d.say("diagram.done")
			c.IsKey = true
			c.Ghost = true
			ghosts = append(ghosts, c)
			seen = append(seen, e.Key)
		}
	}
	return ghosts
}
