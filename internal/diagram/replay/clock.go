package replay

import (
	"maps"
	"math"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

// Speed is the recorded time that one second plays.
type Speed float64

// Auto stretches busy moments until their trips can be seen, and skips idle time.
const Auto Speed = 0

// Speeds are the speeds that a menu offers.
var Speeds = []Speed{Auto, 0.01, 0.1, 1, 10, 60}

// clock is the map from recorded time to playing time. It takes the cues in order, and keeps that order. Its results
// depend only on the cues and on where it started.
//
// At the speed Auto, a cue waits until the trips that lead to it can have ended. Keys that do not depend on each other
// travel at the same time.
type clock struct {
	speed      Speed
	played, at time.Duration // of the last cue
	floor      time.Duration // no trip starts earlier

	// A cue is late by its playing time, less its recorded time and the offset. Trips get shorter as that nears the
	// allowance. From there on, the clock keeps real time, and the graph samples.
	allowance, offset time.Duration
	isFollowing       bool
	isResumed         bool // the wait for the next cue has passed already

	keys                        map[trace.ID]keyTimes
	arrivals                    map[uint64]time.Duration // of writes, by their events
	sweepAt                     int                      // the size of those maps at which old entries go
	changes, adds, gets, writes train
}

// keyTimes says when the trips of a key end.
type keyTimes struct {
	inSets, inHeap time.Duration
	written        time.Duration // its last write
}

const (
	unlimited = time.Duration(math.MaxInt64 / 4)
	// longestWait is the most playing time that passes without a cue.
	longestWait = 2 * time.Second
	// rest is how long a token stays at a place before it moves on.
	rest = 250 * time.Millisecond
	// fastest is the least Cue.Scale.
	fastest = 0.45
)

func newClock(speed Speed, allowance, played, at time.Duration) *clock {
	return &clock{
		speed: speed, played: played, at: at, floor: played, allowance: allowance, offset: played - at,
		keys: map[trace.ID]keyTimes{}, arrivals: map[uint64]time.Duration{},
	}
}

// follow measures lateness from the end of a growing recording, which has just arrived.
func (k *clock) follow(played, end time.Duration) {
	k.isFollowing, k.allowance, k.offset = true, followDelay, played-end
}

// resume continues after the clock has run out of cues.
func (k *clock) resume(played time.Duration) { k.played, k.isResumed = max(k.played, played), true }

// reach moves to a recorded time without waiting for any trip, and returns the playing time.
func (k *clock) reach(at time.Duration) time.Duration {
	wait := max(0, at-k.at)
	k.at += wait
	switch {
	case k.isResumed:
		k.isResumed = false
	case k.speed != Auto:
		k.played += time.Duration(float64(wait) / float64(k.speed))
	case k.isFollowing: // it catches up in every pause
		k.played = max(k.played, min(k.played+min(wait, rest), k.deadline()))
	default:
		k.played += min(wait, longestWait)
		k.offset = min(k.offset, k.played-k.at)
	}
	return k.played
}

func (k *clock) deadline() time.Duration { return k.at + k.offset + k.allowance }

// time sets the playing time and the scale of the next cue. It reports whether the cue could not wait for its trips.
func (k *clock) time(c *cue) (isHurried bool) {
	k.reach(time.Duration(c.At))
	if k.speed != Auto {
		c.Shown, c.Scale = k.played, 1
		if c.move == writeMove || c.move == watchMove {
			k.note(c)
		}
		return false
	}
	spare := float64(k.deadline()-k.played) / float64(max(1, k.allowance))
	c.Scale = max(fastest, min(1, 1.3*spare))
	if k.isFollowing { // there is little time, and more events may come
		c.Scale = max(fastest, min(0.8, 1.5*spare-0.6))
	}
	wanted := k.earliest(c)
	k.played = max(k.played, min(wanted, k.deadline()))
	c.Shown = k.played
	k.note(c)
	return k.played < wanted
}

// earliest returns the time at which the trips before a cue have ended.
func (k *clock) earliest(c *cue) time.Duration {
	key := k.keys[c.queueKey()]
	switch c.move {
	case watchMove:
		return max(max(k.floor, k.arrivals[c.Write])+c.Scaled(running.WatchTime), k.changes.next(c, changeGap))
	case addMove:
		at := max(k.floor+c.Scaled(running.AddTime), k.adds.next(c, changeGap))
		if c.enters() {
			return max(at, key.inSets)
		}
		return at
	case dueMove:
		return max(key.inSets, max(k.floor, key.inHeap)+c.Scaled(running.HeapTime))
	case getMove:
		return max(key.inSets, k.gets.next(c, getGap))
	case writeMove:
		return max(key.inSets, key.written-c.Scaled(running.WriteTime-writeGap), k.writes.next(c, changeGap))
	case doneMove, delayMove:
		return max(key.inSets, key.written)
	case noticeMove:
		return k.played + rest
	}
	return 0
}

// note remembers the trips that follow a cue.
func (k *clock) note(c *cue) {
	key := k.keys[c.queueKey()]
	after := func(d time.Duration) time.Duration { return c.Shown + c.Scaled(d) }
	switch c.move {
	case watchMove:
		k.changes.join(c.Shown)
		arrival, isKnown := k.arrivals[c.Write]
		c.OvertakesWrite = isKnown && c.Shown-c.Scaled(running.WatchTime) < arrival
		return
	case addMove:
		k.adds.join(c.Shown)
	case getMove:
		k.gets.join(c.Shown)
		key.inSets = after(running.GetTime + rest)
	case writeMove:
		k.writes.join(c.Shown)
		key.written = after(running.WriteTime)
		k.arrivals[c.Seq] = key.written
	case doneMove:
		if c.Pushed() {
			key.inSets = after(running.ReturnTime)
		} else if c.After&trace.Queued != 0 { // the priority queue's second entry
			key.inSets = after(rest)
		}
	}
	switch {
	case c.enters():
		key.inSets = after(running.EnterTime)
	case c.Op == trace.HeapAdd:
		key.inHeap = after(running.HeapTime + 2*rest)
	case c.move == noMove:
		return
	}
	k.keys[c.queueKey()] = key
	k.sweep()
}

func (k *clock) sweep() {
	const fewEntries = 256
	if len(k.keys)+len(k.arrivals) < k.sweepAt {
		return
	}
	old := k.played - running.WatchTime
	maps.DeleteFunc(k.keys, func(_ trace.ID, t keyTimes) bool { return max(t.inSets, t.inHeap, t.written) < old })
	maps.DeleteFunc(k.arrivals, func(_ uint64, at time.Duration) bool { return at < old })
	k.sweepAt = fewEntries + 2*(len(k.keys)+len(k.arrivals))
}

// The time between two tokens on one track, and between two writes of one reconcile.
const (
	changeGap = 330 * time.Millisecond
	getGap    = 200 * time.Millisecond
	writeGap  = 600 * time.Millisecond
)

// train spaces the tokens of a burst. They close up as it gets longer, and the graph samples the end of a very long one.
type train struct {
	last   time.Duration
	length int
}

func (t *train) next(c *cue, gap time.Duration) time.Duration {
	const named, dots, longest = 6, 16, 60
	switch {
	case t.length == 0 || t.length > longest:
		return 0
	case t.length > dots:
		gap /= 8
	case t.length > named:
		gap /= 3
	}
	return t.last + c.Scaled(gap)
}

func (t *train) join(at time.Duration) {
	if at-t.last > changeGap {
		t.length = 0
	}
	t.last = at
	t.length++
}
