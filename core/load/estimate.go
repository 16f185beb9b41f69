package load

import "time"

// The estimates in this file choose what to run, and guard the claims of an answer. Its times all come from runs.

// attempts returns the mean number of reconciles for each success.
func (s *Settings) attempts() float64 { return 100 / (100 - s.Failures) }

// slowKeys returns the number of objects whose reconciles take SlowWork.
func (s *Settings) slowKeys() int {
	if s.SlowEvery == 0 {
		return 0
	}
	return (s.Objects + s.SlowEvery - 1) / s.SlowEvery
}

// workSeconds returns the time that one worker needs to reconcile every object once, without a client limit.
func (s *Settings) workSeconds() float64 {
	slow := s.slowKeys()
	return s.attempts() * (float64(s.Objects-slow)*s.Work.Seconds() + float64(slow)*s.SlowWork.Seconds())
}

// round returns the time in which the controller can reconcile every object once.
func (s *Settings) round() time.Duration {
	seconds := s.workSeconds() / float64(min(s.Workers, s.Objects))
	if s.HasClientLimit() {
		seconds = max(seconds, s.attempts()*float64(s.Objects)*s.Calls/s.QPS)
	}
	return time.Duration(min(seconds, MaxDuration.Seconds()) * float64(time.Second))
}

// period returns the shorter of the poll interval and the resync period, or 0 if the load has neither.
func (s *Settings) period() time.Duration {
	if s.Poll == 0 || s.Resync == 0 {
		return max(s.Poll, s.Resync)
	}
	return min(s.Poll, s.Resync)
}

// roundsPerSecond returns how often polls and resyncs together ask for a reconcile of every object.
func (s *Settings) roundsPerSecond() (rate float64) {
	for _, period := range []time.Duration{s.Poll, s.Resync} {
		if period > 0 {
			rate += 1 / period.Seconds()
		}
	}
	return rate
}

// burstTime returns how long the client's burst can hide that polls or resyncs exceed its QPS, or 0 if they do not.
// The load must have a period.
func (s *Settings) burstTime() time.Duration {
	demand := float64(s.Objects) * s.Calls / (s.period().Seconds() + s.meanWork())
	if !s.HasClientLimit() || demand <= s.QPS {
		return 0
	}
	seconds := min(float64(s.Burst)/(demand-s.QPS), quickSteps/demand, MaxDuration.Seconds()/2)
	return time.Duration(seconds * float64(time.Second))
}

// isLight reports whether polls and resyncs leave the controller idle for most of the time.
func (s *Settings) isLight() bool { return s.period() == 0 || s.period() > 2*s.round() }

// IsMarginal reports whether an uneven load is near the controller's capacity. Its queue can stay full, or keep
// emptying, for many rounds by chance, so one run cannot tell whether it ever drains.
func (s *Settings) IsMarginal() bool {
	rest := s.period() // how long a key can stay out of the queue
	if s.SlowEvery > 0 {
		rest += time.Duration(s.Workers) * s.SlowWork
	}
	hasTwoPeriods := s.Poll > 0 && s.Resync > 0
	hasDelays := s.UsesLimiter()
	isUneven := hasTwoPeriods || hasDelays || s.SlowEvery > 0
	isOverloaded := s.Poll > 0 && !hasDelays && s.PollWorkers() > 2*float64(s.Workers)
	return isUneven && !isOverloaded && !s.isLight() && s.round() < 2*rest
}

// PollWorkers returns the number of workers that the polls keep busy if no key waits. Poll must not be 0.
func (s *Settings) PollWorkers() float64 {
	busy := func(keys int, reconcile time.Duration) float64 {
		work := s.attempts() * reconcile.Seconds()
		return float64(keys) * work / (s.Poll.Seconds() + work) // the interval starts when the key's reconcile ends
	}
	slow := s.slowKeys()
	return busy(s.Objects-slow, s.Work) + busy(slow, s.SlowWork)
}

// steadyWorkers returns the number of workers that polls and resyncs together keep busy.
func (s *Settings) steadyWorkers() (workers float64) {
	if s.Poll > 0 {
		workers = s.PollWorkers()
	}
	if s.Resync > 0 {
		workers += s.workSeconds() / s.Resync.Seconds()
	}
	return workers
}

// HasTimeForPolls reports whether a round of all objects fits into the poll interval.
func (s *Settings) HasTimeForPolls() bool { return s.Poll > 0 && s.round() <= s.Poll }

// stepsUntil estimates the steps that polls and resyncs cause.
func (s *Settings) stepsUntil(end time.Duration) float64 {
	if s.period() == 0 {
		return 0
	}
	perObject := s.attempts() * float64(end) / float64(max(s.round(), s.period()))
	if s.HasClientLimit() {
		perObject *= 1 + s.Calls
	}
	if s.Resync > 0 {
		perObject += float64(end / s.Resync)
	}
	return perObject * float64(s.Objects)
}

// quickSteps is the size of a run that takes about a second in a browser.
const quickSteps = 1_000_000

// firstChange returns the time of the user's first change.
func (s *Settings) firstChange() time.Duration {
	if s.ChangeAt != Auto {
		return s.ChangeAt
	}
	end := s.Duration
	if end == Auto {
		end = MaxDuration
	}
	if at := s.busyMoment(); at < end {
		return at
	}
	return 0
}

// busyMoment returns a time at which the load is in the way of a change.
func (s *Settings) busyMoment() time.Duration {
	const longBacklog = 20 * time.Second
	start := time.Duration(0)
	if s.round() >= longBacklog {
		start = time.Second // playback then shows the change apart from the first keys
	}
	switch {
	case s.Question == Restart:
		return start
	case s.Outage > 0:
		return s.Outage
	case s.Resync > 0 && s.stepsUntil(s.Resync) <= quickSteps:
		return s.Resync
	case s.Poll > 0:
		return roundUp(s.round() + s.Poll)
	}
	return start
}

// roundUp returns a round time that is at least d, and at most a quarter longer.
func roundUp(d time.Duration) time.Duration {
	unit := time.Millisecond
	for _, factor := range []time.Duration{10, 10, 10, 5, 2, 3, 2, 5, 2, 3, 2} {
		if 4*unit*factor > d {
			break
		}
		unit *= factor
	}
	return (d + unit - 1) / unit * unit
}
