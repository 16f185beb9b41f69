// Package faults reads the faults that run --provoke injected into a process.
package faults

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// Kind is a fault, or a set of faults.
type Kind uint8

// The faults.
const (
	Stale  = Kind(trace.FaultStale)  // watch events are held from a write on, and the key runs again
	Errors = Kind(trace.FaultErrors) // a write gets a 500 and is not sent
)

// String returns the value of --provoke that asks for k.
func (k Kind) String() string {
	return [...]string{"", "stale", "errors", "stale,errors"}[k&(Stale|Errors)]
}

// Each returns the faults of a set.
func (k Kind) Each() []Kind {
	return [...][]Kind{nil, {Stale}, {Errors}, {Stale, Errors}}[k&(Stale|Errors)]
}

// Plan is what the user asked for.
type Plan struct {
	Kinds    Kind // 0 if the process was not provoked
	Thorough bool
	Sites    []string // such as "stale@file.go:52"
	Excluded []string // the values of --provoke-exclude
	Server   string   // the value of --provoke-server, or ""
	Command  string   // after "--", quoted for a shell
}

// The items of a trace.FaultPlan.
const (
	planCommand = 1 + iota
	planServer
	planSite
	planExcluded
)

// Ending says why a hold ended.
type Ending uint8

// The endings.
const (
	StillHeld Ending = iota // the recording ends first
	AfterRerun
	AtTimeLimit
	AtShutdown
)

// Fault is one injected fault. Its uint64 fields are events, and 0 if the recording does not have them.
type Fault struct {
	Kind      Kind
	Seq       uint64   // the fault.inject; a hold starts here
	Write     uint64   // the write.send that failed, or the first one whose event was held
	Reconcile uint64   // the queue.get of the reconcile that made the write
	Site      trace.ID // of the write

	// The remaining fields are for Stale.
	Added    uint64 // the queue.call that runs the key again
	Rerun    uint64 // the key's next queue.get; it comes after Released if the hold ended early
	Released uint64
	Ending   Ending
	Held     int // watch events
}

// Reason says why a write got no fault.
type Reason uint8

// The reasons.
const (
	ServerNotAllowed Reason = 1 + iota
	SiteNotNamed
	KeyBusy // the key had another fault; the call site may have got its own before or later
	Excluded
)

// String returns a word for the reason, or "" if it is unknown.
func (r Reason) String() string {
	return [...]string{"", "server", "unnamed", "busy", "excluded", ""}[min(r, Excluded+1)]
}

// Skip is the first write of a call site that got no fault for a reason.
type Skip struct {
	Reason Reason
	Write  uint64
	Site   trace.ID
	Server string // the URL, for ServerNotAllowed
}

// Log is what a recording says about faults.
type Log struct {
	Plan   Plan
	Faults []Fault // in order
	Skips  []Skip
}

// Read returns the faults of a process. It reads every event.
func Read(rec *trace.Recorder) (log Log) {
	var open []int // the holds whose rerun or release has not been seen
	for e := range rec.Range(rec.Oldest(), rec.Len()) {
		switch log.Apply(rec, &e); e.Op {
		case trace.FaultInject:
			f := Fault{Kind: Kind(e.After), Seq: e.Seq, Write: rec.CauseOf(e.Seq), Site: rec.SiteOf(e.Seq)}
			if f.Write != 0 && f.Write >= rec.Oldest() {
				f.Reconcile = rec.CauseOf(f.Write)
			}
			if f.Kind == Stale {
				open = append(open, len(log.Faults))
			}
			log.Faults = append(log.Faults, f)
		case trace.Enqueue, trace.QueueGet, trace.FaultRelease:
			open = slices.DeleteFunc(open, func(i int) bool { return log.Faults[i].follow(rec, &e) })
		}
	}
	return log
}

// Apply reads an event into the plan and the skips, but not into Faults.
func (log *Log) Apply(rec *trace.Recorder, e *trace.Event) {
	switch e.Op {
	case trace.FaultPlan:
		log.Plan.add(e, rec.Text(e.Val))
	case trace.FaultSkip:
		log.Skips = append(log.Skips, Skip{Reason(e.A), rec.CauseOf(e.Seq), rec.SiteOf(e.Seq), rec.Text(e.Val)})
	}
}

func (p *Plan) add(e *trace.Event, text string) {
	switch kinds := Kind(e.After) & (Stale | Errors); e.A {
	case planCommand:
		p.Kinds, p.Thorough, p.Command = kinds, e.After&trace.FaultThorough != 0, text
	case planServer:
		p.Server = text
	case planExcluded:
		if !slices.Contains(p.Excluded, text) {
			p.Excluded = append(p.Excluded, text)
		}
	case planSite:
		if site := kinds.String() + "@" + text; !slices.Contains(p.Sites, site) { // each segment repeats the plan
			p.Sites = append(p.Sites, site)
		}
	}
}

// follow applies a later event to a hold, and reports whether the hold is complete.
func (f *Fault) follow(rec *trace.Recorder, e *trace.Event) bool {
	switch inject := rec.Event(f.Seq); {
	case e.Op == trace.QueueGet:
		if f.Rerun == 0 && e.Part == inject.Part && e.Key == inject.Key && e.Flag&trace.Restated == 0 {
			f.Rerun = e.Seq
		}
	case rec.CauseOf(e.Seq) != f.Seq:
	case e.Op == trace.Enqueue:
		f.Added = e.Seq
	default:
		f.Released, f.Ending, f.Held = e.Seq, Ending(e.A), int(e.B)
	}
	return f.Released != 0 && (f.Rerun != 0 || f.Ending == AtShutdown)
}
