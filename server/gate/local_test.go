package gate_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/room"
	"github.com/informerscope/informerscope/server/upstream"
)

func TestOnlyTheServersOwnerSeesThePathOfTheKubeconfig(t *testing.T) {
	source := followed(t, load(t, newEcho(t).Server, "", upstream.Options{}))
	for name, c := range map[string]struct {
		config             gate.Config
		from, host, header string
		seesPath           bool
	}{
		"the owner":           {from: loopback, host: "127.0.0.1:8350", seesPath: true},
		"the owner, by name":  {from: "[::1]:40000", host: "localhost:8350", seesPath: true},
		"another machine":     {from: "192.0.2.7:40000", host: "localhost:8350"},
		"through a tunnel":    {from: loopback, host: "example.com"},
		"an undeclared proxy": {from: loopback, host: "localhost:8350", header: "X-Forwarded-For"},
		"behind a proxy":      {from: loopback, host: "localhost:8350", config: gate.Config{Proxied: true}},
		"in a class":          {from: loopback, host: "localhost:8350", config: gate.Config{Class: room.Open("ABC234", "the-secret-of-the-presenter")}},
	} {
		c.config.Source, c.config.Hosts = source, []string{c.host}
		g, err := gate.New(c.config)
		if err != nil {
			t.Fatal(err)
		}
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/informerscope/v1/info", nil)
		r.RemoteAddr, r.Host = c.from, c.host
		if c.header != "" {
			r.Header.Set(c.header, "192.0.2.7")
		}
		w := httptest.NewRecorder()
		g.ServeHTTP(w, r)
		if info := w.Body.String(); !strings.Contains(info, `"flags":["--context","c"`) || strings.Contains(info, "kubeconfig") != c.seesPath {
			t.Errorf("%s gets %s", name, info)
		}
	}
}
