package hookruntime

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

func testPod() *corev1.Pod {
	pod := &corev1.Pod{}
	if err := json.Unmarshal([]byte(`{"kind":"Pod","metadata":{"namespace":"shop","name":"web","uid":"u","resourceVersion":"1","generation":3,
		"labels":{"app":"web"},"finalizers":["a","b"],"ownerReferences":[{"kind":"ReplicaSet","name":"rs","uid":"o","controller":true}],
		"managedFields":[{"manager":"kubelet","fieldsV1":{"f:status":{"f:conditions":{"k:{\"type\":\"Ready\"}":{"f:status":{}}}}}}]},
		"spec":{"containers":[{"name":"app","image":"web:1","resources":{"limits":{"cpu":"1"}}}]},
		"status":{"conditions":[{"type":"Initialized","status":"True"},{"type":"Ready","status":"False"}]}}`), pod); err != nil {
		panic(err)
	}
	return pod
}

func bothForms(t *testing.T, object any) [2]any {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	must(t, err)
	return [2]any{object, &unstructured.Unstructured{Object: content}}
}

// deliver makes the calls of client-go for one delta.
func deliver(i hook.InformerHooks, deltaType, key string, object any) {
	i.Push(deltaType, object, false)
	i.Pop(1)
	i.Put(key, object)
	i.Processed(0)
}

func TestChangedPaths(t *testing.T) {
	for want, change := range map[string]func(*corev1.Pod){
		"":                                               func(p *corev1.Pod) { p.Kind, p.ManagedFields, p.Annotations = "", nil, map[string]string{} },
		"metadata/annotations/a.b added >x":              func(p *corev1.Pod) { p.Annotations = map[string]string{"a.b": "x"} },
		"metadata/labels/app removed web>":               func(p *corev1.Pod) { p.Labels = nil },
		"metadata/finalizers reordered >":                func(p *corev1.Pod) { p.Finalizers = []string{"b", "a"} },
		"metadata/finalizers/[1] removed b>":             func(p *corev1.Pod) { p.Finalizers = []string{"a"} },
		"spec/priority added >0":                         func(p *corev1.Pod) { p.Spec.Priority = new(int32) },
		"status/conditions/[type=Initialized] removed >": func(p *corev1.Pod) { p.Status.Conditions = p.Status.Conditions[1:] },
		"status/conditions/[type=Ready]/status  False>True kubelet": func(p *corev1.Pod) { p.Status.Conditions[1].Status = "True" },
		"spec/containers/[name=app]/resources/limits/cpu  1>500m": func(p *corev1.Pod) {
			p.Spec.Containers[0].Resources.Limits["cpu"] = resource.MustParse("0.5")
		},
		"the object is too large or cannot be encoded": func(p *corev1.Pod) { p.Finalizers = make([]string, 80_000) },
	} {
		pod := testPod()
		pod.ResourceVersion = "2"
		change(pod)
		for form, after := range bothForms(t, pod) {
			r, before := testRecorder(t, 1), bothForms(t, testPod())[form]
			r.process.Values = true
			i := r.NewInformer(before)
			stop := i.Run(nil)
			deliver(i, "Added", "shop/web", before)
			deliver(i, "Updated", "shop/web", after)
			stop()
			rec, _ := load(t, r)
			e := events(rec, trace.ObjectDiff)[0]
			got := rec.Diff(e.A).Incomplete
			for _, c := range rec.Diff(e.A).Changes {
				got += fmt.Sprintf("%s %s %s>%s %s", strings.Join(c.Path, "/"), c.Kind, c.Old, c.New, c.Manager)
			}
			if meta := rec.Meta(e.Val); strings.TrimSpace(got) != want || rec.Object(e.Val).UID != "u" || meta.Generation != 3 || rec.Text(meta.OwnerName) != "rs" {
				t.Errorf("%T: got %q with %+v, want %q", after, got, meta, want)
			}
		}
	}
}

