package hookruntime

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

const allowed = "https://test:6443"

// provoked is a controller whose queue calls the hooks as client-go's does.
type provoked struct {
	*provoker
	t      *testing.T
	q      hook.QueueHooks
	reruns int
}

func provoke(t *testing.T, thorough bool, planned ...PlannedFault) *provoked {
	plan := FaultPlan{Faults: planned, Thorough: thorough, Server: allowed, Command: "make test", Tally: t.TempDir() + "/tally"}
	text, err := json.Marshal(plan)
	must(t, errors.Join(err, os.WriteFile(plan.Tally, nil, 0o600)))
	t.Setenv(EnvFaultPlan, string(text))
	r := testRecorder(t, 8)
	return &provoked{provoker: startProvoking(r).(*provoker), t: t, q: r.NewQueue("web", false)}
}

func (c *provoked) reconcile(key string, work func()) {
	reconcile(c.q, key, func() {
		c.Begin(func() { c.reruns++; c.q.Add(key, false, true, false) })
		work()
	})
}

// send returns "x" if a request fails, "h" if it starts a hold, and otherwise ".". Its call site is a.go at the
// lines, innermost first.
func (c *provoked) send(server, line string, lines ...int) string {
	m := c.r.Request(context.Background(), request(server, line, nil)).(*requestMirror)
	m.site = &callSite{}
	for _, n := range lines {
		m.site.Frames = append(m.site.Frames, stackFrame{"main.sync", "/src/a.go", n})
	}
	switch reruns := c.reruns; {
	case c.Send(m) != nil:
		return "x"
	case c.reruns > reruns:
		return "h"
	}
	return "."
}

// run reconciles a key n times. Each reconcile writes from the lines in turn, and returns at the first error.
func (c *provoked) run(key string, n int, lines ...int) (got string) {
	for range n {
		c.reconcile(key, func() {
			for _, line := range lines {
				if got += c.send(allowed, "PUT "+podPath, line); strings.HasSuffix(got, "x") {
					return
				}
			}
		})
		got += " "
	}
	return strings.TrimSpace(got)
}

func (c *provoked) log() faults.Log {
	defer c.r.lock().unlock()
	rec, _ := load(c.t, c.r)
	return faults.Read(rec)
}

var stale, failing = PlannedFault{Kind: FaultStale}, PlannedFault{Kind: FaultErrors}

func TestBudgets(t *testing.T) {
	for _, c := range []struct {
		name         string
		thorough     bool
		planned      []PlannedFault
		first, other string // the reconciles of two keys
	}{
		{"errors", false, []PlannedFault{failing}, "x .x .. .. .. .. .. ..", ".. .."},
		{"thorough errors", true, []PlannedFault{failing}, "x .x .. x .x .. x .x", "x .x"},
		{"stale", false, []PlannedFault{stale}, "h. .. h. .. h. .. .h ..", ".h .."},
		{"thorough stale", true, []PlannedFault{stale}, "h. .. h. .. h. .. h. ..", "h. .."},
		{"both", false, []PlannedFault{failing, stale}, "x h. .. h. .. h. .. .x", ".h .."},
		{"one site", false, []PlannedFault{{FaultErrors, "src/a.go:2"}}, ".x .. .x .. .x .. .. ..", ".x .."},
		{"part of a name", false, []PlannedFault{{FaultErrors, "rc/a.go:2"}}, ".. .. .. .. .. .. .. ..", ".. .."},
	} {
		p := provoke(t, c.thorough, c.planned...)
		if first, other := p.run("a", 8, 1, 2), p.run("b", 2, 1, 2); first != c.first || other != c.other {
			t.Errorf("%s: got %q and %q, want %q and %q", c.name, first, other, c.first, c.other)
		}
		p.q.ShutDown(false)
	}
}

func TestAKeyHasOneFaultAtATime(t *testing.T) {
	c, got := provoke(t, false, failing), ""
	write := func(line int) { got += c.send(allowed, "PUT "+podPath, line) }
	c.reconcile("a", func() { write(1); write(1); write(2) }) // it reports the error in a second write
	c.reconcile("a", func() { write(2) })                     // and does not retry
	c.reconcile("a", func() { write(2) })
	if skips := c.log().Skips; got != "x...x" || len(skips) != 2 || skips[1].Reason != faults.KeyBusy {
		t.Errorf("got %q and %+v", got, skips)
	}
}

func TestEachCallerOfAHelperHasABudget(t *testing.T) {
	c, got := provoke(t, false, failing), ""
	for i, line := range []string{"PUT " + podPath, "PUT " + podPath, "PUT " + podPath + "/status", "DELETE " + podPath, "PUT /api/v1/nodes/n"} {
		for _, caller := range []int{10, 20} {
			c.reconcile(fmt.Sprint(i, caller), func() { got += c.send(allowed, line, 1, caller) })
		}
	}
	if got != "xx..xxxxxx" {
		t.Errorf("got %q", got)
	}
}

