package priority

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/scenarios"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// Some captions of client-go lessons say what the priority queue would do instead. This test replays
// each lesson's commands on the real priority queue, up to that caption, and checks the claim.
func TestCaptionsAboutThePriorityQueue(t *testing.T) {
	for _, c := range []struct{ lesson, caption, then, want string }{
		{"dirty-and-processing", "done", "", "q=[a b]  p={}"},
		{"one-hot-key", "hot", "", "q=[c a]  p={a b}"},
		{"warm-standby", "deleted", "", "q=[p1 p3 p2]"},
		{"lost-lease", "conflict", "W1 Get => shutdown", "q=[p2:-100]  p={}"},
		{"the-bypass", "bypass-seen", "", "q=[rs]  heap=[]"},
		{"done-without-get", "twice", "", "q=[a]"},
	} {
		t.Run(c.lesson, func(t *testing.T) {
			text := commandsBefore(t, c.lesson, c.caption) + c.then + "\n----\n" + c.want + "\n"
			l, err := scenarios.Parse(c.lesson+".iq", "queue: priority\n"+text)
			if err != nil {
				t.Fatal(err)
			}
			checkOnControllerRuntime(t, l, l.Engines[len(l.Engines)-1])
		})
	}
}

// commandsBefore returns the source of a lesson up to a caption, without its assertion blocks.
func commandsBefore(t *testing.T, lesson, caption string) string {
	t.Helper()
	var out strings.Builder
	asserting := false
	for line := range strings.Lines(textOf(t, scenarios.Find(lesson))) {
		if id, _, _ := strings.Cut(line, " "); strings.TrimSuffix(id, "!") == "@"+caption {
			return out.String()
		}
		asserting = line == "----\n" || asserting && line != "\n"
		if !asserting {
			out.WriteString(line)
		}
	}
	t.Fatalf("%s has no caption %q", lesson, caption)
	return ""
}

// reconcileTimes runs a real controller for 25 s of fake time and returns when it reconciled. Events
// delivers watch events, and result returns the outcome of the nth reconcile, counted from 1.
func reconcileTimes(t *testing.T, usePriorityQueue *bool, events func(send func(name string)), result func(n int) (reconcile.Result, error)) (times []time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		c, err := controller.NewUnmanaged("captions", controller.Options{
			SkipNameValidation: new(true),
			UsePriorityQueue:   usePriorityQueue,
			Reconciler: reconcile.Func(func(context.Context, reconcile.Request) (reconcile.Result, error) {
				times = append(times, time.Since(start))
				return result(len(times))
			}),
		})
		if err != nil {
			t.Fatal(err)
		}
		err = c.Watch(source.Func(func(ctx context.Context, q workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
			go events(func(name string) {
				pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}}
				(&handler.EnqueueRequestForObject{}).Generic(ctx, event.GenericEvent{Object: pod}, q)
			})
			return nil
		}))
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithTimeout(t.Context(), 25*time.Second)
		defer stop()
		if err := c.Start(ctx); err != nil {
			t.Fatal(err)
		}
	})
	return times
}

// The lesson requeue-after teaches that an event cancels RequeueAfter in a default controller.
func TestEventCancelsRequeueAfterByDefault(t *testing.T) {
	for _, c := range []struct {
		name             string
		usePriorityQueue *bool
		always           bool
		want             string
	}{
		{"default, returned once", nil, false, "[0s 3s]"},
		{"default, always returned", nil, true, "[0s 3s 13s 23s]"},
		{"client-go, returned once", new(false), false, "[0s 3s 10s]"},
		{"client-go, always returned", new(false), true, "[0s 3s 10s 20s]"},
	} {
		times := reconcileTimes(t, c.usePriorityQueue, func(send func(string)) {
			send("p1")
			time.Sleep(3 * time.Second)
			send("p1")
		}, func(n int) (reconcile.Result, error) {
			if n == 1 || c.always {
				return reconcile.Result{RequeueAfter: 10 * time.Second}, nil
			}
			return reconcile.Result{}, nil
		})
		if got := fmt.Sprint(times); got != c.want {
			t.Errorf("%s: reconciled at %s, want %s", c.name, got, c.want)
		}
	}
}

// The lessons backoff-ladder and everyone-waits teach that a default controller has no token bucket.
func TestDefaultRateLimiterHasNoBucket(t *testing.T) {
	const keys = 150
	for want, usePriorityQueue := range map[time.Duration]*bool{5 * time.Millisecond: nil, 5 * time.Second: new(false)} {
		times := reconcileTimes(t, usePriorityQueue, func(send func(string)) {
			for i := range keys {
				send(fmt.Sprint("k", i))
			}
		}, func(n int) (reconcile.Result, error) {
			if n <= keys {
				return reconcile.Result{}, errors.New("first attempt fails")
			}
			return reconcile.Result{}, nil
		})
		if len(times) != 2*keys {
			t.Fatalf("%d reconciles, want %d", len(times), 2*keys)
		}
		if got := times[len(times)-1]; got != want {
			t.Errorf("the last retry is at %s, want %s", got, want)
		}
	}
}
