package hookruntime

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

// markedFile returns a file with one function, whose blocks are on the lines 0, 1, 2 and so on.
func markedFile(t testing.TB, blocks int) *sourceFile {
	markedPackages = []string{"", "a.io/odd"}
	t.Cleanup(func() { markedPackages = nil })
	var list []string
	for n := range blocks {
		list = append(list, fmt.Sprintf(`{"f":%d}`, n))
	}
	return &sourceFile{name: "a.go", table: "0\tsync\t1\t{\"blocks\":[" + strings.Join(list, ",") + "]}\n"}
}

func (f *sourceFile) run(blocks ...uint32) {
	for _, n := range blocks {
		markBlock(f, n)
	}
}

func recordedPaths(rec *trace.Recorder) (paths []string) {
	for _, e := range events(rec, trace.QueueDone) {
		var lines []int
		for _, b := range codepath.Of(rec, e.Seq).Blocks {
			lines = append(lines, b.First)
		}
		paths = append(paths, fmt.Sprint(lines))
	}
	return paths
}

func TestPaths(t *testing.T) {
	r, f := testRecorder(t, 1), markedFile(t, 9)
	q := r.NewQueue("web", false)
	f.run(8)
	var children sync.WaitGroup
	late := make(chan bool)
	reconcile(q, "loop", func() { f.run(0, 3, 1, 3, 1, 2) })
	reconcile(q, "goroutines", func() {
		f.run(0)
		children.Go(func() { f.run(4) })
		children.Wait()
		children.Go(func() { <-late; f.run(5) })
	})
	reconcile(q, "same path", func() {
		f.run(0, 3, 1, 2)
		close(late)
		children.Wait()
	})
	reconcile(q, "controller-runtime", func() {
		f.run(6)
		_, end := r.Reconcile(context.Background(), "id", 1)
		f.run(0)
		end(hook.ReconcileResult{})
		f.run(7)
	})
	rec, text := load(t, r)
	if got := recordedPaths(rec); !slices.Equal(got, []string{"[0 3 1 2]", "[0 4]", "[0 3 1 2]", "[0]"}) {
		t.Errorf("paths %q", got)
	}
	if state, skipped := codepath.Lines(rec); strings.Count(text, `"ran"`) != 3 || state != codepath.On || !slices.Equal(skipped, []string{"a.io/odd"}) {
		t.Errorf("lines %v without %q in\n%s", state, skipped, text)
	}
}

func TestPathsOfConcurrentWorkersInSeveralSegments(t *testing.T) {
	const workers, rounds = 8, 400
	r, f := testRecorder(t, 1), markedFile(t, workers+1)
	q := r.NewQueue("web", false)
	var wg sync.WaitGroup
	for n := range uint32(workers) {
		wg.Go(func() {
			for range rounds {
				reconcile(q, n, func() {
					f.run(workers, n)
					wg.Go(func() { f.run(n) }) // it races with the end of the reconcile
				})
			}
		})
	}
	wg.Wait()
	rec, text := load(t, r)
	paths := recordedPaths(rec)
	for i, e := range events(rec, trace.QueueDone) {
		if want := fmt.Sprintf("[%d %s]", workers, rec.Text(e.Key)); paths[i] != want {
			t.Fatalf("got %s, want %s", paths[i], want)
		}
	}
	if len(paths) != workers*rounds || strings.Count(text, `"format"`) < 2 {
		t.Errorf("%d paths in %d bytes", len(paths), len(text))
	}
}

func TestLongPathIsTruncated(t *testing.T) {
	r, f := testRecorder(t, 8), markedFile(t, 3*maxPathBlocks)
	reconcile(r.NewQueue("web", false), "a", func() {
		for n := range uint32(3 * maxPathBlocks) {
			f.run(n)
		}
	})
	rec, _ := load(t, r)
	if p := codepath.Of(rec, rec.Len()); len(p.Blocks) != maxPathBlocks || !p.Truncated {
		t.Errorf("%d blocks, truncated %v", len(p.Blocks), p.Truncated)
	}
}

func TestMarkerDoesNotAllocate(t *testing.T) {
	r, f := testRecorder(t, 1), markedFile(t, 200)
	reconcile(r.NewQueue("web", false), "a", func() {
		var n uint32
		if allocations := testing.AllocsPerRun(100, func() { n++; markBlock(f, n) }); allocations != 0 {
			t.Errorf("%v allocations", allocations)
		}
	})
}

// BenchmarkPath compares a reconcile without markers with one that runs 200 blocks five times each.
func BenchmarkPath(b *testing.B) {
	for _, markers := range []uint32{0, 1000} {
		b.Run(fmt.Sprint("markers=", markers), func(b *testing.B) {
			q, f := testRecorder(b, 16).NewQueue("web", false), markedFile(b, 200)
			for b.Loop() {
				reconcile(q, "a", func() {
					for n := range markers {
						markBlock(f, n%200)
					}
				})
			}
		})
	}
}
