package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/memory"
)

const (
	// maxWork limits the statements run and objects scanned by one command.
	maxWork = 10_000_000
	// eventsPerAction is more than a hot loop records, so that the loop is reported before the run reaches its Bound.
	eventsPerAction = 10
	// checkEvery is the number of actions between two looks at the memory, and before the first forecast.
	checkEvery = 4096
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
	w.logBound()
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
	forecastAt := w.acts + checkEvery
	for a := w.first(); a != nil && a.at <= until; a = w.first() {
		if w.mustStop(start) {
			return w.cutShort()
		}
		if err := w.checkMemory(); err != nil {
			return err
		}
		if w.acts >= forecastAt && a.at > w.now {
			if err := w.forecast(until); err != nil {
				return err
			}
			forecastAt = w.acts + (w.acts-start.actions)/4 // a forecast visits every key
		}
		w.act(a)
	}
	if w.loop != nil && w.exceeds(start, MaxActions) {
		w.loop.HaltOpenChain()
		w.refresh()
	}
	return nil
}

// logBound makes a replay of the current command use the same Bound.
func (w *World) logBound() {
	if n := len(w.log); n > 0 {
		w.log[n-1].bound = w.most
	}
}

// forecast returns an error if a control loop will exceed its Bound before a time.
func (w *World) forecast(until int64) error {
	if w.loop == nil || w.most == 0 || slices.ContainsFunc(w.actors, func(a *actor) bool { return a.held }) {
		return nil
	}
	if float64(w.rec.Len())+w.loop.LeastEvents(until) < float64(w.most) {
		return nil
	}
	w.logBound()
	return fmt.Errorf("sim: the run would exceed the limit of %d events: %s", w.most-1, engine.LoadAdvice)
}

// checkMemory returns an error if a control loop has nearly filled the memory of the command that runs it.
func (w *World) checkMemory() error {
	if w.loop == nil || w.acts%checkEvery != 0 || !memory.Exhausted() {
		return nil
	}
	return fmt.Errorf("sim: the run needs more memory than is available: %s", w.loop.AdviceAtLimit(engine.LoadAdvice))
}

// cutShort returns the error of a command that had to stop, or nil if the engine has reported a loop.
func (w *World) cutShort() error {
	advice := "run for a shorter time, or use fewer objects"
	if w.loop != nil {
		if _, key := w.loop.Looping(); key != "" {
			return nil
		}
		advice = w.loop.AdviceAtLimit(engine.LoadAdvice)
	}
	return fmt.Errorf("sim: the run was cut short at t=%s by the limit for one command: %s", time.Duration(w.now), advice)
}