func TestRequestsThatGetNoFault(t *testing.T) {
	c := provoke(t, true, failing, stale)
	got := c.send(allowed, "PUT "+podPath, 1) // a test's own
	c.reconcile("a", func() {
		for _, line := range []string{"GET " + podPath, "PUT " + podPath + "?dryRun=All", "POST /api/v1/namespaces/a/events", "POST /apis/events.k8s.io/v1/namespaces/a/events",
			"PUT /apis/coordination.k8s.io/v1/namespaces/a/leases/b", "POST /apis/authorization.k8s.io/v1/subjectaccessreviews", "POST /apis/authentication.k8s.io/v1/tokenreviews"} {
			got += c.send(allowed, line, 1)
		}
		got += c.send(allowed, "PUT /apis/example.com/v1/events/a", 1)
	})
	if got != "........x" {
		t.Errorf("got %q", got)
	}
}

func TestOnlyAllowedServersGetFaults(t *testing.T) {
	c := provoke(t, true, failing)
	c.Server("127.0.0.1:1001", true)
	c.Server("127.0.0.1:1002", true)
	c.Server("127.0.0.1:1002", false) // anything can listen there now
	c.Server("Cluster:443", true)
	for server, want := range map[string]string{
		allowed: "x", "https://TEST:6443/": "x", "https://127.0.0.1:1001/": "x", "https://cluster": "x",
		"https://127.0.0.1:1002": ".", "https://127.0.0.1:1003": ".", "https://localhost:1001": ".", "http://test:6443": ".",
		"https://test": ".", "https://test:64430": ".", allowed + "/k8s/clusters/production": ".",
	} {
		c.reconcile(server, func() {
			if got := c.send(server, "PUT "+podPath, 1); got != want {
				t.Errorf("%s: got %q, want %q", server, got, want)
			}
		})
	}
	if skips := c.log().Skips; len(skips) != 1 || skips[0].Reason != faults.ServerNotAllowed || skips[0].Server == "" {
		t.Errorf("recorded %+v", skips)
	}
}

func TestNoFaultsWithoutAPlanOrARecording(t *testing.T) {
	t.Setenv(EnvFaultPlan, "")
	withoutPlan := startProvoking(testRecorder(t, 1))
	t.Setenv(EnvFaultPlan, "{}")
	if withoutPlan != nil || startProvoking(nil) != nil {
		t.Error("faults are on")
	}
}

// A stream is an informer's watch in a synctest bubble.
type stream struct {
	in, out chan string
	stop    func()
}

// watch returns nil if the watch is left alone.
func (c *provoked) watch(server, path string) *stream {
	defer c.r.within(&workScope{informer: &informerMirror{}})()
	s, q := &stream{in: make(chan string, 10), out: make(chan string, 10)}, request(server, "GET "+path, nil)
	next, stop := c.Watch(q.URL, q.BasePath, func() hook.StreamEvent {
		if event, open := <-s.in; open {
			return hook.StreamEvent{Type: event}
		}
		return hook.StreamEvent{Err: io.ErrUnexpectedEOF}
	})
	if next == nil {
		return nil
	}
	go func() {
		e := next()
		for ; e.Err == nil; e = next() {
			s.out <- e.Type
		}
		s.out <- e.Err.Error()
	}()
	s.stop = stop
	return s
}

// pass sends events, and returns those that the informer has received since the last call.
func (s *stream) pass(events ...string) string {
	for _, e := range events {
		s.in <- e
	}
	synctest.Wait()
	var got []string
	for len(s.out) > 0 {
		got = append(got, <-s.out)
	}
	return strings.Join(got, " ")
}

