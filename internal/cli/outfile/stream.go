package outfile

import (
	"bufio"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
)

// Stream is a private Capture that grows for as long as a command runs, and that can be read even if the
// command is killed. It is compressed if its name ends in .gz. If an old file has the name, the stream
// grows as NAME.partial, and takes the name when it is complete.
type Stream struct {
	output    File
	target    string
	convert   Converter
	file      *os.File
	isPartial bool
	isSpecial bool
	buffer    *bufio.Writer
	zip       *gzip.Writer // nil without compression
	written   bool
	unflushed bool
}

// Converter writes the final content of a stream, given what was written to the stream.
type Converter func(w io.Writer, content io.Reader) error

// OpenStream opens a stream. With a converter, the stream always grows as NAME.partial, and the result is
// compressed as Compress does. log is as for File.
func OpenStream(name string, convert Converter, log io.Writer) (*Stream, error) {
	target, old, err := inspect(name)
	if err != nil {
		return nil, notWritten(name, err)
	}
	s := &Stream{output: File{name, Capture, Private, log}, target: target, convert: convert, isSpecial: isSpecial(old)}
	switch {
	case convert != nil:
		err = s.createPartial(old)
	case s.isSpecial:
		s.file, err = openSpecial(name)
	default:
		s.file, err = os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, Private)
		// Even an empty file can be that of another command, which has only just started.
		if err = notWritten(name, err); errors.Is(err, fs.ErrExist) {
			err = s.createPartial(old)
		}
	}
	if err != nil {
		return nil, err
	}
	s.buffer = bufio.NewWriter(namedWriter{s.file, s.Path()})
	if HasExtension(name, ".gz") || convert != nil {
		s.zip = gzip.NewWriter(s.buffer)
	}
	return s, nil
}

// createPartial does not overwrite what an earlier command has left.
func (s *Stream) createPartial(old fs.FileInfo) (err error) {
	s.isPartial = true
	suffix := ".partial"
	for n := 2; ; n++ {
		s.file, err = s.output.create(s.target, filepath.Base(s.target)+suffix, old)
		if !errors.Is(err, fs.ErrExist) {
			return err
		}
		suffix = ".partial" + strconv.Itoa(n)
	}
}

// Path returns the file that grows.
func (s *Stream) Path() string {
	if s.isPartial {
		return s.file.Name()
	}
	return s.output.Name
}

// IsRegular reports whether the stream is neither a pipe nor a device.
func (s *Stream) IsRegular() bool { return !s.isSpecial }

func (s *Stream) Write(p []byte) (int, error) {
	s.written, s.unflushed = true, true
	if s.zip != nil {
		return s.zip.Write(p)
	}
	return s.buffer.Write(p)
}

// Flush passes all data to the operating system, where it survives the process.
func (s *Stream) Flush() (err error) {
	if s.zip != nil && s.unflushed {
		err = s.zip.Flush()
	}
	s.unflushed = false
	return cmp.Or(err, s.buffer.Flush())
}

// Abandon closes the stream of a command that failed. The data stays in Path, and an old file stays untouched.
// A stream without data leaves no file.
func (s *Stream) Abandon() (err error) {
	if s.zip != nil && s.written {
		err = s.zip.Close()
	}
	err = cmp.Or(err, s.buffer.Flush())
	if err == nil && s.isPartial && s.written {
		err = notWritten(s.Path(), s.file.Sync())
	}
	err = cmp.Or(err, notWritten(s.Path(), s.file.Close()))
	if isOurs := s.isPartial || !s.isSpecial; isOurs && !s.written {
		return os.Remove(s.file.Name())
	}
	return err
}

// Close completes the stream and gives it its name. If that fails, the result is that of Abandon.
func (s *Stream) Close() error {
	if err := s.Abandon(); err != nil || !s.isPartial || !s.written {
		return err
	}
	if s.convert == nil {
		return s.output.replace(s.Path(), s.target)
	}
	if err := s.writeConverted(); err != nil {
		return err
	}
	return os.Remove(s.Path())
}

func (s *Stream) writeConverted() error {
	partial, err := os.Open(s.Path())
	if err != nil {
		return err
	}
	defer partial.Close()
	content, err := gzip.NewReader(partial)
	if err != nil {
		return err
	}
	var b Batch
	defer b.Discard()
	err = b.Write(s.output, func(w io.Writer) error {
		return Compress(w, s.output.Name, func(w io.Writer) error { return s.convert(w, content) })
	})
	if err != nil {
		return err
	}
	return b.Commit(context.Background()) // an interrupt is how a stream normally ends
}
