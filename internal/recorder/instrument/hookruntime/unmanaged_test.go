package hookruntime

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

type (
	directRequest struct{ types.NamespacedName }
	directResult  struct{ RequeueAfter time.Duration }
)

// callReconcile calls a body as a marked Reconcile method does.
func callReconcile(r *recorder, body func() (directResult, error)) (err error) {
	if !r.isDirect(nil) {
		return errors.New("not a direct call")
	}
	method := func(context.Context, directRequest) (directResult, error) { return body() }
	r.callDirectly("Reconciler", method, nil, directRequest{types.NamespacedName{Namespace: "shop", Name: "web"}}, &directResult{}, &err)
	return err
}

func TestDirectCallIsRetriedOnlyForAnInjectedError(t *testing.T) {
	injected, own := errors.New(injectedMessage), errors.New("the test's own")
	for name, c := range map[string]struct {
		fault    PlannedFault
		writes   int
		result   directResult
		err      error
		attempts int
		fails    bool
	}{
		"returned":      {fault: failing, writes: 2, err: fmt.Errorf("cannot write: %v", injected), attempts: 3},
		"requeued":      {fault: failing, writes: 1, result: directResult{time.Hour}, attempts: 2},
		"swallowed":     {fault: failing, writes: 2, attempts: 1},
		"terminal":      {fault: failing, writes: 1, err: fmt.Errorf("terminal error: %w", injected), attempts: 1, fails: true},
		"another error": {fault: failing, writes: 1, err: own, attempts: 1, fails: true},
		"bounded":       {fault: failing, writes: 40, err: injected, attempts: maxDirectAttempts},
		"stale":         {fault: stale, writes: 1, attempts: 1},
	} {
		p := provoke(t, false, c.fault)
		var err error
		runTest(p.r, "TestWeb", func(*fakeT) {
			err = callReconcile(p.r, func() (directResult, error) {
				for line := range c.writes {
					if p.send(allowed, "PUT "+podPath, line) == "x" {
						return c.result, c.err
					}
				}
				return directResult{time.Minute}, nil
			})
		})
		rec, _ := load(t, p.r)
		if got := len(events(rec, trace.DirectEnd)); got != c.attempts || (err != nil) != c.fails || c.fault == stale && len(p.log().Faults) > 0 {
			t.Errorf("%s: %d attempts and the error %v", name, got, err)
		}
	}
}

func TestLightBudgetReachesLaterTestsAndNoOtherServer(t *testing.T) {
	p, got := provoke(t, false, failing), ""
	for range 9 {
		runTest(p.r, "TestWeb", func(*fakeT) {
			must(t, callReconcile(p.r, func() (directResult, error) {
				got += strings.Trim(p.send("https://other", "PUT "+podPath, 2), ".") + p.send(allowed, "PUT "+podPath, 1)
				return directResult{}, nil
			}))
		})
	}
	if got != "xx.x...x." {
		t.Errorf("got %s", got)
	}
}

func TestWhatIsADirectCall(t *testing.T) {
	r := testRecorder(t, 1)
	refute := func() {
		if r.isDirect(context.Background()) {
			t.Error("a call outside a test or inside a reconcile is direct")
		}
	}
	for _, body := range []func(){refute, runtime.Goexit, func() { panic("planned") }} {
		runTest(r, "TestWeb", func(*fakeT) {
			must(t, callReconcile(r, func() (directResult, error) { body(); return directResult{}, nil }))
		})
	}
	runTest(r, "TestQueue", func(*fakeT) { reconcile(r.NewQueue("web", false), "a", refute) })
	refute()
	rec, _ := load(t, r)
	got := ""
	for _, its := range analysis.Of(rec).Reconciles[1:] {
		got += fmt.Sprint(its.Key, " ", its.Outcome, ",")
	}
	if got != "1 succeeded,2 aborted,3 panicked,4 succeeded," || len(r.scopes) != 0 {
		t.Errorf("got %s with %d scopes left", got, len(r.scopes))
	}
}

// podFake stores one Pod, and ignores the status of an update.
type podFake struct {
	id  int64
	pod *corev1.Pod
}

func (f *podFake) update(r *recorder, change func(*corev1.Pod)) hook.RequestHooks {
	sent := f.pod.DeepCopy()
	change(sent)
	h := r.FakeRequest(context.Background(), &hook.FakeCall{Server: &f.id, Method: "PUT", Resource: "pods", Namespace: "shop", Object: sent,
		Body: func() []byte { return asJSON(sent) }, Stored: func(string) any { return f.pod.DeepCopy() }})
	f.pod.Spec, f.pod.ResourceVersion = sent.Spec, f.pod.ResourceVersion+"0"
	h.Done(hook.APIResponse{APIError: hook.APIError{Code: 200}})
	return h
}

func TestFakesAreComparedByContentAndStayApart(t *testing.T) {
	p := provoke(t, true, failing)
	r, bind := p.r, func(pod *corev1.Pod) { pod.Spec.NodeName = "other" }
	runTest(r, "TestWeb", func(*fakeT) {
		first, second := &podFake{pod: testPod()}, &podFake{pod: testPod()}
		must(t, callReconcile(r, func() (directResult, error) {
			first.update(r, bind)
			first.update(r, func(pod *corev1.Pod) { pod.Status.Reason = "ignored" })
			return directResult{}, nil
		}))
		p.reconcile("shop/web", func() {
			if p.Send(second.update(r, bind)) != nil {
				t.Error("a fake got a fault outside a direct call")
			}
		})
	})
	rec, _ := load(t, r)
	a, got := analysis.Of(rec), ""
	for id := analysis.WriteID(1); int(id) < len(a.Writes); id++ {
		got += fmt.Sprint(a.IsNoOp(id), a.Paths(a.Writes[id].ObservedChange()), ",")
	}
	if got != "false [spec.nodeName],true [],false [spec.nodeName]," || len(a.WriteDiffs) != 1 || a.WriteDiffs[0].Changes[0].String() != "status.reason" {
		t.Errorf("got %s and %v", got, a.WriteDiffs)
	}
}

