package blocking

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const creatingContainer = `"status":{"phase":"Pending","containerStatuses":[{"name":"c","state":{"waiting":{"reason":"ContainerCreating"}}}]},`

// after returns a cluster some time after the creation time in the constant newer.
func after(d time.Duration, objects ...Object) cluster {
	return cluster{snapshotOf(objects...), time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC).Add(d)}
}

func warning(t *testing.T, uid, reason, message, rest string) Object {
	return object(t, "v1 Event "+uid+"-"+strings.ToLower(reason), "",
		fmt.Sprintf(`"type":"Warning","reason":%q,"message":%q,"involvedObject":{"uid":%q},%s`, reason, message, uid, rest))
}

// expectStage checks the verdict, the stage and the first three lines, which follow a header of two in a terminal.
func expectStage(t *testing.T, source Source, o Object, want, words string) {
	t.Helper()
	story := Follow(source, o, false)
	lines := story.Lines("en", source.Now(), false)
	if got := fmt.Sprint(story.Verdict, "/", story.Stage); got != want {
		t.Errorf("got %s, want %s:\n%s", got, want, textOf(lines))
	}
	expectParts(t, textOf(lines[:min(3, len(lines))]), words)
	expectParts(t, textOf(story.Lines("zh", source.Now(), false))+textOf(Follow(source, o, true).Lines("zh", source.Now(), true)), "! state.|!\nstate.|!state.is|!{")
}

func TestARolloutIsBlockedOnlyByAFailureOrItsDeadline(t *testing.T) {
	deployment := func(deadline int, progressing string) Object {
		return object(t, "apps/v1 Deployment d", older, fmt.Sprintf(`"spec":{"replicas":1,"progressDeadlineSeconds":%d},
			"status":{"replicas":2,"readyReplicas":1,"updatedReplicas":1,"conditions":[{"type":"Progressing",%s}]},`, deadline, progressing))
	}
	const advances = `"status":"True","reason":"ReplicaSetUpdated"`
	d, patient := deployment(600, advances), deployment(3600, advances)
	late := deployment(600, `"status":"False","reason":"ProgressDeadlineExceeded"`)
	set := object(t, "apps/v1 ReplicaSet rs Deployment/d", newer, `"spec":{"replicas":1},`)
	pod := object(t, "v1 Pod p ReplicaSet/rs", newer, creatingContainer)
	broken := object(t, "v1 Pod p ReplicaSet/rs", newer, strings.Replace(creatingContainer, "ContainerCreating", "ErrImagePull", 1))

	expectStage(t, after(4*time.Second, d, set, pod), d, "unknown/rolling-out", "d is rolling out|Waits for Pod shop/p · starting")
	if story := Follow(snapshotOf(d, set, pod), d, false); story.WaitsFor[0].UID != "rs" || story.Blocking[0].Stage != Starting {
		t.Errorf("JSON lacks what the rollout waits for: %+v", story)
	}
	says(t, "!Related objects", d, set, pod)
	expectStage(t, snapshotOf(d, set, pod), d, "unknown/rolling-out", "!blocked")
	expectStage(t, after(20*time.Minute, patient, set, pod), patient, "unknown/rolling-out", "!blocked")
	expectStage(t, after(20*time.Minute, patient, set, pod), pod, "unknown/starting", "p is starting")
	expectStage(t, after(20*time.Minute, d, set, pod), d, "blocked/blocked", "Look first at Pod shop/p|ContainerCreating")
	expectStage(t, snapshotOf(late, set, pod), late, "blocked/blocked", "Look first at Pod shop/p")
	expectStage(t, after(time.Second, d, set, broken), d, "blocked/blocked", "ErrImagePull")

	// The warning can be about any one of several Pods that look alike.
	stuck := after(time.Second, d, set, pod, object(t, "v1 Pod q ReplicaSet/rs", newer, creatingContainer), warning(t, "q", "FailedMount", "no such share", ""))
	expectStage(t, stuck, d, "blocked/blocked", "Look first at Pod shop/q|no such share")
	if v := stuck.Overview("", proceed); v.Blocked != 3 || v.First.Name != "q" {
		t.Errorf("%+v", v)
	}
	v := snapshotOf(d, set, pod, object(t, "v1 ConfigMap c", "", "")).Overview("", proceed)
	expectParts(t, textOf(v.Lines("en", false)), "0 blocked · 0 ready · 4 unknown (3 in progress · 1 without a status)|Deployment shop/d · rolling out|!Pod")
	if v.Stage() != InProgress || v.Verdict() != conventions.Unknown {
		t.Errorf("%s/%s", v.Verdict(), v.Stage())
	}
}

func proceed(int, int) bool { return true }

