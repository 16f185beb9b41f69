//go:build browser && bench

package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

// podCluster is an API server with pods of 8 kB that change only on request.
type podCluster struct {
	pods      int
	hasOwners bool
	rv        atomic.Int64
	changes   chan int // the pod to modify
}

func (c *podCluster) pod(i int, rv int64) string {
	apps := []string{"checkout", "frontend", "payment-gateway", "ingress-nginx-controller", "recommendation", "cart", "otel-collector"}
	sidecar := ""
	if i%2 == 0 {
		sidecar = `,{"name":"istio-proxy","image":"docker.io/istio/proxyv2:1.24.2"}`
	}
	owners := ""
	if c.hasOwners {
		owners = fmt.Sprintf(`"ownerReferences":[{"kind":"ReplicaSet","name":"%s-7d9f8c6b5d","controller":true}],`, apps[i%len(apps)])
	}
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{%[9]s"name":"%[1]s-7d9f8c6b5d-%05[2]x","namespace":"team-%[3]d","uid":"%036[2]d",`+
		`"resourceVersion":"%[4]d","labels":{"app":%[1]q},"managedFields":[{"manager":"kubelet","fieldsV1":{%[5]s".":{}}}]},`+
		`"spec":{"nodeName":"node-%[6]d","containers":[{"name":"app","image":"registry.example.com/team-%[3]d/%[1]s:v2.14.3","env":[%[7]s{"name":"LAST"}]}%[8]s]},`+
		`"status":{"phase":"Running","containerStatuses":[{"name":"app","restartCount":%[4]d}]}}`,
		apps[i%len(apps)], (i+1)*648055%(1<<20), i%40, rv, strings.Repeat(`"k:{\"name\":\"SETTING_00\"}":{"f:name":{},"f:value":{}},`, 57),
		i/100, strings.Repeat(`{"name":"SETTING_00","value":"https://service-00.shop.svc.cluster.local"},`, 57), sidecar, owners)
}

func (c *podCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	switch {
	case r.URL.Path == "/version":
		fmt.Fprint(w, `{"gitVersion":"v1.37.2"}`)
	case r.URL.Path != "/api/v1/pods":
		http.Error(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","code":403}`, http.StatusForbidden)
	case r.URL.Query().Has("watch"):
		for {
			w.(http.Flusher).Flush()
			select {
			case i := <-c.changes:
				fmt.Fprintf(w, `{"type":"MODIFIED","object":%s}`+"\n", c.pod(i, c.rv.Add(1)))
			case <-r.Context().Done():
				return
			}
		}
	default:
		fmt.Fprintf(w, `{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"%d"},"items":[`, c.rv.Load())
		for i, comma := 0, ""; i < c.pods && r.URL.Query().Get("limit") != "1"; i, comma = i+1, "," {
			fmt.Fprint(w, comma, c.pod(i, int64(i+1)))
		}
		fmt.Fprint(w, "]}")
	}
}

// serve starts binary, or a new build if binary is empty, and returns its URL once the pods are cached.
func (c *podCluster) serve(t *testing.T, binary string) (url string) {
	api := httptest.NewServer(c)
	t.Cleanup(api.Close)
	config := filepath.Join(t.TempDir(), "kubeconfig")
	text := `{apiVersion: v1, kind: Config, current-context: shop, contexts: [{name: shop, context: {cluster: c}}], clusters: [{name: c, cluster: {server: "` + api.URL + `"}}]}`
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	args := []string{"--kubeconfig", config, "--public", "--resources", "pods"}
	if binary == "" {
		url = startServer(t, args...)
	} else {
		url = startCommand(t, exec.Command(binary, append([]string{"serve", "--listen", "127.0.0.1:0"}, args...)...))
	}
	url, _, _ = strings.Cut(url, "#")
	resp, err := http.Get(url + "api/v1/pods?labelSelector=absent")
	if err != nil {
		t.Fatal(err)
	}
	resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("listing pods: %s", resp.Status)
	}
	return url
}

// liveCost is CPU time on the tab's main thread. That includes layout, and the promise callbacks
// that Chromium's script time leaves out.
type liveCost struct{ load, event time.Duration }

// stepsPerEvent is how many steps of the history an event takes at least: the read, the Pop, the write and the handler.
const stepsPerEvent = 4

