package hookruntime

import (
	"sync/atomic"
	"time"
	_ "unsafe" // for go:linkname
)

// monotonicNow is the real clock, also inside a testing/synctest bubble.
//
//go:linkname monotonicNow runtime.nanotime
func monotonicNow() int64

// virtualTime adds up the time that passes in testing/synctest bubbles. The recording's clock includes it, because
// a requeue once a minute would otherwise look like a hot loop.
//
// A recording has one clock, so a bubble's sleep would also lengthen all work outside that bubble. The clock
// therefore follows a bubble only while its test runs alone.
type virtualTime struct {
	skipped   atomic.Int64 // ns
	bubbleNow time.Time    // at the last transition in a bubble
	runsAlone bool
}

// maxSkipped keeps the recording's times far from an overflow.
const maxSkipped = 10 * 365 * 24 * time.Hour

// checkAlone is called when a test has begun. The caller holds the lock.
func (r *recorder) checkAlone(run *testRun) {
	r.runsAlone = len(r.tests) == run.depth+1 && len(r.informers) == 0
}

// followBubble advances the clock if the goroutine is in a bubble. The caller holds the lock.
func (r *recorder) followBubble() {
	if !r.runsAlone {
		return
	}
	now := time.Now()
	if hasMonotonicReading := now != now.Round(0); hasMonotonicReading { // only a bubble's times lack it
		return
	}
	// Each bubble starts at the same date, so an earlier time is that of a new bubble. The first exceeds the limit.
	passed := now.Sub(r.bubbleNow)
	if passed > 0 && passed < maxSkipped-time.Duration(r.skipped.Load()) {
		r.skipped.Add(int64(passed))
	}
	r.bubbleNow = now
}
