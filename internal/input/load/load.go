// Package load reads a recording from disk: a directory of processes and segments, or a single file. The
// recording can be truncated or still growing.
package load

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/input"
)

// Recording is the content of a directory or a file.
type Recording struct {
	Processes []*trace.File
	// Notices say what had to be assumed about a file that is not in trace format 2.
	Notices []*input.Message
	// Text is the content of a file that can only be a scenario. Processes is then empty.
	Text string
}

// Progress receives the number of bytes read so far and the total.
type Progress func(done, total int64)

// ErrEmpty is returned for a directory without any recorded process.
var ErrEmpty = errors.New("the directory contains no recording; create one with: informerscope run -o DIR -- COMMAND")

const (
	maxDepth     = 2 // of process directories; copying a recording often adds a level
	maxText      = 16 << 20
	maxImported  = input.MaxCLI // bytes of a file that is not a recording
	maxRecording = min(16<<30, math.MaxInt)
)

var segmentName = regexp.MustCompile(`^[0-9]+\.jsonl(\.gz)?$`)

// Segments returns the files of a recording in reading order. The files of one process share a directory.
// If path is a file, it is the only result.
func Segments(path string) ([]string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return []string{path}, err
	}
	return segmentsIn(path, 0)
}

func segmentsIn(dir string, depth int) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var own, nested []string
	for _, e := range entries {
		switch name := filepath.Join(dir, e.Name()); {
		case e.IsDir() && depth < maxDepth && e.Name() != "lost+found":
			more, err := segmentsIn(name, depth+1)
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return nil, err
			}
			nested = append(nested, more...)
		case !e.IsDir() && segmentName.MatchString(e.Name()) && (len(own) == 0 || own[len(own)-1]+".gz" != name):
			own = append(own, name)
		}
	}
	slices.SortStableFunc(own, func(a, b string) int { return len(strings.TrimSuffix(a, ".gz")) - len(strings.TrimSuffix(b, ".gz")) })
	return append(own, nested...), nil
}

// Open reads a directory or a file. Progress can be nil.
func Open(ctx context.Context, path string, progress Progress) (*Recording, error) {
	files, err := Segments(path)
	if err != nil {
		return nil, err
	}
	m := &meter{ctx: ctx, progress: progress}
	for _, name := range files {
		if info, err := os.Stat(name); err == nil {
			m.total += info.Size()
		}
	}
	rec := &Recording{}
	if len(files) == 1 && files[0] == path {
		return rec, m.with(path, func() error { return rec.read(m) })
	}
	for len(files) > 0 {
		d, started := trace.NewDecoder(), false
		for dir := filepath.Dir(files[0]); len(files) > 0 && filepath.Dir(files[0]) == dir; files = files[1:] {
			switch err := m.with(files[0], func() error { return segment(d, m, files[0]) }); {
			case err == nil:
				started = true
			case !errors.Is(err, errUnstarted) && !errors.Is(err, fs.ErrNotExist): // the recorder deletes old segments
				return nil, err
			}
		}
		if started {
			if err := d.Close(); err != nil {
				return nil, fmt.Errorf("%s: %w", path, err)
			}
			rec.Processes = append(rec.Processes, d.Files()...)
		}
	}
	if len(rec.Processes) == 0 {
		return nil, fmt.Errorf("%s: %w", path, ErrEmpty)
	}
	return rec, nil
}

// Read reads a single file from a stream.
func Read(ctx context.Context, r io.Reader) (*Recording, error) {
	rec := &Recording{}
	return rec, rec.read(&meter{ctx: ctx, r: r})
}

func (rec *Recording) read(r io.Reader) error {
	f, err := input.Open(r, maxRecording)
	switch {
	case err != nil:
		return err
	case f.IsRecording():
		d := trace.NewDecoder()
		if err := decode(d, f.Reader()); err != nil {
			return err
		}
		rec.Processes = d.Files()
		return d.Close()
	case f.IsText():
		if rec.Text, err = f.Text(maxText); err == nil && strings.Trim(rec.Text, "\x00 \t\r\n") == "" {
			return errors.New("the file is empty")
		}
		return err
	}
	if f, err = input.Open(f.Reader(), maxImported); err != nil {
		return err
	}
	t, err := f.Trace()
	if err == nil {
		rec.Processes, rec.Notices = []*trace.File{{Recorder: t.Recorder, Source: t.Source}}, t.Notices
	}
	return err
}

var errUnstarted = errors.New("the segment has no complete header yet")

func segment(d *trace.Decoder, r io.Reader, name string) error {
	if strings.HasSuffix(name, ".gz") {
		f, err := input.Open(r, maxRecording)
		if err != nil {
			return err
		}
		r = f.Reader()
	}
	b := bufio.NewReaderSize(&untilNUL{r: r}, 1<<16)
	head, err := b.Peek(b.Size())
	if err != nil && err != io.EOF && !errors.Is(err, io.ErrUnexpectedEOF) {
		return err
	}
	if err != nil && !bytes.Contains(head, []byte("\n")) {
		return errUnstarted
	}
	return decode(d, b)
}

func decode(d *trace.Decoder, r io.Reader) error {
	_, err := io.Copy(d, r)
	if errors.Is(err, io.ErrUnexpectedEOF) { // a compressed file that is cut off
		last := d.Files()[len(d.Files())-1]
		last.TruncatedAt = max(last.TruncatedAt, 1)
	} else if err != nil {
		return err
	}
	return d.EndSegment()
}

// untilNUL ends at the first NUL byte. A recorder fills a preallocated file while it is being read, so
// anything after that byte would follow a hole.
type untilNUL struct {
	r     io.Reader
	ended bool
}

func (u *untilNUL) Read(p []byte) (int, error) {
	if u.ended {
		return 0, io.EOF
	}
	n, err := u.r.Read(p)
	if i := bytes.IndexByte(p[:n], 0); i >= 0 {
		n, err = i, io.EOF
	}
	u.ended = err == io.EOF
	return n, err
}

// meter reports progress and stops when the context ends.
type meter struct {
	ctx         context.Context
	r           io.Reader
	progress    Progress
	done, total int64
}

// with calls read while the meter reads from the named file.
func (m *meter) with(name string, read func() error) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	m.r = f
	if err := read(); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

func (m *meter) Read(p []byte) (int, error) {
	if err := m.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := m.r.Read(p)
	if m.done += int64(n); m.progress != nil {
		m.progress(m.done, max(m.done, m.total))
	}
	return n, err
}
