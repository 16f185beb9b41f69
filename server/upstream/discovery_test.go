package upstream

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
)

func TestBuiltInNamesNeedNoDiscovery(t *testing.T) {
	c, _ := cluster(t, func(_ http.ResponseWriter, r *http.Request) { t.Errorf("unexpected request %s", r.URL) },
		Options{ResourceNames: strings.Split("deploy, po,pod,Pod,v1/pods,pods.v1,Deployment.apps,apps/v1/deployments", ",")})
	if got := fmt.Sprint(c.Resources()); got != "[deployments.apps pods]" {
		t.Errorf("Resources() = %s", got)
	}
}

func TestUnavailableResourcesDoNotPreventStartup(t *testing.T) {
	var installed atomic.Bool
	c, log := cluster(t, func(w http.ResponseWriter, r *http.Request) {
		switch p := r.URL.Path; {
		case p == "/apis":
			answer(w, 200, `{"groups":[{"name":"broken.io","versions":[{"version":"v1"}]},{"name":"metrics.k8s.io","versions":[{"version":"v1beta1"}]}]}`)
		case p == "/apis/broken.io/v1":
			answer(w, 503, "")
		case p == "/apis/metrics.k8s.io/v1beta1":
			answer(w, 200, `{"resources":[{"name":"pods","kind":"PodMetrics","namespaced":true,"verbs":["get","list"]}]}`)
		case p == "/apis/example.com/v1" && installed.Load():
			answer(w, 200, `{"resources":[{"name":"widgets","kind":"Widget","verbs":["list","watch"]}]}`)
		case p == "/apis/example.com/v1/widgets" && installed.Load():
			answer(w, 200, `{"metadata":{"resourceVersion":"5"},"items":[]}`)
		default:
			answer(w, 404, "")
		}
	}, Options{ResourceNames: []string{"podmetrics", "widgets.v1.example.com", "typo", "deploy"}})
	if got := fmt.Sprint(c.Resources()); got != "[pods.metrics.k8s.io widgets.example.com deployments.apps]" || !strings.Contains(log.String(), "names=typo,widgets.example.com") {
		t.Fatalf("Resources() = %s, log: %s", got, log)
	}
	if start := hub.New(t.Context(), c, nil).Info(t.Context()).Start; start.Resource != "apps/v1/deployments" {
		t.Errorf("Live starts at %+v, want the only usable resource", start)
	}
	for i, want := range []error{gate.ErrNotWatchable, gate.ErrNotFound} {
		if _, err := c.List(t.Context(), hub.Collection{Resource: c.resources[i]}, hub.ListFrom{}); !errors.Is(err, want) {
			t.Errorf("List(%s) = %v, want %v", c.resources[i], err, want)
		}
	}
	installed.Store(true)
	if page, err := c.List(t.Context(), hub.Collection{Resource: c.resources[1]}, hub.ListFrom{}); err != nil || page.Form.Kind != "Widget" {
		t.Errorf("List() after installing the CRD = %+v, %v", page, err)
	}
	if err := c.resolve([]string{"typo"}); !errors.As(err, new(*ConfigError)) {
		t.Errorf("resolving only a typo = %v, want a ConfigError", err)
	}
}
