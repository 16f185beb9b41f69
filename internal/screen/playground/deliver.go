package playground

import (
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// Deliver lets an event pass through the informer in one step. No time passes.
var Deliver = sim.Command{Verb: "run", Text: "idle"}

func isWrite(c sim.Command) bool {
	return c.Verb == "create" || c.Verb == "update" || c.Verb == "delete"
}

// NeedsDelivery reports whether c, which has just run in w, is a write that an actor can react to at once.
func NeedsDelivery(c sim.Command, w *sim.World) bool {
	next, ok := w.Next()
	return isWrite(c) && ok && next == w.Now()
}

// IsDelivery reports whether step n of a branch delivers a write that the branch made in the step before.
func IsDelivery(b *timeline.Branch, n int) bool {
	first := n - 2
	if first < 0 || b.Parent >= 0 && first < b.Step {
		return false
	}
	steps := b.Commands(first, n)
	areSingle := len(steps[0]) == 1 && len(steps[1]) == 1
	return areSingle && isWrite(steps[0][0].Command) && steps[1][0].Command == Deliver
}
