package load

import (
	"cmp"
	"time"
)

// An outage can end just before a key's retry or just after it. Any setting shifts the retries a little, and so can
// change the recovery by a whole backoff without being better or worse.

// reliableGains returns the gains of a fix that also hold if the outage ends at the worst time for each run.
func reliableGains(before, after *Result) gains {
	g := gainsOf(before, after)
	worst := gainsOf(before.atWorstPhase(after), after.atWorstPhase(before))
	confirm := func(measured, atWorst float64) float64 {
		if cmp.Compare(measured, 1) == cmp.Compare(atWorst, 1) {
			return measured
		}
		g.isByChance = true
		return 1
	}
	g.finish = confirm(g.finish, worst.finish)
	g.backlog = confirm(g.backlog, worst.backlog)
	g.firstRound = confirm(g.firstRound, worst.firstRound)
	return g
}

// atWorstPhase estimates the result if a whole backoff follows the outage, for a comparison with another run.
func (r *Result) atWorstPhase(other *Result) *Result {
	s := &r.Settings
	backoff := func(own, others time.Duration) time.Duration {
		if others <= 2*own { // being one failure behind is a matter of timing too
			own = min(max(own, others), s.MaxDelay)
		}
		if s.Resync > 0 && s.Handler == PlainAdd { // a resync retries every key
			return min(own, s.Resync)
		}
		return own
	}
	worst := *r
	if r.used.outageBackoff > 0 {
		worst.Drain = max(r.Drain, s.Outage+backoff(r.used.outageBackoff, other.used.outageBackoff))
	}
	if r.used.changeBackoff > 0 {
		worst.Finish.Time = max(r.Finish.Time, s.Outage-s.ChangeAt+backoff(r.used.changeBackoff, other.used.changeBackoff))
	}
	return &worst
}
