package demo

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
)

const (
	revisionAnnotation = "deployment.kubernetes.io/revision"
	historyAnnotation  = "deployment.kubernetes.io/revision-history"
)

// maxHistoryLength is the Deployment controller's limit for historyAnnotation, in bytes.
const maxHistoryLength = 2000

// The reasons of a Deployment's Progressing condition.
const (
	reasonCreated   = "NewReplicaSetCreated"
	reasonUpdated   = "ReplicaSetUpdated"
	reasonAvailable = "NewReplicaSetAvailable"
)

// rollout gives a a new image. manager is the field manager that sets it, or "" for the creator.
func (w *workload) rollout(a *app, manager string) {
	a.imageSetter = manager
	a.tag++
	w.replacePods(a, a.imageOf(a.tag))
}

// replacePods starts a rollout to a new ReplicaSet.
func (w *workload) replacePods(a *app, image string) {
	w.writeTemplate(a, image)
	w.newReplicaSet(a, image)
	w.syncApp(a)
}

// rollBack starts a rollout to an old ReplicaSet, which gets the next revision.
func (w *workload) rollBack(a *app, set *cluster.Object) {
	a.old = slices.DeleteFunc(a.old, func(key string) bool { return key == set.Key() })
	w.writeTemplate(a, set.Fields["image"])
	a.current = set.Key()
	a.revision++
	w.store.edit("replicasets", a.current, func(o *cluster.Object) {
		history := strings.TrimPrefix(o.Annotations[historyAnnotation]+","+o.Annotations[revisionAnnotation], ",")
		for len(history) > maxHistoryLength {
			_, history, _ = strings.Cut(history, ",")
		}
		o.Annotations[historyAnnotation] = history
		o.Annotations[revisionAnnotation] = strconv.Itoa(a.revision)
	})
	w.announceRevision(a, reasonUpdated)
	w.syncApp(a)
}

// writeTemplate changes the Deployment's Pod template, which makes the current ReplicaSet an old one.
func (w *workload) writeTemplate(a *app, image string) {
	a.rolling = true
	a.old = append(a.old, a.current)
	if a.interactive {
		others := slices.DeleteFunc(w.rolledOut, func(other *app) bool { return other == a })
		w.rolledOut = append(others, a)
	}
	w.store.edit("deployments", a.key(), func(o *cluster.Object) {
		o.Fields["image"], o.Fields["secretHash"] = image, a.secretHash
		o.Fields["imageSetter"] = a.imageSetter
		nextGeneration(o)
	})
}

// announceRevision copies the current ReplicaSet's revision to the Deployment.
func (w *workload) announceRevision(a *app, reason string) {
	w.store.edit("deployments", a.key(), func(o *cluster.Object) {
		o.Annotations[revisionAnnotation] = strconv.Itoa(a.revision)
		w.setProgress(o, reason)
	})
}

// setProgress sets the reason of a Deployment's Progressing condition.
func (w *workload) setProgress(deployment *cluster.Object, reason string) {
	if deployment.Fields["progress"] != reason {
		deployment.Fields["progress"], deployment.Fields["progressed"] = reason, w.stamp()
	}
}

// setAvailable sets the status of a Deployment's Available condition.
func (w *workload) setAvailable(deployment *cluster.Object, isAvailable bool) {
	if status := strconv.FormatBool(isAvailable); deployment.Fields["available"] != status {
		deployment.Fields["available"], deployment.Fields["availableSince"] = status, w.stamp()
	}
}

// finishRollout ends a rollout, and deletes the ReplicaSets beyond historyLimit.
func (w *workload) finishRollout(a *app) {
	a.rolling = false
	for len(a.old) > historyLimit {
		delete(w.pods, a.old[0])
		w.store.remove("replicasets", a.old[0])
		a.old = a.old[1:]
	}
}
