//go:build trials

package trials

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/informerscope/informerscope/internal/cli/testcluster"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

var programs = flag.String("programs", "", "absolute path of a folder with kubectl, kube-controller-manager, kube-scheduler, operator, or etcd and kube-apiserver (default: build them)")

// given returns the path of a program in the -programs folder, or "".
func given(name string) string {
	path := filepath.Join(*programs, name)
	if _, err := os.Stat(path); err != nil || *programs == "" {
		return ""
	}
	return path
}

// plain returns an uninstrumented program: the example operator, or a command of Kubernetes.
func (t Trial) plain(name string) string {
	if path := given(name); path != "" {
		return path
	}
	path, dir, pkg := filepath.Join(t.TempDir(), name), t.examples(), "./operator"
	if name != "operator" {
		pkg = "k8s.io/kubernetes/cmd/" + name
		dir = t.KubernetesModule(pkg)
	}
	t.Do(dir, "go", "build", "-ldflags=-s -w", "-o", path, pkg)
	return path
}

// auditedCluster starts a cluster whose audit log has the responses to writes.
func (t Trial) auditedCluster() (c *testcluster.Cluster, log string) {
	dir := t.TempDir()
	policy, log := filepath.Join(dir, "policy.yaml"), filepath.Join(dir, "audit.log")
	t.Must(os.WriteFile(policy, []byte(`apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: RequestResponse, verbs: [create, update, patch, delete]}, {level: Metadata, verbs: [list, watch]}]`), 0o600))
	options := testcluster.Options{Log: t.Output(), APIServerArgs: []string{"--audit-policy-file=" + policy, "--audit-log-path=" + log}}
	if given("etcd") != "" {
		options.Binaries = testcluster.Binaries{Etcd: given("etcd"), APIServer: given("kube-apiserver")}
	}
	c, err := testcluster.Start(t.Context(), options)
	t.Must(err)
	t.Cleanup(func() { t.Must(c.Stop()) })
	return c, log
}

// watching is a running "informerscope watch -A".
type watching struct {
	Trial
	cmd *exec.Cmd
	dir string
}

func (t Trial) watch(kubeconfig string) watching {
	w := watching{Trial: t, dir: t.ArtifactDir()}
	w.cmd = exec.CommandContext(t.Context(), t.Informerscope, "watch", "-A", "--serve=false", "--kubeconfig", kubeconfig, "-o", filepath.Join(w.dir, "watch.jsonl"))
	output, err := os.Create(filepath.Join(w.dir, "output"))
	t.Must(err)
	defer output.Close()
	w.cmd.Stdout, w.cmd.Stderr = output, output
	t.Must(w.cmd.Start())
	t.Cleanup(func() { t.Log(w.output()) })
	w.waitFor("press Ctrl+C")
	return w
}

func (w watching) output() string {
	text, _ := os.ReadFile(filepath.Join(w.dir, "output"))
	return string(text)
}

func (w watching) waitFor(text string) {
	w.Helper()
	w.WaitFor(text, func() bool { return strings.Contains(w.output(), text) })
}

func (w watching) stop() {
	w.Must(w.cmd.Process.Signal(os.Interrupt))
	w.Must(w.cmd.Wait())
}

func TestWatchNamesFieldsAndWriters(test *testing.T) {
	t := New(test)
	operator, kubectl := t.plain("operator"), t.plain("kubectl")
	c, _ := t.auditedCluster()
	w := t.watch(c.AdminKubeconfig)
	run := func(program string, args []string, wanted ...string) {
		running := t.Record(c.AdminKubeconfig, false, program, args...)
		defer running.Kill()
		for _, text := range wanted {
			w.waitFor(text)
		}
	}
	run(operator, []string{"-context", t.contextOf(c.AdminKubeconfig), "-bug", "hot-loop,fight"},
		"[hot-loop] operator keeps changing status.lastSyncTime of", "[fight] autoscaler and operator keep overwriting spec.replicas of Pool")
	const script = `$0 create configmap ticker --from-literal a=b; while $0 annotate --overwrite configmap ticker synced=$(/bin/date +%s%N); do :; done`
	run("/bin/sh", []string{"-c", script, kubectl}, "[hot-loop] kubectl-annotate keeps changing metadata.annotations.synced of ConfigMap default/ticker")
	w.stop()
}

