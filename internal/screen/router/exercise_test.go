package router_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// hasButton reports whether a button gives the command, as the page fills it in.
func hasButton(p *router.Router, c sim.Command) bool {
	for _, g := range []sim.Group{sim.AtQueue, sim.AtWorker, sim.AtServer} {
		for _, b := range sim.Buttons(g) {
			made := b.Command
			switch {
			case g == sim.AtWorker:
				if made.Actor = c.Actor; b.Keyed {
					made.Key = c.Key
				}
			case b.Keyed && slices.Contains(p.Playground.Buttons.Keys(), c.Key):
				made.Key = c.Key
			case b.Object && slices.Contains(p.Playground.Buttons.Pods(), c.Name):
				made = sim.Command{Verb: b.Command.Verb, Name: c.Name}
				if made.Verb == "create" {
					made.Node = "n" + strconv.Itoa(len(c.Name)%2+1)
				}
			}
			if made == c && p.Playground.Exercise.Offers(made) {
				return true
			}
		}
	}
	return false
}

// What a solution does, a reader can do: by buttons that are there, and by Step.
func TestEveryExerciseCanBeReachedByItsButtons(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		if x.Program() != nil {
			continue // see TestFixTheControllerExercises
		}
		for _, engine := range x.Engines {
			p := newPlayer()
			p.Update(start, screen.Opened{Hash: "#p=play&ex=" + x.ID + "&engine=" + engine})
			if p.Head() == nil || p.Head().Exercise != x || p.Head().Engine != engine || p.Playground.Practice.Reached || p.Notice() != "" {
				t.Fatalf("%s on %s opens with %+v, says %q", x.ID, engine, p.Playground.Practice, p.Notice())
			}
			calls := 0
			for _, l := range x.Solution() {
				if slices.Contains(x.Allow, l.Verb) {
					if calls++; !hasButton(p, l.Command) {
						t.Errorf("%s: no button gives %q, or the keys %q and pods %q lack what it is about", x.ID, l.Command, p.Playground.Buttons.Keys(), p.Playground.Buttons.Pods())
					}
					p.Update(start, playground.RunCommand{Command: l.Command})
					continue
				}
				for n := 0; n < 40 && !p.Playground.Practice.Reached; n++ {
					if at, ok := p.Head().World.Next(); l.Text == "idle" && (!ok || at > p.Head().World.Now()) {
						break
					}
					p.Update(start, stage.Proceed{})
				}
			}
			if !p.Playground.Practice.Reached || p.Playground.Practice.Used != calls || !p.Course.Progress().Exercises[x.ID].Counts() {
				t.Errorf("%s on %s, by its buttons: %+v, want it reached with %d calls and kept; %q, %q", x.ID, engine, p.Playground.Practice, calls, p.Hash, p.Notice())
			}
			if _, rest, _ := p.Mode().Headline(); !strings.HasSuffix(rest, "✓ solved") {
				t.Errorf("%s on %s: over the headline stands %q, want that it is reached", x.ID, engine, rest)
			}
			if heard := p.Mode().Heard(); !strings.Contains(heard, "Solved. Calls:") {
				t.Errorf("%s on %s: heard %q, want that it is reached", x.ID, engine, heard)
			}
		}
	}
}

// A phone, too, shows the part that the goal is about: nobody reaches a version in the store by a picture
// of the workers.
func TestAnExerciseShowsItsPartInEverySize(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		p := newPlayer()
		p.Update(start, screen.Opened{Hash: "#p=play&ex=" + x.ID})
		for _, w := range []float64{360, 640, 1280} {
			p.Window.W = w
			want := x.View
			if x.Program() != nil {
				want = loop.Plan
			}
			if got := p.Plan(); got != want {
				t.Errorf("%s at %v px shows %q, want %q", x.ID, w, got, want)
			}
		}
	}
}

func TestTheSolutionPlaysToItsEndAndIsNoSuccess(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		p := newPlayer()
		p.Update(start, screen.Opened{Hash: "#p=play&ex=" + x.ID})
		p.Update(start, playground.Solve{})
		for n := 0; n < 50 && p.Head().Playing; n++ {
			p.Update(start, stage.Arrived{})
			p.Update(start, effect.Rang{Name: "play"})
		}
		if p.Head().Playing || !p.Head().Last() || !p.Playground.Practice.Reached || !p.Playground.Practice.Told || p.Course.Progress().Exercises[x.ID].Counts() {
			t.Errorf("%s: the solution stands at step %d of %d, playing %v, %+v, kept %v; want its end, reached and not kept",
				x.ID, p.Head().Step, p.Head().Line.Last(), p.Head().Playing, p.Playground.Practice, p.Course.Progress())
		}
		if p.Update(start, playground.Anew{}); p.Playground.Practice.Told || p.Playground.Practice.Reached || p.Head().Step != 0 || x.Program() == nil && p.Head().Line.Last() != 0 {
			t.Errorf("%s: begun anew it stands at %d of %d, %+v", x.ID, p.Head().Step, p.Head().Line.Last(), p.Playground.Practice)
		}
	}
}

func TestProgressKeepsExercisesBesideLessons(t *testing.T) {
	const kept = "dirty-and-processing:1/2 ex.two-hold-a"
	if got := progress.Parse("ex.none ex. " + kept + " ex.two-hold-a").String(); got != kept {
		t.Errorf("ReadProgress kept %q, want %q", got, kept)
	}
}
