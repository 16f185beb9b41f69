package watch

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// fakeServer is an API server with ConfigMaps, Secrets, Events, forbidden Pods and a broken aggregated API.
type fakeServer struct {
	kubeconfig string
	objects    int         // unchanging ConfigMaps
	padding    int         // bytes in each ConfigMap
	events     chan string // for the watch of ConfigMaps; "" ends that watch

	mu       sync.Mutex
	requests []string
	crds     int                         // resources in the group example.com
	refusal  int                         // if it is not 0, the status of every response
	faults   map[string]http.HandlerFunc // replace the responses for a PATH, or for "watch PATH"
	ended    chan struct{}               // closing it ends all watches
}

// change alters the server and ends all watches.
func (f *fakeServer) change(alter func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	alter()
	close(f.ended)
	f.ended = make(chan struct{})
}

func newFakeServer(tb testing.TB) *fakeServer {
	f := &fakeServer{events: make(chan string), ended: make(chan struct{}), kubeconfig: filepath.Join(tb.TempDir(), "kubeconfig")}
	server := httptest.NewServer(f)
	tb.Cleanup(server.Close)
	config := "apiVersion: v1\nkind: Config\ncurrent-context: test\ncontexts: [{name: test, context: {cluster: test}}]\nclusters: [{name: test, cluster: {server: %q}}]\n"
	if err := os.WriteFile(f.kubeconfig, fmt.Appendf(nil, config, server.URL), 0o600); err != nil {
		tb.Fatal(err)
	}
	return f
}

func (f *fakeServer) count(parts ...string) (n int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, request := range f.requests {
		missing := false
		for _, part := range parts {
			missing = missing || !strings.Contains(request, part)
		}
		if !missing {
			n++
		}
	}
	return n
}

// configMap returns a ConfigMap in which the manager "looper" has written a timestamp.
func (f *fakeServer) configMap(name string, version int) string {
	var data, owned strings.Builder
	for i := range f.padding / 100 {
		fmt.Fprintf(&data, `,"key%03d":%q`, i, strings.Repeat("v", 75))
		fmt.Fprintf(&owned, `,"f:key%03d":{}`, i)
	}
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":%q,"namespace":"default","resourceVersion":"%d",`+
		`"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"PRIVATE"},`+
		`"managedFields":[{"manager":"looper","operation":"Update","fieldsV1":{"f:data":{"f:syncedAt":{}%s}}}]},"data":{"syncedAt":%q%s}}`,
		name, version, &owned, time.Unix(1_800_000_000+int64(version), 0).UTC().Format(time.RFC3339), &data)
}

func (f *fakeServer) modify(name string, version int) {
	f.events <- `{"type":"MODIFIED","object":` + f.configMap(name, version) + "}"
}

func (f *fakeServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	f.requests = append(f.requests, r.Method+" "+r.URL.RequestURI()+" "+r.Header.Get("Accept"))
	crds, refusal, ended, fault := f.crds, f.refusal, f.ended, f.faults[r.URL.Path]
	if r.URL.Query().Has("watch") && fault == nil {
		fault = f.faults["watch "+r.URL.Path]
	}
	f.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	resource := func(name, kind string) string {
		return fmt.Sprintf(`{"name":%q,"kind":%q,"namespaced":true,"verbs":["list","watch"]}`, name, kind)
	}
	switch path := r.URL.Path; {
	case fault != nil:
		fault(w, r)
	case refusal != 0:
		w.WriteHeader(refusal)
	case path == "/version":
		fmt.Fprint(w, `{}`)
	case path == "/api":
		fmt.Fprint(w, `{"kind":"APIVersions","versions":["v1"]}`)
	case path == "/apis":
		groups := `{"name":"metrics.example.com","versions":[{"groupVersion":"metrics.example.com/v1","version":"v1"}]}`
		if crds > 0 {
			groups += `,{"name":"example.com","versions":[{"groupVersion":"example.com/v1","version":"v1"}]}`
		}
		fmt.Fprintf(w, `{"kind":"APIGroupList","groups":[%s]}`, groups)
	case path == "/apis/example.com/v1":
		all := make([]string, crds)
		for i := range all {
			all[i] = resource(fmt.Sprintf("w%ds", i), fmt.Sprint("W", i))
		}
		fmt.Fprintf(w, `{"kind":"APIResourceList","groupVersion":"example.com/v1","resources":[%s]}`, strings.Join(all, ","))
	case strings.HasPrefix(path, "/apis/example.com/") && crds == 0:
		w.WriteHeader(http.StatusNotFound)
	case path == "/api/v1":
		fmt.Fprintf(w, `{"kind":"APIResourceList","groupVersion":"v1","resources":[%s,%s,%s,%s]}`,
			resource("configmaps", "ConfigMap"), resource("secrets", "Secret"), resource("events", "Event"), resource("pods", "Pod"))
	case strings.HasSuffix(path, "/w0s") && f.count("/w0s") == 2: // its watch cache is not filled yet
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusTooManyRequests)
	case strings.HasPrefix(path, "/apis/metrics."):
		w.WriteHeader(http.StatusServiceUnavailable)
	case strings.HasSuffix(path, "/pods"):
		w.WriteHeader(http.StatusForbidden)
	case r.URL.Query().Get("watch") == "":
		from, _ := strconv.Atoi(r.URL.Query().Get("continue"))
		n, next := f.objects-from, ""
		if limit, _ := strconv.Atoi(r.URL.Query().Get("limit")); 0 < limit && limit < n {
			n, next = limit, strconv.Itoa(from+limit)
		}
		items := make([]string, n)
		for i := range items {
			items[i] = f.configMap(fmt.Sprint("idle-", from+i), 1)
			if strings.HasPrefix(r.Header.Get("Accept"), metadataList) {
				metadata, _, _ := strings.Cut(items[i], `,"data":`)
				items[i] = metadata + "}"
			}
		}
		fmt.Fprintf(w, `{"apiVersion":"v1","kind":"ConfigMapList","metadata":{"resourceVersion":"1","continue":%q},"items":[%s]}`, next, strings.Join(items, ","))
	default:
		f.watch(w, r, ended)
	}
}

func (f *fakeServer) watch(w http.ResponseWriter, r *http.Request, ended chan struct{}) {
	events := f.events
	if !strings.HasSuffix(r.URL.Path, "/configmaps") {
		events = nil
	}
	for {
		w.(http.Flusher).Flush()
		select {
		case event := <-events:
			fmt.Fprintln(w, event)
			if event == "" || strings.Contains(event, `"ERROR"`) {
				return
			}
		case <-ended:
			return
		case <-r.Context().Done():
			return
		}
	}
}
