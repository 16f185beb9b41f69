// Package loopplay prepares control loop simulations for the playground, and the data for the panels beside
// the control loop diagram. It does not use the browser; package looppanel renders the data.
package loopplay

import (
	"errors"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/scenarios"
)

// Sample names the playground's default program.
const Sample = "sample"

const sampleSource = `kind Widget spec.replicas:int status.ready:int
object Widget web spec.replicas=2

controller widget {
  For Widget
  Owns Pod
  Reconcile {
    w = Get Widget
    pods = List Pod ownedBy w
    repeat w.spec.replicas - len(pods) {
      Create Pod generateName=name+"-" owner=w
    }
    w.status.ready = len(pods)
    Status.Update w
  }
}
`

// Source returns the declarations that a link's program stands for: Sample, the id of a control loop
// lesson, or the declarations themselves.
func Source(program string) string {
	if program == Sample {
		return sampleSource
	}
	if l := scenarios.Find(program); l != nil && l.Program() != nil {
		return Declarations(l)
	}
	return program
}

// Declarations returns a control loop scenario without its header and steps.
func Declarations(l *scenarios.Lesson) string {
	source := strings.TrimSpace(l.Program().Source) + "\n"
	for strings.Contains(source, "\n\n\n") {
		source = strings.ReplaceAll(source, "\n\n\n", "\n\n")
	}
	return source
}

// Start returns a simulation of the declarations whose caches have synced.
func Start(source, engine string) (*sim.World, error) {
	if _, err := script.Parse(source); err != nil { // sim.New takes an empty text for a single pipeline
		return nil, err
	}
	w, err := sim.New(sim.Config{Program: source, Engine: engine, Queue: sim.PriorityQueue})
	if err != nil {
		return nil, err
	}
	for _, line := range [...]string{"start", "run until synced"} {
		c, err := sim.ParseCommand(line)
		if err == nil {
			err = w.Do(c)
		}
		if err != nil {
			return nil, err
		}
	}
	return w, nil
}

// Locate splits an error in a user's declarations into its line, or 0, and its text in a language.
func Locate(err error, lang string) (line int, text string) {
	if at := (*scenarios.Error)(nil); errors.As(err, &at) {
		return at.Line, scenarios.ErrorText(lang, at.Text)
	}
	if at := (*script.Error)(nil); errors.As(err, &at) {
		return at.Line, scenarios.ErrorText(lang, at.Text)
	}
	return 0, scenarios.ErrorText(lang, sim.PlainText(err.Error()))
}

// Option is a button or a menu item.
type Option struct{ Label, Value string }

// Group holds the commands for one kind, or for the manager if Kind is "".
type Group struct {
	Kind     string
	Commands []Option
	Objects  []string // the names of the kind's objects

	world *sim.World
}

// About returns the commands that change or delete one of g.Objects.
func (g Group) About(name string) (commands []Option) {
	loop := g.world.Loop()
	object := loop.Server().Get(g.Kind, name)
	if object == nil {
		return nil
	}
	for _, line := range engine.ObjectSuggestions(loop.Program().Kind(g.Kind), object) {
		_, command := option(g.world, line)
		commands = append(commands, command)
	}
	return commands
}

// option returns the kind that a command names, if any, and the command with a label that omits the kind.
func option(w *sim.World, line string) (kind string, o Option) {
	words := strings.Fields(strings.TrimPrefix(line, "kubectl "))
	if i := slices.IndexFunc(words, func(word string) bool { return w.Loop().Program().Kind(word) != nil }); i >= 0 {
		kind = words[i]
		words = slices.Delete(words, i, i+1)
	}
	return kind, Option{strings.Join(words, " "), line}
}

func newGroup(w *sim.World, kind string) Group {
	g := Group{Kind: kind, world: w}
	for _, o := range w.Loop().Server().List(kind, nil) {
		g.Objects = append(g.Objects, o.Name)
	}
	return g
}

// Commands returns some commands that are valid in w, by kind.
func Commands(w *sim.World) []Group {
	groups := []Group{{Commands: []Option{{"run until idle", "run until idle"}, {"run for 10s", "run for 10s"}}}}
	for _, line := range w.Loop().Suggestions() {
		kind, command := option(w, line)
		if groups[len(groups)-1].Kind != kind {
			groups = append(groups, newGroup(w, kind))
		}
		g := &groups[len(groups)-1]
		g.Commands = append(g.Commands, command)
	}
	return groups
}
