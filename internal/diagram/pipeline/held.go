package pipeline

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/flow"
)

// heldKey is a key in the processing set, or the outline of one that left it in this step.
type heldKey struct {
	flow.Card
	row   int // its worker's index; a key whose worker has moved on without Done comes after the workers
	dirty bool
}

// workerRows returns how many rows the workers have. A queue without workers shows where one would be.
func (d *description) workerRows() int { return max(1, len(d.s.Workers)) }

// heldKeys returns the keys in the processing set, and the outlines of those that this step finished.
func (d queueParts) heldKeys() (held []heldKey) {
	held = slices.Grow(held, len(d.keys.Processing))
	copies := map[trace.ID]int{}
	taken := map[int]bool{-1: true}
	rowOf := func(actor uint16) int {
		return slices.IndexFunc(d.s.Workers, func(w state.Worker) bool { return w.Actor == actor })
	}
	add := func(k state.Key, actor uint16, row int) *flow.Card {
		h := heldKey{d.keyCard(k, copies[k.ID]), row, heldPlace(d.s, k.Bits) == BothPart}
		if d.hasFailed(k.ID) {
			h.Token.Failed = true
			h.Status = d.say("diagram.failed")
		}
		h.Which = int64(actor)
		if h.dirty && k.Bits&trace.Queued == 0 {
			h.Token.Count = k.Merged
		}
		copies[k.ID]++
		taken[row] = true
		held = append(held, h)
		return &held[len(held)-1].Card
	}
	// A busy worker's key is in its row. After Done without Get, two workers can have the same one.
	for i, w := range d.s.Workers {
		if k, _ := d.s.Key(w.Key); d.isWorking(w) && k.Bits&trace.Processing != 0 {
			if c := add(k, w.Actor, i); d.isDuplicate(k) {
				markViolation(c, d.say("stage.twice"))
			}
		}
	}
	// The other keys of the set still wait for Done. One whose row is taken gets a row below the workers.
	extra := 0
	for _, key := range d.keys.Processing {
		if copies[key] > 0 {
			continue
		}
		k, _ := d.s.Key(key)
		row := rowOf(k.Actor)
		if taken[row] {
			row = d.workerRows() + extra
			extra++
		}
		switch c := add(k, k.Actor, row); {
		case d.v.HoldsSeveral: // a program may call Done later, so this is no fault
			c.Status = d.say("stage.left")
		case !d.ended():
			markViolation(c, d.say("stage.left"))
		}
	}
	// A free row shows the outline of the last key that its worker finished, or Done would leave no sign.
	for _, e := range slices.Backward(d.events) {
		if e.Op != trace.QueueDone && e.Op != trace.QueueStray {
			continue
		}
		k, _ := d.s.Key(e.Key)
		hasLeft := k.Bits == 0 && copies[e.Key] == 0 && !d.returns(e.Key)
		if row := max(0, rowOf(e.Actor)); hasLeft && !taken[row] {
			c := add(k, e.Actor, row)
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

// hasFailed reports whether this step counted a failure in a key's latest reconcile.
func (d *description) hasFailed(key trace.ID) bool {
	for _, e := range slices.Backward(d.events) {
		if e.Key == key && (e.Op == trace.LimitWhen || e.Op == trace.QueueGet) {
			return e.Op == trace.LimitWhen
		}
	}
	return false
}
