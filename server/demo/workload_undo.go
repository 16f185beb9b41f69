package demo

import (
	"fmt"
	"slices"

	"github.com/informerscope/informerscope/core/cluster"
)

// undoAfter is how long a Deployment keeps a bad image if the user does not undo the rollout.
const undoAfter = 3 * minute

// appToBreak returns the app that can get a bad image, or nil.
func (w *workload) appToBreak(namespace string) *app {
	a := w.stableApp(namespace)
	if a == nil || w.broken != nil {
		return nil
	}
	// The rollback of a bad image finishes at once. Waiting for its Pod to terminate bounds the number of Pods.
	terminating := w.store.list("pods", func(pod *cluster.Object) bool {
		return isTerminating(pod) && isMissing(pod.Fields["image"])
	})
	if len(terminating) > 0 {
		return nil
	}
	return a
}

// setBadImage starts a rollout to an image that does not exist. It returns kubectl's arguments.
func (w *workload) setBadImage(a *app) string {
	a.imageSetter = kubectlSet
	a.tag++
	image := a.imageOf(a.tag) + missingSuffix
	w.replacePods(a, image)
	w.broken = a
	w.undoTimer = w.after(undoAfter, func() { w.undo(a, "") })
	return fmt.Sprintf("set image deployment/%s %s=%s", a.name, a.name, image)
}

// appToUndo returns the broken app, or else the app that was rolled out last. It skips apps that have no working
// revision to return to, and returns nil if that last rollout has not finished.
func (w *workload) appToUndo() *app {
	if w.broken != nil {
		return w.broken
	}
	for _, a := range slices.Backward(w.rolledOut) {
		if a.rolling {
			return nil
		}
		if w.lastWorkingSet(a) != nil {
			return a
		}
	}
	return nil
}

// lastWorkingSet returns the newest old ReplicaSet whose image exists, or nil.
func (w *workload) lastWorkingSet(a *app) *cluster.Object {
	for _, key := range slices.Backward(a.old) {
		set := w.store.get("replicasets", key)
		if !isMissing(set.Fields["image"]) {
			return set
		}
	}
	return nil
}

// undo rolls an app back to its last working revision. manager is as for rollout. It returns kubectl's arguments.
func (w *workload) undo(a *app, manager string) string {
	if a == w.broken {
		w.broken = nil
		w.cancel(w.undoTimer)
	}
	set := w.lastWorkingSet(a)
	arguments := "rollout undo deployment/" + a.name
	if set.Key() != a.previous() { // without the flag, kubectl would return to the bad image
		arguments += " --to-revision=" + set.Annotations[revisionAnnotation]
	}
	a.imageSetter = manager
	w.rollBack(a, set)
	return arguments
}
