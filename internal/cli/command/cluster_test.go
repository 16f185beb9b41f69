//go:build cluster && unix

package command

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/server/gate"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestCommandsOnARealAPIServer(t *testing.T) {
	c := must(testcluster.Start(t.Context(), testcluster.Options{Log: t.Output()}))
	t.Cleanup(func() { must(0, c.Stop()) })
	t.Run("sign-in", func(t *testing.T) { testSignIn(t, c) }) // alone, because it starts many processes
	var checks sync.WaitGroup                                 // they mostly wait, so they need not share the cores as t.Parallel does
	for name, test := range map[string]func(*testing.T, *testcluster.Cluster){
		"record and replay": testRecordAndReplay, "odd names": testOddNames, "completion": testCompletionDoesNotPrompt, "expiry": testPromptAfterExpiry,
		"annotations of Secrets": testSecretAnnotations,
	} {
		checks.Go(func() { t.Run(name, func(t *testing.T) { test(t, c) }) })
	}
	checks.Wait()
	t.Run("dead API group", func(t *testing.T) { testDeadGroup(t, c) }) // last, because it stays dead
}

func testOddNames(t *testing.T, c *testcluster.Cluster) {
	names := []string{"team#1", "Cluster Admins", "jo+ops@example.com", "管理员", "a?b=c&d", "a,b", "a;b", "system:odd", `a\b`, `"quoted"`,
		"<b>", "...", "..a", ".a", "-a-", " a ", "a=b!c", "[a]{b}|^~`$*'()", "🚀", "x.yaml", "exec", "a\nb", strings.Repeat("long", 100)}
	roles := must(kubernetes.NewForConfig(c.AdminConfig())).RbacV1().Roles("default")
	uids := map[string]string{}
	for _, name := range names {
		role := &rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Name: name}}
		uids[name] = string(must(roles.Create(t.Context(), role, metav1.CreateOptions{})).UID)
	}
	server := start(t, nil, "serve", "--resources", "roles", "--kubeconfig", c.AdminKubeconfig).awaitServer()
	proxied := must(kubernetes.NewForConfig(&rest.Config{Host: server.url, QPS: -1})).RbacV1().Roles("default")
	if listed := must(proxied.List(t.Context(), metav1.ListOptions{})).Items; len(listed) != len(names) {
		t.Errorf("%d of %d Roles are listed", len(listed), len(names))
	}
	for _, name := range names {
		if role, err := proxied.Get(t.Context(), name, metav1.GetOptions{}); err != nil || string(role.UID) != uids[name] {
			t.Errorf("client-go cannot get %q: %v", name, err)
		}
		path := "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles/" + url.PathEscape(name) // as the web app builds it
		server.expect(path, http.StatusOK, uids[name])
		if code, _, stderr := called(t, "", "informerscope", "why", "role/"+name, "--kubeconfig", c.AdminKubeconfig); code != 0 {
			t.Errorf("why role/%q: exit code %d: %s", name, code, stderr)
		}
	}
	for _, name := range []string{"a,b", "a=b!c", `a\b`, "管理员"} { // a field selector escapes some of them
		code, _, stderr := called(t, "", "informerscope", "watch", "role/"+name, "--for=1ms", "--serve=false", "--kubeconfig", c.AdminKubeconfig)
		if code != 0 {
			t.Errorf("watch role/%q: exit code %d: %s", name, code, stderr)
		}
	}
}

func testDeadGroup(t *testing.T, c *testcluster.Cluster) {
	const (
		apiService = `{"metadata":{"name":"v1.dead.example.com"},"spec":{"group":"dead.example.com","version":"v1","groupPriorityMinimum":100,
			"versionPriority":100,"insecureSkipTLSVerify":true,"service":{"namespace":"default","name":"does-not-exist"}}}`
		widgets = "widgets.v1.dead.example.com"
		named   = "the API group dead.example.com/v1 is unavailable"
	)
	admin := must(kubernetes.NewForConfig(c.AdminConfig())).RESTClient()
	must(admin.Post().AbsPath("/apis/apiregistration.k8s.io/v1/apiservices").Body([]byte(apiService)).DoRaw(t.Context()))
	eventually(t, "the group is listed and fails", func() bool {
		code := 0
		admin.Get().AbsPath("/apis/dead.example.com/v1").Do(t.Context()).StatusCode(&code)
		return code == http.StatusServiceUnavailable && strings.Contains(string(must(admin.Get().AbsPath("/apis").DoRaw(t.Context()))), "dead.example.com")
	})

	server := start(t, nil, "serve", "--resources", widgets+",configmaps", "--kubeconfig", c.AdminKubeconfig).awaitServer()
	server.await(named)
	server.expect("/api/v1/configmaps", http.StatusOK, "ConfigMapList")
	server.expect("/apis/dead.example.com/v1/widgets", http.StatusServiceUnavailable, named)
	var info gate.Info
	_, body := server.get("/informerscope/v1/info")
	must(0, json.Unmarshal([]byte(body), &info))
	isNamed := slices.ContainsFunc(info.Feeds, func(f gate.Feed) bool { return f.Message == named })
	if info.Upstream.State != "up" || info.Start.Resource != "configmaps" || !isNamed || strings.Contains(server.output(), "API server") {
		t.Errorf("info = %s\nlog:\n%s", body, server.output())
	}

	for _, row := range []struct {
		args string
		code int
		want string
	}{
		{"serve --resources " + widgets, 1, named},
		{"record -o - " + widgets, 1, named},
		{"record -o - widgets", 2, "unavailable API: dead.example.com/v1"},
		{"record -o - --for 1s roles", 0, named},
		{"watch --serve=false --for 1ms configmaps," + widgets, 0, named},
		{"watch --serve=false " + widgets, 2, named},
		{"why " + widgets + "/a", 1, "unavailable API: dead.example.com/v1"},
		{"why namespace/default", 0, "Namespace default"},
	} {
		args := slices.Concat([]string{"informerscope"}, strings.Fields(row.args), []string{"--kubeconfig", c.AdminKubeconfig})
		code, stdout, stderr := called(t, "", args...)
		if code != row.code || !strings.Contains(stdout+stderr, row.want) || strings.Contains(stderr, "unreachable") {
			t.Errorf("%s: exit code %d, want %d and %q in:\n%s", row.args, code, row.code, row.want, stderr)
		}
	}
}

// server is a running serve command.
type server struct {
	*process
	url string
}

func (p *process) awaitServer() server {
	p.t.Helper()
	p.await("msg=serving")
	return server{p, serverURL.FindString(p.output())}
}

func (s server) get(path string) (code int, body string) {
	resp := must(http.Get(s.url + path))
	defer resp.Body.Close()
	return resp.StatusCode, string(must(io.ReadAll(resp.Body)))
}

func (s server) expect(path string, wantCode int, want string) {
	s.t.Helper()
	if code, body := s.get(path); code != wantCode || !strings.Contains(body, want) {
		s.t.Errorf("GET %s = %d %.300s, want %d and %q", path, code, body, wantCode, want)
	}
}

// writeFile returns the path of a new file.
func writeFile(t *testing.T, format string, args ...any) string {
	path := filepath.Join(t.TempDir(), "file")
	must(0, os.WriteFile(path, fmt.Appendf(nil, format, args...), 0o600))
	return path
}
