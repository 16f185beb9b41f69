package load

import "time"

// The estimates in this file err on the low side, because a run that they find too large is refused.

// size returns the steps of the largest part of a run, and the field that is most to blame for them.
func (s *Settings) size() (steps float64, field string) {
	end := s.Duration
	if end == Auto {
		end = MaxDuration
	}
	consider := func(n float64, name string) {
		if n > steps {
			steps, field = n, name
		}
	}
	reconciles := min(s.attempts()*float64(s.Objects), s.capacity(end))
	consider(reconciles*s.stepsPerReconcile(), "objects")
	consider(s.retrySteps(min(s.Outage, end)), "outage")
	consider(s.periodicSteps(min(s.leastRound(), end.Seconds())), "objects")
	consider(s.periodicSteps(min(s.Outage, end).Seconds()), "outage")
	if s.Changes == 0 {
		return steps, field
	}
	first := s.firstChange().Seconds()
	last := first + float64(s.Changes-1)*s.ChangeEvery.Seconds()
	if s.ChangeAt != Auto {
		consider(s.periodicSteps(first), "change-at")
	} else {
		consider(s.periodicSteps(first), "objects")
	}
	consider(s.periodicSteps(min(last, end.Seconds())), "changes")
	if s.Change == Create && last <= end.Seconds() {
		consider(min(float64(s.Changes), s.capacity(end))*s.stepsPerReconcile(), "changes")
	}
	return steps, field
}

// stepsPerReconcile counts a reconcile and its rate-limited calls.
func (s *Settings) stepsPerReconcile() float64 {
	if s.HasClientLimit() {
		return 1 + s.Calls
	}
	return 1
}

// pace returns the seconds that a round of all objects takes if no reconcile fails and the client has no burst.
func (s *Settings) pace() float64 {
	seconds := s.workSeconds() / s.attempts() / float64(min(s.Workers, s.Objects))
	if s.HasClientLimit() {
		seconds = max(seconds, float64(s.Objects)*s.Calls/s.QPS)
	}
	return seconds
}

// leastRound returns the seconds that the first round takes at least.
func (s *Settings) leastRound() float64 {
	if s.HasClientLimit() {
		return max(s.pace()-float64(s.Burst)/s.QPS, 0)
	}
	return s.pace()
}

// capacity returns the number of reconciles for which a positive time is enough. It can be infinite.
func (s *Settings) capacity(d time.Duration) float64 {
	return float64(s.Objects) * d.Seconds() / s.pace()
}

// meanWork returns the mean seconds of a reconcile, without waits for the client limit.
func (s *Settings) meanWork() float64 { return s.workSeconds() / s.attempts() / float64(s.Objects) }

// retrySteps estimates the steps of a time in which every reconcile fails.
func (s *Settings) retrySteps(outage time.Duration) float64 {
	round := s.pace()
	if s.HasBucket() {
		round = max(round, float64(s.Objects)/s.BucketQPS)
	}
	rounds, left := 0.0, outage.Seconds()
	for delay := s.BaseDelay; ; delay *= 2 {
		interval := max(round, s.meanWork()+min(delay, s.MaxDelay).Seconds())
		if delay >= s.MaxDelay || interval > left {
			return (rounds + left/interval) * float64(s.Objects) * s.stepsPerReconcile()
		}
		rounds++
		left -= interval
	}
}

// periodicSteps estimates the steps that polls and resyncs cause in the first seconds of a run.
func (s *Settings) periodicSteps(seconds float64) float64 {
	perObject := 0.0
	if s.Resync > 0 {
		perObject = float64(int(seconds / s.Resync.Seconds()))
	}
	// The rate limiter can keep keys from their next round for any time.
	if s.period() > 0 && s.Failures == 0 && s.Handler == PlainAdd {
		if s.Outage > 0 {
			seconds = max(seconds-(s.Outage+s.MaxDelay).Seconds(), 0)
		}
		perObject += s.stepsPerReconcile() * seconds / max(s.pace(), s.period().Seconds()+s.meanWork())
	}
	return perObject * float64(s.Objects)
}
