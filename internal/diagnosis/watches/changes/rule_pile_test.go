package changes

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
)

func TestObjectsWithoutAnOwnerThatPodsUse(t *testing.T) {
	// builds creates 30 objects. Unless policy is "", a Pod with that restart policy mounts each for a moment.
	builds := func(kind, policy string, podsWatched bool) func(*world, *thing) {
		return func(w *world, _ *thing) {
			if podsWatched {
				w.Watching(Type{APIVersion: "v1", Kind: "Pod"})
			}
			w.every(4*second, 30, func(i int) {
				name := fmt.Sprint("scratch-bcdf", i)
				w.create("op", kind, name, nil)
				if policy == "" {
					return
				}
				volumes := []any{fields{"persistentVolumeClaim": fields{"claimName": name}}, fields{"configMap": fields{"name": name}}}
				pod := w.create(kcm, "Pod", name, w.create(kcm, "Job.batch", name, nil))
				pod.set(kcm, "spec.volumes", volumes, "spec.restartPolicy", policy, "status.phase", "Pending")
				pod.send(TypeDeleted)
			})
		}
	}
	first := func(w *world) string {
		return regexp.MustCompile(`.*\["op"].*`).FindString(w.verdict())
	}
	const claim, warning, note = "PersistentVolumeClaim", `warning pile-up/ownerless  ["op"]`, `note pile-up/ownerless  ["op"] used`
	check(t, first, []ruleCase{
		{"claims that nothing mounts", warning, builds(claim, "", true)},
		{"claims while Pods are not watched", note, builds(claim, "", false)},
		{"the claims of builds", note, builds(claim, "Never", true)},
		{"the claims of servers", note, builds(claim, "Always", true)},
		{"the ConfigMaps of builds", note, builds("ConfigMap", "Never", true)},
		{"a new ConfigMap for each server", warning, builds("ConfigMap", "Always", true)},
	})
}

func TestWhatABuiltInOwnerAsksFor(t *testing.T) {
	const unseen = "unseen" // in place of a field: the owner's kind is watched, but the owner sends no event
	// pile creates ten dependents of an owner with a number in its spec, and calls then for each.
	pile := func(ownerKind, field string, number int, kind string, then func(owner, dependent *thing)) func(*world, *thing) {
		return func(w *world, _ *thing) {
			owner := w.create("helm", ownerKind, "web", nil)
			if field == unseen {
				owner = newWorld(w.tb).create("helm", ownerKind, "older", nil)
			}
			owner.set("helm", "spec."+field, number)
			w.every(5*second, 10, func(i int) {
				w.unwatched = []string{strings.Split(kind, ".")[0]}
				dependent := w.create(kcm, kind, fmt.Sprint("web-x", i), owner)
				dependent.set(kcm, "status.phase", "Pending")
				w.unwatched = nil
				dependent.send(TypeAdded)
				then(owner, dependent)
			})
		}
	}
	status := func(pairs ...any) func(_, _ *thing) {
		return func(_, dependent *thing) { dependent.set("kubelet/status", pairs...) }
	}
	ready := status("status.conditions", []any{fields{"type": "Ready", "status": "True"}})
	fails := status("status.phase", "Failed")
	collides := func(owner, _ *thing) { owner.set(kcm+"/status", detect.CollisionPath, owner.w.version) }
	const scaleUp = `note pile-up/owned  ["kube-controller-manager"] scaleUp`
	const set, deployment, limit = "ReplicaSet.apps", "Deployment.apps", "revisionHistoryLimit"
	const warning = `warning pile-up/owned  ["kube-controller-manager"]`
	checkRule(t, []ruleCase{
		{"its replicas", "aside wanted", pile(set, "replicas", 10, "Pod", ready)},
		{"more than its replicas", warning, pile(set, "replicas", 9, "Pod", ready)},
		{"rejected Pods of a large workload", warning, pile(set, "replicas", 50, "Pod", fails)},
		{"a scale-up that is later replaced", "aside wanted", pile(set, "replicas", 10, "Pod", func(owner, pod *thing) {
			ready(owner, pod)
			fails(owner, pod)
			if pod.GetName() == "web-x9" {
				owner.set(kcm, "spec.replicas", 0)
			}
		})},
		{"a scale-up that began before the watch", scaleUp, pile(set, unseen, 0, "Pod", ready)},
		{"the same in a StatefulSet", scaleUp, pile("StatefulSet.apps", unseen, 0, "Pod", ready)},
		{"rejected Pods of an unseen workload", warning, pile(set, unseen, 0, "Pod", fails)},
		{"the Pods of an unseen custom owner", warning, pile("Gadget.example.com", unseen, 0, "Pod", ready)},
		{"its claims", "aside wanted", pile("StatefulSet.apps", "replicas", 5, "PersistentVolumeClaim", ready)},
		{"other objects", warning, pile(deployment, "replicas", 50, "ConfigMap", ready)},
		{"its revisions", "aside wanted", pile(deployment, limit, 10, set, ready)},
		{"more than its revisions", warning, pile(deployment, limit, 2, set, ready)},
		{"collisions", strings.Replace(warning, "owned", "collision", 1), pile(deployment, limit, 50, set, collides)},
		{"a Job's Pods that fail", warning, pile("Job.batch", "backoffLimit", 100, "Pod", fails)},
		{"Jobs that finish", "aside batch", pile("CronJob.batch", "schedule", 1, "Job.batch", status("status.completionTime", scanTime))},
		{"Jobs that do not finish", strings.Replace(warning, "warning", "note", 1) + " schedule", pile("CronJob.batch", "schedule", 1, "Job.batch", ready)},
	})
}

