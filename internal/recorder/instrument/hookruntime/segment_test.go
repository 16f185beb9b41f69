package hookruntime

import (
	"errors"
	"os"
	"slices"
	"syscall"
	"testing"
)

func TestOnlyFinishedSegmentsAreTrimmed(t *testing.T) {
	r := testRecorder(t, 1)
	add(r.NewQueue("web", false), "a")
	name := r.log.file.Name()
	size := func() int64 {
		info, err := os.Stat(name)
		must(t, err)
		return info.Size()
	}
	if err := TrimSegment(name); !errors.Is(err, ErrSegmentInUse) || size() != r.log.allocated {
		t.Errorf("a segment in use: %v, %d bytes", err, size())
	}
	noLocks := func(*segmentFile) error { return syscall.ENOLCK }
	if err := trimSegment(name, noLocks); err == nil || size() != r.log.allocated {
		t.Errorf("without file locks: %v, %d bytes", err, size())
	}
	r.log.file.unmap()
	must(t, r.log.file.Close())
	if err := TrimSegment(name); err != nil || size() != r.log.size {
		t.Errorf("a finished segment: %v, %d bytes, want %d", err, size(), r.log.size)
	}
}

func TestRecordingContinuesInADeletedDirectory(t *testing.T) {
	r := testRecorder(t, 1)
	add(r.NewQueue("web", false), "a")
	must(t, os.RemoveAll(r.log.dir))
	r.rotate()
	if rec, _ := load(t, r); !slices.Equal(replayedQueue(rec), []string{"a"}) {
		t.Errorf("replayed queue %q", replayedQueue(rec))
	}
}
