package blocking

import (
	"strings"
	"testing"
	"time"
)

// leadsWith checks the first lines of the answer about the first object, from a file and from a cluster.
func leadsWith(t *testing.T, want, words string, objects ...Object) {
	t.Helper()
	expectStage(t, snapshotOf(objects...), objects[0], want, words)
	expectStage(t, after(time.Hour, objects...), objects[0], want, words)
}

const blocked = "blocked/blocked"

func TestAFailureOutranksWhatFollowsFromIt(t *testing.T) {
	top := object(t, widgets+" Widget w", "", pending)
	cause := object(t, "batch/v1 Job migrate Widget/w", older, condition("Failed", "True"))
	for _, symptom := range []Object{
		object(t, "policy/v1 PodDisruptionBudget s Widget/w", newer, `"status":{"desiredHealthy":1},`),
		object(t, "autoscaling/v2 HorizontalPodAutoscaler s Widget/w", newer, `"status":{"conditions":[{"type":"ScalingActive","status":"False","reason":"FailedGetResourceMetric"}]},`),
		object(t, "apps/v1 StatefulSet s Widget/w", newer, `"spec":{"replicas":1},`),
		object(t, "example.org/v1 Gadget s Widget/w", newer, failing("waiting for the database")),
		object(t, "v1 Pod s Widget/w", newer, `"status":{"containerStatuses":[{"ready":false,"lastState":{"terminated":{"reason":"Error","exitCode":1}}}]},`),
	} {
		leadsWith(t, blocked, "Look first at Job shop/migrate", top, symptom, cause)
	}
	invalid := object(t, widgets+" Widget w", "", failing("the licence is invalid"))
	leadsWith(t, blocked, "the licence is invalid", invalid, object(t, "v1 Pod s Widget/w", "", pending))
}

func TestAContainerThatWasStoppedIsNotTheCause(t *testing.T) {
	for ending, want := range map[string]string{`"reason":"OOMKilled","exitCode":137`: "app is not running · OOMKilled", `"reason":"Error","exitCode":2`: "app is not running · Error"} {
		pod := object(t, "v1 Pod p", "", `"spec":{"initContainers":[{"name":"proxy","restartPolicy":"Always"}]},"status":{"phase":"Failed",
			"initContainerStatuses":[{"name":"proxy","state":{"terminated":{"reason":"Error","exitCode":143}}}],
			"containerStatuses":[{"name":"app","state":{"terminated":{`+ending+`}}}]},`)
		leadsWith(t, "blocked/failed", "has failed.\nContainer "+want, pod)
		expectParts(t, textOf(snapshotOf(pod).Overview("", proceed).Lines("en", false)), want+"|!143")
	}
}

func TestAVolumeOfAnotherClaim(t *testing.T) {
	volume := func(claim, phase string) Object {
		return object(t, "v1 PersistentVolume v", "", `"spec":{"claimRef":{"kind":"PersistentVolumeClaim","namespace":"shop","name":"`+claim+`","uid":"old"}},"status":{"phase":"`+phase+`"},`)
	}
	pod := object(t, "v1 Pod p", "", `"spec":{"volumes":[{"persistentVolumeClaim":{"claimName":"c"}}]},`+pending)
	naming, plain := object(t, "v1 PersistentVolumeClaim c", "", `"spec":{"volumeName":"v"},`+pending), object(t, "v1 PersistentVolumeClaim c", "", pending)
	const earlier = "earlier PersistentVolumeClaim shop/c, with UID old"
	leadsWith(t, blocked, "Look first at PersistentVolume v|"+earlier, pod, naming, volume("c", "Released"))
	leadsWith(t, blocked, "Look first at PersistentVolume v|"+earlier, pod, plain, volume("c", "Released"))
	leadsWith(t, "unknown/unknown", earlier, volume("c", "Released"), naming)
	leadsWith(t, blocked, "another claim, shop/other", pod, naming, volume("other", "Bound"))
	provisioned := object(t, "v1 PersistentVolumeClaim c", `"annotations":{"volume.kubernetes.io/storage-provisioner":"x"},`, pending)
	leadsWith(t, blocked, "!PersistentVolume v", provisioned, volume("c", "Released"))
}

