package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/heartbeat"
	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios"
)

// Lesson finds what a person named: a lesson of the course by its id, place or number, a file, or -
// for standard input.
func Lesson(name string, stdin io.Reader) (*scenarios.Lesson, error) {
	l, _, err := load(name, stdin, false)
	return l, err
}

// load returns either a scenario or, if traces is true, possibly a trace.
func load(name string, stdin io.Reader, traces bool) (*scenarios.Lesson, *input.Trace, error) {
	if l := scenarios.Find(name); l != nil {
		return l, nil, nil
	}
	if _, err := os.Stat(name); name != "-" && err != nil {
		if !errors.Is(err, fs.ErrNotExist) || strings.ContainsAny(name, "./\\") && !place.MatchString(name) {
			return nil, nil, NotThere(name, err)
		}
		return nil, nil, fmt.Errorf("%s: no such file or lesson%s; to list the lessons, run: informerscope play", name, suggest.Near(name, lessonIDs()))
	}
	s, t, err := read(name, stdin, traces)
	if err != nil || t != nil {
		return nil, t, err
	}
	l, err := s.Parse()
	return l, nil, err
}

// Film loads a lesson, a scenario, a trace or kubectl output, and prints any warnings. The source is
// the resource that a trace names. If a scenario fails part way, Film returns the completed steps
// together with the error, unless there is no memory to show them.
func Film(cmd *cobra.Command, name, engine, queue, lang string) (f *film.Film, source trace.Source, err error) {
	l, t, err := load(name, cmd.InOrStdin(), true)
	if err != nil {
		return nil, source, translated(err, lang)
	}
	if t != nil {
		if engine != "" || queue != "" {
			return nil, source, Usagef("--engine and --queue apply only to lessons and scenarios")
		}
		for _, notice := range t.Notices {
			fmt.Fprintln(cmd.ErrOrStderr(), "note:", notice.In(lang))
		}
		if name == "-" {
			name = "stdin"
		}
		return film.FromTrace(filepath.Base(name), t.Recorder), t.Source, nil
	}
	stop := heartbeat.Start(cmd.ErrOrStderr(), name, lang)
	f, err = figure.Run(l, engine, queue)
	stop()
	if f != nil && f.Lesson.FellBack() {
		l = f.Lesson
	}
	Warn(cmd.ErrOrStderr(), l, lang)
	return f, source, translated(AsUsage(err), lang)
}

// translated returns a scenario's error in a language, and any other error unchanged.
func translated(err error, lang string) error {
	if e, ok := errors.AsType[*scenarios.Error](err); ok {
		e.Text = scenarios.ErrorText(lang, e.Text)
	}
	if e, ok := errors.AsType[*loadscript.NoStepsError](err); ok {
		e.Lang = lang
	}
	return err
}

// place is how people name a lesson: the third of part 2 is 2.3.
var place = regexp.MustCompile(`^[0-9]+\.[0-9]+$`)

func lessonIDs() []string {
	var ids []string
	for _, l := range scenarios.List() {
		ids = append(ids, l.ID)
	}
	return ids
}

// On is what a lesson is played on: the queue and the engine that were asked for, or those that the page
// would take.
func On(l *scenarios.Lesson, engine, queue string) (on *scenarios.Lesson, its string, err error) {
	on, its, err = figure.Choose(l, engine, queue)
	return on, its, AsUsage(err)
}

// LanesHelp is what --lanes is for.
const LanesHelp = "in a sequence, the `parties` to draw, in order, as in server,cache,W1 (default: all that the steps use)"

// QueueHelp is what --queue is for.
var QueueHelp = "`workqueue` implementation: " + strings.Join(sim.Queues(), ", ") + " (default: the lesson's first queue)"

// CompleteLessons offers the lessons, and files that end in .iq.
func CompleteLessons(_ *cobra.Command, args []string, start string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var found []string
	for _, l := range scenarios.List() {
		if strings.HasPrefix(l.ID, start) {
			found = append(found, l.ID+"\t"+l.Title)
		}
	}
	if len(found) == 0 {
		return []string{"iq"}, cobra.ShellCompDirectiveFilterFileExt
	}
	return found, cobra.ShellCompDirectiveNoFileComp
}

// CompleteFlags offers the values of --engine, --queue and --lang.
func CompleteFlags(cmd *cobra.Command) {
	// These fail only for a flag that is not there, which the tests would show.
	_ = cmd.RegisterFlagCompletionFunc("engine", cobra.FixedCompletions(append([]string{"workqueue"}, sim.Engines()...), cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("queue", cobra.FixedCompletions(sim.Queues(), cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("lang", cobra.FixedCompletions(text.Langs(), cobra.ShellCompDirectiveNoFileComp))
}

// Lang sees that there is such a language.
func Lang(lang string) (string, error) {
	if !slices.Contains(text.Langs(), lang) {
		return "", Usagef("--lang %q: expected %s", lang, strings.Join(text.Langs(), ", "))
	}
	return lang, nil
}

// Warn prints the scenario's warnings.
func Warn(w io.Writer, l *scenarios.Lesson, lang string) {
	for _, warning := range figure.Warnings(l, lang) {
		fmt.Fprintln(w, "warning:", text.Visible(warning.Error()))
	}
}
