//go:build trials

package main

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/codepath"
	"github.com/informerscope/informerscope/internal/testing/hardware"
	"github.com/informerscope/informerscope/internal/testing/trials"
)

const (
	managerPackage = "k8s.io/kubernetes/cmd/kube-controller-manager"
	workloadAgent  = "workload"
)

var (
	trialRuns        = flag.Int("runs", 3, "runs of each build")
	trialDeployments = flag.Int("deployments", 100, "number of Deployments")
	trialBaseline    = flag.String("baseline", "", "absolute path of an earlier informerscope, whose recorder is measured too")
)

func trialWork() work { return work{*trialDeployments, 60} }

// launch starts a cluster and a manager that records to rec, unless rec is empty.
func launch(t trials.Trial, program, rec string, serverArgs ...string) (kubernetes.Interface, *manager) {
	c := t.Cluster(slices.Concat(apiServerArgs, serverArgs)...)
	config := c.AdminConfig()
	config.UserAgent = workloadAgent
	m, err := start(t.Context(), program, c.AdminKubeconfig, c.Dir, "INFORMERSCOPE_RECORD="+rec)
	t.Must(err)
	t.Cleanup(m.stop)
	return kubernetes.NewForConfigOrDie(config), m
}

// workspace returns a module in a workspace with a copy of Kubernetes, so that its lines are recorded.
func workspace(t trials.Trial) string {
	dir := t.KubernetesModule(managerPackage)
	source := strings.TrimSpace(t.Do(dir, "go", "list", "-m", "-f={{.Dir}}", "k8s.io/kubernetes"))
	t.Must(os.CopyFS(filepath.Join(dir, "kubernetes"), os.DirFS(source)))
	name := filepath.Join(dir, "kubernetes", "go.mod")
	mod, err := os.ReadFile(name)
	t.Must(err)
	t.Must(os.WriteFile(name, regexp.MustCompile(`.*=> \./staging/.*\n`).ReplaceAll(mod, nil), 0o600)) // the other module replaces them
	t.Do(dir, "go", "work", "init", ".", "kubernetes")
	return dir
}

// TestRecorderCost reports CPU time and memory. It fails only if events are lost or the builds
// leave different objects.
func TestRecorderCost(test *testing.T) {
	t := trials.New(test)
	module := workspace(t)
	plain, instrumented := filepath.Join(module, "plain"), t.Build(module, managerPackage)
	t.Setenv("INFORMERSCOPE_LINES", "false")
	withoutLines := t.Build(module, managerPackage)
	t.Do(module, "go", "build", "-ldflags=-s -w", "-o", plain, managerPackage)
	type build struct {
		name, program string
		record        bool
		cpu, peak     []float64
	}
	builds := []build{
		{name: "uninstrumented", program: plain}, {name: "recording on", program: instrumented, record: true},
		{name: "without lines", program: withoutLines, record: true}, {name: "recording off", program: instrumented},
	}
	var baseline string
	if earlier := t; *trialBaseline != "" {
		earlier.Informerscope = *trialBaseline
		baseline = earlier.Build(module, managerPackage)
		builds = append(builds, build{name: "baseline", program: baseline, record: true})
	}
	var first ends
	for n := range *trialRuns * len(builds) {
		b := &builds[(n+n/len(builds))%len(builds)] // each round starts with another build
		t.Run(b.name, func(t trials.Trial) {
			rec := ""
			if b.record {
				rec = t.ArtifactDir()
			}
			client, m := launch(t, b.program, rec)
			r, err := trialWork().drive(t.Context(), client, m)
			t.Must(err)
			m.stop()
			if first == nil {
				first = r.ends
			}
			t.Must(first.same(r.ends))
			t.Logf("CPU %.1f s, peak %.0f MB, %.0f s elapsed", r.cpu.Seconds(), r.peak, (r.create + r.roll + r.remove).Seconds())
			if b.cpu, b.peak = append(b.cpu, r.cpu.Seconds()), append(b.peak, r.peak); b.record && b.program != baseline {
				a := t.Analyze(rec)
				checkCauses(t, a)
				if state, skipped := codepath.Lines(a.Rec); (state == codepath.Off) != (b.program == withoutLines) || len(skipped) > 0 {
					t.Errorf("the state of the lines is %v, without %q", state, skipped)
				}
				t.Log("size:", t.Do(".", "du", "-sb", rec))
			}
		})
	}
	t.Log(hardware.Describe())
	for _, b := range builds {
		t.Logf("%-14s  CPU s %.1f  peak MB %.0f", b.name, b.cpu, b.peak)
	}
}

