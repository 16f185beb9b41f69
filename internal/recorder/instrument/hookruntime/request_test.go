package hookruntime

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/flowcontrol"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

const podPath = "/api/v1/namespaces/shop/pods/web"

func analyze(t *testing.T, r *recorder) *analysis.Analysis {
	rec, _ := load(t, r)
	return analysis.Of(rec)
}

func changesText(d trace.Diff) string {
	var list []string
	for _, c := range d.Changes {
		list = append(list, strings.TrimSpace(c.String()+" "+c.Kind))
	}
	return strings.Join(list, ", ")
}

func TestServerURLDoesNotChangeTheTarget(t *testing.T) {
	for _, base := range serverURLs {
		q := request(base, "PUT /apis/apps/v1/namespaces/api/deployments/apis/status", nil)
		want := apiTarget{cluster: strings.Trim(base[len("https://"):], "/"), resource: "deployments.apps", namespace: "api", name: "apis", subresource: "status"}
		if got := parseTarget(q.URL, q.BasePath); got != want {
			t.Errorf("%s: got %+v", base, got)
		}
	}
	for _, path := range []string{"/", "/api", "/api/v1", "/apis", "/apis/apps/v1", "/version", "/openapi/v3/apis/apps/v1"} {
		if got := parseTarget(request("https://h", "GET "+path, nil).URL, ""); got != (apiTarget{}) {
			t.Errorf("%s: got %+v", path, got)
		}
	}
}

