package changes

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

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
		{"polling", `note hot-loop/timestamp status.at ["op"] polling`, loop(10*second, 200, "op/status", "status.at", now)},
		{"short burst", `note hot-loop/timestamp status.at ["op"] polling`, loop(10*ms, 15, "op/status", "status.at", now)},
		{"Unix time", `warning hot-loop/timestamp metadata.annotations.at ["sh"]`, loop(300*ms, 30, "sh", "metadata.annotations.at", func(w *world, _ int) any { return fmt.Sprint(w.now.UnixNano()) })},
		{"time in a message", `warning hot-loop/timestamp status.message ["op"]`, loop(second, 20, "op/status", "status.message", func(w *world, _ int) any { return "synced at " + w.now.String() })},
		{"order", `warning hot-loop/order spec.hosts ["op"]`, loop(200*ms, 40, "op", "spec.hosts", func(_ *world, i int) any { return [][]string{{"a", "b"}, {"b", "a"}}[i%2] })},
		{"hash", `warning hot-loop/hash spec.sum ["op"]`, loop(200*ms, 40, "op", "spec.sum", func(_ *world, i int) any { return fmt.Sprintf("%x", sha256.Sum256([]byte{byte(i)})) })},
		{"cycle", `warning hot-loop/cycle status.phase ["op"]`, loop(200*ms, 40, "op/status", "status.phase", func(_ *world, i int) any { return []string{"Syncing", "Checking", "Ready"}[i%3] })},
		{"attempts", `note hot-loop/busy status.retryCount ["op"] progress`, loop(200*ms, 40, "op/status", "status.retryCount", count)},
		{"a counter of its own writes", `warning hot-loop/attempts status.n ["op"]`, loop(100*ms, 200, "op/status", "status.n", count)},
		{"a counter for a short time", `note hot-loop/attempts status.n ["op"] progress`, loop(100*ms, 199, "op/status", "status.n", count)},
		{"fast progress", `note hot-loop/busy status.n ["op"] progress`, loop(100*ms, 60, "op/status", "status.n", func(_ *world, i int) any { return 7 * i })},
		{"a loop among polling", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			loop(second, 12, "op/status", "status.at", now)(w, o)
			loop(30*second, 4, "op/status", "status.at", now)(w, o)
		}},
		{"a cycle that bumps the generation, beside another writer", `warning hot-loop/cycle status.phase ["op"]`, func(w *world, o *thing) {
			w.every(second, 25, func(i int) {
				o.SetGeneration(int64(i))
				o.set("op", "status.phase", i%2)
				if i%5 == 0 {
					o.set("other", "metadata.labels.n", letters(i))
				}
			})
		}},
		{"progress", `note hot-loop/busy status.copied ["op"] progress`, loop(200*ms, 200, "op/status", "status.copied", count)},
		{"byte count", `note hot-loop/busy status.bytesDone ["op"] progress`, loop(200*ms, 40, "op/status", "status.bytesDone", func(_ *world, i int) any { return 1_700_000_000 + i })},
		{"rollout", `note hot-loop/attempts status.readyReplicas ["op"] replicas`, loop(50*ms, 200, "op/status", "status.readyReplicas", count)},
		{"autoscaler", `aside scaling`, loop(200*ms, 100, "hpa/scale", "spec.replicas", func(_ *world, i int) any { return 2 + i%2 })},
		{"timestamp beside progress", `aside brief`, func(w *world, o *thing) {
			w.every(second, 20, func(i int) { o.set("op/status", "status.at", now(w, i), "status.step", i) })
		}},
		{"status that follows the spec", `aside brief`, func(w *world, o *thing) {
			w.every(second, 25, func(i int) {
				o.set("user", "spec.size", i)
				o.set("op/status", "status.at", now(w, i))
			})
		}},
		{"rate-limited loop over many objects", `warning hot-loop/timestamp status.at ["op"]`, many(60, 50*ms)},
		{"polling of many objects", `note hot-loop/timestamp status.at ["op"] polling`, many(60, 500*ms)},
		{"polling of a large cluster", `note hot-loop/timestamp status.at ["op"] polling`, many(120, 90*ms)},
		{"phases with long names", `aside brief`, loop(second, 12, "op/status", "status.reason", func(_ *world, i int) any { return fmt.Sprintf("WaitingForDependencyNamed%c", 'A'+i) })},
		{"password", `warning hot-loop/hash spec.password ["op"]`, loop(second, 12, "op", "spec.password", func(_ *world, i int) any { return fmt.Sprintf("qZkRwPxLmBvTnHsJdGfY%c", 'a'+i) })},
		{"heartbeat in a condition", `note hot-loop/timestamp status.conditions[type=Ready].lastHeartbeatTime ["op"] polling`, loop(10*second, 30, "op/status", "status.conditions",
			func(w *world, i int) any {
				return []any{map[string]any{"type": "Ready", "lastHeartbeatTime": now(w, i)}}
			})},
		{"quota usage in k3s", `aside kubernetes`, loop(100*ms, 100, "k3s/status", "status.used.pods", func(_ *world, i int) any { return fmt.Sprint(5 + i%2) })},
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
		{"four changes", `aside routine`, loop(10*second, 5, "op/status", "status.at", now)},
		{"polling in bursts", `note hot-loop/timestamp status.at ["op"] polling`, func(w *world, o *thing) {
			w.every(6*second, 3, func(int) { w.every(ms, 9, func(i int) { o.set("op/status", "status.at", now(w, i)) }) })
		}},
		{"polling every two seconds", `note hot-loop/timestamp status.at ["op"] polling`, loop(2*second, 30, "op/status", "status.at", now)},
		{"no times in a file", `note hot-loop/order spec.hosts [""] polling`, func(w *world, o *thing) {
			w.every(ms, 60, func(i int) {
				o.SetManagedFields(nil)
				o.Object["spec"] = map[string]any{"hosts": [][]any{{"a", "b"}, {"b", "a"}}[i%2]}
				o.send(TypeModified)
			})
		}},
		{"large counter", `note hot-loop/busy status.total ["op"] progress`, loop(second, 40, "op/status", "status.total", func(_ *world, i int) any { return 1_600_000_000 + i })},
		{"counter that passes the Unix time", `note hot-loop/busy status.total ["op"] progress`, loop(second, 40, "op/status", "status.total", func(w *world, i int) any { return w.now.Unix() + 1000*int64(i) })},
		{"timestamp with size in its name", `warning hot-loop/timestamp status.lastResizeTime ["op"]`, loop(second, 20, "op/status", "status.lastResizeTime", now)},
		{"time of a backfill", `note hot-loop/busy status.until ["op"] progress`, loop(second, 40, "op/status", "status.until", func(w *world, i int) any { return w.now.AddDate(-1, 0, i) })},
		{"expiry", `warning hot-loop/timestamp status.until ["op"]`, loop(second, 20, "op/status", "status.until", func(w *world, _ int) any { return w.now.AddDate(1, 0, 0) })},
		{"time of day beside a fixed time", `note hot-loop/timestamp status.message ["op"] polling`, loop(10*second, 20, "op/status", "status.message", func(w *world, _ int) any { return "since 1500000000, at " + w.now.Format(time.TimeOnly) })},
		{"gauge with a timestamp", `note hot-loop/cycle status.load,status.at ["op"] gauge`, func(w *world, o *thing) {
			random := rand.New(rand.NewPCG(1, 0))
			w.every(second, 120, func(i int) { o.set("op/status", "status.at", now(w, i), "status.load", random.IntN(3)) })
		}},
		{"calm gauge with a timestamp", `note hot-loop/busy status.at ["op"] progress`, func(w *world, o *thing) {
			w.every(second, 100, func(i int) { o.set("op/status", "status.at", now(w, i), "status.load", i/20) })
		}},
		{"loop with a rare real change", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			w.every(20*ms, 125, func(i int) { o.set("op/status", "status.at", now(w, i), "status.step", (i+45)/55) })
		}},
		{"loop between changes of other timestamps", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			o.set("op/status", "status.at", now(w, 0), "status.first", now(w, 0), "status.last", now(w, 0))
			for _, path := range slices.Concat([]string{"status.first"}, slices.Repeat([]string{"status.at"}, 12), []string{"status.last"}) {
				w.wait(second)
				o.set("op/status", path, now(w, 0))
			}
		}},
		{"loop after progress", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			w.every(second, 25, func(i int) { o.set("op/status", "status.at", now(w, i), "status.step", min(i, 10)) })
		}},
		{"loop beside another writer", `warning hot-loop/timestamp metadata.annotations.at ["op"]`, func(w *world, o *thing) {
			w.every(second, 20, func(i int) {
				o.set("op", "metadata.annotations.at", now(w, i))
				o.set("user", "spec.size", i)
			})
		}},
		{"loop beside another writer of the status", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			w.every(second, 20, func(i int) {
				o.set("op/status", "status.at", now(w, i))
				o.set("other/status", "status.step", i)
			})
		}},
		{"loop that also bumps the generation", `warning hot-loop/timestamp status.at ["op"]`, func(w *world, o *thing) {
			w.every(second, 20, func(i int) {
				o.SetGeneration(int64(i)) // as without the status subresource
				o.set("op", "status.at", now(w, i))
			})
		}},
		{"cycle with a timestamp between its steps", `warning hot-loop/cycle status.phase,status.at ["op"]`, func(w *world, o *thing) {
			w.every(200*ms, 60, func(i int) {
				o.set("op/status", "status.at", now(w, i), "status.phase", []string{"Syncing", "Ready", "Ready"}[i%3])
			})
		}},
		{"label that comes and goes", `warning hot-loop/cycle metadata.labels.busy ["op"]`, loop(600*ms, 60, "op", "metadata.labels.busy", func(_ *world, i int) any { return []any{nil, "yes"}[i%2] })},
		{"two writers of one timestamp", "warning hot-loop/timestamp status.at [\"a\"]\nwarning hot-loop/timestamp status.at [\"b\"]", func(w *world, o *thing) {
			w.every(200*ms, 61, func(i int) { o.set([]string{"a/status", "b/status"}[i%2], "status.at", now(w, i)) })
		}},
		{"timestamp of Kubernetes' own controller", `warning hot-loop/timestamp status.at ["kubelet"]`, loop(second, 20, "kubelet/status", "status.at", now)},
		{"replicas in a spec", `warning hot-loop/cycle spec.replicas ["op"]`, loop(200*ms, 40, "op", "spec.replicas", func(_ *world, i int) any { return 2 + i%2 })},
		{"child that follows its owner", "aside brief\naside follows", func(w *world, o *thing) {
			child := w.create("op", "ConfigMap", "c", o)
			w.every(second, 25, func(i int) {
				o.set("user", "spec.size", i)
				child.set("op", "data.odd", i%2)
			})
		}},
		{"child of an owner that changed once", `warning hot-loop/cycle data.odd ["op"]`, func(w *world, o *thing) {
			child := w.create("op", "ConfigMap", "c", o)
			w.every(second, 30, func(i int) {
				if i == 10 {
					o.set("user", "spec.size", i)
				}
				child.set("op", "data.odd", i%2)
			})
		}},
		{"metadata of an object that is no Secret", `note hot-loop/content (content) ["op"] unread`, func(w *world, o *thing) {
			delete(o.Object, "spec")
			o.SetManagedFields(nil)
			w.every(200*ms, 40, func(i int) {
				o.Object["metadata"].(map[string]any)["managedFields"] = []any{map[string]any{"manager": "op", "fieldsV1": map[string]any{}}}
				o.send(TypeModified)
			})
		}},
	})
}