func TestHelmRevisionsGetNoAdviceAboutDuplicates(t *testing.T) {
	w := newWorld(t)
	w.every(10*second, minPile, func(i int) { w.create("op", "Secret", fmt.Sprint("sh.helm.release.v1.web.v", i), nil) })
	w.says("1. warning", "helm history", "!fixed name")
	if lesson := (Words{Lang: "en"}).Explain(w.Findings()[0], w.now).Lesson; lesson != "" {
		t.Errorf("it offers the lesson %s", lesson)
	}
}

func TestACleanupThatMissesSomeObjects(t *testing.T) {
	// builds deletes each object after two seconds, except for the first of every two until some are left.
	builds := func(left int) func(*world, *thing) {
		return func(w *world, owner *thing) {
			w.unwatched = []string{"ConfigMap"}
			earlier := w.create("op", "ConfigMap", "a-earlier", owner)
			w.unwatched = nil
			earlier.send(TypeDeleted)
			w.every(3*second, 24, func(i int) {
				scratch := w.create("op", "ConfigMap", fmt.Sprint("a-x", i), owner)
				w.wait(2 * second)
				if i%2 == 1 || i >= 2*left {
					scratch.send(TypeDeleted)
				}
			})
		}
	}
	check(t, func(w *world) string { return fmt.Sprint(slices.Contains(w.Warnings(), KindPile)) }, []ruleCase{
		{"eight are left", "true", builds(minPile)},
		{"seven are left", "false", builds(minPile - 1)},
	})
}

func TestScheduledJobsThatCannotStart(t *testing.T) {
	jobs := func(waiting string, gaps ...time.Duration) func(*world, *thing) {
		if gaps == nil {
			gaps = []time.Duration{0, 60, 60, 60}
		}
		return func(w *world, _ *thing) {
			schedule := w.create("helm", "CronJob.batch", "export", nil)
			w.every(0, len(gaps), func(i int) {
				w.wait(gaps[i] * second)
				job := w.create(kcm, "Job.batch", fmt.Sprint("export-", i), schedule)
				pod := w.create(kcm, "Pod", job.GetName()+"-x", job)
				pod.set("kubelet/status", "status.containerStatuses", container(0, "ErrImagePull", ""))
				pod.set("kubelet/status", "status.containerStatuses", container(0, waiting, ""))
			})
		}
	}
	const pile = ` pile-up/owned  ["kube-controller-manager"]`
	checkRule(t, []ruleCase{
		{"the image is missing", "warning" + pile, jobs("ImagePullBackOff")},
		{"a pause comes between them", "warning" + pile, jobs("ImagePullBackOff", 0, 60, 600)},
		{"one batch", "", jobs("ImagePullBackOff", 0, 1, 1)},
		{"a pause follows", "warning" + pile, func(w *world, o *thing) {
			jobs("ImagePullBackOff")(w, o)
			w.Advance(w.now.Add(10 * time.Minute))
		}},
		{"they run for a long time", "note" + pile, jobs("")},
	})
}

func TestAPileAndItsOwner(t *testing.T) {
	fill := func(w *world, each func(i int), owners ...*thing) {
		w.every(10*second, 10, func(i int) {
			for _, owner := range owners {
				w.create("op", "Pod", fmt.Sprint("worker-", owner.GetName(), i), owner)
			}
			each(i)
		})
	}
	thenDeleted := func(field string) func(*world, *thing) {
		return func(w *world, o *thing) {
			o.set("user", field, 10)
			fill(w, func(int) {}, o)
			o.send(TypeDeleted)
		}
	}
	const pile = ` pile-up/owned  ["op"]`
	checkRule(t, []ruleCase{
		{"it asked for them before its deletion", "note" + pile + " amount", thenDeleted("spec.size")},
		{"it had a schedule before its deletion", "note" + pile + " schedule", thenDeleted("spec.schedule")},
		{"it has no status subresource", "warning" + pile, func(w *world, o *thing) {
			fill(w, func(i int) { o.set("op", "status.count", i, "metadata.generation", i+5) }, o)
		}},
	})
	w := newWorld(t)
	fill(w, func(int) {}, w.create("user", "Widget.example.com", "a", nil), w.create("user", "Widget.example.com", "b", nil))
	w.says("1. warning op keeps creating Pod objects for 2 Widget objects")
}

func TestASmallLeakStaysAPileAfterSomeCleanups(t *testing.T) {
	checkRule(t, []ruleCase{{"six stay, and four go", `note pile-up/owned  ["op"]`, func(w *world, owner *thing) {
		w.every(10*second, 10, func(i int) {
			if scratch := w.create("op", "ConfigMap", fmt.Sprint("a-x", i), owner); i >= 6 {
				scratch.send(TypeDeleted)
			}
		})
	}}})
}