// allKeysQueued is true once the handler has added the initial list, because each of its calls is a step of the history.
func allKeysQueued(pods int) string { return fmt.Sprint(lastStep, " > ", pods) }

// measureLive loads the pods until all keys are queued, then sends 20 events per second while the
// default workers run.
func measureLive(t *testing.T, build, binary string, pods int, o Options) (cost liveCost) {
	const events = 200
	name := fmt.Sprint(build, "-", pods)
	t.Run(name, func(t *testing.T) {
		c := &podCluster{pods: pods, changes: make(chan int, events)}
		c.rv.Store(int64(pods))
		p := Open(t, c.serve(t, binary)+"#p=play", o).Ready()
		busy, script := p.Busy(), p.Script()
		Eval[bool](p, `(location.hash = '#p=live', true)`)
		loaded := fmt.Sprintf(`!!document.querySelector('.kick')?.textContent.includes('%d objects')`, pods)
		// On a busy machine, the baseline takes longer than Wait allows.
		for end := time.Now().Add(3 * time.Minute); !Eval[bool](p, loaded) && time.Now().Before(end); {
			time.Sleep(100 * time.Millisecond)
		}
		p.Wait(loaded)
		p.Wait(allKeysQueued(pods))
		cost.load, script = p.Busy()-busy, p.Script()-script
		steps := Eval[int](p, "Number("+lastStep+")")
		busy = p.Busy()
		for i := range events {
			c.changes <- []int{i, i % 7}[i%2] * 7919 % pods // half of them go to a few busy pods
			time.Sleep(50 * time.Millisecond)
		}
		p.Wait(fmt.Sprint(lastStep, " >= ", steps+stepsPerEvent*events))
		cost.event = (p.Busy() - busy) / events
		t.Logf("load %v (script %v), %v per event", cost.load, script, cost.event)
		p.Shot("live-" + name)
	})
	return cost
}

// INFORMERSCOPE_BASELINE names a build of f850b58 to compare the load time with.
// INFORMERSCOPE_BINARY names the binary to measure; the default is a new build.
func TestLiveScalesToLargeClusters(t *testing.T) {
	costs := map[int]liveCost{}
	for _, pods := range []int{20, 2_000, 20_000, 50_000} {
		costs[pods] = measureLive(t, "current", os.Getenv("INFORMERSCOPE_BINARY"), pods, Options{})
	}
	check := func(what string, got, reference time.Duration, target float64) {
		if got == 0 || reference == 0 { // the subtest failed or was not selected
			return
		}
		ratio := float64(got) / float64(reference)
		t.Logf("%s: %.2f times, target %v", what, ratio, target)
		if ratio > target {
			t.Errorf("%s misses its target", what)
		}
	}
	check("an event at 50,000 pods against 2,000", costs[50_000].event, costs[2_000].event, 2)
	if earlier := baseline.Command(); earlier != "" {
		check("loading 20,000 pods against the baseline's 2,000", costs[20_000].load, measureLive(t, "baseline", earlier, 2_000, Options{}).load, 1)
	}
}

// INFORMERSCOPE_BASELINE names a build of an earlier commit. The builds take turns, and their medians are compared.
func TestLiveCostsNoMoreThanAPreviousBuild(t *testing.T) {
	const rounds = 3
	previous := baseline.Require(t)
	before, now := loadCosts{}, loadCosts{}
	measure := func(costs loadCosts, build, binary string, pods int) {
		cost := measureLive(t, build, binary, pods, Options{ReducedMotion: true}) // frames have their own benchmark
		costs[fmt.Sprint("load ", pods)] = append(costs[fmt.Sprint("load ", pods)], cost.load.Seconds())
		costs[fmt.Sprint("event ", pods)] = append(costs[fmt.Sprint("event ", pods)], cost.event.Seconds())
	}
	for range rounds {
		for _, pods := range []int{2_000, 20_000, 50_000} {
			measure(before, "previous", previous, pods)
			measure(now, "current", os.Getenv("INFORMERSCOPE_BINARY"), pods)
		}
	}
	for what, target := range map[string]float64{"event 2000": 1, "event 50000": 1, "load 20000": 1.2} {
		ratio := now.median(what) / before.median(what)
		t.Logf("%s: %.2f times, target %v (now %.4f s, before %.4f s)", what, ratio, target, now[what], before[what])
		if ratio > target {
			t.Errorf("%s misses its target", what)
		}
	}
}
