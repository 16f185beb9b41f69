package stepview

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// Span returns the picture of a moment within the whole step, with the motion from an earlier moment.
func (s Step) Span(from, to walk.Moment) diagram.Picture { return s.Spans().Between(from, to) }

// Spans draws the moments of one step. For a series of moments it is faster than Step.Span, because each span starts
// with the states that the previous one has drawn.
type Spans struct {
	step   Step
	states []stateAfter // the latest last
}

// stateAfter is a pipeline's state after the first n events of a step.
type stateAfter struct {
	n     int
	state *state.State
}

const maxStates = 4

// Spans prepares the step for drawing its moments.
func (s Step) Spans() *Spans {
	if s.Line != nil && !s.IsSequence() {
		s.Events = s.Line.Events(s.N)
		if !s.Line.Source().IsLoop() {
			s.Events = walk.InSourceOrder(s.View.Prev, s.Events)
		}
	}
	v := s.View
	whole := pipeline.Step{State: s.State, Prev: v.Prev, Now: v.Now, Began: v.Began, Subject: v.Subject, Asked: v.Detail.Asked}
	s.View.Options.Within = &pipeline.Whole{Step: whole}
	return &Spans{step: s}
}

// Between is like Step.Span.
func (s *Spans) Between(from, to walk.Moment) diagram.Picture {
	if s.step.IsSequence() { // a row has no moments inside it
		pic := s.step.sequence()
		pic.Acts = func() []diagram.Act { return diagram.Planned(nil) }
		return pic
	}
	pic := s.part(0, to.Seq)
	trip, pause := s.trip(to)
	if pause > 0 {
		pic.Shapes = diagram.At(pic.Shapes, trip, pause)
	}
	pic.Acts = func() []diagram.Act {
		if from == to {
			return diagram.Planned(nil)
		}
		earlier, resume := s.trip(from)
		if from.Toward != 0 && from.Toward == to.Toward {
			return stretch(trip, resume, pause)
		}
		acts := stretch(earlier, resume, diagram.Total(earlier))
		if reached := max(from.Seq, from.Toward); reached < to.Seq {
			acts = append(acts, s.part(reached, to.Seq).Acts()...)
		}
		return append(acts, stretch(trip, 0, pause)...)
	}
	return pic
}

// trip returns the moves of the token that waits at a moment, and the time at which they pause.
func (s *Spans) trip(m walk.Moment) (moves []diagram.Move, pause float64) {
	if m.Toward == 0 {
		return nil, 0
	}
	pic := s.part(m.Seq, m.Toward)
	moves = pic.Trips()
	if pause = pipeline.Pause(pic.Shapes, moves, m.Sets); pause == 0 {
		return moves, 0
	}
	diagram.Postpone(moves, pause)
	for _, e := range s.step.Events {
		if e.Op == trace.HeapDue && m.Seq < e.Seq && e.Seq < m.Toward { // Pop has already restored the heap
			popped := min(pause, cmp.Or(pipeline.Pause(pic.Shapes, moves, 0), pause))
			moves = diagram.Interpose(moves, s.part(0, e.Seq).Shapes, popped)
		}
	}
	return moves, pause
}

// stretch returns a part of a trip, slowly enough to be seen.
func stretch(trip []diagram.Move, from, to float64) []diagram.Act {
	const shortestMs = 320
	return diagram.Planned(diagram.Stretch(diagram.Cut(trip, from, to), max(to-from, shortestMs)))
}

// part draws the step's events after first and up to last, as if they were a step of their own.
func (s *Spans) part(first, last uint64) diagram.Picture {
	step := &s.step
	if step.Line != nil && step.Line.IsLoop() {
		m := step.Line.Loop(step.N, 0)
		m.From, m.To = max(first, m.From), last
		m.Now, m.Subject = 0, ""
		return loop.Build(m, step.Selection.Apply(m, step.Loop)).Picture()
	}
	v, before, after := step.View, s.stateAt(first), s.stateAt(last)
	v.Prev, v.Now = before.state, max(after.state.At, v.Began)
	return scene.Draw(after.state, step.Events[before.n:after.n], v)
}

// stateAt returns a pipeline's state after one of the step's events.
func (s *Spans) stateAt(seq uint64) stateAfter {
	events, n := s.step.Events, 0
	for n < len(events) && events[n].Seq <= seq {
		n++
	}
	var at stateAfter
	if i := slices.IndexFunc(s.states, func(known stateAfter) bool { return known.n == n }); i >= 0 {
		at = s.states[i]
		s.states = slices.Delete(s.states, i, i+1)
	} else {
		at = stateAfter{n, cmp.Or(s.step.Origin, s.step.View.Prev).Apart()}
		for _, e := range events[:n] {
			at.state.Apply(e)
		}
	}
	s.states = append(s.states[max(0, len(s.states)-maxStates+1):], at)
	return at
}
