package changes

import (
	"fmt"
	"testing"
	"time"
)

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
		{"reverted twice", `note fight/reverted spec.replicas ["kubectl" "gitops"]`, turns(2, "spec.replicas", "kubectl", same, second, "gitops", 2, second)},
		{"removed label", `warning fight/removal metadata.labels.team ["labeler" ""]`, turns(5, "metadata.labels.team", "labeler", same, 10*ms, "op", nil, second)},
		{"removed annotation", `warning fight/removal metadata.annotations.sync ["injector" ""]`, turns(5, annotation, "injector", same, 3*second, "op", nil, 20*ms)},
		{"request annotation", `aside unfought`, turns(8, annotation, "kubectl", same, 20*ms, "op", nil, second)},
		{"request with a new value", `aside unfought`, turns(8, annotation, "kubectl", func(i int) any { return fmt.Sprint(i) }, 20*ms, "op", nil, 20*ms)},
		{"omitted status field", ``, turns(8, "status.unavailable", "op/status", same, second, "op/status", nil, second)},
		{"status that follows the spec", ``, func(w *world, o *thing) {
			w.every(second, 10, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.step", i, "status.odd", i%2) })
		}},
		{"quota usage", `aside kubernetes`, turns(20, "status.used.pods", "kube-apiserver/status", same, second, "kube-controller-manager/status", "4", second)},
		{"flapping node", `aside routine`, turns(5, "status.ready", "kube-controller-manager/status", same, 5*second, "kubelet/status", "True", time.Minute)},
		{"a person edits and applies", `note fight/overwrite spec.replicas ["kubectl-client-side-apply" "kubectl-edit"] slow`, turns(5, "spec.replicas", "kubectl-edit", same, 20*second, "kubectl-client-side-apply", 2, 30*second)},
		{"a person is reverted", `warning fight/reverted spec.replicas ["kubectl-edit" "gitops"]`, turns(5, "spec.replicas", "kubectl-edit", same, second, "gitops", 2, 30*second)},
		{"a script is reverted", `warning fight/overwrite spec.replicas ["gitops" "kubectl"]`, turns(5, "spec.replicas", "kubectl/scale", same, second, "gitops", 2, 5*second)},
		{"day and night", `note fight/overwrite spec.replicas ["evening" "morning"] slow`, turns(5, "spec.replicas", "morning", same, 10*time.Hour, "evening", 0, 14*time.Hour)},
		{"autoscaler that needs two steps", `warning fight/overwrite spec.replicas ["gitops" "hpa"]`, func(w *world, o *thing) {
			w.every(15*second, 15, func(i int) { o.set([]string{"gitops", "hpa/scale", "hpa/scale"}[i%3], "spec.replicas", 2+2*(i%3)) })
		}},
		{"scaling to zero beside an autoscaler", `aside scaling`, func(w *world, o *thing) {
			w.every(15*second, 30, func(i int) {
				o.set([]string{"keda/scale", "keda/scale", "hpa/scale"}[i%3], "spec.replicas", []int{0, 1, 4}[i%3])
			})
		}},
		{"phases of two controllers", `note hot-loop/steady status.phase ["a" "b"]`, func(w *world, o *thing) {
			w.every(20*second, 12, func(i int) {
				o.set([]string{"a/status", "b/status", "a/status"}[i%3], "status.phase", []string{"Pending", "Running", "Done"}[i%3])
			})
		}},
		{"handover", ``, func(w *world, o *thing) {
			w.every(second, 10, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.step", i) })
		}},
		{"two autoscalers", `warning fight/overwrite spec.replicas ["hpa" "keda"]`, turns(4, "spec.replicas", "hpa/scale", same, second, "keda/scale", 2, second)},
		{"a busy writer is interrupted twice", `aside brief`, func(w *world, o *thing) {
			w.every(second, 12, func(i int) { o.set([]string{"a", "a", "a", "a", "b"}[i%5], "spec.size", 5+i%2) })
		}},
		{"a label is restored last", `warning fight/removal metadata.labels.team ["labeler" ""]`, func(w *world, o *thing) {
			turns(4, "metadata.labels.team", "labeler", same, 10*ms, "op", nil, second)(w, o)
			o.set("labeler", "metadata.labels.team", "5")
		}},
		{"a fight beside a loop", "warning fight/overwrite spec.size [\"a\" \"b\"]\nwarning hot-loop/timestamp status.at [\"op\"]", func(w *world, o *thing) {
			turns(4, "spec.size", "a", same, second, "b", 2, second)(w, o)
			w.every(100*ms, 60, func(int) { o.set("op/status", "status.at", w.now) })
		}},
		{"five turns", ``, turns(3, "spec.replicas", "hpa/scale", same, second, "gitops", 2, second)},
		{"two fields", `warning fight/overwrite spec.a,spec.b ["x" "y"]`, func(w *world, o *thing) {
			w.every(second, 8, func(i int) { o.set([]string{"x", "y"}[i%2], "spec.a", i%2, "spec.b", i%2) })
		}},
		{"two fights", "warning fight/overwrite spec.a [\"x\" \"y\"]\nwarning fight/overwrite spec.b [\"x\" \"z\"]", func(w *world, o *thing) {
			w.every(second, 8, func(i int) {
				o.set([]string{"x", "y"}[i%2], "spec.a", i%2)
				o.set([]string{"x", "z"}[i%2], "spec.b", i%2)
			})
		}},
		{"one writer reverts many clients", ``, func(w *world, o *thing) {
			w.every(second, 8, func(i int) {
				o.set(fmt.Sprint("client", i), "spec.size", 5)
				o.set("gitops", "spec.size", 2)
			})
		}},
		{"a controller and Kubernetes", `warning fight/overwrite spec.size ["gitops" "kube-controller-manager"]`, turns(5, "spec.size", "kube-controller-manager", same, second, "gitops", 2, second)},
		{"one side reacts", `warning fight/overwrite spec.size ["cron" "gitops"]`, turns(5, "spec.size", "cron", same, second, "gitops", 2, time.Hour)},
		{"two ranges of values", ``, func(w *world, o *thing) {
			w.every(second, 10, func(i int) { o.set([]string{"a", "b"}[i%2], "spec.step", 100*(i%2)+i) })
		}},
		{"status that only one writer sets with the spec", ``, func(w *world, o *thing) {
			w.every(second, 8, func(i int) {
				o.set("user", "spec.step", i, "status.phase", "Pending")
				o.set("op/status", "status.phase", "Done")
			})
		}},
		{"a fight that slows down", "warning fight/overwrite spec.size [\"a\" \"b\"]\nnote hot-loop/cycle spec.size [\"a\"] polling\nnote hot-loop/cycle spec.size [\"b\"] polling", func(w *world, o *thing) {
			turns(5, "spec.size", "a", same, second, "b", 2, second)(w, o)
			turns(20, "spec.size", "a", same, time.Hour, "b", 2, time.Hour)(w, o)
		}},
		{"a fight that later changes bury", "warning fight/overwrite spec.size [\"a\" \"b\"]\nnote hot-loop/steady spec.size [\"a\"]", func(w *world, o *thing) {
			turns(4, "spec.size", "a", same, second, "b", 2, second)(w, o)
			w.every(10*second, 60, func(i int) { o.set("a", "spec.size", 10+i) })
		}},
		{"a fight among 70 busy fields", `warning fight/overwrite spec.size ["a" "b"]`, func(w *world, o *thing) {
			w.every(second, 14, func(i int) {
				o.set("noise", "spec.other", numbered(0, 70, i))
				if i > 5 {
					o.set([]string{"a", "b"}[i%2], "spec.size", 5+i%2)
				}
			})
		}},
		{"a fight among ever new fields", `warning fight/overwrite spec.size ["a" "b"]`, func(w *world, o *thing) {
			w.every(second, 8, func(i int) {
				o.set([]string{"a", "b"}[i%2], "spec.size", 5+i%2)
				o.set("noise", "spec.other", numbered(300*i, 300, i))
			})
		}},
		{"a scale to zero is reverted", `warning fight/overwrite spec.replicas ["gitops" ""]`, func(w *world, o *thing) {
			w.every(10*second, 5, func(int) {
				o.setUnowned("spec", "replicas", 0)
				w.wait(5 * second)
				o.set("gitops", "spec.replicas", 1)
			})
		}},
		{"an autoscaler scales to zero and back", `note hot-loop/cycle spec.replicas ["keda"]`, func(w *world, o *thing) {
			w.every(10*second, 5, func(int) {
				o.setUnowned("spec", "replicas", 0)
				o.set("keda/scale", "spec.replicas", 1)
			})
		}},
		{"an unknown writer of a status", `note hot-loop/cycle status.ready ["op"]`, func(w *world, o *thing) {
			w.every(10*second, 5, func(int) {
				o.setUnowned("status", "ready", 0)
				o.set("op/status", "status.ready", 1)
			})
		}},
		{"Kubernetes empties what it computes", `note hot-loop/cycle subsets ["kube-controller-manager"]`, turns(6, "subsets", "kube-controller-manager", same, 30*second, "kube-controller-manager", nil, 100*ms)},
		{"a status is emptied at once", ``, turns(6, "status.error", "op/status", same, 10*ms, "op/status", nil, second)},
		{"Kubernetes restores its annotation", `warning fight/removal metadata.annotations.sync ["kube-controller-manager" ""]`, turns(5, annotation, "kube-controller-manager", same, 3*second, "op", nil, 20*ms)},
		{"a writer removes its own field", `note hot-loop/flap data.leader ["op"] marker`, turns(6, "data.leader", "op", same, 20*second, "op", nil, 3*second)},
		{"a writer removes its own field in a file", `aside unfought`, turns(6, "data.leader", "op", same, 2*second, "op", nil, 3*second)},
		{"removed label in a file", `warning fight/removal metadata.labels.team ["labeler" ""]`, turns(5, "metadata.labels.team", "labeler", same, 100*ms, "op", nil, 100*ms)},
		{"a label is set again much later", `note hot-loop/cycle metadata.labels.team ["labeler"]`, turns(6, "metadata.labels.team", "labeler", same, 10*ms, "op", nil, time.Minute)},
		{"a remover that is known", `warning fight/removal metadata.labels.team ["labeler" "cleaner"]`, func(w *world, o *thing) {
			w.every(3*second, 5, func(i int) {
				o.set("labeler", "metadata.labels.team", "shop")
				w.wait(3 * second)
				o.set("cleaner", "metadata.labels.team", nil, "spec.cleaned", i)
			})
		}},
	})
}

// numbered returns a map of n keys that all have a value.
func numbered(first, n, value int) map[string]int {
	m := map[string]int{}
	for i := range n {
		m[fmt.Sprint("k", first+i)] = value
	}
	return m
}
