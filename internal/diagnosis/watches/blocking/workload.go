package blocking

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// The kinds of the facts about a Pod and its StatefulSet.
const (
	factRevision = "revision" // the Pod has revision Value, and the template has Wanted
	factImage    = "image"    // container Name has image Value, and the template has Wanted
	factOrdered  = "ordered"  // the update waits for the Pod
)

// OwnedKind returns the kind that a built-in workload owns. It returns false for other kinds, which can own any.
func OwnedKind(group, kind string) (conventions.Ref, bool) {
	switch group + "/" + kind {
	case "apps/Deployment":
		return conventions.Ref{Group: "apps", Kind: "ReplicaSet"}, true
	case "batch/CronJob":
		return conventions.Ref{Group: "batch", Kind: "Job"}, true
	case "apps/ReplicaSet", "apps/StatefulSet", "apps/DaemonSet", "batch/Job", "/ReplicationController":
		return conventions.Ref{Kind: "Pod"}, true
	}
	return conventions.Ref{}, false
}

// gatherUnowned adds the Pods that a workload selects, but that none of some owners has. They belong to another
// workload, or to a ReplicaSet that a file lacks.
func (m *family) gatherUnowned(owners []string) {
	selector, ok := conventions.PodSelector(m.parent.JSON())
	if !ok || len(selector) == 0 {
		return
	}
	m.List(Query{Kind: "Pod", Namespace: m.parent.Ref.Namespace, Labels: selector}, func(pod Object) {
		if slices.ContainsFunc(pod.OwnerUIDs(), func(uid string) bool { return slices.Contains(owners, uid) }) {
			return
		}
		ownSet := m.parent.Ref.Name + "-" + pod.text("metadata", "labels", "pod-template-hash")
		if slices.ContainsFunc(conventions.Owners(pod.JSON()), func(r conventions.Reference) bool { return r.Name == ownSet }) {
			m.add(pod, selected, roleIf(!m.parent.deleting(), part))
		} else if !m.brief {
			m.add(pod, stray, bystander)
		}
	})
}

// compareRevision notes that a blocked Pod is older than its StatefulSet's template. A rolling update waits for
// such a Pod, so a corrected template does not reach it.
func (s *State) compareRevision(pod, set Object) {
	if !s.isBlocked() || !set.is("apps", "StatefulSet") {
		return
	}
	have, wanted := pod.text("metadata", "labels", "controller-revision-hash"), set.text("status", "updateRevision")
	if have == "" || wanted == "" || have == wanted {
		return
	}
	s.add(Fact{Kind: factRevision, Value: have, Wanted: wanted, Signal: conventions.Doubt})
	for _, next := range rawjson.Elements(set.field("spec", "template", "spec", "containers")) {
		for _, current := range rawjson.Elements(pod.field("spec", "containers")) {
			f := Fact{Kind: factImage, Name: rawjson.Text(next, "name"), Value: rawjson.Text(current, "image"), Wanted: rawjson.Text(next, "image"), Signal: conventions.Doubt}
			if f.Name == rawjson.Text(current, "name") && f.Value != f.Wanted {
				s.add(f)
			}
		}
	}
	isPartitioned := strings.Trim(set.text("spec", "updateStrategy", "rollingUpdate", "partition"), "0") != ""
	rollsInOrder := set.text("spec", "podManagementPolicy") == "OrderedReady" && set.text("spec", "updateStrategy", "type") == "RollingUpdate"
	if rollsInOrder && !isPartitioned && !pod.deleting() {
		s.add(Fact{Kind: factOrdered, Signal: conventions.Doubt})
	}
}
