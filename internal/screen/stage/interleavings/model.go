// Package interleavings is the dialog that explores every order in which the actors can continue from a step.
//
// The package does no I/O and reads no clock. It explores in short batches, so that the page stays
// responsive. The host passes messages to [Model.Update], carries out the effects, and displays a [Screen].
package interleavings

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// Timer is the name of the timer whose message is [Continue].
const Timer = "orders"

// The limits of an exploration. The size of a batch adapts to how long the previous batch took.
const (
	maxDuration = 20 * time.Second
	minBatch    = 4
	firstBatch  = 16
	maxBatch    = 400
	fastBatch   = 25 * time.Millisecond
	slowBatch   = 60 * time.Millisecond
)

// Model is an exploration, with a selected state and a path to it. The zero value is a closed dialog.
type Model struct {
	Open   bool
	X      *sim.Exploration
	Going  bool  // the exploration is still running
	Picked int   // the selected state
	Way    []int // the steps that lead to Picked

	step      int  // of the timeline, where the exploration starts
	original  bool // Way is the order of the scenario itself
	timedOut  bool
	started   time.Time
	lastBatch time.Time
	batch     int
	pictures  pictures
}

// The messages of the dialog.
type (
	// Open asks the host to call [Model.Start]. Update ignores it.
	Open struct{}
	// Continue explores one more batch.
	Continue struct{}
	// Close asks the browser to close the dialog.
	Close struct{}
	// Closed says that the browser has closed the dialog.
	Closed struct{}
	// PickState selects a state, with a shortest path to it.
	PickState struct{ N int }
	// TakeStep extends the path by a step that leaves the selected state.
	TakeStep struct{ N int }
	// UntakeStep removes the last step of the path.
	UntakeStep struct{}
	// PickFault selects a violation, with the path to it.
	PickFault struct{ I int }
	// PickOriginal selects the order of the scenario itself.
	PickOriginal struct{}
	// Play closes the dialog and opens the path in the playground.
	Play struct{}
)

// Replay is the effect that runs commands in the playground, as a branch from a step.
type Replay struct {
	Step     int
	Commands []sim.Command
}

// OfRun prepares an exploration from a step of a scenario.
func OfRun(run *scenarios.Run, step int) (*sim.Exploration, error) {
	return run.Explore(step, sim.Bounds{States: scenarios.MostOrders})
}

// OfBranch prepares an exploration from a step of the playground, with the commands that follow that step.
func OfBranch(b *timeline.Branch, step int) (*sim.Exploration, error) {
	if b.Point(step).N < 0 {
		return nil, timeline.ErrNoLog
	}
	var script []sim.Line
	for _, commands := range b.Commands(step, b.Last()) {
		for _, c := range commands {
			script = append(script, sim.Line{Command: c.Command})
		}
	}
	history := sim.Between(b.World.Log(), sim.Point{}, b.Point(step))
	return sim.NewExploration(b.World.Config(), history, script, sim.Bounds{States: scenarios.MostOrders})
}

// Start opens the dialog, and runs the first batch of an exploration from a step.
func (m *Model) Start(now time.Time, x *sim.Exploration, step int) []effect.Effect {
	*m = Model{Open: true, X: x, step: step, started: now, lastBatch: now, batch: firstBatch}
	return append(m.explore(now), effect.Dialog{ID: DialogID, Open: true})
}

// Update handles a message. It ignores one that does not apply now.
func (m *Model) Update(now time.Time, msg any) []effect.Effect {
	switch msg.(type) {
	case Close:
		return []effect.Effect{effect.Dialog{ID: DialogID}}
	case Closed:
		*m = Model{}
		return []effect.Effect{effect.StopTimer(Timer)}
	}
	if m.X == nil {
		return nil
	}
	switch msg := msg.(type) {
	case Continue:
		return m.explore(now)
	case PickState:
		if msg.N >= 0 && msg.N < len(m.X.States()) {
			m.pick(msg.N, m.X.Way(msg.N))
		}
	case TakeStep:
		if slices.Contains(m.X.States()[m.Picked].Out, msg.N) {
			m.pick(m.X.Steps()[msg.N].To, append(slices.Clone(m.Way), msg.N))
		}
	case UntakeStep:
		if last := len(m.Way) - 1; last >= 0 {
			m.pick(m.X.Steps()[m.Way[last]].From, slices.Clone(m.Way[:last]))
		}
	case PickFault:
		if faults := m.X.Faults(); msg.I >= 0 && msg.I < len(faults) {
			m.pick(faults[msg.I].State, faults[msg.I].Way)
		}
	case PickOriginal:
		m.pickOriginal()
	case Play:
		return m.play()
	}
	return nil
}

// explore runs a batch. At the end it selects the first violation, unless the user has selected a state.
func (m *Model) explore(now time.Time) []effect.Effect {
	switch took := now.Sub(m.lastBatch); {
	case took > slowBatch:
		m.batch = max(m.batch/2, minBatch)
	case took < fastBatch:
		m.batch = min(m.batch*2, maxBatch)
	}
	m.lastBatch = now
	unfinished := m.X.Go(m.batch)
	m.timedOut = unfinished && now.Sub(m.started) > maxDuration
	m.Going = unfinished && !m.timedOut
	if m.Going {
		return []effect.Effect{effect.Timer{Name: Timer}}
	}
	if m.Picked != 0 {
		return nil
	}
	if faults := m.X.Faults(); len(faults) > 0 {
		m.pick(faults[0].State, faults[0].Way)
	} else {
		m.pickOriginal()
	}
	return nil
}

func (m *Model) pick(state int, way []int) {
	m.Picked, m.Way, m.original = state, way, false
}

func (m *Model) pickOriginal() {
	m.pick(0, m.X.Own())
	m.original = true
	if n := len(m.Way); n > 0 {
		m.Picked = m.X.Steps()[m.Way[n-1]].To
	}
}

func (m *Model) play() []effect.Effect {
	if len(m.Way) == 0 {
		return nil
	}
	replay := Replay{Step: m.step, Commands: m.X.Commands(m.Way)}
	*m = Model{}
	return []effect.Effect{effect.Dialog{ID: DialogID}, effect.StopTimer(Timer), replay}
}
