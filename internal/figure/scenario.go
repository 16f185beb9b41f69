package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	loopengine "github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/memory"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/scenarios"
)

// This file reads and runs a scenario. The commands that draw nothing, such as play, use it too.

// Parse reads a scenario or an exercise.
func Parse(name, text string) (*scenarios.Lesson, error) {
	// The parser would read the blocks as one scenario that was pasted in parts.
	if lines := openingFences(text); len(lines) > 1 {
		return nil, NewProblem("source.several", "file", name, "first", lines[0], "second", lines[1])
	}
	if !scenarios.IsExercise(text) {
		return scenarios.Parse(name, text)
	}
	x, err := scenarios.ParseExercise(name, text)
	if err != nil {
		return nil, err
	}
	return x.Lesson, nil
}

// Warnings returns the warnings of a scenario.
func Warnings(l *scenarios.Lesson, lang string) []*scenarios.Error {
	return slices.Concat(l.Warnings(lang), l.SubjectWarnings(lang), l.FuncWarnings(lang, stepview.Called))
}

// Choose returns a lesson on a queue, and the engine to run it on. Empty names select those of the web app.
func Choose(l *scenarios.Lesson, engine, queue string) (on *scenarios.Lesson, chosen string, err error) {
	if queue == "controller-runtime" {
		queue = sim.PriorityQueue
	}
	_, usual := l.OnEngine("")
	switch {
	case engine == "" && l.FellBack(): // it stays there on every queue
		l = l.OnAnySide().OnEngines(usual)
	case engine != "" || queue != "":
		l = l.OnAnySide()
	}
	l, _ = l.OnEngine(engine)
	notOffered := func(option, value string, offered []string) error {
		return badOption(option, "run.side", "value", strconv.Quote(value), "values", strings.Join(offered, ", "), "near", near(value, offered))
	}
	if queue != "" && !slices.Contains(l.Queues, queue) {
		return nil, "", notOffered("queue", queue, l.Queues)
	}
	if engine != "" && !slices.Contains(l.Engines, engine) {
		return nil, "", notOffered("engine", engine, l.Engines)
	}
	return l.On(queue), cmp.Or(engine, usual), nil
}

// analysisBytesPerEvent estimates the memory for showing a control loop. Showing any step analyses the whole run.
const analysisBytesPerEvent = 64

// Run runs a scenario. If it fails part way, Run returns the completed steps together with the error, unless there is
// no memory to show them.
func Run(l *scenarios.Lesson, engine, queue string) (*film.Film, error) {
	l, chosen, err := Choose(l, engine, queue)
	if err != nil {
		return nil, err
	}
	var f *film.Film
	if engine == "" {
		f, err = film.Open(l)
	} else {
		f, err = film.Record(l, chosen)
	}
	if f != nil && l.Program() != nil && memory.Lacks(int64(f.Run.Recorder.Len())*analysisBytesPerEvent) {
		tooLarge := &scenarios.Error{File: l.File, Text: "the run needs more memory than is available: " + loopengine.LoadAdvice}
		return nil, cmp.Or[error](err, tooLarge)
	}
	return f, err
}

// lastStep names the last step in an option or a link.
const lastStep = "last"

// resolveLastStep makes "step: last" the end of the range of steps, if there is one.
func (d *drafter) resolveLastStep() {
	isCaption := slices.ContainsFunc(d.film.Run.Steps, func(s scenarios.Step) bool { return s.Beat == lastStep })
	if o := &d.Options; o.Step == lastStep && !isCaption {
		o.Step = cmp.Or(o.To, strconv.Itoa(d.film.Last()))
	}
}

// Step resolves the value of an option, which is a step number, the id of a step's caption, or "last".
func Step(run *scenarios.Run, option, value string) (int, error) {
	last := len(run.Steps) - 1
	if n, err := strconv.Atoi(value); err == nil {
		if n < 0 || n > last {
			return 0, badOption(option, "step.range", "value", n, "last", last)
		}
		return n, nil
	}
	var ids []string
	for n, step := range run.Steps {
		if step.Beat == "" {
			continue
		}
		if step.Beat == value {
			return n, nil
		}
		ids = append(ids, step.Beat)
	}
	if value == lastStep { // after the ids, because a caption can have this one
		return last, nil
	}
	choices := NewProblem("step.numbers", "last", last)
	if ids != nil {
		choices = NewProblem("step.ids", "ids", strings.Join(ids, ", "), "last", last)
	}
	return 0, badOption(option, "step.unknown", "value", strconv.Quote(value), "instead", cmp.Or(near(value, ids), choices))
}

// Range returns the steps of the options From and To, for a format that has room for limit steps.
func (o Options) Range(run *scenarios.Run, limit int) (from, to int, err error) {
	from, err = Step(run, "from", cmp.Or(o.From, "0"))
	if to = len(run.Steps) - 1; err == nil && o.To != "" {
		to, err = Step(run, "to", o.To)
	}
	what := NewProblem("range.animation", "limit", limit)
	if o.Format == HTML {
		what = NewProblem("range.html", "limit", limit)
	}
	switch {
	case err != nil:
	case from > to:
		err = badOption("from", "range.order", "from", from, "to", to)
	case to-from >= limit && o.From == "" && o.To == "":
		err = badOption("to", "range.all", "size", to+1, "what", what, "last", from+limit-1)
	case to-from >= limit:
		err = badOption("to", "range.long", "from", from, "to", to, "size", to-from+1, "what", what, "last", from+limit-1)
	}
	return from, to, err
}
