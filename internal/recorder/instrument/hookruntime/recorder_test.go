package hookruntime

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/pprof"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"
	"k8s.io/apimachinery/pkg/types"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func testRecorder(t testing.TB, megabytes int64) *recorder {
	r := newRecorder(t.TempDir(), megabytes<<20, &strings.Builder{})
	t.Cleanup(r.log.next)
	return r
}

// load reads the files as they are, like those of a killed process.
func load(t *testing.T, r *recorder) (rec *trace.Recorder, text string) {
	t.Helper()
	names, err := filepath.Glob(r.log.dir + "/*")
	must(t, err)
	d := trace.NewDecoder()
	for _, name := range names {
		data, err := os.ReadFile(name)
		must(t, err)
		_, err = d.Write(data)
		must(t, errors.Join(err, d.EndSegment()))
		text += string(data)
	}
	must(t, d.Close())
	return d.File().Recorder, text
}

func events(rec *trace.Recorder, op trace.Op) []trace.Event {
	return slices.DeleteFunc(slices.Collect(rec.Range(1, rec.Len())), func(e trace.Event) bool { return e.Op != op || e.Flag&trace.Restated != 0 })
}

func add(q hook.QueueHooks, item any) { q.Add(item, false, false, false) }

func reconcile(q hook.QueueHooks, item any, work func()) {
	add(q, item)
	q.Get(item)
	q.Begin(item)
	work()
	q.Done(item, false)
}

func replayedQueue(rec *trace.Recorder) (keys []string) {
	s := state.NewSystem(rec).At(1, rec.Len())
	for _, id := range s.Queue {
		keys = append(keys, s.Text(id))
	}
	return keys
}

func TestNothingIsWrittenWithoutEvents(t *testing.T) {
	t.Setenv(EnvRecord, "")
	if StartRecording() != nil {
		t.Error("recording is on by default")
	}
	r := testRecorder(t, 1)
	r.NewQueue("unused", false).ShutDown(false)
	r.NewInformer(nil).NewListener(nil)
	r.heartbeat()
	if _, err := os.Stat(r.log.dir); err == nil {
		t.Error("the directory was created")
	}
}

func TestDiskBudget(t *testing.T) {
	r := testRecorder(t, 1)
	q := r.NewQueue("web", false)
	for i := range 20_000 {
		if i == 5000 {
			add(q, "added in a deleted segment")
		}
		reconcile(q, fmt.Sprint(i), func() {})
	}
	rec, text := load(t, r)
	if len(text) > 1<<20 || len(events(rec, trace.Gap)) != 1 || rec.Text(rec.Event(1).Key) != "0" {
		t.Errorf("%d bytes with %d gaps, starting at %s", len(text), len(events(rec, trace.Gap)), rec.Line(rec.Event(1)))
	}
	if got := replayedQueue(rec); !slices.Equal(got, []string{"added in a deleted segment"}) {
		t.Errorf("replayed queue %q", got)
	}
	if n := len(q.(*queueMirror).entries); n != 1 || len(r.scopes) != 0 {
		t.Errorf("%d entries and %d scopes remain", n, len(r.scopes))
	}
}

func TestRecordingResumesAfterAWriteError(t *testing.T) {
	for name, sabotage := range map[string]func(*segmentFile) error{
		"cannot grow": func(f *segmentFile) error { return f.Close() },
		"truncated":   func(f *segmentFile) error { return errors.Join(f.Truncate(0), f.Close()) },
	} {
		t.Run(name, func(t *testing.T) {
			r := testRecorder(t, 64)
			q := r.NewQueue("web", false)
			add(q, "before")
			must(t, sabotage(r.log.file))
			for r.log.err == nil {
				reconcile(q, "busy", func() {})
			}
			add(q, "during")
			r.resume()
			add(q, "after")
			rec, _ := load(t, r)
			if got := replayedQueue(rec); !slices.Equal(got, []string{"before", "during", "after"}) {
				t.Errorf("replayed queue %q", got)
			}
			if strings.Count(fmt.Sprint(r.stderr), "missing events") != 1 || name == "cannot grow" && len(events(rec, trace.Gap)) == 0 {
				t.Errorf("stderr %q, %d gaps", r.stderr, len(events(rec, trace.Gap)))
			}
		})
	}
}

func TestPanicInAHookEndsOnlyTheRecording(t *testing.T) {
	r := testRecorder(t, 1)
	q := r.NewQueue("web", false)
	add(q, "a")
	q.Delay(nil, "a", time.Time{}, time.Time{})
	r.resume()
	add(q, "b")
	rec, _ := load(t, r)
	if last := rec.Event(rec.Len()); last.Op != trace.Gap || !strings.Contains(rec.Text(last.Val), "internal error") {
		t.Errorf("the last event is %s", rec.Line(last))
	}
}

func TestRestartWithTheSamePID(t *testing.T) {
	first := testRecorder(t, 1)
	second := newRecorder(filepath.Dir(first.log.dir), 1<<20, io.Discard)
	defer second.log.next()
	for i, r := range []*recorder{first, second} {
		add(r.NewQueue("web", false), i)
		if rec, _ := load(t, r); !slices.Equal(replayedQueue(rec), []string{fmt.Sprint(i)}) {
			t.Errorf("process %d has %q", i, replayedQueue(rec))
		}
	}
}

