package blocking

import (
	"fmt"
	"testing"
	"time"
)

func TestAStalledRolloutNamesTheMissingStep(t *testing.T) {
	deployment := func(total int, progressing string) Object {
		return object(t, "apps/v1 Deployment d", older, fmt.Sprintf(`"spec":{"replicas":1},"status":{"replicas":%d,"readyReplicas":1,"updatedReplicas":1,
			"conditions":[{"type":"Progressing",%s}]},`, total, progressing))
	}
	const late, advances = `"status":"False","reason":"ProgressDeadlineExceeded"`, `"status":"True","reason":"ReplicaSetUpdated"`
	set := func(name string, revision int, spec, status string) Object {
		return object(t, "apps/v1 ReplicaSet "+name+" Deployment/d", newer+fmt.Sprintf(`"annotations":{"deployment.kubernetes.io/revision":"%d"},`, revision),
			`"spec":{`+spec+`},"status":{`+status+`},`)
	}
	const one, hasOne = `"replicas":1`, `"replicas":1,"readyReplicas":1`
	const askController = "Check that kube-controller-manager is running"
	stalled, next, old := deployment(2, late), set("next", 10, one, hasOne), set("old", 9, one, hasOne)
	p, q := readyPod(t, "p ReplicaSet/next", ""), readyPod(t, "q ReplicaSet/old", "")

	const unscaled = "the earlier ReplicaSet old has not been scaled down"
	answers(t, unscaled+"|up to the Deployment controller", time.Hour, stalled, next, old, p, q)
	expectParts(t, textOf(snapshotOf(stalled, next, old, p, q).Overview("", proceed).Lines("en", false)), unscaled)
	answers(t, "is rolling out|"+unscaled+"|!"+askController, time.Second, deployment(2, advances), next, old, p, q)
	answers(t, "Look first at ReplicaSet shop/old|surplus Pods have not been deleted", time.Hour, stalled, next, set("old", 9, `"replicas":0`, hasOne), p, q)
	answers(t, "does not say that the rollout is complete", time.Hour, deployment(1, late), next, p)
	answers(t, "!old ones are gone", time.Hour, stalled, next, p)

	uncounted := set("next", 10, one, one)
	answers(t, "Look first at ReplicaSet shop/next|Ready Pods: 1, but the status counts 0|!scaled down", time.Hour, stalled, uncounted, old, p, q)
	answers(t, "Look first at Pod shop/p|!out of date|!scaled down|!"+askController, time.Hour, stalled, uncounted, old, object(t, "v1 Pod p ReplicaSet/next", older, pending), q)

	unavailable := set("next", 10, one+`,"minReadySeconds":60`, hasOne)
	answers(t, "ready for longer than minReadySeconds|"+askController, time.Hour, stalled, unavailable, old, p, q)
	answers(t, "the last one became ready at 2026-01-02T00:00:00Z|!"+askController, -time.Hour, stalled, unavailable, old, p, q)
}

func TestAStalledStatefulSet(t *testing.T) {
	set := object(t, "apps/v1 StatefulSet s", older, `"spec":{"replicas":2},
		"status":{"replicas":2,"readyReplicas":2,"updatedReplicas":1,"currentRevision":"a","updateRevision":"b"},`)
	pod := func(name, revision string) Object {
		return readyPod(t, name+" StatefulSet/s", `"controller-revision-hash":"`+revision+`"`)
	}
	answers(t, "has not been replaced|up to the StatefulSet controller", time.Hour, set, pod("p", "a"), pod("q", "b"))
	answers(t, "does not say that the rollout is complete", time.Hour, set, pod("p", "b"), pod("q", "b"))
	answers(t, "is rolling out|!controller", time.Second, set, pod("p", "a"), pod("q", "b"))
}

func TestADaemonSetDoesNotCountAMisplacedPod(t *testing.T) {
	set := object(t, "apps/v1 DaemonSet s", older, `"status":{"desiredNumberScheduled":1,"currentNumberScheduled":1,"updatedNumberScheduled":1},`)
	answers(t, "out of date", time.Hour, set, readyPod(t, "p DaemonSet/s", ""))
	answers(t, "!out of date", time.Hour, set, readyPod(t, "p DaemonSet/s", ""), object(t, "v1 Pod q DaemonSet/s", older, pending))
}

func TestAStrategyThatLeavesOldPods(t *testing.T) {
	set := func(strategy string, updated int) Object {
		return object(t, "apps/v1 StatefulSet s", "", fmt.Sprintf(`"spec":{"replicas":3,"updateStrategy":{%s}},
			"status":{"replicas":3,"readyReplicas":3,"updatedReplicas":%d,"currentRevision":"a","updateRevision":"b"},`, strategy, updated))
	}
	answers(t, "Updated replicas: 2 of 3. With the update strategy OnDelete|unknown whether", 0, set(`"type":"OnDelete"`, 2))
	answers(t, "is ready|!OnDelete", 0, set(`"type":"OnDelete"`, 3))
	answers(t, "is ready|Updated replicas: 1 of 3. The Pods below the partition", 0, set(`"rollingUpdate":{"partition":2}`, 1))
	answers(t, "Updated replicas: 0 of 2. With the update strategy OnDelete", 0, object(t, "apps/v1 DaemonSet s", "",
		`"spec":{"updateStrategy":{"type":"OnDelete"}},"status":{"desiredNumberScheduled":2,"currentNumberScheduled":2,"numberReady":2},`))
}
