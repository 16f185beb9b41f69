package blocking

import (
	"strings"
	"testing"
	"time"
)

// says checks the answer about the first object for the parts of want. A part that starts with "!" must be absent.
func says(t *testing.T, want string, objects ...Object) {
	t.Helper()
	expectParts(t, textOf(Follow(snapshotOf(objects...), objects[0], false).Lines("en", time.Time{}, false)), want)
}

func saysWithAll(t *testing.T, want string, objects ...Object) {
	t.Helper()
	expectParts(t, textOf(Follow(snapshotOf(objects...), objects[0], true).Lines("en", time.Time{}, true)), want)
}

func expectParts(t *testing.T, got, want string) {
	t.Helper()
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
	saysWithAll(t, "!unknown|Service shop/web · ready", owner, service(right), pod, slice)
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
	saysWithAll(t, "ReadWriteOnce", done, claim("", `"spec":{"accessModes":["ReadWriteOnce"]},"status":{"phase":"Bound"},`))
}

func TestReferencesClaimOnlyWhatIsKnown(t *testing.T) {
	widget := func(rest string) Object { return object(t, widgets+" Widget w", "", rest) }
	says(t, "- web · in spec.scaleTargetRef|!ScaleTarget ", widget(`"spec":{"scaleTargetRef":{"name":"web"}},`))
	says(t, "in spec.serviceName|!· unknown", widget(`"spec":{"serviceName":"s"},`), object(t, "v1 Service s", "", `"spec":{"ports":[{"port":80}]},`))
	says(t, "Pod shop/p · in status.applied · blocked|!shop/remote|!Look first",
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

func TestAServiceNamesThePodThatItsSelectorMisses(t *testing.T) {
	service := object(t, "v1 Service web", "", `"spec":{"selector":{"app":"web","tier":"front"}},`)
	pod := func(name, labels string) Object { return object(t, "v1 Pod "+name, `"labels":{`+labels+`},`, ready) }
	other := pod("db", `"app":"db"`)
	says(t, "most similar Pod, p, has the labels app=web\n", service, other, pod("p", `"app":"web"`))
	says(t, "most similar Pod, p,", service, other, pod("p", `"app.kubernetes.io/name":"web"`))
	says(t, "most similar Pod, p,", service, other, pod("p", `"app":"webapp"`))
	says(t, "!most similar", service, other, pod("p", `"run":"shell"`))
	says(t, "!most similar", service, other, pod("p", `"app":"web","tier":"front"`))
}

func TestPortNumbers(t *testing.T) {
	service := func(spec string) Object {
		return object(t, "v1 Service web", "", `"spec":{"selector":{"app":"web"},`+spec+`},`)
	}
	pod := func(containers string) Object {
		return object(t, "v1 Pod p", `"labels":{"app":"web"},`, `"spec":{"containers":[`+containers+`]},`+ready)
	}
	slice := object(t, "discovery.k8s.io/v1 EndpointSlice s", `"labels":{"kubernetes.io/service-name":"web"},`, `"ports":[{}],"endpoints":[{}],`)
	const declares = `{"ports":[{"containerPort":8080}]}`
	wrong, right := service(`"ports":[{"port":80}]`), service(`"ports":[{"port":80,"name":"http","targetPort":8080},{"port":81}]`)
	says(t, "unknown whether|targets port 80, but its Pods declare only 8080", wrong, pod(declares), slice)
	says(t, "!declare", wrong, pod(declares+",{}"), slice)
	says(t, "!declare", service(`"clusterIP":"None","ports":[{"port":80}]`), pod(declares), slice)
	says(t, "!declare|!unknown whether", right, pod(declares), slice)

	ingress := func(ports ...string) Object {
		backends := `{"backend":{"service":{"name":"web","port":` + strings.Join(ports, `}}},{"backend":{"service":{"name":"web","port":`) + `}}}`
		return object(t, "networking.k8s.io/v1 Ingress i", "",
			`"spec":{"rules":[{"http":{"paths":[`+backends+`]}}]},"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.1"}]}},`)
	}
	says(t, "Ingress shop/i is ready", ingress(`{"number":80}`, `{"name":"http"}`), right, pod(declares), slice)
	says(t, "unknown whether|web has no port 8080, only 80, 81, http", ingress(`{"number":80}`, `{"number":8080}`), right, pod(declares), slice)
}

func TestACordonedNodeNamesTheBudgetsThatStopADrain(t *testing.T) {
	node := func(spec string) Object { return object(t, "v1 Node n", "", spec+ready) }
	pod := object(t, "v1 Pod p", `"labels":{"app":"web"},`, `"spec":{"nodeName":"n"},`+ready)
	budget := func(name, app, allowed string) Object {
		return object(t, "policy/v1 PodDisruptionBudget "+name, "",
			`"spec":{"maxUnavailable":0,"selector":{"matchLabels":{"app":"`+app+`"}}},"status":{"disruptionsAllowed":`+allowed+`},`)
	}
	cache := object(t, "v1 Pod q", `"labels":{"app":"cache"},`, `"spec":{"nodeName":"n"},`+ready)
	others := []Object{pod, cache, budget("strict", "web", "0"), budget("lax", "cache", "1"), budget("elsewhere", "db", "0")}
	says(t, "shop/strict · allows no eviction|spec.maxUnavailable: 0|!lax|!elsewhere|!strict and 1 more", append([]Object{node(`"spec":{"unschedulable":true},`)}, others...)...)
	says(t, "!PodDisruptionBudget", append([]Object{node("")}, others...)...)
}

func TestABlockedReferenceGivesItsReasonEvenIfItDoesNotBlock(t *testing.T) {
	says(t, "Widget shop/w is ready|no such class", object(t, widgets+" Widget w", "", `"spec":{"claimName":"c"},`+ready),
		object(t, "v1 PersistentVolumeClaim c", "", pending),
		object(t, "v1 Event e", "", `"type":"Warning","reason":"ProvisioningFailed","message":"no such class","involvedObject":{"uid":"c"},`))
}

func TestSettingsThatExplainAState(t *testing.T) {
	says(t, "spec.containers[c].resources.limits.memory: 64Mi|!1Gi", object(t, "v1 Pod p", "",
		`"spec":{"containers":[{"name":"c","resources":{"limits":{"memory":"64Mi"}}},{"name":"d","resources":{"limits":{"memory":"1Gi"}}}]},
		"status":{"containerStatuses":[{"name":"c","restartCount":1,"lastState":{"terminated":{"reason":"OOMKilled"}}}]},`))
	says(t, "spec.schedulerName: batch", object(t, "v1 Pod p", "", `"spec":{"schedulerName":"batch"},`+pending))
	says(t, "!schedulerName", object(t, "v1 Pod p", "", `"spec":{"schedulerName":"default-scheduler"},`+pending))
	says(t, "partition: 2|!RollingUpdate", object(t, "apps/v1 StatefulSet s", "",
		`"spec":{"replicas":3,"updateStrategy":{"type":"RollingUpdate","rollingUpdate":{"partition":2}}},`))
	says(t, "has not processed any generation yet", object(t, "apps/v1 Deployment d", `"generation":1,`, `"status":{},`))
	says(t, "has not processed generation 3; the status is for generation 2", object(t, "apps/v1 Deployment d", `"generation":3,`, `"status":{"observedGeneration":2},`))
	says(t, "shop is ready|The objects in Namespace shop", object(t, "v1 Namespace shop", "", `"status":{"phase":"Active"},`))
}

func TestPodsThatAWorkloadSelectsButDoesNotOwn(t *testing.T) {
	deployment := object(t, "apps/v1 Deployment web", "", `"spec":{"selector":{"matchLabels":{"app":"web"}}},`)
	const labels = `"labels":{"app":"web","pod-template-hash":"abc"},`
	own, other := object(t, "v1 Pod own ReplicaSet/web-abc", labels, pending), object(t, "v1 Pod other Job/j", labels, pending)
	says(t, "Look first at Pod shop/own|- Pod shop/other · matches the selector, but is not its own · Owned by Job shop/j", deployment, own, other)
	says(t, "Look first at Pod shop/own|!selected|!its own", deployment, object(t, "apps/v1 ReplicaSet web-abc Deployment/web", "", ""), own)
}

func TestTheHolderOfAHostPort(t *testing.T) {
	ports := func(port string) string { return `"containers":[{"ports":[{"hostPort":` + port + `}]}]` }
	waiting := object(t, "v1 Pod p", "", `"spec":{`+ports("9100")+`,"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":
		{"nodeSelectorTerms":[{"matchFields":[{"key":"metadata.name","operator":"In","values":["n"]}]}]}}}},
		"status":{"conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable","message":"1 node(s) didn't have free ports"}]},`)
	on := func(name, node, port, status string) Object {
		return object(t, "v1 Pod "+name, "", `"spec":{"nodeName":"`+node+`",`+ports(port)+`},`+status)
	}
	says(t, "Look first at Pod shop/holder|hostPort: 9100/TCP|!Pod shop/x|!more", waiting,
		on("x1", "m", "9100", ready), on("x2", "n", "9101", ready), on("x3", "n", "9100", failed), on("holder", "n", "9100", ready))
}

func TestAnIngressWhoseClassIsMissing(t *testing.T) {
	ingress := func(status string) Object {
		return object(t, "networking.k8s.io/v1 Ingress i Widget/w", "", `"spec":{"ingressClassName":"c"},`+status)
	}
	for _, c := range []struct{ owner, ingress, want string }{
		{pending, "", "Widget shop/w is blocked. Look first at IngressClass c."},
		{ready, "", "is not in use"},
		{ready, `"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.1"}]}},`, "Widget shop/w is ready."},
	} {
		owner := object(t, widgets+" Widget w", "", c.owner)
		story := Follow(cluster{Snapshot: snapshotOf(owner, ingress(c.ingress))}, owner, false)
		if got := textOf(story.Lines("en", time.Time{}, false)); !strings.Contains(got, c.want) {
			t.Errorf("want %q in\n%s", c.want, got)
		}
	}
}

func TestARolloutShowsItsStrategy(t *testing.T) {
	deployment := func(status string) Object {
		return object(t, "apps/v1 Deployment d", "", `"spec":{"replicas":1,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1}}},"status":{`+status+`},`)
	}
	says(t, "Replicas of an earlier template: 1|RollingUpdate|maxSurge=1", deployment(`"replicas":2,"updatedReplicas":1,"readyReplicas":1`))
	says(t, "!earlier template|!RollingUpdate", deployment(`"replicas":1,"updatedReplicas":1`))

	set := func(policy string) Object {
		return object(t, "apps/v1 StatefulSet s", "", `"spec":{"podManagementPolicy":"`+policy+`","updateStrategy":{"type":"RollingUpdate"},
			"template":{"spec":{"containers":[{"name":"c","image":"db:2"}]}}},"status":{"updateRevision":"new"},`)
	}
	pod := object(t, "v1 Pod p StatefulSet/s", `"labels":{"controller-revision-hash":"old"},`, `"spec":{"containers":[{"name":"c","image":"db:1"}]},`+pending)
	says(t, "image db:1, but the template has db:2|the update waits", set("OrderedReady"), pod)
	says(t, "!the update waits", set("Parallel"), pod)
}

func TestAStatusWithoutAReasonPointsToItsWriter(t *testing.T) {
	const managed = `"managedFields":[{"manager":"operator","fieldsV1":{"f:status":{}}},{"manager":"kubectl","fieldsV1":{"f:spec":{}}}],`
	widget := func(status string) Object { return object(t, widgets+" Widget w", managed, status) }
	says(t, `Read the log of "operator"`, widget(pending))
	says(t, `Read the log of "operator"`, widget(`"status":{"members":0},`))
	says(t, "!the log", widget(failing("no disk")))
	says(t, "!the log", widget(ready))
}

func TestRepeatedAndMergedMessagesSaySo(t *testing.T) {
	event := func(name, message string) Object {
		return object(t, "v1 Event "+name, "", `"reason":"Created","message":"`+message+`","involvedObject":{"uid":"w"},`)
	}
	const message = "the database does not accept connections"
	says(t, "Created ×2 · Created pod: web-b4n9q (and similar messages)|!Created ×1",
		object(t, widgets+" Widget w", "", failing(message)), event("a", "Created pod: web-x7k2p"), event("b", "Created pod: web-b4n9q"), event("c", message))
	says(t, "the database does not … (as above)", object(t, widgets+" Widget w", "", pending),
		object(t, widgets+" Gadget a Widget/w", "", failing(message)), object(t, widgets+" Gizmo b Widget/w", "", failing(message)))
}

func TestOverviewGivesEachRootsReason(t *testing.T) {
	v := snapshotOf(object(t, widgets+" Widget w", "", `"status":{"state":"pending","reason":"wrong status code 404"},`),
		object(t, "v1 PersistentVolumeClaim c", deleting, ""),
		object(t, "v1 Pod done", "", `"spec":{"nodeName":"n","volumes":[{"persistentVolumeClaim":{"claimName":"c"}}]},"status":{"phase":"Succeeded"},`),
		object(t, "v1 Service s", "", `"spec":{"selector":{"app":"web"},"ports":[{"port":80}]},`),
		object(t, "v1 Pod p", `"labels":{"app":"web"},`, `"spec":{"containers":[{"ports":[{"containerPort":81}]}]},`+ready),
		object(t, "v1 Endpoints s", "", `"subsets":[{"addresses":[{}]}],`),
	).Overview("", func(int, int) bool { return true })
	got := textOf(v.Lines("en", false))
	for _, want := range []string{"state: pending · reason: wrong status code 404", "PersistentVolumeClaim shop/c · Being deleted", "Service shop/s · The Service targets port 80"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}
