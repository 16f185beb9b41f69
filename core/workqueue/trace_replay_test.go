package workqueue

import (
	"bytes"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

func tracedQueue(t *testing.T, name string, events int) (TypedRateLimitingInterface[string], *Trace) {
	seen := NewTrace(events)
	q := NewTypedRateLimitingQueueWithConfig(DefaultTypedItemBasedRateLimiter[string](), TypedRateLimitingQueueConfig[string]{Name: name, Trace: seen})
	t.Cleanup(q.ShutDown)
	return q, seen
}

// replaySaved writes rec to a file, checks its invariants and replays it.
func replaySaved(t *testing.T, rec *trace.Recorder) *state.System {
	t.Helper()
	var file bytes.Buffer
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	back, err := trace.ReadJSON(&file)
	if err != nil {
		t.Fatal(err)
	}
	if violations := trace.NewChecker(back).Follow(); len(violations) > 0 {
		t.Errorf("violations %v in:\n%s", violations, back.WriteText())
	}
	return state.NewSystem(back)
}

func TestQueuesInOneRecorderReplayApart(t *testing.T) {
	for _, names := range [][2]string{{"a", "b"}, {"", ""}, {"same", "same"}} {
		synctest.Test(t, func(t *testing.T) {
			a, seenA := tracedQueue(t, names[0], 16)
			b, seenB := tracedQueue(t, names[1], 16)
			a.Add("x")
			a.Get()
			b.Add("x")
			b.Get()
			b.AddRateLimited("x")
			b.Done("x")
			rec := trace.New(0)
			seenA.Drain(rec)
			seenB.Drain(rec)
			system := replaySaved(t, rec)
			for i, want := range []string{"p={x}  heap=[]  rq={}", "p={}  heap=[x@1ms]  rq={x:1}"} {
				c := trace.ComponentID(i + 1)
				if got := system.At(c, rec.Len()).Line("p", "heap", "rq"); got != want {
					t.Errorf("%q: queue %d is %s, want %s", names, c, got, want)
				}
				if m := system.Metrics(c, rec.Len()); m.Adds != 1 || m.Work.Count != int64(i) {
					t.Errorf("%q: queue %d has %d adds and %d reconciles", names, c, m.Adds, m.Work.Count)
				}
			}
		})
	}
}

func TestTraceRecordsDurations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q, seen := tracedQueue(t, "web", 16)
		q.Add("x")
		time.Sleep(30 * time.Millisecond)
		q.Get()
		time.Sleep(200 * time.Millisecond)
		q.Done("x")
		rec := trace.New(0)
		seen.Drain(rec)
		if m := replaySaved(t, rec).Metrics(0, rec.Len()); m.Latency.Sum != 30e6 || m.Work.Sum != 200e6 || rec.FormatVersion() != 1 {
			t.Errorf("waited %d ns and worked %d ns in format %d", m.Latency.Sum, m.Work.Sum, rec.FormatVersion())
		}
	})
}

func TestTracesShareOneClock(t *testing.T) {
	const first, second, third = "0s a.add key=x was=none now=queued+dirty", "50ms b-heap.add key=x due=1.05s order=1", "54ms a.get key=x was=queued+dirty now=processing"
	for _, c := range []struct {
		drain func(rec *trace.Recorder, a, b *Trace)
		want  []string
	}{
		{func(rec *trace.Recorder, a, b *Trace) { a.Drain(rec); b.Drain(rec) }, []string{first, third, second}},
		{func(rec *trace.Recorder, a, b *Trace) { b.Drain(rec); a.Drain(rec) }, []string{second, first, third}},
		{func(rec *trace.Recorder, a, b *Trace) { DrainAll(rec, b, NewTrace(2), a) }, []string{first, second, third}},
	} {
		synctest.Test(t, func(t *testing.T) {
			a, seenA := tracedQueue(t, "a", 16)
			a.Add("x")
			time.Sleep(50 * time.Millisecond)
			b, seenB := tracedQueue(t, "b", 16)
			b.AddAfter("x", time.Second)
			time.Sleep(4 * time.Millisecond)
			a.Get()
			rec := trace.New(0)
			c.drain(rec, seenA, seenB)
			rec = replaySaved(t, rec).Recorder()
			var got []string
			for e := range rec.Range(1, rec.Len()) {
				got = append(got, rec.Line(e))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestLostEventsLeaveAGap(t *testing.T) {
	q, seen := tracedQueue(t, "web", 2)
	q.Add("x")
	q.Add("y")
	q.Get()
	rec := trace.New(0)
	seen.Drain(rec)
	system := replaySaved(t, rec)
	if e := system.Recorder().Event(1); e.Op != trace.Gap || e.A != 1 || system.Complete(0, rec.Len()) {
		t.Errorf("the file does not report one lost event:\n%s", system.Recorder().WriteText())
	}
	if got, want := system.At(0, rec.Len()).Line("q", "p"), "q=[y]  p={x}"; got != want {
		t.Errorf("replayed %s, want %s", got, want)
	}
}
