package changes

import (
	"fmt"
	"regexp"
	"testing"
)

func (o *thing) adopt(manager string, dependent *thing) {
	owner := fields{"apiVersion": o.GetAPIVersion(), "kind": o.GetKind(), "name": o.GetName(), "controller": true}
	dependent.set(manager, "metadata.ownerReferences", []any{owner})
}

func TestAnAdoptedObjectStaysInItsFamily(t *testing.T) {
	w := newWorld(t)
	agent := w.create("helm", "DaemonSet.apps", "agent", nil)
	w.every(10*second, 12, func(int) {
		pod := w.create("gitops", "Pod", "worker", nil)
		agent.adopt(kcm, pod)
		pod.send(TypeDeleted)
	})
	w.says("1. warning gitops keeps recreating Pod shop/worker. Pod shop/worker was deleted after DaemonSet shop/agent adopted it.",
		"narrow the selector of DaemonSet shop/agent", "!grew")

	checkRule(t, []ruleCase{{"they stay", `note pile-up/ownerless  ["op"] adopted`, func(w *world, o *thing) {
		w.every(10*second, minPile, func(i int) { o.adopt("op", w.create("op", "ConfigMap", fmt.Sprint("input-bcdf", i), nil)) })
	}}})
}

func TestAGuessAtTheDeleter(t *testing.T) {
	story := func(kind, writer, field string, target fields, rounds int) func(*world, *thing) {
		return func(w *world, owner *thing) {
			tool := w.create("kubectl", kind, "tool", nil)
			tool.set(writer, field, target)
			w.every(20*second, rounds, func(i int) {
				w.create("op", "Service", "web", owner).send(TypeDeleted)
				tool.set(writer+"/status", "status.round", i)
			})
		}
	}
	guess := func(w *world) string {
		return regexp.MustCompile(`\w+ shop/tool names .* in [\w.]*`).FindString(Words{Lang: "en"}.Explain(w.Findings()[0], w.now).Detail)
	}
	service, owner := fields{"kind": "Service", "name": "web"}, fields{"kind": "Widget", "name": "a"}
	const gadget, names = "Gadget.example.com", "Gadget shop/tool names the object or its owner in "
	check(t, guess, []ruleCase{
		{"it prunes", names + "status.pruned", story(gadget, "gitops", "status.pruned", service, 7)},
		{"it targets the owner", names + "spec.targetRef", story("Gadget.autoscaling.k8s.io", "resizer", "spec.targetRef", owner, 7)},
		{"it installed the owner", "", story(gadget, "gitops", "status.applied", owner, 7)},
		{"it uses the object", "", story(gadget, "router", "spec.backendRef", service, 7)},
		{"it is the creator's", "", story(gadget, "op", "status.applied", service, 7)},
		{"it is built in", "", story("HorizontalPodAutoscaler.autoscaling", "scaler", "spec.scaleTargetRef", owner, 7)},
		{"another namespace", "", story(gadget, "gitops", "status.pruned", fields{"kind": "Service", "name": "web", "namespace": "other"}, 7)},
		{"it is the owner", "", func(w *world, _ *thing) {
			tool := w.create("kubectl", gadget, "tool", nil)
			w.every(20*second, 7, func(i int) {
				w.create("op", "Service", "web", tool).send(TypeDeleted)
				tool.set("reporter/status", "status.child", service, "status.round", i)
			})
		}},
		{"nothing is deleted", "", func(w *world, _ *thing) {
			tool, web := w.create("kubectl", gadget, "tool", nil), w.create("op", "Service", "web", nil)
			w.every(20*second, 7, func(i int) {
				web.set("op", "spec.port", 80+i%2)
				tool.set("gitops/status", "status.applied", service, "status.round", i)
			})
		}},
		{"only a note", "", story(gadget, "gitops", "status.pruned", service, 4)},
	})
}

func TestTheEvictionsOfAllReplicasCount(t *testing.T) {
	w := newWorld(t)
	set := w.create(kcm, "ReplicaSet.apps", "web", nil)
	var pods []*thing
	add := func(int) { pods = append(pods, w.create(kcm, "Pod", fmt.Sprint("web-x", len(pods)), set)) }
	w.every(ms, 3, add)
	w.every(30*second, 9, func(i int) {
		pods[i].set(kcm, "status.conditions", []any{fields{"type": "DisruptionTarget", "status": "True", "reason": "EvictionByEvictionAPI"}})
		add(i)
		pods[i].send(TypeDeleted)
	})
	w.says("1. warning", "There were 9 evictions.", "once every 30 s")
}
