package trial

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Showing is a run with its graph.
type Showing struct {
	*Run
	Graph *running.Graph
}

// Show returns a run and its graph at time 0.
func Show(s *Script, isOn bool, motion running.Motion) *Showing {
	r := NewRun(s, isOn)
	graph := running.NewTour(r.world.Recorder(), running.Tour{
		Part: s.Part, IsOff: !isOn, Subject: s.Subject, Span: s.outage + 2*firstBackoff,
		Task: func(get uint64) *running.Task { return r.tasks[get] },
	})
	graph.SetMotion(motion)
	for _, key := range slices.Concat(fewPods, s.Pods) { // these keep their colours at every stop
		graph.Own(key, key)
	}
	graph.SetWorkers(0, s.workers, 0)
	shown := &Showing{r, graph}
	shown.AdvanceTo(0)
	return shown
}

// AdvanceTo moves the run and its graph to a time.
func (s *Showing) AdvanceTo(t time.Duration) {
	s.Run.AdvanceTo(t)
	s.Graph.Advance(warmUp + s.Now())
}

// IsOver reports whether nothing will move without another change.
func (s *Showing) IsOver() bool {
	_, hasEvents := s.Next()
	return !hasEvents && !s.Graph.Moving()
}
