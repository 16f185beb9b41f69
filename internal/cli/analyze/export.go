package analyze

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/htmlreport"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/perfetto"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
)

// The values of export --format.
const (
	traceFormat    = "trace"
	watchFormat    = "watch"
	htmlFormat     = "html"
	perfettoFormat = "perfetto"
)

var exportFormats = []string{traceFormat, watchFormat, htmlFormat, perfettoFormat}

type export struct {
	source
	output, format, mapping string
	keepCredentials         bool
	cutFlags
	app     htmlreport.App
	names   *anonymise.Anonymiser
	carried entries // the watch that a trace is made from, or nil
}

func exportCommand(app htmlreport.App) *cobra.Command {
	e := export{app: app, names: anonymise.New(), source: source{stuckAfter: time.Duration(analysis.DefaultStuckAfter)}}
	cmd := &cobra.Command{
		Use:   "export RECORDING -o FILE",
		Short: "Write a recording or a watch as one file to share, or for Perfetto",
		Long: `Write all processes and segments of a recording to one file. The web app, "open", "analyze" and
"why" read it. A file whose name ends in .gz or .zip is compressed. Each credential becomes a mark
such as ***1***, so the file has the same findings without the values.

The watch format is that of "informerscope watch -o". It also takes kubectl's watch output.
The html format is one page with the whole viewer. It opens from a disk, without a network.
The perfetto format is for ui.perfetto.dev, which shows causes as flow arrows.

` + inputHelp,
		Example: `  informerscope export rec -o bug.jsonl.gz
  informerscope export rec -o bug.jsonl.gz --finding 1
  informerscope export rec -o bug.jsonl.gz --anonymise --mapping private.json
  informerscope export rec -o report.html --source .
  informerscope export rec -o perfetto.json --format perfetto`,
		Args: recordingArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return e.run(cmd, args[0]) },
	}
	cmd.Flags().StringVarP(&e.output, "output", "o", "", "`file` to write, or - for standard output")
	cmd.Flags().StringVar(&e.format, "format", "", "trace, watch, html or perfetto (default: html for .html, watch for a saved or cut watch, perfetto for .json and .json.gz, otherwise trace)")
	reportflags.Anonymise(cmd, &e.anonymise)
	reportflags.KeepCredentials(cmd, &e.keepCredentials)
	cmd.Flags().StringVar(&e.mapping, "mapping", "", "with --anonymise, write the original of each pseudonym to this `file`")
	cmd.Flags().StringVar(&e.codeDir, "source", "", "include the source lines around recorded calls and the functions that reconciles ran, from this `directory`")
	cmd.Flags().StringVar(&e.Lang, "lang", "en", "`language` of an HTML file, en or zh; without this flag, its viewer follows the browser")
	e.cutFlags.register(cmd)
	e.flags(cmd)
	_ = cmd.RegisterFlagCompletionFunc("format", cobra.FixedCompletions(exportFormats, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	completeFlags(cmd)
	return cmd
}

func (e *export) check() error {
	if e.format == "" && outfile.HasExtension(outfile.Uncompressed(e.output), ".json") {
		e.format = perfettoFormat
	} else if e.format == "" && outfile.IsHTML(e.output) {
		e.format = htmlFormat
	}
	switch e.format = cmp.Or(e.format, traceFormat); {
	case e.output == "":
		return cli.Usagef("specify the file to write, such as -o recording.jsonl.gz")
	case !slices.Contains(exportFormats, e.format):
		return cli.Usagef("--format %q: expected trace, watch, html or perfetto", e.format)
	case e.mapping != "" && !e.anonymise:
		return cli.Usagef("--mapping needs --anonymise")
	case e.keepCredentials && e.anonymise:
		return cli.Usagef("--keep-credentials cannot be used with --anonymise")
	case sameFile(e.mapping, e.output):
		return cli.Usagef("--mapping and --output must be different files")
	}
	if err := outfile.CheckFormat(e.output); err != nil {
		return cli.Usagef("--output %q: %v", e.output, err)
	}
	if _, err := cli.Lang(e.Lang); err != nil {
		return err
	}
	return e.checkCode()
}

// protect refuses to replace a file that is being read.
func (e *export) protect(in *recordings.Input) error {
	for _, path := range in.Paths() {
		if path = filepath.FromSlash(path); !in.Once && (sameFile(path, e.output) || sameFile(path, e.mapping)) {
			return cli.Usagef("%s is the input: write to another file", path)
		}
	}
	return nil
}

func sameFile(a, b string) bool {
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	if errX == nil && errY == nil {
		return os.SameFile(x, y)
	}
	absA, errA := filepath.Abs(a)
	absB, errB := filepath.Abs(b)
	return a != "" && errA == nil && errB == nil && absA == absB
}

func (e *export) run(cmd *cobra.Command, name string) error {
	if err := cmp.Or(e.check(), e.checkCut(cmd), e.checkFiles(cmd)); err != nil {
		return err
	}
	reportflags.WarnIfFormat(cmd.ErrOrStderr(), e.output)
	p := newProgress(cmd.ErrOrStderr(), "Reading")
	in, err := e.find(cmd, name, p)
	var files []*trace.File
	switch {
	case errors.Is(err, fs.ErrNotExist) && e.format == watchFormat:
		err = cli.NotThere(name, err)
	case errors.Is(err, fs.ErrNotExist):
		files, err = e.read(cmd, name) // a lesson
	case err == nil:
		defer in.Close()
		if err := e.protect(in); err != nil {
			return err
		}
		if keeps, err := e.keepsWatch(cmd, in); err != nil {
			return err
		} else if keeps {
			return e.exportWatch(cmd, in, p)
		}
		if e.unchanged() && in.IsRecording() && (e.process == "" || !in.Once) {
			p.w = io.Discard // writing shows its own progress
			return e.stream(cmd, in)
		}
		files, err = e.decode(cmd, name, in, p)
	}
	if err != nil {
		return err
	}
	if e.cuts() {
		r, err := e.analyze(cmd, name, files)
		if err == nil {
			files, err = e.cutRecording(cmd, r, files)
		}
		if err != nil {
			return err
		}
	}
	return e.convert(cmd, files)
}

// unchanged reports whether the output has the lines of the input.
func (e *export) unchanged() bool {
	return e.format == traceFormat && !e.anonymise && !e.cuts() && e.codeDir == ""
}

// stream copies a recording without holding it in memory.
func (e *export) stream(cmd *cobra.Command, in *recordings.Input) error {
	return e.save(cmd, func(w io.Writer) (exported, error) {
		copied, err := in.Copy(w, e.keepCredentials)
		e.notify(cmd, in.Notices)
		return exported{events: copied.Events, values: copied.Values}, printable(err)
	})
}

// convert writes processes that are in memory.
func (e *export) convert(cmd *cobra.Command, files []*trace.File) error {
	result := exported{objects: e.carried != nil}
	for i, f := range files {
		if e.anonymise {
			files[i] = e.names.Copy(f)
			files[i].TruncatedAt = f.TruncatedAt
		}
		result.events += int(f.Recorder.Len())
		result.values = result.values || f.Recorder.Process.Values
	}
	if err := e.setExcerpts(cmd, files); err != nil {
		return err
	}
	return e.save(cmd, func(w io.Writer) (exported, error) {
		switch {
		case e.format == perfettoFormat:
			return result, writePerfetto(w, files)
		case e.format == htmlFormat:
			return result, e.writeHTML(cmd, w, files)
		case e.carried != nil && e.anonymise:
			return result, e.writeCarrier(w, files, anonymised(e.carried, e.names))
		case e.carried != nil:
			return result, e.writeCarrier(w, files, e.carried)
		}
		return result, writeTraces(w, files, e.keepCredentials)
	})
}

func writeTraces(w io.Writer, files []*trace.File, keepCredentials bool) error {
	for _, f := range files {
		out := trace.NewWriter(w, f.Recorder, f.Source)
		if keepCredentials {
			out.KeepCredentials()
		}
		out.Excerpts(f.Excerpts())
		if err := out.Flush(); err != nil {
			return err
		}
		if f.TruncatedAt == 0 {
			continue
		}
		if _, err := io.WriteString(w, "[\n"); err != nil { // an incomplete line, as in the input
			return err
		}
	}
	return nil
}

func writePerfetto(w io.Writer, files []*trace.File) error {
	starts, processes := make([]time.Time, len(files)), make([]perfetto.Process, len(files))
	var first time.Time
	for i, f := range files {
		starts[i], _ = time.Parse(time.RFC3339, f.Recorder.Process.Start) // a simulation has no start
		if first.IsZero() || !starts[i].IsZero() && starts[i].Before(first) {
			first = starts[i]
		}
	}
	for i, f := range files {
		processes[i] = perfetto.Process{Analysis: analysis.Of(f.Recorder), Name: cmp.Or(f.Recorder.Process.Program, "simulation"), Offset: int64(max(0, starts[i].Sub(first)))}
	}
	return perfetto.Write(w, processes...)
}
