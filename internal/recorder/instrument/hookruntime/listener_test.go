package hookruntime

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

func TestGoroutineOfAnEarlierHandlerCallHasNoCause(t *testing.T) {
	r := testRecorder(t, 1)
	i, q := r.NewInformer(nil), r.NewQueue("web", false)
	l := i.NewListener(nil)
	defer i.Run(nil)()
	start, done := make(chan bool), make(chan bool)
	for _, handler := range []func(){
		func() { go func() { <-start; add(q, "late"); close(done) }() },
		func() { close(start); <-done; add(q, "own") },
	} {
		l.Notify(nil, testPod(), false)
		l.Begin()
		handler()
		l.End(false)
	}
	rec, _ := load(t, r)
	if adds := events(rec, trace.Enqueue); rec.CauseOf(adds[0].Seq) != 0 || rec.CauseOf(adds[1].Seq) != events(rec, trace.NoteTake)[1].Seq {
		t.Error(rec.WriteText())
	}
}

func TestHandlerStackWinsOverItsGoroutines(t *testing.T) {
	const header = "1 @ 0x1\n# labels: {\"informerscope\":\"7\"}\n"
	const handler = header + "#\t0x1\tk8s.io/client-go/tools/cache.hookCall+0x1\tglue.go:1\n\n"
	const child = header + "#\t0x1\tmain.a+0x1\ta.go:1\n#\t0x1\tmain.b+0x1\tb.go:1\n\n"
	if got := stacksByScope(child + handler + child)["7"]; len(got) != 1 || got[0].File != "glue.go" {
		t.Errorf("got %v", got)
	}
}

func TestNotificationQueueKeepsOrderAndReleasesMemory(t *testing.T) {
	var q notificationQueue
	var pushed, taken int64
	for _, backlog := range []int{0, 1, 5000, 3, 0} {
		for range 6000 {
			q.items = append(q.items, notification{seq: pushed})
			for pushed++; len(q.all()) > backlog; taken++ {
				if got := q.take().seq; got != taken {
					t.Fatalf("got %d, want %d", got, taken)
				}
			}
		}
		if cap(q.items) > 2*maxIdleNotifications+4*backlog {
			t.Errorf("capacity %d for a backlog of %d", cap(q.items), backlog)
		}
	}
}
