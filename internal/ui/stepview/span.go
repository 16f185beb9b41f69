package stepview

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/upstream/walk"
	"github.com/informerscope/informerscope/wasm/scene"
)

// halfTripMs is the shortest time in which a token covers half of its way.
const halfTripMs = 320

// Span returns the picture of a moment within the whole step, with the motion from an earlier moment.
func (s Step) Span(from, to walk.Moment) diagram.Picture {
	if s.Line != nil {
		s.Events = s.Line.Events(s.N)
	}
	pic := s.between(0, to.Seq)
	var departure []diagram.Move
	if to.Toward != 0 {
		moves := s.between(to.Seq, to.Toward).Trips()
		if pause := diagram.Halfway(moves); pause > 0 {
			pic.Shapes = diagram.At(pic.Shapes, moves, pause)
			departure = diagram.Stretch(diagram.Cut(moves, 0, pause), max(pause, halfTripMs))
		}
	}
	pic.Acts = func() (acts []diagram.Act) {
		if from == to {
			return diagram.Planned(nil)
		}
		if from.Toward != 0 {
			moves := s.between(from.Seq, from.Toward).Trips()
			arrival := diagram.Cut(moves, diagram.Halfway(moves), diagram.Total(moves))
			acts = diagram.Planned(diagram.Stretch(arrival, max(diagram.Total(arrival), halfTripMs)))
		}
		if reached := max(from.Seq, from.Toward); reached < to.Seq {
			acts = append(acts, s.between(reached, to.Seq).Acts()...)
		}
		return append(acts, diagram.Planned(departure)...)
	}
	return pic
}

// between draws the step's events after first and up to last, as if they were a step of their own.
func (s Step) between(first, last uint64) diagram.Picture {
	if s.Line != nil && s.Line.IsLoop() {
		m := s.Line.Loop(s.N, 0)
		m.From, m.To = max(first, m.From), last
		m.Now, m.Subject = 0, ""
		return loop.Build(m, s.Selection.Apply(m, s.Loop)).Picture()
	}
	before, earlier := s.stateAt(first)
	after, events := s.stateAt(last)
	s.View.Prev, s.View.Now = before, max(after.At, s.View.Began)
	return scene.Draw(after, events[len(earlier):], s.View)
}

// stateAt returns a pipeline's state after one of Events, and the events that lead to it.
func (s Step) stateAt(seq uint64) (*state.State, []trace.Event) {
	at, n := s.View.Prev.Apart(), 0
	for ; n < len(s.Events) && s.Events[n].Seq <= seq; n++ {
		at.Apply(s.Events[n])
	}
	return at, s.Events[:n]
}
