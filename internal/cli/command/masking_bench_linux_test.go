//go:build bench

package command

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/testing/baseline"
)

var measured = flag.String("informerscope", "", "the binary to measure")

// busyPod returns a version of one of 500 Pods of 4 kB. Each has three credentials, of which one is its own.
func busyPod(version int) string {
	n, at := version%500, time.Unix(1_800_000_000+int64(version), 0).UTC().Format(time.RFC3339)
	var env, owned, conditions []string
	for i := range 10 {
		env = append(env, fmt.Sprintf(`{"name":"SETTING_%d","value":"https://service-%[1]d.shop.svc:8443/v1"}`, i))
		owned = append(owned, fmt.Sprintf(`"k:{\"name\":\"SETTING_%d\"}":{".":{},"f:name":{},"f:value":{}}`, i))
	}
	for _, kind := range []string{"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"} {
		conditions = append(conditions, fmt.Sprintf(`{"type":%q,"status":"True","lastProbeTime":null,"lastTransitionTime":%q}`, kind, at))
	}
	return fmt.Sprintf(`{"kind":"Pod","apiVersion":"v1","metadata":{"name":"checkout-7d9f8b6c4d-%05[1]d","namespace":"shop","uid":"0b9c6f3e-5a1d-4c7e-9f2a-%012[1]d",`+
		`"resourceVersion":"%[2]d","creationTimestamp":"2027-01-01T00:00:00Z","labels":{"app":"checkout","pod-template-hash":"7d9f8b6c4d"},`+
		`"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"checkout-7d9f8b6c4d","uid":"6c1f0a52-77be-4f0e-8d3b-2f6a9d1c4e55","controller":true}],`+
		`"managedFields":[{"manager":"kube-controller-manager","operation":"Update","apiVersion":"v1","time":"2027-01-01T00:00:00Z","fieldsType":"FieldsV1",`+
		`"fieldsV1":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:args":{},"f:image":{},"f:env":{%[3]s}}}}}},`+
		`{"manager":"kubelet","operation":"Update","apiVersion":"v1","time":%[4]q,"subresource":"status","fieldsV1":{"f:status":{"f:conditions":{},"f:containerStatuses":{}}}}]},`+
		`"spec":{"containers":[{"name":"app","image":"registry.example.com/shop/checkout:1.4.2","args":["--port=8080","--token","madeup"],`+
		`"env":[%[5]s,{"name":"DB_PASSWORD","value":"madeup%[1]d"},{"name":"DB","value":"postgres://app:madeup@db/shop"}],`+
		`"resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"128Mi"}},"terminationMessagePath":"/dev/termination-log",`+
		`"volumeMounts":[{"name":"kube-api-access","readOnly":true,"mountPath":"/var/run/secrets/kubernetes.io/serviceaccount"}]}],`+
		`"volumes":[{"name":"kube-api-access","projected":{"sources":[{"serviceAccountToken":{"expirationSeconds":3607,"path":"token"}}],"defaultMode":420}}],`+
		`"restartPolicy":"Always","dnsPolicy":"ClusterFirst","serviceAccountName":"default","nodeName":"node-%[1]d",`+
		`"tolerations":[{"key":"node.kubernetes.io/not-ready","operator":"Exists","effect":"NoExecute","tolerationSeconds":300}]},`+
		`"status":{"phase":"Running","conditions":[%[6]s],"podIP":"10.244.1.%[1]d","containerStatuses":[{"name":"app","state":{"running":{"startedAt":%[4]q}},`+
		`"ready":true,"restartCount":%[2]d,"containerID":"containerd://%064[2]x"}],"qosClass":"Burstable"}}`,
		n, version, strings.Join(owned, ","), at, strings.Join(env, ","), strings.Join(conditions, ","))
}

// usageOf runs a command line against a cluster that sends some events, and returns its CPU time and peak memory in kB.
func usageOf(t *testing.T, program, line string, events int) (cpu time.Duration, memory int) {
	var version atomic.Int64
	version.Store(1)
	caughtUp := make(chan struct{})
	end := sync.OnceFunc(func() { close(caughtUp) })
	server := httptest.NewServer(podServer(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !r.URL.Query().Has("watch"):
			fmt.Fprintf(w, `{"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"%d"},"items":[%s]}`, version.Load(), busyPod(1))
		case version.Load() > 1:
			end()
			<-r.Context().Done()
		default:
			for range events {
				fmt.Fprintf(w, "{\"type\":\"MODIFIED\",\"object\":%s}\n", busyPod(int(version.Add(1))))
				if version.Load()%20 == 0 { // at this pace, no client has to list again
					time.Sleep(10 * time.Millisecond)
				}
			}
		}
	}))
	defer server.Close()
	useServer(t, server.URL)
	cmd := exec.Command(program, arguments(line, t.TempDir())[1:]...)
	stdout, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Kill()
	go func() {
		if url, _ := bufio.NewReader(stdout).ReadString('\n'); strings.HasPrefix(line, "serve") {
			if response, err := http.Get(strings.TrimSpace(url) + "api/v1/pods?watch=1"); err == nil {
				_, _ = io.Copy(io.Discard, response.Body)
			}
		}
		_, _ = io.Copy(io.Discard, stdout)
	}()
	<-caughtUp
	time.Sleep(time.Second) // for the last events to reach the file or the client
	status := readText(t, filepath.Join("/proc", strconv.Itoa(cmd.Process.Pid), "status"))
	memory, _ = strconv.Atoi(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindStringSubmatch(status)[1])
	_ = cmd.Process.Signal(os.Interrupt)
	if err := cmd.Wait(); err != nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), memory
}

func TestBenchMaskingBesideARelease(t *testing.T) {
	if *measured == "" {
		t.Skip("set -informerscope")
	}
	const events, rounds = 6000, 5
	// How a binary was written changes how much of it is resident, so both are copied in the same way.
	programs := []string{baseline.Require(t), *measured}
	for i, original := range programs {
		programs[i] = filepath.Join(t.TempDir(), "informerscope")
		if err := os.WriteFile(programs[i], []byte(readText(t, original)), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, line := range []string{"watch pods -n shop --serve=false -o OUT/w.jsonl", "record pods -n shop -o OUT/t.jsonl", "serve --public --resources pods --listen 127.0.0.1:0"} {
		var idle [2]time.Duration
		var cpuRatios, memoryRatios []float64
		for round := range rounds {
			var cpu, memory [2]float64
			for i, program := range programs {
				if round == 0 {
					idle[i], _ = usageOf(t, program, line, 1)
				}
				busy, peak := usageOf(t, program, line, events)
				cpu[i], memory[i] = float64(busy-idle[i]), float64(peak)
			}
			cpuRatios, memoryRatios = append(cpuRatios, cpu[1]/cpu[0]), append(memoryRatios, memory[1]/memory[0])
		}
		slices.Sort(cpuRatios)
		slices.Sort(memoryRatios)
		t.Logf("%s: CPU time per event %.2f of %.2f (target 1.3), peak memory %.2f of %.2f (target 1)",
			strings.Fields(line)[0], cpuRatios[rounds/2], cpuRatios, memoryRatios[rounds/2], memoryRatios)
	}
}