func TestAHoldAlwaysEnds(t *testing.T) {
	const all = "ADDED BOOKMARK ERROR unexpected EOF"
	for name, test := range map[string]struct {
		end    func(*provoked, *stream)
		want   string
		ending faults.Ending
	}{
		"rerun":    {func(c *provoked, _ *stream) { c.run("a", 1) }, all, faults.AfterRerun},
		"limit":    {func(*provoked, *stream) { time.Sleep(maxHold) }, all, faults.AtTimeLimit},
		"shutdown": {func(c *provoked, _ *stream) { c.q.ShutDown(false) }, all, faults.AtShutdown},
		"close":    {func(_ *provoked, s *stream) { s.stop(); s.stop() }, "EOF", faults.StillHeld},
		"panic without Done": {func(c *provoked, _ *stream) {
			defer time.Sleep(maxHold)
			defer func() { _ = recover() }()
			c.reconcile("a", func() { panic("in the rerun") })
		}, all, faults.AtTimeLimit},
		"panic in the recorder": {func(c *provoked, _ *stream) {
			defer time.Sleep(maxHold)
			defer c.r.lock().unlock()
			panic("in a hook")
		}, all, faults.StillHeld},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := provoke(t, false, stale)
			s := c.watch(allowed, "/api/v1/pods")
			before := s.pass("MODIFIED")
			c.run("a", 1, 1)
			c.run("b", 2)
			c.r.NewQueue("other", false).ShutDown(false)
			during := s.pass("ADDED", "BOOKMARK", "ERROR")
			close(s.in)
			during += s.pass()
			test.end(c, s)
			after, hold := s.pass(), c.log().Faults[0]
			if before != "MODIFIED" || during != "" || after != test.want || hold.Ending != test.ending || hold.Added == 0 {
				t.Errorf("%s: got %q, %q and %q with %+v", name, before, during, after, hold)
			}
		})
	}
}

func TestLaterHoldsDoNotDelayAnEvent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := provoke(t, true, stale)
		s := c.watch(allowed, "/api/v1/pods")
		defer close(s.in)
		c.run("a", 1, 1)
		got := s.pass("1", "2")
		c.run("b", 1, 1)
		got += s.pass("3") + "|"
		c.run("a", 1)
		got += s.pass() + "|"
		c.run("b", 1)
		if got += s.pass(); got != "|1 2|3" || c.log().Faults[0].Held != 3 {
			t.Errorf("got %q with %+v", got, c.log().Faults)
		}
	})
}

func TestACallSiteWhoseHoldExpiresGetsNoMore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := provoke(t, false, stale)
		got := c.run("a", 1, 1)
		time.Sleep(maxHold)
		synctest.Wait()
		if got += c.run("b", 1, 1); got != "h." {
			t.Errorf("got %q", got)
		}
	})
}

func TestWatchesThatAreNotHeld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := provoke(t, false, stale)
		c.Server("second:6443", true)
		c.run("a", 1, 1)
		own, _ := c.Watch(request(allowed, "GET /api/v1/pods", nil).URL, "", nil)
		if own != nil || c.watch("https://other", "/api/v1/pods") != nil || c.watch(allowed, "/apis/coordination.k8s.io/v1/leases") != nil {
			t.Error("a test's watch, another server or a Lease can be held")
		}
		second, syncing := c.watch("https://second:6443", "/api/v1/pods"), c.watch(allowed, "/api/v1/pods?sendInitialEvents=true")
		if got := second.pass("ADDED") + "|" + syncing.pass("ADDED", "BOOKMARK", "MODIFIED"); got != "ADDED|ADDED BOOKMARK" {
			t.Errorf("got %q", got)
		}
		close(second.in)
		close(syncing.in)
		c.q.ShutDown(false)
	})
}

func TestAnInjectedErrorOfASecretIsNotHidden(t *testing.T) {
	c, injected := provoke(t, false, failing), errors.New("informerscope injected this error")
	c.reconcile("a", func() {
		h := c.r.Request(context.Background(), request(allowed, "DELETE /api/v1/namespaces/shop/secrets/tls", nil))
		if c.Send(h) == nil {
			t.Fatal("the write got no fault")
		}
		h.Done(hook.APIResponse{APIError: hook.APIError{Code: 500, Reason: "InternalError", Err: injected}})
	})
	if got := c.r.errorText(injected); got != injected.Error() {
		t.Errorf("the error is recorded as %q", got)
	}
}

func TestExcludedCodeGetsNoFault(t *testing.T) {
	for name, want := range map[string]string{"Web": ".", "a.go": ".", "main": ".", "we": "x"} {
		c := provoke(t, false, failing)
		c.plan.Excluded = []string{name}
		got, log := c.run("a", 1, 1), c.log()
		wasSkipped := len(log.Skips) == 1 && log.Skips[0].Reason == faults.Excluded
		if got != want || wasSkipped != (want == ".") || len(log.Plan.Excluded) != 1 {
			t.Errorf("%s: got %q and %+v, want %q", name, got, log, want)
		}
	}
	frames := []stackFrame{{"example.com/op/internal/fakes.(*Kubelet).Reconcile", "/src/internal/fakes/pods.go", 1}}
	for name, want := range map[string]bool{
		"fakes": true, "./internal/fakes/": true, "example.com/op/internal/fakes": true, "./internal/...": true, "Kubelet": true,
		"internal": false, "akes": false, "ods.go": false, "Reconcile": false,
	} {
		if namesCode(name, frames) != want {
			t.Errorf("%s: got %t", name, !want)
		}
	}
}