func TestALargeRolloutIsNotBlockedByItsSize(t *testing.T) {
	set := object(t, "apps/v1 StatefulSet s", older, `"spec":{"replicas":700},`)
	source := after(time.Minute, set)
	for i := range 700 {
		source.Add(object(t, fmt.Sprintf("v1 Pod s-%d StatefulSet/s", i), newer, creatingContainer))
	}
	expectStage(t, source, set, "unknown/rolling-out", "!blocked")
}

func TestAFileIsAsOldAsItsLatestTime(t *testing.T) {
	pod := object(t, "v1 Pod p", older, creatingContainer)
	expectStage(t, snapshotOf(pod), pod, "unknown/starting", "does not say how long")
	expectStage(t, snapshotOf(pod, object(t, "v1 ConfigMap c", newer, "")), pod, "blocked/blocked", "ContainerCreating")
	watched := snapshotOf(pod)
	watched.WatchedUntil(after(0).now)
	expectStage(t, watched, pod, "blocked/blocked", "ContainerCreating")
	expiring := object(t, widgets+" Widget w", "", `"status":{"renewalTime":"2030-01-01T00:00:00Z"},`)
	expectStage(t, snapshotOf(pod, expiring), pod, "unknown/starting", "starting")
	terminating := object(t, "v1 Pod p", older+deleting, "")
	expectStage(t, snapshotOf(terminating), terminating, "blocked/deleting", "Being deleted")
}

func TestAProbeMayFailUntilItsThreshold(t *testing.T) {
	pod := func(unreadySince string) Object {
		return object(t, "v1 Pod p", newer, `"spec":{"containers":[{"startupProbe":{"failureThreshold":30}}]},"status":{"phase":"Running",
			"conditions":[{"type":"Ready","status":"False","reason":"ContainersNotReady","lastTransitionTime":"2026-01-02T00:`+unreadySince+`Z"}],
			"containerStatuses":[{"name":"c","ready":false,"state":{"running":{}}}]},`)
	}
	probed := func(count string) Object {
		return warning(t, "p", "Unhealthy", "Startup probe failed", `"count":`+count+`,`)
	}
	fresh, relapsed := pod("00:00"), pod("00:50")
	expectStage(t, after(time.Minute, fresh, probed("5")), fresh, "unknown/starting", "Startup probe failed")
	expectStage(t, after(time.Minute, fresh, probed("30")), fresh, "blocked/blocked", "Startup probe failed")
	expectStage(t, after(time.Minute, relapsed), relapsed, "blocked/blocked", "is running, but is not ready")
}

func TestProgressOfOtherKinds(t *testing.T) {
	widget := func(reason, message string) Object {
		return object(t, widgets+" Widget w", newer, fmt.Sprintf(`"status":{"conditions":[{"type":"Ready","status":"False","reason":%q,"message":%q}]},`, reason, message))
	}
	busy, refused, odd := widget("Provisioning", "Deploying error-pages"), widget("Provisioning", "access denied"), widget("NeedsApproval", "")
	expectStage(t, after(5*time.Minute, busy), busy, "unknown/in-progress", "work is in progress|error-pages")
	expectStage(t, after(11*time.Minute, busy), busy, "blocked/blocked", "Provisioning")
	expectStage(t, after(time.Second, refused), refused, "blocked/blocked", "access denied")
	expectStage(t, after(time.Second, odd), odd, "blocked/blocked", "NeedsApproval")
	settled := object(t, widgets+" Widget w", newer, condition("Progressing", "True"))
	expectStage(t, after(time.Second, settled), settled, "unknown/unknown", "Progressing is True")

	claim := object(t, "v1 PersistentVolumeClaim c", newer, pending)
	expectStage(t, after(time.Second, claim), claim, "unknown/in-progress", "Pending")
	expectStage(t, after(2*time.Minute, claim), claim, "blocked/blocked", "Pending")
	expectStage(t, snapshotOf(claim), claim, "blocked/blocked", "Pending")

	owner := object(t, widgets+" Widget w", older, ready)
	expectStage(t, after(time.Second, owner, object(t, "v1 Pod p Widget/w", newer, creatingContainer)), owner, "unknown/in-progress", "Waits for Pod shop/p")
}