func TestALateBindingClaimWaitsForItsPod(t *testing.T) {
	claim := object(t, "v1 PersistentVolumeClaim c", "", `"spec":{"storageClassName":"late"},`+pending)
	class := object(t, "storage.k8s.io/v1 StorageClass late", "", `"volumeBindingMode":"WaitForFirstConsumer",`)
	pod := object(t, "v1 Pod p", "", `"spec":{"resources":{"requests":{"cpu":"64"}},"volumes":[{"persistentVolumeClaim":{"claimName":"c"}}]},`+unschedulable("Insufficient cpu"))
	leadsWith(t, "unknown/unused", "when a Pod uses it", claim, class)
	leadsWith(t, blocked, "Look first at Pod shop/p|Insufficient cpu|spec.resources.requests: cpu=64", claim, class, pod)
	leadsWith(t, blocked, "Insufficient cpu|cpu=64|!PersistentVolumeClaim", pod, claim, class)
}

func unschedulable(message string) string {
	return `"status":{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable","message":"` + message + `"}]},`
}

func TestADrainByTaintNamesItsBudget(t *testing.T) {
	node := func(metadata, taint string) Object {
		return object(t, "v1 Node n", metadata, `"spec":{"taints":[{"key":"`+taint+`","effect":"NoSchedule"}]},`+ready)
	}
	pod := object(t, "v1 Pod p", `"labels":{"app":"web"},`, `"spec":{"nodeName":"n"},`+ready)
	budget := object(t, "policy/v1 PodDisruptionBudget b", "", `"spec":{"minAvailable":1,"selector":{}},"status":{"disruptionsAllowed":0},`)
	draining := node("", "ToBeDeletedByScaler")
	leadsWith(t, "unknown/unknown", "shop/b · allows no eviction", draining, pod, budget)
	leadsWith(t, "blocked/deleting", "Look first at PodDisruptionBudget shop/b|spec.minAvailable: 1", node(deleting, "x"), pod, budget)
	leadsWith(t, "blocked/deleting", "PodDisruptionBudget shop/b", object(t, widgets+" Machine m", deleting, `"status":{"nodeName":"n"},`), draining, pod, budget)
	says(t, "Node n is ready|shop/b · allows no eviction", node("", "gpu"), pod, budget)
}

func TestAFinalizerShowsWhatRefersToItsObject(t *testing.T) {
	const held, stage = deleting + `"finalizers":["example.com/in-use"],`, "blocked/deleting"
	pool := object(t, widgets+" BlockPool fast", held, "")
	disk := func(metadata, rest string) Object { return object(t, widgets+" Disk d", metadata, rest) }
	for _, field := range []string{`"poolName":"fast"`, `"pool":"fast"`, `"pools":[{"name":"fast"}]`, `"poolRef":{"name":"fast"}`, `"from":{"kind":"BlockPool","name":"fast"}`} {
		leadsWith(t, stage, "in-use|Disk shop/d · still refers to it|!Look first", pool, disk("", `"spec":{`+field+`},`+ready))
	}
	for _, field := range []string{`"speed":"fast"`, `"poolRef":{"name":"fast","namespace":"other"}`, `"poolRef":{"kind":"NodePool","name":"fast"}`} {
		says(t, "!Disk", pool, disk("", `"spec":{`+field+`},`))
	}
	const names = `"spec":{"blockPoolRef":{"name":"fast"}},`
	unwell := object(t, widgets+" BlockPool fast", held, `"status":{"conditions":[{"type":"Degraded","status":"True","lastTransitionTime":"2025-01-01T00:00:00Z"}]},`)
	leadsWith(t, stage, "Disk shop/d · still refers", unwell, disk("", names))
	stuck := disk(held, names+failing("failed to detach"))
	leadsWith(t, stage, "Look first at Disk shop/d|failed to detach", pool, stuck)
	leadsWith(t, stage, "!Look first|failed to detach", stuck, pool)
	leadsWith(t, stage, "Look first at Disk shop/d", object(t, widgets+" BlockPool fast", held, failing("it has Disks: [d]")), disk("", names+ready))
	leadsWith(t, stage, "Pod shop/p · still refers", object(t, "v1 Secret s", held, ""), object(t, "v1 Pod p", "", `"spec":{"volumes":[{"secret":{"secretName":"s"}}]},`))
}

