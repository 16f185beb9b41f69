package viewserver

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/input/load"
)

const (
	maxChunk     = 4 << 20 // bytes of an uncompressed segment in one response
	maxProcesses = 200     // the newest processes that are listed
)

// cursor is a client's position in a recording. Its names are only compared with the directory's
// listing, and never used as paths.
type cursor struct {
	process string
	segment int64 // the segment's number plus 1; 0 before the first read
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

// chunk is what follows a cursor: the bytes of file from start to next.offset.
type chunk struct {
	file      *os.File // nil if there are no new bytes; the caller closes it
	start     int64
	next      cursor
	processes []string
	remaining int64 // bytes after next
	skipped   bool  // older segments were left out
	replaced  bool  // the data that the client has read is gone
}

// listProcesses returns the segment files of each process, and the names of the processes, newest first.
func listProcesses(path string) (segments map[string][]string, names []string, err error) {
	files, err := load.Segments(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, nil
	}
	segments, modified := map[string][]string{}, map[string]time.Time{}
	for _, file := range files {
		name, _ := filepath.Rel(path, filepath.Dir(file))
		if file == path || name == "." {
			name = filepath.Base(path)
		}
		name = strings.ReplaceAll(filepath.ToSlash(name), "/", ":")
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			segments[name], modified[name] = append(segments[name], file), info.ModTime()
		}
	}
	return segments, slices.SortedFunc(maps.Keys(segments), func(a, b string) int {
		return cmp.Or(modified[b].Compare(modified[a]), strings.Compare(b, a))
	}), err
}

func segmentID(file string) int64 {
	digits, _, _ := strings.Cut(filepath.Base(file), ".")
	n, _ := strconv.ParseUint(digits, 10, 62)
	return int64(n) + 1
}

// read returns the chunk after a cursor. It lists the segments before it measures them, so it leaves a
// segment only after the recorder has finished it.
func read(path string, at cursor) (chunk, error) {
	segments, names, err := listProcesses(path)
	c := chunk{next: at, processes: names[:min(len(names), maxProcesses)]}
	c.next.known = int64(len(names)) + 1
	if err != nil || len(names) == 0 {
		return c, err
	}
	if segments[at.process] == nil {
		if c.next.process, c.replaced = names[0], at.segment > 0; c.replaced {
			return c, nil
		}
	}
	var end int64
	var encoded bool
	for _, name := range slices.Backward(segments[c.next.process]) {
		id := segmentID(name)
		if c.skipped = at.segment == 0 && at.tail > 0 && c.remaining >= at.tail; c.skipped || id < at.segment {
			break
		}
		f, err := os.Open(name)
		if errors.Is(err, fs.ErrNotExist) { // rotated away; the viewer shows a gap
			continue
		} else if err != nil {
			c.file.Close()
			return chunk{}, err
		}
		var start int64
		size, whole := dataSize(f)
		if id == at.segment {
			start, c.replaced = at.offset, size < at.offset
		}
		if size <= start {
			f.Close()
			continue
		}
		c.file.Close()
		c.file, c.start, c.next.segment, end, encoded = f, start, id, size, whole
		c.remaining += size - start
	}
	if c.file == nil {
		return c, nil
	}
	if !encoded { // the browser can only decode a whole file
		var hole bool
		if end, hole, err = written(c.file, c.start, min(end, c.start+maxChunk)); hole {
			c.remaining = end - c.start
		}
	}
	c.next.offset, c.remaining = end, c.remaining-(end-c.start)
	return c, err
}

// dataSize returns the length of a segment without its preallocated NUL bytes, and whether the
// file is gzip or UTF-16.
func dataSize(f *os.File) (size int64, encoded bool) {
	byteAt := func(i int) byte {
		var b [1]byte
		_, _ = f.ReadAt(b[:], int64(i)) // a file that has just been trimmed reads as NUL
		return b[0]
	}
	size, _ = f.Seek(0, io.SeekEnd)
	if first := byteAt(0); first == 0x1f || first >= 0xfe {
		return size, true
	}
	return int64(sort.Search(int(size), func(i int) bool { return byteAt(i) == 0 })), false
}

// written returns end, or the position of an earlier NUL byte. The bytes of a line that is being
// written can become visible in any order.
func written(f *os.File, start, end int64) (until int64, hole bool, err error) {
	data := make([]byte, end-start)
	n, err := f.ReadAt(data, start)
	if err == io.EOF {
		err = nil
	}
	data, _, hole = bytes.Cut(data[:n], []byte{0})
	return start + int64(len(data)), hole, err
}
