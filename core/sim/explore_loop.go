package sim

import (
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/core/controlloop/engine"
)

// Limits on the exploration of a control loop.
const (
	maxOvertakes = 2      // times in a path that the clock advances while a watch event is pending
	suspectChain = 2      // self-triggered reconciles after which a path is tested for a loop
	maxProbe     = 20_000 // actions in that test
)

// Limits describes, in English, the bounds of an exploration of a control loop. It returns "" for
// other scenarios.
func (x *Exploration) Limits() string {
	if x.cfg.Program == "" {
		return ""
	}
	return fmt.Sprintf("%d states; %d steps per path; %d requeues per key between commands; the clock advances past an undelivered event at most %d times per path; a loop is %d reconciles in a row that trigger each other",
		x.bounds.States, x.bounds.Depth, engine.MaxRequeues, maxOvertakes, engine.MaxChain)
}

// beginLoop sets up the first state. The commands end before a deploy that replaces a running manager,
// so that each exploration judges one version of the controllers.
func (x *Exploration) beginLoop(w *World, script []Line) {
	x.cfg, x.apart, x.judges = w.cfg, false, true
	user, started := caller{}, w.loop.Running()
	for _, l := range script {
		if l.Verb == "deploy" && started {
			break
		}
		started = started || l.Verb == "start" || l.Verb == "restart" || l.Verb == "deploy"
		if !slices.Contains([]string{"step", "run", "hold", "release", "lag"}, l.Verb) {
			user.commands = append(user.commands, l.Command)
		}
	}
	x.callers = []caller{user, {}} // the second counts overtakes
	x.states = []State{{Via: -1}}
	w = x.stand(0)
	x.states = nil
	x.found(w, State{Via: -1, given: make([]int, len(x.callers))})
}

// loopChoices adds the actions of a control loop's actors to the user's next command.
func (x *Exploration) loopChoices(w *World, given []int, all []choice) []choice {
	due, soon := w.ready()
	onlyEvents := true
	for _, a := range due {
		c := choice{name: a.name + " " + a.what, do: []Command{{Verb: "step", Actor: a.name}}, caller: -1}
		// Nothing can observe the FIFO, so a delay there is the same as a delay in the watch.
		if a.source.Role == engine.Cache {
			return []choice{c}
		}
		if a.what == "deliver" {
			c.do = append(c.do, Command{Verb: "step", Actor: a.name[:len(a.name)-len("watch")] + "cache"})
		} else {
			onlyEvents = false
		}
		all = append(all, c)
	}
	if !onlyEvents || len(due) > 0 && given[1] == maxOvertakes || w.onlyPeriodic() {
		return all
	}
	for _, a := range soon {
		c := waitFor(a, slices.Concat(due, soon))
		if len(due) > 0 {
			c.caller = 1
		}
		all = append(all, c)
	}
	return all
}

// onlyPeriodic reports whether all future actions are of the kind that recurs forever.
func (w *World) onlyPeriodic() bool {
	return !slices.ContainsFunc(w.actors, func(a *actor) bool {
		return a.ready && a.at > w.now && (a.source.Periodic == nil || !a.source.Periodic())
	})
}

// probe runs w in the default order until it settles, and returns what prevents that. Unless the state
// is final, a later command can still end a retry or a wait, so only a loop counts.
func probe(w *World, final bool) []Mark {
	start := w.effort()
	for range maxProbe {
		a := w.first()
		if a == nil || w.exceeds(start, maxProbe) || a.at > w.now && w.onlyPeriodic() && !(final && w.loop.Retrying()) {
			break
		}
		w.act(a)
	}
	if _, key := w.loop.Looping(); key == "" && !final {
		return nil
	}
	return loopMarks(w.loop.Unsettled())
}

func loopMarks(findings []engine.Finding) (all []Mark) {
	kinds := [...]MarkKind{engine.StaleRead: StaleRead, engine.Duplicate: Duplicate, engine.Loop: Looping, engine.Stuck: Stuck}
	for _, f := range findings {
		all = append(all, Mark{Kind: kinds[f.Problem], Who: f.Controller, Key: f.Object, Text: f.Detail})
	}
	return all
}
