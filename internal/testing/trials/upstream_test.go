//go:build trials

package trials

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/testing/watchdelay"
)

// download returns the read-only directory of a module version.
func (t Trial) download(module string) string {
	var info struct{ Dir string }
	t.Must(json.Unmarshal([]byte(t.Do(t.TempDir(), "go", "mod", "download", "-json", module)), &info))
	return info.Dir
}

// request sends YAML to the API server and returns the response. It retries on 404 and 429, which a
// new custom resource returns for a moment.
func (t Trial) request(c *testcluster.Cluster, method, path, body string) (response string) {
	client, err := rest.HTTPClientFor(c.AdminConfig())
	t.Must(err)
	t.WaitFor(path, func() bool {
		req, err := http.NewRequestWithContext(t.Context(), method, c.URL+path, strings.NewReader(body))
		t.Must(err)
		req.Header.Set("Content-Type", "application/yaml")
		if method == http.MethodPatch {
			req.Header.Set("Content-Type", "application/merge-patch+json")
		}
		resp, err := client.Do(req)
		t.Must(err)
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		t.Must(err)
		if response = string(text); resp.StatusCode >= 300 && resp.StatusCode != http.StatusNotFound && resp.StatusCode != http.StatusTooManyRequests {
			t.Fatalf("%s %s: %s", method, path, text)
		}
		return resp.StatusCode < 300
	})
	return response
}

