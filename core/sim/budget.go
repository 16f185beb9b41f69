package sim

import (
	"fmt"
	"time"
)

const (
	// maxWork limits the statements run and objects scanned by one command.
	maxWork = 10_000_000
	// eventsPerAction is more than a hot loop records, so that the loop is reported before the run reaches its Bound.
	eventsPerAction = 10
)

// effort is how much a World has computed.
type effort struct {
	actions uint64
	work    int
}

func (w *World) effort() effort {
	if w.loop == nil {
		return effort{actions: w.acts}
	}
	return effort{w.acts, w.loop.Work()}
}

// exceeds reports whether the World has done so many actions, or maxWork, since start.
func (w *World) exceeds(start effort, actions uint64) bool {
	now := w.effort()
	return now.actions-start.actions >= actions || now.work-start.work >= maxWork
}

// mustStop reports whether the command that began at start has reached a limit. A larger Bound replaces MaxActions.
//
// Size alone does not make a loop. But a loop of thousands of objects reaches the limit before any chain is
// engine.MaxChain long, so a large command also stops at a shorter chain, and pauses the workers.
func (w *World) mustStop(start effort) bool {
	if !w.exceeds(start, MaxActions) {
		return w.full()
	}
	if n := len(w.log); n > 0 {
		w.log[n-1].bound = w.most
	}
	isNearLimit := w.exceeds(start, w.most/eventsPerAction)
	if w.loop != nil && w.loop.HaltIfLooping(isNearLimit) {
		w.refresh()
		return true
	}
	return w.full() || w.exceeds(start, w.most)
}

// drain runs everything that is due up to a time. It fails if it stops at a limit without finding a loop.
func (w *World) drain(until int64) error {
	start := w.effort()
	for a := w.first(); a != nil && a.at <= until; a = w.first() {
		if w.mustStop(start) {
			return w.cutShort()
		}
		w.act(a)
	}
	if w.loop != nil && w.exceeds(start, MaxActions) {
		w.loop.HaltOpenChain()
		w.refresh()
	}
	return nil
}

// cutShort returns the error of a command that had to stop, or nil if the engine has reported a loop.
func (w *World) cutShort() error {
	advice := "run for a shorter time, or use fewer objects"
	if w.loop != nil {
		if _, key := w.loop.Looping(); key != "" {
			return nil
		}
		advice = w.loop.AdviceAtLimit(advice)
	}
	return fmt.Errorf("sim: the run was cut short at t=%s by the limit for one command: %s", time.Duration(w.now), advice)
}
