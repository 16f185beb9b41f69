package detect

import (
	"time"

	"github.com/informerscope/informerscope/internal/live/changes/history"
)

const minEndedFor = 10 * time.Second

// hasEnded reports whether something has not happened for much longer than usual. A loop goes on while its
// writer keeps changing the field at about the same pace, even if those changes are no loop by themselves.
func (d *Detector) hasEnded(o *Observation) bool {
	if o.Rate == 0 || !d.store.Timed {
		return false
	}
	quietFor := max(minEndedFor, time.Duration(4*float64(time.Second)/o.Rate), 2*o.rest)
	quietSince := d.store.Now().Add(-quietFor)
	if record := d.store.Find(o.Object); record != nil {
		recent := record.SamplesOf(o.Path()).Count(func(s history.Sample) bool { return s.Writer == o.Writers[0] && s.At.After(quietSince) })
		waitsToRestart := o.Kind == KindRestart && isBackingOff(record, o.Path())
		if o.Kind == KindLoop && recent > 1 || waitsToRestart {
			return false
		}
	}
	return o.Last.Before(quietSince)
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
