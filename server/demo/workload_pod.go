package demo

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
)

// podPlan is a pod to be made, and what is to be told of it.
type podPlan struct {
	namespace, name  string
	owner, ownerKind string
	labels           map[string]string
	container, image string
	uid              string           // set if the name is used more than once
	node             string           // the only node that can run the Pod, or ""
	running          func(key string) // the container runs
	ready            func(key string) // and it passes its probe; nil if it has none
}

// The reasons why a container waits for its image.
const (
	reasonPullFailed  = "ErrImagePull"
	reasonPullBackOff = "ImagePullBackOff"
)

// missingSuffix ends the tag of an image that cannot be pulled.
const missingSuffix = "-missing"

func isMissing(image string) bool { return strings.HasSuffix(image, missingSuffix) }

func isReady(pod *cluster.Object) bool { return pod.Fields["ready"] != "" }

func isTerminating(pod *cluster.Object) bool { return pod.Fields["deleting"] != "" }

// podsOwnedBy returns the Pods of an owner, with those that are terminating. Owners' names are unique in the demo.
func (w *workload) podsOwnedBy(owner string) []*cluster.Object {
	return w.store.list("pods", func(pod *cluster.Object) bool { return pod.Owner == owner })
}

// startPod plays scheduler and kubelet: Pending, then a node, then a container that runs, then ready.
func (w *workload) startPod(p podPlan) string {
	key := w.store.create("pods", cluster.Object{
		Kind: "Pod", Namespace: p.namespace, Name: p.name, UID: p.uid, Labels: p.labels, Owner: p.owner, OwnerKind: p.ownerKind, Phase: "Pending",
		Fields: map[string]string{"container": p.container, "image": p.image, "restarts": "0", "requiredNode": p.node},
	}).Key()
	w.unlessDeleted(key, w.between(80*time.Millisecond, 400*time.Millisecond), func() {
		w.store.edit("pods", key, func(o *cluster.Object) {
			o.Node = cmp.Or(p.node, w.schedulableNode())
			o.Fields["waiting"], o.Fields["scheduled"] = "ContainerCreating", w.stamp()
		})
	})
	pullTime := w.between(700*time.Millisecond, 1500*time.Millisecond)
	if isMissing(p.image) {
		w.setWaitingAfter(key, pullTime, reasonPullFailed)
		w.setWaitingAfter(key, pullTime+1200*time.Millisecond, reasonPullBackOff)
		return key
	}
	w.unlessDeleted(key, pullTime, func() {
		w.store.edit("pods", key, func(o *cluster.Object) {
			w.nextIP++
			o.Fields["ip"] = fmt.Sprintf("10.244.%d.%d", w.nextIP/250%250, w.nextIP%250+2)
			w.setRunning(o)
		})
		if p.running != nil {
			p.running(key)
		}
	})
	if p.ready != nil {
		w.unlessDeleted(key, w.between(2*second, 4*second), func() {
			w.store.edit("pods", key, func(o *cluster.Object) { o.Fields["ready"] = w.stamp() })
			p.ready(key)
		})
	}
	return key
}

// unlessDeleted calls do after a delay, unless the Pod has been deleted by then. It compares UIDs, because a
// StatefulSet uses a name again.
func (w *workload) unlessDeleted(key string, delay time.Duration, do func()) {
	id := w.store.get("pods", key).UID
	w.after(delay, func() {
		pod := w.store.get("pods", key)
		if pod != nil && pod.UID == id && !isTerminating(pod) {
			do()
		}
	})
}

// setWaitingAfter sets the reason why the Pod's container is waiting, after a delay.
func (w *workload) setWaitingAfter(key string, delay time.Duration, reason string) {
	w.unlessDeleted(key, delay, func() {
		w.store.edit("pods", key, func(o *cluster.Object) { o.Fields["waiting"] = reason })
	})
}

// setRunning makes the container of o a running one.
func (w *workload) setRunning(o *cluster.Object) {
	o.Phase = "Running"
	o.Fields["started"] = w.stamp()
	delete(o.Fields, "waiting")
	delete(o.Fields, "finished")
}

// stopPod plays a graceful deletion: the pod is marked, its container stops, it is gone.
func (w *workload) stopPod(key string, gone func()) {
	w.store.edit("pods", key, func(o *cluster.Object) {
		o.Fields["deleting"] = w.stamp()
		if isReady(o) {
			o.Fields["unready"] = w.stamp()
		}
		delete(o.Fields, "ready")
	})
	w.after(w.between(1*second, 2*second), func() {
		w.store.remove("pods", key)
		gone()
	})
}

// crash is the life of a pod that cannot run: it starts, fails, waits twice as long, starts again.
func (w *workload) crash(key string) {
	w.after(w.between(2*second, 4*second), func() {
		restarts := 0
		there := w.store.edit("pods", key, func(o *cluster.Object) {
			restarts = count(o.Fields["restarts"])
			o.Fields["finished"], o.Fields["exit"] = w.stamp(), "1"
			delete(o.Fields, "ready")
		})
		if !there {
			return
		}
		w.after(second, func() {
			w.store.edit("pods", key, func(o *cluster.Object) { o.Fields["waiting"] = "CrashLoopBackOff" })
		})
		// The kubelet's back-off, with its cap of five minutes cut to forty seconds: people are watching.
		backoff := 10 * second << min(restarts, 2)
		w.after(backoff, func() {
			there := w.store.edit("pods", key, func(o *cluster.Object) {
				w.setRunning(o)
				o.Fields["restarts"] = strconv.Itoa(restarts + 1)
			})
			if there {
				w.crash(key)
			}
		})
	})
}

// forget takes key out of the living pods of a replica set.
func (w *workload) forget(replicaSet, key string) {
	keys := w.pods[replicaSet]
	if i := slices.Index(keys, key); i >= 0 {
		w.pods[replicaSet] = slices.Delete(keys, i, i+1)
	}
}

func count(s string) int { n, _ := strconv.Atoi(s); return n }
