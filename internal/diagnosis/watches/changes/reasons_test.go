package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// container returns the statuses of a Pod's only container, which waits for a reason unless that is "".
func container(restarts int, waiting, lastExit string) []any {
	status := fields{"name": "app", "restartCount": restarts, "ready": waiting == ""}
	if waiting != "" {
		status["state"] = fields{"waiting": fields{"reason": waiting}}
	}
	if lastExit != "" {
		status["lastState"] = fields{"terminated": fields{"reason": lastExit, "exitCode": 137}}
	}
	return []any{status}
}

// restarts returns a story in which the restart count of a container takes some values.
func restarts(kind string, pause time.Duration, waiting, lastExit string, counts ...int) func(*world, *thing) {
	return func(w *world, owner *thing) {
		pod := w.create(kcm, kind, "p", owner)
		w.every(pause, len(counts), func(i int) {
			pod.set("kubelet/status", "status.containerStatuses", container(counts[i], waiting, lastExit))
		})
	}
}

func TestRestartRule(t *testing.T) {
	const warning = `warning crash-loop/restarts status.containerStatuses[name=app].restartCount ["kubelet"]`
	checkRule(t, []ruleCase{
		{"three restarts", warning, restarts("Pod", 5*time.Minute, "", "Error", 0, 1, 2, 3)},
		{"three restarts in a file", warning, restarts("Pod", second, "", "Error", 0, 1, 2, 3)},
		{"two restarts", ``, restarts("Pod", second, "CrashLoopBackOff", "Error", 0, 1, 2)},
		{"one more in a back-off", warning, restarts("Pod", second, "CrashLoopBackOff", "Error", 7, 8)},
		{"two more of an old Pod", ``, restarts("Pod", second, "", "Error", 7, 8, 9)},
		{"one more beside another container's back-off", ``, func(w *world, _ *thing) {
			pod := w.create(kcm, "Pod", "p", nil)
			proxy := fields{"name": "proxy", "restartCount": 1, "state": fields{"waiting": fields{"reason": "CrashLoopBackOff"}}}
			w.every(second, 2, func(i int) {
				pod.set("kubelet/status", "status.containerStatuses", append(container(7+i, "", "Error"), proxy))
			})
		}},
		{"an init container in a back-off", strings.Replace(warning, ".container", ".initContainer", 1), func(w *world, _ *thing) {
			pod := w.create(kcm, "Pod", "p", nil)
			w.every(second, 2, func(i int) {
				pod.set("kubelet/status", "status.initContainerStatuses", container(7+i, "CrashLoopBackOff", "Error"))
			})
		}},
		{"one an hour", warning, restarts("Pod", time.Hour, "", "Error", 0, 1, 2, 3)},
		{"no Pod", ``, restarts("Gadget.example.com", second, "", "Error", 0, 1, 2, 3)},
		{"a task that completes", `aside completed`, func(w *world, _ *thing) {
			pod := w.create(kcm, "Pod", "p", nil)
			w.every(second, 4, func(i int) {
				pod.set("kubelet/status", "status.containerStatuses", container(i, "", "Error"), "status.n", i)
			})
			pod.set("kubelet/status", "status.phase", "Succeeded")
		}},
		{"another counter", ``, func(w *world, _ *thing) {
			pod := w.create(kcm, "Pod", "p", nil)
			w.every(second, 4, func(i int) { pod.set("kubelet/status", "status.n", i) })
		}},
	})
	for waiting, ended := range map[string]bool{"": true, "CrashLoopBackOff": false} {
		w := newWorld(t)
		restarts("Pod", 10*second, waiting, "Error", 0, 1, 2, 3)(w, nil)
		if w.Advance(w.now.Add(4 * time.Minute)); w.Findings()[0].Ended != ended {
			t.Errorf("while it waits for %q, Ended is not %t", waiting, ended)
		}
	}
}

