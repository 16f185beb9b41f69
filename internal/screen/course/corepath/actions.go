package corepath

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// Action is a button of "Your turn": a what-if branch of one step that leaves a lesson.
type Action struct {
	lesson *scenarios.Lesson
	// ID is the value of the URL parameter turn.
	ID string
	// Commands are scenario commands, separated by semicolons.
	Commands string
}

// field returns a field of the action's entry in the lesson's file or in a translation.
func (a Action) field(lang, key string) string {
	return a.lesson.CourseSection(lang).Find(coursefile.Action, a.ID).Get(key)
}

// Label returns the button's English text.
func (a Action) Label() string { return a.field("en", "label") }

// LabelIn returns the translation of Label, or else the English.
func (a Action) LabelIn(lang string) string { return cmp.Or(a.field(lang, "label"), a.Label()) }

// Caption describes the result in English.
func (a Action) Caption() string { return a.field("en", "caption") }

// CaptionIn returns the translation of Caption, or else the English.
func (a Action) CaptionIn(lang string) string { return cmp.Or(a.field(lang, "caption"), a.Caption()) }

// Step returns the step at which the action is offered, or -1 if the lesson has no such step.
func (a Action) Step() int {
	at := a.field("en", "at")
	return slices.IndexFunc(a.lesson.Items, func(it scenarios.Item) bool { return it.Beat == at })
}

// Branch returns the lesson up to Step, followed by the action as its last step, with that label.
func (a Action) Branch(label string) (*scenarios.Lesson, error) {
	l := a.lesson
	source, err := scenarios.Files(l.ID + ".iq")
	if err != nil {
		return nil, err
	}
	lines := strings.Split(source, "\n")
	start := l.Items[a.Step()].Line
	end := start + slices.Index(lines[start:], "") // a blank line ends the step's assertions
	subject := strings.Replace("@@ "+a.field("en", "subject"), "@@ !", "@@! ", 1)
	step := []string{"", "step " + label + " {", strings.ReplaceAll(a.Commands, "; ", "\n"), "}", "@result Result", subject, "----", a.field("en", "assert")}
	return scenarios.Parse(l.File, strings.Join(slices.Concat(lines[:end], step), "\n"))
}

// Actions returns the actions of a built-in lesson in the order of its steps. A user's own scenario has none.
func Actions(l *scenarios.Lesson) (all []Action) {
	if l == nil || !l.Ours() {
		return nil
	}
	for _, entry := range l.CourseSection("en").Of(coursefile.Action) {
		all = append(all, Action{lesson: scenarios.Find(l.ID), ID: entry.ID, Commands: entry.Get("commands")})
	}
	return all
}
