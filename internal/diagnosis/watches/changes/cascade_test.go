package changes

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
)

func TestCascades(t *testing.T) {
	const pods = `
Deployment controller|8 ReplicaSets, 9 Pods|replaced again and again|owned by web|8 of 8 times, within 1 s
Endpoints controller|Endpoints web|8 changes|Service web selects these Pods|8 of 8 times, within 1 s
symptoms: `
	const reloaded = `
reloader|Deployment web|a hash or random value changes in spec.template.metadata.annotations.sum|`
	for _, c := range []struct {
		name, want string
		findings   int
		story      func(w *world, widget *thing)
	}{
		{"a Secret", `sync|Secret web|its content changes (values are never read)||` + reloaded + `web uses it in envFrom|8 of 8 times, within 3 s` + pods +
			`note hot-loop Widget`, 1, func(w *world, widget *thing) {
			a := newApp(w, "web", nil)
			a.secret.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Widget", Name: "a"}})
			a.secret.send(TypeModified)
			a.annotate("user", "n", "real")
			w.wait(time.Minute)
			w.every(13*second, 8, func(i int) {
				a.secret.set("sync", "data.password", i)
				widget.set("sync/status", "status.at", w.now)
				w.wait(2 * second)
				a.annotate("reloader", "sum", checksum(i))
			})
		}},
		{"a custom resource", `gitops|Widget a|a timestamp changes in spec.at||` + reloaded + `owned by a|8 of 8 times, within 1 s` + pods +
			``, 1, func(w *world, widget *thing) {
			widget.set("user", "spec.at", w.now)
			a := newApp(w, "web", widget)
			w.every(15*second, 8, func(i int) {
				widget.set("gitops", "spec.at", w.now)
				a.annotate("reloader", "sum", checksum(i))
			})
		}},
		{"a fight over a ConfigMap", `a and b|ConfigMap web|data.mode goes back and forth||` + reloaded + `web uses it in volumes|8 of 8 times, within 1 s` +
			strings.NewReplacer("8 ReplicaSets, 9", "10 ReplicaSets, 10", "8 changes", "11 changes").Replace(pods) +
			`note rollout-loop ConfigMap`, 1, func(w *world, _ *thing) {
			a := newApp(w, "web", nil)
			w.every(15*second, 2, func(i int) { a.config.set([]string{"a", "b"}[i], "data.mode", i) })
			a.annotate("user", "n", "real")
			w.every(15*second, 8, func(i int) {
				a.config.set([]string{"a", "b"}[i%2], "data.mode", i%2)
				a.annotate("reloader", "sum", checksum(i))
			})
		}},
		{"a fight over an autoscaler", `a and b|HorizontalPodAutoscaler web|spec.minReplicas goes back and forth||
HorizontalPodAutoscaler controller|Deployment web|spec.replicas goes back and forth|scale target of web|8 of 8 times, within 1 s
symptoms: `, 1, func(w *world, _ *thing) {
			a, scaler := newApp(w, "web", nil), w.create("user", "HorizontalPodAutoscaler.autoscaling", "web", nil)
			scaler.set("user", "spec.scaleTargetRef", fields{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"})
			w.every(15*second, 8, func(i int) {
				scaler.set([]string{"a", "b"}[i%2], "spec.minReplicas", i%2)
				a.deployment.set(kcm+"/scale", "spec.replicas", i%2)
			})
		}},
		{"tokens", `gitops|ServiceAccount app|secrets[name=app-token-*] goes back and forth||
kube-controller-manager|8 Secrets|created, and not removed|refers to it in metadata.name|8 of 8 times, within 1 s
symptoms: `, 1, func(w *world, _ *thing) {
			account := w.create("user", "ServiceAccount", "app", nil)
			w.every(10*second, 8, func(i int) {
				account.set("gitops", "secrets", []any{fields{"name": fmt.Sprint("app-token-bcdf", i)}})
				w.wait(ms)
				w.create(kcm, "Secret", fmt.Sprint("app-token-bcdf", i), nil)
			})
		}},
		{"collisions", `Deployment controller|Deployment web|status.collisionCount changes||
Deployment controller|8 ReplicaSets|created, and not removed|owned by web|8 of 8 times, within 1 s
ReplicaSet controller|8 Pods|created again and again|owned by web-*|8 of 8 times, within 1 s
symptoms: `, 1, func(w *world, _ *thing) {
			deployment := w.create("user", "Deployment.apps", "web", nil)
			w.every(10*second, 8, func(i int) {
				deployment.set(kcm+"/status", detect.CollisionPath, i)
				w.create(kcm, "Pod", fmt.Sprint("web-", i, "-1"), w.create(kcm, "ReplicaSet.apps", fmt.Sprint("web-", i), deployment))
			})
		}},
		{"evictions", `writer unknown|4 Pods|evicted again and again||
Endpoints controller|Endpoints web|4 changes|Service web selects these Pods|4 of 4 times, within 1 s
symptoms: `, 1, func(w *world, widget *thing) {
			endpoints := w.create(kcm, "Endpoints", "web", nil)
			w.every(10*second, 4, func(i int) {
				pod := w.create("op", "Pod", fmt.Sprint("a-", i), widget)
				endpoints.set(kcm, "subsets", []any{fields{"targetRef": fields{"name": pod.GetName()}}})
				pod.set("kubelet", "status.conditions", []any{fields{"type": "DisruptionTarget", "status": "True", "reason": "EvictionByEvictionAPI"}})
			})
		}},
		{"a recreated Secret", `sync|Secret web|replaced again and again||` + reloaded + `web uses it in envFrom|8 of 8 times, within 1 s` + pods +
			`note rollout-loop Secret`, 1, func(w *world, _ *thing) {
			a := newApp(w, "web", nil)
			w.every(15*second, 8, func(i int) {
				a.secret.send(TypeDeleted)
				a.secret = w.create("sync", "Secret", "web", nil)
				a.annotate("reloader", "sum", checksum(i))
			})
		}},
		{"a recreated owner", `op|Gadget g|replaced again and again||
other|ConfigMap c|replaced again and again|owned by g|6 of 6 times, within 1 s
symptoms: note recreate-loop ConfigMap`, 1, func(w *world, _ *thing) {
			w.every(10*second, 7, func(i int) {
				gadget := w.create("op", "Gadget.example.com", "g", nil)
				w.create("other", "ConfigMap", "c", gadget)
				gadget.send(TypeDeleted)
			})
		}},
		{"an autoscaler whose target does not follow", `symptoms: `, 1, func(w *world, _ *thing) {
			a, scaler := newApp(w, "web", nil), w.create("user", "ScaledObject.keda.sh", "web", nil)
			scaler.set("user", "spec.scaleTargetRef.name", "web")
			w.every(15*second, 8, func(i int) {
				scaler.set([]string{"a", "b"}[i%2], "spec.min", i%2)
				a.deployment.set(kcm, "metadata.labels.n", fmt.Sprint(i))
				a.deployment.set(kcm+"/scale", "spec.replicas", min(i, 2))
			})
		}},
		{"a pile whose owner only reports it", `symptoms: `, 2, func(w *world, widget *thing) {
			w.every(10*second, 8, func(i int) {
				w.create("op", "ConfigMap", fmt.Sprint("a-", i), widget)
				widget.set("other/status", "status.n", i)
				widget.set("op", "metadata.labels.n", fmt.Sprint(i))
			})
		}},
		{"Pods that do not follow", `symptoms: `, 1, func(w *world, widget *thing) {
			pod, slice := w.create("op", "Pod", "p", widget), w.create(kcm, "EndpointSlice.discovery.k8s.io", "web", nil)
			w.every(10*second, 8, func(i int) {
				widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
				pod.set("kubelet", "status.n", min(i, 2), "status.phase", "Running")
				slice.set(kcm, "endpoints", []any{fields{"targetRef": fields{"name": "p"}, "n": i}})
				if i > 1 {
					pod.w = newWorld(w.tb)
				}
			})
		}},
		{"a fight with the autoscaler", `gitops and HorizontalPodAutoscaler controller|Deployment web|spec.replicas goes back and forth||
Deployment controller|1 ReplicaSet, 8 Pods|created again and again|owned by web|8 of 8 times, within 1 s
EndpointSlice controller|EndpointSlice web-x|8 changes|Service web selects these Pods|8 of 8 times, within 1 s
symptoms: `, 1, func(w *world, _ *thing) {
			deployment := w.create("user", "Deployment.apps", "web", nil)
			set, slice := w.create(kcm, "ReplicaSet.apps", "web-1", deployment), w.create(kcm, "EndpointSlice.discovery.k8s.io", "web-x", w.create("user", "Service", "web", nil))
			w.every(10*second, 8, func(i int) {
				deployment.set([]string{"gitops", kcm + "/scale"}[i%2], "spec.replicas", i%2+2)
				deployment.set("user", "metadata.labels.n", fmt.Sprint(i))
				set.set(kcm, "spec.replicas", i%2+2)
				pod := w.create(kcm, "Pod", fmt.Sprint("web-1-", i), set)
				slice.set(kcm, "endpoints", []any{fields{"targetRef": fields{"name": pod.GetName()}}})
			})
			if f := w.Findings()[0]; f.Controller != "HorizontalPodAutoscaler" {
				w.tb.Errorf("the controller is %q", f.Controller)
			}
			w.every(time.Minute, 1, func(int) { set.set(kcm, "spec.replicas", 9) })
		}},
		{"a child that changes at other times", `symptoms: `, 2, func(w *world, widget *thing) {
			child := w.create("op", "ConfigMap", "c", widget)
			w.every(4*second, 8, func(i int) {
				widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
				w.wait(16 * second)
				child.set("op", "data.at", w.now)
			})
		}},
		{"a child with a fight of its own", `a and b|Widget a|spec.size goes back and forth||
a|ConfigMap c|8 changes|owned by a|8 of 8 times, within 1 s
symptoms: `, 2, func(w *world, widget *thing) {
			child := w.create("op", "ConfigMap", "c", widget)
			w.every(10*second, 8, func(i int) {
				widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
				child.set([]string{"a", "b"}[i%2], "data.size", i%2)
			})
		}},
		{"a child that is recreated", `op|Widget a|a timestamp changes in status.at||
op|ConfigMap c|replaced again and again|owned by a|12 of 12 times, within 1 s
symptoms: note recreate-loop ConfigMap`, 1, func(w *world, widget *thing) {
			widget.set("op/status", "status.at", w.now)
			w.every(second, 12, func(int) {
				widget.set("op/status", "status.at", w.now)
				w.create("op", "ConfigMap", "c", widget).send(TypeDeleted)
			})
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t)
			c.story(w, w.create("user", "Widget.example.com", "a", nil))
			if got := w.links(); got != c.want || len(w.Findings()) != c.findings {
				t.Errorf("got:\n%s\nwant:\n%s\nof:\n%s", got, c.want, w.verdict())
			}
		})
	}
}

func TestOneCauseOfTwoWorkloadsIsOneFinding(t *testing.T) {
	w := newWorld(t)
	first, other := newApp(w, "web", nil), newApp(w, "worker", nil)
	other.roll("user", "spec.template.spec.volumes", []any{fields{"name": "v", "secret": fields{"secretName": "web"}}})
	w.every(15*second, 4, func(i int) {
		first.secret.set("sync", "data.password", i)
		first.annotate("reloader", "sum", checksum(i))
		other.annotate("reloader", "sum", checksum(i))
	})
	found := w.Findings()
	if len(found) != 1 || found[0].ObjectCount != 1 || len(found[0].Symptoms) != 1 {
		t.Fatalf("got:\n%s", w.verdict())
	}
	said := Words{Lang: "en"}.Explain(found[0], time.Time{})
	got := strings.Join([]string{said.Title, said.Brief, said.Headline, said.Symptoms[0].Brief}, "\n")
	if want := `Pods restart every 15 s
Secret shop/web → Deployment shop/web · 4 rollouts
sync keeps rewriting Secret shop/web, which probably restarts the Pods of Deployment shop/web.
Secret shop/web → Deployment shop/worker · 4 rollouts`; got != want {
		t.Errorf("got:\n%s", got)
	}
}

func TestACascadeEndsAtACycleOfOwners(t *testing.T) {
	w := newWorld(t)
	widget := w.create("user", "Widget.example.com", "a", nil)
	a := newApp(w, "web", widget)
	widget.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "Deployment", Name: "web"}})
	widget.set("user", "spec.sum", checksum(-1))
	w.every(15*second, 5, func(i int) {
		widget.set("op", "spec.sum", checksum(i))
		a.annotate("op", "sum", checksum(i))
	})
	if found := w.Findings(); len(found) != 1 || len(found[0].Cascade) != 3 || w.TopOwner(found[0].Object).Name == "" {
		t.Errorf("got:\n%s\n%s", w.verdict(), w.links())
	}
}