func TestDependenciesAreFollowed(t *testing.T) {
	base := object(t, widgets+" Widget base", "", failing("no such chart"))
	for _, entry := range []string{`{"name":"base"}`, `"base"`, `"shop/base"`} {
		leadsWith(t, blocked, "Look first at Widget shop/base|no such chart", object(t, widgets+" Widget w", "", `"spec":{"dependsOn":[`+entry+`]},`+pending), base)
	}
	says(t, "!shop/base", object(t, widgets+" Widget w", "", `"spec":{"steps":[{"dependsOn":["base"]}]},`+pending), base)
	leadsWith(t, blocked, "Look first at Widget shop/base", object(t, widgets+" Gadget g", "", `"spec":{"widgetName":"base"},`+pending), base)
	leadsWith(t, "unknown/unknown", "no such chart", object(t, widgets+" Gadget g", "", `"spec":{"widgetRef":{"name":"base"}},`), base)
}

func TestResourceClaimsAreFollowed(t *testing.T) {
	claim := object(t, "resource.k8s.io/v1 ResourceClaim gpu", "", `"spec":{"devices":{"requests":[{"name":"a","exactly":{"deviceClassName":"typo"}}]}},`)
	const named = `"spec":{"resourceClaims":[{"resourceClaimName":"gpu"}]},`
	for _, rest := range []string{named + unschedulable("cannot allocate all claims"),
		`"spec":{"resourceClaims":[{"resourceClaimTemplateName":"t"}]},"status":{"phase":"Pending","resourceClaimStatuses":[{"resourceClaimName":"gpu"}]},`} {
		pod := object(t, "v1 Pod p", "", rest)
		expectStage(t, after(0, pod, claim), pod, blocked, "Look first at DeviceClass typo|It does not exist")
		expectStage(t, snapshotOf(pod, claim), pod, blocked, "Look first at ResourceClaim shop/gpu|No device")
	}
	leadsWith(t, blocked, "!Look first", object(t, "v1 Pod p", "", named+unschedulable("Insufficient cpu. no new claims to deallocate")), claim)
}

func TestAMissingSecretLeadsToItsProducer(t *testing.T) {
	const mounts = `"spec":{"nodeName":"n","volumes":[{"secret":{"secretName":"db"}}]},`
	pod, event := object(t, "v1 Pod p", "", mounts+creatingContainer), warning(t, "p", "FailedMount", `secret "db" not found`, "")
	sealed := failing("the vault is sealed")
	certificate := object(t, widgets+" Certificate x", "", `"spec":{"secretName":"db"},`+sealed)
	for _, producer := range []Object{certificate,
		object(t, widgets+" SyncedSecret db", "", sealed),
		object(t, widgets+" SyncedSecret x", "", `"spec":{"target":{"name":"db"}},`+sealed),
		object(t, widgets+" Database x", "", `"spec":{"writeConnectionSecretToRef":{"name":"db"}},`+sealed),
	} {
		leadsWith(t, blocked, "Look first at "+producer.Ref.String()+"|creates Secret shop/db|the vault is sealed", pod, event, producer)
		leadsWith(t, blocked, "!Look first", producer, pod, event)
	}
	for _, other := range []Object{
		object(t, widgets+" Database db", "", sealed),
		object(t, widgets+" SyncedSecret db", "", `"spec":{"target":{"name":"elsewhere"}},`+sealed),
		object(t, widgets+" Database x", "", `"spec":{"passwordSecretRef":{"name":"db"}},`+sealed),
		object(t, widgets+" Database x", "", `"spec":{"secretName":"db"},`+failing("Secret db not found")),
	} {
		expectStage(t, after(0, pod, event, other), pod, blocked, "Look first at Secret shop/db|It does not exist")
	}
	pulling := object(t, "v1 Pod p", "", mounts+strings.Replace(creatingContainer, "ContainerCreating", "ErrImagePull", 1))
	says(t, "!Certificate", pulling, certificate)
	leadsWith(t, blocked, "Look first at Certificate", object(t, widgets+" Widget w", "", failing(`secret 'db' not found`)), certificate)

	source := after(0, pod, event)
	expectParts(t, textOf(NewOverview(source, source.All(), Complete).Lines("en", false)), "1. Secret shop/db\ndoes not exist\nBlocks Pod shop/p")
}

