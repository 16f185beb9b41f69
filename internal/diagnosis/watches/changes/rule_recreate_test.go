package changes

import (
	"fmt"
	"testing"
	"time"
)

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
		{"Job", `aside batch`, churn("Pod", random, func(w *world, _ *thing) *thing { return w.create("user", "Job.batch", "j", nil) }, nothing)},
		{"owner is not watched", `note recreate-loop/prefix  ["op"] unwatched`, churn("Pod", random, func(w *world, _ *thing) *thing {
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
		{"Jobs", `note recreate-loop/prefix  ["op"] tasks`, churn("Job.batch", random, widget, nothing)},
		{"one Job", `warning recreate-loop/name  ["op"]`, churn("Job.batch", fixed, widget, nothing)},
		{"same name, and the owner is not watched", `warning recreate-loop/name  ["op"]`, churn("Pod", fixed, func(w *world, _ *thing) *thing {
			return newWorld(w.tb).create("user", "ReplicaSet.apps", "r", nil)
		}, nothing)},
		{"different objects without an owner", ``, churn("ConfigMap", random, func(*world, *thing) *thing { return nil }, nothing)},
		{"Pods that succeed", `aside completed`, lives(10, second, second, "status.phase", "Succeeded")},
		{"backups that complete", `note recreate-loop/prefix  ["op"] phase`, func(w *world, o *thing) {
			w.every(second, 10, func(i int) {
				backup := w.create("op", "Backup.example.com", random(i), o)
				backup.set("op/status", "status.phase", "Completed")
				backup.send(TypeDeleted)
			})
		}},
		{"servers that exit when they are deleted", `warning recreate-loop/prefix  ["op"]`, lives(10, second, second, "status.phase", "Succeeded", "spec.restartPolicy", "Always")},
		{"a short-lived Pod every ten minutes", `note recreate-loop/replaced  ["op"]`, func(w *world, o *thing) {
			w.every(10*time.Minute, 5, func(int) { lives(3, second, second)(w, o) })
		}},
		{"one Job that succeeds", `warning recreate-loop/name  ["op"]`, func(w *world, o *thing) {
			w.every(second, 6, func(int) {
				job := w.create("op", "Job.batch", "j", o)
				job.set(kcm+"/status", "status.completionTime", w.now)
				job.send(TypeDeleted)
			})
		}},
		{"the creator changes the owner", `note hot-loop/steady spec.n ["op"]`, func(w *world, o *thing) {
			w.every(20*second, 4, func(i int) {
				o.set("op", "spec.n", i)
				w.wait(time.Minute + 5*second)
				w.create("op", "Pod", random(i), o).send(TypeDeleted)
			})
		}},
		{"generated names without an owner", `note recreate-loop/steady  ["op"]`, func(w *world, _ *thing) {
			w.every(20*second, 4, func(i int) { w.create("op", "Secret", fmt.Sprint("s-bcdf", i), nil).send(TypeDeleted) })
		}},
		{"Kubernetes adds a few Pods", `note pile-up/owned  ["kube-controller-manager"]`, func(w *world, o *thing) {
			w.every(20*second, 4, func(i int) { w.create(kcm, "Pod", random(i), o) })
		}},
		{"five creations", ``, lives(5, second, second)},
		{"five creations long after a deletion", ``, func(w *world, o *thing) {
			lives(1, second, second)(w, o)
			w.wait(90 * second)
			lives(5, second, second)(w, o)
		}},
		{"six creations", `warning recreate-loop/prefix  ["op"]`, lives(6, second, second)},
		{"long lives", `note recreate-loop/replaced  ["op"]`, lives(10, 150*second, second)},
		{"long gaps", `note recreate-loop/replaced  ["op"]`, lives(10, second, 90*second)},
		{"two pauses", `warning recreate-loop/prefix  ["op"]`, func(w *world, o *thing) { w.every(70*second, 3, func(int) { lives(4, second, second)(w, o) }) }},
		{"a rolling update in each round", `aside brief`, func(w *world, o *thing) {
			w.every(second, 10, func(i int) {
				pod := w.create("op", "Pod", "a-0", o)
				pod.set("op", "metadata.labels.controller-revision-hash", fmt.Sprint(i))
				pod.send(TypeDeleted)
			})
		}},
		{"two Pods, of which one is short-lived", `warning recreate-loop/prefix  ["op"]`, func(w *world, o *thing) {
			var old []*thing
			w.every(ms, 8, func(i int) { old = append(old, w.create("op", "Pod", random(100+i), o)) })
			w.every(second, 8, func(i int) {
				w.create("op", "Pod", random(i), o).send(TypeDeleted)
				old[i].send(TypeDeleted)
			})
		}},
		{"old Pods are replaced one by one in a file", ``, func(w *world, o *thing) {
			var old []*thing
			w.every(ms, 10, func(i int) { old = append(old, newWorld(w.tb).create("op", "Pod", random(i), o)) })
			w.every(second, 10, func(i int) {
				old[i].w = w
				old[i].send(TypeDeleted)
				w.create("op", "Pod", random(i+10), o)
			})
		}},
		{"a new name, and then the same", `warning recreate-loop/prefix  ["op"]`, churn("Pod", func(i int) string { return random(min(i, 3)) }, widget, nothing)},
		{"a scale-up after one replacement", ``, func(w *world, o *thing) {
			lives(2, second, second)(w, o)
			w.every(second, 10, func(i int) { w.create("op", "Pod", random(10+i), o) })
		}},
	})
}