func TestALoopCountsOnlyItsOwnChanges(t *testing.T) {
	w := newWorld(t)
	o := w.create("user", "Widget.example.com", "a", nil)
	w.every(100*ms, 2*keptChanges-3, func(i int) { o.set("op/status", "status.at", w.now.AddDate(0, 0, i-2*keptChanges+4)) })
	start := w.now.Add(100 * ms)
	w.every(100*ms, 300, func(int) { o.set("op/status", "status.at", w.now) })
	if f := w.Findings()[0]; f.Count != 300 || !f.First.Equal(start) || f.Rate != 10 || len(f.Example) != 4 {
		t.Errorf("the first loop: %+v", f)
	}
	o.set("op/status", "status.step", "next")
	w.every(100*ms, 60, func(int) { o.set("op/status", "status.at", w.now) })
	if f := w.Findings()[0]; f.Count != 60 {
		t.Errorf("the second loop: %+v", f)
	}
}

func TestALoopHasNotStoppedWhileItsFieldKeepsChanging(t *testing.T) {
	for pause, ended := range map[time.Duration]bool{second: false, 30 * second: true} {
		w := newWorld(t)
		o := w.create("user", "Widget.example.com", "a", nil)
		w.every(second, 20, func(int) { o.set("op/status", "status.at", w.now) })
		w.every(pause, 20, func(i int) { o.set("op/status", "status.at", w.now, "status.step", i) })
		if f := w.Findings()[0]; f.Ended != ended {
			t.Errorf("with a change every %s: %+v", pause, f)
		}
	}
}

