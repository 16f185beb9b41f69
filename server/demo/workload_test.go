package demo

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/core/cluster"
)

// rendered returns an object as a client decodes it.
func rendered[T any](t *testing.T, d *Demo, resource, key string) *T {
	t.Helper()
	o := d.store.get(resource, key)
	if o == nil {
		t.Fatalf("%s %s does not exist", resource, key)
	}
	object := new(T)
	decode(t, d.render(o), object)
	return object
}

// history calls do, and returns what describe says of each event of a resource. It drops "" and repetitions.
func history[T any](t *testing.T, d *Demo, resource string, do func(), describe func(*T) string) (lines []string) {
	t.Helper()
	_, rv, _ := d.store.c.List(resource, "")
	cursor, _ := d.store.c.Open(resource, rv, false)
	do()
	for event, state := d.store.c.Next(&cursor); state == cluster.Got; event, state = d.store.c.Next(&cursor) {
		object := new(T)
		decode(t, d.render(event.Obj), object)
		if line := describe(object); line != "" {
			lines = append(lines, line)
		}
	}
	return slices.Compact(lines)
}

// actAndWait returns a function that performs an action, checks its command, and lets time pass.
func actAndWait(t *testing.T, d *Demo, action, namespace, command string, wait time.Duration) func() {
	return func() {
		t.Helper()
		if got := act(t, d, action, namespace); got != command {
			t.Errorf("got %q, want %q", got, command)
		}
		d.Skip(wait)
	}
}

func checkLines(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func checkBusy(t *testing.T, d *Demo, action string) {
	t.Helper()
	if command, err := d.Act(action, ""); !errors.Is(err, errBusy) {
		t.Errorf("%s: got %q and %v, want %v", action, command, err, errBusy)
	}
}

const (
	corednsKey     = "kube-system/coredns"
	corednsRollout = "kubectl -n kube-system set image deployment/coredns coredns=registry.k8s.io/coredns/coredns:1.13.0"
	corednsUndo    = "kubectl -n kube-system rollout undo deployment/coredns"
)

// progress returns a Deployment's revision, and the reason of its Progressing condition.
func progress(d *appsv1.Deployment) string {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing {
			return d.Annotations[revisionAnnotation] + " " + c.Reason
		}
	}
	return "no condition"
}

func TestOnlyARolloutChangesTheProgressingCondition(t *testing.T) {
	d := quietDemo()
	rollout := actAndWait(t, d, actionRollout, "kube-system", corednsRollout, 10*time.Second)
	checkLines(t, history(t, d, "deployments", rollout, progress),
		"1 NewReplicaSetAvailable", "2 NewReplicaSetCreated", "2 ReplicaSetUpdated", "2 NewReplicaSetAvailable")
	scale := actAndWait(t, d, actionScale, "kube-system", "kubectl -n kube-system scale deployment/coredns --replicas=4", 5*time.Second)
	checkLines(t, history(t, d, "deployments", scale, progress), "2 NewReplicaSetAvailable")
}

func TestABadImageIsStuckUntilItIsUndone(t *testing.T) {
	d := quietDemo()
	waiting := func(p *corev1.Pod) string {
		if p.Namespace != "kube-system" || len(p.Status.ContainerStatuses) == 0 {
			return ""
		}
		return fmt.Sprint(p.Status.Phase, " ", p.Status.ContainerStatuses[0].State.Waiting.Reason)
	}
	breakIt := actAndWait(t, d, actionBadImage, "kube-system", corednsRollout+"-missing", 3*time.Second)
	checkLines(t, history(t, d, "pods", breakIt, waiting), "Pending ContainerCreating", "Pending ErrImagePull", "Pending ImagePullBackOff")
	checkBusy(t, d, actionBadImage)

	state := func() string {
		o := rendered[appsv1.Deployment](t, d, "deployments", corednsKey)
		return fmt.Sprintf("%s, %d of %d ready, %d updated", progress(o), o.Status.ReadyReplicas, o.Status.Replicas, o.Status.UpdatedReplicas)
	}
	d.Skip(undoAfter - 4*time.Second)
	stuck := state()
	d.Skip(time.Second)
	checkLines(t, []string{stuck, state()}, "2 ReplicaSetUpdated, 2 of 3 ready, 1 updated", "3 NewReplicaSetAvailable, 2 of 2 ready, 2 updated")
}

func TestUndoReusesTheEarlierReplicaSet(t *testing.T) {
	d := quietDemo()
	first := podsOf(d, "coredns")[0].Owner
	actAndWait(t, d, actionRollout, "kube-system", corednsRollout, 10*time.Second)()
	for range 3 {
		actAndWait(t, d, actionUndo, "", corednsUndo, 10*time.Second)()
	}
	set := rendered[appsv1.ReplicaSet](t, d, "replicasets", "kube-system/"+first)
	got := []string{set.Annotations[revisionAnnotation], set.Annotations[historyAnnotation], strconv.Itoa(int(set.Status.ReadyReplicas))}
	checkLines(t, got, "5", "1,3", "2")
}

