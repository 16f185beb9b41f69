package analyze

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
)

// largeReport is the size from which an HTML file is hard to attach to an issue, in bytes.
const largeReport = 10e6

// exported describes what an export has written.
type exported struct {
	events  int
	values  bool // of fields
	objects bool // whole ones
}

// files returns the output and the file of --mapping, whose name can be empty.
func (e *export) files(cmd *cobra.Command) (output, mapping outfile.File) {
	output = outfile.File{Name: e.output, Kind: outfile.Capture, Mode: outfile.Private, Log: cmd.ErrOrStderr()}
	mapping = output
	mapping.Name = e.mapping
	if e.format == perfettoFormat {
		output.Kind = outfile.Perfetto
	}
	return output, mapping
}

// checkFiles fails if an old file is in the way.
func (e *export) checkFiles(cmd *cobra.Command) error {
	output, mapping := e.files(cmd)
	return cmp.Or(output.Check(), mapping.Check())
}

// save writes the output and the file of --mapping, which only the user can read, and says what they contain.
// Old files are replaced only if both succeed.
func (e *export) save(cmd *cobra.Command, write func(io.Writer) (exported, error)) error {
	var files outfile.Batch
	defer files.Discard()
	var result exported
	output, mapping := e.files(cmd)
	err := stage(cmd, &files, output, func(w io.Writer) (err error) {
		result, err = write(w)
		return err
	})
	if err == nil && e.mapping != "" {
		err = stage(cmd, &files, mapping, func(w io.Writer) error {
			out := json.NewEncoder(w)
			out.SetIndent("", "  ")
			return out.Encode(e.names.Mapping())
		})
	}
	if err == nil {
		err = files.Commit(cmd.Context())
	}
	if err == nil {
		e.summarize(cmd, result)
	}
	return err
}

func (e *export) summarize(cmd *cobra.Command, result exported) {
	if e.output != "-" {
		fmt.Fprintf(cmd.ErrOrStderr(), "Wrote %s to %s (%s format).\n", cli.Count(result.events, "event"), e.output, e.format)
	}
	if info, err := os.Stat(e.output); err == nil && e.format == htmlFormat && info.Size() > largeReport {
		note(cmd, fmt.Sprintf("the file has %d MB; --finding or --since makes it smaller", info.Size()/1e6))
	}
	if e.finding > 1 && e.format != perfettoFormat {
		note(cmd, fmt.Sprintf("the file numbers its findings anew, so finding %d can have another number in it", e.finding))
	}
	switch {
	case e.anonymise:
	case result.objects && e.keepCredentials:
		note(cmd, "the file contains whole objects with their credentials")
	case result.objects:
		noteValues(cmd, "the file contains whole objects, with credentials masked")
	case result.values && e.format != perfettoFormat:
		noteValues(cmd, "the recording contains field values")
	}
}

// stage adds a file to a batch, compressed as its name asks. The name "-" is standard output.
func stage(cmd *cobra.Command, files *outfile.Batch, file outfile.File, write func(io.Writer) error) error {
	p := newProgress(cmd.ErrOrStderr(), "Writing")
	defer p.finish()
	encode := func(w io.Writer) error {
		return outfile.Compress(&meteredWriter{ctx: cmd.Context(), w: w, progress: p}, file.Name, func(w io.Writer) error {
			b := bufio.NewWriterSize(w, 1<<16)
			return cmp.Or(write(b), b.Flush())
		})
	}
	if file.Name == "-" {
		return encode(cmd.OutOrStdout())
	}
	return files.Write(file, encode)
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
