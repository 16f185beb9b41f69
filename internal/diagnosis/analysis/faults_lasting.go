package analysis

import (
	"cmp"
	"slices"
)

// minLastingFailures is how many reconciles in a row must fail without a fault of their own.
const minLastingFailures = 3

// LastingFailure is a key that began to fail with an injected fault, and then kept failing by itself.
type LastingFailure struct {
	Fault FaultID
	Last  ReconcileID
	Count int
}

// LastingFailures returns the keys of running controllers that were in that state at an event. It has the latest
// one of each controller, newest first.
func (a *Analysis) LastingFailures(at Seq) (list []LastingFailure) {
	seen := map[KeyID]bool{0: true}
	for id := a.faultAfter(at) - 1; id > 0; id-- {
		k := a.KeyOfWrite(a.Faults[id].Write)
		controller := a.Keys[k].Controller
		isListed := slices.ContainsFunc(list, func(f LastingFailure) bool { return a.ControllerOfReconcile(f.Last) == controller })
		c := &a.Controllers[controller]
		isOpen := c.shut == 0 || at <= c.shut || at == Latest
		isRunning := !c.Direct && isOpen
		if seen[k] || isListed || !isRunning {
			continue
		}
		seen[k] = true
		if f := a.lastingFailure(k, at); f.Fault != 0 && f.Count >= minLastingFailures {
			list = append(list, f)
		}
	}
	return list
}

// lastingFailure goes back through a key's failures. Its Fault is 0 unless a fault explains the first of them.
func (a *Analysis) lastingFailure(k KeyID, at Seq) (f LastingFailure) {
	for id := a.ReconcileAt(k, at); id != 0; id = a.Before(id) {
		r, fault := &a.Reconciles[id], a.FailedBy(id)
		retriesWrite := r.Outcome != Succeeded && a.FailedWrite(id) != 0
		switch {
		case a.Inconclusive(id):
		case fault != 0:
			f.Fault = cmp.Or(f.Fault, fault)
		case r.Errored(), retriesWrite:
			f.Fault = 0
			f.Last = max(f.Last, id)
			f.Count++
		default:
			return f
		}
	}
	return f
}
