package viewserver

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer"
	"github.com/informerscope/informerscope/internal/ui/link"
)

const (
	maxChunk     = 4 << 20   // bytes of a plain segment in one response
	maxDecoded   = 192 << 20 // bytes of any other segment, which is more than the viewer takes
	maxProcesses = 200       // the newest processes that are listed
	splitAbove   = 64 << 20  // a larger file is offered in parts
	// holeDelay is how long a recorder gets to finish a line. Its bytes can become visible in any order.
	holeDelay = 20 * time.Millisecond
)

// cursor is a client's position in a recording. Its names are only compared with the directory's
// listing, and never used as paths.
type cursor struct {
	process string
	segment int64 // the number of the segment's first event; 0 before the first read
	offset  int64
	tail    int64 // the first read skips old segments as long as this many bytes remain
	known   int64 // the number of processes that the client knows plus 1; 0 before the first response
}

func parseCursor(query url.Values) cursor {
	number := func(name string) int64 {
		n, _ := strconv.ParseInt(query.Get(name), 10, 64)
		return max(n, 0)
	}
	return cursor{query.Get("process"), number("segment"), number("offset"), number("tail"), number("known")}
}

func (c cursor) String() string {
	query := url.Values{"process": {c.process}}
	for name, n := range map[string]int64{"segment": c.segment, "offset": c.offset, "tail": c.tail, "known": c.known} {
		if n > 0 {
			query.Set(name, strconv.FormatInt(n, 10))
		}
	}
	return query.Encode()
}

// chunk is what follows a cursor.
type chunk struct {
	data      []byte
	next      cursor
	processes []string
	notices   []*input.Message
	remaining int64 // about the number of bytes after next
	skipped   bool  // other segments were left out
	replaced  bool  // the data that the client has read is gone
	complete  bool  // the client reads an earlier part, which cannot grow
}

// source is the recording at a path.
type source struct {
	path string

	mu     sync.Mutex
	finder segments.Finder
	cut    []*input.Message
}

func newSource(path string) *source {
	return &source{path: path, finder: segments.Finder{SplitAbove: splitAbove, PieceBytes: viewer.TailBytes}}
}

func (s *source) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.finder.Close()
}

// find needs the lock.
func (s *source) find() (*segments.Set, error) {
	files, isDir, notices, err := recordings.Files(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		return &segments.Set{}, nil
	} else if err != nil {
		return nil, err
	}
	set, err := s.finder.Find(files, isDir)
	if err == nil {
		set.Notices = slices.Concat(notices, set.Notices)
	}
	return set, err
}

// read returns the chunk after a cursor. It lists the segments before it measures them, so it leaves a
// segment only after the recorder has finished it.
func (s *source) read(at cursor) (chunk, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	set, err := s.find()
	if err != nil {
		return chunk{}, err
	}
	choices := set.Choices(cmp.Or(at.tail, math.MaxInt64))
	c := chunk{next: at, notices: slices.Concat(set.Notices, s.cut)}
	c.next.known = int64(len(choices)) + 1
	if len(choices) == 0 {
		return c, nil
	}
	for _, choice := range choices[:min(len(choices), maxProcesses)] {
		c.processes = append(c.processes, choice.Name)
	}
	choice, found := segments.Choose(choices, at.process)
	if at.process == link.AllProcesses {
		choice, found = set.All(at.process, cmp.Or(at.tail, math.MaxInt64)), true
	}
	c.next.process, c.complete = choice.Name, choice.Earlier
	if c.replaced = !found && at.segment > 0; c.replaced {
		return c, nil
	}
	list := choice.Segments
	if at.segment == 0 {
		c.skipped = choice.Partial
	} else if !choice.Earlier {
		list = choice.Process.Segments
	}
	for i, segment := range list {
		id := int64(segment.From)
		if choice.Process == nil { // each process numbers its events from the start
			id = int64(i) + 1
		}
		switch {
		case id < at.segment:
		case len(c.data) > 0:
			c.remaining += segment.Size
		case id == at.segment:
			err = s.take(&c, segment, id, at.offset)
		default:
			err = s.take(&c, segment, id, 0)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // if it was rotated away, the viewer shows a gap
			return chunk{}, err
		}
	}
	return c, nil
}

// take fills c with the bytes of a segment from start, if there are any.
func (s *source) take(c *chunk, segment *segments.Segment, id, start int64) (err error) {
	switch {
	case !segment.Encoded && isFile(segment.File.Path):
		err = c.readPlain(filepath.FromSlash(segment.File.Path), start)
	case start == 0:
		err = s.decode(c, segment)
	}
	if len(c.data) > 0 {
		c.next.segment, c.next.offset = id, start+int64(len(c.data))
	}
	return err
}

// isFile is false for a member of an archive, whose path leads through the archive's file.
func isFile(path string) bool {
	info, err := os.Stat(filepath.FromSlash(path))
	return err == nil && info.Mode().IsRegular()
}

// decode reads a whole segment, because compressed data has no positions to resume at.
func (s *source) decode(c *chunk, segment *segments.Segment) error {
	r, err := segment.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	c.data, err = io.ReadAll(io.LimitReader(r, maxDecoded))
	notice := segments.CutOff(segment.File.Path)
	if r.Cut && !slices.ContainsFunc(s.cut, func(m *input.Message) bool { return slices.Equal(m.Args, notice.Args) }) {
		s.cut, c.notices = append(s.cut, notice), append(c.notices, notice)
	}
	return err
}

func (c *chunk) readPlain(name string, start int64) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	size, err := recordings.DataSize(f)
	if c.replaced = size < start; err != nil || size <= start {
		return err
	}
	data := make([]byte, min(size-start, maxChunk))
	n, err := f.ReadAt(data, start)
	if bytes.IndexByte(data[:n], 0) >= 0 {
		time.Sleep(holeDelay)
		n, err = f.ReadAt(data, start)
	}
	if err != nil && err != io.EOF {
		return err
	}
	c.data, c.remaining = data[:n], size-start-int64(n)
	return nil
}