func TestManyQueues(t *testing.T) {
	r := testRecorder(t, 64)
	r.parts = maxParts - 1000
	for i := range 1010 {
		reconcile(r.NewQueue(fmt.Sprint(i), false), "a", func() {})
	}
	rec, _ := load(t, r)
	if got, notices := len(events(rec, trace.QueueDone)), len(events(rec, trace.Annotation)); got != 1000 || notices != 1 {
		t.Errorf("%d reconciles and %d notices", got, notices)
	}
}

func TestKeysStayDistinctAndShort(t *testing.T) {
	type request struct{ types.NamespacedName }
	type pair struct{ a, b string }
	huge := strings.Repeat("é", 1<<20)
	items := []any{request{types.NamespacedName{Namespace: "shop", Name: "web"}}, request{types.NamespacedName{Name: "shop/web"}}, request{}, "shop/web",
		huge + "1", huge + "2", "\xff", "\xfe", "\x00\n\"<b>", nil, 1, "1", 1.5, true, [2]uint{1, 2}, pair{"a b", ""}, pair{"a", "b"}, &pair{"private", ""}, &pair{"private", ""}}
	r := testRecorder(t, 1)
	q := r.NewQueue("web", false)
	for _, item := range items {
		add(q, item)
	}
	rec, text := load(t, r)
	keys := replayedQueue(rec)
	if keys[0] != "shop/web" || len(slices.Compact(slices.Sorted(slices.Values(keys)))) != len(items) || strings.Contains(text, "private") {
		t.Errorf("keys %q", keys)
	}
}

func TestCallsAreAttributedToTheirReconcile(t *testing.T) {
	r := testRecorder(t, 1)
	q := r.NewQueue("web", false)
	older, done := make(chan func()), make(chan bool)
	go func() { (<-older)(); done <- true }()
	pprof.Do(t.Context(), pprof.Labels("own", "label"), func(ctx context.Context) {
		own := goroutineLabels()
		reconcile(q, "no: first", func() {
			ctx, end := r.Reconcile(ctx, "id", 1)
			go func() { add(q, "yes: child"); done <- true }()
			<-done
			older <- func() {
				leave := r.Adopt(ctx)
				add(q, "yes: context")
				leave()
				add(q, "no: older goroutine")
			}
			<-done
			pprof.Do(ctx, pprof.Labels("inner", "label"), func(context.Context) {})
			end(hook.ReconcileResult{Err: (*os.PathError)(nil)})
			add(q, "yes: requeue")
		})
		if add(q, "no: after Done"); goroutineLabels() != own {
			t.Error("the program's labels were not restored")
		}
	})
	rec, _ := load(t, r)
	get := events(rec, trace.QueueGet)[0]
	for _, e := range events(rec, trace.Enqueue) {
		if (rec.CauseOf(e.Seq) == get.Seq) != strings.HasPrefix(rec.Text(e.Key), "yes") || !strings.HasSuffix(rec.Frames(rec.SiteOf(e.Seq))[0].Func, ".add") {
			t.Errorf("%s has cause %d at %v", rec.Line(e), rec.CauseOf(e.Seq), rec.Frames(rec.SiteOf(e.Seq)))
		}
	}
}

func TestSlowReconcileIsSampled(t *testing.T) {
	r, now := testRecorder(t, 1), int64(0)
	r.clock = func() int64 { return now }
	reconcile(r.NewQueue("web", false), "a", func() {
		for ; now < 3*firstSample; now += int64(time.Second) {
			r.heartbeat()
			r.sampleStacks()
		}
	})
	rec, _ := load(t, r)
	stacks := events(rec, trace.Stack)
	if len(stacks) != 2 || len(events(rec, trace.Heartbeat)) != 15 || !strings.Contains(fmt.Sprint(rec.Frames(rec.SiteOf(stacks[0].Seq))), t.Name()) {
		t.Error(rec.WriteText())
	}
}

func TestLimiterThatCallsItsQueue(t *testing.T) {
	r, now := testRecorder(t, 1), int64(0)
	r.clock = func() int64 { now += maxLimiterWait / 4; return now }
	q := r.NewQueue("web", false)
	hook.ReportDelay(q, nil, "a", func(string) int { return 1 }, func(string) time.Duration {
		defer q.LockLimiter()()
		q.Forget("b")
		return time.Second
	})
	if rec, _ := load(t, r); len(events(rec, trace.LimitWhen)) != 1 || len(events(rec, trace.LimitForget)) != 1 {
		t.Error(rec.WriteText())
	}
}

func BenchmarkReconcile(b *testing.B) {
	q := testRecorder(b, DefaultMaxMB).NewQueue("web", false)
	for b.Loop() {
		reconcile(q, "shop/web", func() { q.Forget("shop/web") })
	}
}

func TestReusedQueueEntriesKeepTheirKeys(t *testing.T) {
	r := testRecorder(t, 16)
	q, first, second := r.NewQueue("web", false), new(int), new(int)
	var want, got []string
	for n, item := range []any{first, first, second, first, second, second} {
		if n == 5 {
			r.lock().rotate()
			r.unlock()
		}
		reconcile(q, item, func() {})
		want = append(want, fmt.Sprintf("*int@%x", item))
	}
	rec, _ := load(t, r)
	for _, e := range events(rec, trace.QueueDone) {
		got = append(got, rec.Text(e.Key))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got the keys %q, want %q", got, want)
	}
}

func TestRecordingLeavesNoGoroutine(t *testing.T) {
	defer goleak.VerifyNone(t, goleak.IgnoreCurrent())
	t.Setenv(EnvRecord, t.TempDir())
	if StartRecording() == nil {
		t.Error("recording did not start")
	}
}
