package workqueue

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
)

func TestResumeReleasesAGetterForEachKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := NewTypedRateLimitingQueue(DefaultTypedControllerRateLimiter[string]())
		defer q.ShutDown()
		got := make(chan string, 3)
		for range cap(got) {
			go func() {
				key, _ := q.Get()
				got <- key
			}()
		}
		synctest.Wait() // the getters block before the pause
		q.(Pausable).Pause()
		q.Add("default/web")
		q.AddRateLimited("default/db")
		time.Sleep(time.Second)
		if len(got) != 0 || q.Len() != 2 {
			t.Fatalf("during the pause, %d keys were handed out and %d are queued, want 0 and 2", len(got), q.Len())
		}
		q.(Pausable).Resume()
		synctest.Wait()
		if len(got) != 2 || q.Len() != 0 {
			t.Errorf("after Resume, %d keys were handed out and %d are queued, want 2 and 0", len(got), q.Len())
		}
	})
}

func TestAPausedQueueKeepsItsKeysAtShutDown(t *testing.T) {
	q := NewTyped[string]()
	q.Add("default/web")
	q.Pause()
	q.ShutDownWithDrain()
	if key, shutdown := q.Get(); !shutdown || q.Len() != 1 {
		t.Errorf("Get = %q, %t with %d keys queued, want a shutdown and 1", key, shutdown, q.Len())
	}
	q.Resume()
	if key, shutdown := q.Get(); shutdown || key != "default/web" {
		t.Errorf("after Resume, Get = %q, %t, want default/web", key, shutdown)
	}
}

// withoutPause hides the methods that TypedInterface does not have.
type withoutPause struct{ TypedInterface[string] }

// countingPauses is a user's queue with its own Pause and Resume.
type countingPauses struct {
	withoutPause
	calls []string
}

func (q *countingPauses) Pause()  { q.calls = append(q.calls, "Pause") }
func (q *countingPauses) Resume() { q.calls = append(q.calls, "Resume") }

func TestAWrapperIsPausableIfItsQueueIs(t *testing.T) {
	wrappers := func(inner TypedInterface[string]) []any {
		delaying := NewTypedDelayingQueueWithConfig(TypedDelayingQueueConfig[string]{Queue: inner})
		config := TypedRateLimitingQueueConfig[string]{DelayingQueue: delaying}
		return []any{delaying, NewTypedRateLimitingQueueWithConfig(DefaultTypedItemBasedRateLimiter[string](), config)}
	}
	plain := withoutPause{NewTyped[string]()}
	for _, q := range wrappers(plain) {
		if _, ok := q.(Pausable); ok {
			t.Errorf("%T is Pausable, but the queue that it wraps is not", q)
		}
	}
	own := &countingPauses{withoutPause: plain}
	for _, q := range wrappers(own) {
		q.(Pausable).Pause()
		q.(Pausable).Resume()
	}
	if want := []string{"Pause", "Resume", "Pause", "Resume"}; !slices.Equal(own.calls, want) {
		t.Errorf("the wrapped queue received %v, want %v", own.calls, want)
	}
}

func TestTheLoggerOfARateLimitingQueueReachesItsDelayingQueue(t *testing.T) {
	logger := funcr.New(func(string, string) {}, funcr.Options{})
	q := NewTypedRateLimitingQueueWithConfig(DefaultTypedItemBasedRateLimiter[string](), TypedRateLimitingQueueConfig[string]{Logger: &logger})
	delaying := q.(*pausableRateLimiting[string]).TypedDelayingInterface.(*pausableDelaying[string])
	if delaying.logger != logger {
		t.Error("the delaying queue has another logger")
	}
}
