package listing

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/upstream"
)

// isInView reports whether a close-up is about a group of operations.
func isInView(view string, group trace.Group) bool {
	switch group {
	case trace.GroupQueue:
		return view == "workqueue"
	case trace.GroupHeap:
		return view == "workqueue" || view == "heap" || view == "tree"
	case trace.GroupLimiter:
		return view == "workqueue" || view == "heap"
	case trace.GroupStore, trace.GroupIndex:
		return view == "store"
	case trace.GroupFIFO:
		return view == "fifo"
	}
	return false
}

// chooseMain selects the call with the step's most important event, and the later one of two equals, as a
// caption does. If wanted is not empty, only calls of those functions count. It reports whether it found one.
func (s *Step) chooseMain(view string, wanted []*upstream.Func) bool {
	const viewBonus = 100
	best := -1
	latest := make([]int, len(s.Walk.Calls)) // the position of each call's latest line
	for position := 1; position <= s.Len(); position++ {
		stop := s.Stop(position)
		latest[stop.Call] = position
		weight := stop.Op.Weight()
		if isInView(view, stop.Op.Group()) {
			weight += viewBonus
		}
		call := s.standIn(stop.Call, wanted)
		if call >= 0 && latest[call] > 0 && weight >= best {
			best, s.Main, s.decides = weight, call, s.index(latest[call])
		}
	}
	for _, position := range s.Positions(s.Main) {
		if s.Stop(position).Decides {
			s.decides = s.index(position)
		}
	}
	return s.Main >= 0
}

// standIn returns the call, or the one of its callers, that represents it. It returns -1 if none is wanted.
func (s *Step) standIn(call int, wanted []*upstream.Func) int {
	for at := call; at >= 0; at = s.Walk.Calls[at].Caller {
		c := s.Walk.Calls[at]
		if slices.Contains(wanted, c.Func) || len(wanted) == 0 && c.Leads {
			return at
		}
	}
	if len(wanted) > 0 {
		return -1
	}
	return call
}
