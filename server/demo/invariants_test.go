package demo

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
)

func TestRapidActionsKeepTheDemoConsistent(t *testing.T) {
	namespaces := []string{"", "shop", "kube-system", "batch"}
	bugs := []string{bugFight, bugLoop, bugCascade}
	for seed := range uint64(8) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			d := New(seed)
			performed, total := map[string]int{}, 0
			for range 1200 {
				switch choice := random.IntN(200); {
				case choice == 0: // long enough for automatic rollouts, and for the automatic undo
					d.Skip(time.Duration(random.Int64N(int64(4 * time.Minute))))
				case choice < 10:
					d.SetBug(bugs[random.IntN(len(bugs))], random.IntN(2) == 0)
					d.startBugs()
				case choice < 80:
					d.Skip(time.Duration(random.Int64N(int64(2 * time.Second))))
				default:
					action, before := d.Actions()[random.IntN(len(d.Actions()))], d.store.c.RV()
					_, err := d.Act(action, namespaces[random.IntN(len(namespaces))])
					if err == nil {
						performed[action]++
						total++
					} else if !errors.Is(err, errBusy) {
						t.Fatal(err)
					}
					if changed := d.store.c.RV() != before; changed != (err == nil) {
						t.Fatalf("%s returned %v, and the cluster changed: %v", action, err, changed)
					}
				}
				checkConsistent(t, d)
			}
			if total < 100 || len(performed) != len(d.Actions()) {
				t.Errorf("only these actions were performed: %v", performed)
			}
			checkSettles(t, d)
		})
	}
}

func TestActionsAreBoundedWhileNoTimePasses(t *testing.T) {
	d := quietDemo()
	for _, first := range d.Actions() {
		for _, second := range d.Actions() {
			performed := 0
			for range 20 {
				for _, action := range []string{first, second} {
					if _, err := d.Act(action, ""); err == nil {
						performed++
					}
				}
			}
			if performed > 16 {
				t.Errorf("%s and %s were performed %d times at once", first, second, performed)
			}
			checkConsistent(t, d)
			d.Skip(undoAfter)
		}
	}
	checkSettles(t, d)
}

func objectsOf(d *Demo, resource string) []*cluster.Object {
	objects, _, _ := d.store.c.List(resource, "")
	return objects
}

// countIf returns the number of objects that match.
func countIf(objects []*cluster.Object, match func(*cluster.Object) bool) (n int) {
	for _, o := range objects {
		if match(o) {
			n++
		}
	}
	return n
}

func isActive(pod *cluster.Object) bool { return !isTerminating(pod) && pod.Phase != "Succeeded" }

func checkCounts(t *testing.T, owner *cluster.Object, want map[string]int) {
	t.Helper()
	for field, n := range want {
		if got := count(owner.Fields[field]); got != n {
			t.Fatalf("%s %s has %s %d, but its Pods give %d", owner.Kind, owner.Name, field, got, n)
		}
	}
}

// checkConsistent checks the limits, and that every owner has the Pods that its spec and status give.
func checkConsistent(t *testing.T, d *Demo) {
	t.Helper()
	const maxPods, maxReplicaSets, maxScheduled = 150, 48, 300 // a drain replaces many Pods at once
	const maxJobs = maxActiveJobs + 1 + jobHistoryLimit        // the schedule can add one
	pods, sets, jobs := objectsOf(d, "pods"), objectsOf(d, "replicasets"), objectsOf(d, "jobs")
	// The StatefulSet and the DaemonSet have their own limits.
	podCount := countIf(pods, func(pod *cluster.Object) bool { return pod.OwnerKind == "ReplicaSet" || pod.OwnerKind == "Job" })
	if podCount > maxPods || len(sets) > maxReplicaSets || len(jobs) > maxJobs || len(d.town.pending) > maxScheduled {
		t.Fatalf("%d Pods, %d ReplicaSets, %d Jobs and %d scheduled steps", podCount, len(sets), len(jobs), len(d.town.pending))
	}
	owned := map[string][]*cluster.Object{}
	for _, pod := range pods {
		if d.store.get(strings.ToLower(pod.OwnerKind)+"s", pod.Namespace+"/"+pod.Owner) == nil {
			t.Fatalf("Pod %s has no owner", pod.Name)
		}
		owned[pod.Owner] = append(owned[pod.Owner], pod)
	}
	checkDeployments(t, d, owned)
	checkStatefulSet(t, d, owned[databaseName])
	checkDaemonSet(t, d, owned[logAgentName])
	checkJobs(t, d, owned)
	checkCordon(t, d)
}

