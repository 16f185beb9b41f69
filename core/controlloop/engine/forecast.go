package engine

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// A reconciler is deterministic. Once every key has been reconciled since the last change, each later reconcile
// repeats the previous one of its key. This file uses that to tell early that a run cannot end within its limit.

// These are the fewest events that any queue and engine record.
const (
	eventsAroundReconcile = 8 // to requeue a key, take it and finish it
	eventsPerResync       = 3 // for each cached object
)

// round describes one reconcile. Times are in nanoseconds.
type round struct {
	repeats bool // it has finished, and is not part of a possible loop
	changes int  // simulation.changes at its start
	events  float64
	takes   float64
	delay   float64 // the longest time until the key is ready again, or 0 if there is none
}

// endRound saves the worker's reconcile as the last one of its key.
func (w *worker) endRound(outcome string, requeueAfter time.Duration) {
	w.round.repeats = w.chain == 0 && w.key.spins == 0
	switch outcome {
	case "ok", "TerminalError":
	case "RequeueAfter":
		w.round.delay = float64(requeueAfter)
	default:
		if w.c.bucket == nil { // a token bucket has no longest delay
			w.round.delay = float64(w.c.longestBackoff())
		}
	}
	w.key.last = w.round
}

// countChange counts a new version of an object, unless only times in its status differ. Either object can be nil.
func (e *simulation) countChange(old, current object) {
	if old == current || e.cfg.Audit {
		return
	}
	if old == nil || current == nil {
		e.changes++
		return
	}
	fields := e.Program().Kind(current.Kind).Fields
	isTime := func(f script.Field) bool { return f.Type == script.Time }
	matters := func(path string) bool {
		return !strings.HasPrefix(path, apiserver.StatusPrefix) || !slices.Contains(fields, script.Field{Path: path, Type: script.Time})
	}
	// Several controllers can conflict, even over a timestamp.
	mayBeHeartbeat := len(e.controllers) == 1 && slices.ContainsFunc(fields, isTime)
	if !mayBeHeartbeat || slices.ContainsFunc(apiserver.Changed(old, current), matters) {
		e.changes++
	}
}

// LeastEvents returns a lower bound for the events from now until a time, if no actor is held and no command is
// given. It returns 0 unless the run has begun to repeat itself.
func (e *simulation) LeastEvents(until int64) (events float64) {
	if !e.isSteady() {
		return 0
	}
	span := float64(until - e.now())
	for _, c := range e.controllers {
		events += c.leastEvents(span)
	}
	for _, f := range e.informers {
		if e.cfg.Resync >= time.Second && len(f.handlers) > 0 { // client-go raises a shorter period
			events += math.Floor(span/float64(e.cfg.Resync)) * float64(eventsPerResync*len(f.store.List()))
		}
	}
	return events
}

func (e *simulation) isSteady() bool {
	isWorking := e.running && !e.terminating && e.looping == nil && e.Synced()
	if !isWorking || e.variant.Client.QPS > 0 {
		return false
	}
	for _, a := range e.actors {
		if _, _, hasWork := a.Next(); hasWork && a.Role != Timer && a.Role != Worker {
			return false
		}
	}
	return !slices.ContainsFunc(e.controllers, (*controller).canChange)
}

// canChange reports whether a later reconcile can differ from the last one of its key.
func (c *controller) canChange() bool {
	for _, k := range c.keys {
		if !k.last.repeats || k.last.changes != c.e.changes || k.chain > 0 {
			return true
		}
	}
	readsTime := false
	script.Walk(c.Body, func(s *script.Stmt) {
		onlyStamps := s.Op == script.Set && s.X.Op == "now"
		readsTime = readsTime || !onlyStamps && s.Contains(func(x *script.Expr) bool { return x.Type == script.Time })
	})
	isInChain := slices.ContainsFunc(c.workers, func(w *worker) bool { return w.chain > 0 })
	return readsTime || isInChain || script.Uses(c.Body, "attempt", "expecting", "nowSeconds")
}

// leastEvents holds for any priorities: at each moment, either no key waits for a worker or all workers are busy.
func (c *controller) leastEvents(span float64) float64 {
	withoutWaits, whileBusy, unfinished := 0.0, math.Inf(1), 0.0
	for _, k := range c.keys {
		r := k.last
		if r.delay > 0 {
			withoutWaits += math.Floor(span/(r.delay+r.takes)) * r.events
		}
		if r.takes > 0 {
			whileBusy = min(whileBusy, math.Floor(span/r.takes)*r.events*float64(c.Workers))
		}
		unfinished += r.events
	}
	return max(min(withoutWaits, whileBusy)-unfinished, 0)
}
