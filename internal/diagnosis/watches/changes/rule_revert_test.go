package changes

import (
	"strings"
	"testing"
	"time"
)

// edits is a story in which one writer changes a field once a minute, and another restores it after a delay.
func edits(kind string, rounds int, path, person string, wanted any, delay time.Duration, program string, original any) func(*world, *thing) {
	return func(w *world, owner *thing) {
		creator := "op"
		if !strings.HasSuffix(kind, " of a Widget") {
			owner, creator = nil, "kubectl-create"
		}
		o := w.create(creator, strings.TrimSuffix(kind, " of a Widget"), "web", owner)
		o.set(creator, "spec.template.spec.containers", []any{map[string]any{"name": "app"}}, path, original)
		w.every(time.Minute, rounds, func(int) {
			o.set(person, path, wanted)
			w.wait(delay)
			o.set(program, path, original)
		})
	}
}

const (
	looseDeployment = "Deployment.apps"
	ownedDeployment = "Deployment.apps of a Widget"
)

func TestRevertRule(t *testing.T) {
	const stamp, annotation = "spec.template.metadata.annotations.restartedAt", "metadata.annotations.sync"
	scaleToZero := func(delay time.Duration, program string) func(*world, *thing) {
		return func(w *world, o *thing) {
			o.set("user", "spec.replicas", 1)
			o.setUnowned("spec", "replicas", 0)
			w.wait(delay)
			o.set(program, "spec.replicas", 1)
		}
	}
	checkRule(t, []ruleCase{
		{"once", `note fight/reverted spec.replicas ["kubectl" "op"]`, edits(looseDeployment, 1, "spec.replicas", "kubectl/scale", 5, second, "op", 2)},
		{"three times", `warning fight/reverted spec.replicas ["kubectl" "op"]`, edits(looseDeployment, 3, "spec.replicas", "kubectl/scale", 5, second, "op", 2)},
		{"on a timer", `warning fight/reverted data.level ["kubectl-edit" "op"]`, edits("ConfigMap", 3, "data.level", "kubectl-edit", "debug", 5*time.Minute, "op", "info")},
		{"each night", `note fight/reverted data.level ["kubectl-edit" "op"]`, edits("ConfigMap", 5, "data.level", "kubectl-edit", "debug", 8*time.Hour, "op", "info")},
		{"restarts", `warning fight/reverted ` + stamp + ` ["kubectl-rollout" ""]`, edits(ownedDeployment, 3, stamp, "kubectl-rollout", "now", 300*ms, "op", nil)},
		{"no program in sight", `note fight/reverted ` + stamp + ` ["kubectl-rollout" ""]`, edits(looseDeployment, 3, stamp, "kubectl-rollout", "now", 300*ms, "op", nil)},
		{"an annotation of a dependent", `note fight/reverted ` + annotation + ` ["kubectl-annotate" ""]`, edits(ownedDeployment, 1, annotation, "kubectl-annotate", "on", 50*ms, "op", nil)},
		{"a flag of a custom resource", `note fight/reverted spec.rotate ["kubectl-patch" "op"] marker`, edits("Gadget.example.com", 3, "spec.rotate", "kubectl-patch", true, second, "op", false)},
		{"a scale to zero", `note fight/reverted spec.replicas ["" "op"]`, scaleToZero(second, "op")},
		{"two edits in a row", `note fight/reverted spec.size ["kubectl-edit" "op"]`, func(w *world, o *thing) {
			o.set("kubectl-edit", "spec.size", 2)
			o.set("kubectl-edit", "spec.size", 3)
			o.set("op", "spec.size", 1)
		}},

		{"the person undoes it", ``, edits(ownedDeployment, 1, "spec.replicas", "kubectl/scale", 5, second, "kubectl-edit", 2)},
		{"the person removes it", ``, edits(ownedDeployment, 2, "metadata.labels.debug", "kubectl-label", "on", 5*second, "kubectl-label", nil)},
		{"a script removes it", ``, edits(looseDeployment, 1, "metadata.labels.debug", "kubectl-label", "on", 100*ms, "kubectl-label", nil)},
		{"a script pauses and resumes", ``, edits(ownedDeployment, 2, "spec.paused", "kubectl-rollout", true, 100*ms, "kubectl-rollout", nil)},
		{"a request", ``, edits("Gadget.example.com of a Widget", 2, annotation, "kubectl-annotate", "now", 50*ms, "op", nil)},
		{"an autoscaler wakes up", ``, scaleToZero(second, "keda/scale")},
		{"a later start", ``, scaleToZero(time.Minute, "op")},
		{"the program moves on", ``, func(w *world, o *thing) {
			o.set("kubectl-edit", "spec.size", 2)
			o.set("op", "spec.size", 3)
		}},
	})
}

func TestARevertSaysWhereToMakeTheChange(t *testing.T) {
	check(t, startOfAdvice, []ruleCase{
		{"no owner", "Make the change in the manifest or custom resource that the other program works from", edits(looseDeployment, 1, "spec.replicas", "kubectl/scale", 5, second, "op", 2)},
		{"an owner", "Make the change in Widget shop/a", edits(ownedDeployment, 1, "spec.replicas", "kubectl/scale", 5, second, "op", 2)},
		{"an autoscaler", "Change minReplicas or maxReplicas of the HorizontalPodAutoscaler instead",
			edits(looseDeployment, 1, "spec.replicas", "kubectl/scale", 5, second, "kube-controller-manager/scale", 2)},
		{"a restart", "The restart is rolled back", edits(ownedDeployment, 1, "spec.template.metadata.annotations", "kubectl-rollout",
			map[string]string{"kubectl.kubernetes.io/restartedAt": "now"}, 100*ms, "op", nil)},
	})
}

func TestAWatchThatStartsWithThePersonsChange(t *testing.T) {
	// The watch sees nothing before the edit.
	story := func(edit func(*thing), delay time.Duration) func(*world, *thing) {
		return func(w *world, _ *thing) {
			w.unwatched = []string{"Deployment"}
			o := w.create("op", looseDeployment, "web", nil)
			o.set("op", "spec.replicas", 2)
			o.set(kcm+"/status", "status.observedGeneration", o.GetGeneration())
			w.wait(time.Hour)
			w.unwatched = nil
			edit(o)
			w.wait(delay)
			o.set("op", "spec.replicas", 2)
		}
	}
	by := func(writer string) func(*thing) { return func(o *thing) { o.set(writer, "spec.replicas", 5) } }
	toZero := func(o *thing) {
		o.SetGeneration(o.GetGeneration() + 1)
		o.setUnowned("spec", "replicas", 0)
	}
	checkRule(t, []ruleCase{
		{"an edit", `note fight/reverted spec.replicas ["kubectl-edit" "op"]`, story(by("kubectl-edit"), second)},
		{"a scale to zero", `note fight/reverted spec.replicas ["" "op"]`, story(toZero, second)},
		{"a later change", ``, story(by("kubectl-edit"), time.Hour)},
		{"a whole manifest", ``, story(by("kubectl-client-side-apply"), second)},
		{"an old edit", ``, story(func(o *thing) {
			o.w.unwatched = []string{"Deployment"}
			by("kubectl-edit")(o)
			o.w.wait(time.Hour)
			o.w.unwatched = nil
			o.set(kcm+"/status", "status.replicas", 5)
		}, second)},
	})
}