func TestDualStackCountsAnEndpointOnce(t *testing.T) {
	slice := func(name, family string) Object {
		return object(t, "discovery.k8s.io/v1 EndpointSlice "+name, `"labels":{"kubernetes.io/service-name":"s"},`, `"addressType":"`+family+`","endpoints":[{}],`)
	}
	says(t, "2 of 2", object(t, "v1 Service s", "", ""), slice("a", "IPv4"), slice("b", "IPv4"), slice("c", "IPv6"), slice("d", "IPv6"))
}

func TestEventsWithTruncatedNamesAreMerged(t *testing.T) {
	prefix := strings.Repeat("long.name-", 6)[:58]
	events := merged([]Event{{Count: 1, Message: `pods "` + prefix + `x7k2p" is forbidden`}, {Count: 1, Message: `pods "` + prefix + `b4n9q" is forbidden`}})
	if len(events) != 1 || events[0].Count != 2 {
		t.Errorf("%+v", events)
	}
}

func TestANodeWaitsForItsNetworkPlugin(t *testing.T) {
	node := object(t, "v1 Node n", "", failing("reason:NetworkPluginNotReady"))
	agent := object(t, "v1 Pod cni DaemonSet/cni", "", `"spec":{"nodeName":"n","hostNetwork":true},`+strings.Replace(creatingContainer, "ContainerCreating", "ErrImagePull", 1))
	app := object(t, "v1 Pod app", "", `"spec":{"nodeName":"n"},`+creatingContainer)
	leadsWith(t, blocked, "Look first at Pod shop/cni|ErrImagePull", node, agent, app)
	leadsWith(t, blocked, "Look first at Pod shop/cni", app, agent, node)
	leadsWith(t, blocked, "!Look first|ErrImagePull", agent, node, app)
	leadsWith(t, blocked, "Look first at Node n", agent, object(t, "v1 Node n", "", condition("Ready", "Unknown")))
	if v := snapshotOf(agent, app, node).Overview("", proceed); len(v.Causes) != 1 || v.First.Name != "cni" {
		t.Errorf("%+v", v.Causes)
	}
}

func TestNormalEventsAreLinksButNotCauses(t *testing.T) {
	top := object(t, widgets+" Widget w", "", pending)
	event := object(t, "v1 Event e", "", `"reason":"Applied","message":"Successfully applied Gadget g-1","involvedObject":{"uid":"w"},`)
	leadsWith(t, blocked, "Look first at Gadget shop/g-1|no disk", top, event, object(t, widgets+" Gadget g-1", "", failing("no disk")))
	says(t, "!g-1", top, event, object(t, widgets+" Gadget g-1", "", ready))
	leadsWith(t, blocked, "Gadget shop/part|This dependent has no status", top, event, object(t, widgets+" Gadget part Widget/w", "", ""))
}

func TestATemplateCanNameACustomResource(t *testing.T) {
	class := object(t, widgets+" Class c", "", `"status":{"conditions":[{"type":"Ready","status":"False","reason":"UnhealthyParts","message":"DiskReady=False"},
		{"type":"DiskReady","status":"False","reason":"DiskNotFound","message":"nothing matches"}]},`)
	pool := object(t, widgets+" Pool p", "", `"spec":{"template":{"classRef":{"name":"c"}}},`+pending)
	leadsWith(t, blocked, "Look first at Class shop/c.\nDiskReady is False", pool, class)
	expectParts(t, textOf(snapshotOf(pool, class).Overview("", proceed).Lines("en", false)), "nothing matches|!2.")
}

func TestOverviewSaysWhyAHealthyObjectIsInTheWay(t *testing.T) {
	const done = `"spec":{"nodeName":"n","volumes":[{"persistentVolumeClaim":{"claimName":"c"}}]},"status":{"phase":"Succeeded"},`
	s := snapshotOf(object(t, "v1 PersistentVolumeClaim c", deleting, ""), object(t, "v1 Pod a", "", done), object(t, "v1 Pod b", "", done))
	expectParts(t, textOf(s.Overview("", proceed).Lines("en", false)), "1. Pod shop/a and 1 more\nProtects a claim from deletion|!2.")
}
