package figure

import (
	"bytes"
	"cmp"
	"errors"
	"path"
	"strconv"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

// unreadableError is the error for a file that is neither a scenario nor a trace.
type unreadableError struct {
	name  string
	cause error
}

func (e *unreadableError) Error() string { return e.name + ": " + e.cause.Error() }

// read finds out what the source is. It sets d.scenario for text, and d.trace for a trace.
func (d *drafter) read() (err error) {
	s := d.Source
	if err := d.readGallery(); err != nil || d.isGallery {
		return err
	}
	if s.Film != nil {
		d.scenario = string(s.Data)
	}
	hasRun := s.Film != nil || s.Load != nil || s.Program != nil
	isOurs := s.BuiltIn != "" || s.Screen != nil
	if hasRun || isOurs { // there is no file to identify
		return nil
	}
	// A program's figure is JSON, like a trace or kubectl's output, so it must be recognized before those.
	if d.host.ReadProgram != nil {
		if d.Source.Program, err = d.host.ReadProgram(s.Name, s.Data); err != nil || d.Source.Program != nil {
			return err
		}
	}
	file, err := input.Open(bytes.NewReader(s.Data), input.MaxCLI)
	switch {
	case err != nil:
	case file.IsText():
		d.scenario, err = file.Text(scenarios.MaxBytes + 1) // the extra byte shows that a file is too large
	default:
		d.trace, err = d.host.ReadTrace(file)
	}
	if err != nil {
		return &unreadableError{s.Name, err}
	}
	if len(d.scenario) > scenarios.MaxBytes {
		return NewProblem("source.large", "file", s.Name, "size", scenarios.MaxBytes)
	}
	return nil
}

// readGallery gets the scenario of the source, if that is one of the gallery's figures.
func (d *drafter) readGallery() (err error) {
	if gallery, isFigure := catalog.Find(d.Source.BuiltIn); isFigure {
		d.isGallery, d.Source.Name = true, ScenarioName
		d.scenario, err = gallery.Source(d.Options.Lang)
	}
	return err
}

func (d *drafter) isLoad() bool { return d.Source.Load != nil || loadfile.Is(d.scenario) }

// run sets d.film to the steps that the options select.
func (d *drafter) run() (err error) {
	o := d.Options
	if d.film, err = d.usualFilm(); err != nil {
		return err
	}
	isTrace := d.film.Run.World == nil
	if err := d.checkSequenceFits(); err != nil {
		return err
	}
	if o.Compares() {
		if d.film, err = d.compared(d.film); err != nil {
			return err
		}
	}
	if o.Anonymise && !isTrace {
		return badOption("anonymise", "run.anonymise")
	}
	if o.Anonymise {
		d.film = film.FromTrace("trace", d.host.Anonymise(d.film.Run.Recorder))
	}
	if isTrace && d.Source.Program == nil && d.film.Last() == 0 {
		d.warn(NewProblem("source.no-events", "file", d.film.Lesson.ID).In(o.Lang))
	}
	return cmp.Or(d.checkSelection(), d.checkSequence())
}

// usualFilm runs the source on one engine and one queue.
func (d *drafter) usualFilm() (*film.Film, error) {
	o, s := d.Options, d.Source
	switch {
	case s.Film != nil:
		return s.Film, nil
	case s.Program != nil:
		return s.Program.Steps(), d.checkProgram()
	case d.trace != nil && o.Engine+o.Queue != "":
		return nil, badOption(firstSet(o, "engine", "queue"), "run.trace-side")
	case d.trace != nil:
		for _, notice := range d.trace.Notices {
			d.warn(s.Name + ": " + notice.In(o.Lang))
		}
		return film.FromTrace(path.Base(s.Name), d.trace.Recorder), nil
	}
	translation, err := s.translation()
	if err != nil {
		return nil, &unreadableError{translationOf(s.Name, o.Lang), err}
	}
	l, err := d.lesson(translation)
	if err != nil {
		return nil, err
	}
	if o.Compares() {
		o.Engine, o.Queue = "", ""
	}
	f, err := Run(l, o.Engine, o.Queue)
	if f != nil && f.Lesson.FellBack() {
		l = f.Lesson
	}
	for _, warning := range Warnings(l, o.Lang) {
		d.warn(warning.Error())
	}
	return f, err
}

// checkProgram refuses the options that would change how a program ran.
func (d *drafter) checkProgram() error {
	o := d.Options
	if option := firstSet(o, "anonymise", "engine", "queue"); option != "" {
		return badOption(option, "program.option")
	}
	if o.View == "" || o.View == viewname.Sequence {
		return nil
	}
	if views := d.Source.Program.ViewsInstead(o.View); views != nil {
		return badOption("view", "program.view", "value", o.View, "values", views)
	}
	return nil
}

func (d *drafter) lesson(translation string) (*scenarios.Lesson, error) {
	s := d.Source
	if s.BuiltIn != "" && !d.isGallery {
		if x := scenarios.ExerciseNamed(s.BuiltIn); x != nil {
			l, start, err := x.Opening()
			d.isExercise, d.exerciseStart = true, start
			return l, err
		}
		if err := checkBuiltIn(s.BuiltIn); err != nil {
			return nil, err
		}
		return scenarios.Find(s.BuiltIn), nil
	}
	l, err := Parse(s.Name, d.scenario)
	// The view goes into the text, so that links to the web app run the same. At the end, it moves no line.
	if err == nil && l.ChangesIn(d.Options.View) {
		d.scenario += "\n\n@@view " + d.Options.View + "\n"
		l, err = Parse(s.Name, d.scenario)
	}
	if err != nil || translation == "" {
		return l, err
	}
	return l, l.Translate(translationOf(s.Name, d.Options.Lang), d.Options.Lang, translation)
}

// translation returns the text of the source's translation, or "".
func (s Source) translation() (string, error) {
	if len(s.Translation) == 0 {
		return "", nil
	}
	file, err := input.Open(bytes.NewReader(s.Translation), input.MaxCLI)
	if err != nil {
		return "", err
	}
	return file.Text(scenarios.MaxBytes + 1)
}

// checkSelection checks the options that select a part of a control loop.
func (d *drafter) checkSelection() error {
	o := d.Options
	switch option := firstSet(o, "informer", "controller"); {
	case d.film.Line.IsLoop():
	case option != "":
		return badOption(option, "run.no-controllers")
	case o.Key != "" && !d.hasSequence():
		return badOption("key", "run.no-key")
	}
	option, value, known := o.selection().Unknown(d.film.Run.Recorder)
	switch {
	case option == "":
		return nil
	case len(known) == 0:
		return badOption(option, "run.none", "value", strconv.Quote(value))
	}
	return notOneOf(option, value, known)
}

// firstSet returns the first of some options that is set, or "".
func firstSet(o Options, names ...string) string {
	for _, name := range names {
		if o.has(name) {
			return name
		}
	}
	return ""
}

// checkOptions checks the options that the format takes, and drops the others.
func (d *drafter) checkOptions() error {
	taken := d.Options.taken(d.isLoad(), d.Source.Screen != nil)
	d.Options = d.Options.only(taken)
	for _, name := range taken {
		err := d.unreadable[name]
		if d.Options.has(name) {
			err = cmp.Or(err, d.Options.Check(name))
		}
		if err != nil {
			return err
		}
	}
	for _, name := range optionNames() {
		if problem, ok := errors.AsType[*Problem](d.unreadable[name]); ok {
			d.warn(problem.In(d.Options.Lang))
		}
	}
	_, err := d.Options.code()
	return cmp.Or(err, d.Options.checkComparison())
}
