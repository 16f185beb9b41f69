package clients

import (
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

var choice = regexp.MustCompile(`<[^<>]*>`)

// expand returns every text that choices such as <a|b> allow.
func expand(pattern string) (all []string) {
	at := choice.FindStringIndex(pattern)
	if at == nil {
		return []string{pattern}
	}
	for option := range strings.SplitSeq(pattern[at[0]+1:at[1]-1], "|") {
		all = append(all, expand(pattern[:at[0]]+option+pattern[at[1]:])...)
	}
	return all
}

func verdicts(t *testing.T, kind, fields string) (ours conventions.Verdict, theirs status.Status) {
	version, kind, _ := strings.Cut(kind, " ")
	raw := []byte(`{"apiVersion":"` + version + `","kind":"` + kind + `","metadata":{"generation":2},` + strings.Join(strings.Fields(fields), "") + "}")
	var u unstructured.Unstructured
	if err := u.UnmarshalJSON(raw); err != nil {
		t.Fatal(err)
	}
	result, err := status.Compute(&u)
	if err != nil {
		t.Fatal(err)
	}
	return conventions.Read(raw).Verdict, result.Status
}

func TestBuiltInKindsAgreeWithKstatus(t *testing.T) {
	const workload = `"status":{"observedGeneration":<1|2>,"replicas":<2|3>,"readyReplicas":<0|1|2>,`
	for kind, pattern := range map[string]string{
		"apps/v1 Deployment": `"spec":{"replicas":2,"progressDeadlineSeconds":600},` + workload + `"updatedReplicas":<0|1|2>,"availableReplicas":<0|1|2>,
			"conditions":[{"type":"Available","status":"<True|False>"},
			{"type":"Progressing","status":<"True","reason":"NewReplicaSetAvailable"|"True","reason":"ReplicaSetUpdated"|"False","reason":"ProgressDeadlineExceeded">}]}`,
		"apps/v1 ReplicaSet": `"spec":{"replicas":2},` + workload + `"fullyLabeledReplicas":2,"availableReplicas":<0|1|2>,"conditions":[<|{"type":"ReplicaFailure","status":"True"}>]}`,
		"apps/v1 StatefulSet": `"spec":{"replicas":2<|,"updateStrategy":{"rollingUpdate":{"partition":1}}>},` + workload + `"currentRevision":"a",
			<"updateRevision":"a","currentReplicas":2,"updatedReplicas":2|"updateRevision":"b","currentReplicas":1,"updatedReplicas":1|"updateRevision":"b","currentReplicas":2>}`,
		"apps/v1 DaemonSet": `"status":{<|"observedGeneration":1,|"observedGeneration":2,>"desiredNumberScheduled":2,"currentNumberScheduled":2,
			"updatedNumberScheduled":<0|1|2>,"numberAvailable":<0|1|2>,"numberReady":<0|1|2>}`,
		"batch/v1 Job":             `"status":{"conditions":[{"type":"<Complete|Failed|Suspended>","status":"<True|False>"}]}`,
		"v1 Pod":                   `"status":{"phase":"<Pending|Running|Succeeded>","conditions":[{"type":"<Ready|PodScheduled>","status":"<True|False>"}]}`,
		"v1 PersistentVolumeClaim": `"status":{"phase":"<Pending|Bound|Lost>"}`,
		"apiextensions.k8s.io/v1 CustomResourceDefinition": `"status":{"conditions":[{"type":"NamesAccepted","status":"<True|False>"},
			{"type":"Established","status":"<True|False>"}]}`,
	} {
		for _, fields := range expand(pattern) {
			if ours, theirs := verdicts(t, kind, fields); (ours == conventions.Ready) != (theirs == status.CurrentStatus) {
				t.Errorf("%s is %s, but kstatus says %s: %s", kind, ours, theirs, fields)
			}
		}
	}
}

// kstatus asks whether an apply has been processed, and not whether the object works.
func TestWhereKstatusDiffers(t *testing.T) {
	for kind, fields := range map[string]string{
		"v1 Pod":              `"status":{"phase":"Failed"}`,
		"batch/v1 Job":        `"status":{"active":1,"startTime":"2026-01-01T00:00:00Z"}`,
		"v1 Service":          `"spec":{"type":"LoadBalancer","clusterIP":"10.0.0.1"}`,
		"apps/v1 StatefulSet": `"spec":{"replicas":1,"updateStrategy":{"type":"OnDelete"}},"status":{"observedGeneration":2}`,
	} {
		if ours, theirs := verdicts(t, kind, fields); ours == conventions.Ready || theirs != status.CurrentStatus {
			t.Errorf("%s is %s, and kstatus says %s", kind, ours, theirs)
		}
	}
}