func TestFieldManager(t *testing.T) {
	parent, field := []byte(`{"f:spec":{}}`), []byte(`{"f:spec":{"f:replicas":{}}}`)
	for want, managers := range map[string][]fieldManager{
		"creator":    {{"creator", parent}, {"other", []byte(`{"f:spec":{"f:image":{}}}`)}},
		"autoscaler": {{"creator", parent}, {"autoscaler", field}, {"other", parent}},
		"":           {{"a", field}, {"b", field}, {"a", field}},
	} {
		if got := soleManager(managers, []string{"spec", "replicas"}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPlainHandlerHasItsRegistrationSite(t *testing.T) {
	r := testRecorder(t, 1)
	i, q := r.NewInformer(nil), r.NewQueue("web", false)
	l := i.NewListener(nil)
	defer i.Run(nil)()
	l.Notify(nil, testPod(), false)
	l.Begin()
	add(q, "a")
	l.End(false)
	rec, _ := load(t, r)
	if edges := rec.Edges(); len(edges) != 1 || !strings.Contains(fmt.Sprint(rec.Frames(edges[0].Site)), t.Name()) {
		t.Errorf("edges %v", edges)
	}
}

func TestValuesAndSecretsAreNotRecorded(t *testing.T) {
	for n := range 4 {
		r := testRecorder(t, 1)
		r.process.Values = n >= 2
		secrets, pods := r.NewInformer(&corev1.Secret{}), r.NewInformer(&corev1.Pod{})
		defer secrets.Run(nil)()
		defer pods.Run(nil)()
		for _, version := range []string{"1", "2"} {
			value, pod := "hunter2-"+version, testPod()
			secret := &corev1.Secret{Data: map[string][]byte{"password": []byte(value + "\n")}}
			secret.Kind, secret.ResourceVersion, secret.Annotations = "Secret", version, map[string]string{"copy": "hunter" + version}
			deliver(secrets, "Updated", "login", bothForms(t, secret)[n%2])
			secrets.Index("byPassword", "hunter", "login", true)
			pod.ResourceVersion, pod.Spec.Hostname, pod.Spec.NodeName = version, "x:"+value, "ordinary"+version
			deliver(pods, "Updated", "shop/web", pod)
			pods.Index("node", pod.Spec.NodeName, "shop/web", true)
			pods.ListFailed(hook.APIError{Err: errors.New(strings.Repeat(" ", maxErrorBytes-7) + value)})
		}
		_, text := load(t, r)
		if strings.Contains(text, "hunter") || strings.Contains(text, "aHVudGVy") || !strings.Contains(text, `["data","password"]`) || strings.Contains(text, "ordinary") != r.process.Values {
			t.Errorf("values=%t:\n%s", r.process.Values, strings.TrimRight(text, "\x00"))
		}
	}
}

// A read of the cached object would be a fatal error here, or a data race.
func TestControllerMutatesItsCache(t *testing.T) {
	r, cached := testRecorder(t, 8), bothForms(t, testPod())[1].(*unstructured.Unstructured)
	i, q := r.NewInformer(cached), r.NewQueue("web", false)
	l := i.NewListener(nil)
	defer i.Run(nil)()
	deliver(i, "Added", "shop/web", cached)
	var stop atomic.Bool
	var controller sync.WaitGroup
	controller.Go(func() {
		for cached.SetName("mutated"); !stop.Load(); {
			cached.Object["spec"] = nil
		}
	})
	for range 500 {
		deliver(i, "Sync", "shop/web", cached)
		l.Notify(cached, cached, false)
		l.Begin()
		l.End(false)
		reconcile(q, "a", func() { i.ReadKey("shop/web") })
	}
	next := testPod()
	next.ResourceVersion = "2"
	deliver(i, "Updated", "shop/web", bothForms(t, next)[1])
	stop.Store(true)
	controller.Wait()
	rec, text := load(t, r)
	if diffs := events(rec, trace.ObjectDiff); len(diffs) != 1 || len(rec.Diff(diffs[0].A).Changes) != 0 || strings.Contains(text, "mutated") || len(i.(*informerMirror).versions) != 1 {
		t.Errorf("diffs %v", diffs)
	}
}

func TestOutlineBudget(t *testing.T) {
	r := testRecorder(t, 1)
	r.outlines.budget = 2 * len(r.outlineOf(testPod(), false))
	i := r.NewInformer(&corev1.Pod{})
	defer i.Run(nil)()
	for n, key := range []string{"a", "b", "c", "a", "a"} {
		pod := testPod()
		pod.ResourceVersion, pod.Spec.Containers[0].Image = fmt.Sprint(n), fmt.Sprint(n)
		deliver(i, "Updated", key, pod)
	}
	rec, _ := load(t, r)
	diffs := events(rec, trace.ObjectDiff)
	if first, second := rec.Diff(diffs[0].A), rec.Diff(diffs[1].A); first.Incomplete == "" || len(second.Changes) != 1 || r.outlines.size > r.outlines.budget {
		t.Errorf("got %v, then %v", first, second)
	}
}

func TestListLargerThanTheDiskBudget(t *testing.T) {
	r, objects := testRecorder(t, 1), map[string]any{}
	var list struct{ Objects []any }
	for n := range 2000 {
		name := fmt.Sprintf("%0400d", n)
		objects[name] = &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Name: name}}
		list.Objects = append(list.Objects, objects[name])
	}
	q, i := r.NewQueue("web", false), r.NewInformer(nil)
	add(q, "before")
	defer i.Run(nil)()
	i.Push("ReplacedAll", list, false)
	i.Pop(1)
	i.Replace(objects, "1")
	i.Processed(0)
	add(q, "after")
	if rec, text := load(t, r); len(text) > 1<<20 || fmt.Sprint(replayedQueue(rec)) != "[before after]" || len(events(rec, trace.Annotation)) == 0 {
		t.Errorf("%d bytes, queue %q, %d notices", len(text), replayedQueue(rec), len(events(rec, trace.Annotation)))
	}
}

func TestWrites(t *testing.T) {
	pod, deleting := testPod(), testPod()
	deleting.DeletionTimestamp, deleting.Finalizers = new(metav1.Unix(1, 0)), nil
	status := &metav1.Status{TypeMeta: metav1.TypeMeta{Kind: "Status"}, Details: &metav1.StatusDetails{UID: "u"}}
	for _, c := range []struct {
		request        string
		sent, returned runtime.Object
		want           string // cluster, resource/subresource, verb, key@rv, flags, then key@rv, UID, flags
	}{
		{"POST /api/v1/namespaces/shop/pods", &corev1.Pod{ObjectMeta: metav1.ObjectMeta{GenerateName: "w"}}, pod, "h pods/ create shop/w@0 2 shop/web@1 u 0"},
		{"PUT /k8s/c1/apis/apps/v1/namespaces/shop/things/web/status?dryRun=All", pod, pod, "h/k8s/c1 things.apps/status update shop/web@1 1 shop/web@1 u 0"},
		{"PUT /api/v1/namespaces/api/finalize", pod, deleting, "h namespaces/finalize update api@1 0 api@1 u 1"},
		{"DELETE /api/v1/nodes/n", &metav1.DeleteOptions{DryRun: []string{"All"}}, status, "h nodes/ delete n@0 1 n@ u 0"},
		{"DELETE /api/v1/namespaces/shop/pods", &metav1.DeleteOptions{}, &corev1.PodList{}, "h pods/ deletecollection shop/@0 0 shop/@  0"},
	} {
		for _, proto := range []bool{false, true} {
			encode := func(o runtime.Object) []byte {
				var b bytes.Buffer
				if proto {
					must(t, protobuf.NewSerializer(nil, nil).Encode(o, &b))
				} else {
					must(t, json.NewEncoder(&b).Encode(o))
				}
				for n := range b.Len() { // no truncated body panics
					describeResponse(apiTarget{}, "", b.Bytes()[:n])
				}
				return b.Bytes()
			}
			method, path, _ := strings.Cut(c.request, " ")
			u, err := url.Parse("https://h" + path)
			must(t, err)
			r := testRecorder(t, 1)
			r.Request(t.Context(), hook.APIRequest{Method: method, URL: u, Body: encode(c.sent)}).Done(hook.APIResponse{Body: encode(c.returned)})
			rec, _ := load(t, r)
			send, done, server := rec.Event(1), rec.Event(2), rec.Components()[1]
			got := fmt.Sprintf("%s %s/%s %s %s@%d %d %s@%s %s %d", server.Cluster, server.Resource, rec.Text(send.Val), send.Verb(), rec.Text(send.Key), send.A, send.After,
				rec.Text(done.Key), rec.Object(done.Val).RV, rec.Object(done.Val).UID, done.After)
			if got != c.want {
				t.Errorf("%s, protobuf=%t:\n got %s\nwant %s", c.request, proto, got, c.want)
			}
		}
	}
}

func BenchmarkPodUpdate(b *testing.B) {
	i, pods := testRecorder(b, DefaultMaxMB).NewInformer(&corev1.Pod{}), [2]*corev1.Pod{testPod(), testPod()}
	pods[1].ResourceVersion, pods[1].Status.Conditions[1].Status = "2", "True"
	defer i.Run(nil)()
	for n := 0; b.Loop(); n++ {
		deliver(i, "Updated", "shop/web", pods[n%2])
	}
}
