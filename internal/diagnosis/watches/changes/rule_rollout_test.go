package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestRolloutRule(t *testing.T) {
	const annotation = "spec.template.metadata.annotations."
	story := func(owned bool) func(time.Duration, int, func(*app, *thing, int)) func(*world, *thing) {
		return func(pause time.Duration, n int, step func(*app, *thing, int)) func(*world, *thing) {
			return func(w *world, widget *thing) {
				a := newApp(w, "web", map[bool]*thing{true: widget}[owned])
				w.every(pause, n, func(i int) { step(a, widget, i) })
			}
		}
	}
	alone, owned := story(false), story(true)
	hashes := func(a *app, _ *thing, i int) { a.annotate("op", "sum", checksum(i)) }
	nonce := func(values ...string) func(*app, *thing, int) {
		return func(a *app, _ *thing, i int) { a.annotate("op", "nonce", values[i]) }
	}
	reorder := func(a *app, _ *thing, i int) {
		a.roll("op", "spec.template.spec.args", [][]string{{"a", "b", "c"}, {"b", "a", "c"}, {"c", "b", "a"}}[i%3])
	}
	secret := func(writer, roller string) func(*app, *thing, int) {
		return func(a *app, _ *thing, i int) {
			a.secret.set(writer, "data.password", i)
			a.annotate(roller, "sum", checksum(i))
		}
	}
	config := func(value func(int) string) func(*app, *thing, int) {
		return func(a *app, _ *thing, i int) {
			a.config.set("op", "data.mode", value(i))
			a.annotate("op", "sum", checksum(i))
		}
	}
	image := func(writers []string, tag func(int) string) func(*app, *thing, int) {
		return func(a *app, _ *thing, i int) {
			a.roll(writers[i%len(writers)], "spec.template.spec.containers", []any{fields{"name": "app", "image": "app:" + tag(i)}})
		}
	}
	counter := func(a *app, _ *thing, i int) { a.annotate("op", "n", fmt.Sprint(i+2)) }
	toggle := func(i int) string { return fmt.Sprint(i % 2) }
	hash := func(severity string) string { return severity + ` rollout-loop/hash ` + annotation + `sum ["op"]` }
	const back = ` rollout-loop/cycle spec.template.spec.containers[name=app].image `
	checkRule(t, []ruleCase{
		{"hash", hash("warning"), alone(35*second, 3, hashes)},
		{"hash in a file", hash("warning"), alone(10*second, 3, hashes)},
		{"two hashes", `aside release`, alone(second, 2, hashes)},
		{"hashes at the pace of a pipeline", hash("note") + ` slow`, alone(36*second, 3, hashes)},
		{"an operator is no pipeline", hash("warning"), owned(90*second, 3, hashes)},
		{"a rotation", hash("note") + ` slow`, owned(91*second, 3, hashes)},
		{"every two hours", hash("note") + ` slow`, owned(2*time.Hour, 3, hashes)},
		{"every night", `note hot-loop/hash spec.template.metadata.annotations.sum ["op"] polling`, owned(24*time.Hour, 5, hashes)},
		{"random letters", `warning rollout-loop/hash ` + annotation + `nonce ["op"]`, alone(second, 3, nonce("xYzQw", "qwert", "9kLm2"))},
		{"random numbers", `warning rollout-loop/hash ` + annotation + `nonce ["op"]`, alone(second, 3, nonce("83620471", "83629999", "55102938"))},
		{"words", `aside release`, alone(second, 5, nonce("debug", "Error", "TRACE", "12345", "fatal"))},
		{"names of releases", `aside release`, alone(second, 5, nonce("build1", "build2", "build3", "build4", "build5"))},
		{"timestamp", `warning rollout-loop/timestamp ` + annotation + `at ["op"]`, alone(10*second, 4, func(a *app, _ *thing, _ int) { a.annotate("op", "at", a.w.now) })},
		{"order", `warning rollout-loop/order spec.template.spec.args ["op"]`, alone(time.Hour, 3, reorder)},
		{"an order and its checksum", `warning rollout-loop/order spec.template.spec.args ["op"]`, alone(time.Hour, 3, func(a *app, _ *thing, i int) {
			a.roll("op", annotation+"sum", checksum(i), "spec.template.spec.args", [][]int{{1, 2, 3}, {2, 1, 3}, {3, 2, 1}}[i], "spec.template.spec.sum", checksum(i))
		})},
		{"one new order", `aside release`, alone(second, 2, reorder)},
		{"order, long enough for a loop", `warning rollout-loop/order spec.template.spec.args ["op"]`, alone(15*second, 10, reorder)},
		{"new images", `aside release`, alone(second, 8, image([]string{"ci"}, checksum))},
		{"images named after the time", `note hot-loop/timestamp spec.template.spec.containers[name=app].image ["ci"] polling`, alone(second, 8, image([]string{"ci"}, func(i int) string { return fmt.Sprint(1772366460 + i) }))},
		{"a rollback", `aside release`, alone(second, 3, image([]string{"ci"}, toggle))},
		{"two images", `warning` + back + `["op"]`, alone(25*second, 5, image([]string{"op"}, toggle))},
		{"blue and green", `note` + back + `["ci"] slow`, alone(26*second, 5, image([]string{"ci"}, toggle))},
		{"two images from two writers", `warning` + back + `["a" "b"]`, alone(time.Minute, 5, image([]string{"a", "b"}, toggle))},
		{"two images, one from a person", `note fight/reverted spec.template.spec.containers[name=app].image ["kubectl-set" "a"]`, alone(time.Minute, 5, image([]string{"a", "kubectl-set"}, toggle))},
		{"an annotation that is removed and set again", `warning rollout-loop/cycle ` + annotation + `new ["op"]`, alone(12*second, 4, func(a *app, _ *thing, i int) {
			a.annotate("op", "new", []any{checksum(i), nil}[i%2])
		})},
		{"kubectl rollout restart", `note hot-loop/timestamp spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt] ["kubectl-rollout"] polling`, alone(11*second, 8, func(a *app, _ *thing, _ int) { a.restart("kubectl-rollout") })},
		{"a script that restarts", `warning rollout-loop/timestamp spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt] ["kubectl-rollout"]`,
			alone(10*second, 4, func(a *app, _ *thing, _ int) { a.restart("kubectl-rollout") })},
		{"an operator that restarts", `warning rollout-loop/timestamp spec.template.metadata.annotations[kubectl.kubernetes.io/restartedAt] ["op"]`,
			alone(30*second, 4, func(a *app, _ *thing, _ int) { a.restart("op") })},
		{"a Secret and a reloader", `warning rollout-loop/content (content) ["sync"]`, alone(90*second, 3, secret("sync", "reloader"))},
		{"a person changes a Secret", `note rollout-loop/content (content) ["kubectl-edit"] slow`, alone(time.Minute, 3, secret("kubectl-edit", "reloader"))},
		{"a chart with a random password", `warning rollout-loop/content (content) ["helm"]`, alone(30*second, 3, secret("helm", "helm"))},
		{"a chart with new passwords", `note rollout-loop/content (content) ["helm"] slow`, alone(40*second, 8, secret("helm", "helm"))},
		{"real changes of a ConfigMap", `note rollout-loop/busy data.mode ["op"] input`, alone(5*second, 8, config(func(i int) string { return fmt.Sprint("level=", i) }))},
		{"a ConfigMap that changes after the checksum", "note rollout-loop/hash spec.template.metadata.annotations.sum [\"op\"] input\nnote hot-loop/steady data.mode [\"op\"]", alone(5*second, 8, func(a *app, _ *thing, i int) {
			a.annotate("op", "sum", checksum(i))
			a.w.wait(second)
			a.config.set("op", "data.mode", i)
		})},
		{"a ConfigMap with a long history", `note rollout-loop/busy data.mode ["op"] input`, alone(5*second, 8, func(a *app, _ *thing, i int) {
			a.w.every(ms, 33, func(j int) { a.config.set("op", "data.mode", 100*i+j) })
			a.annotate("op", "sum", checksum(i))
		})},
		{"one real change of a ConfigMap", hash("warning"), alone(5*second, 4, func(a *app, widget *thing, i int) {
			if i == 0 {
				a.config.set("op", "data.mode", "second")
			}
			hashes(a, widget, i)
		})},
		{"the lines of a ConfigMap", `warning rollout-loop/order data.mode ["op"]`, alone(10*time.Minute, 4, config(func(i int) string {
			return []string{"a: 1\nb: 2\nc: 3", "b: 2\na: 1\nc: 3", "c: 3\nb: 2\na: 1"}[i%3]
		}))},
		{"generated ConfigMaps", `note hot-loop/hash spec.template.spec.volumes[name=v].configMap.name ["op"] polling`, alone(5*second, 6, func(a *app, _ *thing, i int) {
			a.roll("op", "spec.template.spec.volumes", []any{fields{"name": "v", "configMap": fields{"name": "web-" + checksum(i)[:10]}}})
		})},
		{"real changes of the owner", `note hot-loop/hash spec.template.metadata.annotations.sum ["op"] polling`, owned(5*second, 6, func(a *app, widget *thing, i int) {
			widget.set("user", "spec.size", i+2)
			hashes(a, widget, i)
		})},
		{"the owner's status explains nothing", hash("warning"), owned(5*second, 3, func(a *app, widget *thing, i int) {
			widget.set("op/status", "status.step", i)
			hashes(a, widget, i)
		})},
		{"the owner's resourceVersion", `warning rollout-loop/version ` + annotation + `n ["op"]`, owned(10*time.Minute, 3, func(a *app, widget *thing, i int) {
			a.w.version += 1000
			widget.set("op/status", "status.step", i)
			a.annotate("op", "n", widget.GetResourceVersion())
		})},
		{"a counter", `warning rollout-loop/busy ` + annotation + `n ["op"]`, alone(15*second, 8, counter)},
		{"a slower counter", `note hot-loop/steady ` + annotation + `n ["op"]`, alone(16*second, 8, counter)},
		{"a build number", `aside release`, owned(second, 6, func(a *app, _ *thing, i int) { a.annotate("op", "n", fmt.Sprint(5000+i)) })},
		{"a resourceVersion beside a real change", `aside release`, owned(second, 4, func(a *app, widget *thing, i int) {
			a.w.version += 1000
			widget.set("op/status", "status.step", i)
			a.roll("op", annotation+"build", i, annotation+"n", widget.GetResourceVersion(), "spec.template.spec.priority", i)
		})},
		{"a resourceVersion in a real change", `aside release`, owned(second, 4, func(a *app, widget *thing, i int) {
			a.w.version += 1000
			widget.set("op/status", "status.step", i)
			a.annotate("op", "n", strings.Repeat("x ", i+1)+widget.GetResourceVersion())
		})},
		{"a number that is no resourceVersion", `aside release`, owned(second, 4, func(a *app, widget *thing, i int) {
			a.w.version += 1000
			widget.set("op/status", "status.step", i)
			a.annotate("op", "n", fmt.Sprint(i+2))
		})},
		{"an order and then a hash", `aside release`, alone(second, 3, func(a *app, widget *thing, i int) {
			[]func(*app, *thing, int){reorder, reorder, hashes}[i](a, widget, i)
		})},
		{"a hash and then an order", `aside release`, alone(second, 3, func(a *app, widget *thing, i int) {
			[]func(*app, *thing, int){reorder, hashes, reorder}[i](a, widget, i)
		})},
		{"a real change of a ConfigMap afterwards", hash("warning"), alone(5*second, 4, func(a *app, widget *thing, i int) {
			if i < 3 {
				hashes(a, widget, i)
				return
			}
			a.config.set("op", "data.mode", "second")
		})},
		{"changes of ConfigMaps that were not seen before", `aside release`, alone(5*second, 4, func(a *app, widget *thing, i int) {
			a.w.Gap(Type{APIVersion: "v1", Kind: "ConfigMap"}, "")
			a.config.set("op", "data.mode", i)
			hashes(a, widget, i)
		})},
		{"an owner that was not seen before", hash("warning"), owned(5*second, 3, func(a *app, widget *thing, i int) {
			a.w.Gap(Type{APIVersion: "example.com/v1", Kind: "Widget"}, "")
			widget.set("op/status", "status.step", i)
			hashes(a, widget, i)
		})},
		{"an owner with a long history", "warning rollout-loop/hash spec.template.metadata.annotations.sum [\"op\"]\nnote hot-loop/attempts status.readyReplicas [\"op\"] progress", owned(5*second, 3, func(a *app, widget *thing, i int) {
			hashes(a, widget, i)
			a.w.every(ms, 70*(i/2)*2, func(j int) { widget.set("op/status", "status.readyReplicas", j) })
		})},
		{"a ConfigMap with a long history before", hash("warning"), alone(time.Minute, 1, func(a *app, widget *thing, _ int) {
			a.w.every(ms, 2*keptChanges, func(j int) { a.config.set(kcm, "data.mode", j) })
			a.w.every(5*second, 4, func(i int) { hashes(a, widget, i) })
		})},
		{"a ConfigMap that is recreated afterwards", hash("warning"), alone(5*second, 4, func(a *app, widget *thing, i int) {
			if i < 3 {
				hashes(a, widget, i)
				return
			}
			a.w.create("op", "ConfigMap", "web", nil)
		})},
		{"other fields of the workload", ``, alone(second, 4, func(a *app, _ *thing, i int) {
			a.deployment.set("op", "spec.other.sum", checksum(i), "status.template.sum", checksum(i))
		})},
		{"paused", ``, alone(second, 4, func(a *app, _ *thing, i int) { a.roll("op", "spec.paused", true, annotation+"sum", checksum(i)) })},
		{"OnDelete", ``, alone(second, 4, func(a *app, _ *thing, i int) {
			a.roll("op", "spec.updateStrategy.type", "OnDelete", annotation+"sum", checksum(i))
		})},
		{"a template of something else", ``, func(w *world, o *thing) {
			w.every(second, 5, func(i int) { o.set("op", annotation+"sum", checksum(i)) })
		}},
	})
}

