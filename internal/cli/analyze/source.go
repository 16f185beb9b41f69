package analyze

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// source holds the flags that say what to read and how to report it.
type source struct {
	reportflags.Flags
	process    string
	codeDir    string // --source
	anonymise  bool
	stuckAfter time.Duration

	// Unless simulate is input.SimulateAll, the report on a watch is about the watch itself, and not about
	// the simulated controller that plays it.
	simulate  input.Simulation
	forOthers bool             // the report does not show the user's folders
	watch     *changes.Tracker // the result, if the report is about a watch
	notices   []*input.Message // the result: what the reader skipped or assumed

	wantsObjects bool               // keep every object of a list, a dump or a watch
	objects      *blocking.Snapshot // the result
}

// diagnosis is the result for a recording or for a watch.
type diagnosis interface {
	Document() *report.Document
	JSON(io.Writer) error
	answerer
}

func (s *source) diagnose(cmd *cobra.Command, name string) (diagnosis, error) {
	r, err := s.report(cmd, name)
	if err != nil || s.watch == nil {
		return r, err
	}
	watch := watchreport.Report{Tracker: s.watch, Name: name, Path: name, Lang: s.Lang, All: s.All, Simulated: r}
	switch {
	case s.anonymise:
		watch.Name, watch.Path = anonymousWatch, ""
	case name == "-":
		watch.Name, watch.Path = "stdin", ""
	case s.forOthers:
		watch.Name = filepath.Base(name)
	}
	return watch, nil
}

func (s *source) flags(cmd *cobra.Command) {
	cmd.Flags().SortFlags = false
	cmd.Flags().StringVar(&s.process, "process", "", "use only the process with this folder `name`, program or pid")
}

func (s *source) report(cmd *cobra.Command, name string) (*report.Report, error) {
	tree, err := s.openCode()
	if err != nil {
		return nil, err
	}
	files, err := s.read(cmd, name)
	if err != nil {
		return nil, err
	}
	if s.anonymise {
		anonymiseProcesses(anonymise.New(), files)
		name = anonymousRecording
	}
	r, err := s.analyze(cmd, name, files)
	if err != nil {
		return nil, err
	}
	for i, f := range files {
		r.Processes[i].Source = tree.Lookup(f)
	}
	return r, nil
}

// anonymousRecording replaces the path of an anonymised recording.
const anonymousRecording = "RECORDING"

// anonymiseProcesses replaces each element of files with an anonymised copy.
func anonymiseProcesses(names *anonymise.Anonymiser, files []*trace.File) {
	processes := segments.Namer{}
	for i, f := range files {
		files[i] = names.Copy(f)
		files[i].Name, files[i].TruncatedAt = processes.Name(files[i].Recorder.Process, ""), f.TruncatedAt
	}
}

func (s *source) analyze(cmd *cobra.Command, name string, files []*trace.File) (*report.Report, error) {
	p := newProgress(cmd.ErrOrStderr(), "Analyzing")
	defer p.finish()
	r, err := report.New(cmd.Context(), name, files, int64(s.stuckAfter), p.update)
	if err == nil {
		r.Lang, r.All = s.Lang, s.All
	}
	return r, err
}

// read returns the selected processes.
func (s *source) read(cmd *cobra.Command, name string) ([]*trace.File, error) {
	p := newProgress(cmd.ErrOrStderr(), "Reading")
	in, err := s.find(cmd, name, p)
	if errors.Is(err, fs.ErrNotExist) {
		if lesson := scenarios.Find(name); lesson != nil {
			return simulate(lesson)
		}
		return nil, cli.NotThere(name, err)
	} else if err != nil {
		return nil, err
	}
	defer in.Close()
	if s.wantsObjects && in.HasObjects() {
		return nil, s.readObjects(cmd, in, p)
	}
	if s.anonymise && s.simulate != input.SimulateAll {
		if isWatch, _ := in.IsWatch(); isWatch {
			return s.decodeAnonymised(cmd, in, p)
		}
	}
	return s.decode(cmd, name, in, p)
}

// find searches the input. If it can, it also applies --process, so that other processes are never read.
func (s *source) find(cmd *cobra.Command, name string, p *progress) (in *recordings.Input, err error) {
	var options []recordings.Option
	if s.wantsObjects {
		options = append(options, recordings.OrObjects)
	}
	if recording, ok := sample.Open(name); ok {
		in, err = recordings.FindIn(cmd.Context(), name, recording, p.update, options...)
	} else if name == "-" {
		in, err = recordings.FindIn(cmd.Context(), "stdin", cmd.InOrStdin(), p.update, options...)
	} else {
		in, err = recordings.Find(cmd.Context(), name, p.update, options...)
	}
	if err != nil {
		return nil, printable(err)
	}
	if s.process == "" || in.Once || !in.IsRecording() {
		return in, nil
	}
	if err = in.Split(); err == nil {
		in.Processes, err = selectProcesses(s.process, in.Processes, func(p *segments.Process) (trace.Process, string) { return p.Process, p.Name })
	}
	if err != nil {
		in.Close()
		return nil, printable(err)
	}
	return in, nil
}

