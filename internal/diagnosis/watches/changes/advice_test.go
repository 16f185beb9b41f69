package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// advice returns the advice of the first finding.
func (w *world) advice() string {
	findings := w.Findings()
	if len(findings) == 0 {
		return "no finding."
	}
	w.checkWords(findings[0])
	return Words{Lang: "en"}.Explain(findings[0], time.Time{}).Advice
}

// startOfAdvice returns the first clause of the advice.
func startOfAdvice(w *world) string {
	sentence, _, _ := strings.Cut(w.advice()+" ", ". ")
	clause, _, _ := strings.Cut(sentence, ",")
	return clause
}

func TestAdviceFitsTheCause(t *testing.T) {
	exits := func(reason string, code int) func(*world, *thing) {
		return func(w *world, _ *thing) {
			pod := w.create(kcm, "Pod", "p", nil)
			w.every(time.Minute, 4, func(i int) {
				pod.set("kubelet/status", "status.containerStatuses", []any{fields{"name": "app", "restartCount": i,
					"lastState": fields{"terminated": fields{"reason": reason, "exitCode": code}}}})
			})
		}
	}
	rollsOut := func(writer string, value func(*world, int) string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			a := newApp(w, "web", nil)
			w.every(5*second, 6, func(i int) { a.annotate(writer, "x", value(w, i)) })
		}
	}
	takesTurns := func(writers ...string) func(*world, *thing) {
		return func(w *world, _ *thing) {
			a := newApp(w, "web", nil)
			a.annotate(writers[1], "x", "blue")
			w.every(5*second, 4, func(i int) { a.annotate(writers[i%2], "x", []string{"red", "blue"}[i%2]) })
		}
	}
	heldBy := func(finalizer string) func(*world, *thing) {
		return func(w *world, o *thing) {
			o.set("op", "metadata.finalizers", []string{finalizer}, "metadata.deletionTimestamp", w.now)
			w.wait(time.Hour)
			w.create("user", "ConfigMap", "later", nil)
		}
	}
	check(t, startOfAdvice, []ruleCase{
		{"an error", "Container app exits with an error", exits("Error", 1)},
		{"a kill", "Read the log of container app with kubectl logs --previous", exits("Error", 137)},
		{"no error", "Container app exits without an error", exits("Completed", 0)},
		{"no process", "Container app cannot start its process", exits("StartError", 128)},
		{"a hash", "Generate the value in spec.template.metadata.annotations.x of Deployment shop/web once and reuse it",
			rollsOut("op", func(_ *world, i int) string { return checksum(i) })},
		{"a timestamp", "Leave the timestamp out of spec.template.metadata.annotations.x of Deployment shop/web",
			rollsOut("op", func(w *world, _ int) string { return w.now.Format(time.RFC3339) })},
		{"two scripts", "Find the scripts or pipelines that run kubectl with different values for the field",
			rollsOut("kubectl", func(_ *world, i int) string { return []string{"red", "blue"}[i%2] })},
		{"two programs", "a and b want different values", takesTurns("a", "b")},
		{"a person and a program", "Make the change in the manifest or custom resource that the other program works from", takesTurns("kubectl-edit", "op")},
		{"a finalizer of Kubernetes", "Kubernetes keeps foregroundDeletion while other objects use or belong to Widget shop/a", heldBy("foregroundDeletion")},
		{"another finalizer", "Check that the controller that owns the finalizer is running", heldBy("example.com/disk")},
		{"an autoscaler", "A HorizontalPodAutoscaler sets the replicas", func(w *world, o *thing) {
			w.every(second, 8, func(i int) { o.set([]string{"gitops", kcm + "/scale"}[i%2], "spec.replicas", 2+i%2) })
		}},
		{"a likely deleter", "Check whether the controller of Gadget shop/tool deletes it; the audit log says", func(w *world, owner *thing) {
			tool := w.create("kubectl", "Gadget.example.com", "tool", nil)
			tool.set("gitops", "status.pruned", fields{"kind": "Service", "name": "web"})
			w.every(20*second, 7, func(i int) {
				w.create("op", "Service", "web", owner).send(TypeDeleted)
				tool.set("gitops/status", "status.round", i)
			})
		}},
	})
}

func TestPodsThatFailGetNoAdviceAboutTheirCreator(t *testing.T) {
	for reason, want := range map[string]string{
		"Evicted":                  "check the Node's conditions.",
		"OutOfcpu":                 "with the Node's capacity and labels.",
		"UnexpectedAdmissionError": "gives for its failure.",
	} {
		w := newWorld(t)
		owner := w.create("user", "Widget.example.com", "a", nil)
		w.every(5*second, 12, func(i int) {
			w.create("op", "Pod", fmt.Sprint("run-bcdf", i), owner).set("kubelet/status", "status.phase", "Failed", "status.reason", reason)
		})
		if got := w.advice(); !strings.HasSuffix(got, want) {
			t.Errorf("%s: %q does not end with %q", reason, got, want)
		}
	}
}
