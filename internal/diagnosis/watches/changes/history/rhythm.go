package history

import (
	"slices"
	"time"
)

const (
	// MaxPause is the longest time without a change that does not end a series.
	MaxPause = 15 * time.Minute
	// MinRounds is how often something must happen to repeat.
	MinRounds = 3
)

// Rhythm describes when the changes of a series happen. In its durations and its rate, a pause counts as an
// ordinary gap.
type Rhythm struct {
	Times  []time.Time // of all changes, sorted
	Rounds []time.Time // of the first change of each burst

	Span    time.Duration // from the first change to the last
	Pace    time.Duration // the usual time between changes
	Period  time.Duration // the usual time between rounds
	Longest time.Duration // gap
	Rate    float64       // changes per second; 0 if it is unknown
}

// Rhythm returns the rhythm of the changes.
func (r Run) Rhythm() Rhythm {
	times := make([]time.Time, len(r))
	untimed := 0
	for i, c := range r {
		times[i] = c.At
		if c.Untimed {
			untimed++
		}
	}
	slices.SortFunc(times, time.Time.Compare)
	for len(times) > 1 && times[0].IsZero() { // kubectl's output can start without a time
		times = times[1:]
	}
	rhythm := rhythmOf(times)
	if 3*untimed > 2*len(r) { // in kubectl's output, every other change can be a removal without a time
		rhythm.Rate = 0
	}
	return rhythm
}

func rhythmOf(times []time.Time) Rhythm {
	r := Rhythm{Times: times, Rounds: times}
	if len(times) < 2 {
		return r
	}
	gaps := gapsOf(times)
	r.Longest = longestOrdinary(gaps)
	r.Rounds = []time.Time{times[0]}
	for i := range gaps {
		gaps[i] = min(gaps[i], r.Longest)
		r.Span += gaps[i]
		if gaps[i] > r.Longest/3 {
			r.Rounds = append(r.Rounds, times[i+1])
		}
	}
	r.Pace = paceOf(gaps)
	r.Period = median(gapsOf(r.Rounds))
	r.Rate = float64(len(times)) // kubectl's output has times to the second
	if r.Span > 0 {
		r.Rate = float64(len(gaps)) / r.Span.Seconds()
	}
	return r
}

func gapsOf(times []time.Time) []time.Duration {
	gaps := make([]time.Duration, len(times)-1)
	for i := range gaps {
		gaps[i] = times[i+1].Sub(times[i])
	}
	return gaps
}

// pauseLimits says how many other gaps, of what total length, a series needs before one or two long gaps are
// pauses. Otherwise they separate bursts, as three or more long gaps always do.
var pauseLimits = []struct {
	pauses, gaps int
	active       time.Duration
}{{2, 8, 30 * time.Second}, {1, 3, 5 * time.Second}}

// longestOrdinary returns the longest gap that is no pause. A pause is more than twice as long as that.
func longestOrdinary(gaps []time.Duration) time.Duration {
	sorted := slices.Clone(gaps)
	slices.Sort(sorted)
	for _, limit := range pauseLimits {
		n := len(sorted) - limit.pauses
		if n < limit.gaps {
			continue
		}
		var active time.Duration
		for _, gap := range sorted[:n] {
			active += gap
		}
		if active >= limit.active && sorted[n] > 2*sorted[n-1] {
			return sorted[n-1]
		}
	}
	return sorted[len(sorted)-1]
}

// paceOf returns the median gap. It averages neighbours first, because a quick response and a long wait often
// take turns.
func paceOf(gaps []time.Duration) time.Duration {
	if len(gaps) < MinRounds {
		return slices.Max(gaps)
	}
	means := make([]time.Duration, len(gaps)-1)
	for i := range means {
		means[i] = gaps[i]/2 + gaps[i+1]/2
	}
	return median(means)
}

// median sorts the durations, and returns the middle one, or the larger of two.
func median(all []time.Duration) time.Duration {
	if len(all) == 0 {
		return 0
	}
	slices.Sort(all)
	return all[len(all)/2]
}

// ComesEvery reports whether the changes have times, and their pace is limit or faster.
func (r Rhythm) ComesEvery(limit time.Duration) bool { return r.Rate > 0 && r.Pace <= limit }