func TestResponsesStandInForAnInformer(t *testing.T) {
	r, pod := testRecorder(t, 1), testPod()
	send := func(method string) {
		h := r.Request(context.Background(), request("https://h", method+" "+podPath, nil))
		h.Done(hook.APIResponse{APIError: hook.APIError{Code: 200}, Body: asJSON(pod), Decode: func() (fields map[string]any) {
			must(t, json.Unmarshal(asJSON(pod), &fields))
			return fields
		}})
	}
	send("PUT") // outside a test
	runTest(r, "TestWeb", func(*fakeT) {
		send("GET")
		pod.Spec.NodeName, pod.ResourceVersion = "other", "9999"
		send("PATCH")
		send("GET")
		r.NewInformer(&corev1.Node{}).(*informerMirror).start("fifo ordered")
		send("DELETE")
	})
	rec, _ := load(t, r)
	a, got := analysis.Of(rec), ""
	for id := analysis.ChangeID(1); int(id) < len(a.Changes); id++ {
		writer, _ := a.Writer(id)
		got += fmt.Sprint(a.Changes[id].Type, writer, a.Paths(id), ",")
	}
	if got != "added 0 [],updated 2 [spec.nodeName],deleted 3 []," {
		t.Errorf("got %s", got)
	}
}

func TestFailureMessages(t *testing.T) {
	r, secret := testRecorder(t, 1), &corev1.Secret{StringData: map[string]string{"a": "open sesame", "pin": "4711"}}
	runTest(r, "TestQuotes", func(*fakeT) {
		r.reportFailure("TestQuotesToo", "another test's")
		r.reportFailure("TestQuotes/suite", "got open sesame\n")
		r.reportFailure("TestQuotes", "a later one")
		r.Watched(secret)
	})
	runTest(r, "TestReads", func(*fakeT) {
		r.FakeRequest(context.Background(), &hook.FakeCall{Server: new(int64), Method: "GET", Resource: "secrets", Name: "a"}).Done(hook.APIResponse{})
		r.reportFailure("TestReads", "got 4711")
	})
	rec, _ := load(t, r)
	if tests := codepath.Tests(rec); tests[0].Message != "got [redacted]" || tests[1].Message != hiddenFailure || tests[0].FailedAt.Line == 0 {
		t.Errorf("got %+v", tests)
	}
}

func TestALongFailureKeepsItsDiff(t *testing.T) {
	r, dump := testRecorder(t, 1), strings.Repeat("Field:1, ", 2000)
	runTest(r, "TestDiff", func(*fakeT) {
		r.Watched(&corev1.Secret{StringData: map[string]string{"a": "open sesame"}})
		add(r.NewQueue("web", false), "a")
		// The Secret's value lies across the end of the part of its line that is kept.
		r.reportFailure("TestDiff", dump[:maxFailureLine-5]+"open sesame"+dump+"\n"+dump+"\n- Key: open sesame\n+ Ready: 1")
	})
	rec, _ := load(t, r)
	if got := codepath.Tests(rec)[0].Message; !strings.HasSuffix(got, "…\n- Key: [redacted]\n+ Ready: 1") || strings.Contains(got, "open") {
		t.Errorf("got %q", got)
	}
}

func TestDumpsThatCanQuoteASecret(t *testing.T) {
	const bytes = "- ([]uint8) {\n  00000000  34 37 31 31  |4711|"
	for _, c := range []struct {
		method, resource, message string
		hidden                    bool
	}{
		{"GET", "secrets", `"47" - "11"`, true},
		{"POST", "secrets", bytes, true},
		{"GET", "nodes", bytes, false},
		{"GET", "nodes", `expected: &v1.Secret{StringData:map[string]string{"pin":"4711"}}`, true},
		{"GET", "nodes", "<*v1.Secret | 0xc000>: {", true},
		{"POST", "secrets", "&v1.SecretKeySelector{Key:a}", false},
	} {
		r := testRecorder(t, 1)
		runTest(r, "TestDump", func(*fakeT) {
			for _, call := range []hook.FakeCall{{Method: c.method, Resource: c.resource}, {Method: "GET", Resource: "pods"}} {
				call.Server, call.Name = new(int64), "a"
				r.FakeRequest(context.Background(), &call).Done(hook.APIResponse{})
			}
			runTest(r, "TestDump/sub", func(*fakeT) { r.reportFailure("TestDump/sub", c.message) })
		})
		rec, _ := load(t, r)
		if got := codepath.Tests(rec)[1].Message; (got == hiddenFailure) != c.hidden {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestFirstHeaderSaysThatValuesAreRecorded(t *testing.T) {
	t.Setenv(EnvRecord, t.TempDir())
	t.Setenv(EnvValues, "true")
	r := StartRecording().(*recorder)
	add(r.NewQueue("web", false), "a")
	if rec, _ := load(t, r); !rec.Process.Values {
		t.Errorf("got %+v", rec.Process)
	}
}
