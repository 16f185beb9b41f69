package trial

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Totals are the measurements of a whole run.
type Totals struct {
	Requests   int // LISTs and WATCHes
	Reconciles int
	// LongestWait is the longest time from a change to the start of a reconcile that reads it.
	LongestWait time.Duration
	// SubjectWait is LongestWait for the script's subject alone.
	SubjectWait time.Duration
	// MostPending is the largest number of notifications that waited for the handler.
	MostPending int
	// HandlerBusy is the part of Busy that was spent in the handler.
	HandlerBusy time.Duration
	// Overlaps counts the reconciles that started while another worker had their key.
	Overlaps int
	// StaleResults counts the results that were written after that of a newer version.
	StaleResults int
	Failures     int
	Busy         time.Duration // the sum of the durations of all reconciles
	// Visited and Found count the objects of all lookups.
	Visited, Found int
	// Length is the time of the last event.
	Length time.Duration
}

// Measure runs a script to its end.
func Measure(s *Script, isOn bool) Totals {
	r := NewRun(s, isOn)
	for at, ok := r.Next(); ok; at, ok = r.Next() {
		r.AdvanceTo(at)
	}
	r.meter.Length = r.Now()
	r.meter.SubjectWait = r.meter.waits[s.Subject]
	if r.isDirect {
		r.meter.HandlerBusy = r.meter.Busy
	}
	rec := r.world.Recorder()
	for e := range rec.Range(1, rec.Len()) {
		if e.Op == trace.ReflList || e.Op == trace.ReflWatch {
			r.meter.Requests++
		}
	}
	return r.meter.Totals
}

// meter adds up the totals. A Pod is created as version 1, which is not a change.
type meter struct {
	Totals
	changes map[string][]time.Duration // the times of the versions from 2 on
	read    map[string]int             // how many of those a reconcile has read
	written map[string]int             // the newest version that has a result
	waits   map[string]time.Duration   // the longest of each key
}

func newMeter() meter {
	return meter{changes: map[string][]time.Duration{}, read: map[string]int{}, written: map[string]int{}, waits: map[string]time.Duration{}}
}

func (m *meter) changed(key string, at time.Duration) {
	m.changes[key] = append(m.changes[key], at)
}

// version returns the newest version of a Pod.
func (m *meter) version(key string) int { return len(m.changes[key]) + 1 }

func (m *meter) started(r *reconcile, at time.Duration, overlaps bool) {
	m.Reconciles++
	m.Busy += r.Takes
	m.Visited += len(r.Visited)
	m.Found += len(r.Found)
	if overlaps {
		m.Overlaps++
	}
	for _, changedAt := range m.changes[r.key][m.read[r.key] : r.Version-1] {
		m.LongestWait = max(m.LongestWait, at-changedAt)
		m.waits[r.key] = max(m.waits[r.key], at-changedAt)
	}
	m.read[r.key] = r.Version - 1
}

// settled notes what still waits when no worker can take more.
func (m *meter) settled(pending int) { m.MostPending = max(m.MostPending, pending) }

func (m *meter) finished(r *reconcile, hasFailed bool) {
	switch {
	case hasFailed:
		m.Failures++
	case r.Version < m.written[r.key]:
		m.StaleResults++
	default:
		m.written[r.key] = r.Version
	}
}