func TestWatchContinuesAfterFaults(test *testing.T) {
	t := New(test)
	c, _ := t.auditedCluster()
	t.request(c, http.MethodPost, "/apis/apiregistration.k8s.io/v1/apiservices", `{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.broken.example.com},
  spec: {group: broken.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: missing}}}`)
	t.Run("forbidden", func(t Trial) {
		w := t.watch(c.ReadOnlyKubeconfig)
		w.waitFor("Not allowed to watch")
		w.stop()
	})
	w := t.watch(c.AdminKubeconfig)
	w.waitFor("Cannot discover the resources of broken.example.com/v1")
	const crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
	t.request(c, http.MethodPost, crds, `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com},
  spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`)
	w.waitFor("Started to watch new resources: widgets.example.com")
	t.request(c, http.MethodDelete, crds+"/widgets.example.com", "")
	w.waitFor("No longer served: widgets.example.com")
	c.StopAPIServer()
	w.waitFor("The connection was lost")
	t.Must(c.StartAPIServer(t.Context()))
	w.waitFor("reachable again")
	w.waitFor("the watch expired (410)") // the new watch cache starts at the current version
	const configMaps = "/api/v1/namespaces/default/configmaps"
	t.request(c, http.MethodPost, configMaps, `{metadata: {name: after}, data: {at: never}}`)
	t.WaitFor("a loop after the restart", func() bool {
		for range 20 {
			t.request(c, http.MethodPatch, configMaps+"/after?fieldManager=late", fmt.Sprintf(`{"data":{"at":%q}}`, time.Now().Format(time.RFC3339Nano)))
		}
		return strings.Contains(w.output(), "late keeps changing data.at")
	})
	w.stop()
}

// requestTimes returns when informerscope's lists and watches reached the API server.
func (t Trial) requestTimes(audit string) (lists, watches []time.Time) {
	log, err := os.ReadFile(audit)
	t.Must(err)
	for line := range bytes.Lines(log) {
		var e struct {
			Verb, UserAgent, Stage, RequestURI string
			RequestReceivedTimestamp           time.Time
		}
		t.Must(json.Unmarshal(line, &e))
		switch {
		case !strings.HasPrefix(e.UserAgent, "informerscope"):
		case e.Verb == "list" && strings.HasSuffix(e.RequestURI, "?limit=1"):
			lists = append(lists, e.RequestReceivedTimestamp)
		case e.Verb == "list" && strings.HasSuffix(e.RequestURI, "limit=250"): // a page of the scan, which has its own rate limit
		case e.Verb == "watch" && e.Stage == "ResponseStarted":
			watches = append(watches, e.RequestReceivedTimestamp)
		case e.Verb != "watch" && e.Verb != "get":
			t.Errorf("unexpected request: %s %s", e.Verb, e.RequestURI)
		}
	}
	return lists, watches
}

