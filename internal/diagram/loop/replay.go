package loop

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// replay makes the frames on the way to the end of a step. They show the same components, and have no subject.
type replay struct {
	last     *frame
	history  history
	restarts bool // the step changes which components exist

	seq    uint64                             // of the latest frame
	states map[trace.ComponentID]*state.State // at seq
}

func newReplay(last *frame) *replay {
	start := last.Moment
	start.To = start.From
	roster := start.Roster()
	isSame := slices.Equal(roster.Informers, last.roster.Informers) && slices.Equal(roster.Controllers, last.roster.Controllers)
	return &replay{last: last, history: readHistory(start), restarts: !isSame, seq: start.To, states: map[trace.ComponentID]*state.State{}}
}

// after returns the frame after an event. Each call must name a later event, and outdates the previous frame's history.
func (r *replay) after(seq uint64) *frame {
	last := r.last
	r.history.advance(last.rec, seq)
	f := &frame{Moment: last.Moment, history: r.history, language: last.language, view: last.view, rec: last.rec, inMotion: true}
	f.To, f.Now = seq, last.rec.Event(max(seq, last.rec.Oldest())).At
	f.why, f.roster, f.sources, f.moreControllers = last.why, last.roster, last.sources, last.moreControllers
	f.changed, f.read = map[objectRef]bool{}, map[objectRef]bool{}
	for ; r.seq < seq; r.seq++ {
		delete(r.states, f.rec.ComponentOf(f.rec.Event(max(r.seq+1, f.rec.Oldest())).Part))
	}
	if f.simulated { // a gap in a recording changes every component
		f.states = r.states
	}
	builder := frameBuilder{f}
	if r.restarts {
		f.roster, f.moreControllers = f.Roster(), 0
		f.why.Controller = f.roster.Find(f.roster.Controllers, baseName(f.rec, f.why.Controller))
		builder.chooseControllers()
	} else {
		for _, c := range last.controllers {
			builder.addController(c.id)
		}
	}
	for _, old := range last.rows {
		s := old.source
		if r.restarts {
			s.informer = f.roster.Find(f.roster.Informers, baseName(f.rec, s.resource))
		}
		f.rows = append(f.rows, builder.newRow(s))
	}
	builder.markStep()
	builder.chooseWrite()
	builder.chooseReads()
	return f
}
