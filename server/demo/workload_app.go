package demo

import (
	"fmt"
	"strconv"

	"github.com/informerscope/informerscope/core/cluster"
)

// historyLimit is how many emptied replica sets a deployment keeps.
const historyLimit = 2

// app is a deployment and what it is made of.
type app struct {
	namespace, name string
	image           string
	tag             int // of the newest image; a rollback does not lower it
	want            int // replicas
	rolls           bool
	crashes         bool
	interactive     bool   // a user's actions can change it
	secret          string // that the Pods get their environment from, or ""
	secretHash      string // that a reloader has put in the Pod template, or ""

	rolling     bool
	scaledUp    bool   // the scale action has added replicas
	imageSetter string // the field manager of the image, or "" for the creator
	revision    int
	current     string   // key of the replica set that is wanted
	old         []string // keys of earlier ones, oldest first
}

func (a *app) key() string          { return a.namespace + "/" + a.name }
func (a *app) imageOf(t int) string { return fmt.Sprintf("%s:1.%d.0", a.image, t) }

// previous returns the key of the previous revision's ReplicaSet, or "". No other old ReplicaSet has replicas.
func (a *app) previous() string {
	if len(a.old) == 0 {
		return ""
	}
	return a.old[len(a.old)-1]
}

// deploy makes the deployment, its service and its first replica set, all at once.
func (w *workload) deploy(a *app) {
	labels := map[string]string{"app": a.name}
	w.store.create("services", cluster.Object{
		Kind: "Service", Namespace: a.namespace, Name: a.name, Labels: labels,
		Fields: map[string]string{"app": a.name, "ip": fmt.Sprintf("10.96.0.%d", 10+len(w.apps)), "port": "8080"},
	})
	w.store.create("deployments", cluster.Object{
		Kind: "Deployment", Namespace: a.namespace, Name: a.name, Labels: labels, Annotations: map[string]string{},
		Fields: map[string]string{"app": a.name, "image": a.imageOf(a.tag), "replicas": strconv.Itoa(a.want), "generation": "1", "secret": a.secret, "secretHash": a.secretHash},
	})
	// The crashing app stands for a Deployment that was rolled out, and began to crash later.
	a.rolling = !a.crashes
	w.newReplicaSet(a, a.imageOf(a.tag))
	w.syncApp(a)
}

// newReplicaSet creates the ReplicaSet of the Deployment's next revision.
func (w *workload) newReplicaSet(a *app, image string) {
	a.revision++
	hash := w.suffix(10)
	rs := w.store.create("replicasets", cluster.Object{
		Kind: "ReplicaSet", Namespace: a.namespace, Name: a.name + "-" + hash, Owner: a.name, OwnerKind: "Deployment",
		Labels:      map[string]string{"app": a.name, "pod-template-hash": hash},
		Annotations: map[string]string{revisionAnnotation: strconv.Itoa(a.revision)},
		Fields:      map[string]string{"app": a.name, "hash": hash, "image": image, "replicas": "0", "generation": "1", "secret": a.secret, "secretHash": a.secretHash},
	})
	a.current = rs.Key()
	w.announceRevision(a, reasonCreated)
}

// syncApp simulates the Deployment controller, with maxSurge 1 and maxUnavailable 0. It reads only the current
// state, so a Pod can be evicted at any point of a rollout.
func (w *workload) syncApp(a *app) {
	const maxSurge = 1
	previous := a.previous()
	for len(w.pods[previous]) > 0 {
		_, newReady := w.tally(a.current)
		if newReady+len(w.pods[previous]) <= a.want {
			break
		}
		w.scale(previous, -1)
		w.dropPod(a, previous, w.nextToRetire(previous))
	}

	target := min(a.want, a.want+maxSurge-len(w.pods[previous]))
	if change := target - len(w.pods[a.current]); change != 0 {
		w.scale(a.current, change)
	}
	for len(w.pods[a.current]) < target {
		w.addPod(a, a.current)
	}
	for pods := w.pods[a.current]; len(pods) > target; pods = w.pods[a.current] {
		w.dropPod(a, a.current, pods[len(pods)-1])
	}

	_, ready := w.tally(a.current)
	if a.rolling && ready == a.want {
		w.finishRollout(a)
	}
	w.observe(a, a.current)
}