// TestRecorderProfile keeps a CPU profile of a manager that is recording, and logs the hooks' share.
func TestRecorderProfile(test *testing.T) {
	t := trials.New(test)
	client, m := launch(t, t.Build(t.KubernetesModule(managerPackage), managerPackage), t.TempDir())
	driven := make(chan error, 1)
	go func() {
		_, err := trialWork().drive(t.Context(), client, m)
		driven <- err
	}()
	profile, err := m.get(t.Context(), "debug/pprof/profile?seconds=55")
	t.Must(errors.Join(err, <-driven))
	file := filepath.Join(t.ArtifactDir(), "cpu.pprof")
	t.Must(os.WriteFile(file, profile, 0o600))
	top := t.Do(".", "go", "tool", "pprof", "-top", "-cum", "-show=hookruntime", file)
	if t.Log(top); !strings.Contains(top, "(*recorder).emit") {
		t.Error("the profile has no samples of the hooks")
	}
}

func checkCauses(t trials.Trial, a *analysis.Analysis) {
	total := len(a.Reconciles) - 1
	t.Logf("%d events, %d dropped, %d queues, %d reconciles, %d without a cause", a.Rec.Len(), a.Dropped, len(a.Controllers)-1, total, a.Unexplained())
	if total == 0 || a.Unexplained()*1000 > total {
		t.Error("fewer than 99.9% of the reconciles have a known cause")
	}
}

func TestRecorderAccuracy(test *testing.T) {
	t := trials.New(test)
	dir, growing := t.ArtifactDir(), t.TempDir()
	rec, policy, log := filepath.Join(dir, "rec"), filepath.Join(dir, "policy.yaml"), filepath.Join(dir, "audit.log")
	t.Must(os.WriteFile(policy, []byte(auditPolicy), 0o600))
	client, m := launch(t, t.Build(t.KubernetesModule(managerPackage), managerPackage), growing,
		"--audit-policy-file="+policy, "--audit-log-path="+log, "--audit-log-maxsize=4000")
	_, err := trialWork().drive(t.Context(), client, m)
	t.Must(err)
	scaleOne(t, client)

	// The recording is copied between two equal scrapes, so all three describe the same moment.
	var metrics map[string]int
	t.WaitFor("the manager to be idle", func() bool {
		metrics = scrape(t, m)
		time.Sleep(time.Second)
		t.Must(os.RemoveAll(rec))
		t.Must(os.CopyFS(rec, os.DirFS(growing)))
		return maps.Equal(metrics, scrape(t, m))
	})
	m.stop()
	a := t.Analyze(rec)
	checkCauses(t, a)
	checkCounts(t, a, metrics)
	checkScaling(t, a)
	checkLinks(t, a, readAudit(t, log))
	t.Log(t.Do(".", t.Informerscope, "analyze", rec))
}

const scaledFrom, scaledTo = 2, 5

func scaleOne(t trials.Trial, client kubernetes.Interface) {
	ctx, small, large := t.Context(), work{1, scaledFrom}, work{1, scaledTo}
	_, err := small.timed(ctx, func() error { return small.create(ctx, client) }, small.complete(client, "v1"))
	t.Must(err)
	_, err = large.timed(ctx, func() error {
		patch := fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, scaledTo)
		_, err := client.AppsV1().Deployments("default").Patch(ctx, name(0), types.MergePatchType, patch, metav1.PatchOptions{})
		return err
	}, large.complete(client, "v1"))
	t.Must(err)
}

