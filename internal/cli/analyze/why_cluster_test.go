//go:build cluster

package analyze

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

func TestWhyOnARealAPIServer(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c, err := testcluster.Start(t.Context(), testcluster.Options{Log: t.Output()})
	check(err)
	t.Cleanup(func() { check(c.Stop()) })
	admin, err := rest.HTTPClientFor(c.AdminConfig())
	check(err)
	send := func(method, path, body string) (uid string) {
		t.Helper()
		req, err := http.NewRequest(method, c.URL+path, strings.NewReader(body))
		check(err)
		req.Header.Set("Content-Type", "application/json")
		resp, err := admin.Do(req)
		check(err)
		defer resp.Body.Close()
		data, _ := io.ReadAll(resp.Body)
		var o struct{ Metadata struct{ UID string } }
		if json.Unmarshal(data, &o) != nil || resp.StatusCode >= 300 {
			t.Fatalf("%s %s: %s", method, path, data)
		}
		return o.Metadata.UID
	}
	const core = "/api/v1/namespaces/shop/"
	send("POST", "/api/v1/namespaces", `{"metadata":{"name":"shop"}}`)
	send("POST", core+"serviceaccounts", `{"metadata":{"name":"default"}}`)
	owner := send("POST", core+"configmaps", `{"metadata":{"name":"top"}}`)
	owned := fmt.Sprintf(`"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"top","uid":%q}]`, owner)
	for i := range 260 { // the blocker is on the second page
		send("POST", core+"secrets", fmt.Sprintf(`{"metadata":{"name":"a%d",%s}}`, i, owned))
	}
	secret := send("POST", core+"secrets", `{"metadata":{"name":"z","finalizers":["example.com/hold"],`+owned+`},"stringData":{"k":"v"}}`)
	send("DELETE", core+"secrets/z", "")
	send("POST", core+"events", fmt.Sprintf(`{"metadata":{"name":"e"},"type":"Warning","reason":"CleanupFailed","involvedObject":{"namespace":"shop","uid":%q}}`, secret))

	// The proxy sees every request of the command.
	var mu sync.Mutex
	var wrong []string
	var requests atomic.Int64 // after discovery
	target, err := url.Parse(c.URL)
	check(err)
	forward := &httputil.ReverseProxy{Transport: admin.Transport, Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		clusterWide := r.URL.Query().Has("limit") && !strings.Contains(r.URL.Path, "/namespaces/") && r.URL.Query().Get("fieldSelector") != "spec.nodeName=n1"
		if strings.HasPrefix(r.URL.Path, "/api/v1/") || strings.Contains(r.URL.Path, "/namespaces/") {
			requests.Add(1)
		}
		readsSecrets := strings.Contains(r.URL.Path, "/secrets") && !strings.Contains(r.Header.Get("Accept"), "PartialObjectMetadata")
		if r.Method != "GET" || clusterWide || readsSecrets {
			mu.Lock()
			wrong = append(wrong, r.Method+" "+r.URL.String())
			mu.Unlock()
		}
		forward.ServeHTTP(w, r)
	}))
	defer proxy.Close()
	proxied := filepath.Join(t.TempDir(), "config")
	check(os.WriteFile(proxied, fmt.Appendf(nil, `{"current-context":"c","contexts":[{"name":"c","context":{"cluster":"c","namespace":"shop"}}],"clusters":[{"name":"c","cluster":{"server":%q}}]}`, proxy.URL), 0o600))

	expect := func(kubeconfig, args string, wantCode int, wants ...string) {
		t.Helper()
		code, out, errs := run(t, "", append(strings.Fields("why "+args), "--kubeconfig", kubeconfig)...)
		for _, want := range wants {
			if code != wantCode || !strings.Contains(out+errs, want) {
				t.Errorf("why %s: exit %d, want %d and %q in\n%s%s", args, code, wantCode, want, out, errs)
			}
		}
	}
	expect(proxied, "cm/top", 0, "Look first at Secret shop/z", "Finalizer example.com/hold", "CleanupFailed")
	expect(proxied, "secret/shop/z", 0, "Secret shop/z is blocked", "Owned by ConfigMap shop/top")
	expect(proxied, "cm/other", 1, `there is no ConfigMap "other" in namespace shop`)
	expect(proxied, "recordings/monday", 1, "no such file", `no resource type "recordings"`)
	expect(c.ReadOnlyKubeconfig, "cm/top -n shop", 0, "You may not read", "secrets")
	expect(c.ReadOnlyKubeconfig, "secret/z -n shop", 1, "you may not read", "can-i get secrets -n shop --context ")

	// A Deployment with 11 ReplicaSets, each with a Pod that lacks another ConfigMap.
	const apps = "/apis/apps/v1/namespaces/shop/"
	ownedBy := func(kind, name, uid string) string {
		return fmt.Sprintf(`"ownerReferences":[{"apiVersion":"apps/v1","kind":%q,"name":%q,"uid":%q}]`, kind, name, uid)
	}
	spec := func(labels string) string {
		return fmt.Sprintf(`"spec":{"selector":{"matchLabels":%s},"template":{"metadata":{"labels":%[1]s},"spec":{"containers":[{"name":"c","image":"i"}]}}}`, labels)
	}
	web := send("POST", apps+"deployments", `{"metadata":{"name":"web"},`+spec(`{"app":"web"}`)+`}`)
	for i := range 11 {
		name := fmt.Sprint("web-", i)
		labels := fmt.Sprintf(`{"app":"web","pod-template-hash":%q}`, name)
		set := send("POST", apps+"replicasets", fmt.Sprintf(`{"metadata":{"name":%q,"labels":%s,%s},%s}`, name, labels, ownedBy("Deployment", "web", web), spec(labels)))
		send("POST", core+"pods", fmt.Sprintf(`{"metadata":{"name":%q,"labels":%s,%s},"spec":{"nodeName":"n1","automountServiceAccountToken":false,
			"containers":[{"name":"c","image":"i","envFrom":[{"configMapRef":{"name":%[1]q}}]}]}}`, name, labels, ownedBy("ReplicaSet", name, set)))
	}
	send("POST", core+"services", `{"metadata":{"name":"web"},"spec":{"selector":{"app":"web"},"ports":[{"port":80}]}}`)
	send("POST", "/api/v1/nodes", `{"metadata":{"name":"n1"}}`)
	send("POST", "/api/v1/namespaces/default/events", `{"metadata":{"name":"e"},"reason":"Rebooted","involvedObject":{"kind":"Node","name":"n1","uid":"n1"}}`)
	for object, want := range map[string]string{"deploy web": "Look first at ConfigMap shop/web-", "svc/web": "does not exist", "node/n1": "Rebooted"} {
		requests.Store(0)
		expect(proxied, object, 0, want, "Pod shop/web-")
		if n := requests.Load(); n > 15 {
			t.Errorf("why %s sent %d requests after discovery", object, n)
		}
	}
	expect(proxied, "deploy/web --json", 0, "\n"+`  "verdict": "blocked"`)
	for _, question := range []string{"-n shop", "ns/shop"} {
		expect(proxied, question, 0, "Namespace shop", "1. ConfigMap shop/web-", "does not exist")
		expect(c.ReadOnlyKubeconfig, question, 0, " blocked · ", "You may not read", "secrets")
	}
	expect(proxied, "-n typo", 1, `there is no Namespace "typo"`)

	// Among more custom resources than there are requests, one should create a missing ConfigMap.
	const crd = `{"metadata":{"name":"%[2]ss.example.com"},"spec":{"group":"example.com","scope":"Namespaced","names":{"kind":%[1]q,"plural":"%[2]ss"},
		"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}`
	for _, kind := range strings.Fields("SyncedConfigMap Ka Kb Kc Kd Ke Kf Kg Kh Ki Kj Kk Kl Km Kn") {
		send("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", fmt.Sprintf(crd, kind, strings.ToLower(kind)))
	}
	check(wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		_, _, errs := run(t, "", "why", "kn/x", "--kubeconfig", proxied)
		return strings.Contains(errs, "there is no Kn"), nil
	}))
	send("POST", "/apis/example.com/v1/namespaces/shop/syncedconfigmaps",
		`{"apiVersion":"example.com/v1","kind":"SyncedConfigMap","metadata":{"name":"web-3"},"status":{"error":"the repository is gone"}}`)
	requests.Store(0)
	expect(proxied, "pod/web-3", 0, "Look first at SyncedConfigMap shop/web-3", "the repository is gone")
	if n := requests.Load(); n > 15 {
		t.Errorf("the search sent %d requests after discovery", n)
	}

	send("DELETE", core+"configmaps/top", "")
	expect(proxied, "secret/z", 0, "ConfigMap shop/top, which does not exist")
	send("DELETE", "/api/v1/namespaces/shop", "")
	expect(proxied, "ns/shop", 0, "Look first at Secret shop/z")
	mu.Lock()
	defer mu.Unlock()
	if len(wrong) > 0 {
		t.Errorf("requests that write, list the cluster or read a Secret: %q", wrong)
	}
}
