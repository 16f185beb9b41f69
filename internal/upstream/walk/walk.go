// Package walk turns the events of a step into the lines that client-go runs for them. It needs no source text
// and no real run: the events and the state select the paths.
package walk

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/upstream"
)

// Walk is the lines of one step, in the order in which they ran.
type Walk struct {
	Calls      []Call
	Stops      []Stop
	Start, End Moment
	Reason     string // if there is no call, the name of the remark that says why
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
}

// Stop is a statement that ran.
type Stop struct {
	Call, Line int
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
type Moment struct{ Seq, Toward uint64 }

// Of returns the walk of the events that follow a state.
func Of(before *state.State, events []trace.Event) *Walk {
	w := &walker{s: before.Apart(), events: events}
	w.Start.Seq, w.End.Seq = before.Seq, before.Seq
	if len(events) > 0 {
		w.End.Seq = events[len(events)-1].Seq
	}
	for w.next < len(events) && !w.IsCut {
		at := w.next
		w.workqueue(events[at])
		if w.next == at {
			w.informer(events[at])
		}
		if w.next == at {
			w.skip()
		}
	}
	if len(w.Calls) > 0 {
		w.Reason = ""
	}
	return &w.Walk
}
