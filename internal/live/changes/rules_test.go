package changes

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/scenarios"
)

const (
	second = time.Second
	ms     = time.Millisecond
)

func TestEveryRuleHasALesson(t *testing.T) {
	for _, r := range Rules() {
		id, step := evidence.SplitLesson(r.Lesson)
		if l := scenarios.Find(id); l == nil || step == 0 || step >= len(l.Items) || !strings.Contains(l.Items[step].Subject, "object ") {
			t.Errorf("%s links to %q, which is not a step about an object", r.Kind, r.Lesson)
		}
	}
}

func TestLoopRule(t *testing.T) {
	loop := func(pause time.Duration, n int, manager, path string, value func(w *world, i int) any) func(*world, *thing) {
		return func(w *world, o *thing) { w.every(pause, n, func(i int) { o.set(manager, path, value(w, i)) }) }
	}
	now := func(w *world, _ int) any { return w.now.Format(time.RFC3339Nano) }
	count := func(_ *world, i int) any { return i }
	many := func(objects int, pause time.Duration) func(*world, *thing) {
		return func(w *world, _ *thing) {
			var all []*thing
			for i := range objects {
				all = append(all, w.create("user", "Widget.example.com", fmt.Sprint("w", i), nil))
			}
			w.every(pause, 8*objects, func(i int) { all[i%objects].set("op/status", "status.at", now(w, i)) })
		}
	}
	checkRule(t, []ruleCase{
		{"timestamp", `warning hot-loop/timestamp status.at ["op"]`, loop(20*ms, 300, "op/status", "status.at", now)},
		{"timestamp in a file", `warning hot-loop/timestamp status.at ["op"]`, loop(5*ms, 60, "op/status", "status.at", now)},
		{"once a second", `warning hot-loop/timestamp status.at ["op"]`, loop(second, 12, "op/status", "status.at", now)},
		{"polling", `note hot-loop/timestamp status.at ["op"]`, loop(10*second, 200, "op/status", "status.at", now)},
		{"short burst", `note hot-loop/timestamp status.at ["op"]`, loop(10*ms, 15, "op/status", "status.at", now)},
		{"Unix time", `warning hot-loop/timestamp metadata.annotations.at ["sh"]`, loop(300*ms, 30, "sh", "metadata.annotations.at", func(w *world, _ int) any { return fmt.Sprint(w.now.UnixNano()) })},
		{"time in a message", `warning hot-loop/timestamp status.message ["op"]`, loop(second, 20, "op/status", "status.message", func(w *world, _ int) any { return "synced at " + w.now.String() })},
		{"order", `warning hot-loop/order spec.hosts ["op"]`, loop(200*ms, 40, "op", "spec.hosts", func(_ *world, i int) any { return [][]string{{"a", "b"}, {"b", "a"}}[i%2] })},
		{"hash", `warning hot-loop/hash spec.sum ["op"]`, loop(200*ms, 40, "op", "spec.sum", func(_ *world, i int) any { return fmt.Sprintf("%x", sha256.Sum256([]byte{byte(i)})) })},
		{"cycle", `warning hot-loop/cycle status.phase ["op"]`, loop(200*ms, 40, "op/status", "status.phase", func(_ *world, i int) any { return []string{"Syncing", "Checking", "Ready"}[i%3] })},
		{"attempts", `warning hot-loop/attempts status.retryCount ["op"]`, loop(200*ms, 40, "op/status", "status.retryCount", count)},
		{"progress", `note hot-loop/busy status.copied ["op"]`, loop(200*ms, 200, "op/status", "status.copied", count)},
		{"byte count", `note hot-loop/busy status.bytesDone ["op"]`, loop(200*ms, 40, "op/status", "status.bytesDone", func(_ *world, i int) any { return 1_700_000_000 + i })},
		{"rollout", ``, loop(50*ms, 200, "op/status", "status.readyReplicas", count)},
		{"autoscaler", ``, loop(200*ms, 100, "hpa/scale", "spec.replicas", func(_ *world, i int) any { return 2 + i%2 })},
		{"timestamp beside progress", ``, func(w *world, o *thing) {
			w.every(second, 20, func(i int) { o.set("op/status", "status.at", now(w, i), "status.step", i) })
		}},
		{"status that follows the spec", ``, func(w *world, o *thing) {
			w.every(second, 25, func(i int) {
				o.set("user", "spec.size", i)
				o.set("op/status", "status.at", now(w, i))
			})
		}},
		{"rate-limited loop over many objects", `warning hot-loop/timestamp status.at ["op"]`, many(60, 50*ms)},
		{"polling of many objects", `note hot-loop/timestamp status.at ["op"]`, many(60, 500*ms)},
		{"polling of a large cluster", `note hot-loop/timestamp status.at ["op"]`, many(120, 90*ms)},
		{"phases with long names", ``, loop(second, 12, "op/status", "status.reason", func(_ *world, i int) any { return fmt.Sprintf("WaitingForDependencyNamed%c", 'A'+i) })},
		{"password", `warning hot-loop/hash spec.password ["op"]`, loop(second, 12, "op", "spec.password", func(_ *world, i int) any { return fmt.Sprintf("qZkRwPxLmBvTnHsJdGfY%c", 'a'+i) })},
		{"heartbeat in a condition", `note hot-loop/timestamp status.conditions[type=Ready].lastHeartbeatTime ["op"]`, loop(10*second, 30, "op/status", "status.conditions",
			func(w *world, i int) any {
				return []any{map[string]any{"type": "Ready", "lastHeartbeatTime": now(w, i)}}
			})},
		{"quota usage in k3s", ``, loop(100*ms, 100, "k3s/status", "status.used.pods", func(_ *world, i int) any { return fmt.Sprint(5 + i%2) })},
		{"heartbeats", ``, func(w *world, _ *thing) {
			lease, node := w.create("op", "Lease.coordination.k8s.io", "l", nil), w.create("kubelet", "Node", "n", nil)
			w.every(500*ms, 40, func(i int) {
				lease.set("op", "spec.renewTime", now(w, i))
				node.set("kubelet/status", "status.conditions", []any{map[string]any{"type": "Ready", "lastHeartbeatTime": now(w, i)}})
			})
		}},
		{"Secret", `warning hot-loop/content (content) ["op"]`, func(w *world, _ *thing) {
			secret := w.create("op", "Secret", "s", nil)
			w.every(200*ms, 40, func(i int) { secret.set("op", "data.password", i) })
		}},
	})
}

