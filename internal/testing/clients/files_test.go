//go:build cluster

package clients

import (
	"fmt"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// checkKubectlsFiles reads what kubectl prints for three pages of ConfigMaps. It uses a namespace of its own.
func checkKubectlsFiles(t *testing.T, admin *kubernetes.Clientset) {
	const namespace, count, writers = "files", 1200, 8
	if _, err := admin.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	configMaps := admin.CoreV1().ConfigMaps(namespace)
	configMap := func(i int, value string) *corev1.ConfigMap {
		return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("cm-%04d", i)}, Data: map[string]string{"value": value}}
	}
	var created sync.WaitGroup
	for first := range writers {
		created.Go(func() {
			for i := first; i < count; i += writers {
				if _, err := configMaps.Create(t.Context(), configMap(i, "items:\n- a\n---\nkind: List\n"), metav1.CreateOptions{}); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	created.Wait()

	for _, format := range []string{"json", "yaml", "kyaml"} {
		t.Run("get -o "+format, func(t *testing.T) {
			var out text
			if err := kubectl(t, proxyTo(t, admin).URL, &out, "get", "configmaps", "-n", namespace, "-o", format); err != nil {
				t.Fatal(err)
			}
			checkLoads(t, out.String(), count, 0, "input.imported")
		})
	}
	for i, c := range []struct{ flags, notices string }{
		{"--output-watch-events -o json", "input.imported"},
		{"--output-watch-events -o yaml", "input.imported"},
		{"-o json", "input.deletions input.imported"},
		{"-o yaml", "input.deletions input.imported"},
	} {
		t.Run("get -w "+c.flags, func(t *testing.T) {
			var out text
			var watching sync.WaitGroup
			proxy := proxyTo(t, admin)
			watching.Go(func() { // it fails when the proxy closes the connection
				_ = kubectl(t, proxy.URL, &out, strings.Fields("get configmaps -w -n "+namespace+" "+c.flags)...)
			})
			defer watching.Wait()
			defer proxy.CloseClientConnections()
			within(t, "kubectl lists", func() bool { return strings.Contains(out.String(), configMap(count-1, "").Name) })
			value := fmt.Sprint("update-", i)
			if _, err := configMaps.Update(t.Context(), configMap(0, value), metav1.UpdateOptions{}); err != nil {
				t.Fatal(err)
			}
			within(t, "kubectl prints the update", func() bool {
				_, rest, _ := strings.Cut(out.String(), value)
				return strings.Contains(rest, "uid") && strings.HasSuffix(rest, "\n")
			})
			checkLoads(t, out.String(), count, 1, c.notices)
		})
	}
}

// proxyTo lets kubectl use the account of a client.
func proxyTo(t *testing.T, client *kubernetes.Clientset) *httptest.Server {
	api := client.CoreV1().RESTClient().(*rest.RESTClient)
	address := api.Get().URL()
	proxy := httptest.NewServer(&httputil.ReverseProxy{Transport: api.Client.Transport, Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: address.Scheme, Host: address.Host})
	}})
	t.Cleanup(proxy.Close)
	return proxy
}

// checkLoads reads a file as analyze and why do, and as play, render and serve --replay do.
func checkLoads(t *testing.T, file string, objects, updates int, notices string) {
	open := func() *input.File {
		f, err := input.Open(strings.NewReader(file), input.MaxCLI)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	names, entries := map[string]bool{}, 0
	err := open().Watch(func(e watchfile.Entry) {
		names[e.Object.Ref.Name] = true
		entries++
	})
	if err != nil || len(names) != objects || entries != objects+updates {
		t.Errorf("got %d objects in %d entries and %v, want %d objects and %d updates", len(names), entries, err, objects, updates)
	}

	played, err := open().Trace()
	if err != nil {
		t.Fatal(err)
	}
	stored := 0
	for _, e := range played.Recorder.Since(1) {
		if e.Op == trace.StorePut {
			stored++
		}
	}
	var keys []string
	for _, notice := range played.Notices {
		keys = append(keys, notice.Key)
	}
	if stored != objects+updates || strings.Join(keys, " ") != notices {
		t.Errorf("the informer stored %d versions, with the notices %q; want %d and %q", stored, keys, objects+updates, notices)
	}
}