func TestWatchStartsHundredsOfCRDsPolitely(test *testing.T) {
	const count = 300
	t := New(test)
	c, audit := t.auditedCluster()
	for i := range count {
		t.request(c, http.MethodPost, "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", fmt.Sprintf(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
  metadata: {name: w%ds.g%d.example.com}, spec: {group: g%[2]d.example.com, scope: Namespaced, names: {plural: w%[1]ds, kind: W%[1]d},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`, i, i/10))
	}
	last := fmt.Sprintf("/apis/g%d.example.com/v1/namespaces/default/w%ds", (count-1)/10, count-1)
	t.request(c, http.MethodPost, last, fmt.Sprintf(`{apiVersion: g%d.example.com/v1, kind: W%d, metadata: {name: a}, spec: {at: never}}`, (count-1)/10, count-1))
	w := t.watch(c.AdminKubeconfig)
	t.WaitFor("a loop in the last resource", func() bool {
		for range 20 {
			t.request(c, http.MethodPatch, last+"/a?fieldManager=late", fmt.Sprintf(`{"spec":{"at":%q}}`, time.Now().Format(time.RFC3339Nano)))
		}
		return strings.Contains(w.output(), "late keeps changing spec.at")
	})
	w.stop()
	if strings.Contains(w.output(), "Cannot watch") {
		t.Error("a watch cache that was being filled was reported as a failure")
	}
	lists, watches := t.requestTimes(audit)
	took := slices.MaxFunc(lists, time.Time.Compare).Sub(slices.MinFunc(lists, time.Time.Compare))
	t.Logf("%d lists and %d watches in %v", len(lists), len(watches), took)
	if len(watches) < count || float64(len(lists)) > 50+20*(took.Seconds()+1) {
		t.Error("expected a watch of each resource, and at most 20 lists a second after the first 50")
	}
}

func TestServeDiagnosesOnlyWhatItServes(test *testing.T) {
	t := New(test)
	c := t.Cluster()
	var paths []string
	for _, namespace := range []string{"shop", "hidden"} {
		t.request(c, http.MethodPost, "/api/v1/namespaces", "{metadata: {name: "+namespace+"}}")
		for _, resource := range []string{"configmaps", "secrets", "serviceaccounts"} {
			collection := "/api/v1/namespaces/" + namespace + "/" + resource
			t.request(c, http.MethodPost, collection, "{metadata: {name: a, labels: {a: b}}}")
			paths = append(paths, collection+"/a?fieldManager=looper")
		}
	}
	serve := exec.CommandContext(t.Context(), t.Informerscope, "serve", "--kubeconfig", c.AdminKubeconfig, "--listen", "127.0.0.1:0", "--public",
		"--resources", "configmaps,secrets", "--only-namespaces", "shop", "--metadata-only")
	serve.Dir, serve.Stderr = t.Root, t.Output()
	stdout, err := serve.StdoutPipe()
	t.Must(err)
	t.Must(serve.Start())
	t.Cleanup(func() { _ = serve.Wait() }) // the test's context kills it
	printed, err := bufio.NewReader(stdout).ReadString('\n')
	t.Must(err)
	base, _, _ := strings.Cut(strings.TrimSpace(printed), "#")
	get := func(path string) string {
		response, err := http.Get(base + "informerscope/v1/" + path)
		t.Must(err)
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		t.Must(err)
		return string(body)
	}
	t.WaitFor("a loop in both served resources", func() bool {
		for i := range 10 * len(paths) {
			value := fmt.Sprint("PRIVATE", time.Now().UnixNano())
			patch := `{"metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":%q}},"data":{"password":%[1]q}}`
			if path := paths[i%len(paths)]; strings.Contains(path, "secrets") {
				patch = `{"metadata":{"annotations":{"note":%q}},"stringData":{"password":%[1]q}}`
			} else if strings.Contains(path, "serviceaccounts") {
				patch = `{"metadata":{"annotations":{"note":%q}}}`
			}
			t.request(c, http.MethodPatch, paths[i%len(paths)], fmt.Sprintf(patch, value))
		}
		return strings.Count(get("changes/0"), `"kind":"hot-loop"`) == 2
	})
	all := get("info") + get("demo/fight:on")
	for id := range 10 {
		all += get(fmt.Sprint("changes/", id))
	}
	for _, private := range []string{"PRIVATE", "password", "hidden", "ServiceAccount", `"bugs"`} {
		if strings.Contains(all, private) {
			t.Errorf("the server reveals %q:\n%.2000s", private, all)
		}
	}
	if !strings.Contains(all, `"looper"`) {
		t.Error("the writer is not named")
	}
}

// runPods plays the kubelet once: it makes new Pods ready, and completes those of Jobs.
func (t Trial) runPods(c *testcluster.Cluster) {
	const pods = "/api/v1/namespaces/default/pods"
	var list struct {
		Items []struct {
			Metadata struct{ Name string }
			Spec     struct{ RestartPolicy string }
			Status   struct{ Phase string }
		}
	}
	t.Must(json.Unmarshal([]byte(t.request(c, http.MethodGet, pods, "")), &list))
	for _, pod := range list.Items {
		status := `{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}`
		if pod.Status.Phase == "Running" && pod.Spec.RestartPolicy == "Never" {
			status = `{"status":{"phase":"Succeeded"}}`
		} else if pod.Status.Phase != "Pending" {
			continue
		}
		t.patchIfPresent(c, pods+"/"+pod.Metadata.Name+"/status?fieldManager=kubelet", status)
	}
}

func (t Trial) patchIfPresent(c *testcluster.Cluster, path, patch string) {
	client, err := rest.HTTPClientFor(c.AdminConfig())
	t.Must(err)
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPatch, c.URL+path, strings.NewReader(patch))
	t.Must(err)
	request.Header.Set("Content-Type", "application/merge-patch+json")
	response, err := client.Do(request)
	t.Must(err)
	response.Body.Close()
}

func TestWatchIsQuietAboutKubeControllerManager(test *testing.T) {
	t := New(test)
	manager := t.plain("kube-controller-manager")
	c, audit := t.auditedCluster()
	t.Log(t.Do(".", manager, "--version"))
	w := t.watch(c.AdminKubeconfig)
	t.Record(c.AdminKubeconfig, false, manager, "--kubeconfig="+c.AdminKubeconfig, "--secure-port=0", "--leader-elect=true",
		"--leader-elect-lease-duration=2m", "--leader-elect-renew-deadline=1m")
	until := func(path string, parts ...string) {
		t.WaitFor(fmt.Sprint(path, parts), func() bool {
			t.runPods(c)
			got := strings.Join(strings.Fields(t.request(c, http.MethodGet, path, "")), "")
			return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(got, part) })
		})
	}
	const deployments, jobs = "/apis/apps/v1/namespaces/default/deployments", "/apis/batch/v1/namespaces/default/jobs"
	names := []string{"web", "cart", "search"}
	settle := func(generation, replicas int) {
		for _, name := range names {
			until(deployments+"/"+name, fmt.Sprintf(`"observedGeneration":%d,"replicas":%d,"updatedReplicas":%[2]d,"readyReplicas":%[2]d,`, generation, replicas))
		}
	}
	const quotas = "/api/v1/namespaces/default/resourcequotas" // admission raises its usage, and the controller lowers it
	t.request(c, http.MethodPost, quotas, `{metadata: {name: pods}, spec: {hard: {pods: "1000"}}}`)
	until(quotas+"/pods", `"used"`)
	t.request(c, http.MethodPost, "/api/v1/namespaces/default/services", `{metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}`)
	t.request(c, http.MethodPost, "/apis/policy/v1/namespaces/default/poddisruptionbudgets", `{metadata: {name: web}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}`)
	for _, name := range names {
		t.request(c, http.MethodPost, deployments+"?fieldManager=helm", fmt.Sprintf(`{metadata: {name: %s}, spec: {replicas: 8, selector: {matchLabels: {app: %[1]s}},
  template: {metadata: {labels: {app: %[1]s}}, spec: {containers: [{name: app, image: "app:0"}]}}}}`, name))
		t.request(c, http.MethodPost, jobs+"?fieldManager=helm", fmt.Sprintf(`{metadata: {name: %s}, spec: {completions: 12, parallelism: 2, ttlSecondsAfterFinished: 600,
  template: {spec: {restartPolicy: Never, containers: [{name: job, image: job}]}}}}`, name))
	}
	settle(1, 8)
	for round, replicas := range []int{14, 3, 10} {
		for _, name := range names {
			t.request(c, http.MethodPatch, deployments+"/"+name+"?fieldManager=helm", fmt.Sprintf(`{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"app:%d"}]}}}}`, round+1))
		}
		settle(2+2*round, []int{8, 14, 3}[round])
		for _, name := range names {
			t.request(c, http.MethodPatch, deployments+"/"+name+"/scale?fieldManager=autoscaler", fmt.Sprintf(`{"spec":{"replicas":%d}}`, replicas))
		}
		settle(3+2*round, replicas)
	}
	for _, name := range names {
		until(jobs+"/"+name, `"succeeded":12`)
		t.request(c, http.MethodDelete, deployments+"/"+name+"?propagationPolicy=Foreground", "")
		t.request(c, http.MethodDelete, jobs+"/"+name+"?propagationPolicy=Background", "")
	}
	until("/api/v1/namespaces/default/pods", `"items":[]`)
	w.stop()
	if output := w.output(); strings.Contains(output, "warning [") || !strings.Contains(output, "heartbeats ignored") {
		t.Error("expected no warning, and the heartbeats of leader election")
	}
	t.compareWriters(filepath.Join(w.dir, "watch.jsonl"), audit)
}

// auditedWriters returns the field manager of the request that produced each resourceVersion.
func (t Trial) auditedWriters(audit string) map[string]string {
	log, err := os.Open(audit)
	t.Must(err)
	defer log.Close()
	writers, lines := map[string]string{}, bufio.NewScanner(log)
	lines.Buffer(nil, 16<<20)
	for lines.Scan() {
		var e struct {
			RequestURI, UserAgent string
			ResponseObject        struct {
				Metadata struct{ ResourceVersion string }
			}
		}
		t.Must(json.Unmarshal(lines.Bytes(), &e))
		uri, err := url.Parse(e.RequestURI)
		t.Must(err)
		program, _, _ := strings.Cut(e.UserAgent, "/")
		version := e.ResponseObject.Metadata.ResourceVersion
		writers[version] = cmp.Or(writers[version], uri.Query().Get("fieldManager"), program) // a later write that changes nothing returns the same version
	}
	t.Must(lines.Err())
	return writers
}

func (t Trial) compareWriters(saved, audit string) {
	data, err := os.Open(saved)
	t.Must(err)
	defer data.Close()
	file, err := input.Open(data, input.MaxCLI)
	t.Must(err)
	tracker, all := changes.New(), map[string]changes.Change{}
	t.Must(file.Watch(func(e watchfile.Entry) {
		e.Apply(tracker)
		for _, row := range tracker.Busiest() {
			if row.Object == e.Object.Ref && row.Changes > 0 {
				history := tracker.History(row.ID).Changes
				all[history[len(history)-1].To] = history[len(history)-1]
			}
		}
	}))
	truth, tally := t.auditedWriters(audit), map[string]int{}
	for version, c := range all {
		switch {
		case c.Writer == "":
			tally["unknown, "+string(c.Op)]++
		case truth[version] == "":
			tally["named, not in the audit log"]++
		case truth[version] == c.Writer:
			tally["right"]++
		default:
			tally["wrong"]++
			t.Logf("%s wrote %+v", truth[version], c)
		}
	}
	t.Logf("%d changes: %v", len(all), tally)
	if tally["right"] < len(all)/2 || tally["wrong"] > tally["right"]/100 {
		t.Error("expected at least half of the writers to be named, and 99% of those to be right")
	}
}
