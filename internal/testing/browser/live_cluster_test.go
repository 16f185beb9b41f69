//go:build browser && cluster

package browser

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

var pods = schema.GroupVersionResource{Version: "v1", Resource: "pods"}

func pod(name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod",
		"metadata": map[string]any{"name": name, "namespace": "default"},
		"spec":     map[string]any{"containers": []any{map[string]any{"name": "main", "image": "example/none"}}},
	}}
}

// Live mode against a real kube-apiserver: what is written through its API appears in the
// page's table, moves, and vanishes; and the page recovers when the apiserver was away.
func TestLiveModeFollowsARealAPIServer(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	cluster, err := testcluster.Start(ctx, testcluster.Options{Log: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	client, err := dynamic.NewForConfig(cluster.AdminConfig())
	if err != nil {
		t.Fatal(err)
	}
	api := client.Resource(pods).Namespace("default")
	create := func(name string) string {
		t.Helper()
		o, err := api.Create(ctx, pod(name), metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return o.GetResourceVersion()
	}
	create("before-the-page")

	url := startServer(t, "--kubeconfig", cluster.ReadOnlyKubeconfig)
	page, token, _ := strings.Cut(url, "#")
	p := Open(t, page+"#"+token+"&p=live&res=pods", Options{Width: 1280, Height: 800, ReducedMotion: true, Allow: []string{"WebSocket", "Failed to load resource"}}).Ready()
	openDetails(p)
	cell := func(name, col string) string {
		return fmt.Sprintf(`(document.querySelector('table.state [data-row=%s] [data-col=%s]')||{innerText:''}).innerText`, strconv.Quote(name), col)
	}
	has := func(name, rv string) {
		t.Helper()
		p.Wait(cell(name, "store") + `.includes(` + strconv.Quote("@"+rv) + `)`)
	}
	p.Wait(`document.querySelector('table.state [data-row="before-the-page"]') !== null`)
	if hash := Eval[string](p, "location.hash"); strings.Contains(hash, "token") {
		t.Errorf("the address bar still shows the token: %s", hash)
	}

	has("created-live", create("created-live"))
	o, err := api.Patch(ctx, "created-live", types.MergePatchType, []byte(`{"metadata":{"labels":{"step":"2"}}}`), metav1.PatchOptions{})
	if err != nil {
		t.Fatal(err)
	}
	has("created-live", o.GetResourceVersion())
	// The key goes through the queue: a worker takes it, and the passes are counted.
	Eval[bool](p, `(document.querySelector('table.state [data-key="created-live"]').click(), true)`)
	p.Wait(`[...document.querySelectorAll('.inspect dt')].some((d,i)=>d.innerText==='reconciles' && Number(d.nextElementSibling.innerText)>0)`)
	p.Shot("live-real-cluster")
	zero := int64(0)
	if err := api.Delete(ctx, "created-live", metav1.DeleteOptions{GracePeriodSeconds: &zero}); err != nil {
		t.Fatal(err)
	}
	p.Wait(cell("created-live", "store") + `.includes('@') === false`)

	cluster.StopAPIServer()
	p.Wait(`/Showing stale data/.test(document.querySelector('h1[data-role=headline]').innerText)`)
	if got := Eval[string](p, cell("before-the-page", "store")); !strings.Contains(got, "@") {
		t.Errorf("while the API server is away the table shows %q for an object; want the last good state", got)
	}
	if err := cluster.StartAPIServer(ctx); err != nil {
		t.Fatal(err)
	}
	has("after-restart", create("after-restart"))
	p.Wait(`!/Showing stale data/.test(document.querySelector('h1[data-role=headline]').innerText)`)
}

// The control plane has no controllers, so the test replaces the Pods as a Deployment's rollout does.
func TestARolloutMovesPodsBetweenIndexEntriesOnARealAPIServer(t *testing.T) {
	ctx := t.Context()
	cluster, err := testcluster.Start(ctx, testcluster.Options{Log: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	api := dynamic.NewForConfigOrDie(cluster.AdminConfig()).Resource(pods).Namespace("default")
	create := func(name, image string) {
		t.Helper()
		o := pod(name)
		o.Object["spec"] = map[string]any{"containers": []any{
			map[string]any{"name": "web", "image": image},
			map[string]any{"name": "proxy", "image": "envoy:1.31"},
		}}
		if _, err := api.Create(ctx, o, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	replace := func(old, name string) {
		t.Helper()
		create(name, "nginx:1.28")
		if err := api.Delete(ctx, old, *metav1.NewDeleteOptions(0)); err != nil {
			t.Fatal(err)
		}
	}
	create("web-old-a", "nginx:1.27")
	create("web-old-b", "nginx:1.27")

	page, token, _ := strings.Cut(startServer(t, "--kubeconfig", cluster.ReadOnlyKubeconfig), "#")
	p := openLiveURL(t, page+"#"+token+"&p=live&res=pods&view=store", Options{Width: 1366, Height: 768})
	typeIndex(p, ".spec.containers[*].image", "byImage")
	wantIndex(p, "byImage", "envoy:1.31 2", "nginx:1.27 2")
	replace("web-old-a", "web-new-a")
	wantIndex(p, "byImage", "envoy:1.31 2", "nginx:1.27 1", "nginx:1.28 1")
	p.Wait(`informerscope.where('tag:byImage=nginx:1.27:default/web-old-b') && informerscope.where('tag:byImage=nginx:1.28:default/web-new-a')`)
	p.Shot("live-index-rollout")
	replace("web-old-b", "web-new-b")
	wantIndex(p, "byImage", "envoy:1.31 2", "nginx:1.28 2")

	inPlace := []byte(`{"spec":{"containers":[{"name":"web","image":"nginx:1.29"}]}}`)
	if _, err := api.Patch(ctx, "web-new-a", types.StrategicMergePatchType, inPlace, metav1.PatchOptions{}); err != nil {
		t.Fatal(err)
	}
	wantIndex(p, "byImage", "envoy:1.31 2", "nginx:1.28 1", "nginx:1.29 1")
}

// The control plane has no scheduler, so the test binds the Pod as a scheduler does.
func TestAPodsBindingIsFollowedToTheIndexAndAWorkerOnARealAPIServer(t *testing.T) {
	ctx := t.Context()
	cluster, err := testcluster.Start(ctx, testcluster.Options{Log: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	api := dynamic.NewForConfigOrDie(cluster.AdminConfig()).Resource(pods).Namespace("default")
	create := func(name string) {
		t.Helper()
		o := pod(name)
		o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web-8475ffffd", UID: "1"}})
		if _, err := api.Create(ctx, o, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	page, token, _ := strings.Cut(startServer(t, "--kubeconfig", cluster.ReadOnlyKubeconfig), "#")
	p := openLiveURL(t, page+"#"+token+"&p=live&res=pods&ns=default", Options{Width: 1366, Height: 768})
	has(p, headline, "Try kubectl -n default create deployment")

	const name = "web-8475ffffd-5kl7x"
	create(name)
	binding := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Binding", "metadata": map[string]any{"name": name}, "target": map[string]any{"kind": "Node", "name": "node-b"},
	}}
	if _, err := api.Create(ctx, binding, metav1.CreateOptions{}, "binding"); err != nil {
		t.Fatal(err)
	}
	has(p, headline, "ReplicaSet web-8475ffffd gained 1 Pod")
	followChange(p, "nodeName: node-b")
	has(p, headline, "MODIFIED for Pod "+name)
	entry := `informerscope.where('tag:byNode=node-b:default/` + name + `')`
	stepTo(p, "replaces the cached Pod")
	p.Wait("!" + entry)
	stepTo(p, "The index byNode now lists the Pod under node-b")
	p.Wait(entry)
	p.Shot("live-follow-index")

	// The simulated worker must read the Pod before it is deleted, or it gets NotFound.
	p.Wait(`!document.querySelector('[data-role=position]').textContent.includes('so far')`)

	// The replay stays while the Pod is deleted and the API server restarts.
	if err := api.Delete(ctx, name, *metav1.NewDeleteOptions(0)); err != nil {
		t.Fatal(err)
	}
	cluster.StopAPIServer()
	if err := cluster.StartAPIServer(ctx); err != nil {
		t.Fatal(err)
	}
	create("web-8475ffffd-zccgx")
	stepTo(p, "takes the key. It reads this version of the Pod")
	p.Wait(entry + ` && informerscope.where('key:default/` + name + `')`)

	p.Click("resume")
	list, err := api.List(ctx, metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	has(p, ".kick", fmt.Sprint(": ", len(list.Items), " object"))
	for _, o := range list.Items {
		p.Wait(`informerscope.where('obj:store:default/` + o.GetName() + `')`)
	}
}

// drawnWords is the texts of the SVG diagram, separated by spaces.
const drawnWords = `[...document.querySelectorAll('#stage text')].map(e => e.textContent).join(' ').replace(/\s+/g, ' ')`

func TestTheGraphsCountsMatchARealAPIServer(t *testing.T) {
	ctx := t.Context()
	cluster, err := testcluster.Start(ctx, testcluster.Options{Log: t.Output()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cluster.Stop() })
	config := cluster.AdminConfig()
	config.QPS = -1
	api := dynamic.NewForConfigOrDie(config).Resource(pods).Namespace("default")
	create := func(owner string, n int) {
		for i := range n {
			o := pod(fmt.Sprint(owner, "-", i))
			o.SetLabels(map[string]string{"owner": owner})
			o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: owner, UID: "1"}})
			if _, err := api.Create(ctx, o, metav1.CreateOptions{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	create("old", 30)
	page, token, _ := strings.Cut(startServer(t, "--kubeconfig", cluster.ReadOnlyKubeconfig), "#")
	p := Open(t, page+"#"+token+"&p=live&res=pods&ns=default", Options{Width: 1366, Height: 768}).Ready()
	wantCounts := func() {
		t.Helper()
		list, err := api.List(ctx, metav1.ListOptions{})
		if err != nil {
			t.Fatal(err)
		}
		p.Wait(fmt.Sprintf(`%s.includes(' %d objects')`, drawnWords, len(list.Items)))
		owned := map[string]int{}
		for _, o := range list.Items {
			owned[o.GetOwnerReferences()[0].Name]++
			p.Wait(`informerscope.where('obj:store:default/` + o.GetName() + `')`)
		}
		for owner, n := range owned {
			p.Wait(fmt.Sprintf(`/ %s: %d\b/.test(%s)`, owner, n, drawnWords))
		}
	}
	wantCounts()
	create("new", 45)
	wantCounts()
	if err := api.DeleteCollection(ctx, *metav1.NewDeleteOptions(0), metav1.ListOptions{LabelSelector: "owner=old"}); err != nil {
		t.Fatal(err)
	}
	wantCounts()
	p.Wait(`!informerscope.where('obj:store:default/old-0')`)
}
