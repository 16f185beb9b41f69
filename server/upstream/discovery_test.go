package upstream

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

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

// withDeadGroup is an API server whose aggregated API dead.example.com/v1 is served by dead.
func withDeadGroup(dead http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasPrefix(r.URL.Path, "/apis/dead.example.com/"):
			dead(w, r)
		case r.URL.Path == "/apis":
			answer(w, 200, `{"groups":[{"name":"dead.example.com","versions":[{"version":"v1"}]}]}`)
		default:
			answer(w, 200, `{"gitVersion":"v1.37.2"}`)
		}
	}
}

func TestADeadGroupIsNamedAndDoesNotStopTheRest(t *testing.T) {
	const want = "the API group dead.example.com/v1 is unavailable"
	for name, dead := range map[string]http.HandlerFunc{
		"503":   func(w http.ResponseWriter, _ *http.Request) { answer(w, 503, "") },
		"502":   func(w http.ResponseWriter, _ *http.Request) { answer(w, 502, "") },
		"hangs": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, log := cluster(t, withDeadGroup(dead), Options{ResourceNames: []string{"widgets.v1.dead.example.com", "pods"}, RequestTimeout: time.Second})
			if got := fmt.Sprint(c.Resources()); got != "[widgets.dead.example.com pods]" || !strings.Contains(log.String(), want) {
				t.Fatalf("Resources() = %s, log: %s", got, log)
			}
			_, err := c.List(t.Context(), hub.Collection{Resource: c.resources[0]}, hub.ListFrom{})
			if !errors.Is(err, gate.ErrGroupUnavailable) || !strings.Contains(err.Error(), want) || c.state.State != "up" {
				t.Errorf("List() = %v in the state %+v", err, c.state)
			}
			for _, only := range []string{"widgets.v1.dead.example.com", "widgets"} {
				if err := c.resolve([]string{only}); err == nil || !strings.Contains(err.Error(), "dead.example.com/v1") {
					t.Errorf("resolving only %s = %v, want an error that names the group", only, err)
				}
			}
		})
	}
}

func TestAGroupIsNotBlamedForTheServer(t *testing.T) {
	c, _ := cluster(t, func(w http.ResponseWriter, _ *http.Request) { answer(w, 503, "") }, Options{ResourceNames: []string{"deploy"}})
	_, err := c.List(t.Context(), hub.Collection{Resource: c.resources[0]}, hub.ListFrom{})
	if !errors.Is(err, gate.ErrUnreachable) || !strings.Contains(err.Error(), "the API server is unavailable") || c.state.State != "down" {
		t.Errorf("List() = %v in the state %+v", err, c.state)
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
