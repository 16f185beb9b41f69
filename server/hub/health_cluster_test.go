//go:build cluster

package hub_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/server/gate"
	"github.com/informerscope/informerscope/server/hub"
	"github.com/informerscope/informerscope/server/upstream"
)

type summary struct {
	Metadata struct{ Name, ResourceVersion string }
	Health   health.Status
}

// observer records every summary that a hub sends for the workloads, Pods and Nodes of a plane.
type observer struct {
	*plane
	resources []gate.Resource

	mu      sync.Mutex
	history map[string][]summary // by "resource/name"
	checked map[string]int       // the length of each history at the end of the previous step
}

func observe(p *plane) *observer {
	o := &observer{plane: p, history: map[string][]summary{}, checked: map[string]int{}}
	var err error
	o.resources, err = gate.ParseResources("pods,nodes,deployments,replicasets,statefulsets,daemonsets,jobs", false)
	p.must(err)
	cluster, err := upstream.Load(upstream.Options{Kubeconfig: p.AdminKubeconfig, Resources: o.resources})
	p.must(err)
	server := httptest.NewUnstartedServer(nil)
	g, err := gate.New(gate.Config{Source: hub.New(p.t.Context(), cluster, nil), Hosts: []string{server.Listener.Addr().String()}})
	p.must(err)
	server.Config = g.Server()
	server.Start()
	p.t.Cleanup(server.Close)
	for _, r := range o.resources {
		request, err := http.NewRequestWithContext(p.t.Context(), http.MethodGet, server.URL+r.Root()+"/"+r.Resource+"?view=summary&watch=1", nil)
		p.must(err)
		response, err := server.Client().Do(request)
		p.must(err)
		if response.StatusCode != http.StatusOK {
			p.t.Fatalf("watching %s: %s", r, response.Status)
		}
		go o.record(r.Resource, response)
	}
	return o
}

func (o *observer) record(resource string, watch *http.Response) {
	defer watch.Body.Close()
	for events := json.NewDecoder(watch.Body); ; {
		var event struct{ Object summary }
		if events.Decode(&event) != nil {
			return
		}
		key := resource + "/" + event.Object.Metadata.Name
		o.mu.Lock()
		o.history[key] = append(o.history[key], event.Object)
		o.mu.Unlock()
	}
}

// await waits until a condition holds. It calls the condition with the lock held.
func (o *observer) await(what string, holds func() bool) {
	o.t.Helper()
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		o.mu.Lock()
		done := holds()
		o.mu.Unlock()
		if done {
			return
		}
	}
	o.t.Fatalf("no summary shows %s", what)
}

// saw reports whether an object whose key has a prefix had a matching health in this step. The caller holds the lock.
func (o *observer) saw(prefix string, matches func(health.Status) bool) bool {
	for key, all := range o.history {
		if strings.HasPrefix(key, prefix) && slices.ContainsFunc(all[o.checked[key]:], func(s summary) bool { return matches(s.Health) }) {
			return true
		}
	}
	return false
}

func (o *observer) expect(prefix string, want health.Status) {
	o.t.Helper()
	isDated := want.State == health.NotReady || want.State == health.Failing || want.State == health.Deleting
	matches := func(s health.Status) bool {
		if isDated && (s.Since == 0 || s.IsStuck(time.Now())) {
			return false
		}
		if isDated {
			s.Since, s.Allowance = 0, 0
		}
		return s == want
	}
	o.await(fmt.Sprintf("%s as %+v", prefix, want), func() bool { return o.saw(prefix, matches) })
}

