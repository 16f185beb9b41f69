package analyze

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/analysis/perfetto"
	"github.com/informerscope/informerscope/internal/input/load"
	"github.com/informerscope/informerscope/server/cli"
)

type export struct {
	source
	output, format, mapping string
	anonymise               bool
}

func exportCommand() *cobra.Command {
	var e export
	cmd := &cobra.Command{
		Use:   "export RECORDING -o FILE",
		Short: "Write a recording as one file to share, or for Perfetto",
		Long: `Write all processes and segments of a recording to one file. The web app, "open", "analyze" and
"why" read it. A file whose name ends in .gz is compressed.

The perfetto format is for ui.perfetto.dev, which shows causes as flow arrows.

` + inputHelp,
		Example: `  informerscope export rec -o bug.jsonl.gz
  informerscope export rec -o bug.jsonl.gz --anonymise --mapping private.json
  informerscope export rec -o perfetto.json --format perfetto`,
		Args: recordingArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return e.run(cmd, args[0]) },
	}
	cmd.Flags().StringVarP(&e.output, "output", "o", "", "`file` to write, or - for standard output")
	cmd.Flags().StringVar(&e.format, "format", "", "trace or perfetto (default: perfetto for .json and .json.gz, otherwise trace)")
	cmd.Flags().BoolVar(&e.anonymise, "anonymise", false, "replace names, map keys, errors, values and source paths with pseudonyms")
	cmd.Flags().BoolVar(&e.anonymise, "anonymize", false, "same as --anonymise")
	cmd.Flags().Lookup("anonymize").Hidden = true
	cmd.Flags().StringVar(&e.mapping, "mapping", "", "with --anonymise, write the original of each pseudonym to this `file`")
	e.flags(cmd)
	return cmd
}

func (e *export) check(input string) error {
	if e.format == "" && strings.HasSuffix(strings.TrimSuffix(e.output, ".gz"), ".json") {
		e.format = "perfetto"
	}
	switch e.format = cmp.Or(e.format, "trace"); {
	case e.output == "":
		return cli.Usagef("specify the file to write, such as -o recording.jsonl.gz")
	case e.format != "trace" && e.format != "perfetto":
		return cli.Usagef("--format %q: expected trace or perfetto", e.format)
	case e.mapping != "" && !e.anonymise:
		return cli.Usagef("--mapping needs --anonymise")
	case sameFile(e.mapping, e.output):
		return cli.Usagef("--mapping and --output must be different files")
	}
	segments, _ := load.Segments(input) // reading reports the error
	for _, segment := range segments {
		if segment != "-" && (sameFile(segment, e.output) || sameFile(segment, e.mapping)) {
			return cli.Usagef("%s is the input: write to another file", segment)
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

func (e *export) run(cmd *cobra.Command, input string) error {
	if err := e.check(input); err != nil {
		return err
	}
	files, err := e.read(cmd, input)
	if err != nil {
		return err
	}
	names, events, values := anonymise.New(), 0, false
	for i, f := range files {
		if e.anonymise {
			files[i] = names.Copy(f)
		}
		events, values = events+int(f.Recorder.Len()), values || files[i].Recorder.Process.Values
	}
	write := writeTraces
	if e.format == "perfetto" {
		write = writePerfetto
	}
	err = save(cmd, e.output, func(w io.Writer) error { return write(w, files) })
	if err == nil && e.mapping != "" {
		err = save(cmd, e.mapping, func(w io.Writer) error {
			out := json.NewEncoder(w)
			out.SetIndent("", "  ")
			return out.Encode(names.Mapping())
		})
	}
	if err == nil && e.output != "-" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Wrote %s to %s (%s format).\n", cli.Count(events, "event"), e.output, e.format)
	}
	if err == nil && values && e.format == "trace" {
		fmt.Fprintln(cmd.ErrOrStderr(), "note: the recording contains field values; use --anonymise to replace them")
	}
	return err
}

func writeTraces(w io.Writer, files []*trace.File) error {
	for _, f := range files {
		if err := trace.NewWriter(w, f.Recorder, f.Source).Flush(); err != nil {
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

// save writes a file that only the user can read. An existing file is replaced only on success.
func save(cmd *cobra.Command, name string, write func(io.Writer) error) error {
	if name == "-" {
		return encode(cmd, cmd.OutOrStdout(), name, write)
	}
	var f *os.File
	info, err := os.Lstat(name)
	inPlace := err == nil && !info.Mode().IsRegular() // a pipe, a device or a link
	if inPlace {
		f, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	} else if f, err = os.CreateTemp(filepath.Dir(name), ".export-*"); err == nil {
		defer os.Remove(f.Name())
	}
	if err != nil {
		return cli.NotThere(name, err)
	}
	if err = errors.Join(encode(cmd, f, name, write), f.Close()); err != nil || inPlace {
		return err
	}
	return os.Rename(f.Name(), name)
}

func encode(cmd *cobra.Command, w io.Writer, name string, write func(io.Writer) error) (err error) {
	p := newProgress(cmd.ErrOrStderr(), "Writing")
	defer p.finish()
	if w = (&meteredWriter{ctx: cmd.Context(), w: w, progress: p}); strings.HasSuffix(name, ".gz") {
		zip := gzip.NewWriter(w)
		defer func() { err = cmp.Or(err, zip.Close()) }()
		w = zip
	}
	b := bufio.NewWriterSize(w, 1<<16)
	return cmp.Or(write(b), b.Flush())
}

// meteredWriter reports progress and stops when the context ends.
type meteredWriter struct {
	ctx      context.Context
	w        io.Writer
	progress *progress
	written  int64
}

func (m *meteredWriter) Write(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	m.written += int64(len(p))
	m.progress.update(m.written, 0)
	return m.w.Write(p)
}
