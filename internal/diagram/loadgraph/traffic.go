package loadgraph

import (
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/outline"
)

// track is a way that tokens take.
type track int

const (
	addTrack     track = iota // from the handler to the queue
	dueTrack                  // from the heap to the queue
	limitTrack                // from the handler to the heap
	getTrack                  // from the queue to the workers
	requeueTrack              // from the workers to the heap
	tracks
)

// The times of the traffic are wall times.
const (
	tripTime   = 990 * time.Millisecond
	headway    = tripTime / 3    // between two tokens on a track
	noticeTime = 3 * time.Second // for which a brief condition is shown, so that it does not blink
)

// trip is a token in transit.
type trip struct {
	event     load.Event
	track     track
	start     time.Duration
	isChange  bool // it retraces the way of the marked change
	isThrough bool // a worker took the key before its token had left, so the token goes on to the workers

	route   *outline.Route // fixed in the first frame, so that the token moves evenly
	painter *painter       // that chose the route

}

func (t *trip) duration() time.Duration {
	switch {
	case t.isChange:
		return tripTime * 3 / 2
	case t.track == getTrack:
		return tripTime / 2
	}
	return tripTime
}

// traffic is the sample of the events that is on the tracks.
type traffic struct {
	now          time.Duration
	trips        []trip // the oldest first
	freeAt       [tracks]time.Duration
	sampledUntil time.Duration // noticeTime after an event was left out
	idleUntil    time.Duration // noticeTime after a worker was idle
}

func (t *traffic) advance(elapsed time.Duration) {
	t.now += elapsed
	kept := t.trips[:0]
	for _, trip := range t.trips {
		if t.now < trip.start+trip.duration() {
			kept = append(kept, trip)
		}
	}
	t.trips = kept
}

func (t *traffic) observe(e load.Event, o *load.Object, s *load.Settings) {
	switch {
	case e.Kind == load.Due:
		t.send(e, dueTrack)
	case e.Kind == load.Started:
		if !t.extend(e.Key) {
			t.send(e, getTrack)
		}
	case e.Kind == load.Succeeded || e.Kind == load.Failed:
		if o.DueAt > 0 && o.DelayedAt == e.At {
			t.send(e, requeueTrack)
		}
	case s.Handler == load.LimitedAdd:
		t.send(e, limitTrack)
	default:
		t.send(e, addTrack)
	}
}

func (t *traffic) send(e load.Event, on track) {
	if t.now < t.freeAt[on] {
		t.sampledUntil = t.now + noticeTime
		return
	}
	t.freeAt[on] = t.now + headway
	t.trips = append(t.trips, trip{event: e, track: on, start: t.now})
}

func (t *traffic) sendChange() {
	t.trips = append(t.trips, trip{track: addTrack, start: t.now, isChange: true, isThrough: true})
}

// extend sends a key's token on to the workers, if it is about to leave for the queue.
func (t *traffic) extend(key int) bool {
	for i := len(t.trips) - 1; i >= 0 && t.trips[i].start == t.now; i-- {
		if trip := &t.trips[i]; trip.event.Key == key && trip.track <= dueTrack && !trip.isThrough {
			trip.isThrough = true
			t.freeAt[getTrack] = t.now + tripTime
			return true
		}
	}
	return false
}
