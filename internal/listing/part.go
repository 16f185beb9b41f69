package listing

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// Part selects the lines of a walk that lead to some of its events.
type Part struct {
	After, Last uint64 // the events after After, up to Last
	Key         string // calls about this key are the most important

	// If Func is set, the part is instead that function's latest call for Key that has Value among its values.
	Func  *upstream.Func
	Value string
}

// NewPart returns a Step that visits only a part of a walk. If function is not empty and runs, it is the main call.
func NewPart(lib *Library, w *walk.Walk, part Part, function string) *Step {
	s := NewStep(lib, w, "", upstream.Author{})
	s.end = walk.Moment{Seq: part.Last}
	belongs := s.leadsTo(part)
	if part.Func != nil {
		belongs = s.isInCall(part)
	}
	s.visited = slices.DeleteFunc(s.visited, func(stop int) bool { return !belongs[stop] })
	s.choose(preference{key: part.Key, function: function})
	return s
}

// leadsTo reports for each stop whether it belongs to one of the part's events. A line belongs to the next event
// of its call, or else to the latest event.
func (s *Step) leadsTo(part Part) []bool {
	w := s.Walk
	belongs := make([]bool, len(w.Stops))
	next := make([]uint64, len(w.Calls)) // the next event of each call, or of a call that it makes
	for i, stop := range slices.Backward(w.Stops) {
		for call := stop.Call; call >= 0 && stop.Op != trace.None; call = w.Calls[call].Caller {
			next[call] = stop.Moment.Seq
		}
		seq := max(next[stop.Call], stop.Moment.Seq)
		belongs[i] = part.After < seq && seq <= part.Last
	}
	first := slices.Index(belongs, true)
	for i := len(belongs) - 2; i > first && first >= 0; i-- { // Next line must not skip a line in between
		belongs[i] = belongs[i] || belongs[i+1]
	}
	return belongs
}

// isInCall reports for each stop whether it runs within the part's call.
func (s *Step) isInCall(part Part) []bool {
	w, latest := s.Walk, -1
	for _, stop := range w.Stops {
		call := w.Calls[stop.Call]
		matches := call.Func == part.Func && call.Key == part.Key && slices.Contains(stop.Values, part.Value)
		if matches && (latest < 0 || stop.Moment.Seq <= part.Last) {
			latest = stop.Call
		}
	}
	belongs := make([]bool, len(w.Stops))
	for i, stop := range w.Stops {
		belongs[i] = latest >= 0 && s.standIn(stop.Call, []*upstream.Func{part.Func}) == latest
	}
	return belongs
}
