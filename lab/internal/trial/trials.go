package trial

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

const (
	stageCreate = iota + 1
	stageOwn
	stageStatus
	stageFailures
	stageStale
	stageCleanUp
)

const (
	idleTime          = 10 * time.Minute
	maxIdleReconciles = 20
)

// trial is one test of the controller. Its name is also the id of its default hint.
type trial struct {
	stage int
	name  string
	fault fault
	steps func(*world)
}

var trials = []trial{
	{stageCreate, "create", noFault, func(w *world) { w.given(2) }},
	{stageCreate, "again", noFault, func(w *world) {
		w.given(2)
		w.describe()
		w.settle()
		w.stop()
		w.settle()
		w.scale(3)
		w.settle()
		w.checkPodChanges(3, 0)
	}},
	{stageCreate, "neighbours", noFault, func(w *world) {
		w.given(2)
		w.create(db, 1)
		w.settle()
		w.create(otherWeb, 3)
		w.settle()
		w.checkPodChanges(6, 0)
	}},
	{stageCreate, "widget-deleted", noFault, createAndDelete},

	{stageOwn, "owner", noFault, createAndDelete},
	{stageOwn, "pod-deleted", noFault, func(w *world) {
		w.given(3)
		for _, pod := range w.pods(web) {
			w.deletePod(pod)
			w.step("idle", time.Second)
			w.wait(time.Second)
			if len(w.pods(web)) < 3 {
				w.checkReturned(time.Second / 2) // a sleeping worker is the likelier cause
				w.checkErrors()
			}
			w.check()
		}
	}},
	{stageOwn, "scale-down", noFault, func(w *world) {
		w.given(12) // web-10 sorts before web-2
		// The cache lists Pods in random order, so one choice by position could be lucky.
		for _, replicas := range []int32{9, 6, 3, 0} {
			w.scale(replicas)
			w.settle()
			w.checkPodChanges(12, 12-int(replicas))
		}
	}},
	{stageOwn, "regrow", noFault, func(w *world) {
		w.given(3)
		for _, replicas := range []int32{1, 3} {
			w.scale(replicas)
			w.settle()
		}
		w.checkPodChanges(5, 2)
	}},
	{stageOwn, "same-name", noFault, recreate},

	{stageStatus, "status", noFault, func(w *world) {
		w.given(2)
		w.describe()
		w.settle()
	}},
	{stageStatus, "running", noFault, func(w *world) {
		w.given(3)
		pods := w.pods(web)
		for _, pod := range pods {
			w.setPhase(pod, corev1.PodRunning)
			w.settle()
		}
		w.deletePod(pods[0])
		w.settle()
		w.setPhase(pods[1], corev1.PodFailed)
		w.settle()
		w.scale(0)
		w.settle()
	}},
	{stageStatus, "idle", noFault, func(w *world) {
		w.given(2)
		w.checkIdle()
		version := w.current().ResourceVersion
		w.stop()
		w.settle()
		w.require(w.current().ResourceVersion == version, w.name, "rewritten")
	}},

	{stageFailures, "failed-write", refuse, scaleUpAndDown},
	{stageFailures, "lost-response", loseResponse, scaleUpAndDown},

	{stageStale, "stale-create", noFault, func(w *world) {
		w.hold("Pod")
		w.create(web, 2)
		w.describe()
		w.settleAfterHold(2, 0)
	}},
	{stageStale, "stale-delete", noFault, func(w *world) {
		w.given(8)
		w.hold("Pod")
		w.scale(4)
		for range 12 { // the cache lists Pods in random order, so one reconcile could be lucky
			w.describe()
		}
		w.settleAfterHold(8, 4)
	}},
	{stageStale, "stale-retry", loseResponse, func(w *world) {
		w.hold("Pod")
		w.create(web, 3)
		w.settleAfterHold(3, 0)
		w.hold("Pod")
		w.scale(1)
		w.settleAfterHold(3, 2)
	}},
	{stageStale, "stale-widget", noFault, func(w *world) {
		w.given(2)
		w.hold("Widget")
		for _, pod := range w.pods(web) {
			w.setPhase(pod, corev1.PodRunning)
			w.wait(time.Second)
		}
		w.settle()
	}},
	{stageStale, "stale-status", noFault, func(w *world) {
		w.given(1)
		w.hold("Widget")
		pod := w.pods(web)[0]
		w.setPhase(pod, corev1.PodRunning)
		w.wait(time.Second)
		w.deletePod(pod)
		w.settle()
	}},

	{stageCleanUp, "bucket", noFault, func(w *world) {
		w.create(db, 0)
		w.create(otherWeb, 1)
		createAndDelete(w)
	}},
	{stageCleanUp, "recreated", noFault, recreate},
	{stageCleanUp, "deleted-while-stopped", noFault, func(w *world) {
		w.given(1)
		w.stop()
		w.deleteWidget()
		w.settle()
	}},
	{stageCleanUp, "failed-bucket", refuse, createAndDelete},
	{stageCleanUp, "crash", crash, createAndDelete},
	{stageCleanUp, "crash-then-delete", crash, func(w *world) {
		w.create(web, 1)
		w.wait(settleTime)
		w.deleteWidget()
		w.settle()
	}},
	{stageCleanUp, "other-finalizer", noFault, func(w *world) {
		// The controller's first reconcile sees web without the other finalizer.
		w.server.Hold("Widget", time.Second)
		w.create(web, 1)
		w.hold("Widget")
		w.addOtherFinalizer()
		w.wait(faultDuration - time.Second)
		w.require(slices.Contains(w.current().Finalizers, otherFinalizer), w.name, "finalizer-lost", otherFinalizer)
		w.settle()
		w.deleteWidget()
		w.settle()
		w.require(w.widget(web) != nil, w.name, "finalizer-lost", otherFinalizer)
	}},
	{stageCleanUp, "concurrent-write", delay, func(w *world) {
		w.create(web, 1)
		w.wait(faultDuration / 2)
		w.addOtherFinalizer()
		w.settle()
		w.require(slices.Contains(w.current().Finalizers, otherFinalizer), w.name, "finalizer-lost", otherFinalizer)
	}},
}

func createAndDelete(w *world) {
	w.given(1)
	w.deleteWidget()
	w.settle()
}

func recreate(w *world) {
	createAndDelete(w)
	w.given(1)
}

func scaleUpAndDown(w *world) {
	w.given(2)
	w.setPhase(w.pods(web)[0], corev1.PodRunning)
	w.settle()
	w.scale(1)
	w.settle()
}