func TestARolloutSaysWhatWasNotWatched(t *testing.T) {
	for kind, want := range map[string]string{"ConfigMap": "note", "Secret": "warning"} {
		w := newWorld(t)
		w.unwatched = []string{kind}
		a := newApp(w, "web", nil)
		w.every(second, 3, func(i int) { a.annotate("op", "sum", checksum(i)) })
		f := w.Findings()[0]
		if detail := (Words{Lang: "en"}).Explain(f, time.Time{}).Detail; string(f.Severity) != want || !strings.Contains(detail, "not watched, and a change in them could explain it: "+kind+" shop/web.") {
			t.Errorf("without %s, got a %s: %s", kind, f.Severity, detail)
		}
		if said := (Words{Lang: "en"}).Explain(f, time.Time{}); !said.Chain.Open || !strings.HasPrefix(said.Advice, "The first cause is unknown") {
			t.Errorf("without %s, the writer is blamed: %+v", kind, said)
		}
	}
}

func TestTheLatestRolloutsOutliveTheirWorkload(t *testing.T) {
	w := newWorld(t)
	a := newApp(w, "web", nil)
	w.every(10*second, maxRollouts+5, func(i int) { a.deployment.set("op", "spec.template.metadata.annotations.sum", checksum(i)) })
	w.forgetAll()
	if f := w.Findings()[0]; f.Kind != KindRollout || f.Count != maxRollouts || f.Rate != 0.1 {
		t.Errorf("got %+v", f)
	}
}