func TestReadsWaitsAndRetries(t *testing.T) {
	r := testRecorder(t, 1)
	pods := &corev1.PodList{TypeMeta: metav1.TypeMeta{Kind: "PodList"}, Items: []corev1.Pod{*testPod(), *testPod()}}
	reconcile(r.NewQueue("web", false), "shop/web", func() {
		succeed(r, request("https://h", "GET /api/v1/namespaces/shop/pods?labelSelector=app%3Dweb", nil), asJSON(pods))
		succeed(r, request("https://h", "GET /api/v1/pods", nil), asProto(pods))
		succeed(r, request("https://h", "GET "+podPath, nil), asJSON(testPod()))
		for _, query := range []string{"", "?fieldManager=mine", ""} {
			h := r.Request(context.Background(), request("https://h", "PUT "+podPath+query, asJSON(testPod())))
			h.Waited(time.Microsecond, nil)
			h.Waited(time.Second, flowcontrol.NewTokenBucketRateLimiter(0.5, 1))
			h.Attempted(500, "manager/v1 (linux)", true)
			h.Attempted(200, "manager/v1 (linux)", false)
			h.Done(hook.APIResponse{APIError: hook.APIError{Code: 200}, Body: asJSON(testPod())})
		}
	})
	a, got := analyze(t, r), ""
	for _, q := range a.Requests[1:] {
		got += fmt.Sprintf("%s %s %s: %d %d in %d\n", q.Method(), a.Rec.Text(q.Object), a.Rec.Text(q.Query), q.Code, q.Count, q.Reconcile)
	}
	for _, wait := range a.LimiterWaits {
		w := a.Writes[wait.Write]
		got += fmt.Sprintln(a.Rec.Text(w.Manager), w.Retries, w.RetriedCode, time.Duration(wait.Duration), wait.QPS, w.Released == wait.Seq)
	}
	const want = "List shop/ app=web: 200 2 in 1\nList  : 200 2 in 1\nGet shop/web : 200 1 in 1\n" +
		"manager 1 500 1s 0.5 true\nmine 1 500 1s 0.5 true\nmanager 1 500 1s 0.5 true\n"
	if got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestFieldsThatTheServerDidNotStore(t *testing.T) {
	const meta = `"metadata":{"name":"web","resourceVersion":"1"}`
	for _, c := range []struct{ request, contentType, sent, stored, want string }{
		{"PUT /status", "", `"spec":{"a":1},"status":{"b":1,"revision":"2","zero":0}`, `"spec":{"a":1,"c":1},"status":{"b":1}`, "status.revision removed"},
		{"PUT /status", "", `"spec":{"a":2}`, `"spec":{"a":1}`, "spec.a"},
		{"PUT ", "", `"spec":{"a":1},"status":{}`, `"spec":{"a":1,"policy":"Always"},"status":{"b":1}`, "spec.policy added"},
		{"PUT ", "", `"spec":{"a":1}`, `"spec":{"a":1}`, ""},
		{"PATCH ", "application/merge-patch+json", `"spec":{"gone":null},"status":{"b":2}`, `"spec":{"a":1},"status":{"b":1}`, "status.b"},
		{"PATCH ", "application/strategic-merge-patch+json", `"spec":{"$retainKeys":["l"],"l":[2]}`, `"spec":{"l":[1,2]}`, ""},
	} {
		r := testRecorder(t, 1)
		q := request("https://h", strings.Replace(c.request, " ", " "+podPath, 1), []byte("{"+meta+","+c.sent+"}"))
		q.ContentType = c.contentType
		succeed(r, q, []byte("{"+meta+","+c.stored+"}"))
		got := ""
		for _, d := range analyze(t, r).WriteDiffs {
			got += changesText(d.Diff)
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestProtobufWritesAreSampled(t *testing.T) {
	r, sent, stored := testRecorder(t, 1), testPod(), testPod()
	stored.Spec.DNSPolicy = "ClusterFirst"
	q := request("https://h", "PUT "+podPath, asProto(sent))
	q.Object = sent
	for range compareEvery {
		succeed(r, q, asProto(stored))
	}
	if diffs := analyze(t, r).WriteDiffs; len(diffs) != alwaysCompared+1 || changesText(diffs[0].Diff) != "spec.dnsPolicy added" {
		t.Errorf("got %v", diffs)
	}
}

func TestWriteOfACachedObject(t *testing.T) {
	for form, cached := range bothForms(t, testPod()) {
		r := testRecorder(t, 1)
		i := r.NewInformer(cached)
		stop := i.Run(nil)
		deliver(i, "Added", "shop/web", cached)
		update := func(object any, body []byte) {
			q := request("https://h", "PUT "+podPath, body)
			q.Object = object
			r.Request(context.Background(), q)
		}
		changed := testPod()
		changed.Labels["app"] = "other"
		update(cached, asJSON(cached))
		update(changed, asJSON(changed))
		// Reading the object now would be a fatal error or a data race.
		var done atomic.Bool
		var controller sync.WaitGroup
		controller.Go(func() {
			for !done.Load() {
				cached.(metav1.Object).SetLabels(changed.Labels)
			}
		})
		update(cached, [][]byte{asProto(changed), asJSON(changed)}[form])
		done.Store(true)
		controller.Wait()
		stop()
		if m := analyze(t, r).Mutations; len(m) != 1 || changesText(m[0].Diff) != "metadata.labels.app" || m[0].Site == 0 {
			t.Errorf("%T: got %+v", cached, m)
		}
	}
}

func TestSizesAndFinalizers(t *testing.T) {
	const objects, blob = 1000, 10_000
	for form := range 2 {
		r := testRecorder(t, 8)
		i := r.NewInformer(&unstructured.Unstructured{})
		for n := range objects {
			pod := testPod()
			pod.Spec.Hostname = strings.Repeat("x", blob)
			deliver(i, "Added", fmt.Sprint("shop/", n), bothForms(t, pod)[form])
		}
		a := analyze(t, r)
		count, size := a.CacheSize(1)
		finalizers := a.Rec.Text(a.Rec.Meta(a.Changes[1].Value).Finalizers)
		if samples := len(events(a.Rec, trace.ObjectSize)); count != objects || size < objects*blob || size > 2*objects*blob || samples > objects/3 || finalizers != "a,b" {
			t.Errorf("%d objects of %d bytes in %d samples, with the finalizers %q", count, size, samples, finalizers)
		}
	}
}

func onAdd(any)         {}
func onUpdate(_, _ any) {}

func TestHandlerIsNamedAfterAllItsFunctions(t *testing.T) {
	for want, handler := range map[string]cache.ResourceEventHandlerFuncs{
		"hookruntime.{onAdd,onUpdate}": {AddFunc: onAdd, UpdateFunc: onUpdate, DeleteFunc: onAdd},
		"hookruntime.onAdd":            {AddFunc: onAdd, DeleteFunc: onAdd},
	} {
		if got := codeName(reflect.ValueOf(handler)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestSiteReachesTheUsersModule(t *testing.T) {
	r := testRecorder(t, 1)
	r.process.Module = "testing" // the outermost frames
	descend(make([]int, 3*maxSiteFrames), func() {
		if s := r.walkStack(); len(s.Frames) != maxSiteFrames+1 || !strings.HasPrefix(s.name(""), "testing.tRunner:") {
			t.Errorf("got %v", s.Frames)
		}
	})
}