func (t Trial) installCRD(c *testcluster.Cluster, file, collection string) {
	crd, err := os.ReadFile(file)
	t.Must(err)
	t.request(c, http.MethodPost, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", string(crd))
	t.request(c, http.MethodGet, collection, "")
}

// written counts the writes of reconciles that changed an object.
func written(a *analysis.Analysis, verb uint8, resource string) (n int) {
	for id, w := range a.Writes {
		effect, _ := a.Effect(analysis.WriteID(id))
		if effect == analysis.Changed && w.Reconcile != 0 && w.Verb == verb && a.Rec.Components()[w.Resource].Resource == resource {
			n++
		}
	}
	return n
}

func TestSampleController(test *testing.T) {
	const module, foos = "k8s.io/sample-controller", "/apis/samplecontroller.k8s.io/v1alpha1/namespaces/default/foos"
	t := New(test)
	program, c := t.Build(t.KubernetesModule(module), module), t.Cluster()
	t.installCRD(c, filepath.Join(t.download(module+"@"+upstream.ClientGoVersion), "artifacts/examples/crd-status-subresource.yaml"), foos)
	r := t.Record(c.AdminKubeconfig, false, program, "-kubeconfig", c.AdminKubeconfig) // it opens no port
	t.request(c, http.MethodPost, foos, "{apiVersion: samplecontroller.k8s.io/v1alpha1, kind: Foo, metadata: {name: web}, spec: {deploymentName: web, replicas: 1}}")
	for replicas := 1; replicas <= 8; replicas++ {
		t.request(c, http.MethodPatch, foos+"/web", fmt.Sprintf(`{"spec":{"replicas":%d}}`, replicas))
		t.Follow(r.Dir, "each Deployment write to be the cause of a reconcile", func(a *analysis.Analysis) bool {
			n := 0
			for id, cause := range a.Causes {
				if l := a.Link(analysis.CauseID(id)); cause.Reconcile != 0 && l.From != 0 && a.ObjectKind(a.Changes[l.Change].Informer) == "Deployment" {
					n++
				}
			}
			return n == replicas
		})
	}
	r.Kill()
	t.checkRecording(r.Dir)
	t.Log(t.Do(".", t.Informerscope, "analyze", r.Dir))
}

// delayPods returns a kubeconfig for a loopback proxy that delays the cluster's Pod watches.
func (t Trial) delayPods(c *testcluster.Cluster, delay time.Duration) string {
	target, err := url.Parse(c.URL)
	t.Must(err)
	next, err := rest.TransportFor(c.AdminConfig())
	t.Must(err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, proxy.ErrorLog = watchdelay.Transport{Next: next, Resource: "pods", Delay: delay}, log.New(io.Discard, "", 0)
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)
	name := filepath.Join(t.TempDir(), "kubeconfig")
	t.Must(os.WriteFile(name, fmt.Appendf(nil, "current-context: c\ncontexts: [{name: c, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: %q}}]", server.URL), 0o600))
	return name
}

const (
	rayAPI      = "/apis/ray.io/v1/namespaces/default/"
	rayTemplate = "rayStartParams: {}, template: {spec: {containers: [{name: ray, image: example.com/ray}]}}"
	rayCluster  = "{apiVersion: ray.io/v1, kind: RayCluster, metadata: {name: demo}, spec: {headGroupSpec: {" + rayTemplate + "}, " +
		"workerGroupSpecs: [{groupName: small, replicas: 3, minReplicas: 0, maxReplicas: 10, " + rayTemplate + "}]}}"
	rayPods = 4
	// maxPodWrites ends a run in which creating and deleting Pods does not settle.
	maxPodWrites = 300
)

// KubeRay v1.3.0 added expectations, so that a stale Pod list no longer leads to surplus Pods.
func TestKubeRay(test *testing.T) {
	t := New(test)
	for _, version := range []string{"v1.2.2", "v1.3.0"} {
		t.Run(version, func(t Trial) {
			dir := filepath.Join(t.TempDir(), "ray-operator")
			t.Must(os.CopyFS(dir, os.DirFS(t.download("github.com/ray-project/kuberay/ray-operator@"+version))))
			program, c := t.Build(dir, "."), t.Cluster()
			for _, resource := range []string{"rayclusters", "rayjobs", "rayservices"} {
				t.installCRD(c, filepath.Join(dir, "config/crd/bases/ray.io_"+resource+".yaml"), rayAPI+resource)
			}
			// "0" turns a listener off. Webhooks are off unless ENABLE_WEBHOOKS is set.
			r := t.Record(t.delayPods(c, 2*time.Second), false, program, "-metrics-addr=0", "-health-probe-bind-address=0", "-enable-leader-election=false")
			t.request(c, http.MethodPost, rayAPI+"rayclusters", rayCluster)
			t.Follow(r.Dir, "the Pods to settle", settled(10*time.Second))
			r.Kill()

			a := t.checkRecording(r.Dir)
			created, deleted := written(a, trace.VerbCreate, "pods"), written(a, trace.VerbDelete, "pods")
			t.Logf("%d Pods wanted, %d created, %d deleted\n%s", rayPods, created, deleted, t.Do(".", t.Informerscope, "analyze", r.Dir))
			var pods struct{ Items []struct{} }
			t.Must(json.Unmarshal([]byte(t.request(c, http.MethodGet, "/api/v1/pods", "")), &pods))
			interrupted := min(1, (created+deleted)/maxPodWrites) // an unsettled run can be killed during a write
			if d := len(pods.Items) - (created - deleted); max(d, -d) > interrupted {
				t.Errorf("the API server has %d Pods, but the recording accounts for %d", len(pods.Items), created-deleted)
			}
			warned := slices.ContainsFunc(rules.Find(a), func(f analysis.Finding) bool { return f.Kind == rules.StaleRead.Kind && f.Severity == analysis.Warning })
			if buggy := version == "v1.2.2"; warned != buggy || (created > rayPods) != buggy {
				t.Errorf("stale-read warning: %t, surplus Pods: %d; want both only in v1.2.2", warned, created-rayPods)
			}
		})
	}
}

// settled returns a condition that is true once enough Pods exist and none was written for a while.
func settled(quiet time.Duration) func(*analysis.Analysis) bool {
	writes, since := 0, time.Now()
	return func(a *analysis.Analysis) bool {
		if n := written(a, trace.VerbCreate, "pods") + written(a, trace.VerbDelete, "pods"); n != writes {
			writes, since = n, time.Now()
		}
		return writes >= maxPodWrites || writes >= rayPods && time.Since(since) > quiet
	}
}