func TestTopOwner(t *testing.T) {
	w := newWorld(t)
	a := newApp(w, "web", newWorld(t).create("user", "Widget.example.com", "unseen", nil))
	if got := w.TopOwner(Ref{Kind: "Pod", Namespace: "shop", Name: a.pod.GetName()}); got.String() != "Widget shop/unseen" {
		t.Errorf("got %s", got)
	}
}

func TestTheFirstEventOfAnObjectHasNoWriter(t *testing.T) {
	w, o := newWorld(t), newWorld(t).create("user", "Widget.example.com", "a", nil)
	o.w = w
	w.every(second, 3, func(i int) { o.set("op", "spec.size", i+2) })
	if row := w.Busiest()[0]; row.Changes != 3 || fmt.Sprint(row.Writers) != "[{op 2}]" {
		t.Errorf("got %+v", row)
	}
}

func TestAskingForFindingsDoesNotChangeThem(t *testing.T) {
	var results [2][]byte
	for i := range results {
		w := newWorld(t)
		a := newApp(w, "web", nil)
		w.every(15*second, 10, func(n int) {
			a.annotate("reloader", "sum", checksum(n))
			if i == 1 {
				w.Summary(0)
			}
			a.secret.set("sync", "data.password", n)
		})
		results[i], _ = json.Marshal(w.Findings())
	}
	if string(results[0]) != string(results[1]) || !strings.Contains(string(results[0]), `"relation":"uses"`) {
		t.Errorf("got:\n%s\n%s", results[0], results[1])
	}
}

