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

// Stream is a private file that grows for as long as a command runs, and that can be read even if the
// command is killed. It is compressed if its name ends in .gz. If an old file has the name, the stream
// grows as NAME.partial, and replaces the old file when it is complete.
type Stream struct {
	name, target string
	convert      Converter
	file         *os.File
	isPartial    bool
	isNew        bool // OpenStream created the file
	isSpecial    bool
	buffer       *bufio.Writer
	zip          *gzip.Writer // nil without compression
	written      bool
	unflushed    bool
}

// Converter writes the final content of a stream, given what was written to the stream.
type Converter func(w io.Writer, content io.Reader) error

// OpenStream opens a stream. With a converter, the stream always grows as NAME.partial, and the result is
// compressed as Compress does.
func OpenStream(name string, convert Converter) (*Stream, error) {
	target, old, err := inspect(name)
	if err != nil {
		return nil, notWritten(name, err)
	}
	s := &Stream{name: name, target: target, convert: convert, isSpecial: isSpecial(old)}
	hasContent := old != nil && !s.isSpecial && old.Size() > 0
	s.isPartial = hasContent || convert != nil
	s.isNew = s.isPartial || old == nil
	if s.isPartial {
		s.file, err = createPartial(target, old)
	} else {
		s.file, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE, Private)
	}
	if err != nil {
		return nil, notWritten(name, err)
	}
	s.buffer = bufio.NewWriter(namedWriter{s.file, s.Path()})
	if HasExtension(name, ".gz") || convert != nil {
		s.zip = gzip.NewWriter(s.buffer)
	}
	return s, nil
}

// createPartial does not overwrite what an earlier command has left.
func createPartial(target string, old fs.FileInfo) (*os.File, error) {
	suffix := ".partial"
	for n := 2; ; n++ {
		f, err := createBeside(target, filepath.Base(target)+suffix, Private, old)
		if !errors.Is(err, fs.ErrExist) {
			return f, err
		}
		suffix = ".partial" + strconv.Itoa(n)
	}
}

// Path returns the file that grows.
func (s *Stream) Path() string { return s.file.Name() }

// IsRegular reports whether the stream is neither a pipe nor a device.
func (s *Stream) IsRegular() bool { return !s.isSpecial }

func (s *Stream) Write(p []byte) (int, error) {
	if !s.written && !s.isNew && !s.isSpecial {
		_ = s.file.Chmod(Private) // some file systems have no modes
	}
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
	if s.isNew && !s.written {
		return os.Remove(linkTarget(s.Path()))
	}
	return err
}

// Close completes the stream and gives it its name. If that fails, the result is that of Abandon.
func (s *Stream) Close() error {
	if err := s.Abandon(); err != nil || !s.isPartial || !s.written {
		return err
	}
	if s.convert == nil {
		return notWritten(s.name, move(s.Path(), s.target))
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
	err = b.Write(s.name, Private, func(w io.Writer) error {
		return Compress(w, s.name, func(w io.Writer) error { return s.convert(w, content) })
	})
	if err != nil {
		return err
	}
	return b.Commit(context.Background()) // an interrupt is how a stream normally ends
}
