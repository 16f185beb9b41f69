package watch

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"time"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/cli/reportflags"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// Page converts a saved watch to an HTML file. An empty lang follows the browser.
type Page func(w io.Writer, watch io.Reader, name, lang string) error

func checkOutput(name string) error {
	if name == "-" || reportflags.IsKubectlFormat(name) {
		return cli.Usagef("-o %s: -o names a file to save, such as watch.jsonl.gz; for a JSON report, use --json", name)
	}
	if err := outfile.CheckFormat(name); err != nil {
		return cli.Usagef("-o %s: %v", name, err)
	}
	return outfile.File{Name: name, Kind: outfile.Capture}.Check()
}

// output is the file that -o names. It writes nothing until begin, so a watch that cannot start leaves no file.
// A nil output discards everything.
type output struct {
	name    string
	file    *outfile.Stream
	lines   watchfile.Encoder
	begun   bool
	pending []byte
	size    int
	err     error
}

// openOutput opens a file in the format that its name asks for. Page writes the format HTML. stderr is told where
// an earlier capture is kept.
func openOutput(name string, page outfile.Converter, stderr io.Writer) (*output, error) {
	var convert outfile.Converter
	switch {
	case outfile.IsHTML(name):
		// The web app may have to be built first, and that must not fail after a long watch.
		empty := new(watchfile.Encoder).Append(nil, watchfile.Marked(time.Time{}, watchfile.Mark{Version: watchfile.Version}))
		if err := page(io.Discard, bytes.NewReader(empty)); err != nil {
			return nil, err
		}
		convert = page
	case outfile.HasExtension(name, ".zip"): // an archive that is never closed cannot be read
		convert = func(w io.Writer, watch io.Reader) error {
			_, err := io.Copy(w, watch)
			return err
		}
	}
	file, err := outfile.OpenStream(name, convert, stderr)
	if err != nil {
		return nil, err
	}
	return &output{name: name, file: file}, nil
}

func (o *output) begin() {
	if o != nil {
		o.begun = true
	}
}

func (o *output) add(e watchfile.Entry) {
	if o == nil || o.err != nil {
		return
	}
	const batch = 256 << 10
	if o.pending = o.lines.Append(o.pending, e); len(o.pending) > batch {
		o.flush()
	}
}

// flush passes all lines to the operating system, where they survive the process.
func (o *output) flush() {
	if o == nil || o.err != nil || !o.begun || len(o.pending) == 0 {
		return
	}
	if o.size += len(o.pending); o.size > input.MaxCLI {
		o.err = fmt.Errorf("it reached the limit of %d MiB", input.MaxCLI>>20)
		return
	}
	_, o.err = o.file.Write(o.pending)
	o.err, o.pending = cmp.Or(o.err, o.file.Flush()), o.pending[:0]
}

// close ends the file. Only a complete one takes the name of an old file.
func (o *output) close() error {
	o.flush()
	if o.err == nil {
		o.err = o.file.Close()
	} else {
		_ = o.file.Abandon() // the first error is the cause
	}
	if o.err != nil {
		return fmt.Errorf("the watch was not saved completely: %w; the events so far are in %s", o.err, o.file.Path())
	}
	return nil
}
