package share

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
)

// This file keeps a shared block from resting on a step whose picture is empty.

// restingStep returns the step of the open run on which a block should rest instead of step n.
func (dl *Dialog) restingStep(n int) int {
	h := dl.Head()
	isCaptioned := h.Lesson != nil && n < len(h.Lesson.Items) && h.Lesson.Items[n].Beat != ""
	for earlier := n; earlier >= h.Line.First(); earlier-- {
		if dl.isEmptyAt(earlier) {
			continue
		}
		if isCaptioned { // its point can be that everything has gone
			return n
		}
		return earlier
	}
	// Nothing has happened yet, so the figure plays up to its last picture.
	for later := h.Line.Last(); later > n; later-- {
		if !dl.isEmptyAt(later) {
			return later
		}
	}
	return n
}

// isEmptyAt reports whether the view has no key, no object and no waiting caller at step n.
func (dl *Dialog) isEmptyAt(n int) bool {
	line := dl.Head().Line
	if dl.HasLoop() || dl.ShowsSequence() {
		return n == line.First()
	}
	s := line.At(n)
	isActive := func(w state.Worker) bool { return w.Busy || w.Blocked }
	hasFailed := func(k state.Key) bool { return k.Failures > 0 }
	hasKeys := len(s.Queue)+len(s.Heap) > 0 || slices.ContainsFunc(s.Workers, isActive) || slices.ContainsFunc(s.Keys, hasFailed)
	if hasKeys || s.Shut || s.Paused {
		return false
	}
	if slices.Contains([]string{pipeline.Workqueue, pipeline.Heap, pipeline.Tree, "limiter"}, dl.Plan()) {
		return true
	}
	items := len(s.Store.Items) + len(s.Server.Objects.Items) + len(s.FIFO.Trays) + len(s.FIFO.Tape) + len(s.Factory)
	return items == 0 && !s.Structure.PopWaits && s.Structure.Call.Deltas == nil
}
