package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

const minEndedFor = 10 * time.Second

// hasEnded reports whether something has not happened for much longer than usual.
func (d *Detector) hasEnded(o *Observation) bool {
	if !d.store.Timed {
		return false
	}
	record := d.store.Find(o.Object)
	if o.Kind == KindRestart {
		return d.hasStoppedRestarting(o, record)
	}
	if o.Rate == 0 {
		return false
	}
	quietSince := d.store.Now().Add(-quietTime(o))
	if record != nil && o.Kind == KindLoop {
		// A loop goes on while its writer keeps changing the field, even if those changes are no loop by themselves.
		recent := record.SamplesOf(o.Path()).Count(func(s history.Sample) bool { return s.Writer == o.Writers[0] && s.At.After(quietSince) })
		if recent > 1 {
			return false
		}
	}
	return o.Last.Before(quietSince)
}

// quietTime returns the time without a change after which a series has ended: ten seconds, four times its mean gap,
// or twice the time between its bursts, whichever is longest. Its rate must be known.
func quietTime(o *Observation) time.Duration {
	gap := time.Duration(float64(time.Second) / o.Rate)
	return max(minEndedFor, 4*gap, 2*o.rest)
}

// hasStoppedRestarting is hasEnded for a container. Its Pod is nil if that history is gone.
func (d *Detector) hasStoppedRestarting(o *Observation, pod *history.Record) bool {
	quiet := d.store.Now().Sub(o.Last)
	switch {
	case pod != nil && pod.IsDeleted():
		return true
	case pod != nil && backOffOf(pod, o.Path()).Current:
		return false
	case o.Rate == 0:
		return quiet > minRecovery
	}
	return quiet > quietTime(o)
}

// restOf returns how long a series that comes in bursts rests between them: the shorter of the latest two rests,
// because a single pause is no pattern. It returns 0 for any other series.
func restOf(r history.Run) time.Duration {
	var previous, latest time.Duration
	parts := r.Split(minEndedFor)
	for i := 1; i < len(parts); i++ {
		if burst := parts[i-1]; len(burst) >= history.MinRounds {
			previous = latest
			latest = parts[i][0].At.Sub(burst.Last().At)
		}
	}
	return min(previous, latest, history.MaxPause)
}