func checkDeployments(t *testing.T, d *Demo, owned map[string][]*cluster.Object) {
	t.Helper()
	const maxReplicas = 6
	broken := 0
	unscaled := map[string]int{} // the replicas of the larger Deployments, which nothing scales
	for _, a := range d.town.apps {
		if !a.interactive && a.name != "web" {
			unscaled[a.name] = a.want
		}
	}
	for _, deployment := range objectsOf(d, "deployments") {
		want, revisions := map[string]int{}, map[string]bool{}
		for _, set := range d.store.list("replicasets", func(set *cluster.Object) bool { return set.Owner == deployment.Name }) {
			active, ready := countIf(owned[set.Name], isActive), countIf(owned[set.Name], isReady)
			checkCounts(t, set, map[string]int{"replicas": active, "total": active, "ready": ready})
			revision := set.Annotations[revisionAnnotation]
			if active > max(maxReplicas, unscaled[deployment.Name]) || revisions[revision] {
				t.Fatalf("ReplicaSet %s has %d Pods, and revision %s after %v", set.Name, active, revision, revisions)
			}
			revisions[revision] = true
			want["total"] += active
			want["ready"] += ready
			if revision == deployment.Annotations[revisionAnnotation] && set.Fields["image"] == deployment.Fields["image"] {
				want["updated"] = active
			}
		}
		checkCounts(t, deployment, want)
		if want["updated"] == 0 || want["total"] > count(deployment.Fields["replicas"])+1 {
			t.Fatalf("Deployment %s has the Pods %v for %s replicas", deployment.Name, want, deployment.Fields["replicas"])
		}
		if isMissing(deployment.Fields["image"]) {
			broken++
		}
	}
	if broken > 1 {
		t.Fatalf("%d Deployments have a bad image", broken)
	}
}

func checkStatefulSet(t *testing.T, d *Demo, pods []*cluster.Object) {
	t.Helper()
	set := d.store.get("statefulsets", databaseKey)
	if len(pods) > databaseReplicas+scaleStep {
		t.Fatalf("the StatefulSet has %d Pods", len(pods))
	}
	countRevision := func(field string) int {
		return countIf(pods, func(pod *cluster.Object) bool { return isActive(pod) && pod.Labels[revisionLabel] == set.Fields[field] })
	}
	checkCounts(t, set, map[string]int{
		"total": len(pods), "ready": countIf(pods, isReady), "current": countRevision("currentRevision"), "updated": countRevision("updateRevision"),
	})
}

func checkDaemonSet(t *testing.T, d *Demo, pods []*cluster.Object) {
	t.Helper()
	set := d.store.get("daemonsets", logAgentKey)
	isUpdated := func(pod *cluster.Object) bool {
		return pod.Labels[generationLabel] == set.Annotations[generationAnnotation]
	}
	ready := countIf(pods, isReady)
	checkCounts(t, set, map[string]int{"total": len(pods), "ready": ready, "updated": countIf(pods, isUpdated)})
	if len(pods) != len(nodeNames) || ready < len(nodeNames)-1 {
		t.Fatalf("the DaemonSet has %d Pods, and %d are ready", len(pods), ready)
	}
}

func checkJobs(t *testing.T, d *Demo, owned map[string][]*cluster.Object) {
	t.Helper()
	var running []string
	for _, job := range objectsOf(d, "jobs") {
		pods := owned[job.Name]
		checkCounts(t, job, map[string]int{"active": countIf(pods, isActive), "ready": countIf(pods, isReady)})
		if !isFinished(job) {
			running = append(running, job.Name)
		}
	}
	if got := strings.Fields(d.store.get("cronjobs", cronJobKey).Fields["activeJobs"]); !slices.Equal(got, running) {
		t.Fatalf("the CronJob lists %q as active, want %q", got, running)
	}
}

// checkCordon checks that a cordoned node has only terminating Pods, and the Pod that the DaemonSet had before.
func checkCordon(t *testing.T, d *Demo) {
	t.Helper()
	for _, pod := range objectsOf(d, "pods") {
		if pod.Node == "" || d.store.get("nodes", pod.Node).Fields["cordoned"] == "" {
			continue
		}
		stays := pod.OwnerKind == "DaemonSet" && isReady(pod)
		if !stays && !isTerminating(pod) {
			t.Fatalf("Pod %s is on the cordoned %s", pod.Name, pod.Node)
		}
	}
}

// checkSettles checks that every workload reaches its spec once the actions stop.
func checkSettles(t *testing.T, d *Demo) {
	t.Helper()
	for _, a := range d.town.apps {
		a.rolls = false
	}
	if d.town.broken != nil {
		d.Skip(undoAfter)
	}
	d.Skip(time.Minute)
	for _, a := range d.town.apps {
		if !a.interactive {
			continue
		}
		o, _ := d.store.c.Get("deployments", a.key())
		got := [4]int{count(o.Fields["replicas"]), count(o.Fields["ready"]), count(o.Fields["updated"]), len(podsOf(d, a.name))}
		if a.want < 2 || got != [4]int{a.want, a.want, a.want, a.want} || o.Fields["progress"] != reasonAvailable {
			t.Errorf("%s is %s with replicas, ready, updated and Pods %v, want %d of each", a.name, o.Fields["progress"], got, a.want)
		}
	}
	if !d.town.statefulSetIsStable() || !d.town.daemonSetIsStable() || len(d.town.activeJobs()) > 1 || d.town.cordoned != "" {
		t.Errorf("not settled: StatefulSet %v, DaemonSet %v, Jobs %v, cordoned node %q", d.store.get("statefulsets", databaseKey).Fields,
			d.store.get("daemonsets", logAgentKey).Fields, d.town.activeJobs(), d.town.cordoned)
	}
}
