package replay

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// A test suite can stop a controller and start it again. The player goes on with each new instance.

// firstEvent returns the first event that leads to a key of a controller, or 0.
func firstEvent(a *analysis.Analysis, id analysis.ControllerID) analysis.Seq {
	keys := a.Controllers[id].Keys
	if len(keys) == 0 || len(a.Keys[keys[0]].Causes) == 0 {
		return 0
	}
	cause := &a.Causes[a.Keys[keys[0]].Causes[0]]
	return cmp.Or(a.Changes[a.Calls[cause.Call].Change].Seq, cause.Seq)
}

// instances yields the instances of the controller, each with the first event after which it is shown. It omits later
// instances that never had a key.
func (s *cast) instances(yield func(analysis.ControllerID, analysis.Seq) bool) {
	all := s.a.Controllers
	if !s.hasQueue() {
		yield(s.controller, 0)
		return
	}
	isInstance := instanceMarks(s.a, s.controller)
	first := analysis.ControllerID(slices.Index(isInstance, true))
	previous, begins := first, analysis.Seq(0)
	for id := first; int(id) < len(all); id++ {
		if id != first {
			event := firstEvent(s.a, id)
			if !isInstance[id] || event == 0 {
				continue
			}
			previous, begins = id, max(begins+1, all[previous].ShutDown(), event-1)
		}
		if !yield(id, begins) {
			return
		}
	}
}

func (s *cast) instanceAt(seq analysis.Seq) (shown analysis.ControllerID) {
	for id, begins := range s.instances {
		if begins <= seq {
			shown = id
		}
	}
	return shown
}

// handOver returns the event after which the next instance is shown, or analysis.Latest.
func (s *cast) handOver() analysis.Seq {
	for id, begins := range s.instances {
		if id > s.controller {
			return begins
		}
	}
	return analysis.Latest
}
