package analysis

import "cmp"

// idleAfter is how long an event can be on its way to a key's queue.
const idleAfter = second / 4

// Idle describes a key for which no work is running, queued or delayed.
type Idle struct {
	Last     ReconcileID // its last reconcile
	Duration int64       // how long it was seen to stay idle, in ns
}

// IdleSince reports whether a key stayed idle from its last reconcile, or from a later event, until its
// controller shut down or the trace ended. Whatever an idle key has left undone stays undone. Since can be 0.
//
// A queue of structs can have several keys for one object. Then all of them must be idle, and the result is
// that of the one that ran last.
func (a *Analysis) IdleSince(k KeyID, since Seq) (last Idle, ok bool) {
	object, _ := a.KeyObject(k)
	ok = true
	for _, sibling := range a.KeysOfObject(a.Keys[k].Controller, object) {
		idle, isIdle := a.keyIdleSince(sibling, since)
		ok = ok && isIdle
		if idle.Last >= last.Last {
			last = idle
		}
	}
	return last, ok && last.Last != 0
}

func (a *Analysis) keyIdleSince(k KeyID, since Seq) (Idle, bool) {
	controller := a.Keys[k].Controller
	end := cmp.Or(a.Controllers[controller].shut, Latest)
	last := a.ReconcileAt(k, end)
	since = max(since, a.Reconciles[last].End)
	idle := Idle{last, a.ObservedAfter(controller, since)}
	switch {
	case a.Reconciles[last].End == 0: // it never ran, or it still runs
	case a.Controllers[controller].Direct: // no event could have run it
	case idle.Duration-a.HeldTime(since, 0) < idleAfter: // an event can also be held
	case len(a.Gaps) > 0 && a.Gaps[len(a.Gaps)-1].Seq > since: // it may have run in the gap
	case len(a.Pending(k, end)) > 0:
	case a.handlerLags(controller, a.At(since)+idleAfter):
	default:
		return idle, true
	}
	return idle, false
}

// RestsAfter reports whether the key of a finished reconcile was seen not to run again for longer than an event
// can take, and no request for it was waiting for a worker.
func (a *Analysis) RestsAfter(id ReconcileID) bool {
	r := &a.Reconciles[id]
	key := &a.Keys[r.Key]
	if a.IsDirect(id) {
		return false
	}
	if int(r.Number) < len(key.Reconciles) {
		next := &a.Reconciles[key.Reconciles[r.Number]]
		return a.At(next.Ready)-a.At(r.End)-a.HeldTime(r.End, next.Ready) >= idleAfter
	}
	_, queued := a.Waiting(r.Key)
	return !queued && a.ObservedAfter(key.Controller, r.End)-a.HeldTime(r.End, 0) >= idleAfter
}

// handlerLags reports whether one of a controller's handlers has yet to handle a notification from before a time.
func (a *Analysis) handlerLags(c ControllerID, before int64) bool {
	for _, l := range a.listeners {
		if len(l.pending) > 0 && a.At(l.pending[0]) < before && a.Edge(l.part, c).To != 0 {
			return true
		}
	}
	return false
}

// ObservedAfter returns how long a controller ran after an event, in ns. It does not run while its queue is paused.
// The result is negative if the controller shut down earlier.
func (a *Analysis) ObservedAfter(c ControllerID, seq Seq) int64 {
	shut := a.Controllers[c].shut
	return a.Until(shut) - a.At(seq) - a.PausedTime(c, seq, shut)
}