func TestUndoPrefersTheBrokenDeploymentAndNeverReturnsToABadImage(t *testing.T) {
	d := quietDemo()
	actAndWait(t, d, actionRollout, "kube-system", corednsRollout, 10*time.Second)()
	act(t, d, actionBadImage, "kube-system")
	act(t, d, actionRollout, "shop")
	actAndWait(t, d, actionUndo, "shop", corednsUndo, 0)()
	// The automatic undo is cancelled, and so the revision stays.
	actAndWait(t, d, actionUndo, "shop", corednsUndo+" --to-revision=1", undoAfter+time.Minute)()
	o := rendered[appsv1.Deployment](t, d, "deployments", corednsKey)
	checkLines(t, []string{progress(o), o.Spec.Template.Spec.Containers[0].Image}, "5 NewReplicaSetAvailable", "registry.k8s.io/coredns/coredns:1.12.0")
}

func TestDrainEvictsAllPodsButTheDaemonSets(t *testing.T) {
	d := quietDemo()
	node := strings.Fields(act(t, d, actionDrain, "kube-system"))[2]
	onNode := func(pod *cluster.Object) bool { return pod.Node == node }
	if countIf(podsOf(d, "coredns"), onNode) == 0 {
		t.Errorf("%s has no Pod of the requested namespace", node)
	}
	isEviction := func(c corev1.PodCondition) bool {
		return c.Type == corev1.DisruptionTarget && c.Status == corev1.ConditionTrue && c.Reason == "EvictionByEvictionAPI"
	}
	for _, o := range d.store.list("pods", onNode) {
		pod, want := rendered[corev1.Pod](t, d, "pods", o.Key()), o.OwnerKind != "DaemonSet"
		evicted, deleted := slices.ContainsFunc(pod.Status.Conditions, isEviction), pod.DeletionTimestamp != nil
		if evicted != want || deleted != want {
			t.Errorf("Pod %s: evicted %v, deleted %v", pod.Name, evicted, deleted)
		}
	}
	checkBusy(t, d, actionDrain)
	checkBusy(t, d, actionRolloutDaemonSet)

	d.Skip(uncordonAfter - time.Second)
	if left := d.store.list("pods", onNode); len(left) != 1 || !rendered[corev1.Node](t, d, "nodes", node).Spec.Unschedulable {
		t.Errorf("%s has %d Pods, want a cordoned node with 1", node, len(left))
	}
	d.Skip(time.Second)
	if rendered[corev1.Node](t, d, "nodes", node).Spec.Unschedulable {
		t.Errorf("%s is still cordoned", node)
	}
	checkSettles(t, d)
}

func TestAManualJobBelongsToTheCronJob(t *testing.T) {
	d := quietDemo()
	actAndWait(t, d, actionJob, "shop", "kubectl -n batch create job report-manual-1 --from=cronjob/report", 0)()
	job, cron := rendered[batchv1.Job](t, d, "jobs", "batch/report-manual-1"), rendered[batchv1.CronJob](t, d, "cronjobs", cronJobKey)
	if !metav1.IsControlledBy(job, cron) || len(cron.Status.Active) != 1 || cron.Status.Active[0].UID != job.UID {
		t.Errorf("the Job has the owners %v, and the CronJob the status %v", job.OwnerReferences, cron.Status)
	}
	for range maxActiveJobs - 1 {
		act(t, d, actionJob, "")
	}
	checkBusy(t, d, actionJob)

	d.Skip(jobInterval)
	later := rendered[batchv1.CronJob](t, d, "cronjobs", cronJobKey)
	interval := later.Status.LastScheduleTime.Sub(cron.Status.LastScheduleTime.Time)
	succeeded := cron.Status.LastSuccessfulTime.Before(later.Status.LastSuccessfulTime)
	if later.Spec.Schedule != "@every "+interval.String() || len(later.Status.Active) != 0 || !succeeded {
		t.Errorf("the CronJob has the schedule %q and the status %v", later.Spec.Schedule, later.Status)
	}
}

// databaseStep says which Pod of the StatefulSet is being created or deleted.
func databaseStep(p *corev1.Pod) string {
	switch {
	case p.Labels["app"] != databaseName:
		return ""
	case p.DeletionTimestamp != nil:
		return "-" + p.Name
	}
	return "+" + p.Name
}

