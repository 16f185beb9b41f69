package blocking

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

// These tests are about objects that look healthy, where an all-clear and a warning can both be wrong.

// cluster is a Source that has a clock, and in which a missing object does not exist.
type cluster struct {
	*Snapshot
	now time.Time
}

func (c cluster) Now() time.Time { return c.now }

func (c cluster) Gaps() []Gap { return nil }

func (c cluster) Get(r conventions.Reference) (Object, Missing) {
	o, missing := c.Snapshot.Get(r)
	if missing != "" {
		missing = Gone
	}
	return o, missing
}

func expectStory(t *testing.T, source Source, o Object, verdict conventions.Verdict, want string) {
	t.Helper()
	story := Follow(source, o, false)
	all := verdict == conventions.Ready // otherwise a ready object's answer has no related objects
	if got := textOf(story.Lines("en", time.Time{}, all)); story.Verdict != verdict || !strings.Contains(got, want) {
		t.Errorf("want %s and %q, got %s and\n%s", verdict, want, story.Verdict, got)
	}
}

func TestAPodBlocksAFinishedRolloutOnlyAfterItsGracePeriod(t *testing.T) {
	deadline := time.Date(2026, 1, 1, 0, 0, 30, 0, time.UTC)
	deployment := func(status string) Object {
		return object(t, "apps/v1 Deployment d", "", `"spec":{"replicas":1},"status":{`+status+`},`)
	}
	at := func(now time.Time, top Object) Source {
		old := object(t, "apps/v1 ReplicaSet old Deployment/d", "", `"spec":{"replicas":0},`)
		return cluster{snapshotOf(top, old, object(t, "v1 Pod p ReplicaSet/old", deleting, "")), now}
	}
	done, waiting := deployment(`"readyReplicas":1,"updatedReplicas":1`), deployment("")
	expectStory(t, at(deadline.Add(-time.Second), done), done, conventions.Ready, "Pod shop/p · shutting down")
	expectStory(t, at(deadline.Add(time.Second), done), done, conventions.Blocked, "deletionGracePeriodSeconds: 30")
	expectStory(t, at(deadline.Add(-time.Second), waiting), waiting, conventions.Unknown, "Waits for Pod shop/p · shutting down")
	expectStory(t, at(deadline.Add(time.Second), waiting), waiting, conventions.Blocked, "Look first at Pod shop/p")
}

func TestAClaimThatWaitsForItsFirstPod(t *testing.T) {
	top := object(t, widgets+" Widget w", "", ready)
	with := func(mode, annotations string) Source {
		class := object(t, "storage.k8s.io/v1 StorageClass fast", "", `"volumeBindingMode":"`+mode+`",`)
		return snapshotOf(top, class, object(t, "v1 PersistentVolumeClaim c Widget/w", annotations, `"spec":{"storageClassName":"fast"},`+pending))
	}
	expectStory(t, with("WaitForFirstConsumer", ""), top, conventions.Unknown, "is not in use")
	expectStory(t, with("WaitForFirstConsumer", `"annotations":{"volume.kubernetes.io/selected-node":"n"},`), top, conventions.Blocked, "Look first")
	expectStory(t, with("Immediate", ""), top, conventions.Blocked, "Look first")
}

func TestAFailedJobMattersUntilAnotherFollows(t *testing.T) {
	top := object(t, widgets+" Widget w", "", ready)
	lost := object(t, "batch/v1 Job first Widget/w", older, condition("Failed", "True"))
	expectStory(t, snapshotOf(top, lost), top, conventions.Unknown, "Job shop/first failed, and no other attempt")
	again := object(t, "batch/v1 Job second Widget/w", newer, condition("Complete", "True"))
	expectStory(t, snapshotOf(top, lost, again), top, conventions.Ready, "Job shop/first · failed earlier")
}

func TestAMissingSecretThatTheNextPodNeeds(t *testing.T) {
	with := func(spec string) Object {
		return object(t, "apps/v1 Deployment d", "", `"spec":{"replicas":0,"template":{"spec":{`+spec+`}}},`)
	}
	needed, optional := with(`"volumes":[{"secret":{"secretName":"s"}}]`), with(`"volumes":[{"secret":{"secretName":"s","optional":true}}]`)
	expectStory(t, cluster{Snapshot: snapshotOf(needed)}, needed, conventions.Unknown, "It needs Secret shop/s, which does not exist")
	expectStory(t, snapshotOf(needed), needed, conventions.Ready, "not in the file")
	expectStory(t, cluster{Snapshot: snapshotOf(optional)}, optional, conventions.Ready, "Secret shop/s · optional, in")
}

func TestADamagedFileCanHideADependent(t *testing.T) {
	top := object(t, widgets+" Widget w", "", ready)
	s := snapshotOf(top)
	s.Damaged = []Damage{{File: "deployments.json"}}
	expectStory(t, s, top, conventions.Unknown, "Parts of deployments.json")
}

func TestAServiceWithoutPodsNamesItsWorkload(t *testing.T) {
	service := object(t, "v1 Service web", "", `"spec":{"selector":{"app":"web"}},`)
	workload := func(name, replicas string) Object {
		return object(t, "apps/v1 Deployment "+name, "", `"spec":{"replicas":`+replicas+`,"template":{"metadata":{"labels":{"app":"`+name+`"}}}},`)
	}
	similar := object(t, "v1 Pod p", `"labels":{"app":"webapp"},`, ready)
	says(t, "Deployment shop/web · its Pods would be selected · scaled to zero · Ready replicas: 0 of 0|!most similar|!shop/db",
		service, workload("web", "0"), workload("db", "1"), similar)
	says(t, "Look first at Deployment shop/web", service, workload("web", "2"))
}

func TestOverviewListsRestartsAndDoesNotDependOnOrder(t *testing.T) {
	pod := func(name, restarts string) Object {
		return object(t, "v1 Pod "+name, "", `"status":{"conditions":[{"type":"Ready","status":"True"}],
			"containerStatuses":[{"name":"c","ready":true,"restartCount":`+restarts+`}]},`)
	}
	objects := []Object{pod("once", "1"), pod("never", "0"), pod("often", "140")}
	for _, name := range strings.Fields("f e d c b a") {
		objects = append(objects, object(t, widgets+" Widget "+name, "", pending))
	}
	overview := func() string {
		return textOf(snapshotOf(objects...).Overview("", func(int, int) bool { return true }).Lines("en", false))
	}
	const want = `Other causes:
Widget shop/e · Phase Pending
Widget shop/f · Phase Pending
Ready, but restarted:
Pod shop/often · Ready is True · Previous run of container c (restarts: 140)
Pod shop/once ·`
	got := overview()
	if !strings.Contains(got, want) || strings.Contains(got, "never") {
		t.Error(got)
	}
	slices.Reverse(objects)
	if reversed := overview(); reversed != got {
		t.Errorf("in reverse order:\n%s", reversed)
	}
}
