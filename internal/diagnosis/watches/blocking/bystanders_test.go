package blocking

import (
	"fmt"
	"testing"
	"time"
)

func TestAWarningOnARelatedObjectThatIsReady(t *testing.T) {
	waiting, part := object(t, widgets+" Widget w", "", condition("Ready", "False")), readyPod(t, "p Widget/w", "")
	warned := func(reason, at string) Object {
		return warning(t, "p", reason, "no address in the pool", `"lastTimestamp":"2026-01-`+at+`T12:00:00Z",`)
	}
	answers(t, "Pod shop/p · ready · Warning Event PoolEmpty ×1|no address in the pool", time.Hour, waiting, part, warned("PoolEmpty", "02"))
	answers(t, "!pool", time.Hour, waiting, part, warned("PoolEmpty", "01"))
	answers(t, "!pool", time.Hour, waiting, part, warned("Unhealthy", "02"))
	answers(t, "!pool", time.Hour, object(t, widgets+" Widget w", "", ready), part, warned("PoolEmpty", "02"))

	node := object(t, "v1 Node n", "", `"spec":{"unschedulable":true},`+ready)
	answers(t, "Pod shop/p · on this Node · ready · Warning Event PoolEmpty", time.Hour, node, readyPod(t, "quiet", ""), part, warned("PoolEmpty", "02"))
}

func TestAnAutoscalerThatCannotScale(t *testing.T) {
	d := object(t, "apps/v1 Deployment d", "", `"spec":{"replicas":1},"status":{"readyReplicas":1,"updatedReplicas":1},`)
	scaler := func(kind, active, reason string) Object {
		return object(t, "autoscaling/v2 HorizontalPodAutoscaler h", "", fmt.Sprintf(`"spec":{"scaleTargetRef":{"apiVersion":"apps/v1","kind":%q,"name":"d"}},
			"status":{"conditions":[{"type":"ScalingActive","status":%q,"reason":%q}]},`, kind, active, reason))
	}
	ambiguous := scaler("Deployment", "False", "AmbiguousSelector")
	answers(t, "Deployment shop/d is ready|HorizontalPodAutoscaler shop/h · cannot scale it|AmbiguousSelector", 0, d, ambiguous)
	answers(t, "HorizontalPodAutoscaler shop/h is blocked|!can be normal", 0, ambiguous, d)
	for _, fine := range []Object{scaler("Deployment", "True", "ValidMetricFound"), scaler("Deployment", "False", "ScalingDisabled"), scaler("StatefulSet", "False", "AmbiguousSelector")} {
		answers(t, "!Autoscaler", 0, d, fine)
	}
}

func TestAConditionThatReportsAFailureIsNotCalledNormal(t *testing.T) {
	with := func(head, name, reason, message string) Object {
		return object(t, head, "", fmt.Sprintf(`"status":{"conditions":[{"type":%q,"status":"False","reason":%q,"message":%q}]},`, name, reason, message))
	}
	says(t, "It reports a failure|!can be normal", with(widgets+" Widget w", "AbleToReplicate", "NoPeer", "cannot reach the peer"))
	says(t, "can be normal", with(widgets+" Widget w", "BackupReady", "NoSchedule", ""))
	says(t, "shop/b is blocked|!can be normal", with("policy/v1 PodDisruptionBudget b", "DisruptionAllowed", "SyncFailed", ""))
	says(t, "can be normal", with("policy/v1 PodDisruptionBudget b", "DisruptionAllowed", "InsufficientPods", ""))
}