// BenchmarkCascadeScaling compares ten times the changes with the base case, once in more workloads and once in
// a longer watch. It reports the ratio of the times, and the memory that the larger tracker keeps.
func BenchmarkCascadeScaling(b *testing.B) {
	const object = `{"apiVersion":%q,"kind":%q,"metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d","generation":%[4]d,%s` +
		`"managedFields":[{"manager":"op","time":%q,"fieldsV1":{"f:spec":{}}}]},"spec":%s}`
	const template = `{"template":{"metadata":{"annotations":{"sum":%q}},"spec":{"containers":[{"name":"app","envFrom":[{"secretRef":{"name":%q}}]}]}}}`
	watch := func(workloads, rounds int) (*Tracker, time.Duration) {
		t, now, version, spent := New(), time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC), 0, time.Duration(0)
		send := func(event, apiVersion, kind, name, ownerKind, owner, spec string) {
			if version++; owner != "" {
				owner = fmt.Sprintf(`"ownerReferences":[{"apiVersion":"apps/v1","kind":%q,"name":%q}],`, ownerKind, owner)
			}
			raw := fmt.Sprintf(object, apiVersion, kind, name, version, owner, now.Format(time.RFC3339), spec)
			start := time.Now()
			t.Add(Event{Type: event, At: now, Object: parse(b, raw)})
			spent += time.Since(start)
		}
		for round := range rounds {
			now = now.Add(15 * second)
			for i := range workloads {
				name, set := fmt.Sprint("web", i), fmt.Sprint("web", i, "-", round)
				send(TypeModified, "v1", "Secret", name, "", "", "{}")
				send(TypeModified, "apps/v1", "Deployment", name, "", "", fmt.Sprintf(template, checksum(round), name))
				send(TypeAdded, "apps/v1", "ReplicaSet", set, "Deployment", name, "{}")
				send(TypeAdded, "v1", "Pod", set+"-1", "ReplicaSet", set, "{}")
			}
		}
		start := time.Now()
		if found := t.Summary(0).Findings; len(found) != 1 || found[0].ObjectCount != workloads {
			b.Fatalf("%d workloads gave %d findings", workloads, len(found))
		}
		return t, spent + time.Since(start)
	}
	for name, size := range map[string][2]int{"wider": {500, 20}, "longer": {50, 200}} {
		b.Run(name, func(b *testing.B) {
			var small, large time.Duration
			var kept *Tracker
			for b.Loop() {
				kept = nil
				_, base := watch(50, 20)
				t, spent := watch(size[0], size[1])
				kept, small, large = t, small+base, large+spent
			}
			var memory runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&memory)
			runtime.KeepAlive(kept)
			b.ReportMetric(float64(large)/float64(small), "x-time")
			b.ReportMetric(float64(memory.HeapAlloc)/(1<<20), "MiB")
		})
	}
}

