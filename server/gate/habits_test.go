//go:build cluster

package gate_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/upstream"
)

func TestKubectlConventionsOnARealCluster(t *testing.T) {
	r := startReal(t, upstream.Options{})
	r.create(t, "a")
	for name, test := range map[string]func(*testing.T){
		"resource names": r.testResourceNames, "discovery": r.testDiscovery, "requests": r.testRequests,
		"late CRD": r.testLateCRD, "namespaced role": r.testNamespacedRole, "metadata only": r.testMetadataKinds,
		"only namespaces": r.testOnlyNamespaces,
	} {
		t.Run(name, test)
	}
}

func (r *realGate) post(t *testing.T, path, body string) {
	t.Helper()
	if err := r.admin.RESTClient().Post().AbsPath(path).SetHeader("Content-Type", "application/json").Body([]byte(body)).Do(t.Context()).Error(); err != nil {
		t.Fatalf("POST %s: %v", path, err)
	}
}

func eventually(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for tries := 0; !ok(); tries++ {
		if tries > 600 {
			t.Fatalf("timed out waiting for %s", what)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// installCRD installs a CRD with the versions v1beta1 and v1.
func (r *realGate) installCRD(t *testing.T, group, kind, short, scope string) {
	t.Helper()
	const served = `"served":true,"schema":{"openAPIV3Schema":{"type":"object"}}`
	r.post(t, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", fmt.Sprintf(`{"metadata":{"name":"%[1]s.%[2]s"},
		"spec":{"group":%[2]q,"scope":%[3]q,"names":{"plural":%[1]q,"kind":%[4]q,"shortNames":[%[5]q]},
		"versions":[{"name":"v1beta1",%[6]s},{"name":"v1","storage":true,%[6]s}]}}`, strings.ToLower(kind)+"s", group, scope, kind, short, served))
	eventually(t, "discovery of "+group, func() bool {
		_, lists, _ := r.admin.ServerGroupsAndResources()
		return len(slices.DeleteFunc(lists, func(l *metav1.APIResourceList) bool {
			return !strings.HasPrefix(l.GroupVersion, group+"/") || len(l.APIResources) == 0
		})) == 2
	})
}

// proxy serves the cluster without a token, by default as its administrator.
func (r *realGate) proxy(t *testing.T, o upstream.Options) served {
	t.Helper()
	if o.Kubeconfig == "" {
		o.Kubeconfig = r.AdminKubeconfig
	}
	up, err := upstream.Load(o)
	if err != nil {
		t.Fatal(err)
	}
	return serve(t, gate.Config{Source: followed(t, up)})
}

func resourceFor(mapper meta.RESTMapper, name string) (schema.GroupVersionResource, error) {
	full, partial := schema.ParseResourceArg(name)
	if full != nil {
		if found, err := mapper.ResourceFor(*full); err == nil {
			return found, nil
		}
	}
	return mapper.ResourceFor(partial.WithVersion(""))
}

// testResourceNames compares every name of every resource with client-go's restmapper.
func (r *realGate) testResourceNames(t *testing.T) {
	r.installCRD(t, "example.com", "Widget", "wd", "Namespaced")
	r.installCRD(t, "clash.example", "Role", "widget", "Cluster")
	// With aggregated discovery, client-go resolves an ambiguous short name ("ev") in map order.
	discovery := memory.NewMemCacheClient(r.admin.WithLegacy())
	mapper := restmapper.NewShortcutExpander(restmapper.NewDeferredDiscoveryRESTMapper(discovery), discovery, nil)
	_, lists, err := discovery.ServerGroupsAndResources()
	if err != nil {
		t.Fatal(err)
	}
	names, compared := map[schema.GroupVersionResource][]string{}, 0
	for _, list := range lists {
		gv, _ := schema.ParseGroupVersion(list.GroupVersion)
		for _, api := range list.APIResources {
			if strings.Contains(api.Name, "/") {
				continue
			}
			for _, base := range append([]string{api.Name, api.SingularName, api.Kind}, api.ShortNames...) {
				for _, name := range []string{base, base + "." + gv.Group, base + "." + gv.Version + "." + gv.Group} {
					if want, err := resourceFor(mapper, name); err == nil {
						names[want] = append(names[want], name)
					}
				}
			}
		}
	}
	// Each round resolves one name per resource, so that discovery is not fetched for every name.
	for len(names) > 0 {
		var given []string
		var want []schema.GroupVersionResource
		for gvr, rest := range names {
			if slices.ContainsFunc(want, func(w schema.GroupVersionResource) bool { return w.GroupResource() == gvr.GroupResource() }) {
				continue // only one version of a resource is served
			}
			given, want = append(given, rest[0]), append(want, gvr)
			if names[gvr] = rest[1:]; len(rest) == 1 {
				delete(names, gvr)
			}
		}
		up, err := upstream.Load(upstream.Options{Kubeconfig: r.AdminKubeconfig, ResourceNames: given, MetadataOnly: true})
		if err != nil {
			t.Fatal(err)
		}
		if len(up.Resources()) != len(want) {
			t.Fatalf("%v resolved to %v", given, up.Resources())
		}
		for i, got := range up.Resources() {
			if compared++; want[i] != (schema.GroupVersionResource{Group: got.Group, Version: got.Version, Resource: got.Resource}) || got.Kind == "" {
				t.Errorf("%q resolved to %#v, client-go says %v", given[i], got, want[i])
			}
		}
	}
	if t.Logf("compared %d names", compared); compared < 500 {
		t.Error("too few names were compared")
	}
}

func (r *realGate) testDiscovery(t *testing.T) {
	names := []string{"quota", "crd"}
	for _, res := range gate.BuiltIn {
		names = append(names, res.String())
	}
	s := r.proxy(t, upstream.Options{ResourceNames: names, MetadataOnly: true})
	_, lists, err := client(t, &rest.Config{Host: s.url}).ServerGroupsAndResources()
	if err != nil {
		t.Fatal(err)
	}
	entry := func(a metav1.APIResource) string {
		return fmt.Sprintln(a.Name, a.SingularName, a.Kind, a.Namespaced, a.ShortNames, a.Categories)
	}
	compared := 0
	for _, list := range lists {
		stock, err := r.admin.ServerResourcesForGroupVersion(list.GroupVersion)
		if err != nil {
			t.Fatal(err)
		}
		for _, ours := range list.APIResources {
			if compared++; !slices.ContainsFunc(stock.APIResources, func(a metav1.APIResource) bool { return entry(a) == entry(ours) }) {
				t.Errorf("the API server has no entry %s", entry(ours))
			}
		}
	}
	if compared != len(names) {
		t.Errorf("discovery has %d resources, want %d", compared, len(names))
	}
}

func (r *realGate) testRequests(t *testing.T) {
	r.post(t, "/apis/events.k8s.io/v1/namespaces/default/events", `{"metadata":{"name":"e"},"eventTime":"2026-01-01T00:00:00.000000Z","type":"Normal",
		"reportingController":"default-scheduler","reportingInstance":"i","action":"Binding","reason":"Scheduled","regarding":{"namespace":"default","name":"a"}}`)
	if _, err := r.admin.CoreV1().Pods("default").Patch(t.Context(), "a", "application/merge-patch+json",
		[]byte(`{"status":{"podIP":"192.0.2.7","podIPs":[{"ip":"192.0.2.7"}]}}`), metav1.PatchOptions{}, "status"); err != nil {
		t.Fatal(err)
	}
	s := r.proxy(t, upstream.Options{ResourceNames: []string{"po", "deploy", "ev", "events.events.k8s.io", "clusterrole", "csr"}})
	eventually(t, "the pod's IP", func() bool { _, body := get(t, s, "/api/v1/pods"); return strings.Contains(body, "192.0.2.7") })
	describe := func(code int, v map[string]any) string {
		items, _ := v["items"].([]any)
		return fmt.Sprint(code, " ", v["kind"], " ", len(items))
	}
	api, ours := newDirect(t, r.AdminConfig()), direct{http.DefaultClient, s.url}
	const events, roles = "/apis/events.k8s.io/v1/events?fieldSelector=", "/apis/rbac.authorization.k8s.io/v1/clusterroles/"
	for _, path := range []string{"/version/", "/api/", "/api/v1/", "/apis/", "/apis/apps", "/apis/apps/", "/apis/apps/v1/",
		"/api/v1/pods?pretty=true&watch=False", "/api/v1/namespaces/default/pods/a?pretty=true", roles + "system:node", roles + "system%3Anode",
		"/api/v1/events?fieldSelector=source=default-scheduler", events + "reason=Scheduled", events + "regarding.name=a", events + "regarding.name=b",
		events + "reportingController=default-scheduler", "/api/v1/pods?fieldSelector=status.podIPs=192.0.2.7", "/api/v1/pods?fieldSelector=status.podIPs=",
		"/api/v1/pods?fieldSelector=spec.host=", "/apis/certificates.k8s.io/v1/certificatesigningrequests?fieldSelector=spec.signerName=x",
	} {
		if got, want := describe(ours.get(t, path)), describe(api.get(t, path)); got != want || !strings.HasPrefix(got, "200") {
			t.Errorf("GET %s = %s, the API server returns %s", path, got, want)
		}
	}
	if e := openWatch(t, s, "/api/v1/pods?watch=True").next(); e.Type != "ADDED" {
		t.Errorf("watch=True began with %s", e.Type)
	}
}

func (r *realGate) testLateCRD(t *testing.T) {
	s := r.proxy(t, upstream.Options{ResourceNames: []string{"pods", "gadgets.v1.late.example"}})
	r.installCRD(t, "late.example", "Gadget", "gd", "Cluster")
	const path = "/apis/late.example/v1/gadgets"
	r.post(t, path, `{"apiVersion":"late.example/v1","kind":"Gadget","metadata":{"name":"g"}}`)
	eventually(t, "the custom object", func() bool { _, body := get(t, s, path); return strings.Contains(body, `"kind":"Gadget"`) })
	for path, want := range map[string]string{path + "/g": `"kind":"Gadget"`, "/apis/late.example/v1": `"shortNames":["gd"]`} {
		if _, body := get(t, s, path); !strings.Contains(body, want) {
			t.Errorf("GET %s = %s, want %s", path, body, want)
		}
	}
}

func (r *realGate) testNamespacedRole(t *testing.T) {
	const rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/"
	r.post(t, "/api/v1/namespaces", `{"metadata":{"name":"shop"}}`)
	r.post(t, rbac+"roles", `{"metadata":{"name":"r"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["list","watch"]}]}`)
	r.post(t, rbac+"rolebindings", `{"metadata":{"name":"r"},"roleRef":{"kind":"Role","name":"r"},"subjects":[{"kind":"User","name":"dev"}]}`)
	config, err := clientcmd.LoadFromFile(r.AdminKubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	current := config.Contexts[config.CurrentContext]
	current.Namespace, config.AuthInfos[current.AuthInfo].Impersonate = "shop", "dev"
	file := filepath.Join(t.TempDir(), "config")
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	s := r.proxy(t, upstream.Options{Kubeconfig: file})
	var info gate.Info
	if _, body := get(t, s, "/informerscope/v1/info"); json.Unmarshal([]byte(body), &info) != nil || info.Start != (gate.Start{Resource: "pods", Namespace: "shop"}) {
		t.Errorf("info = %s, want a start at pods in shop", body)
	}
	if resp, _ := get(t, s, "/api/v1/pods"); resp.StatusCode != 403 {
		t.Errorf("all namespaces: status %d, want 403", resp.StatusCode)
	}
	eventually(t, "pods in shop", func() bool { resp, _ := get(t, s, "/api/v1/namespaces/shop/pods"); return resp.StatusCode == 200 })
}

func (r *realGate) testMetadataKinds(t *testing.T) {
	s := r.proxy(t, upstream.Options{MetadataOnly: true})
	eventually(t, "the pod", func() bool { return len(listOf(t, s, "/api/v1/pods").Items) > 0 })
	for _, path := range []string{"", "/a", "?watch=1&timeoutSeconds=1"} {
		for agent, kind := range map[string]string{"kubectl/v1.37.2": "Pod", "curl": "PartialObjectMetadata"} {
			if _, body := get(t, s, pods+path, "User-Agent: "+agent); !strings.Contains(body, `"kind":"`+kind+`"`) || strings.Contains(body, "in-the-spec") {
				t.Errorf("GET pods%s as %s = %s, want metadata of kind %s", path, agent, body, kind)
			}
		}
	}
}

func (r *realGate) testOnlyNamespaces(t *testing.T) {
	for _, ns := range []string{"web", "web-dev", "payroll"} {
		r.post(t, "/api/v1/namespaces", `{"metadata":{"name":"`+ns+`"}}`)
		r.post(t, "/api/v1/namespaces/"+ns+"/configmaps", `{"metadata":{"name":"`+ns+`","labels":{"team":"`+ns+`"}}}`)
	}
	up, err := upstream.Load(upstream.Options{Kubeconfig: r.AdminKubeconfig, ResourceNames: []string{"cm"}})
	if err != nil {
		t.Fatal(err)
	}
	s := serve(t, gate.Config{Source: hub.New(t.Context(), up, nil).RestrictTo("web", "web-dev")})
	proxy := client(t, &rest.Config{Host: s.url})
	for selector, want := range map[string]string{"": "[web-dev web]", "team=web": "[web]", "team=payroll": "[]"} {
		eventually(t, want, func() bool {
			list, err := proxy.CoreV1().ConfigMaps("").List(t.Context(), metav1.ListOptions{LabelSelector: selector, Limit: 500})
			if err != nil {
				t.Fatal(err)
			}
			var names []string
			for _, o := range list.Items {
				names = append(names, o.Name)
			}
			return fmt.Sprint(names) == want
		})
	}
	for _, path := range []string{"configmaps?watch=1", "namespaces/payroll/configmaps", "namespaces/payroll/configmaps/payroll"} {
		if resp, body := get(t, s, "/api/v1/"+path); resp.StatusCode != 403 || !strings.Contains(body, "web, web-dev") {
			t.Errorf("GET %s = %s, want a 403 that names the served namespaces", path, body)
		}
	}
}
