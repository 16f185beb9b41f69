package link

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// An effect has half a period to follow its cause, or three quarters if both have one period, within these limits.
// It can also arrive half a second early, because each resource has its own watch.
const (
	minLag = 2 * time.Second
	maxLag = time.Minute
)

// Timing is the result of the timing test of two series.
type Timing struct {
	// The effect changed after Followed of Of changes of the cause, after at most Within.
	Followed, Of int
	Within       time.Duration
	// The cause changed before preceded of the effect's rounds.
	preceded, rounds int
	inStep           bool // both have one period
}

// isTimely is the timing test of an edge. The effect must follow two in five changes of the cause, and at least two.
// The cause must come before three in four rounds of the effect. There are two exceptions:
//
//   - A report can change all the time, so as a cause it must also have the effect's period, within a fifth.
//   - Kubernetes and a report can take several steps for one cause. Below a warning, they only have to follow.
func (e edge) isTimely() bool {
	passive := e.effect.isReport() || e.effect.isBuiltIn()
	switch {
	case e.cause.isReport():
		return e.inStep && e.explains()
	case passive && e.effect.level() != detect.Warning:
		return e.responds()
	}
	return e.explains()
}

// responds reports whether the effect follows two in five changes of the cause, and at least two.
func (t Timing) responds() bool { return t.Followed > 1 && 5*t.Followed >= 2*t.Of }

// explains reports whether the cause also comes before three in four rounds of the effect.
func (t Timing) explains() bool { return t.responds() && 4*t.preceded >= 3*t.rounds }

// timingOf compares two series from the start of the effect, as far as both are known.
func timingOf(cause, effect *Node) (t Timing) {
	if len(effect.Writes) == 0 {
		return t
	}
	period := max(cause.Rhythm.Period, effect.Rhythm.Period)
	lag := period / 2
	t.inStep = (cause.Rhythm.Period - effect.Rhythm.Period).Abs() <= period/5
	if t.inStep { // the effect's writer can poll
		lag = period * 3 / 4
	}
	lag = min(max(lag, minLag), maxLag)

	causes := since(cause.Rhythm.Times, effect.Rhythm.Times[0].Add(-lag))
	rounds := since(effect.Rhythm.Rounds, cause.KnownSince())
	t.Of = len(causes)
	t.rounds = len(rounds)
	t.Followed, t.Within = near(causes, effect.Rhythm.Times, history.MaxSkew, lag)
	t.preceded, _ = near(rounds, causes, lag, history.MaxSkew)
	return t
}

// since returns the sorted times that are not before start.
func since(times []time.Time, start time.Time) []time.Time {
	i, _ := slices.BinarySearchFunc(times, start, time.Time.Compare)
	return times[i:]
}

// near returns how many of the times have one of the sorted others at most early before or late after them, and the
// longest such delay.
func near(times, others []time.Time, early, late time.Duration) (n int, within time.Duration) {
	for _, at := range times {
		if next := since(others, at.Add(-early)); len(next) > 0 && next[0].Sub(at) <= late {
			n++
			within = max(within, next[0].Sub(at))
		}
	}
	return n, within
}