func TestACauseComesFirstThreeTimesInFour(t *testing.T) {
	for skipped, want := range map[int]string{2: "Secret", 3: "Deployment"} {
		w := newWorld(t)
		a := newApp(w, "web", nil)
		w.every(15*second, 8, func(i int) {
			if i >= skipped {
				a.secret.set("sync", "data.password", i)
			}
			w.wait(second)
			a.annotate("reloader", "sum", checksum(i))
		})
		if got := w.Findings()[0].Object.Kind; got != want {
			t.Errorf("with %d rollouts before the Secret changes, the root is a %s", skipped, got)
		}
	}
}

func TestTheControllerOfAField(t *testing.T) {
	apps, batch := Ref{Group: "apps", Kind: "Deployment"}, Ref{Group: "batch", Kind: "Job"}
	got := []string{controllerOf(apps, Ref{}, "status.x"), controllerOf(batch, Ref{}, "status.x"), controllerOf(Ref{Kind: "Node"}, Ref{}, "status.x"), controllerOf(Ref{Kind: "Pod"}, batch, "")}
	if fmt.Sprint(got) != "[Deployment Job  Job]" {
		t.Errorf("got %q", got)
	}
}

func TestOneChangeIsNoCause(t *testing.T) {
	w := newWorld(t)
	a := newApp(w, "web", nil)
	a.roll("op", "spec.template.spec.args", []int{1, 2, 3})
	w.every(time.Minute, 1, func(int) { a.secret.set("sync", "data.password", 1) })
	w.every(100*ms, 3, func(i int) { a.annotate("op", "sum", checksum(i)) })
	if got := w.Findings()[0].Object.Kind; got != "Deployment" {
		t.Errorf("the root is a %s", got)
	}
}

