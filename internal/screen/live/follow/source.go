package follow

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
)

// actions is the simulator's actions that a step touches. A step can end in the middle of a call, so its own
// events do not determine its lines.
type actions struct {
	before *state.State
	events []trace.Event // in the order of client-go's lines
}

// actionsOf returns the actions of a new step. They have no events if one is too long, or partly forgotten.
func (r *Replay) actionsOf(step Step) actions {
	const longest = 2000 // events
	oldest := max(r.line.Step(r.line.First()).End+1, r.rec.Oldest())
	last := step.State.Seq
	first := min(cmp.Or(step.Prev, step.State).Seq+1, last)
	for first >= oldest && last-first < longest && r.rec.Event(first).Op != trace.Step {
		first--
	}
	for last < r.rec.Len() && last-first < longest && r.rec.Event(last+1).Op != trace.Step {
		last++
	}
	if first < oldest || last-first >= longest {
		return actions{before: step.State}
	}
	before := r.line.Seek(first - 1)
	return actions{before, walk.InSourceOrder(before, slices.Collect(r.rec.Range(first, last)))}
}

// FollowedStep describes the step of a replay that is shown.
type FollowedStep struct {
	Change  int    // the change's number; 0 if there is no replay
	Number  int    // the step's, from 1
	Subject string // what the diagram emphasises
	Plan    string // that shows the step in a small diagram
	Events  []trace.Event
	Source
}

// Source gives access to client-go's lines for one step of a replay.
type Source struct {
	Replay *Replay
	Index  int // of Replay.Steps
}

// Stretch returns the events that the step's lines refer to, and the state before them.
func (s Source) Stretch() (before *state.State, events []trace.Event) {
	a := s.Replay.Steps[s.Index].actions
	return a.before, a.events
}

// Listings returns the step's lines. If function is not empty and runs, it is shown first.
func (s Source) Listings(lib *listing.Library, function string) *listing.Step {
	step := s.Replay.Steps[s.Index]
	before, events := s.Stretch()
	part := listing.Part{After: cmp.Or(step.Prev, step.State).Seq, Last: step.State.Seq, Key: step.State.Name(step.key)}
	switch step.Stage {
	case Index: // it has no events if the index does not change
		part.Func, part.Value = upstream.Named("storeIndex.updateSingleIndex"), step.index
	case Watch, FIFO, Store: // client-go has their events in another order
		for _, e := range events {
			if e.Op == step.event.Op && e.Key == step.event.Key && e.A == step.event.A {
				part.After, part.Last = min(part.After, e.Seq-1), e.Seq
			}
		}
	}
	return listing.NewPart(lib, walk.Of(before, events, stepview.Backoffs(s.Replay.line.World)...), part, function)
}
