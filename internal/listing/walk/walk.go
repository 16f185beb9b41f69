// Package walk turns the events of a step into the lines that client-go runs for them. It needs no source text
// and no real run: the events and the state select the paths.
package walk

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// Walk is the lines of one step, in the order in which they ran.
type Walk struct {
	Calls      []Call
	Stops      []Stop
	Start, End Moment
	Reason     string // if there is no call, the name of the remark that says why
	Subject    string // what the step emphasises, as a scenario names it
	IsCut      bool   // the step ran more than MaxStops lines
}

// MaxStops limits the lines of one step.
const MaxStops = 5000

// Call is one call of a function, or the stretch of it that falls in the step.
type Call struct {
	Func    *upstream.Func
	Caller  int    // an index of Calls, or -1
	Key     string // the key that it is about, if any
	Resumed bool   // it ran other lines before its first stop
	Open    bool   // it runs other lines after its last stop
	Leads   bool   // it explains the step better than the functions that it calls
	Remark  string // the name of a remark about the whole call, if any
	Version string // an older version to which the remark refers, if any
	// Own is Func as a recorded program's version has it, or nil. The listing then shows that text.
	Own *upstream.Func
}

// Stop is a statement that ran.
type Stop struct {
	Call, Line int
	Shift      int      // from Line to the same line of the call's Own
	Branch     string   // "+" if its condition held, "-" if not, or ""
	Path       string   // the path that has the line, so that tests can tell which paths they have checked
	Variant    string   // selects one of several notes for the line and branch
	Values     []string // names and values for the note; the last of a name counts
	Decides    bool     // it explains the outcome of its call
	Op         trace.Op // of the most important event that it brings about, or None
	Moment     Moment   // after the statement
}

// Moment is what the diagram shows at a line: the state after the event Seq. If Toward is not 0, the token of
// the events up to Toward has left its place and waits on its track.
type Moment struct {
	Seq, Toward uint64
	Sets        uint8 // trace.Dirty and trace.Processing, if they hold the key that waits
}

// Backoff holds the first and the longest delay of an exponential rate limiter, in ns. A trace has neither.
type Backoff struct{ Base, Max int64 }

// Of returns the walk of the events that follow a state. It leaves out an exponential limiter's lines unless
// you pass its settings.
func Of(before *state.State, events []trace.Event, backoffs ...Backoff) *Walk {
	w := &walker{events: events, backoffs: backoffs}
	return w.pipeline(before)
}

// OfProgram is Of for the events of a recorded program. If mayBePlain is set, the walk has only lines that run with
// and without a delaying queue.
func OfProgram(before *state.State, events []trace.Event, mayBePlain bool) *Walk {
	w := &walker{events: InSourceOrder(before, events), mayBePlain: mayBePlain}
	return w.pipeline(before)
}

// pipeline walks the events of one informer and one workqueue.
func (w *walker) pipeline(before *state.State) *Walk {
	w.s = before.Apart()
	w.priorities = before.Priorities()
	for w.next < len(w.events) && !w.IsCut {
		at := w.next
		queueWalk{w}.workqueue(w.events[at])
		if w.next == at {
			w.informer(w.events[at])
		}
		if w.next == at {
			w.skip()
		}
	}
	return w.finish(before.Seq)
}

// finish returns the walk, which starts after the event seq.
func (w *walker) finish(seq uint64) *Walk {
	done := w.Walk // a copy does not keep the walker's state alive
	done.Start.Seq, done.End.Seq = seq, seq
	if n := len(w.events); n > 0 {
		done.End.Seq = w.events[n-1].Seq
	}
	if done.IsCut {
		last := slices.MaxFunc(done.Stops, func(a, b Stop) int { return a.Call - b.Call })
		done.Calls = done.Calls[:last.Call+1]
	}
	if len(done.Calls) > 0 {
		done.Reason = ""
	} else if done.Reason == "" {
		done.Reason = reason(w.events)
	}
	return &done
}

// reason explains events for which no part has a call or a reason of its own. It can be "".
func reason(events []trace.Event) string {
	name := "unchanged"
	for _, e := range events {
		switch e.Op {
		case trace.Step:
		case trace.Restart:
			return "new-process"
		case trace.WorkerPanic:
			return "worker-panics"
		case trace.WorkerEnd:
			return "worker-returns"
		default:
			name = ""
		}
	}
	return name
}