func TestOnlyWarningsAndRolloutsHaveCascades(t *testing.T) {
	w := newWorld(t)
	widget := w.create("user", "Widget.example.com", "a", nil)
	child := w.create("op", "ConfigMap", "c", widget)
	w.every(10*second, 8, func(i int) {
		widget.set("op/status", "status.at", w.now)
		child.set("op", "data.n", i)
	})
	if f := w.Findings()[0]; f.Cascade != nil || f.Controller != "" {
		t.Errorf("got %+v", f)
	}
}

func TestNotesAroundTheRoot(t *testing.T) {
	w := newWorld(t)
	widget := w.create("user", "Widget.example.com", "a", nil)
	a := newApp(w, "web", widget)
	w.every(15*second, 8, func(i int) {
		widget.set("other/status", "status.at", w.now)
		a.deployment.set("third", "metadata.labels.at", w.now)
		a.annotate("op", "sum", checksum(i))
	})
	if found := w.Findings(); len(found) != 2 || len(found[0].Symptoms) != 1 || found[1].Object.Kind != "Widget" {
		t.Errorf("got:\n%s\n%s", w.verdict(), w.links())
	}
}

func TestTheTimesOfALinkCoverItsPeriod(t *testing.T) {
	var all []time.Time
	for i := range 1000 {
		all = append(all, time.Unix(int64(i), 0))
	}
	if times := spread(all); len(times) > maxTimes || times[len(times)-1].Unix() < 990 {
		t.Errorf("got %v", times)
	}
}

