package play

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/codeflags"
	"github.com/informerscope/informerscope/internal/cli/loadscript"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/perfetto"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/text"
)

type flags struct {
	engine  string
	queue   string
	lang    string
	noColor bool
	all     bool
	trace   string
	code    codeflags.Flags
	web     fs.FS

	keepCredentials bool
}

// Command is play. --code reads the listings from the folder web, which can be nil, before it tries the module cache.
func Command(web fs.FS) *cobra.Command {
	f := flags{web: web}
	cmd := &cobra.Command{
		Use:   "play [FILE|LESSON]",
		Short: "Step through a scenario or a trace as text",
		Long: `play steps through a built-in lesson, a scenario, a trace, or the JSON or YAML output of
kubectl get. For each step it prints the command, the caption, the state and the changes.

  enter, →   next step             ←         previous step
  12 enter   go to step 12         q         quit
  1 to 4     answer a question; enter skips it

If the output is not a terminal, play prints every step. With no argument, it lists the
lessons.

For a load scenario, which starts with a line such as "load: polling", play prints how long
a change waits and which settings help. "informerscope check --syntax" lists its keys.

--code also prints the function of client-go that each step runs. "|" marks the lines that
ran, and ">" the line that decides the outcome. --func prints only that function.

--trace writes a trace file instead: .jsonl for the web app, or .json for Perfetto
(ui.perfetto.dev) and other Chrome trace viewers.`,
		Example: `  informerscope play dirty-and-processing
  informerscope play two-fifos --engine classic --lang zh
  informerscope play dirty-and-processing --code
  informerscope play mine.iq | less -R
  informerscope play backoff-ladder --trace backoff.json`,
		Args:              cli.Args(cobra.MaximumNArgs(1)),
		ValidArgsFunction: cli.CompleteLessons,
		RunE:              func(cmd *cobra.Command, args []string) error { return f.play(cmd, args) },
	}
	set := cmd.Flags()
	set.SortFlags = false
	set.StringVar(&f.engine, "engine", "", "`engine` to run on: "+strings.Join(sim.Engines(), ", ")+" (default: the lesson's newest engine)")
	set.StringVar(&f.queue, "queue", "", cli.QueueHelp)
	set.StringVar(&f.lang, "lang", "en", "caption `language`: "+strings.Join(text.Langs(), ", "))
	f.code.Add(cmd, "print the source of client-go that each step runs")
	set.BoolVar(&f.noColor, "no-color", false, "disable colours (same as setting NO_COLOR)")
	set.BoolVar(&f.all, "all", false, "print all steps without waiting for key presses")
	set.StringVar(&f.trace, "trace", "", "write a trace to this `file`: .jsonl for the web app, .json for Perfetto")
	reportflags.KeepCredentials(cmd, &f.keepCredentials)
	cli.CompleteFlags(cmd)
	return cmd
}

func (f flags) play(cmd *cobra.Command, args []string) error {
	lang, err := cli.Lang(f.lang)
	if err = cmp.Or(err, f.code.Check(cmd)); err != nil {
		return err
	}
	if f.code.On && f.trace != "" {
		return cli.Usagef("--code and --func cannot be used with --trace")
	}
	if f.keepCredentials && f.trace == "" {
		return cli.Usagef("--keep-credentials needs --trace")
	}
	stdin, stdout := cmd.InOrStdin(), cmd.OutOrStdout()
	in, inTTY := cli.Terminal(stdin)
	out, outTTY := cli.Terminal(stdout)
	p := &teller{out: stdout, lang: lang, say: text.For(lang).Text, width: 80}
	p.ink.on = outTTY && !f.noColor && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	if outTTY {
		if w, _, err := term.GetSize(int(out.Fd())); err == nil && w > 20 {
			p.width = min(w, 100)
		}
	}
	if len(args) == 0 {
		if f.trace != "" {
			return cli.Usagef("--trace %s: specify a lesson or a file to play", f.trace)
		}
		return p.list()
	}
	if err := f.traceFile(cmd).Check(); err != nil {
		return err
	}
	name, err := figureAsStdin(cmd, args[0], lang)
	if err != nil {
		return err
	}
	shown, source, refused := cli.Film(cmd, sample.AsStdin(cmd, name), f.engine, f.queue, lang)
	if script, isLoad := errors.AsType[*loadscript.NoStepsError](refused); isLoad {
		return f.playLoad(cmd, p, script.Name, script.Text)
	}
	if shown == nil {
		return refused
	}
	if sample.Is(args[0]) {
		shown.Lesson.ID = args[0]
	}
	if f.trace != "" {
		return cmp.Or(f.write(cmd, shown, source, lang), refused)
	}
	p.film = shown
	p.look = film.Look{Lang: lang, Code: f.code.Options(cmd, f.web, shown)}
	if err := f.code.CheckSteps(shown, p.look, 0, shown.Last()); err != nil {
		return cmp.Or(refused, err)
	}
	if !inTTY || !outTTY || f.all || args[0] == "-" {
		p.everything(cmd.Context())
		return cmp.Or(p.err, refused)
	}
	before, err := term.MakeRaw(int(in.Fd()))
	if err != nil {
		return fmt.Errorf("cannot read key presses from the terminal: %w; use --all to print every step", err)
	}
	defer func() { _ = term.Restore(int(in.Fd()), before) }()
	p.out = crlf{stdout}
	p.interactive(cmd.Context(), keys(in))
	return cmp.Or(p.err, refused)
}

// write writes all that happened as the name of the file asks for.
func (f flags) write(cmd *cobra.Command, shown *film.Film, source trace.Source, lang string) error {
	var b bytes.Buffer
	var err error
	rec, mode := shown.Run.Recorder, outfile.Public
	switch filepath.Ext(f.trace) {
	case ".json":
		err = perfetto.WriteTrace(&b, rec, "Informerscope: "+shown.Lesson.Text(lang, "title"))
	case ".jsonl":
		w := trace.NewWriter(&b, rec, source)
		if f.keepCredentials {
			w.KeepCredentials()
			mode = outfile.Private
		}
		err = w.Flush()
	default:
		err = cli.Usagef("--trace %s: the file name must end in .jsonl (web app) or .json (Perfetto)", f.trace)
	}
	if err != nil {
		return err
	}
	file := f.traceFile(cmd)
	file.Mode = mode
	if err := file.Save(cmd.Context(), b.Bytes()); err != nil {
		return fmt.Errorf("--trace %w", err)
	}
	return nil
}

func (f flags) traceFile(cmd *cobra.Command) outfile.File {
	file := outfile.File{Name: f.trace, Kind: outfile.Capture, Log: cmd.ErrOrStderr()}
	if filepath.Ext(f.trace) == ".json" {
		file.Kind = outfile.Perfetto
	}
	return file
}

// crlf writes to a terminal that no longer returns to the left edge by itself.
type crlf struct{ io.Writer }

func (w crlf) Write(p []byte) (int, error) {
	if _, err := io.WriteString(w.Writer, strings.ReplaceAll(string(p), "\n", "\r\n")); err != nil {
		return 0, err
	}
	return len(p), nil
}