// lives returns a story in which n Pods of one owner follow each other. Each gets some fields before its deletion.
func lives(n int, life, gap time.Duration, fields ...any) func(*world, *thing) {
	return func(w *world, owner *thing) {
		w.every(gap, n, func(i int) {
			pod := w.create("op", "Pod", fmt.Sprint("a-x", i), owner)
			w.wait(life)
			pod.set("kubelet", fields...)
			pod.send(TypeDeleted)
		})
	}
}

func TestALoopIsFoundAmongManyDeletions(t *testing.T) {
	w := newWorld(t)
	owner := w.create("user", "Widget.example.com", "a", nil)
	lives(4, second, second)(w, owner)
	for i := range maxFamilies + 10 {
		w.Add(Event{Type: TypeDeleted, At: w.now, Object: parse(t, fmt.Sprintf(`{"metadata":{"name":"o%d"}}`, i))})
	}
	lives(2, second, second)(w, owner)
	if found := w.Findings(); len(found) != 1 || found[0].Count != 5 || found[0].Rate != 0.5 {
		t.Errorf("got %+v", found)
	}
}

func TestAFileCanStartWithADeletion(t *testing.T) {
	tracker := New()
	for i := range 5 {
		object := parse(t, fmt.Sprintf(`{"metadata":{"name":"a","uid":"%d","creationTimestamp":"2026-03-01T12:00:0%[1]dZ"}}`, i))
		if i == 0 {
			tracker.Add(Event{Type: TypeDeleted, Object: parse(t, `{"metadata":{"name":"a"}}`)})
		}
		tracker.Add(Event{Type: TypeAdded, Object: object})
		tracker.Add(Event{Type: TypeDeleted, Object: object})
	}
	if found := tracker.Findings(); len(found) != 1 {
		t.Errorf("got %+v", found)
	}
}

func TestAReplacementCanComeBeforeTheDeletionEnds(t *testing.T) {
	w := newWorld(t)
	set := w.create(kcm, "ReplicaSet.apps", "web", nil)
	pod := w.create(kcm, "Pod", "web-first", set)
	w.every(90*second, 7, func(i int) {
		pod.set("op", "metadata.deletionTimestamp", w.now)
		next := w.create(kcm, "Pod", fmt.Sprint("web-x", i), set)
		w.wait(2 * second)
		pod.send(TypeDeleted)
		pod = next
	})
	w.says("1. warning kube-controller-manager (ReplicaSet controller) keeps recreating Pod shop/web-*")
}