// Objects own and use each other at random, and times are missing or run backwards.
func TestAnyEventsGiveTheSameFindingsTwice(t *testing.T) {
	kinds := []string{"Secret", "ConfigMap", "Deployment", "Pod", "Endpoints"}
	const format = `{"apiVersion":"v1","kind":%q,"metadata":{"name":"n-%d","resourceVersion":"%d","generation":%[3]d,"ownerReferences":[{"kind":%q,"name":"n-%d"}],` +
		`"managedFields":[{"manager":"m%d","fieldsV1":{"f:spec":{}}}]},"spec":{"scaleTargetRef":{"apiVersion":"v1","name":"n-0"},"replicas":%d,"template":{"sum":%q,` +
		`"spec":{"containers":[{"envFrom":[{"secretRef":{"name":"n-0"}}]}]}},"targetRef":{"name":"n-1"}},"status":{"conditions":[{"type":"DisruptionTarget","status":"True","reason":"R"}]}}`
	cascades := 0
	for seed := range uint64(12) {
		var results [2][]byte
		for i := range results {
			random, tracker, now := rand.New(rand.NewPCG(seed, 0)), New(), time.Unix(1772366400, 0)
			for n := range 400 {
				kind, name := random.IntN(len(kinds)), random.IntN(2+int(seed%3)*20)
				e := Event{Type: []string{TypeAdded, TypeDeleted, TypeModified}[min(random.IntN(3+int(seed)), 2)],
					Object: parse(t, fmt.Sprintf(format, kinds[kind], name, n, kinds[(kind+int(seed))%len(kinds)], name%2, random.IntN(1+int(seed%2)), n/40%2, checksum(n)))}
				if now = now.Add(time.Duration(random.IntN(4)-1) * second); seed%4 > 0 {
					e.At = now
				}
				if tracker.Add(e); n%97 == 0 {
					tracker.store.Expire(now.Add(-10 * second))
				}
			}
			s := tracker.Summary(0)
			for _, f := range s.Findings {
				cascades += len(Words{Lang: "en"}.Explain(f, s.Start).Chain.Links)
				if len(f.Cascade) == 1 {
					t.Errorf("seed %d: a cascade has one link: %+v", seed, f)
				}
			}
			results[i], _ = json.Marshal(s)
		}
		if string(results[0]) != string(results[1]) {
			t.Errorf("seed %d gives two results", seed)
		}
	}
	if cascades == 0 {
		t.Error("no seed gives a cascade")
	}
}

func TestAFindingOutlivesItsObjectsWithoutItsCascade(t *testing.T) {
	w := newWorld(t)
	widget := w.create("user", "Widget.example.com", "a", nil)
	w.every(10*second, 8, func(i int) {
		widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
		w.create("op", "ConfigMap", "c", widget)
	})
	for _, step := range []func(){w.forgetAll, func() { widget.send(TypeModified) }} {
		step()
		if f := w.Findings()[0]; f.Kind != KindFight || f.Cascade != nil {
			t.Errorf("got %+v", f)
		}
	}
}

func TestTheCreatorWritesAGroup(t *testing.T) {
	w := newWorld(t)
	widget := w.create("user", "Widget.example.com", "a", nil)
	w.every(10*second, 8, func(i int) {
		widget.set([]string{"a", "b"}[i%2], "spec.size", i%2+2)
		set := w.create("op", "Set.example.com", fmt.Sprint("set", i), widget)
		w.every(0, 2, func(j int) {
			w.create("another", "Pod", fmt.Sprint("pod", i, "x", j), set).set("kubelet", "status.n", 1)
		})
	})
	if links := w.Findings()[0].Cascade; len(links) != 2 || links[1].Writer != "op" {
		t.Errorf("got:\n%s", w.links())
	}
}
