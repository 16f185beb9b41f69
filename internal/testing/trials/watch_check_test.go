//go:build trials

package trials

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
)

// faultyProxy returns the kubeconfig of a proxy that answers the first probe with a status, and every
// request for Leases with 503.
func (t Trial) faultyProxy(c *testcluster.Cluster, firstProbe int) string {
	target, err := url.Parse(c.URL)
	t.Must(err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(c.AdminConfig())
	t.Must(err)
	var probed atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/version" && !probed.Swap(true):
			w.WriteHeader(firstProbe)
		case strings.HasSuffix(r.URL.Path, "/leases"):
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			proxy.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	const config = "{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a, cluster: {server: %q}}]}"
	path := filepath.Join(t.TempDir(), "kubeconfig")
	t.Must(os.WriteFile(path, fmt.Appendf(nil, config, server.URL), 0o600))
	return path
}

func TestWatchFailsOnlyIfItCouldNotWatch(test *testing.T) {
	t := New(test)
	c, _ := t.auditedCluster()
	for _, check := range []struct {
		kubeconfig, args string
		code             int
		want             string
	}{
		{c.AdminKubeconfig, "configmaps -n default", 0, "Nothing changed."},
		{c.AdminKubeconfig, "configmaps -n missing", 1, "--fail-on: Cannot watch namespace missing"},
		{c.ReadOnlyKubeconfig, "pods,roles -n default", 1, "--fail-on: Not allowed to watch roles"},
		{c.ReadOnlyKubeconfig, "-n default", 0, "not everything could be watched"},
		{t.faultyProxy(c, http.StatusTooManyRequests), "-n default", 0, "Cannot watch leases"},
		{t.faultyProxy(c, http.StatusInternalServerError), "-n default", 0, "reachable again"},
		{t.faultyProxy(c, http.StatusTooManyRequests), "pods,leases -n default", 1, "--fail-on: Cannot watch leases"},
	} {
		args := append(strings.Fields("watch --serve=false --for 2s --fail-on all "+check.args), "--kubeconfig", check.kubeconfig)
		cmd := exec.CommandContext(t.Context(), t.Informerscope, args...)
		out, _ := cmd.CombinedOutput() // the exit code is checked
		t.Logf("%s:\n%s", check.args, out)
		if code := cmd.ProcessState.ExitCode(); code != check.code || !strings.Contains(string(out), check.want) {
			t.Errorf("%s: got exit code %d, want %d and %q", check.args, code, check.code, check.want)
		}
	}
}
