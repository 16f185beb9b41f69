package record

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/cli/outfile"
)

// output is one trace file, a pipe or standard output.
type output struct {
	name string
	file *outfile.Stream // nil for standard output
	w    interface {
		io.Writer
		Flush() error
	}
	size int // uncompressed bytes written
}

// checkOutput fails if a file that is not an earlier capture is in the way.
func checkOutput(name string) error { return outfile.File{Name: name, Kind: outfile.Capture}.Check() }

// openOutput opens name, or uses stdout if name is "-". stderr is told where an earlier trace is kept.
func openOutput(name string, stdout, stderr io.Writer) (*output, error) {
	if name == "-" {
		return &output{name: "standard output", w: bufio.NewWriter(stdout)}, nil
	}
	file, err := outfile.OpenStream(name, nil, stderr)
	if err != nil {
		return nil, err
	}
	return &output{name: name, file: file, w: file}, nil
}

// openPart creates the first of NAME.part2.jsonl, NAME.part3.jsonl and so on that does not exist.
func openPart(first string) (*output, error) {
	stem := outfile.Uncompressed(first)
	stem = strings.TrimSuffix(stem, filepath.Ext(stem))
	for n := 2; ; n++ {
		name := fmt.Sprintf("%s.part%d%s", stem, n, first[len(stem):])
		if _, err := os.Lstat(name); err != nil {
			return openOutput(name, nil, nil)
		}
	}
}

func (o *output) isRegular() bool { return o.file != nil && o.file.IsRegular() }

func (o *output) write(lines []byte) error {
	o.size += len(lines)
	_, err := o.w.Write(lines)
	return o.explain(err)
}

func (o *output) flush() error { return o.explain(o.w.Flush()) }

// close ends the output. Only a complete one takes the name of an old file.
func (o *output) close(complete bool) error {
	switch {
	case o.file == nil:
		return o.flush()
	case complete:
		return o.explain(o.file.Close())
	}
	o.name = o.file.Path()
	return o.explain(o.file.Abandon())
}

func (o *output) explain(err error) error {
	if err == nil {
		return nil
	}
	name := o.name
	if o.file != nil {
		name = o.file.Path()
	}
	return fmt.Errorf("recording stopped: %w; the events already written to %s can still be opened", err, name)
}
