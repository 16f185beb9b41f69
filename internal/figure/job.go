package figure

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/scenarios"
)

// MaxFileBytes limits a file that a block names.
const MaxFileBytes = 64 << 20

// Job is everything that a figure depends on, apart from this program.
type Job struct {
	Source  Source
	Options Options
	Purpose Purpose
	// Name starts the names of the files of a figure in a post.
	Name string

	block    *Block
	defaults Options
	// unreadable has the options whose text is not of their type. They are errors only if the format takes them.
	unreadable map[string]error
}

// Purpose says which files Draw makes.
type Purpose uint8

// The purposes.
const (
	// InPost makes an image for each layout and theme, and the scripts of an interactive figure.
	InPost Purpose = iota
	// Trial returns the error that InPost would, but omits the further images and the results of calls.
	Trial
	// OneFile makes a file in Options.Format.
	OneFile
	// EveryStep makes an image of each step, with names such as 04.svg.
	EveryStep
	// EverySwap also makes an image of each comparison in the delay heap, such as 04-01.svg.
	EverySwap
)

// Source is what a figure shows. Set BuiltIn, Data or Screen, or one of the fields below them.
type Source struct {
	BuiltIn     string  // the id of a figure, a lesson or an exercise
	Name        string  // of Data, for messages
	Data        []byte  // a scenario, a load scenario, a trace, kubectl output or a saved figure of a program
	Translation []byte  // of the scenario, in the figure's language
	Screen      *Screen `json:",omitempty"`

	// A caller that has already run its input sets one of these. With Film, Data is only for links to the web app.
	Film    *film.Film  `json:"-"`
	Load    *Load       `json:"-"`
	Program Program     `json:"-"`
	Story   *film.Story `json:"-"` // what the web app shows; From and To are numbers
	// These are drawn already, and only need encoding.
	Picture *film.Picture `json:"-"`
	Clip    *Clip         `json:"-"`
}

// Program is a recorded Go program.
type Program interface {
	codefigure.Program
	// Steps returns the steps of all its scenes.
	Steps() *film.Film
	// Cover returns the step for a single image.
	Cover() int
	// EndAt makes an earlier step the last one.
	EndAt(step int)
	// ViewsInstead returns the views that can draw a part of the program which a view cannot, or nil.
	ViewsInstead(view string) []string
	Doc(from, to int, look film.Look) *standalone.Doc
}

