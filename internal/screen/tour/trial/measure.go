package trial

import "time"

// Totals are the measurements of a whole run.
type Totals struct {
	Reconciles int
	// LongestWait is the longest time from a change to the start of a reconcile that reads it.
	LongestWait time.Duration
	// MostWaiting is the largest number of changes that no reconcile had read yet.
	MostWaiting int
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
	return r.meter.Totals
}

// meter adds up the totals. A Pod is created as version 1, which has been reconciled before the run.
type meter struct {
	Totals
	changes map[string][]time.Duration // the times of the versions from 2 on
	read    map[string]int             // how many of those a reconcile has read
	written map[string]int             // the newest version that has a result
	waiting int
}

func newMeter() meter {
	return meter{changes: map[string][]time.Duration{}, read: map[string]int{}, written: map[string]int{}}
}

func (m *meter) changed(key string, at time.Duration) {
	m.changes[key] = append(m.changes[key], at)
	m.waiting++
}

// version returns the version that a reconcile reads: the cached one, or that of the next notification.
func (m *meter) version(key string, fromNotification bool) int {
	if fromNotification {
		return m.read[key] + 2
	}
	return len(m.changes[key]) + 1
}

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
		m.waiting--
	}
	m.read[r.key] = r.Version - 1
}

// settled notes what still waits when no worker can take more.
func (m *meter) settled() { m.MostWaiting = max(m.MostWaiting, m.waiting) }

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