func TestManyReferencesAreLimited(t *testing.T) {
	w := newWorld(t)
	w.unwatched = []string{"ConfigMap", "Secret"}
	a := newApp(w, "web", nil)
	volumes := []any{fields{"name": "c", "configMap": fields{"name": "unseen"}}}
	for i := range 2 * maxUses {
		volumes = append(volumes, fields{"name": fmt.Sprint(i), "secret": fields{"secretName": fmt.Sprint(i)}})
	}
	a.roll("op", "spec.template.spec.volumes", volumes)
	w.every(second, 3, func(i int) { a.annotate("op", "sum", checksum(i)) })
	if f := w.Findings()[0]; len(f.Unwatched) != maxPaths || f.Severity != "note" || len(f.Cascade) != 3 || len(w.Find(f.Object).Uses) != maxUses {
		t.Errorf("got %+v", f)
	}
}

func TestAKnownCauseNeedsNoOtherWatch(t *testing.T) {
	for name, step := range map[string]func(*app, int){
		"order":  func(a *app, i int) { a.roll("op", "spec.template.spec.args", []int{i % 3, (i + 1) % 3, (i + 2) % 3}) },
		"Secret": func(a *app, i int) { a.secret.set("op", "data.password", i); a.annotate("op", "sum", checksum(i)) },
	} {
		w := newWorld(t)
		w.unwatched = []string{"ConfigMap"}
		a := newApp(w, "web", nil)
		w.every(second, 4, func(i int) { step(a, i) })
		if f := w.Findings()[0]; f.Severity != "warning" || f.Unwatched != nil || len(f.Example) < 3 {
			t.Errorf("%s: got %+v", name, f)
		}
	}
}

func TestRolloutsWithoutTimesAreANote(t *testing.T) {
	tracker := New()
	for i := range 5 {
		tracker.Add(Event{Type: TypeModified, Object: parse(t, fmt.Sprintf(`{"metadata":{"name":"a"},"spec":{"template":{"sum":%q,"spec":{"containers":[]}}}}`, checksum(i)))})
	}
	if f := tracker.Findings()[0]; f.Severity != "note" || (Words{Lang: "en"}).Explain(f, time.Time{}).Title != "Rollouts keep starting" {
		t.Errorf("got %+v", f)
	}
}
