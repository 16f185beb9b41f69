package demo

import (
	"fmt"
	"net/http"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/server/gate"
)

// The actions that a user can perform on a Deployment.
const (
	actionScale   = "scale"
	actionRollout = "rollout"
	actionDelete  = "delete"
)

// scaleStep is the number of replicas that the scale action adds, and removes the next time.
const scaleStep = 2

// shopNamespace is where an action happens if the requested namespace has no suitable Deployment.
const shopNamespace = "shop"

var errBusy = &gate.Problem{
	ID: "DemoBusy", Code: http.StatusConflict, Reason: metav1.StatusReasonConflict,
	Text: "every Deployment is rolling out or waiting for a Pod to become ready",
	Next: "retry in a few seconds",
}

// Actions returns the names that Act accepts.
func (d *Demo) Actions() []string { return []string{actionScale, actionRollout, actionDelete} }

// Act performs an action on a Deployment at once, and returns the equivalent kubectl command. It prefers a
// Deployment in namespace, which can be empty. The error is a *gate.Problem: code 409 if no Deployment is
// stable, or gate.ErrNotServed for an unknown action.
func (d *Demo) Act(action, namespace string) (command string, err error) {
	var perform func(*app) string
	switch action {
	case actionScale:
		perform = d.town.toggleScale
	case actionRollout:
		perform = d.town.setImage
	case actionDelete:
		perform = d.town.deletePod
	default:
		return "", gate.ErrNotServed
	}
	d.atPresent(func() {
		target := d.town.stableApp(namespace)
		if target == nil {
			err = errBusy
			return
		}
		command = "kubectl -n " + target.namespace + " " + perform(target)
	})
	d.wakeRun()
	return command, err
}

// stableApp returns the first app in the namespace that is not rolling and whose Pods are all ready, or nil.
// An action that creates Pods makes its app unstable for seconds, which bounds the number of Pods.
func (w *workload) stableApp(namespace string) *app {
	isCandidate := func(a *app) bool { return a.interactive && a.namespace == namespace }
	if !slices.ContainsFunc(w.apps, isCandidate) {
		namespace = shopNamespace
	}
	for _, a := range w.apps {
		_, ready := w.tally(a.current)
		if isCandidate(a) && !a.rolling && ready == a.want {
			return a
		}
	}
	return nil
}

// toggleScale adds replicas, or removes the ones that it added. It returns kubectl's arguments.
func (w *workload) toggleScale(a *app) string {
	replicas := a.want + scaleStep
	if a.scaledUp {
		replicas = a.want - scaleStep
	}
	a.scaledUp = !a.scaledUp
	w.resize(a, replicas, kubectl)
	return fmt.Sprintf("scale deployment/%s --replicas=%d", a.name, replicas)
}

// setImage starts a rollout. It returns kubectl's arguments.
func (w *workload) setImage(a *app) string {
	w.rollout(a, kubectlSet)
	return fmt.Sprintf("set image deployment/%s %s=%s", a.name, a.name, a.imageOf(a.tag))
}

// deletePod deletes the oldest Pod, and lets the ReplicaSet replace it. It returns kubectl's arguments.
func (w *workload) deletePod(a *app) string {
	set := a.current
	pod := w.pods[set][0]
	w.forget(set, pod)
	w.stopPod(pod, func() { w.observe(a, set) })
	w.addPod(a, func() {})
	return "delete pod " + pod[len(a.namespace+"/"):]
}
