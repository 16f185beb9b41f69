package detect

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// leaderRule warns of a Lease that is taken from its holder four times, at most ten minutes apart. A holder that
// releases the Lease has not lost it. A process that starts again on the same host counts as a holder that returns.
//
// It is only a note if:
//   - earlier holders return less than twice, unless five takeovers come 25 seconds apart or faster (isHandover)
var leaderRule = rule{ofRecord: findTakeovers, keptAt: changes}

// CauseUnexpired says that a Lease is usually taken before it expires.
const CauseUnexpired = "unexpired"

const (
	minTakeovers   = 4
	minComebacks   = 2
	maxTakeoverGap = 10 * time.Minute
)

func findTakeovers(_ *history.Store, o *history.Record) (found []candidate) {
	for _, r := range o.Changes.Of(history.HolderPath).Split(maxTakeoverGap) {
		if len(r) < minTakeovers {
			continue
		}
		c := describeFields(KindLeader, r)
		c.Variant = "holder"
		if r.Mostly(func(change *history.Change) bool { return change.Early }) {
			c.Cause = CauseUnexpired
		}
		found = append(found, c)
	}
	return found
}

// isHandover reports whether each holder can be a new Pod of a rollout: earlier holders do not return, and the
// holders change no faster than rollouts follow each other.
func isHandover(c *candidate) bool {
	var hosts []string
	comebacks := 0
	for _, change := range c.run {
		hosts = append(hosts, hostOf(change.Fields[0].Old))
		if slices.Contains(hosts, hostOf(change.Fields[0].New)) {
			comebacks++
		}
	}
	hurried := len(c.run) > minTakeovers && c.rhythm.ComesEvery(maxFlapPace)
	return comebacks < minComebacks && !hurried
}

// hostOf returns a holder without the random suffix that a process adds at each start.
func hostOf(holder string) string {
	host, _, _ := strings.Cut(holder, "_")
	return host
}
