package record

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/server/gate"
)

// churn is a source that creates and deletes a pod with a new name every second, and stores nothing.
type churn struct{ gate.Source }

func (churn) List(context.Context, gate.Request) (*gate.Body, error) {
	return gate.NewBody([]byte(`{"metadata":{"resourceVersion":"1"},"items":[]}`), time.Now()), nil
}

func (churn) Watch(_ context.Context, req gate.Request) (gate.Stream, error) {
	return &churnStream{trace.Number(req.Query.ResourceVersion)}, nil
}

type churnStream struct{ rv int64 }

func (s *churnStream) Next(ctx context.Context, _ time.Duration) (gate.Event, error) {
	select {
	case <-ctx.Done():
		return gate.Event{}, ctx.Err()
	case <-time.After(time.Second / 2):
	}
	s.rv++
	return gate.Event{Line: fmt.Appendf(nil, `{"type":%q,"object":{"metadata":{"name":"job-%d","resourceVersion":"%d"},"data":%q}}`,
		[]string{"ADDED", "DELETED"}[s.rv%2], s.rv/2, s.rv, strings.Repeat("x", 2000))}, nil
}

func (*churnStream) Close() {}

func TestMemoryDoesNotGrowWithTheRecording(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	synctest.Test(t, func(t *testing.T) {
		dir, r, done := t.TempDir(), newRecorder(churn{}, pods), make(chan error)
		r.limit = 200_000
		go func() { done <- recordFor(t, r, time.Hour, must(openOutput(filepath.Join(dir, "x.jsonl"), nil, nil))) }()
		heapAfter := func(d time.Duration) uint64 {
			time.Sleep(d)
			synctest.Wait()
			var m runtime.MemStats
			runtime.GC()
			runtime.GC() // empties the sync.Pools
			runtime.ReadMemStats(&m)
			return m.HeapAlloc
		}
		early, late := heapAfter(5*time.Minute), heapAfter(54*time.Minute)
		must(0, <-done)
		files := len(must(filepath.Glob(filepath.Join(dir, "*"))))
		t.Logf("the live heap went from %d to %d bytes over %d files", early, late, files)
		if files < 100 || late > early+1<<20 {
			t.Error("want at least 100 files and less than 1 MiB of growth")
		}
	})
}