func TestASeriesHasNotStoppedBetweenItsBursts(t *testing.T) {
	steps := map[string]func(o *thing, i int){
		"order":     func(o *thing, i int) { o.set("op", "spec.hosts", []string{"a,b,c", "c,a,b"}[i%2]) },
		"timestamp": func(o *thing, _ int) { o.set("op/status", "status.at", o.w.now) },
		"fight":     func(o *thing, i int) { o.set([]string{"a", "b"}[i%2], "spec.size", i%2) },
		"recreate":  func(o *thing, _ int) { o.w.create("op", "ConfigMap", "child", o).send(TypeDeleted) },
	}
	for name, step := range steps {
		for _, c := range []struct {
			bursts int
			quiet  time.Duration
			ended  bool
		}{{5, 35 * second, false}, {5, 90 * second, true}, {2, 35 * second, true}} {
			w := newWorld(t)
			o := w.create("user", "Widget.example.com", "a", nil)
			w.every(35*second, c.bursts, func(int) { w.every(second, 12, func(i int) { step(o, i) }) })
			w.wait(c.quiet)
			w.create("user", "Widget.example.com", "other", nil)
			if found := w.Findings(); len(found) != 1 || found[0].Ended != c.ended {
				t.Errorf("%s, %s after %d bursts: want one finding with Ended=%t, got:\n%s", name, c.quiet, c.bursts, c.ended, w.verdict())
			}
		}
	}
}
