package gate_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/server/gate"
)

const (
	demoPath = "/informerscope/v1/demo/"
	loopback = "127.0.0.1:40000"
)

// clientOf returns a GET function that uses no sockets. The gate sees the address from.
func clientOf(t *testing.T, c gate.Config, from string) func(path string, header ...string) (int, string) {
	t.Helper()
	c.Hosts = []string{"example.com"}
	g, err := gate.New(c)
	if err != nil {
		t.Fatal(err)
	}
	return func(path string, header ...string) (int, string) {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
		r.RemoteAddr = from
		if len(header) == 2 {
			r.Header.Set(header[0], header[1])
		}
		w := httptest.NewRecorder()
		g.ServeHTTP(w, r)
		return w.Code, w.Body.String()
	}
}

func TestDemoActions(t *testing.T) {
	d := stillDemo()
	get := clientOf(t, gate.Config{Source: followed(t, d), Bugs: d}, loopback)
	if _, info := get("/informerscope/v1/info"); !strings.Contains(info, `"actions":["scale","rollout","delete","bad-image","undo","drain","job","rollout-statefulset","scale-statefulset","rollout-daemonset"]`) {
		t.Errorf("info lists no actions: %s", info)
	}
	for _, c := range []struct {
		request string
		code    int
		body    string
	}{
		{"scale:do?namespace=kube-system", 200, `{"command":"kubectl -n kube-system scale deployment/coredns --replicas=4"}`},
		{"delete:do?namespace=kube-system", 409, `"reason":"DemoBusy"`},
		{"rollout:do", 200, `"kubectl -n shop set image deployment/`},
		{"delete:do?namespace=", 200, `"kubectl -n shop delete pod `},
		{"drain:do", 200, `"kubectl drain node-`},
		{"reboot:do", 403, "NotServed"},
		{"fight:do", 403, "NotServed"},
		{"scale:on", 403, "NotServed"},
		{"scale:do?namespace=Not/Valid", 400, "ParameterInvalid"},
		{"scale:do?namespace=a&namespace=b", 400, "ParameterRefused"},
		{"scale:do?replicas=100", 400, "ParameterRefused"},
		{"fight:on?namespace=shop", 400, "ParameterRefused"},
		{"fight:on", 200, `"fight":true`},
	} {
		if code, body := get(demoPath + c.request); code != c.code || !strings.Contains(body, c.body) {
			t.Errorf("%s: got %d %s, want %d with %s", c.request, code, body, c.code, c.body)
		}
	}
	if code, body := get(demoPath+"scale:do", "Sec-Fetch-Site", "cross-site"); code != http.StatusForbidden {
		t.Errorf("from another site: got %d %s", code, body)
	}
}

type switches = gate.Bugs

// withoutActions has only the methods of gate.Bugs.
type withoutActions struct{ switches }

func TestOnlyALocalClientOfTheDemoCanAct(t *testing.T) {
	d := stillDemo()
	source := followed(t, d)
	for name, get := range map[string]func(string, ...string) (int, string){
		"another machine": clientOf(t, gate.Config{Source: source, Bugs: d}, "192.0.2.1:40000"),
		"behind a proxy":  clientOf(t, gate.Config{Source: source, Bugs: d, Proxied: true}, loopback),
		"no demo":         clientOf(t, gate.Config{Source: source}, loopback),
		"only bugs":       clientOf(t, gate.Config{Source: source, Bugs: withoutActions{d}}, loopback),
	} {
		if code, info := get("/informerscope/v1/info"); code != http.StatusOK || strings.Contains(info, `"actions"`) {
			t.Errorf("%s: info is %d %s", name, code, info)
		}
		if code, body := get(demoPath + "scale:do"); code != http.StatusForbidden {
			t.Errorf("%s: got %d %s, want 403", name, code, body)
		}
	}
}
