package demo

import (
	"fmt"
	"strconv"

	"github.com/informerscope/informerscope/core/cluster"
)

const (
	databaseName     = "db"
	databaseKey      = shopNamespace + "/" + databaseName
	databaseReplicas = 3
	revisionLabel    = "controller-revision-hash"
)

// statefulSet is the state of the StatefulSet db.
type statefulSet struct {
	want            int // replicas
	tag             int // of the image
	currentRevision string
	updateRevision  string
	podsCreated     int // makes each Pod's UID unique
}

func (s *statefulSet) image() string { return fmt.Sprintf("registry.example/shop/db:1.%d.0", s.tag) }

func databasePodName(ordinal int) string { return databaseName + "-" + strconv.Itoa(ordinal) }

func (w *workload) createStatefulSet() {
	revision := databaseName + "-" + w.suffix(10)
	w.database = statefulSet{want: databaseReplicas, tag: 6, currentRevision: revision, updateRevision: revision}
	labels := map[string]string{"app": databaseName}
	w.store.create("services", cluster.Object{
		Kind: "Service", Namespace: shopNamespace, Name: databaseName, Labels: labels,
		Fields: map[string]string{"app": databaseName, "ip": "None", "port": "5432"},
	})
	w.store.create("statefulsets", cluster.Object{
		Kind: "StatefulSet", Namespace: shopNamespace, Name: databaseName, Labels: labels,
		Fields: map[string]string{"image": w.database.image(), "replicas": strconv.Itoa(databaseReplicas), "generation": "1"},
	})
	w.syncStatefulSet()
}

// rolloutStatefulSet gives the StatefulSet a new image.
func (w *workload) rolloutStatefulSet() (command string, err error) {
	if !w.statefulSetIsStable() {
		return "", errBusy
	}
	s := &w.database
	s.tag++
	s.updateRevision = databaseName + "-" + w.suffix(10)
	w.store.edit("statefulsets", databaseKey, func(o *cluster.Object) {
		o.Fields["image"], o.Fields["imageSetter"] = s.image(), kubectlSet
		nextGeneration(o)
	})
	w.syncStatefulSet()
	return fmt.Sprintf("kubectl -n %s set image statefulset/%s %[2]s=%s", shopNamespace, databaseName, s.image()), nil
}

// scaleStatefulSet adds replicas, or removes the ones that it added.
func (w *workload) scaleStatefulSet() (command string, err error) {
	if !w.statefulSetIsStable() {
		return "", errBusy
	}
	s := &w.database
	if s.want == databaseReplicas {
		s.want += scaleStep
	} else {
		s.want = databaseReplicas
	}
	w.store.edit("statefulsets", databaseKey, func(o *cluster.Object) {
		o.Fields["replicas"], o.Fields["scaler"] = strconv.Itoa(s.want), kubectl
		nextGeneration(o)
	})
	w.syncStatefulSet()
	return fmt.Sprintf("kubectl -n %s scale statefulset/%s --replicas=%d", shopNamespace, databaseName, s.want), nil
}

func (w *workload) statefulSetIsStable() bool {
	status, want := w.store.get("statefulsets", databaseKey).Fields, w.database.want
	return count(status["total"]) == want && count(status["ready"]) == want && count(status["updated"]) == want
}

// syncStatefulSet simulates the StatefulSet controller.
func (w *workload) syncStatefulSet() {
	w.stepStatefulSet()
	w.observeStatefulSet()
}

// stepStatefulSet creates or deletes at most one Pod, as the policy OrderedReady does.
func (w *workload) stepStatefulSet() {
	s := &w.database
	for ordinal := range s.want {
		pod := w.store.get("pods", shopNamespace+"/"+databasePodName(ordinal))
		if pod == nil {
			w.addDatabasePod(ordinal)
			return
		}
		if !isReady(pod) {
			return
		}
	}
	for ordinal := databaseReplicas + scaleStep - 1; ordinal >= 0; ordinal-- {
		pod := w.store.get("pods", shopNamespace+"/"+databasePodName(ordinal))
		if pod == nil {
			continue
		}
		if isTerminating(pod) {
			return
		}
		if ordinal >= s.want || pod.Labels[revisionLabel] != s.updateRevision {
			w.stopPod(pod.Key(), w.syncStatefulSet)
			return
		}
	}
	s.currentRevision = s.updateRevision
}

func (w *workload) addDatabasePod(ordinal int) {
	s, name := &w.database, databasePodName(ordinal)
	s.podsCreated++
	w.startPod(podPlan{
		namespace: shopNamespace, name: name, owner: databaseName, ownerKind: "StatefulSet",
		uid: uid("Pod", shopNamespace, name+"/"+strconv.Itoa(s.podsCreated)),
		labels: map[string]string{
			"app": databaseName, revisionLabel: s.updateRevision,
			"statefulset.kubernetes.io/pod-name": name, "apps.kubernetes.io/pod-index": strconv.Itoa(ordinal),
		},
		container: databaseName, image: s.image(),
		ready: func(string) { w.syncStatefulSet() },
	})
}

// observeStatefulSet writes the status. As in Kubernetes, a terminating Pod counts as a replica, but of no revision.
func (w *workload) observeStatefulSet() {
	s, pods := &w.database, w.podsOwnedBy(databaseName)
	ready, byRevision := 0, map[string]int{}
	for _, pod := range pods {
		if isReady(pod) {
			ready++
		}
		if !isTerminating(pod) {
			byRevision[pod.Labels[revisionLabel]]++
		}
	}
	w.store.edit("statefulsets", databaseKey, func(o *cluster.Object) {
		setStatus(o, len(pods), ready)
		o.Fields["currentRevision"], o.Fields["current"] = s.currentRevision, strconv.Itoa(byRevision[s.currentRevision])
		o.Fields["updateRevision"], o.Fields["updated"] = s.updateRevision, strconv.Itoa(byRevision[s.updateRevision])
	})
}