func TestWordsForOrdinaryStates(t *testing.T) {
	const ran = `"lastScheduleTime":"2026-01-01T12:00:00Z","lastSuccessfulTime":"2026-01-01T12:00:09Z"`
	const snapshot = "snapshot.storage.k8s.io/v1 VolumeSnapshot o"
	for _, c := range []struct{ head, rest, want, words string }{
		{"batch/v1 CronJob o", `"status":{` + ran + `},`, "ready/last-run-succeeded", "its last run succeeded|12:00:09"},
		{"batch/v1 CronJob o", `"status":{"active":[{}],` + ran + `},`, "unknown/running", "is running"},
		{"batch/v1 CronJob o", `"spec":{"suspend":true},"status":{` + ran + `},`, "unknown/suspended", "is suspended"},
		{"batch/v1 CronJob o", `"status":{"lastScheduleTime":"2026-01-01T12:00:00Z"},`, "unknown/unknown", "Its last run did not succeed"},
		{"batch/v1 CronJob o", `"status":{},`, "unknown/not-run-yet", "has not run yet"},
		{"batch/v1 Job o", condition("Complete", "True"), "ready/completed", "has completed"},
		{"batch/v1 Job o", condition("Failed", "True"), "blocked/failed", "has failed"},
		{"v1 Pod o", `"status":{"phase":"Succeeded"},`, "ready/completed", "has completed"},
		{widgets + " Backup o", `"status":{"phase":"Completed"},`, "ready/completed", "has completed"},
		{widgets + " Database o", `"status":{"phase":"Completed"},`, "ready/ready", "is ready"},
		{"apps/v1 Deployment o", `"spec":{"replicas":0},`, "ready/scaled-to-zero", "scaled to zero"},
		{"policy/v1 PodDisruptionBudget o", `"status":{"currentHealthy":3,"desiredHealthy":2,"conditions":[{"type":"DisruptionAllowed","status":"True"}]},`,
			"ready/ready", "3 (2 needed)"},
		{"gateway.networking.k8s.io/v1 GatewayClass o", condition("Accepted", "True"), "ready/ready", "Accepted"},
		{"gateway.networking.k8s.io/v1 GatewayClass o", condition("Accepted", "Unknown"), "blocked/blocked", "Accepted"},
		{snapshot, `"status":{"readyToUse":true},`, "ready/ready", "readyToUse: true"},
		{snapshot, `"status":{"readyToUse":false,"error":{"message":"no such disk"}},`, "blocked/blocked", "no such disk"},
	} {
		o := object(t, c.head, "", c.rest)
		expectStage(t, snapshotOf(o), o, c.want, c.words)
	}

	cron := object(t, "batch/v1 CronJob o", "", `"status":{`+ran+`},`)
	refusal := func(at string) Object {
		return warning(t, "o", "FailedCreate", "over the quota", `"lastTimestamp":"2026-01-01T`+at+`:00:00Z",`)
	}
	expectStage(t, snapshotOf(cron, refusal("11")), cron, "ready/last-run-succeeded", "!quota")
	expectStage(t, snapshotOf(cron, refusal("13")), cron, "unknown/unknown", "over the quota")
	lost := func(created string) Object {
		return object(t, "batch/v1 Job j CronJob/o", created, condition("Failed", "True"))
	}
	expectStage(t, snapshotOf(cron, lost(older)), cron, "ready/last-run-succeeded", "!Job shop/j")
	expectStage(t, snapshotOf(cron, lost(newer)), cron, "blocked/blocked", "Look first at Job shop/j")
}

func TestABackendWithoutTrafficNeedsNoEndpoints(t *testing.T) {
	for weight, want := range map[string]string{"0": "ready/ready", "1": "blocked/blocked"} {
		route := object(t, "gateway.networking.k8s.io/v1 HTTPRoute r", "", `"spec":{"rules":[{"backendRefs":[{"name":"next","weight":`+weight+`}]}]},
			"status":{"parents":[{"conditions":[{"type":"Accepted","status":"True"}]}]},`)
		expectStage(t, snapshotOf(route, object(t, "v1 Service next", "", ""), object(t, "v1 Endpoints next", "", "")), route, want, "HTTPRoute")
	}
}

func TestAHealthyObjectTakesTwoLines(t *testing.T) {
	d := object(t, "apps/v1 Deployment d", "", `"spec":{"replicas":1},"status":{"replicas":1,"readyReplicas":1,"updatedReplicas":1,
		"conditions":[{"type":"Available","status":"True","message":"Deployment has minimum availability."}]},`)
	objects := []Object{d, object(t, "apps/v1 ReplicaSet rs Deployment/d", "", `"spec":{"replicas":1},"status":{"readyReplicas":1},`),
		object(t, "v1 Pod p ReplicaSet/rs", "", ready), object(t, "v1 Event e", "", `"reason":"ScalingReplicaSet","involvedObject":{"uid":"d"},`)}
	if got := textOf(Follow(after(0, objects...), d, false).Lines("en", time.Time{}, false)); got != "Deployment shop/d is ready.\nReady replicas: 1 of 1\n" {
		t.Error(got)
	}
	saysWithAll(t, "minimum availability|readyReplicas: 1|ScalingReplicaSet|Pod shop/p", objects...)
}
