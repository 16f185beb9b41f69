package hookruntime

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

const (
	maxSegmentBytes = 16 << 20 // of events, and again of the snapshot
	growBytes       = 128 << 10
	// reserveBytes stays allocated, so that a full disk still has room for the gap.
	reserveBytes = 4 << 10
)

var (
	errSegmentLimit = errors.New("one change was too large for the disk budget")
	zeroBytes       [growBytes]byte
)

// segmentLog is the directory of one process. It keeps the first segment, which shows how
// everything started, and as many of the latest as the budget allows.
type segmentLog struct {
	dir    string
	budget int64
	err    error // why the current segment ended early

	created     bool
	number      int
	closed      []closedSegment
	closedBytes int64

	file                           *segmentFile // nil before a segment's first write
	size, allocated, snapshotBytes int64
}

type closedSegment struct {
	name string
	size int64
}

func (l *segmentLog) segmentBytes() int64 {
	if l.budget/8 < maxSegmentBytes {
		return l.budget / 8
	}
	return maxSegmentBytes
}

func (l *segmentLog) full() bool { return l.size-l.snapshotBytes >= l.segmentBytes() }

func (l *segmentLog) open() error {
	needed := filepath.Dir(l.dir)
	if l.created {
		needed = l.dir // it may have been deleted
	}
	if err := os.MkdirAll(needed, 0o700); err != nil {
		return err
	}
	// A restarted container has the same program name and pid.
	for dir, n := l.dir, 2; !l.created; n++ {
		switch err := os.Mkdir(dir, 0o700); {
		case err == nil:
			l.dir, l.created = dir, true
		case errors.Is(err, fs.ErrExist):
			dir = fmt.Sprintf("%s-%d", l.dir, n)
		default:
			return err
		}
	}
	f, err := os.OpenFile(filepath.Join(l.dir, fmt.Sprintf("%06d.jsonl", l.number+1)), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	l.file = &segmentFile{File: f}
	_ = l.file.lock() // if locks do not work here, TrimSegment leaves the file alone
	return nil
}

// write appends whole lines. Once it returns, they survive the death of the process.
func (l *segmentLog) write(lines []byte) error {
	if len(lines) == 0 {
		return nil
	}
	if l.file == nil {
		if err := l.open(); err != nil {
			return err
		}
	}
	for l.size+int64(len(lines))+reserveBytes > l.allocated {
		if err := l.grow(); err != nil {
			return err
		}
	}
	return l.put(lines)
}

func (l *segmentLog) put(lines []byte) error {
	err := l.file.put(lines, l.size, l.allocated)
	if err == nil {
		l.size += int64(len(lines))
	}
	return err
}

// grow writes zeros instead of extending the file, so that a full disk is an error here and not
// a fault in the mapping.
func (l *segmentLog) grow() error {
	if l.allocated+growBytes > l.budget/2 {
		return errSegmentLimit
	}
	for l.closedBytes+l.allocated+growBytes > l.budget && len(l.closed) > 1 {
		if err := os.Remove(l.closed[1].name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		l.closedBytes -= l.closed[1].size
		l.closed = append(l.closed[:1], l.closed[2:]...)
	}
	_, err := l.file.WriteAt(zeroBytes[:], l.allocated)
	if err == nil {
		l.allocated += growBytes
	}
	return err
}

// fail ends the segment with lines that fit in the reserve.
func (l *segmentLog) fail(err error, lines []byte) {
	if l.size > 0 {
		_ = l.put(lines) // the caller also reports err
	}
	l.next()
	l.err = err
}

// next closes the segment. Errors are ignored, because readers stop at the first NUL anyway.
func (l *segmentLog) next() {
	if f := l.file; f != nil {
		f.unmap()
		_ = f.Truncate(l.size)
		_ = f.Close()
		if l.size == 0 {
			_ = os.Remove(f.Name())
		} else {
			l.number++
			l.closed = append(l.closed, closedSegment{f.Name(), l.size})
			l.closedBytes += l.size
		}
	}
	l.file, l.err, l.size, l.allocated, l.snapshotBytes = nil, nil, 0, 0, 0
}

// ErrSegmentInUse means that a process is still recording to the segment.
var ErrSegmentInUse = errors.New("the segment is still being written")

// TrimSegment removes the preallocated space from a segment whose process has exited. Without
// file locks it cannot tell whether the process has, so it changes nothing and returns an error.
func TrimSegment(name string) error { return trimSegment(name, (*segmentFile).lock) }

func trimSegment(name string, lock func(*segmentFile) error) error {
	f, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := lock(&segmentFile{File: f}); err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	tail := make([]byte, 2*growBytes)
	if info.Size() < int64(len(tail)) {
		tail = tail[:info.Size()]
	}
	start := info.Size() - int64(len(tail))
	if _, err := f.ReadAt(tail, start); err != nil {
		return err
	}
	if end := bytes.IndexByte(tail, 0); end >= 0 {
		return f.Truncate(start + int64(end))
	}
	return nil
}
