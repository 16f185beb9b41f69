package demo

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/cluster"
)

const (
	logAgentName         = "log-agent"
	logAgentKey          = shopNamespace + "/" + logAgentName
	generationAnnotation = "deprecated.daemonset.template.generation"
	generationLabel      = "pod-template-generation"
)

// daemonSet is the state of the DaemonSet log-agent.
type daemonSet struct {
	generation int    // of the Pod template
	hash       string // of the Pod template
}

func (s *daemonSet) image() string {
	return fmt.Sprintf("registry.example/shop/log-agent:1.%d.0", s.generation)
}

func (s *daemonSet) isOutdated(pod *cluster.Object) bool { return pod.Labels[revisionLabel] != s.hash }

func (w *workload) createDaemonSet() {
	w.logAgent = daemonSet{generation: 1, hash: w.suffix(10)}
	w.store.create("daemonsets", cluster.Object{
		Kind: "DaemonSet", Namespace: shopNamespace, Name: logAgentName,
		Labels:      map[string]string{"app": logAgentName},
		Annotations: map[string]string{generationAnnotation: "1"},
		Fields:      map[string]string{"image": w.logAgent.image(), "generation": "1"},
	})
	w.syncDaemonSet()
}

// rolloutDaemonSet gives the DaemonSet a new image.
func (w *workload) rolloutDaemonSet() (command string, err error) {
	// The rollout would start a Pod on the cordoned node.
	if w.cordoned != "" || !w.daemonSetIsStable() {
		return "", errBusy
	}
	s := &w.logAgent
	s.generation++
	s.hash = w.suffix(10)
	w.store.edit("daemonsets", logAgentKey, func(o *cluster.Object) {
		o.Fields["image"], o.Fields["imageSetter"] = s.image(), kubectlSet
		o.Annotations[generationAnnotation] = strconv.Itoa(s.generation)
		nextGeneration(o)
	})
	w.syncDaemonSet()
	return fmt.Sprintf("kubectl -n %s set image daemonset/%s %[2]s=%s", shopNamespace, logAgentName, s.image()), nil
}

func (w *workload) daemonSetIsStable() bool {
	status := w.store.get("daemonsets", logAgentKey).Fields
	return count(status["ready"]) == len(nodeNames) && count(status["updated"]) == len(nodeNames)
}

// syncDaemonSet simulates the DaemonSet controller, with maxUnavailable 1 and maxSurge 0.
func (w *workload) syncDaemonSet() {
	pods := w.podsOwnedBy(logAgentName)
	allReady := true
	for _, node := range nodeNames {
		i := slices.IndexFunc(pods, func(pod *cluster.Object) bool { return pod.Fields["requiredNode"] == node })
		if i < 0 {
			w.addLogAgentPod(node)
		}
		allReady = allReady && i >= 0 && isReady(pods[i])
	}
	outdated := slices.IndexFunc(pods, w.logAgent.isOutdated)
	if allReady && outdated >= 0 {
		w.stopPod(pods[outdated].Key(), w.syncDaemonSet)
	}
	w.observeDaemonSet()
}

func (w *workload) addLogAgentPod(node string) {
	s := &w.logAgent
	w.startPod(podPlan{
		namespace: shopNamespace, name: logAgentName + "-" + w.suffix(5), owner: logAgentName, ownerKind: "DaemonSet", node: node,
		labels:    map[string]string{"app": logAgentName, revisionLabel: s.hash, generationLabel: strconv.Itoa(s.generation)},
		container: logAgentName, image: s.image(),
		ready: func(string) { w.syncDaemonSet() },
	})
}

func (w *workload) observeDaemonSet() {
	pods := w.podsOwnedBy(logAgentName)
	ready, updated := 0, 0
	for _, pod := range pods {
		if isReady(pod) {
			ready++
		}
		if !w.logAgent.isOutdated(pod) {
			updated++
		}
	}
	w.store.edit("daemonsets", logAgentKey, func(o *cluster.Object) {
		setStatus(o, len(pods), ready)
		o.Fields["updated"] = strconv.Itoa(updated)
	})
}
