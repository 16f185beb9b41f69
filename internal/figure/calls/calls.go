// Package calls chooses the calls that a figure offers as buttons, and runs them. A press adds one step to a
// replay of the scenario, so the web app and the one-file figure get the same result.
package calls

import (
	"errors"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/scenarios"
)

// Limits.
const (
	MaxPresses = 100 // after one step of a lesson

	minOffered, maxOffered = 2, 4
	maxWithExtra           = 12
	maxWidth               = 60 // characters of all labels, which fit a frame of 640 px

	maxEvents     = 20_000 // in a scenario, because each call is tried on a replay
	maxCallEvents = 5_000
)

// separator divides the commands of a call.
const separator = "; "

var errTooLong = errors.New("the call causes too many events: use the playground")

// Call is a button. As a message, it presses that button.
type Call struct {
	Label    string
	Commands string // such as "update a; run idle"
	IsExtra  bool   // it does not fit one row, and no file stores its result
}

// Figure is a scenario at one step.
type Figure struct {
	Lesson *scenarios.Run // as its author wrote it
	Run    *scenarios.Run // Lesson, or a result of Press
	Step   int
	State  *state.State
	View   string
	Say    func(key string, args ...string) string
}

// Playable reports whether a run is short enough to offer calls.
func Playable(run *scenarios.Run) bool {
	return run != nil && run.World != nil && run.Recorder.Len() <= maxEvents
}

// Offer returns up to four calls, and extra ones if the figure is about more. The simulator accepts each of them, and each has an effect.
func (f Figure) Offer() []Call {
	o, err := newOffer(f)
	if err != nil {
		return nil
	}
	o.rules().usual()
	// A controller is not called, and a crashed program takes no calls.
	if o.world.Loop() == nil && o.State.Crash == "" {
		o.authored()
	}
	return o.choose()
}

// Press returns a run that has the steps up to n, and then one step for the commands of each press.
func Press(run *scenarios.Run, n int, presses ...string) (*scenarios.Run, error) {
	w, err := replay(run, n)
	if err != nil {
		return nil, err
	}
	lesson := *run.Lesson
	lesson.Items = slices.Clip(lesson.Items[:n+1])
	steps := slices.Clip(run.Steps[:n+1])
	for _, commands := range presses {
		step, err := press(w, commands)
		if err != nil {
			return nil, err
		}
		lesson.Items = append(lesson.Items, scenarios.Item{Label: step.Label, View: lesson.Items[n].View})
		steps = append(steps, step)
	}
	return &scenarios.Run{Lesson: &lesson, Engine: run.Engine, World: w, Recorder: w.Recorder(), Steps: steps}, nil
}

func press(w *sim.World, commands string) (scenarios.Step, error) {
	rec := w.Recorder()
	step := scenarios.Step{From: rec.Len() + 1}
	w.Bound(step.From + maxCallEvents)
	for command := range strings.SplitSeq(commands, separator) {
		line, err := sim.ParseLineFor(w.Config().Structure, command)
		if err != nil {
			return step, err
		}
		w.Advance(line.Wait)
		if err := w.Do(line.Command); err != nil {
			return step, err
		}
		if step.Label == "" && !slices.Contains([]string{"hold", "release", "rv", "set"}, line.Verb) {
			step.Label = line.Called("")
		}
	}
	if rec.Len() >= step.From+maxCallEvents {
		return step, errTooLong
	}
	step.To, step.At, step.Point = rec.Len(), w.Now(), w.Point()
	return step, nil
}

// replay returns a new World at step n. Its keys have the IDs that they have in the whole run, because one layout
// measures the steps of both.
func replay(run *scenarios.Run, n int) (*sim.World, error) {
	w, err := sim.New(run.World.Config())
	if err != nil {
		return nil, err
	}
	texts, _, _ := run.Recorder.Size()
	for id := range trace.ID(texts) {
		w.Recorder().Intern(run.Recorder.Text(id))
	}
	return w, w.Again(sim.Between(run.World.Log(), sim.Point{}, run.Steps[n].Point))
}

// offer collects the calls of a figure.
type offer struct {
	Figure
	world  *sim.World      // at the step
	keys   []string        // the author's, and then some new ones
	legend *diagram.Legend // see name

	authors    []sim.Command // the last one of each verb
	ownKey     string        // that the reader has typed, or ""; it comes first in keys
	candidates []candidate
}

func newOffer(f Figure) (*offer, error) {
	w, err := replay(f.Run, f.Step)
	o := &offer{Figure: f, world: w, keys: keysOf(f.Lesson), authors: commandsOf(f.Lesson.Lesson)}
	if o.ownKey = o.latestOwnKey(); o.ownKey != "" {
		o.keys = append([]string{o.ownKey}, o.keys...)
	}
	return o, err
}

// uses reports whether the author's scenario has an event of some kind.
func (o *offer) uses(op trace.Op) bool {
	for _, e := range o.Lesson.Recorder.Since(1) {
		if e.Op == op {
			return true
		}
	}
	return false
}

// rules are the calls of one kind of figure. Each function adds its most instructive call first.
type rules struct {
	usual func()
	own   func(key string) // adds a key that the reader has typed
}

// rules returns the rules of the figure's view.
func (o *offer) rules() rules {
	s := o.State
	// The steps of such a figure only fill the delay heap, whatever else its view shows.
	onlyDelays := o.world.Cluster() == nil && !o.usesVerb("Add") && len(o.Lesson.Lesson.Workers) == 0
	switch {
	case o.world.Loop() != nil:
		return rules{o.controlLoop, o.ownObject}
	case s.Crash != "":
		return rules{func() { o.add(o.Say("calls.restart"), "restart") }, func(string) {}}
	case s.Structure.Name == state.LoneFIFO:
		return rules{o.loneFIFO, func(key string) { o.call("Add", key) }}
	case s.Structure.Name == state.LoneIndexer:
		return rules{o.loneIndexer, func(key string) { o.direct("Add", change{key, o.created(s.Store).fields}) }}
	case o.View == "limiter", o.View == "heap" && o.uses(trace.LimitWhen):
		return rules{o.limiter, func(key string) { o.call("AddRateLimited", key) }}
	case o.View == "heap", o.View == "tree", o.View == "workqueue" && o.world.Config().Channels:
		return rules{o.heap, o.ownDelay}
	case onlyDelays && o.usesVerb("AddRateLimited"):
		return rules{o.limiter, o.ownAdd}
	case onlyDelays && o.usesVerb("AddAfter"):
		return rules{o.heap, o.ownDelay}
	case o.View == "workqueue", o.world.Cluster() == nil:
		return rules{o.workqueue, o.ownAdd}
	}
	return rules{o.informer, o.ownWrite}
}
