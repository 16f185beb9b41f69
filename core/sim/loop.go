package sim

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
)

// This file connects the control loop engine to the World's clock, scheduler and command log.

// Loop returns the control loop engine, or nil if Config.Program is empty. The engine is internal to
// this module, and its API can change.
func (w *World) Loop() *engine.Engine { return w.loop }

func (w *World) newLoop() (err error) {
	c := &w.cfg
	if c.parsed == nil || c.parsed.Source != c.Program {
		if c.parsed, err = script.Parse(c.Program); err != nil {
			return err
		}
	}
	if _, err := c.parsed.Command("deploy", cmp.Or(c.Variant, script.Original)); err != nil {
		return err
	}
	informer := machine.EngineNamed(c.Engine)
	if informer == nil {
		return fmt.Errorf("sim: controllers cannot run on the engine %q: expected %s", c.Engine, either(Engines()))
	}
	w.rec.Actor = w.rec.ActorID("kubectl")
	w.loop, err = engine.New(engine.Config{Program: c.parsed, Variant: c.parsed.Variant(c.Variant), Informer: informer,
		Queue: c.Queue, Resync: c.Resync, Seed: c.Seed, Recorder: w.rec, Now: w.Now, Audit: c.audit})
	return err
}

// adoptActors follows the engine's list of actors. A hold survives a restart.
func (w *World) adoptActors() {
	current, old := w.loop.Actors(), w.actors
	if len(old) > 0 && old[0].source != current[0] {
		w.actors = nil
	}
	for _, a := range current[len(w.actors):] {
		held := slices.ContainsFunc(old, func(o *actor) bool { return o.held && o.name == a.Name })
		w.addActor(&actor{name: a.Name, next: a.Next, run: a.Run, source: a, held: held})
	}
}

// precedes reports whether a acts before b in a control loop.
func (w *World) precedes(a, b *actor) bool {
	if x, y := max(a.at, w.now), max(b.at, w.now); x != y {
		return x < y
	}
	if a.source.Role != b.source.Role {
		return a.source.Role < b.source.Role
	}
	return a.order < b.order
}

// prepareLoop checks a command without changing anything, and returns the function that runs it.
func (w *World) prepareLoop(c Command) (run func() error, err error) {
	bad := func(format string, args ...any) error {
		return fmt.Errorf("sim: %s: "+format, append([]any{c}, args...)...)
	}
	var change func()
	switch {
	case !slices.Contains(engine.Verbs, c.Verb):
		return nil, bad("a scenario with controllers has no %s command: use %s", c.Verb, either(engine.Verbs))
	case c.Times < 0 || c.Times > MaxTimes:
		return nil, bad("expected x1 to x%d", MaxTimes)
	case c.Verb == "step" || c.Verb == "run":
		if c.Actor != "" {
			err = w.canAct(c, "", bad)
		}
		return func() error { return w.repeatLoop(c) }, err
	case c.Times > 1:
		return nil, bad("only run and step can repeat: remove x%d", c.Times)
	case c.Verb == "hold" || c.Verb == "release":
		err, change = isActor(w, c, bad), func() {
			w.hold(c.Text, c.Verb == "hold")
			w.loop.Held(c.Text, c.Verb == "hold")
		}
	default:
		if change, err = w.loop.Prepare(c.Verb, c.Text); err != nil {
			err = bad("%w", err)
		}
	}
	return func() error {
		w.note(c)
		actor := ""
		if c.Verb == "kubectl" {
			actor = c.Verb
		}
		w.began(w.rec.ActorID(actor), c.String())
		change()
		w.settle()
		return nil
	}, err
}

func (w *World) repeatLoop(c Command) error {
	start := w.effort()
	for n := range max(c.Times, 1) {
		if w.exceeds(start, max(MaxActions, w.most)) {
			return fmt.Errorf("sim: %s: reached the limit for one command after %d repeats: use a smaller count", c, n)
		}
		if c.Verb == "step" {
			w.StepActor(c.Actor)
		} else if err := w.Run(c.Text); err != nil {
			return err
		}
	}
	return nil
}

// runLoop is Run for every condition but a time.
func (w *World) runLoop(until string) error {
	if until == "idle" {
		w.note(Command{Verb: "run", Text: until})
		return w.drain(w.now)
	}
	met, err := w.loop.Until(until)
	if err == nil {
		w.note(Command{Verb: "run", Text: until})
	}
	for start := w.effort(); err == nil && !met(); {
		if err := w.checkMemory(); err != nil {
			return err
		}
		mustStop := w.mustStop(start)
		_, looping := w.loop.Looping()
		switch a := w.first(); {
		case a != nil && a.at <= MaxTime && !mustStop:
			w.act(a)
		case looping != "":
			err = errors.New("the workers are paused because " + strconv.Quote(looping) + " is in a loop: change an object or deploy a fix first")
		case a != nil:
			err = errors.New("the condition is not met within the limit for one command: use run for 10s")
		case !w.loop.Running():
			err = errors.New("the manager is not running: add start before this command")
		default:
			err = errors.New("all actors are idle and the condition is not met: add a step that leads to it, or use run until idle")
		}
	}
	if err != nil {
		return fmt.Errorf("sim: run until %s: %w", until, err)
	}
	return nil
}

// parseLoopCommand reads a command of script.Verbs. Its arguments depend on the program, so Do checks them.
func parseLoopCommand(text string) (c Command, ok bool) {
	words := strings.Fields(text)
	if len(words) == 0 || !slices.Contains(script.Verbs, words[0]) {
		return c, false
	}
	return Command{Verb: words[0], Text: strings.Join(words[1:], " ")}, true
}
