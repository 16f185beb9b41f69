package load

import "time"

// Effect says what a fix did to the wait of the change and to the backlog.
type Effect string

// The effects.
const (
	Helps    Effect = "helps"
	Mixed    Effect = "mixed" // one is shorter and the other is longer
	NoEffect Effect = "none"
	Unknown  Effect = "unknown" // a run ended too early
	Hurts    Effect = "hurts"
)

// Measure is a measured time. If IsLowerBound is true, the run ended first.
type Measure struct {
	Time         time.Duration
	IsLowerBound bool
}

// Wait returns the longest wait of a change.
func (r *Result) Wait() Measure {
	missesChanges := r.IsCut && r.Changes < r.Settings.Changes
	return Measure{r.Change.Wait, r.Unseen > 0 || missesChanges}
}

// FirstRound returns the time from the start, or from the end of the outage, until each object has succeeded once.
func (r *Result) FirstRound() Measure {
	return Measure{max(r.Drain-r.Settings.Outage, 0), r.Unfinished > 0}
}

// LongestBacklog returns the first round, or a longer time for which the queue was not empty. See also IsEndless.
func (r *Result) LongestBacklog() Measure {
	first := r.FirstRound()
	if r.Backlog > first.Time {
		return Measure{r.Backlog, r.IsGrowing}
	}
	return first
}

// Two times differ only if they are noticeable apart, and by a significant factor.
const (
	noticeable  = time.Second
	significant = 1.2
)

// gain returns how many times shorter after is than before. It is 1 if they do not differ, or if nobody can tell.
func gain(before, after Measure) (factor float64, isKnown bool) {
	factor = float64(max(before.Time, noticeable)) / float64(max(after.Time, noticeable))
	isShorter := factor >= significant && !after.IsLowerBound
	isLonger := factor <= 1/significant && !before.IsLowerBound
	isNoticeable := (before.Time - after.Time).Abs() >= noticeable
	if isNoticeable && (isShorter || isLonger) {
		return factor, true
	}
	return 1, !before.IsLowerBound && !after.IsLowerBound
}

func backlogGain(before, after *Result) (factor float64, isKnown bool) {
	endless := Measure{Time: 10 * MaxDuration}
	measure := func(r *Result) Measure {
		switch {
		case r.IsStarving:
			return endless
		case before.IsEndless && after.IsEndless:
			return r.FirstRound()
		case r.IsEndless:
			return endless
		}
		return r.LongestBacklog()
	}
	return gain(measure(before), measure(after))
}

// compare returns the effect of a fix, and a score that is higher for a better one.
func compare(before, after *Result) (effect Effect, score float64) {
	wait, knowsWait := gain(before.Wait(), after.Wait())
	backlog, knowsBacklog := backlogGain(before, after)
	isBetter := max(wait, backlog) > 1
	isWorse := min(wait, backlog) < 1
	switch {
	case isBetter && isWorse:
		effect = Mixed
	case isBetter:
		effect = Helps
	case isWorse:
		effect = Hurts
	case knowsWait && knowsBacklog:
		effect = NoEffect
	default:
		effect = Unknown
	}
	return effect, wait * backlog
}
