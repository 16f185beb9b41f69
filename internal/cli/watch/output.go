package watch

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"fmt"
	"os"
	"strings"

	"github.com/informerscope/informerscope/internal/input"
	"github.com/informerscope/informerscope/internal/live/watchfile"
	"github.com/informerscope/informerscope/server/cli"
)

// output is the file that -o names. It leaves an existing file alone until begin, so a watch that cannot
// start destroys nothing. A nil output discards everything.
type output struct {
	file    *os.File
	created bool
	begun   bool
	buffer  *bufio.Writer
	zip     *gzip.Writer // nil without compression
	pending []byte
	size    int
	err     error
}

func openOutput(name string) (*output, error) {
	_, missing := os.Lstat(name)
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return nil, cli.NotThere(name, err)
	}
	o := &output{file: file, created: missing != nil, buffer: bufio.NewWriter(file)}
	if strings.HasSuffix(name, ".gz") {
		o.zip = gzip.NewWriter(o.buffer)
	}
	return o, nil
}

// begin empties the file and makes it private.
func (o *output) begin() {
	if o == nil {
		return
	}
	o.begun = true
	if info, err := o.file.Stat(); err == nil && info.Mode().IsRegular() {
		o.err = cmp.Or(o.file.Chmod(0o600), o.file.Truncate(0))
	}
}

func (o *output) add(e watchfile.Entry) {
	if o == nil || o.err != nil {
		return
	}
	const batch = 256 << 10
	if o.pending = e.Append(o.pending); len(o.pending) > batch {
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
	if o.zip != nil {
		_, o.err = o.zip.Write(o.pending)
		o.err = cmp.Or(o.err, o.zip.Flush())
	} else {
		_, o.err = o.buffer.Write(o.pending)
	}
	o.err, o.pending = cmp.Or(o.err, o.buffer.Flush()), o.pending[:0]
}

func (o *output) close() error {
	if o == nil {
		return nil
	}
	o.flush()
	if o.begun && o.zip != nil {
		o.err = cmp.Or(o.err, o.zip.Close(), o.buffer.Flush())
	}
	o.err = cmp.Or(o.err, o.file.Close())
	if !o.begun && o.created {
		return os.Remove(o.file.Name())
	}
	if o.err != nil {
		return fmt.Errorf("%s is incomplete: %w", o.file.Name(), o.err)
	}
	return nil
}
