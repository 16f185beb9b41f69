//go:build browser

package browser

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/server/demo"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

// serveDemo serves the app with a simulated cluster in which time passes only when the test calls
// Skip. If intercept is not nil, it sees each request first, and returns true if it has answered.
func serveDemo(t *testing.T, intercept func(http.ResponseWriter, *http.Request) bool) (url string, cluster *demo.Demo) {
	t.Helper()
	index, err := os.ReadFile(filepath.Join(Root(t), "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	var g *gate.Gate
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if intercept == nil || !intercept(w, r) {
			g.ServeHTTP(w, r)
		}
	}))
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(func() {
		cancel()
		srv.CloseClientConnections()
		srv.Close()
	})
	cluster = demo.New(7)
	g, err = gate.New(gate.Config{Source: hub.New(ctx, cluster, nil), Bugs: cluster, Index: index, Web: os.DirFS(filepath.Join(Root(t), "web")),
		Hosts: []string{strings.TrimPrefix(srv.URL, "http://")}})
	if err != nil {
		t.Fatal(err)
	}
	return srv.URL, cluster
}

// liveDemo opens the Live view of serveDemo's cluster.
func liveDemo(t *testing.T, hash string, o Options) (*Page, *demo.Demo) {
	t.Helper()
	url, cluster := serveDemo(t, nil)
	return openLiveURL(t, url+"/#p=live"+hash, o), cluster
}

func openLiveURL(t *testing.T, url string, o Options) *Page {
	t.Helper()
	o.ReducedMotion, o.Allow = true, []string{"WebSocket", "Failed to load resource"}
	p := Open(t, url, o)
	p.Wait(liveCounts + `.length > 0`)
	return p
}

// liveCounts is the numbers beside the Live view's menus: one for each kind, or their sum if there is no room.
const liveCounts = `[...(document.querySelector('.kick .titled')?.innerText ?? '').matchAll(/(\d[\d,]*) (object|[A-Z])/g)].map(m => +m[1].replaceAll(',', ''))`

// hasObjects waits until the Live view has cached a number of objects, of all kinds together.
func hasObjects(p *Page, n int) {
	p.T.Helper()
	p.Wait(fmt.Sprintf(`%s.reduce((a, b) => a + b, 0) === %d`, liveCounts, n))
}

// countIn returns the number of objects that some resources have in a namespace of the demo.
func countIn(t *testing.T, cluster *demo.Demo, namespace string, resources ...string) (n int) {
	t.Helper()
	for _, r := range cluster.Resources() {
		if !slices.Contains(resources, r.Resource) {
			continue
		}
		page, err := cluster.List(t.Context(), hub.Collection{Resource: r, Namespace: namespace}, hub.ListFrom{})
		if err != nil {
			t.Fatal(err)
		}
		n += len(page.Items)
	}
	return n
}

// openDetails opens the side panel of the Live view.
func openDetails(p *Page) {
	p.T.Helper()
	if Eval[bool](p, `!document.querySelector('.side table.state')`) {
		p.Click("details")
	}
	p.Wait(`document.querySelector('.side table.state')`)
}

// churn lets a minute pass in the cluster, in which it always changes Pods, and waits until the page has new steps.
func churn(p *Page, cluster *demo.Demo) {
	p.T.Helper()
	before := Eval[string](p, lastStep)
	cluster.Skip(time.Minute)
	p.Wait(lastStep + " > " + before)
}

const lastStep = `document.querySelector('[data-act=scrub]').max`
