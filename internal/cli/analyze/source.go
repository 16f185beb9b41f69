package analyze

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/analysis/report"
	"github.com/informerscope/informerscope/internal/input/load"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
	"github.com/informerscope/informerscope/wasm/text"
)

// source holds the flags that say what to read and how to report it.
type source struct {
	process, lang string
	all           bool
	stuckAfter    time.Duration
}

func (s *source) flags(cmd *cobra.Command) {
	cmd.Flags().SortFlags = false
	cmd.Flags().StringVar(&s.process, "process", "", "use only the process with this program `name` or pid")
}

func (s *source) reportFlags(cmd *cobra.Command) {
	s.flags(cmd)
	cmd.Flags().BoolVar(&s.all, "all", false, "do not shorten lists and notes")
	cmd.Flags().StringVar(&s.lang, "lang", "en", "`language`: "+strings.Join(text.Langs(), ", "))
	cli.CompleteFlags(cmd)
}

func (s *source) report(cmd *cobra.Command, name string) (*report.Report, error) {
	if _, err := cli.Lang(s.lang); err != nil {
		return nil, err
	}
	files, err := s.read(cmd, name)
	if err != nil {
		return nil, err
	}
	p := newProgress(cmd.ErrOrStderr(), "Analyzing")
	defer p.finish()
	r, err := report.New(cmd.Context(), name, files, int64(s.stuckAfter), p.update)
	if err == nil {
		r.Lang, r.All = s.lang, s.all
	}
	return r, err
}

// read returns the selected processes.
func (s *source) read(cmd *cobra.Command, name string) ([]*trace.File, error) {
	files, err := s.open(cmd, name)
	if err != nil {
		lines := strings.Split(err.Error(), "\n") // an error can quote the file
		for i := range lines {
			lines[i] = text.Visible(lines[i])
		}
		return nil, errors.New(strings.Join(lines, "\n"))
	}
	var selected []*trace.File
	var names []string
	for _, f := range files {
		p := f.Recorder.Process
		if s.process == "" || s.process == p.Program || s.process == strconv.Itoa(p.PID) {
			selected = append(selected, f)
		}
		names = append(names, fmt.Sprintf("%s (pid %d)", p.Program, p.PID))
	}
	if len(selected) == 0 {
		return nil, cli.Usagef("--process %q: the recording has %s", s.process, explain.Safe(strings.Join(names, ", ")))
	}
	return selected, nil
}

func (s *source) open(cmd *cobra.Command, name string) (files []*trace.File, err error) {
	var rec *load.Recording
	if name == "-" {
		name = "stdin"
		rec, err = load.Read(cmd.Context(), cmd.InOrStdin())
	} else {
		p := newProgress(cmd.ErrOrStderr(), "Reading")
		rec, err = load.Open(cmd.Context(), name, p.update)
		p.finish()
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if lesson := scenarios.Find(name); lesson != nil {
			return simulate(lesson)
		}
		return nil, cli.NotThere(name, err)
	case err != nil:
		return nil, err
	case len(rec.Processes) == 0:
		lesson, err := cli.Script{Name: name, Text: rec.Text}.Parse()
		if err != nil && !strings.HasSuffix(name, cli.Extension) {
			err = fmt.Errorf("%s has no trace header and is not a valid scenario: %w", name, err)
		}
		if err != nil {
			return nil, err
		}
		return simulate(lesson)
	}
	for _, notice := range rec.Notices {
		fmt.Fprintln(cmd.ErrOrStderr(), "note:", notice.In(s.lang))
	}
	return rec.Processes, nil
}

func simulate(lesson *scenarios.Lesson) ([]*trace.File, error) {
	lesson, engine, err := cli.On(lesson, "", "")
	if err != nil {
		return nil, err
	}
	f, err := film.Record(lesson, engine)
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
		interval, format = 300*time.Millisecond, "\r%s: %s"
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
	}
}
