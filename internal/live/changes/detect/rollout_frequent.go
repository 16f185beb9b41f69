package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

// frequentRolloutRule finds a workload with repeated rollouts, whatever they change. Eight of them, one every
// 15 seconds, leave its Pods no time to serve.
var frequentRolloutRule = rule{ofRecord: findFrequentRollouts, keptAt: whole, readsOthers: true}

const (
	minFrequent     = 8
	maxFrequentPace = 15 * time.Second
)

func findFrequentRollouts(s *history.Store, o *history.Record) (found []candidate) {
	for _, r := range o.Rollouts.Split(history.MaxPause) {
		if len(r) >= history.MinRounds {
			found = append(found, describeRollouts(s, o, r))
		}
	}
	return found
}

// isRelease reports whether the rollouts are few or slow, bring new images, or are a person's.
func isRelease(c *candidate) bool {
	frequent := len(c.run) >= minFrequent && c.rhythm.ComesEvery(maxFrequentPace)
	return !frequent || isByHand(c) || c.run.Mostly(func(change *history.Change) bool { return change.Release })
}

// hasRealInput reports whether an input gets new content for most rollouts, or can have without being seen.
func hasRealInput(c *candidate) bool {
	inputs := inputsOf(c.store, c.record)
	return isUnwatched(c) || c.run.Mostly(func(change *history.Change) bool {
		return isExplained(change.At.Add(-c.rhythm.Pace), change.At, inputs)
	})
}
