package demo

import (
	"slices"

	"github.com/informerscope/informerscope/core/cluster"
)

// uncordonAfter is how long a drained node stays unschedulable.
const uncordonAfter = 30 * second

// schedulableNode returns a random node that is not cordoned.
func (w *workload) schedulableNode() string {
	nodes := slices.DeleteFunc(slices.Clone(nodeNames), func(node string) bool { return node == w.cordoned })
	return nodes[w.rng.IntN(len(nodes))]
}

// drain cordons a node, and evicts its Pods other than the DaemonSet's.
func (w *workload) drain(namespace string) (command string, err error) {
	// A rollout of the DaemonSet would start a Pod on the cordoned node.
	if w.cordoned != "" || !w.daemonSetIsStable() {
		return "", errBusy
	}
	node := w.nodeToDrain(namespace)
	w.cordoned = node
	w.store.edit("nodes", node, func(o *cluster.Object) { o.Fields["cordoned"] = w.stamp() })
	for _, pod := range w.evictablePods(node) {
		w.evict(pod)
	}
	w.after(uncordonAfter, func() {
		w.cordoned = ""
		w.store.edit("nodes", node, func(o *cluster.Object) { delete(o.Fields, "cordoned") })
	})
	return "kubectl drain " + node + " --ignore-daemonsets", nil
}

// nodeToDrain returns the node with the most evictable Pods in the namespace, or else in shop, so that the user
// sees the evictions.
func (w *workload) nodeToDrain(namespace string) string {
	best, most := nodeNames[0], 0
	for _, node := range nodeNames {
		pods := slices.DeleteFunc(w.evictablePods(node), func(pod *cluster.Object) bool { return pod.Namespace != namespace })
		if len(pods) > most {
			best, most = node, len(pods)
		}
	}
	if most == 0 && namespace != shopNamespace {
		return w.nodeToDrain(shopNamespace)
	}
	return best
}

func (w *workload) evictablePods(node string) []*cluster.Object {
	return w.store.list("pods", func(pod *cluster.Object) bool {
		return pod.Node == node && pod.OwnerKind != "DaemonSet" && !isTerminating(pod)
	})
}

// evict simulates the Eviction API, and lets the Pod's owner replace the Pod.
func (w *workload) evict(pod *cluster.Object) {
	w.store.edit("pods", pod.Key(), func(o *cluster.Object) { o.Fields["evicted"] = w.stamp() })
	switch pod.OwnerKind {
	case "ReplicaSet":
		i := slices.IndexFunc(w.apps, func(a *app) bool { return a.name == pod.Labels["app"] })
		w.replacePod(w.apps[i], pod.Namespace+"/"+pod.Owner, pod.Key())
	case "StatefulSet":
		w.stopPod(pod.Key(), w.syncStatefulSet)
		w.observeStatefulSet()
	case "Job":
		w.stopPod(pod.Key(), func() { w.syncJob(pod.Owner) })
		w.syncJob(pod.Owner)
	}
}
