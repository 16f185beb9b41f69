package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// headlines returns the severity, the variant and the headline of each finding, and what comes before it.
func (w *world) headlines() string {
	var lines []string
	for _, f := range w.Findings() {
		line := fmt.Sprintf("%s %s: %s", f.Severity, f.Variant, Words{Lang: "en"}.Explain(f, time.Time{}).Headline)
		if f.Before != nil && !f.isCaused() {
			line += fmt.Sprintf(" (after %s, %d of %d)", f.Before.Object, f.Before.Followed, f.Before.Of)
		}
		lines = append(lines, line)
		w.checkWords(f)
	}
	return strings.Join(lines, "\n")
}

func checkHeadlines(t *testing.T, cases []ruleCase) { check(t, (*world).headlines, cases) }

// existing returns an object that was created before the watch started.
func (w *world) existing(manager, kind, name string, owner *thing) *thing {
	o := newWorld(w.tb).create(manager, kind, name, owner)
	o.w = w
	o.Object["metadata"].(fields)["uid"] = name
	return o
}

func letters(i int) any { return strings.Repeat("x", i+1) }

func TestSteadyChanges(t *testing.T) {
	changes := func(pause time.Duration, n int, writer, path string, value func(int) any) func(*world, *thing) {
		return func(w *world, o *thing) { w.every(pause, n, func(i int) { o.set(writer, path, value(i)) }) }
	}
	turns := func(all ...any) func(int) any { return func(i int) any { return all[i%len(all)] } }
	quiet := func(d time.Duration) func(*world, *thing) {
		return func(w *world, o *thing) {
			changes(20*second, 3, "op", "spec.args", letters)(w, o)
			w.Advance(w.now.Add(d))
		}
	}
	ready := func(i int) any { return []any{fields{"type": "Ready", "status": fmt.Sprint(i%2 == 0)}} }
	const args = "note steady: op keeps changing spec.args of Widget shop/a."
	checkHeadlines(t, []ruleCase{
		{"a value that grows", args, changes(15*second, 3, "op", "spec.args", letters)},
		{"a value that grows in a file", args, changes(15*second, 3, "op", "spec.args", letters)},
		{"for a short time", ``, changes(14*second, 3, "op", "spec.args", letters)},
		{"twice", ``, changes(40*second, 2, "op", "spec.args", letters)},
		{"twice after the first event", args, func(w *world, _ *thing) {
			changes(40*second, 3, "op", "spec.args", letters)(w, w.existing("user", "Widget.example.com", "a", nil).alone())
		}},
		{"in two bursts", ``, func(w *world, o *thing) {
			w.every(time.Minute, 2, func(i int) { changes(second, 3, "op", "spec.args", func(j int) any { return letters(3*i + j) })(w, o) })
		}},
		{"the next change is due", args, quiet(42 * second)},
		{"it has stopped", ``, quiet(43 * second)},
		{"every 90 seconds", args, changes(90*second, 3, "op", "spec.args", letters)},
		{"a few releases", ``, changes(91*second, 7, "op", "spec.args", letters)},
		{"slowly, and without end", args, changes(10*time.Minute, 8, "op", "spec.args", letters)},
		{"a password", `note content: op keeps changing the content of Secret shop/s.`, func(w *world, _ *thing) {
			s := w.create("op", "Secret", "s", nil)
			s.set("op", "data.password", "first")
			w.wait(20 * second)
			changes(30*second, 3, "op", "data.password", letters)(w, s)
		}},
		{"two installs of one operator", `note cycle: op keeps changing spec.class of Widget shop/a.`, changes(30*second, 4, "op", "spec.class", turns("a", "b"))},
		{"a slow fight", `note overwrite: gitops and kube-controller-manager (HorizontalPodAutoscaler controller) keep overwriting spec.replicas of Widget shop/a.`, func(w *world, o *thing) {
			w.every(30*second, 5, func(i int) { o.set([]string{"gitops", kcm + "/scale"}[i%2], "spec.replicas", 2+i%2) })
		}},
		{"two writers of new values", `note steady: a and b keep changing spec.args of Widget shop/a.`, func(w *world, o *thing) {
			w.every(30*second, 4, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.args", letters(i)) })
		}},
		{"a phase", `note cycle: op keeps changing status.phase of Widget shop/a.`, changes(30*second, 4, "op/status", "status.phase", turns("Ready", "Failed"))},
		{"a gauge", ``, changes(30*second, 6, "op/status", "status.memory", turns("900Mi", "1Gi", nil, "2Gi"))},
		{"a gauge with two values", `note cycle: op keeps changing status.memory of Widget shop/a.`, changes(30*second, 5, "op/status", "status.memory", turns("900Mi", "1Gi"))},
		{"progress", ``, changes(30*second, 6, "op/status", "status.message", func(i int) any { return fmt.Sprint("Copied ", i, " items") })},
		{"a heartbeat", ``, func(w *world, o *thing) {
			changes(30*second, 4, "op/status", "status.seen", func(int) any { return w.now })(w, o)
		}},
		{"a transition that is none", `note steady: op keeps changing status.lastTransitionTime of Widget shop/a.`, func(w *world, o *thing) {
			changes(30*second, 4, "op/status", "status.lastTransitionTime", func(int) any { return w.now })(w, o)
		}},
		{"new images", `note steady: ci keeps changing spec.image of Widget shop/a.`, changes(30*second, 6, "ci", "spec.image", letters)},
		{"two images", `note cycle: ci keeps changing spec.image of Widget shop/a.`, changes(30*second, 4, "ci", "spec.image", turns("a", "b"))},
		{"an autoscaler", ``, changes(30*second, 6, "op/scale", "spec.replicas", turns(2, 4, 7, 3))},
		{"two autoscalers with one name", `note cycle: kube-controller-manager (HorizontalPodAutoscaler controller) keeps changing spec.replicas of Widget shop/a.`, changes(15*second, 5, kcm+"/scale", "spec.replicas", turns(2, 4))},
		{"an autoscaler that returns twice", ``, changes(15*second, 4, kcm+"/scale", "spec.replicas", turns(2, 4))},
		{"readiness", `note cycle: kubelet keeps changing status.conditions[type=Ready].status of Widget shop/a.`, changes(20*second, 6, "kubelet/status", "status.conditions", ready)},
		{"the Jobs of a schedule", ``, changes(30*second, 6, kcm+"/status", "status.active", turns("job", nil))},
		{"a taint", `note cycle: op keeps changing spec.taint of Widget shop/a. The removals name no writer, so they can also come from user.`,
			changes(30*second, 4, "op", "spec.taint", turns("a", nil))},
		{"a field that Kubernetes restores", `note cycle: kube-controller-manager keeps changing metadata.labels.n of Widget shop/a. The removals name no writer, so they can also come from user.`, func(w *world, o *thing) {
			w.every(20*second, 2, func(i int) {
				o.set(kcm, "metadata.labels.n", letters(i))
				w.wait(20 * second)
				o.set("user", "metadata.labels.n", nil)
			})
		}},
		{"the field that tells most", args, func(w *world, o *thing) {
			w.every(20*second, 4, func(i int) {
				o.set("op", "metadata.labels.at", w.now, "spec.a.message", letters(i), "spec.args", letters(i), "spec.b", letters(i), "status.a", letters(i))
			})
		}},
		{"a value that returns tells more", `note cycle: op keeps changing spec.class of Widget shop/a.`, func(w *world, o *thing) {
			w.every(20*second, 4, func(i int) { o.set("op", "spec.args", letters(i), "spec.class", i%2) })
		}},
		{"beside polling", args + "\nnote timestamp: poller keeps changing status.at of Widget shop/b.", func(w *world, o *thing) {
			other := w.create("user", "Widget.example.com", "b", nil)
			w.every(10*second, 9, func(i int) {
				other.set("poller/status", "status.at", w.now)
				o.set("op", "spec.args", letters(i/3))
			})
		}},
		{"progress that has finished", ``, func(w *world, o *thing) {
			changes(second, 40, "op/status", "status.copied", func(i int) any { return i })(w, o)
			w.Advance(w.now.Add(time.Minute))
		}},
	})
}

// alone makes the tracker forget everything, and returns o.
func (o *thing) alone() *thing {
	o.w.Tracker = New()
	return o
}

func TestSteadyCreations(t *testing.T) {
	// creations keeps the latest kept objects.
	creations := func(n, kept int, writer, kind, name string, owner func(*thing) *thing) func(*world, *thing) {
		return func(w *world, widget *thing) {
			parent, all := owner(widget), []*thing{}
			w.every(30*second, n, func(i int) {
				if i >= kept {
					all[i-kept].send(TypeDeleted)
				}
				all = append(all, w.create(writer, kind, strings.ReplaceAll(name, "#", fmt.Sprint(i)), parent))
			})
		}
	}
	none, widget := func(*thing) *thing { return nil }, func(o *thing) *thing { return o }
	with := func(field string, value any) func(*thing) *thing {
		return func(o *thing) *thing { o.set("user", "spec."+field, value); return o }
	}
	checkHeadlines(t, []ruleCase{
		{"Secrets", `note ownerless: op keeps creating Secret shop/token-*, without an owner.`, creations(3, 9, "op", "Secret", "token-bcdf#", none)},
		{"two Secrets", ``, creations(2, 9, "op", "Secret", "token-bcdf#", none)},
		{"names without a pattern", `note ownerless: op keeps creating Secret shop/*, without an owner.`, creations(3, 9, "op", "Secret", "f00#", none)},
		{"dependents", `note owned: op keeps creating Secret objects for Widget shop/a.`, creations(4, 9, "op", "Secret", "a-#", widget)},
		{"as many as the owner wants", `note owned: op keeps creating Secret objects for Widget shop/a.`, creations(4, 9, "op", "Secret", "a-#", with("replicas", 3))},
		{"a schedule", `note steady: op keeps creating Job shop/a-*.`, creations(4, 1, "op", "Job.batch", "a-#", with("schedule", "@every 30s"))},
		{"a CronJob", ``, creations(4, 1, kcm, "Job.batch", "a-#", func(o *thing) *thing { return o.w.create("user", "CronJob.batch", "a", nil) })},
		{"Jobs", `note steady: op keeps creating Job shop/a-*.`, creations(4, 1, "op", "Job.batch", "a-#", widget)},
		{"one Service", `note steady: op keeps recreating Service shop/web.`, creations(3, 1, "op", "Service", "web", none)},
		{"Pods that someone deletes", `note steady: kube-controller-manager keeps recreating Pod shop/a-*. The deletions name no client. One guess is user, which manages the owner.`,
			creations(3, 1, kcm, "Pod", "a-#", widget)},
		{"a drain", ``, func(w *world, o *thing) {
			w.every(30*second, 4, func(i int) {
				w.existing(kcm, "Pod", fmt.Sprint("a-", i), o).send(TypeDeleted)
				w.create(kcm, "Pod", fmt.Sprint("a-1", i), o)
			})
		}},
		{"scaling", ``, func(w *world, o *thing) {
			w.every(30*second, 4, func(i int) {
				o.set("op/scale", "spec.n", i)
				w.create(kcm, "Pod", fmt.Sprint("a-", i), o)
			})
		}},
	})
}

func TestAClientThatRemovesAField(t *testing.T) {
	rounds := func(present, absent time.Duration, path string, value func(int) any, without any, setup ...any) func(*world, *thing) {
		return func(w *world, widget *thing) {
			o := w.create("op", "ServiceAccount", "s", widget)
			o.set("labeler", "metadata.labels.team", "shop")
			if setup != nil {
				o.set("injector", setup...)
			}
			w.every(absent, 5, func(i int) {
				o.set("injector", path, value(i))
				w.wait(present)
				o.update("op", false, func(u *unstructured.Unstructured) {
					unstructured.RemoveNestedField(u.Object, strings.Split(path, ".")...)
				})
				if without != nil { // a set, whose other elements keep their owner
					o.Object["metadata"].(fields)["finalizers"] = without
				}
				o.send(TypeModified)
			})
		}
	}
	same := func(int) any { return "yes" }
	const fight = "warning removal: injector keeps setting %s of ServiceAccount shop/s, and an unknown client (perhaps op) keeps removing it."
	checkHeadlines(t, []ruleCase{
		{"generated elements", fmt.Sprintf(fight, "secrets[name=s-pull-*]"), rounds(20*second, 100*ms, "secrets", func(i int) any { return []any{fields{"name": fmt.Sprint("s-pull-bcdf", i)}} }, nil)},
		{"a finalizer", "warning removal: injector keeps adding to metadata.finalizers of ServiceAccount shop/s, and an unknown client (perhaps op) keeps removing the added entries.",
			rounds(20*second, 100*ms, "metadata.finalizers", func(int) any { return []any{"a", "b"} }, []any{"a"})},
		{"its only field", fmt.Sprintf(fight, "metadata.labels.x"), rounds(second, 2*second, "metadata.labels.x", same, nil)},
		{"its only field, later", ``, rounds(second, 3*second, "metadata.labels.x", same, nil)},
		{"one of its fields", ``, rounds(second, 2*second, "metadata.labels.x", same, nil, "spec.other", 1)},
	})
}

func TestSteadyEdges(t *testing.T) {
	const args = "note steady: op keeps changing spec.args of Widget shop/a."
	grow := func(w *world, o *thing) { w.every(20*second, 3, func(i int) { o.set("op", "spec.args", letters(i)) }) }
	// replace creates objects, and deletes the oldest one after each creation from the given one on.
	replace := func(n, from int, writer, kind, ownerKind string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			owner, all := w.create("kubectl", ownerKind, "o", nil), []*thing{}
			w.every(20*second, n, func(i int) {
				if all = append(all, w.create(writer, kind, fmt.Sprint("o-", i), owner)); i >= from {
					all[i-from].send(TypeDeleted)
				}
			})
		}
	}
	turns := func(writers string, values ...any) func(*world, *thing) {
		return func(w *world, o *thing) {
			w.every(20*second, len(values), func(i int) { o.set(writers[i:i+1], "spec.x", values[i], "status.n", i) })
		}
	}
	const (
		secrets = "note replaced: op keeps replacing the Secret objects of Gadget shop/o."
		both    = "a and b keep changing spec.x of Widget shop/a."
	)
	checkHeadlines(t, []ruleCase{
		{"a first event long before", ``, func(w *world, _ *thing) {
			o := w.existing("user", "Widget.example.com", "b", nil)
			o.send(TypeModified)
			w.wait(20 * second)
			w.every(40*second, 2, func(i int) { o.set("op", "spec.args", letters(i)) })
		}},
		{"in a cut", args, func(w *world, o *thing) {
			grow(w, o)
			w.Restrict(w.Genuine(""))
			w.Advance(w.now.Add(time.Hour))
		}},
		{"after a loop has ended", "warning timestamp: op keeps changing status.at of Widget shop/a.\n" + args, func(w *world, o *thing) {
			w.every(second, 12, func(int) { o.set("op/status", "status.at", w.now) })
			w.wait(time.Hour)
			grow(w, o)
		}},
		{"each new object is set up", `note steady: op keeps recreating Service shop/web.`, func(w *world, _ *thing) {
			w.every(20*second, 3, func(i int) {
				o := w.create("op", "Service", "web", nil)
				o.set("op", "spec.args", letters(i))
				o.send(TypeDeleted)
			})
		}},
		{"a name returns among others", `note replaced: op keeps replacing the Pod objects of Widget shop/a.`, func(w *world, o *thing) {
			w.every(20*second, 3, func(i int) { w.create("op", "Pod", fmt.Sprint("a-", i%2), o).send(TypeDeleted) })
		}},
		{"the Pods of a Job", ``, replace(4, 9, kcm, "Pod", "Job.batch")},
		{"the Pods of a DaemonSet", `note steady: kube-controller-manager (DaemonSet controller) keeps recreating Pod shop/o-*.`, replace(3, 1, kcm, "Pod", "DaemonSet.apps")},
		{"scheduled Jobs whose owner is unknown", ``, replace(3, 1, kcm, "Job.batch", "Gadget.example.com")},
		{"two more", secrets, replace(3, 2, "op", "Secret", "Gadget.example.com")},
		{"three more", `note owned: op keeps creating Secret objects for Gadget shop/o.`, replace(4, 3, "op", "Secret", "Gadget.example.com")},
		{"a bounded history", secrets, replace(9, 5, "op", "Secret", "Gadget.example.com")},
		{"half are deleted", secrets, replace(6, 3, "op", "Secret", "Gadget.example.com")},
		{"only a deletion", ``, func(w *world, _ *thing) { w.existing("op", "Secret", "old", nil).send(TypeDeleted) }},
		{"an unknown client scales to zero", `note overwrite: gitops and an unknown client keep overwriting spec.replicas of Widget shop/a.`, func(w *world, o *thing) {
			w.every(30*second, 2, func(int) {
				o.setUnowned("spec", "replicas", 0)
				w.wait(30 * second)
				o.set("gitops", "spec.replicas", 1)
			})
			w.every(30*second, 1, func(int) { o.setUnowned("spec", "replicas", 0) })
		}},
		{"one change is undone", "note steady: " + both, turns("ababa", 1, 2, 1, 3, 4)},
		{"one side wrote once", "note cycle: " + both, turns("aaba", 1, 2, 1, 2)},
		{"one side removes", "note cycle: " + both, turns("ababa", 1, nil, 1, nil, 1)},
	})
}
