//go:build cluster

package gate_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/util/jsonpath"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/server/upstream"
)

var podsWithFields = []string{
	`{"metadata":{"name":"bare"},"spec":{"containers":[{"name":"main","image":"busybox"}]}}`,
	`{"metadata":{"name":"web","labels":{"app.kubernetes.io/name":"web","canary":""},"finalizers":["example.com/a","example.com/b"],
	  "annotations":{"example.com/note":"<b>\"订单\" & \\ </b>\n"},
	  "ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"settings","uid":"1"},
	    {"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-5d","uid":"2","controller":true}]},
	 "spec":{"nodeName":"node-1","securityContext":{"runAsUser":1000680000},"initContainers":[{"name":"init","image":"busybox"}],
	  "volumes":[{"name":"tls","secret":{"secretName":"web-tls"}},{"name":"tmp","emptyDir":{}}],
	  "containers":[{"name":"app","image":"nginx:1.27","ports":[{"containerPort":80},{"containerPort":443}],"resources":{"limits":{"cpu":"0.5"}}},
	    {"name":"proxy","image":"envoy:1.31","args":["-c","a,b=c"]}]}}`,
}

var podPaths = strings.Fields(`.metadata.uid .metadata.creationTimestamp .metadata.labels.app\.kubernetes\.io/name
	.metadata.labels.canary .metadata.labels.* .metadata.annotations.example\.com/note .metadata.finalizers[*]
	.metadata.ownerReferences[*].name .metadata.ownerReferences[?(@.controller==true)].uid
	.spec.nodeName .spec.enableServiceLinks .spec.securityContext.runAsUser .spec.volumes[*].secret.secretName
	.spec.containers[*].image .spec.containers[0].image .spec.containers[-1].image .spec.initContainers[*].image
	.spec.containers[*].args[*] .spec.containers[*].ports[*].containerPort .spec.containers[*].resources.limits.cpu
	.spec.containers[?(@.name!="app")].imagePullPolicy .status.phase .status.conditions[?(@.type=="Ready")].status`)

// jsonpathValues returns what client-go finds at a path, sorted.
func jsonpathValues(t *testing.T, path string, object []byte) (values []string) {
	t.Helper()
	var decoded map[string]any
	if err := json.Unmarshal(object, &decoded); err != nil {
		t.Fatal(err)
	}
	finder := jsonpath.New("").AllowMissingKeys(true)
	if err := finder.Parse("{" + path + "}"); err != nil {
		t.Fatal(err)
	}
	results, err := finder.FindResults(decoded)
	if err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	for _, v := range results[0] {
		values = append(values, fmt.Sprint(v))
	}
	slices.Sort(values)
	return values
}

func TestPathsGiveClientGosValuesOnRealPods(t *testing.T) {
	r, ctx := startReal(t, upstream.Options{}), t.Context()
	const pods = "/api/v1/namespaces/default/pods"
	direct := r.admin.CoreV1().RESTClient()
	for _, pod := range podsWithFields {
		if err := direct.Post().AbsPath(pods).SetHeader("Content-Type", "application/json").Body([]byte(pod)).Do(ctx).Error(); err != nil {
			t.Fatal(err)
		}
	}
	status := []byte(`{"status":{"conditions":[{"type":"PodScheduled","status":"True"},{"type":"Ready","status":"False"}]}}`)
	if _, err := r.admin.CoreV1().Pods("default").Patch(ctx, "web", types.MergePatchType, status, metav1.PatchOptions{}, "status"); err != nil {
		t.Fatal(err)
	}
	list, err := direct.Get().AbsPath(pods).DoRaw(ctx)
	list, _ = rawjson.Compact(list)
	whole := rawjson.Elements(rawjson.Lookup(list, "items"))
	if err != nil || len(whole) != len(podsWithFields) {
		t.Fatalf("listing Pods gave %s, %v", list, err)
	}
	version := rawjson.Text(whole[1], "metadata", "resourceVersion")
	for _, text := range podPaths {
		path, err := objectpath.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		request := r.ours.CoreV1().RESTClient().Get().AbsPath(pods).Param("resourceVersion", version)
		body, err := request.Param("view", "summary").Param("fields", text).DoRaw(ctx)
		if err != nil {
			t.Fatal(err)
		}
		summaries, err := feed.Listed(1, 200, body, "")
		if err != nil {
			t.Fatal(err)
		}
		found := 0
		for i, pod := range whole {
			want := jsonpathValues(t, text, pod)
			found += len(want)
			for _, object := range [][]byte{pod, []byte(summaries.List[i].Content)} {
				got, err := path.Values(object)
				slices.Sort(got)
				if err != nil || !slices.Equal(got, want) {
					t.Errorf("%s = %q, %v; client-go gives %q\nin %s", text, got, err, want, object)
				}
			}
		}
		if found == 0 {
			t.Errorf("no Pod has a value at %s", text)
		}
	}
}