func TestFightRule(t *testing.T) {
	const annotation = "metadata.annotations.sync"
	turns := func(rounds int, path string, a string, first func(int) any, toB time.Duration, b string, other any, toA time.Duration) func(*world, *thing) {
		return func(w *world, o *thing) {
			w.every(toA, rounds, func(i int) {
				o.set(a, path, first(i))
				w.wait(toB)
				o.set(b, path, other)
			})
		}
	}
	same := func(int) any { return "5" }
	checkRule(t, []ruleCase{
		{"two values", `warning fight/overwrite spec.replicas ["gitops" "hpa"]`, turns(100, "spec.replicas", "hpa/scale", same, 10*ms, "gitops", 2, 10*ms)},
		{"two values in a file", `warning fight/overwrite spec.replicas ["gitops" "hpa"]`, turns(4, "spec.replicas", "hpa/scale", same, time.Minute, "gitops", 2, second)},
		{"one side varies", `warning fight/overwrite spec.replicas ["gitops" "hpa"]`, turns(5, "spec.replicas", "hpa/scale", func(i int) any { return 3 + i }, 10*ms, "gitops", 2, 15*second)},
		{"reverted once", ``, turns(2, "spec.replicas", "kubectl", same, second, "gitops", 2, second)},
		{"removed label", `warning fight/removal metadata.labels.team ["labeler" ""]`, turns(5, "metadata.labels.team", "labeler", same, 10*ms, "op", nil, second)},
		{"removed annotation", `warning fight/removal metadata.annotations.sync ["injector" ""]`, turns(5, annotation, "injector", same, 3*second, "op", nil, 20*ms)},
		{"request annotation", ``, turns(8, annotation, "kubectl", same, 20*ms, "op", nil, second)},
		{"request with a new value", ``, turns(8, annotation, "kubectl", func(i int) any { return fmt.Sprint(i) }, 20*ms, "op", nil, 20*ms)},
		{"omitted status field", ``, turns(8, "status.unavailable", "op/status", same, second, "op/status", nil, second)},
		{"status that follows the spec", ``, func(w *world, o *thing) {
			w.every(second, 10, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.step", i, "status.odd", i%2) })
		}},
		{"quota usage", ``, turns(20, "status.used.pods", "kube-apiserver/status", same, second, "kube-controller-manager/status", "4", second)},
		{"flapping node", ``, turns(5, "status.ready", "kube-controller-manager/status", same, 5*second, "kubelet/status", "True", time.Minute)},
		{"a person edits and applies", `note fight/overwrite spec.replicas ["kubectl-client-side-apply" "kubectl-edit"]`, turns(5, "spec.replicas", "kubectl-edit", same, 20*second, "kubectl-client-side-apply", 2, 30*second)},
		{"a person is reverted", `note fight/overwrite spec.replicas ["gitops" "kubectl-edit"]`, turns(5, "spec.replicas", "kubectl-edit", same, second, "gitops", 2, 30*second)},
		{"a script is reverted", `warning fight/overwrite spec.replicas ["gitops" "kubectl"]`, turns(5, "spec.replicas", "kubectl/scale", same, second, "gitops", 2, 5*second)},
		{"day and night", `note fight/overwrite spec.replicas ["evening" "morning"]`, turns(5, "spec.replicas", "morning", same, 10*time.Hour, "evening", 0, 14*time.Hour)},
		{"autoscaler that needs two steps", `warning fight/overwrite spec.replicas ["gitops" "hpa"]`, func(w *world, o *thing) {
			w.every(15*second, 15, func(i int) { o.set([]string{"gitops", "hpa/scale", "hpa/scale"}[i%3], "spec.replicas", 2+2*(i%3)) })
		}},
		{"scaling to zero beside an autoscaler", ``, func(w *world, o *thing) {
			w.every(15*second, 30, func(i int) {
				o.set([]string{"keda/scale", "keda/scale", "hpa/scale"}[i%3], "spec.replicas", []int{0, 1, 4}[i%3])
			})
		}},
		{"phases of two controllers", ``, func(w *world, o *thing) {
			w.every(20*second, 12, func(i int) {
				o.set([]string{"a/status", "b/status", "a/status"}[i%3], "status.phase", []string{"Pending", "Running", "Done"}[i%3])
			})
		}},
		{"handover", ``, func(w *world, o *thing) {
			w.every(second, 10, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.step", i) })
		}},
	})
}

func TestRecreateRule(t *testing.T) {
	churn := func(kind string, name func(int) string, owner func(*world, *thing) *thing, between func(*thing, int)) func(*world, *thing) {
		return func(w *world, widget *thing) {
			parent := owner(w, widget)
			w.every(second, 10, func(i int) {
				between(widget, i)
				child := w.create("op", kind, name(i), parent)
				w.wait(second)
				child.send(TypeDeleted)
			})
		}
	}
	fixed, random := func(int) string { return "child" }, func(i int) string { return fmt.Sprint("a-x", i) }
	widget, nothing := func(_ *world, o *thing) *thing { return o }, func(*thing, int) {}
	checkRule(t, []ruleCase{
		{"same name", `warning recreate-loop/name  ["op"]`, churn("ConfigMap", fixed, func(*world, *thing) *thing { return nil }, nothing)},
		{"same name in a file", `warning recreate-loop/name  ["op"]`, churn("ConfigMap", fixed, widget, nothing)},
		{"same prefix", `warning recreate-loop/prefix  ["op"]`, churn("Pod", random, widget, nothing)},
		{"owner changes", ``, churn("Pod", random, widget, func(o *thing, i int) { o.set("user", "spec.size", i+2) })},
		{"Job", ``, churn("Pod", random, func(w *world, _ *thing) *thing { return w.create("user", "Job.batch", "j", nil) }, nothing)},
		{"owner is not watched", `note recreate-loop/prefix  ["op"]`, churn("Pod", random, func(w *world, _ *thing) *thing {
			return newWorld(w.tb).create("user", "ReplicaSet.apps", "r", nil)
		}, nothing)},
		{"a label that a selector hides", ``, func(w *world, o *thing) {
			w.every(second, 20, func(i int) { o.send([]string{TypeDeleted, TypeAdded}[i%2]) })
		}},
		{"a short-lived Pod every hour", ``, func(w *world, o *thing) {
			pod := w.create("op", "Pod", random(0), o)
			for i := range 20 {
				w.wait([]time.Duration{time.Hour, 10 * second}[i%2])
				pod.send(TypeDeleted)
				pod = w.create("op", "Pod", random(i+1), o)
			}
		}},
		{"each Pod is replaced once", ``, func(w *world, o *thing) {
			var pods []*thing
			w.every(ms, 10, func(i int) { pods = append(pods, w.create("op", "Pod", random(i), o)) })
			w.every(second, 10, func(i int) {
				pods[i].send(TypeDeleted)
				w.create("op", "Pod", random(i+10), o)
			})
		}},
	})
}

func TestStuckRule(t *testing.T) {
	deleting := func(due, waited time.Duration, finalizers ...string) func(*world, *thing) {
		return func(w *world, o *thing) {
			o.set("op", "metadata.finalizers", finalizers, "metadata.deletionTimestamp", w.now.Add(due), "metadata.deletionGracePeriodSeconds", due.Seconds())
			w.wait(waited)
			w.create("user", "ConfigMap", "later", nil)
		}
	}
	checkRule(t, []ruleCase{
		{"minutes", `warning stuck-deletion/finalizer example.com/cleanup []`, deleting(0, 6*time.Minute, "example.com/cleanup")},
		{"minutes in a file", `warning stuck-deletion/finalizer example.com/cleanup []`, deleting(0, 6*time.Minute, "example.com/cleanup")},
		{"seconds", ``, deleting(0, 30*second, "example.com/cleanup")},
		{"no later time in a file", `note stuck-deletion/undated example.com/cleanup []`, deleting(0, 0, "example.com/cleanup")},
		{"grace period", ``, deleting(time.Hour, 30*time.Minute, "example.com/cleanup")},
		{"no finalizer", ``, deleting(0, time.Hour)},
		{"finished", ``, func(w *world, o *thing) {
			deleting(0, time.Hour, "example.com/cleanup")(w, o)
			o.send(TypeDeleted)
		}},
	})
}
