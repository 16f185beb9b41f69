package detect

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

const (
	minWideObjects = 10
	minWideRate    = 10
	maxWideRound   = 9 * time.Second
)

// withWideLoops returns the observations, with a warning in place of each part of a wide loop.
//
// A client's rate limit slows each object's loop down if there are many. A part is a series of loopRule or cycleRule
// that lasts five seconds, and is a note because it can be polling. Ten parts with one kind of object, field and writer,
// at ten changes a second in all, are a wide loop. If each object waits longer than nine seconds, they are not: the
// writer is as likely to poll a large cluster.
func withWideLoops(all []Observation) []Observation {
	type loop struct {
		key
		ended bool
	}
	parts := map[loop][]int{}
	for i := range all {
		o := &all[i]
		// A tool that syncs many Secrets is not a loop, as far as their metadata shows.
		futile := o.Exemption == polling && o.Variant != history.Hidden.String()
		if futile && o.Last.Sub(o.First) >= minSpan {
			k := loop{o.key(), o.Ended}
			k.subject = k.subject.GroupKind()
			parts[k] = append(parts[k], i)
		}
	}
	result := slices.Clone(all)
	for _, indexes := range parts {
		rate, first := 0.0, &all[indexes[0]]
		for _, i := range indexes {
			if all[i].Overlaps(first) {
				rate += all[i].Rate
			}
		}
		polls := float64(len(indexes)) > rate*maxWideRound.Seconds()
		if len(indexes) < minWideObjects || rate < minWideRate || polls {
			continue
		}
		for _, i := range indexes {
			result[i].Level = Warning
			result[i].Exemption = ""
		}
	}
	return result
}

// Overlaps reports whether two observations have some time in common.
func (o *Observation) Overlaps(other *Observation) bool {
	return !o.Last.Before(other.First) && !o.First.After(other.Last)
}
