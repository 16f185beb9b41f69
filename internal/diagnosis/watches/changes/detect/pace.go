package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// Several rules ask who or what can act at a pace.
const (
	maxScripted   = 10 * time.Second // too fast for a person with kubectl
	maxFlapPace   = 25 * time.Second // too fast for one release after another
	maxRepeatPace = 90 * time.Second // too fast for a rotation or a schedule
)

// The limits of a fast series.
const (
	minFast    = 10  // changes
	minRate    = 0.8 // changes per second
	maxFastGap = 5 * time.Second
	minSpan    = 5 * time.Second
	minBurst   = 50 // changes, if it is shorter than minSpan
)

// isFast reports whether a series is too fast for polling, and too long for a controller that settles.
func (c *candidate) isFast() bool {
	lasts := c.rhythm.Span >= minSpan || len(c.run) >= minBurst
	unbroken := c.HasHighRate() && c.rhythm.Longest <= maxFastGap
	return unbroken && lasts && len(c.run) >= minFast
}

// The limits of a steady series.
const (
	minSteadySpan = 30 * time.Second
	minSlowSteady = 8               // changes, if they come less often than maxRepeatPace
	maxDelay      = 2 * time.Second // of a change that is due
)

// isSteady reports whether a series is spread over 30 seconds or more. No gap takes more than three fifths of that
// time, so it has at least three changes. With a gap above 90 seconds, it needs eight.
func isSteady(r history.Rhythm) bool {
	spread := r.Span >= minSteadySpan && r.Longest <= r.Span*3/5
	return spread && (r.Longest <= maxRepeatPace || len(r.Times) >= minSlowSteady)
}

// isOverdue reports whether the series of a note has missed two changes. A warning stays, and is marked as ended.
func isOverdue(c *candidate) bool {
	return c.Level == Note && c.store.Now().Sub(c.Last) > 2*c.rhythm.Longest+maxDelay
}

// isByHand reports whether kubectl makes the changes, more slowly than a script would.
func isByHand(c *candidate) bool { return isByKubectl(c) && !c.rhythm.ComesEvery(maxScripted) }
