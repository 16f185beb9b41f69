package trace

import (
	"math"
	"time"
)

// SetClock makes the first event of each transition advance At to the result of now.
func (r *Recorder) SetClock(now func() int64) { r.clock = now }

// Align puts a source whose time 0 is start on the recorder's clock, and returns the offset to pass to
// Event.Shift for its events. The recorder's time 0 is the earliest start that it was given: an earlier
// one shifts the events that it already holds.
func (r *Recorder) Align(start time.Time) (offset int64) {
	if r.epoch == nil {
		r.epoch = new(start)
	}
	if offset = int64(start.Sub(*r.epoch)); offset >= 0 {
		return offset
	}
	shift := int64(r.epoch.Sub(start))
	for seq := r.Oldest(); seq < r.next; seq++ {
		r.event(seq).Shift(shift)
	}
	*r.epoch = start
	return 0
}

// Shift moves the event, and any time that it names, later by offset nanoseconds.
func (e *Event) Shift(offset int64) {
	e.At = min(e.At, math.MaxInt64-offset) + offset
	if name := e.Op.info().A; name == "token" || name == "due" && e.A != 0 {
		e.A = min(e.A, math.MaxInt64-offset) + offset
	}
}