// Job reads what the block needs. Its options override the defaults, and lang is the language if neither sets one.
// A file that it names is relative to dir, and must be in files. The error has its place in the post.
func (b *Block) Job(defaults Options, lang string, files fs.FS, dir string) (Job, error) {
	job := Job{Options: defaults, block: b, defaults: defaults, unreadable: map[string]error{}}
	job.Options.Lang = cmp.Or(defaults.Lang, lang)
	job.Source = Source{BuiltIn: cmp.Or(b.Settings["figure"], b.Settings["lesson"], b.Settings["exercise"]), Name: ScenarioName, Data: []byte(b.Scenario)}
	err := job.applySettings()
	switch {
	case b.problem != nil:
		return job, errors.New(b.at(b.problemLine) + ": " + b.problem.In(job.Options.Lang))
	case err != nil:
	case b.Settings["screen"] != "":
		job.Source.Screen, err = b.screen()
	case b.Settings["exercise"] != "":
		err = checkExercise(job.Source.BuiltIn)
	case job.Source.BuiltIn != "":
		err = checkBuiltIn(job.Source.BuiltIn)
	case b.Settings["file"] != "":
		job.Source.Name = strings.ReplaceAll(b.Settings["file"], `\`, "/")
		err = job.readFiles(files, dir)
	}
	if err != nil {
		return job, job.Explain(err)
	}
	return job, nil
}

func (j *Job) applySettings() (first error) {
	for _, name := range slices.Sorted(maps.Keys(j.block.Settings)) {
		row, before := j.Options.named(name), j.Options
		if row.field == nil { // it names the source, or belongs to a screen
			continue
		}
		err := cmp.Or(j.Options.Set(name, j.block.Settings[name]), j.Options.Check(name))
		if err == nil {
			continue
		}
		j.Options, j.unreadable[name] = before, err
		if row.isSwitch() { // it can choose the format
			first = cmp.Or(first, err)
		}
	}
	return first
}

func checkBuiltIn(name string) error {
	if _, isFigure := catalog.Find(name); isFigure || scenarios.Find(name) != nil {
		return nil
	}
	if scenarios.ExerciseNamed(name) != nil {
		return NewProblem("source.is-exercise", "name", name)
	}
	var known []string
	for _, f := range catalog.All {
		known = append(known, f.ID)
	}
	advice := NewProblem("source.figures", "ids", strings.Join(known, ", "))
	for _, l := range scenarios.List() {
		known = append(known, l.ID)
	}
	return NewProblem("source.unknown", "name", strconv.Quote(name), "advice", cmp.Or(near(name, known), advice))
}

func checkExercise(name string) error {
	_, isFigure := catalog.Find(name)
	switch {
	case scenarios.ExerciseNamed(name) != nil:
		return nil
	case scenarios.Find(name) != nil:
		return NewProblem("source.is-lesson", "name", name)
	case isFigure:
		return NewProblem("source.is-figure", "name", name)
	}
	return NewProblem("source.no-exercise", "name", strconv.Quote(shortened(name)), "instead", instead(name, Choices("exercise")))
}

// translationOf returns the name of a scenario's translation.
func translationOf(name, lang string) string {
	return strings.TrimSuffix(name, ".iq") + "." + lang + ".md"
}

func (j *Job) readFiles(files fs.FS, dir string) (err error) {
	s := &j.Source
	name := path.Join(dir, s.Name)
	hasDrive := len(s.Name) > 2 && s.Name[1:3] == ":/"
	if path.IsAbs(s.Name) || hasDrive || !fs.ValidPath(name) {
		return NewProblem("file.outside", "file", s.Name)
	}
	if s.Data, err = ReadFile(files, name, MaxFileBytes); err != nil {
		return NewProblem("file.unread", "file", s.Name, "why", err)
	}
	if len(s.Data) > MaxFileBytes {
		return NewProblem("file.large", "file", s.Name, "size", MaxFileBytes>>20)
	}
	if stem, isGo := strings.CutSuffix(path.Base(name), ".go"); isGo && pasted.IsGoFile(charset.Text(s.Data)) {
		return NewProblem("file.go", "file", s.Name, "saved", stem+".json")
	}
	translation, err := ReadFile(files, translationOf(name, j.Options.Lang), scenarios.MaxBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return NewProblem("file.unread", "file", translationOf(s.Name, j.Options.Lang), "why", err)
	}
	// Beside queue.iq, queue.zh.md can be the Chinese post itself.
	if len(openingFences(charset.Text(translation))) == 0 {
		s.Translation = translation
	}
	return nil
}

// ReadFile returns at most one byte more than limit. Its errors do not name the file.
func ReadFile(files fs.FS, name string, limit int64) ([]byte, error) {
	var content bytes.Buffer
	if info, err := fs.Stat(files, name); err == nil {
		if !info.Mode().IsRegular() {
			return nil, NewProblem("file.irregular")
		}
		content.Grow(int(min(info.Size(), limit)) + bytes.MinRead) // each read is costly in Node
	}
	f, err := files.Open(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, &Problem{key: "file.missing", cause: err}
	case err != nil && strings.HasSuffix(err.Error(), "path escapes from parent"): // os does not export this error
		return nil, NewProblem("file.link")
	case err != nil:
		return nil, cmp.Or(errors.Unwrap(err), err)
	}
	defer f.Close()
	_, err = content.ReadFrom(io.LimitReader(f, limit+1))
	return content.Bytes(), err
}

// WriteIdentity adds salt, and all that decides the job's files, to a hash.
func (j Job) WriteIdentity(sum hash.Hash, salt string) {
	options := fmt.Sprintf("%#v", j.Options)                                                                // JSON has no NaN, which a flag can be
	_ = json.NewEncoder(sum).Encode([]any{salt, j.Source, options, slices.Sorted(maps.Keys(j.unreadable))}) // it is plain data, and a hash accepts every write
}
