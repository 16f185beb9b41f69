//go:build browser && bench

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

const chainPods, podsPerDeployment = 5_000, 10

// chainCluster is an API server with Deployments, their ReplicaSets and their Pods.
type chainCluster struct {
	rv       atomic.Int64
	events   map[string]chan string // by resource
	requests sync.Map               // an *atomic.Int64 for each "LIST pods" or "WATCH pods"
}

// object returns a version of the object that the Pod with an index belongs to.
func (c *chainCluster) object(resource string, pod int, isReady bool) string {
	name, ready := fmt.Sprint("service-", pod/podsPerDeployment), podsPerDeployment
	if !isReady {
		ready--
	}
	meta := fmt.Sprintf(`"namespace":"team-%d","resourceVersion":"%d"`, pod/podsPerDeployment%40, c.rv.Add(1))
	const owner = `"ownerReferences":[{"apiVersion":"apps/v1","kind":%q,"name":%q,"controller":true}]`
	workload := fmt.Sprintf(`"annotations":{"deployment.kubernetes.io/revision":"1"}},"spec":{"replicas":%[1]d},`+
		`"status":{"replicas":%[1]d,"updatedReplicas":%[1]d,"readyReplicas":%[2]d,"availableReplicas":%[2]d}}`, podsPerDeployment, ready)
	switch resource {
	case "deployments":
		return fmt.Sprintf(`{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":%q,%s,%s`, name, meta, workload)
	case "replicasets":
		return fmt.Sprintf(`{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":"%s-7d9f8c6b5d",%s,%s,%s`, name, meta, fmt.Sprintf(owner, "Deployment", name), workload)
	}
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s-7d9f8c6b5d-%05d",%s,%s},"spec":{"nodeName":"node-%d"},`+
		`"status":{"phase":"Running","conditions":[{"type":"Ready","status":%q}]}}`,
		name, pod, meta, fmt.Sprintf(owner, "ReplicaSet", name+"-7d9f8c6b5d"), pod/100, map[bool]string{true: "True", false: "False"}[isReady])
}

func (c *chainCluster) count(request string) *atomic.Int64 {
	n, _ := c.requests.LoadOrStore(request, &atomic.Int64{})
	return n.(*atomic.Int64)
}

