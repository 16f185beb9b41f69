package detect

import "github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"

// cycleRule warns of an object that one writer takes through the same few values again and again. It examines each
// series in which ten changes return to one of their field's last four values, with no progress in between.
//
// It is set aside if:
//   - Kubernetes' own controllers make the changes (isResponse)
//   - the writer uses the scale subresource (isScaling)
//   - a quarter of the changes follow a new spec of the owner, or a status follows two new specs (followsSpec)
//
// It is only a note if:
//   - the values return in no fixed order (isIrregular)
//   - the series is not fast, or has fewer than 20 returns (canBePolling)
var cycleRule = rule{ofRecord: findCycles, keptAt: changes}

const (
	minCycle  = 10 // changes
	maxPeriod = 8  // changes in one cycle
)

func findCycles(_ *history.Store, o *history.Record) (found []candidate) {
	for _, r := range runsUpTo(o, history.Cycle, minCycle) {
		returns := r.Where(func(c *history.Change) bool { return c.Pattern == history.Cycle })
		if len(returns) >= minCycle {
			found = append(found, describeFields(KindLoop, returns))
		}
	}
	return found
}

// isIrregular reports whether the values return in no fixed order, as those of a gauge do. In a loop, nine in ten
// changes repeat the change of one cycle earlier.
func isIrregular(c *candidate) bool {
	r := c.changes().Where(func(change *history.Change) bool { return sourceOf(change) == sourceOf(c.run[0]) })
	for period := 2; period <= maxPeriod; period++ {
		repeated := 0
		for i := period; i < len(r); i++ {
			if r[i].Values == r[i-period].Values {
				repeated++
			}
		}
		if 10*repeated >= 9*(len(r)-period) {
			return false
		}
	}
	return true
}