func TestTheRecordedReasonComesFirst(t *testing.T) {
	condition := func(kind, status, reason, message string) []any {
		return []any{fields{"type": kind, "status": status, "reason": reason, "message": message}}
	}
	pods := func(pairs ...any) func(*world, *thing) { return lives(7, second, second, pairs...) }
	const containers, conditions = "status.containerStatuses", "status.conditions"
	for name, c := range map[string]struct {
		story func(*world, *thing)
		want  []string
	}{
		"memory":     {restarts("Pod", second, "", "OOMKilled", 0, 1, 2, 3), []string{"shop/p. Container app of Pod shop/p ended with exit code 137: OOMKilled.", "] Container app runs out"}},
		"no reason":  {restarts("Pod", second, "", "", 0, 1, 2, 3), []string{"] The Pod does not say"}},
		"a crash":    {pods(containers, container(1, "CrashLoopBackOff", "Error")), []string{"137: Error.", "] Read the log of container app"}},
		"long ago":   {pods(containers, container(1, "", "OOMKilled")), []string{"warning", "!OOMKilled"}},
		"an image":   {pods(containers, container(0, "ErrImagePull", "")), []string{"could not start: ErrImagePull."}},
		"a start":    {pods(containers, container(0, "ContainerCreating", ""), conditions, condition("Ready", "False", "ContainersNotReady", "")), []string{"warning", "!Container"}},
		"a deletion": {pods(containers, container(1, "CrashLoopBackOff", "Error"), "metadata.deletionTimestamp", scanTime), []string{"warning", "!137"}},
		"no Node":    {pods(conditions, condition("PodScheduled", "False", "Unschedulable", "no\nroom.")), []string{"reported PodScheduled=False: Unschedulable (no room)."}},
		"rejected":   {pods("status.phase", "Failed", "status.reason", "NodeAffinity", "status.message", "https://a:hunter2@b"), []string{"failed: NodeAffinity", "!hunter2"}},
		"the owner": {func(w *world, o *thing) {
			pods()(w, o)
			o.set("op/status", conditions, condition("Ready", "False", "NoQuorum", ""))
		}, []string{"Widget shop/a reported Ready=False: NoQuorum."}},
		"the owner, earlier": {func(w *world, o *thing) {
			o.set("op/status", conditions, condition("Ready", "False", "NoQuorum", ""))
			o.set("op/status", conditions, condition("Ready", "True", "Quorum", ""))
			pods()(w, o)
		}, []string{"warning", "!Quorum"}},
		"the garbage collector": {func(w *world, o *thing) {
			o.send(TypeDeleted)
			pods()(w, o)
		}, []string{"was deleted after its owner, Widget shop/a.", "!audit log"}},
		"the kubelet": {func(w *world, o *thing) {
			w.every(20*second, 6, func(i int) {
				o.set("kubelet/status", conditions, []any{fields{"type": "Ready", "status": fmt.Sprint(i%2 == 0)}})
			})
		}, []string{"] Kubernetes only responds", "!reconcile"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c.story(w, w.create("user", "Widget.example.com", "a", nil))
			w.says(c.want...)
		})
	}
}

func TestTwoControllersDoNotShareOneName(t *testing.T) {
	w := newWorld(t)
	owners := []*thing{w.create("helm", "StatefulSet.apps", "db", nil), w.create("helm", "ReplicaSet.apps", "web", nil)}
	w.every(second, 14, func(i int) {
		w.create(kcm, "Pod", fmt.Sprint(owners[i%2].GetName(), "-", i), owners[i%2]).send(TypeDeleted)
	})
	w.says("1. warning kube-controller-manager keeps recreating 2 Pod objects", "!Set controller")
}

func TestAShortWatchOfAnOldCrashLoop(t *testing.T) {
	crashing := func(count int) (*world, *thing) {
		w := newWorld(t)
		w.unwatched = []string{"Pod"}
		pod := w.create(kcm, "Pod", "p", nil)
		w.unwatched = nil
		pod.set("kubelet/status", "status.containerStatuses", container(count, "CrashLoopBackOff", "OOMKilled"))
		return w, pod
	}
	w, _ := crashing(2)
	w.says("!1.")

	w, pod := crashing(57)
	w.says("1. warning", "OOMKilled", "The restart count in Pod shop/p is 57.", "[Pod shop/p · CrashLoopBackOff]")
	pod.set("kubelet/status", "status.containerStatuses", container(58, "", "OOMKilled"))
	w.Advance(w.now.Add(9 * time.Minute))
	w.says("1. warning", "is 58.", "[Pod shop/p · 1 restart]", "!2. ")
	w.Advance(w.now.Add(11 * time.Minute))
	w.says("1 restart · stopped]")

	w, _ = crashing(57)
	w.forgetAll()
	w.says("1. warning", "CrashLoopBackOff]")

	w, pod = crashing(57)
	pod.send(TypeDeleted)
	w.says("stopped]")
}

func TestALongMessageFollowsItsReason(t *testing.T) {
	w := newWorld(t)
	message := strings.Repeat("no room, ", 12) + "at all"
	lives(7, second, second, "status.phase", "Failed", "status.reason", "OutOfcpu", "status.message", message)(w, w.create("user", "Widget.example.com", "a", nil))
	w.says("failed: OutOfcpu. The message was: " + message + ".")
}

func TestACrashLoopThatARollbackEnds(t *testing.T) {
	story := func(newSpec, deleted bool) func(*world, *thing) {
		return func(w *world, _ *thing) {
			set := w.create(kcm, "ReplicaSet.apps", "web", nil)
			pod := w.create(kcm, "Pod", "web-x", set)
			w.every(10*second, 50, func(i int) { pod.set("kubelet/status", "status.containerStatuses", container(i, "", "Error")) })
			if newSpec {
				set.set(kcm, "spec.replicas", 0)
			}
			pod.set("kubelet/status", "status.containerStatuses", container(49, "CrashLoopBackOff", "Error"))
			if deleted {
				pod.send(TypeDeleted)
			}
		}
	}
	const found = ` crash-loop/restarts status.containerStatuses[name=app].restartCount ["kubelet"]`
	checkRule(t, []ruleCase{
		{"a rollback", "note" + found + " rolledBack", story(true, true)},
		{"the Pod stays", "warning" + found, story(true, false)},
		{"someone deletes the Pod", "warning" + found, story(false, true)},
	})
}
