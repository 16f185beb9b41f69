package demo

import (
	"fmt"
	"net/http"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/server/gate"
)

// The actions that a user can perform.
const (
	actionScale              = "scale"
	actionRollout            = "rollout"
	actionDelete             = "delete"
	actionBadImage           = "bad-image"
	actionUndo               = "undo"
	actionDrain              = "drain"
	actionJob                = "job"
	actionRolloutStatefulSet = "rollout-statefulset"
	actionScaleStatefulSet   = "scale-statefulset"
	actionRolloutDaemonSet   = "rollout-daemonset"
)

// pauseAfterAction is how long no automatic rollout starts after a user's action.
const pauseAfterAction = minute

// scaleStep is the number of replicas that the scale action adds, and removes the next time.
const scaleStep = 2

// shopNamespace is where an action happens if the requested namespace has no suitable Deployment.
const shopNamespace = "shop"

var errBusy = &gate.Problem{
	ID: "DemoBusy", Code: http.StatusConflict, Reason: metav1.StatusReasonConflict,
	Text: "an earlier change to the simulated cluster has not finished",
	Next: "retry when the Pods are ready and no node is cordoned; if an image cannot be pulled, undo its rollout",
}

// Actions returns the names that Act accepts.
func (d *Demo) Actions() []string {
	return []string{
		actionScale, actionRollout, actionDelete, actionBadImage, actionUndo, actionDrain, actionJob,
		actionRolloutStatefulSet, actionScaleStatefulSet, actionRolloutDaemonSet,
	}
}

// Act performs an action at once, and returns the equivalent kubectl command. If the action has a choice of
// Deployments or nodes, it prefers those of namespace, which can be empty. The error is a *gate.Problem: code 409
// if an earlier change has to finish first, or gate.ErrNotServed for an unknown action.
func (d *Demo) Act(action, namespace string) (command string, err error) {
	d.atPresent(func() {
		command, err = d.town.act(action, namespace)
		if err == nil {
			d.town.pausedUntil = d.town.now + pauseAfterAction
		}
	})
	d.wakeRun()
	return command, err
}

func (w *workload) act(action, namespace string) (command string, err error) {
	switch action {
	case actionScale:
		return actOn(w.stableApp(namespace), w.toggleScale)
	case actionRollout:
		return actOn(w.stableApp(namespace), w.setImage)
	case actionDelete:
		return actOn(w.stableApp(namespace), w.deletePod)
	case actionBadImage:
		return actOn(w.appToBreak(namespace), w.setBadImage)
	case actionUndo:
		return actOn(w.appToUndo(), func(a *app) string { return w.undo(a, kubectl) })
	case actionDrain:
		return w.drain(namespace)
	case actionJob:
		return w.createManualJob()
	case actionRolloutStatefulSet:
		return w.rolloutStatefulSet()
	case actionScaleStatefulSet:
		return w.scaleStatefulSet()
	case actionRolloutDaemonSet:
		return w.rolloutDaemonSet()
	}
	return "", gate.ErrNotServed
}

// actOn performs an action on a Deployment. It returns errBusy if a is nil.
func actOn(a *app, perform func(*app) string) (command string, err error) {
	if a == nil {
		return "", errBusy
	}
	return "kubectl -n " + a.namespace + " " + perform(a), nil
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
	pod := w.pods[a.current][0]
	w.replacePod(a, a.current, pod)
	return "delete pod " + pod[len(a.namespace+"/"):]
}
