package analysis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Some libraries build one queue from several. Knative and Tekton add keys to a fast or a slow lane, a
// goroutine hands them to the queue that workers read, and a fourth queue holds the delays. The analysis
// treats all layers as one controller, so that a cause follows its key to the reconcile.

// layer is the role of a controller component.
type layer uint8

const (
	undecided    layer = iota
	ownQueue           // workers read it
	laneQueue          // its keys are handed to another queue
	delayQueue         // it only delays keys for another queue
	housekeeping       // a library's own queue, which reconciles no object
)

// maxLookahead is how many events are examined to find out where a queue's first key goes.
const maxLookahead = 20_000

// maxInTransit is how many keys a lane can release before the first of them arrives.
const maxInTransit = 4

// laneKey names a key in a lane.
type laneKey struct {
	lane trace.ComponentID
	key  KeyID
}

// applyLayer reads an event of a layered or ignored queue, and reports whether it is done with it.
func (a *Analysis) applyLayer(e *trace.Event) bool {
	id := a.Rec.ComponentOf(e.Part)
	c := &a.components[id]
	if c.controller == 0 || !a.Recorded() {
		return false
	}
	if c.layer == undecided {
		a.decideLayer(id, a.seq)
	}
	switch {
	case c.layer == housekeeping:
		return e.Op != trace.Gap
	case c.layer == laneQueue && e.Op == trace.QueueAdd:
		k := a.key(e)
		cause := cmp.Or(a.recordedRequest(k), a.Keys[k].fired)
		if cause == a.Keys[k].fired {
			a.Keys[k].fired = 0
		}
		if cause != 0 {
			a.inLane[laneKey{id, k}] = append(a.inLane[laneKey{id, k}], cause)
		}
		return true
	case c.layer == laneQueue && e.Op == trace.QueueGet:
		k := a.key(e)
		a.inLane[laneKey{0, k}] = append(a.inLane[laneKey{0, k}], a.inLane[laneKey{id, k}]...)
		delete(a.inLane, laneKey{id, k})
		return true
	case c.layer == laneQueue && (e.Op == trace.QueueDone || e.Op == trace.Stack):
		return true
	case c.layer == ownQueue && e.Op == trace.Enqueue && len(a.inLane) > 0:
		return a.handOver(e)
	}
	return false
}

// handOver makes an Add stand for the requests that a lane has just released, if there are any.
func (a *Analysis) handOver(e *trace.Event) bool {
	handed := laneKey{0, a.key(e)}
	causes := a.inLane[handed]
	if len(causes) == 0 {
		return false
	}
	delete(a.inLane, handed)
	last := len(causes) - 1
	for _, id := range causes[:last] {
		a.markDirty(id, e.At)
	}
	a.setRow(uint32(causes[last]))
	return true
}

// decideLayer finds the role of a queue from the events that begin at from.
func (a *Analysis) decideLayer(id trace.ComponentID, from Seq) {
	c := &a.components[id]
	if c.layer != undecided {
		return
	}
	c.layer = ownQueue
	if isHousekeeping(a.Rec.Components()[id].Name) {
		c.layer, a.Controllers[c.controller].Hidden = housekeeping, true
		return
	}
	target, role, at := a.nextLayer(id, from)
	if target == 0 {
		return
	}
	a.decideLayer(target, at)
	if whole := a.components[target].controller; whole != c.controller {
		a.Controllers[c.controller].Hidden = true
		c.layer, c.controller = role, whole
		if role == delayQueue { // it has the name that the metrics use
			a.Controllers[whole].namedBy = id
		}
	}
}

// DelayComponent returns the component that holds the controller's delay heap.
func (c *Controller) DelayComponent() trace.ComponentID { return cmp.Or(c.namedBy, c.Component) }

// isHousekeeping reports whether client-go or k8s.io/apiserver uses the named queue to reload certificates.
func isHousekeeping(name string) bool {
	return slices.ContainsFunc([]string{"DynamicClientCertificate", "DynamicCABundle", "DynamicServingCertificate"},
		func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// nextLayer follows the first keys of a queue. If one reaches another queue that the same function
// created, it returns that queue, the role of the first, and the event that shows it.
func (a *Analysis) nextLayer(id trace.ComponentID, from Seq) (trace.ComponentID, layer, Seq) {
	first := a.Rec.Event(uint64(from))
	creator := a.creator(id)
	if creator == "" {
		return 0, 0, 0
	}
	sibling := func(e *trace.Event) (trace.ComponentID, bool) {
		other := a.Rec.ComponentOf(e.Part)
		return other, other != id && a.ControllerOf(other) != 0 && a.creator(other) == creator
	}
	if get := a.Event(Seq(a.Rec.CauseOf(first.Seq))); first.Op == trace.LimitForget && get.Op == trace.QueueGet && get.Key == first.Key {
		if other, ok := sibling(&get); ok {
			return other, delayQueue, from
		}
	}
	taken := map[trace.ID]uint64{} // the Get of each key
	for seq := uint64(from); seq <= min(a.Rec.Len(), uint64(from)+maxLookahead); seq++ {
		e, cause := a.Rec.Event(seq), a.Rec.CauseOf(seq)
		mine := a.Rec.ComponentOf(e.Part) == id
		switch {
		case e.Op == trace.QueueAdd && cause == first.Seq && !mine:
			if other, ok := sibling(&e); ok {
				return other, delayQueue, Seq(seq)
			}
		case e.Op == trace.QueueShut && mine, e.Op == trace.TestEnd && len(taken) > 0: // the next queue is a successor
			return 0, 0, 0
		case e.Op == trace.QueueGet && mine && len(taken) == maxInTransit:
			return 0, 0, 0
		case e.Op == trace.QueueGet && mine:
			taken[e.Key] = seq
		case e.Op == trace.QueueDone, len(taken) == 0:
		case e.Op == trace.Enqueue && e.Before == trace.CallAdd && taken[e.Key] != 0 && (cause == 0 || cause == taken[e.Key]):
			if other, ok := sibling(&e); ok {
				return other, laneQueue, Seq(seq)
			}
		case cause != 0 && taken[a.Rec.Event(max(cause, a.Rec.Oldest())).Key] == cause: // a worker does something with its key
			return 0, 0, 0
		}
	}
	return 0, 0, 0
}

// creator returns the function that created a component, or "".
func (a *Analysis) creator(id trace.ComponentID) string {
	if frames := a.Rec.Frames(a.Rec.Components()[id].Site); len(frames) > 0 {
		return frames[0].Func
	}
	return ""
}