func TestAStatefulSetIsUpdatedFromTheHighestOrdinal(t *testing.T) {
	d := quietDemo()
	before := podsOf(d, databaseName)
	rollout := actAndWait(t, d, actionRolloutStatefulSet, "", "kubectl -n shop set image statefulset/db db=registry.example/shop/db:1.7.0", 20*time.Second)
	checkLines(t, history(t, d, "pods", rollout, databaseStep), "-db-2", "+db-2", "-db-1", "+db-1", "-db-0", "+db-0")
	status := rendered[appsv1.StatefulSet](t, d, "statefulsets", databaseKey).Status
	if status.CurrentRevision != status.UpdateRevision || status.ReadyReplicas != 3 || status.UpdatedReplicas != 3 {
		t.Errorf("the status is %+v", status)
	}
	for i, pod := range podsOf(d, databaseName) {
		revision := pod.Labels[revisionLabel]
		if pod.UID == before[i].UID || revision == before[i].Labels[revisionLabel] || revision != status.UpdateRevision {
			t.Errorf("Pod %s has the UID %s and the revision %s", pod.Name, pod.UID, revision)
		}
	}
}

func TestAStatefulSetScalesInOrder(t *testing.T) {
	d := quietDemo()
	const command = "kubectl -n shop scale statefulset/db --replicas="
	up, down := actAndWait(t, d, actionScaleStatefulSet, "", command+"5", 10*time.Second), actAndWait(t, d, actionScaleStatefulSet, "", command+"3", 5*time.Second)
	checkLines(t, history(t, d, "pods", up, databaseStep), "+db-3", "+db-4")
	checkLines(t, history(t, d, "pods", down, databaseStep), "-db-4", "-db-3")
}

func TestADaemonSetIsUpdatedOneNodeAtATime(t *testing.T) {
	d := quietDemo()
	const command = "kubectl -n shop set image daemonset/log-agent log-agent=registry.example/shop/log-agent:1.2.0"
	unavailable := func(s *appsv1.DaemonSet) string { return strconv.Itoa(int(s.Status.NumberUnavailable)) }
	rollout := actAndWait(t, d, actionRolloutDaemonSet, "", command, 25*time.Second)
	checkLines(t, history(t, d, "daemonsets", rollout, unavailable), "0", "1", "0")
	set := rendered[appsv1.DaemonSet](t, d, "daemonsets", logAgentKey)
	if set.Annotations[generationAnnotation] != "2" || set.Status.UpdatedNumberScheduled != 4 {
		t.Errorf("the DaemonSet has the annotations %v and the status %+v", set.Annotations, set.Status)
	}
	var pods []string
	for _, pod := range podsOf(d, logAgentName) {
		pods = append(pods, pod.Node+" "+pod.Labels[generationLabel])
	}
	slices.Sort(pods)
	checkLines(t, pods, "node-1 2", "node-2 2", "node-3 2", "node-4 2")
}

func TestTheDemoHasTheSizeOfARealNamespace(t *testing.T) {
	deployments, pods, longest := objectsOf(New(1), "deployments"), 0, 0
	for _, o := range deployments {
		pods += count(o.Fields["replicas"])
		longest = max(longest, len(o.Name))
	}
	if got, want := [3]int{len(deployments), pods, longest}, [3]int{12, 59, 24}; got != want {
		t.Errorf("got Deployments, Pods and the longest name %v, want %v", got, want)
	}
}

func TestConditionsHaveTheTimeOfTheirLastChange(t *testing.T) {
	d := quietDemo()
	ageOf := func(conditionType appsv1.DeploymentConditionType) time.Duration {
		conditions := rendered[appsv1.Deployment](t, d, "deployments", corednsKey).Status.Conditions
		i := slices.IndexFunc(conditions, func(c appsv1.DeploymentCondition) bool { return c.Type == conditionType })
		return d.start.Add(d.now).Sub(conditions[i].LastUpdateTime.Time).Truncate(time.Second)
	}
	act(t, d, actionScale, "kube-system")
	if age := ageOf(appsv1.DeploymentAvailable); age != 0 {
		t.Errorf("the Deployment has just lost its minimum availability, and the condition is %v old", age)
	}
	d.Skip(10 * time.Second)

	// A Pod takes at most 4 s to become ready, and the rollout replaces four, one after another.
	act(t, d, actionRollout, "kube-system")
	d.Skip(7 * time.Second)
	if age := ageOf(appsv1.DeploymentProgressing); age > 4*time.Second {
		t.Errorf("a healthy rollout last progressed %v ago", age)
	}
	d.Skip(20 * time.Second)

	act(t, d, actionBadImage, "kube-system")
	d.Skip(time.Minute)
	if age := ageOf(appsv1.DeploymentProgressing); age != time.Minute {
		t.Errorf("a rollout that has been stuck for a minute last progressed %v ago", age)
	}
}