// checkScaling follows the last Pod creates back to the patch of scaleOne.
func checkScaling(t trials.Trial, a *analysis.Analysis) {
	scaledBy := func(r analysis.ReconcileID, kind string) analysis.Link {
		for _, cause := range a.CausesOf(r) {
			l := a.Link(cause)
			if l.Confidence == analysis.Exact && a.ObjectKind(a.Changes[l.Change].Informer) == kind && slices.Contains(a.Paths(l.Change), "spec.replicas") {
				return l
			}
		}
		t.Errorf("reconcile %d of %s has no exact link to a %s's spec.replicas", a.Reconciles[r].Number, a.KeyName(a.Reconciles[r].Key), kind)
		return analysis.Link{}
	}
	left := scaledTo - scaledFrom
	for _, w := range slices.Backward(a.Writes) {
		if w.Verb != trace.VerbCreate || a.Rec.Components()[w.Resource].Resource != "pods" {
			continue
		}
		set := scaledBy(w.Reconcile, "ReplicaSet")
		if scaledBy(set.From, "Deployment").Write != 0 {
			t.Error("the manager is named as the writer of the Deployment's spec.replicas")
		}
		t.Logf("Pod %s (%s) <- ReplicaSet %s (%s) <- Deployment %s", a.Rec.Text(w.Object), a.Site(w.Site),
			a.KeyName(a.Reconciles[w.Reconcile].Key), a.Site(a.Writes[set.Write].Site), a.KeyName(a.Reconciles[set.From].Key))
		if left--; left == 0 {
			return
		}
	}
	t.Errorf("%d Pod creates are missing", left)
}

var counters = []*regexp.Regexp{
	regexp.MustCompile(`(?m)^workqueue_(adds_total|retries_total|work_duration_seconds_count)\{name="(.+)"\} (\S+)$`),
	regexp.MustCompile(`(?m)^rest_client_requests_total\{code="(\d+)",.*method="(POST|PUT|PATCH|DELETE)"\} (\S+)$`),
}

// scrape returns counters by names such as "adds_total deployment" and "201 POST".
func scrape(t trials.Trial, m *manager) map[string]int {
	text, err := m.get(t.Context(), "metrics")
	t.Must(err)
	counts := map[string]int{}
	for _, pattern := range counters {
		matches := pattern.FindAllStringSubmatch(string(text), -1)
		if matches == nil {
			t.Fatalf("no metric matches %s", pattern)
		}
		for _, match := range matches {
			n, err := strconv.ParseFloat(match[3], 64)
			t.Must(err)
			counts[match[1]+" "+match[2]] += int(n)
		}
	}
	return counts
}

func checkCounts(t trials.Trial, a *analysis.Analysis, metrics map[string]int) {
	recorded := map[string]int{}
	for seq := uint64(1); seq <= a.Rec.Len(); seq++ {
		e := a.Rec.Event(seq)
		queue := a.Rec.Components()[a.Rec.ComponentOf(e.Part)].Name
		switch {
		case e.Flag&trace.Restated != 0:
		case e.Op == trace.QueueAdd && e.Before&trace.Dirty == 0:
			recorded["adds_total "+queue]++
		case e.Op == trace.Enqueue && e.Before != 0: // AddAfter or AddRateLimited
			recorded["retries_total "+queue]++
		case e.Op == trace.QueueDone && a.Controllers[a.ControllerOf(a.Rec.ComponentOf(e.Part))].Hidden: // it has no reconciles
			recorded["work_duration_seconds_count "+queue]++
		}
	}
	for _, r := range a.Reconciles {
		if r.End != 0 {
			recorded["work_duration_seconds_count "+queueOf(a, r.Key)]++
		}
	}
	methods := map[string]string{"Create": "POST", "Update": "PUT", "Patch": "PATCH", "Apply": "PATCH", "Delete": "DELETE", "DeleteCollection": "DELETE"}
	for _, w := range a.Writes[1:] {
		recorded[fmt.Sprint(w.Code, " ", methods[w.Method()])]++
	}
	active := map[string]int{}
	for _, series := range slices.Sorted(maps.Keys(metrics)) {
		if n := metrics[series]; n != recorded[series] {
			t.Errorf("%s: /metrics has %d, the recording %d", series, n, recorded[series])
		} else if n > 0 {
			active[series] = n
		}
		delete(recorded, series)
	}
	t.Logf("%d counters compared; %d are equal and not zero: %v\nrecorded without a metric: %v", len(metrics), len(active), active, recorded)
}

func queueOf(a *analysis.Analysis, k analysis.KeyID) string {
	return a.Rec.Components()[a.Controllers[a.Keys[k].Controller].Component].Name
}
