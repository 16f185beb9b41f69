package corepath

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
)

// Action is a button of "Your turn": a what-if branch of one step that leaves a lesson.
type Action struct {
	lesson string
	after  string // the id of the caption at which it is offered
	// ID is the value of the URL parameter turn.
	ID string
	// Commands are scenario commands, separated by semicolons.
	Commands string
	subject  string // as after @@ in a scenario
	claims   string // assertions that back the caption
}

// Label returns the key of the button's message.
func (a Action) Label() string { return "turn." + a.lesson + "." + a.ID }

// Caption returns the key of the message that describes the result.
func (a Action) Caption() string { return a.Label() + ".result" }

// Step returns the step at which the action is offered.
func (a Action) Step() int {
	return slices.IndexFunc(scenarios.Find(a.lesson).Items, func(it scenarios.Item) bool { return it.Beat == a.after })
}

// Branch returns the lesson up to Step, followed by the action as its last step, with that label.
func (a Action) Branch(label string) (*scenarios.Lesson, error) {
	l := scenarios.Find(a.lesson)
	source, err := scenarios.Files(l.ID + ".iq")
	if err != nil {
		return nil, err
	}
	lines := strings.Split(source, "\n")
	start := l.Items[a.Step()].Line
	end := start + slices.Index(lines[start:], "") // a blank line ends the step's assertions
	step := []string{"", "step " + label + " {", strings.ReplaceAll(a.Commands, "; ", "\n"), "}", "@result Result", "@@" + a.subject, "----", a.claims}
	return scenarios.Parse(l.File, strings.Join(slices.Concat(lines[:end], step), "\n"))
}

// Actions returns the actions of a built-in lesson in the order of its steps. A user's own scenario has none.
func Actions(l *scenarios.Lesson) (all []Action) {
	if l == nil || !l.Ours() {
		return nil
	}
	for _, a := range actions {
		if a.lesson == l.ID {
			all = append(all, a)
		}
	}
	return all
}