// nextToRetire returns the Pod that an old ReplicaSet deletes next: a Pod that is not ready, or else the oldest.
func (w *workload) nextToRetire(set string) string {
	for _, key := range w.pods[set] {
		if !isReady(w.store.get("pods", key)) {
			return key
		}
	}
	return w.pods[set][0]
}

// addPod creates a Pod of a ReplicaSet.
func (w *workload) addPod(a *app, set string) {
	o := w.store.get("replicasets", set)
	plan := podPlan{
		namespace: a.namespace, name: o.Name + "-" + w.suffix(5), owner: o.Name, ownerKind: "ReplicaSet",
		labels: o.Labels, container: a.name, image: o.Fields["image"],
	}
	if a.crashes {
		plan.running = w.crash
	} else {
		plan.ready = func(string) {
			w.observe(a, set)
			w.syncApp(a)
		}
	}
	w.pods[set] = append(w.pods[set], w.startPod(plan))
	w.observe(a, set)
}

// dropPod deletes a Pod of a ReplicaSet, which stops counting the Pod at once.
func (w *workload) dropPod(a *app, set, pod string) {
	w.forget(set, pod)
	w.stopPod(pod, func() {})
	w.observe(a, set)
}

// replacePod deletes a Pod of a ReplicaSet, and creates another.
func (w *workload) replacePod(a *app, set, pod string) {
	w.dropPod(a, set, pod)
	w.addPod(a, set)
}

// scale changes what a replica set wants.
func (w *workload) scale(set string, by int) {
	w.store.edit("replicasets", set, func(o *cluster.Object) {
		o.Fields["replicas"] = strconv.Itoa(count(o.Fields["replicas"]) + by)
		nextGeneration(o)
	})
}

// observe writes the status of a replica set, and of its deployment, as its pods are now.
func (w *workload) observe(a *app, set string) {
	total, ready := w.tally(set)
	w.store.edit("replicasets", set, func(o *cluster.Object) { setStatus(o, total, ready) })
	updated, _ := w.tally(a.current)
	for _, old := range append([]string{a.current}, a.old...) {
		if old != set {
			t, r := w.tally(old)
			total, ready = total+t, ready+r
		}
	}
	w.store.edit("deployments", a.key(), func(o *cluster.Object) {
		// As for the Deployment controller, a rollout progresses when a new Pod is created or becomes ready.
		hasProgressed := updated > count(o.Fields["updated"]) || ready > count(o.Fields["ready"])
		setStatus(o, total, ready)
		o.Fields["updated"] = strconv.Itoa(updated)
		w.setAvailable(o, ready >= count(o.Fields["replicas"]))
		if a.rolling {
			w.setProgress(o, reasonUpdated)
		} else {
			w.setProgress(o, reasonAvailable)
		}
		if a.rolling && hasProgressed {
			o.Fields["progressed"] = w.stamp()
		}
	})
}

// tally counts the living pods of a replica set and those that are ready.
func (w *workload) tally(set string) (total, ready int) {
	for _, key := range w.pods[set] {
		if o, err := w.store.c.Get("pods", key); err == nil {
			total++
			if o.Fields["ready"] != "" {
				ready++
			}
		}
	}
	return total, ready
}

func nextGeneration(o *cluster.Object) {
	o.Fields["generation"] = strconv.Itoa(count(o.Fields["generation"]) + 1)
}

func setStatus(o *cluster.Object, total, ready int) {
	o.Fields["total"], o.Fields["ready"] = strconv.Itoa(total), strconv.Itoa(ready)
	o.Fields["observed"] = o.Fields["generation"]
}
