package tour

import (
	"time"

	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/screen/tour/trial"
)

// Seed chooses the scripts of the stops.
const Seed = 1

const (
	// idleLimit is how long the graph runs without input.
	idleLimit = time.Minute
	// maxTick limits the time that one frame simulates, so that tokens do not jump after a stall.
	maxTick = 250 * time.Millisecond
	// rest is how long the end of a run stays before the run starts again.
	rest = 2 * time.Second
	// stepTime is how far a step moves a paused graph.
	stepTime = 500 * time.Millisecond
)

// model is a stop that has a switch.
type model struct {
	*stop
	script *trial.Script
	clicks []trial.Change // that the script has taken, in the order in which they were made
	run    *trial.Showing
	motion running.Motion

	isOn, hasBeenOn bool
	without, with   trial.Totals

	paused bool
	idle   time.Duration // since the last input
	rested time.Duration // since the end of the run
}

func newModel(s *stop, motion running.Motion) *model {
	m := &model{stop: s, motion: motion}
	m.restart()
	return m
}

// restart drops the reader's changes.
func (m *model) restart() {
	m.script, m.clicks = trial.NewScript(m.part, Seed), nil
	m.measure()
	m.replay(m.opening())
}

// opening returns the time of the first frame. A still shows what the part is for at once.
func (m *model) opening() time.Duration {
	if m.motion == running.None {
		return m.script.Telling
	}
	return 0
}

func (m *model) measure() {
	m.without = trial.Measure(m.script, false)
	m.with = trial.Measure(m.script, true)
}

func (m *model) replay(from time.Duration) {
	m.run = trial.Show(m.script, m.isOn, m.motion)
	m.run.AdvanceTo(from)
	m.rested = 0
}

// flip replays the same changes with the other setting. While the time stands still, it shows the same moment.
func (m *model) flip() {
	m.isOn = !m.isOn
	m.hasBeenOn = true
	if m.isPlaying() {
		m.replay(0)
	} else {
		m.replay(m.run.Now())
	}
}

// click changes a Pod now, in this run and in every replay.
func (m *model) click(key string) {
	if click := (trial.Change{At: m.run.Now(), Key: key}); m.script.Click(click) {
		m.clicks = append(m.clicks, click)
		m.run.AdvanceTo(m.run.Now())
		m.measure()
		m.rested = 0
	}
}

// step pauses and moves on a little. A still moves to the next event. After the end, the run starts again.
func (m *model) step() {
	m.paused = true
	next, hasNext := m.run.Next()
	switch {
	case m.motion == running.None && hasNext:
		m.run.AdvanceTo(next)
	case m.motion == running.None, m.run.IsOver():
		m.replay(0)
	default:
		m.run.AdvanceTo(m.run.Now() + stepTime)
	}
}

func (m *model) setMotion(motion running.Motion) {
	if motion == m.motion {
		return
	}
	m.motion = motion
	if m.run.Now() == 0 {
		m.replay(m.opening())
	} else {
		m.replay(m.run.Now())
	}
}

func (m *model) tick(elapsed time.Duration) {
	if !m.isPlaying() {
		return
	}
	m.idle += elapsed
	if !m.run.IsOver() {
		m.run.AdvanceTo(m.run.Now() + min(elapsed, maxTick))
		return
	}
	if m.rested += elapsed; m.rested >= rest {
		m.replay(0)
	}
}

func (m *model) timedOut() bool { return m.idle >= idleLimit }

func (m *model) isPlaying() bool { return !m.paused && !m.timedOut() && m.motion != running.None }

// keepAwake restarts the minute without input, unless it is over.
func (m *model) keepAwake() {
	if !m.timedOut() {
		m.idle = 0
	}
}

func (m *model) totals(isOn bool) trial.Totals {
	if isOn {
		return m.with
	}
	return m.without
}