// maxListed limits the names that an error lists.
const maxListed = 20

// selectProcesses returns the process whose unique name is wanted, or else all that wanted can mean.
func selectProcesses[P any](wanted string, all []P, describe func(P) (trace.Process, string)) ([]P, error) {
	var selected []P
	var names []string
	for _, candidate := range all {
		p, name := describe(candidate)
		if name == wanted {
			return []P{candidate}, nil
		}
		if wanted == "" || segments.IsNamed(p, name, wanted) {
			selected = append(selected, candidate)
		}
		names = append(names, name)
	}
	if len(selected) == 0 {
		return nil, cli.Usagef("--process %q: the recording has %s", wanted, listNames(names))
	}
	return selected, nil
}

func listNames(names []string) string {
	if len(names) > maxListed {
		names = append(names[:maxListed:maxListed], "…")
	}
	return text.Visible(strings.Join(names, ", "))
}

// printableError is an error whose text can quote a file.
type printableError struct{ error }

func (e printableError) Error() string { return cli.Printable(e.error.Error()) }
func (e printableError) Unwrap() error { return e.error }

func printable(err error) error {
	if err == nil {
		return nil
	}
	return printableError{err}
}

func (s *source) decode(cmd *cobra.Command, name string, in *recordings.Input, p *progress) ([]*trace.File, error) {
	in.Simulate = s.simulate
	rec, err := in.Read()
	p.finish()
	if err != nil {
		return nil, printable(err)
	}
	// The JSON output lists processes in the order of their folders.
	slices.SortStableFunc(rec.Processes, func(a, b *trace.File) int { return strings.Compare(a.Name, b.Name) })
	if len(rec.Processes) == 0 && rec.Changes == nil {
		lesson, err := cli.Script{Name: in.Other.Path, Text: rec.Text}.Parse()
		if err != nil && !strings.HasSuffix(name, cli.Extension) && !loadfile.Is(rec.Text) {
			err = fmt.Errorf("%s has no trace header and is not a valid scenario: %w", in.Other.Path, err)
		}
		if err != nil {
			return nil, printable(err)
		}
		return simulate(lesson)
	}
	if s.simulate != input.SimulateAll && rec.Changes != nil {
		if s.process != "" {
			return nil, errProcessInWatch
		}
		s.watch, rec.Notices = rec.Changes, slices.DeleteFunc(rec.Notices, aboutSimulation)
	}
	s.notify(cmd, rec.Notices)
	s.notices = rec.Notices
	if s.process == "" {
		return rec.Processes, nil
	}
	return selectProcesses(s.process, rec.Processes, func(f *trace.File) (trace.Process, string) { return f.Recorder.Process, f.Name })
}

func (s *source) notify(cmd *cobra.Command, notices []*input.Message) {
	for _, notice := range notices {
		note(cmd, notice.In(s.Lang))
	}
}

func note(cmd *cobra.Command, what string) { terminal.Say(cmd.ErrOrStderr(), "note: "+what) }

// noteValues warns before a user shares private data.
func noteValues(cmd *cobra.Command, what string) {
	how := "use --anonymise"
	if cmd.Flags().Lookup("anonymise") == nil {
		how = "save the watch with -o, and use analyze --anonymise"
	}
	note(cmd, what+"; "+how+" to replace names and values")
}

func simulate(lesson *scenarios.Lesson) ([]*trace.File, error) {
	f, err := film.Open(lesson)
	if err != nil {
		return nil, err
	}
	return []*trace.File{{Recorder: f.Run.Recorder}}, nil
}

// progress shows how far slow work is: in place on a terminal, and as occasional lines in a log.
type progress struct {
	w               io.Writer
	label           string
	terminal, shown bool
	last            time.Time
}

func newProgress(w io.Writer, label string) *progress {
	_, terminal := cli.Terminal(w)
	return &progress{w: w, label: label, terminal: terminal, last: time.Now()}
}

// update shows a percentage, or megabytes if the total is 0.
func (p *progress) update(done, total int64) {
	interval, format := 10*time.Second, "%s: %s\n"
	if p.terminal {
		interval, format = 300*time.Millisecond, "\r%s: %s\x1b[K"
	}
	if time.Since(p.last) < interval {
		return
	}
	amount := fmt.Sprintf("%d MB", done/1e6)
	if total > 0 {
		amount = fmt.Sprintf("%d%%", 100*done/total)
	}
	fmt.Fprintf(p.w, format, p.label, amount)
	p.last, p.shown = time.Now(), true
}

func (p *progress) finish() {
	if p.shown && p.terminal {
		fmt.Fprint(p.w, "\r\x1b[K")
		p.shown = false
	}
}
