package hookruntime

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/cache"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

func podVersion(rv int) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "web", UID: "u", ResourceVersion: fmt.Sprint(rv)}}
}

// Whenever a notification is recorded, the analysis must see the same call, change and result.
func TestPostponedNotificationsLoseNothing(t *testing.T) {
	const seed = 1
	random, r := rand.New(rand.NewPCG(seed, 0)), testRecorder(t, 64)
	now := time.Duration(0)
	r.clock = func() int64 { return int64(now) }
	i, q := r.NewInformer(&corev1.Pod{}), r.NewQueue("web", false)
	l := i.NewListener(nil)
	defer i.Run(nil)()
	var pending, want []string
	var cached *corev1.Pod
	rarely := func() bool { return random.IntN(150) == 0 }
	produce := func(rv int) {
		switch pod := podVersion(rv); {
		case cached == nil:
			deliverTo(i, pod, func() { l.Notify(nil, pod, false) })
			pending, cached = append(pending, fmt.Sprint("added ", rv, " false")), pod
		case random.IntN(10) == 0:
			tombstone := cache.DeletedFinalStateUnknown{Key: "web", Obj: cached}
			i.Push("Deleted", tombstone, false)
			i.Pop(1)
			i.Delete("web")
			l.Notify(tombstone, nil, false)
			i.Processed(0)
			pending, cached = append(pending, "deleted 0 true"), nil
		default:
			deliverTo(i, pod, func() { l.Notify(cached, pod, false) })
			pending, cached = append(pending, fmt.Sprint("updated ", rv, " false")), pod
		}
	}
	rv := 0
	interrupt := func() {
		switch {
		case rarely():
			r.heartbeat()
		case rarely():
			now += time.Second
		case rarely() && rv%8 == 0, rv%1000 == 999:
			r.rotate()
		}
		if rv < 5000 && random.IntN(5) < 2 {
			rv++
			produce(rv)
		}
	}
	for rv < 5000 || len(pending) > 0 {
		if interrupt(); len(pending) == 0 {
			continue
		}
		l.Begin()
		interrupt()
		i.ReadKey("web")
		enqueued, filter := 0, ""
		if rarely() {
			add(q, fmt.Sprint(len(want)))
			enqueued = 1
		} else if rarely() {
			r.Predicate(random, false, false)
			filter = "rand.Rand"
		}
		l.End(false)
		want, pending = append(want, fmt.Sprint(pending[0], " ", enqueued, filter)), pending[1:]
	}
	rec, text := load(t, r)
	a := analysis.Of(rec)
	var got []string
	for _, call := range a.Calls[1:] {
		c := &a.Changes[call.Change]
		if call.End == 0 || c.Type != call.Type {
			t.Fatalf("seed %d: call %+v has the change %+v", seed, call, c)
		}
		got = append(got, fmt.Sprint(call.Type, " ", c.RV, " ", c.Relist, " ", call.Enqueued, rec.Text(call.FilteredBy)))
	}
	if !slices.Equal(got, want) || a.Inconsistent() != 0 || len(a.Gaps) != 0 {
		t.Errorf("seed %d: the %d recorded calls differ from the %d real ones", seed, len(got), len(want))
	}
	if rows := strings.Count(text, fmt.Sprintf("\n[%d,", opIdleCall)); rows < len(want)/3 || len(events(rec, trace.NotePush)) != len(want) {
		t.Errorf("seed %d: %d of %d calls are one row", seed, rows, len(want))
	}
	system := state.NewSystem(rec)
	for _, e := range events(rec, trace.NoteTake)[:1000] {
		if h := system.At(rec.ComponentOf(e.Part), e.Seq).Listeners[0]; h.Hand.RV != rec.Event(rec.CauseOf(e.Seq)).A {
			t.Fatalf("seed %d: the replayed handler has %+v at %s", seed, h.Hand, rec.Line(e))
		}
	}
}

func deliverTo(i hook.InformerHooks, pod *corev1.Pod, notify func()) {
	i.Push("Updated", pod, false)
	i.Pop(1)
	i.Put("web", pod)
	notify()
	i.Processed(0)
}

func TestBlockedIdleHandlerIsRecorded(t *testing.T) {
	r, pod := testRecorder(t, 1), podVersion(1)
	r.clock = func() int64 { return 0 }
	i := r.NewInformer(&corev1.Pod{})
	l := i.NewListener(nil)
	defer i.Run(nil)()
	deliver(i, "Added", "web", pod)
	for range 2 * minIdleCalls {
		l.Notify(pod, pod, false)
		l.Begin()
		l.End(false)
	}
	l.Notify(pod, pod, false)
	l.Begin()
	defer l.End(false)
	l.Notify(pod, pod, false)
	r.heartbeat()
	rec, _ := load(t, r)
	if got := fmt.Sprint(len(events(rec, trace.NotePush)), len(events(rec, trace.NoteTake)), len(events(rec, trace.NoteDone))); got != "34 33 32" {
		t.Errorf("pushes, begins and ends: %s", got)
	}
}

// BenchmarkIdleNotification is one notification for a handler that does nothing with it.
func BenchmarkIdleNotification(b *testing.B) {
	i, old, pod := testRecorder(b, DefaultMaxMB).NewInformer(&corev1.Pod{}), podVersion(1), podVersion(2)
	l := i.NewListener(nil)
	defer i.Run(nil)()
	deliver(i, "Added", "web", pod)
	for b.Loop() {
		l.Notify(old, pod, false)
		l.Begin()
		l.End(false)
	}
}
