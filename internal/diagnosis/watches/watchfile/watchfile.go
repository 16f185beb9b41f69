// Package watchfile defines the file that "informerscope watch -o" writes: kubectl's watch events as JSON
// Lines, each with the time when it arrived. Lines that are not events have the type BOOKMARK, which other
// readers of watch events skip.
package watchfile

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// Version is the version of the format.
const Version = 1

// MarkKey is the member of a line that holds a Mark.
const MarkKey = "informerscope"

// Mark says something about the watch itself. The zero Mark only says that time passed.
type Mark struct {
	Version  int             `json:"watch,omitempty"` // in the first line
	Watching *changes.Type   `json:"watching,omitempty"`
	Gap      *changes.Type   `json:"gap,omitempty"`
	Notice   *changes.Notice `json:"notice,omitempty"`
	// Scan is the state of the scan for stuck deletions in one resource.
	Scan *changes.Notice `json:"scan,omitempty"`
	// Scanned says that the line's object is an event of the type changes.TypeScanned. Only a line has it:
	// the Entry is that event.
	Scanned bool `json:"scanned,omitempty"`
	// Findings, unless it is nil, lists the only findings that the file may show.
	Findings []changes.Genuine `json:"findings,omitzero"`
}

// Entry is one line: a mark, or else an event.
type Entry struct {
	changes.Event
	Mark *Mark
	// MayBeCut is true for the last item of a YAML list that ends early. It can lack any of its fields.
	MayBeCut bool
}

// Marked returns the entry for a mark.
func Marked(at time.Time, m Mark) Entry { return Entry{Event: changes.Event{At: at}, Mark: &m} }

// Apply passes the entry to a tracker.
func (e Entry) Apply(t *changes.Tracker) {
	m := e.Mark
	if m == nil {
		t.Add(e.Event)
		return
	}
	if !e.At.IsZero() {
		t.Advance(e.At)
	}
	if m.Version != 0 && !e.At.IsZero() { // a copy of kubectl's output has no times
		t.Unlisted()
	}
	if m.Watching != nil {
		t.Watching(*m.Watching)
	}
	if m.Gap != nil {
		t.Gap(*m.Gap, "")
	}
	if m.Notice != nil {
		t.Notify(*m.Notice)
	}
	if m.Scan != nil {
		t.NoteScan(*m.Scan)
	}
	if m.Findings != nil {
		t.Restrict(m.Findings)
	}
}
