package record

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// private is the mode of a trace file, which can hold the environment values of Pods.
const private = 0o600

// output is one trace file, a pipe or standard output. It leaves an existing file unchanged until the
// first write, so a recording that cannot start destroys nothing.
type output struct {
	name    string
	file    *os.File // nil for standard output
	regular bool
	created bool
	buffer  *bufio.Writer
	zip     *gzip.Writer // nil without compression
	size    int          // uncompressed bytes written
	flushed int
}

// openOutput opens name, or uses stdout if name is "-".
func openOutput(name string, stdout io.Writer) (*output, error) {
	if name == "-" {
		return &output{name: "standard output", buffer: bufio.NewWriter(stdout)}, nil
	}
	o, err := openFile(name, os.O_EXCL)
	if errors.Is(err, fs.ErrExist) {
		return openFile(name, 0)
	}
	return o, err
}

func openFile(name string, flag int) (*output, error) {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|flag, private)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	o := &output{name: name, file: file, regular: info.Mode().IsRegular(), created: flag&os.O_EXCL != 0, buffer: bufio.NewWriter(file)}
	if strings.HasSuffix(name, ".gz") {
		o.zip = gzip.NewWriter(o.buffer)
	}
	return o, nil
}

// openPart creates the first of NAME.part2.jsonl, NAME.part3.jsonl and so on that does not exist.
func openPart(first string) (*output, error) {
	stem := strings.TrimSuffix(first, ".gz")
	stem = strings.TrimSuffix(stem, filepath.Ext(stem))
	for n := 2; ; n++ {
		o, err := openFile(fmt.Sprintf("%s.part%d%s", stem, n, first[len(stem):]), os.O_EXCL)
		if !errors.Is(err, fs.ErrExist) {
			return o, err
		}
	}
}

func (o *output) write(lines []byte) (err error) {
	if o.size == 0 && o.regular {
		if err := o.file.Truncate(0); err != nil {
			return err
		}
		_ = o.file.Chmod(private) // for a file that existed; some file systems have no modes
	}
	o.size += len(lines)
	if o.zip != nil {
		_, err = o.zip.Write(lines)
	} else {
		_, err = o.buffer.Write(lines)
	}
	return o.explain(err)
}

// flush passes all data to the operating system, where it survives the process.
func (o *output) flush() (err error) {
	if o.zip != nil && o.flushed < o.size {
		err = o.zip.Flush()
	}
	o.flushed = o.size
	return o.explain(cmp.Or(err, o.buffer.Flush()))
}

func (o *output) close() (err error) {
	if o.zip != nil && o.size > 0 {
		err = o.zip.Close()
	}
	err = cmp.Or(err, o.buffer.Flush())
	if o.file != nil {
		err = cmp.Or(err, o.file.Close())
	}
	if o.created && o.size == 0 {
		return os.Remove(o.name)
	}
	return o.explain(err)
}

func (o *output) explain(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("recording stopped: %w; the events already written to %s can still be opened", err, o.name)
}
