package conventions

import (
	"fmt"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/kube/health"
)

// The statuses are as the API sends them, without the counts that are 0. isDone says whether kubectl rollout status
// returns.
func TestAWorkloadIsReadyIfRolloutStatusReturns(t *testing.T) {
	const (
		one      = "replicas: 1, readyReplicas: 1, availableReplicas: 1, "
		updated  = one + "updatedReplicas: 1, "
		settled  = "currentRevision: a, updateRevision: a"
		rolls    = "replicas: 1, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}"
		recreate = "replicas: 1, strategy: {type: Recreate}"
		finished = `conditions: [{type: Progressing, status: "True", reason: NewReplicaSetAvailable}]`
		started  = `conditions: [{type: Progressing, status: "True", reason: NewReplicaSetCreated}]`
	)
	for _, c := range []struct {
		name, kind, spec, status string
		isDone, isRolling        bool
		reason                   string
	}{
		{"complete", "StatefulSet", rolls, updated + settled, true, false, ""},
		{"rolled back, with the abandoned Pod", "StatefulSet", rolls, one + settled, false, false, ""},
		{"counted only as current", "StatefulSet", "replicas: 1", one + "currentReplicas: 1, " + settled, true, false, ""},
		{"within minReadySeconds", "StatefulSet", rolls + ", minReadySeconds: 60", "replicas: 1, readyReplicas: 1, availableReplicas: 0, updatedReplicas: 1, " + settled, true, false, ""},
		{"scaled to 0", "StatefulSet", "replicas: 0", "replicas: 0, " + settled, true, false, ""},
		{"complete", "Deployment", recreate, updated + finished, true, false, ""},
		{"before its old Pod stops", "Deployment", recreate, one + finished, false, true, ""},
		{"while its old Pod stops", "Deployment", recreate, finished, false, true, health.Recreate},
		{"before its new Pod exists", "Deployment", recreate, started, false, true, ""},
		{"scaled to 0", "Deployment", "replicas: 0, strategy: {type: Recreate}", finished, true, false, ""},
		{"without Pods", "Deployment", "replicas: 1", finished, false, false, health.NoPods},
		{"none available", "Deployment", "replicas: 1", "replicas: 1, readyReplicas: 1, updatedReplicas: 1, " + finished, false, false, health.NotAvailable},
		{"scaling down an unready Pod", "Deployment", "replicas: 1", "replicas: 2, updatedReplicas: 2, readyReplicas: 1, availableReplicas: 1, " + finished, false, false, ""},
		{"no Nodes", "DaemonSet", "", "desiredNumberScheduled: 0", true, false, ""},
		{"none updated", "DaemonSet", "", "desiredNumberScheduled: 1, currentNumberScheduled: 1, numberReady: 1, numberAvailable: 1", false, true, ""},
	} {
		object := func(status string) []byte {
			raw, err := yaml.YAMLToJSON(fmt.Appendf(nil, "{apiVersion: apps/v1, kind: %s, metadata: {generation: 2}, spec: {%s}, status: {%s}}", c.kind, c.spec, status))
			if err != nil {
				t.Fatalf("%s, %s: %v", c.kind, c.name, err)
			}
			return raw
		}
		raw := object("observedGeneration: 2, " + c.status)
		s := Health("apps", c.kind, raw)
		if (s.State == health.Ready) != c.isDone || s.Rolling != c.isRolling || s.Reason != c.reason {
			t.Errorf("%s, %s: the health is %+v", c.kind, c.name, s)
		}
		if verdict := Read(raw).Verdict; (verdict == Ready) != c.isDone {
			t.Errorf("%s, %s: the verdict is %s", c.kind, c.name, verdict)
		}
		for _, status := range []string{"observedGeneration: 1, " + c.status, ""} {
			if raw := object(status); Health("apps", c.kind, raw).State == health.Ready || Read(raw).Verdict == Ready {
				t.Errorf("%s, %s: it is ready before its controller has seen the spec, with the status %q", c.kind, c.name, status)
			}
		}
	}
}

func TestOnDeleteKeepsAnAbandonedPodAfterARollback(t *testing.T) {
	raw := []byte(`{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"generation":3},"spec":{"replicas":1,"updateStrategy":{"type":"OnDelete"}},` +
		`"status":{"observedGeneration":3,"replicas":1,"readyReplicas":1,"availableReplicas":1,"currentRevision":"a","updateRevision":"a"}}`)
	if s := Health("apps", "StatefulSet", raw); !s.IsHeld() || s.IsComplete() {
		t.Errorf("the health is %+v", s)
	}
	if verdict := Read(raw).Verdict; verdict != Unknown {
		t.Errorf("the verdict is %s", verdict)
	}
}