// finishRollout waits for kubectl rollout status, and checks whether the workload was rolling before that.
func (o *observer) finishRollout(key string, wantRolling bool) {
	o.t.Helper()
	o.kubectl("rollout status --timeout=1m " + key)
	last := o.compareWithTables()[key]
	if last.Rolling || last.State != health.Ready {
		o.t.Errorf("%s is %+v after its rollout", key, last)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if rolled := o.saw(key, func(s health.Status) bool { return s.Rolling }); rolled != wantRolling {
		o.t.Errorf("%s was rolling: %t, want %t; its summaries are %+v", key, rolled, wantRolling, o.history[key][o.checked[key]:])
	}
}

// step runs kubectl. Later expectations ignore the summaries that were sent before.
func (o *observer) step(line string) {
	o.t.Helper()
	o.mu.Lock()
	for key, all := range o.history {
		o.checked[key] = len(all)
	}
	o.mu.Unlock()
	o.t.Log("kubectl", line)
	o.kubectl(line)
}

// compareWithTables checks each row that kubectl get would print against the summary of the same resourceVersion.
// It returns the health of those summaries by key.
func (o *observer) compareWithTables() map[string]health.Status {
	o.t.Helper()
	compared := map[string]health.Status{}
	for _, r := range o.resources {
		raw, err := o.core.RESTClient().Get().AbsPath(r.Root(), r.Resource).
			SetHeader("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1").DoRaw(o.t.Context())
		o.must(err)
		var table metav1.Table
		o.must(json.Unmarshal(raw, &table))
		for _, row := range table.Rows {
			var object summary
			o.must(json.Unmarshal(row.Object.Raw, &object))
			key := r.Resource + "/" + object.Metadata.Name
			o.await(key+" at "+object.Metadata.ResourceVersion, func() bool {
				i := slices.IndexFunc(o.history[key], func(s summary) bool { return s.Metadata == object.Metadata })
				if i >= 0 {
					compared[key] = o.history[key][i].Health
				}
				return i >= 0
			})
			for column, got := range cellsOf(r.Kind, compared[key]) {
				i := slices.IndexFunc(table.ColumnDefinitions, func(c metav1.TableColumnDefinition) bool { return c.Name == column })
				if want := fmt.Sprint(row.Cells[i]); fmt.Sprint(got) != want {
					o.t.Errorf("%s: kubectl prints %s %s, but the health is %+v", key, column, want, compared[key])
				}
			}
		}
	}
	return compared
}

// cellsOf returns the cells of kubectl's table that follow from a health, by column.
func cellsOf(kind string, s health.Status) map[string]any {
	ratio := fmt.Sprintf("%d/%d", s.Have, s.Wanted)
	switch kind {
	case "Pod":
		cells := map[string]any{"Status": cmp.Or(s.Reason, "Running"), "Ready": "0/1"}
		if s.State == health.Ready {
			cells["Ready"] = "1/1"
		} else if s.State == health.Deleting {
			delete(cells, "Ready")
		}
		return cells
	case "Node":
		words := map[health.Status]string{
			{State: health.Ready}: "Ready",
			{State: health.Cordoned, Reason: "SchedulingDisabled", Cordoned: true}: "Ready,SchedulingDisabled",
		}
		return map[string]any{"Status": words[s]}
	case "Deployment":
		return map[string]any{"Ready": ratio, "Up-to-date": s.Updated}
	case "ReplicaSet":
		return map[string]any{"Desired": s.Wanted, "Ready": s.Have}
	case "StatefulSet":
		return map[string]any{"Ready": ratio}
	case "DaemonSet":
		return map[string]any{"Desired": s.Wanted, "Ready": s.Have, "Up-to-date": s.Updated}
	}
	if s.State == health.Failing && s.Ended {
		s.Reason = "Failed"
	}
	return map[string]any{"Status": s.Reason, "Completions": ratio}
}

func TestSummariesMatchKubectlOnARealControlPlane(t *testing.T) {
	o := observe(startPlane(t))
	const web, db, agent = "deployments/web", "statefulsets/db", "daemonsets/agent"
	const workload = `{apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {selector: {matchLabels: {app: %[2]s}},
		template: {metadata: {labels: {app: %[2]s}}, spec: {containers: [{name: app, image: v1}]}}}}`
	o.apply(fmt.Sprintf(workload, "Deployment", "web"))
	o.finishRollout(web, true)
	o.apply(fmt.Sprintf(workload, "StatefulSet", "db"))
	o.finishRollout(db, false)
	o.apply(fmt.Sprintf(workload, "DaemonSet", "agent"))
	o.finishRollout(agent, false)

	for _, key := range []string{web, db} {
		for _, replicas := range []string{"5", "0", "3"} {
			o.step("scale --replicas=" + replicas + " " + key)
			o.compareWithTables()
			o.await(key+" with "+replicas+" replicas", func() bool {
				return o.saw(key, func(s health.Status) bool { return s.State == health.Ready && fmt.Sprint(s.Have) == replicas })
			})
			o.finishRollout(key, false)
		}
	}

	for _, key := range []string{web, db, agent} {
		o.step("set image " + key + " app=v2")
		o.compareWithTables()
		o.finishRollout(key, true)
	}
	now := o.compareWithTables()
	for owner, prefix := range map[string]string{db: "pods/db-", agent: "pods/agent-"} {
		for key, s := range now {
			if strings.HasPrefix(key, prefix) && (s.Revision == "" || s.Revision != now[owner].Revision) {
				t.Errorf("%s has the revision %q, and its owner has %q", key, s.Revision, now[owner].Revision)
			}
		}
	}

	for i, c := range []struct{ image, reason string }{{"missing", "ImagePullBackOff"}, {"crash", "CrashLoopBackOff"}} {
		bad, restored := fmt.Sprint(3+2*i), fmt.Sprint(4+2*i)
		o.step("set image " + web + " app=" + c.image)
		o.expect("pods/web-", health.Status{State: health.Failing, Reason: c.reason})
		o.expect(web, health.Status{State: health.NotReady, Counts: health.Replicas, Wanted: 3, Have: 3, Updated: 1, Old: 3, Revision: bad, Rolling: true})
		o.compareWithTables()
		o.step("rollout undo " + web)
		o.expect("replicasets/web-", health.Status{State: health.Ready, Counts: health.Replicas, Wanted: 3, Have: 3, Revision: restored, Reused: true})
		o.finishRollout(web, true)
	}

	o.step("create job once --image=v1")
	o.apply(`{apiVersion: batch/v1, kind: Job, metadata: {name: fails},
		spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: app, image: crash}]}}}}`)
	o.expect("jobs/once", health.Status{State: health.Finished, Reason: "Complete", Ended: true, Counts: health.Completions, Wanted: 1, Have: 1})
	o.expect("jobs/fails", health.Status{State: health.Failing, Reason: "BackoffLimitExceeded", Ended: true, Counts: health.Completions, Wanted: 1})
	o.compareWithTables()

	pods, err := o.core.Pods(metav1.NamespaceDefault).List(t.Context(), metav1.ListOptions{LabelSelector: "app=web", FieldSelector: "status.phase=Running"})
	o.must(err)
	live := slices.IndexFunc(pods.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp == nil })
	victim := pods.Items[live]
	o.step("drain --ignore-daemonsets --timeout=1m " + victim.Spec.NodeName)
	o.expect("nodes/"+victim.Spec.NodeName, health.Status{State: health.Cordoned, Reason: "SchedulingDisabled", Cordoned: true})
	o.expect("pods/"+victim.Name, health.Status{State: health.Deleting, Reason: "Terminating", Evicted: true})
	o.finishRollout(web, false)
	o.finishRollout(db, false)
}