func (c *chainCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	resource, isProbe := path.Base(r.URL.Path), r.URL.Query().Get("limit") == "1"
	switch {
	case resource == "version":
		fmt.Fprint(w, `{"gitVersion":"v1.37.2"}`)
	case c.events[resource] == nil:
		http.Error(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","code":403}`, http.StatusForbidden)
	case r.URL.Query().Has("watch"):
		c.count("WATCH " + resource).Add(1)
		for {
			w.(http.Flusher).Flush()
			select {
			case object := <-c.events[resource]:
				fmt.Fprintf(w, `{"type":"MODIFIED","object":%s}`+"\n", object)
			case <-r.Context().Done():
				return
			}
		}
	default:
		var items []string
		for pod := 0; pod < chainPods && !isProbe; pod++ {
			if resource == "pods" || pod%podsPerDeployment == 0 {
				items = append(items, c.object(resource, pod, true))
			}
		}
		if !isProbe {
			c.count("LIST " + resource).Add(1)
		}
		kind := map[string]string{"pods": `"PodList","apiVersion":"v1"`, "replicasets": `"ReplicaSetList","apiVersion":"apps/v1"`, "deployments": `"DeploymentList","apiVersion":"apps/v1"`}
		fmt.Fprintf(w, `{"kind":%s,"metadata":{"resourceVersion":"%d"},"items":[%s]}`, kind[resource], c.rv.Load(), strings.Join(items, ","))
	}
}

// serveChain returns the URL of a command that serves a new cluster.
func serveChain(t *testing.T, command string) (string, *chainCluster) {
	c := &chainCluster{events: map[string]chan string{}}
	for _, resource := range []string{"deployments", "replicasets", "pods"} {
		c.events[resource] = make(chan string, 1000)
	}
	api := httptest.NewServer(c)
	t.Cleanup(api.Close)
	config := filepath.Join(t.TempDir(), "kubeconfig")
	text := `{apiVersion: v1, kind: Config, current-context: shop, contexts: [{name: shop, context: {cluster: c}}], clusters: [{name: c, cluster: {server: "` + api.URL + `"}}]}`
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	serve := exec.Command(command, "serve", "--listen", "127.0.0.1:0", "--kubeconfig", config, "--public", "--resources", "pods,deployments,replicasets")
	url, _, _ := strings.Cut(startCommand(t, serve), "#")
	return url, c
}

// churn changes 100 Pods a second until the test ends. Every fifth change is one of readiness, which its owners report.
func (c *chainCluster) churn(t *testing.T) {
	due := time.Now()
	for i := 0; t.Context().Err() == nil; i++ {
		pod, isReady, resources := i*7919%chainPods, true, []string{"pods"}
		if i%5 == 0 {
			pod, isReady, resources = i/10*7919%chainPods, i%10 != 0, []string{"pods", "replicasets", "deployments"}
		}
		for _, resource := range resources {
			select {
			case c.events[resource] <- c.object(resource, pod, isReady):
			default: // nobody watches this resource
			}
		}
		due = due.Add(time.Second / 100)
		time.Sleep(time.Until(due))
	}
}

// chainView is a view of a chainCluster in one build.
type chainView struct {
	name, command, resources string
	objects                  int
}

const chainObjects = chainPods + 2*chainPods/podsPerDeployment

func TestLiveChainCostsLittleMoreThanOneKind(t *testing.T) {
	compareFrameCosts(t, 1.5, chainView{"three", binary(t), deploymentChain, chainObjects}, chainView{"one", binary(t), "pods", chainPods})
}

// INFORMERSCOPE_BASELINE names the command of release 2f4f3834.
func TestLiveRowsCostLittleMoreThanTheBaseline(t *testing.T) {
	earlier := baseline.Require(t)
	compareFrameCosts(t, 1.2, chainView{"rows", binary(t), deploymentChain, chainObjects}, chainView{"baseline", earlier, deploymentChain, chainObjects})
}

// compareFrameCosts measures two views in turn. A frame's cost is as in TestLiveFrameCostsLittleMoreOnALargeCluster.
func compareFrameCosts(t *testing.T, target float64, measured, reference chainView) {
	const rounds = 3
	const warmUp, period = 6 * time.Second, 8 * time.Second
	costs := loadCosts{}
	measure := func(v chainView) bool {
		return t.Run(v.name, func(t *testing.T) {
			url, c := serveChain(t, v.command)
			p := Open(t, url+"#p=live&res="+v.resources, Options{Width: 1366, Height: 768}).Ready()
			hasObjects(p, v.objects)
			go c.churn(t)
			time.Sleep(warmUp)
			draws, busy := p.Meter().Draws, p.Busy()
			time.Sleep(period)
			busy, draws = p.Busy()-busy, p.Meter().Draws-draws
			if draws == 0 {
				t.Fatal("no frame was painted")
			}
			t.Logf("%d frames took %v", draws, busy)
			costs[v.name] = append(costs[v.name], busy.Seconds()*1e3/float64(draws))
			p.Shot("live-bench-" + v.name)
		})
	}
	for range rounds {
		if !measure(reference) || !measure(measured) {
			return
		}
	}
	ratio := costs.median(measured.name) / costs.median(reference.name)
	t.Logf("a frame: %.2f times, target %.1f (%.2f ms against %.2f ms)", ratio, target, costs[measured.name], costs[reference.name])
	if ratio > target {
		t.Error("a frame misses its target")
	}
}

func TestLiveChainInManyTabsListsAndWatchesOnce(t *testing.T) {
	url, c := serveChain(t, binary(t))
	for range 3 {
		hasObjects(Open(t, url+"#p=live&res="+deploymentChain, Options{ReducedMotion: true}).Ready(), chainObjects)
	}
	for resource := range c.events {
		if lists, watches := c.count("LIST "+resource).Load(), c.count("WATCH "+resource).Load(); lists != 1 || watches != 1 {
			t.Errorf("%s: %d lists and %d watches, want one of each", resource, lists, watches)
		}
	}
}
