package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// frequentRolloutRule warns of eight rollouts of a workload, one every 15 seconds or faster, even if each has a new
// value. They leave its Pods no time to serve. It examines each series of three rollouts or more.
//
// It is set aside if:
//   - there are fewer or slower rollouts, or they are releases (isRelease)
//
// It is only a note if:
//   - an input really changes before most rollouts, or a ConfigMap is not watched (hasRealInput)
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

// isRelease reports whether the rollouts are few or slow, most of them name another image, ConfigMap or Secret, or
// kubectl starts them over ten seconds apart.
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
