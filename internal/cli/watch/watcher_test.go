package watch

import (
	"bytes"
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"github.com/informerscope/informerscope/server/upstream"
)

// running is a watcher of everything on a fake server.
type running struct {
	*watcher
	t       *testing.T
	ctx     context.Context
	session *session
	printed bytes.Buffer
}

func newRunning(t *testing.T, f *fakeServer) *running {
	cluster, err := upstream.Load(upstream.Options{Kubeconfig: f.kubeconfig})
	if err != nil {
		t.Fatal(err)
	}
	r := &running{t: t, ctx: t.Context()}
	r.session = newSession(&r.printed, "test", "en")
	r.watcher = newWatcher(cluster, scope{}, r.session.add)
	r.rediscoverEvery = 20 * time.Millisecond
	t.Cleanup(r.running.Wait)
	return r
}

func (r *running) until(what string, condition func() bool) {
	r.t.Helper()
	for deadline := time.Now().Add(time.Minute); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			r.t.Fatalf("timed out waiting for %s; printed:\n%s", what, &r.printed)
		}
	}
}

// prints waits for a line that was not printed before the previous call.
func (r *running) prints(text string) {
	r.t.Helper()
	r.until(text, func() bool {
		r.session.tick()
		return strings.Contains(r.printed.String(), text)
	})
	r.printed.Reset()
}

func TestEachFaultIsReportedAndTheRestContinues(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	t.Parallel()
	f := newFakeServer(t)
	r := newRunning(t, f)
	if err := r.start(r.ctx, func(int, int) {}); err != nil {
		t.Fatal(err)
	}
	f.change(func() { f.crds = 1 })
	r.prints("Started to watch new resources: w0s.example.com.")
	f.change(func() { f.crds = 0 })
	r.prints("No longer served: w0s.example.com.")
	for _, refusal := range []int{http.StatusServiceUnavailable, http.StatusForbidden} { // down, and up without its RBAC rules
		f.change(func() { f.refusal = refusal })
		r.prints("The connection was lost")
		f.change(func() { f.refusal = 0 })
		r.prints("reachable again")
	}
	for version := 2; version < 100; version++ {
		f.modify("a", version)
	}
	r.prints("looper keeps changing data.syncedAt")
}

func TestEveryResourceWaitsForTheRateLimit(t *testing.T) {
	t.Parallel()
	f := newFakeServer(t)
	f.crds = 300
	r := newRunning(t, f)
	if r.limiter.Limit() != startRate || r.limiter.Burst() != startBurst {
		t.Errorf("the limit is %v after %d", r.limiter.Limit(), r.limiter.Burst())
	}
	r.limiter = rate.NewLimiter(rate.Every(time.Hour), startBurst)
	ctx, cancel := context.WithCancel(r.ctx)
	err := r.start(ctx, func(done, total int) {
		if done == startBurst-1 { // w0s can be waiting for its watch cache
			r.until("the last list", func() bool { return f.count("limit=1") >= startBurst })
			time.AfterFunc(100*time.Millisecond, cancel)
		}
	})
	if lists := f.count("limit=1"); err == nil || lists != startBurst {
		t.Errorf("%d lists before the limit allowed more than %d; error %v", lists, startBurst, err)
	}
}

func TestANamedResourceIsWatchedWhenItsGroupIsBack(t *testing.T) {
	t.Parallel()
	f := newFakeServer(t)
	f.change(func() { f.crds, f.faults = 2, map[string]http.HandlerFunc{"/apis/example.com/v1": statuses(503)} })
	r := newRunning(t, f)
	r.names = []string{"configmaps", "w1s.v1.example.com"}
	if err := r.start(r.ctx, func(int, int) {}); err != nil {
		t.Fatal(err)
	}
	r.prints("Cannot watch w1s.v1.example.com: the API group example.com/v1 is unavailable.")
	f.change(func() { f.faults = nil })
	r.prints("Started to watch new resources: w1s.example.com.")
	for _, notice := range r.session.feed.Summary(0).Notices {
		if notice.Needed {
			t.Errorf("--fail-on would still fail because of %+v", notice)
		}
	}
}
