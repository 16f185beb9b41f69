package blocking

import (
	"strings"
	"testing"
	"time"
)

// says checks the answer about the first object for the parts of want. A part that starts with "!" must be absent.
func says(t *testing.T, want string, objects ...Object) {
	t.Helper()
	got := textOf(Follow(snapshotOf(objects...), objects[0], false).Lines("en", time.Time{}, false))
	for part := range strings.SplitSeq(want, "|") {
		if part, absent := strings.CutPrefix(part, "!"); strings.Contains(got, part) == absent {
			t.Errorf("%q, absent=%v, in\n%s", part, absent, got)
		}
	}
}

func TestRunningContainersAreNamed(t *testing.T) {
	job := object(t, "batch/v1 Job j", "", `"status":{"active":1},`)
	pod := func(rest string) Object { return object(t, "v1 Pod p Job/j", "", rest) }
	const halfDone = `"status":{"containerStatuses":[{"name":"app","state":{"terminated":{"exitCode":0}}},{"name":"proxy","state":{"running":{}}}]},`
	says(t, "app exited with code 0, but proxy is still running", job, pod(`"spec":{"restartPolicy":"Never"},`+halfDone))
	says(t, "!still running", pod(halfDone))
	says(t, "wait is running, but is not ready", job,
		pod(`"status":{"phase":"Pending","initContainerStatuses":[{"name":"wait","ready":false,"state":{"running":{}}}]},`))
}

func TestAReadyPodShowsItsCrashes(t *testing.T) {
	const crashed = `"status":{"conditions":[{"type":"Ready","status":"True"}],
		"containerStatuses":[{"name":"c","ready":true,"restartCount":40,"lastState":{"terminated":{"reason":"OOMKilled"}}}]},`
	says(t, "(restarts: 40) · OOMKilled\n- Pod shop/a", object(t, "apps/v1 ReplicaSet rs", "", ""),
		object(t, "v1 Pod a ReplicaSet/rs", newer, ready), object(t, "v1 Pod b ReplicaSet/rs", older, crashed))
}

func TestAPodOfAnEarlierTemplate(t *testing.T) {
	set := object(t, "apps/v1 StatefulSet s", "", `"spec":{"replicas":1,"updateStrategy":{"type":"OnDelete"}},"status":{"updateRevision":"new"},`)
	pod := func(revision string) Object {
		const owner = `"ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"s","uid":"s"}],`
		return object(t, "v1 Pod p", owner+`"labels":{"controller-revision-hash":"`+revision+`"},`, pending)
	}
	says(t, "revision old, not new|OnDelete", set, pod("old"))
	says(t, "revision old, not new", pod("old"), set)
	says(t, "!earlier template", set, pod("new"))
}

func TestServicePorts(t *testing.T) {
	service := func(ports string) Object {
		return object(t, "v1 Service web Widget/w", "", `"spec":{"selector":{"app":"web"},"ports":[`+ports+`]},`)
	}
	pod := object(t, "v1 Pod p", `"labels":{"app":"web"},`, `"spec":{"containers":[{"ports":[{"name":"http"}]}]},`+ready)
	slice := object(t, "discovery.k8s.io/v1 EndpointSlice s", `"labels":{"kubernetes.io/service-name":"web"},`, `"ports":[{}],"endpoints":[{}],`)
	const right, wrong = `{"targetPort":"http"},{"targetPort":81}`, `{"targetPort":"tls"}`
	says(t, "web is blocked|port named tls, only http", service(wrong), pod)
	says(t, "unknown whether|port named tls", service(right+","+wrong), pod, slice)
	says(t, "web is ready|!unknown whether", service(right), pod, slice)
	says(t, "!port named", service(wrong))

	owner := object(t, widgets+" Widget w", "", ready)
	says(t, "unknown whether Widget|Service shop/web · blocked", owner, service(wrong), pod)
	says(t, "!unknown|Service shop/web · ready", owner, service(right), pod, slice)
}

func TestPodsAndTheirClaims(t *testing.T) {
	const volumes = `"volumes":[{"persistentVolumeClaim":{"claimName":"c"}}]`
	claim := func(metadata, rest string) Object { return object(t, "v1 PersistentVolumeClaim c", metadata, rest) }
	unscheduled := func(message string) Object {
		return object(t, "v1 Pod p", "", `"spec":{"nodeSelector":{"disk":"ssd"},"containers":[{"name":"c","resources":{"requests":{"cpu":"64"}}}],`+volumes+`},
			"status":{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable","message":"`+message+`"}]},`)
	}
	says(t, "!Look first|cpu=64|disk=ssd|PersistentVolumeClaim shop/c", unscheduled("2 Insufficient cpu"), claim("", pending))
	says(t, "Look first at PersistentVolumeClaim", unscheduled("unbound immediate PersistentVolumeClaims"), claim("", pending))

	done := object(t, "v1 Pod p Job/j", "", `"spec":{"nodeName":"n",`+volumes+`},"status":{"phase":"Succeeded"},`)
	says(t, "Owned by Job shop/j · completed|Phase Succeeded|!ready", claim(deleting, ""), done)
	says(t, "ReadWriteOnce", done, claim("", `"status":{"phase":"Bound","accessModes":["ReadWriteOnce"]},`))
}

func TestReferencesClaimOnlyWhatIsKnown(t *testing.T) {
	widget := func(rest string) Object { return object(t, widgets+" Widget w", "", rest) }
	says(t, "- web · in spec.scaleTargetRef|!ScaleTarget ", widget(`"spec":{"scaleTargetRef":{"name":"web"}},`))
	says(t, "in spec.serviceName|!· unknown", widget(`"spec":{"serviceName":"s"},`), object(t, "v1 Service s", "", `"spec":{"ports":[{"port":80}]},`))
	says(t, "- Pod shop/p · in status.applied · blocked|!shop/remote|!Look first",
		widget(`"status":{"phase":"Failed","applied":[{"kind":"Pod","name":"p"},{"kind":"Pod","name":"remote"}]},`), object(t, "v1 Pod p", "", pending))
	says(t, "has no status", object(t, "v1 ConfigMap c", "", ""))
}

func TestOverviewPrefersTheWarningWithTheCause(t *testing.T) {
	s := snapshotOf(object(t, "v1 Pod p", "", pending))
	for i, message := range []string{"Failed to pull image: not found", "Error: ErrImagePull", "Error: ImagePullBackOff"} {
		s.Add(object(t, "v1 Event "+strings.Repeat("e", i+1), "", `"type":"Warning","reason":"Failed","involvedObject":{"uid":"p"},"message":"`+message+`",`))
	}
	if got := textOf(s.Overview("", func(int, int) bool { return true }).Lines("en", false)); !strings.Contains(got, "not found") {
		t.Error(got)
	}
}
