package serve

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// BenchmarkPeakRSS measures a server process that caches 8 kB pods and sends all of them to a
// client twice: as a streaming list and as a list.
//
// INFORMERSCOPE_BINARY names the binary to measure; the default is this test binary, which has no
// web app. If INFORMERSCOPE_BASELINE names a build of f850b58, that is measured too, and the
// benchmark fails above 40% of its peak.
func BenchmarkPeakRSS(b *testing.B) {
	binary, earlier := cmp.Or(os.Getenv("INFORMERSCOPE_BINARY"), os.Args[0]), baseline.Command()
	for _, pods := range []int{20_000, 50_000} {
		b.Run(fmt.Sprint("pods=", pods), func(b *testing.B) {
			var peak float64
			for b.Loop() {
				peak = max(peak, peakRSS(b, binary, pods))
			}
			b.ReportMetric(peak, "MB")
			if earlier == "" || pods != 20_000 {
				return
			}
			before := peakRSS(b, earlier, pods)
			b.ReportMetric(before, "baseline-MB")
			if peak > 0.4*before {
				b.Errorf("peak RSS is %.0f MB, want at most 40%% of %.0f MB", peak, before)
			}
		})
	}
}

// podServer serves n pods of 8 kB, of which 3.3 kB are managedFields. Like kube-apiserver, it
// returns the list at resourceVersion=0 as a single page.
func podServer(n int) http.HandlerFunc {
	var env, managed strings.Builder
	for i := range 57 {
		fmt.Fprintf(&env, `{"name":"SETTING_%02d","value":"https://service-%02[1]d.shop.svc.cluster.local"},`, i)
		fmt.Fprintf(&managed, `"k:{\"name\":\"SETTING_%02d\"}":{"f:name":{},"f:value":{}},`, i)
	}
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.URL.Query().Has("watch") {
			w.(http.Flusher).Flush()
			<-r.Context().Done()
			return
		}
		fmt.Fprintf(w, `{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"%d"},"items":[`, n)
		for i, comma := 1, ""; i <= n && r.URL.Query().Has("resourceVersion"); i, comma = i+1, "," {
			fmt.Fprintf(w, `%s{"metadata":{"name":"checkout-7d9f8c6b5d-%05d","uid":"%036[2]d","resourceVersion":"%[2]d","namespace":"team-%[3]d",`+
				`"labels":{"app.kubernetes.io/name":"checkout","pod-template-hash":"7d9f8c6b5d","tier":"backend"},`+
				`"managedFields":[{"manager":"kube-controller-manager","fieldsV1":{%[4]s".":{}}}]},"spec":{"nodeName":"node-%[3]d",`+
				`"containers":[{"name":"app","image":"registry.example/checkout:1.2.3","env":[%[5]s{"name":"LAST"}]}]},"status":{"phase":"Running"}}`,
				comma, i, i%200, &managed, &env)
		}
		fmt.Fprint(w, "]}")
	}
}

// peakRSS returns the peak resident set size in MB.
func peakRSS(b *testing.B, binary string, pods int) float64 {
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	cluster := httptest.NewServer(podServer(pods))
	defer cluster.Close()
	config := filepath.Join(b.TempDir(), "config")
	must(os.WriteFile(config, []byte(kubeconfig(cluster.URL, "")), 0o600))
	server := exec.Command(binary, "serve", "--kubeconfig", config, "--public", "--listen", "127.0.0.1:0")
	server.Env = []string{asServer + "=1"}
	stdout, err := server.StdoutPipe()
	must(err)
	must(server.Start())
	defer func() { _, _ = server.Process.Kill(), server.Wait() }()
	var url string
	_, err = fmt.Fscanln(stdout, &url)
	must(err)
	get := func(path string) io.Reader {
		resp, err := http.Get(url + path)
		must(err)
		b.Cleanup(func() { resp.Body.Close() })
		if resp.StatusCode != http.StatusOK {
			b.Fatalf("%s: GET %s: %s", binary, path, resp.Status)
		}
		return resp.Body
	}

	_, err = io.Copy(io.Discard, get("web/dist/app.wasm"))
	must(err)
	streamed := 0
	events := bufio.NewScanner(get("api/v1/pods?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true"))
	for events.Scan() && strings.HasPrefix(events.Text(), `{"type":"ADDED"`) {
		streamed++
	}
	var list struct{ Items []struct{} }
	must(json.NewDecoder(get("api/v1/pods")).Decode(&list))
	if streamed != pods || len(list.Items) != pods {
		b.Fatalf("%s streamed %d and listed %d pods, want %d", binary, streamed, len(list.Items), pods)
	}

	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", server.Process.Pid))
	must(err)
	var kib float64
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	_, err = fmt.Sscan(peak, &kib)
	must(err)
	return kib * 1024 / 1e6
}
