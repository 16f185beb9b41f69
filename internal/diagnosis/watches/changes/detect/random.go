package detect

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// randomRule warns of a number in a spec that keeps getting new values, now higher and now lower, so it neither counts
// nor settles. It needs twenty changes, one every five seconds. A Service's node port breaks connections when it
// changes, so five changes, one every 90 seconds, are enough.
//
// It is set aside if:
//   - Kubernetes' own controllers make the changes (isResponse)
//   - the writer uses the scale subresource (isScaling)
//   - a quarter of the changes follow a new spec of the owner, or a status follows two new specs (followsSpec)
//
// It is only a note if:
//   - kubectl makes the changes, over ten seconds apart (isByHand)
var randomRule = rule{ofRecord: findRandomNumbers, keptAt: samples}

// VariantRandom is a number that is chosen again and again.
const VariantRandom = "random"

const (
	minRandom     = 20 // changes
	maxRandomPace = 5 * time.Second
	minNodePorts  = 5 // changes
)

func findRandomNumbers(_ *history.Store, o *history.Record) (found []candidate) {
	for _, path := range o.Paths(minNodePorts) {
		all := o.SamplesOf(path)
		var pace time.Duration
		switch {
		case o.Ref.Is("", "Service") && strings.HasSuffix(strings.ToLower(path), "nodeport"):
			pace = maxRepeatPace
		case strings.HasPrefix(path, "spec.") && isErratic(numbersIn(all)):
			pace = maxRandomPace
		default:
			continue
		}
		c := describeFields(KindLoop, all.Run(path))
		c.Variant = VariantRandom
		alternates := 2*all.Undone() >= len(all) // that is a flap or a fight
		if c.rhythm.ComesEvery(pace) && !alternates {
			found = append(found, c)
		}
	}
	return found
}

// isErratic reports whether three in four values are new, and a third of them reverse the direction.
func isErratic(values []int) bool {
	reversals := 0
	for i := 2; i < len(values); i++ {
		if (values[i] > values[i-1]) != (values[i-1] > values[i-2]) {
			reversals++
		}
	}
	different := len(slices.Compact(slices.Sorted(slices.Values(values))))
	return len(values) >= minRandom && 3*reversals >= len(values) && 4*different >= 3*len(values)
}
