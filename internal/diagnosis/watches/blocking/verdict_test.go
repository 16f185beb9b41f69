package blocking

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/kube/conventions"
)

const (
	failed = `"status":{"phase":"Failed","reason":"Evicted"},`
	older  = `"creationTimestamp":"2026-01-01T00:00:00Z",`
	newer  = `"creationTimestamp":"2026-01-02T00:00:00Z",`
)

var ready = condition("Ready", "True")

func textOf(lines []Line) (s string) {
	for _, l := range lines {
		s += l.Text + "\n"
	}
	return s
}

func TestRelatedObjectsDecideTheVerdict(t *testing.T) {
	o := func(head, metadata, rest string) Object { return object(t, head, metadata, rest) }
	service := o("v1 Service web", "", `"spec":{"selector":{"app":"web"},"ports":[{"port":80}]},`)
	slice := func(content string) Object {
		return o("discovery.k8s.io/v1 EndpointSlice s", `"labels":{"kubernetes.io/service-name":"web"},`, content)
	}
	check := func(name, want string, objects ...Object) {
		t.Helper()
		story := Follow(snapshotOf(objects...), objects[0], false)
		got := textOf(story.Lines("en", time.Time{}, false))
		for part := range strings.SplitSeq(want, "|") {
			if strings.Count(got, part) != 1 {
				t.Errorf("%s: want %q once in\n%s", name, part, got)
			}
		}
		if zh := textOf(story.Lines("zh", time.Time{}, true)); strings.Contains(zh, "{") || !strings.Contains(zh, "未检查") {
			t.Errorf("%s in Chinese:\n%s", name, zh)
		}
	}
	check("below a ready dependent", "Look first at Pod shop/p",
		o(widgets+" Widget w", "", ready), o("apps/v1 ReplicaSet rs Widget/w", "", `"spec":{"replicas":0},`), o("v1 Pod p ReplicaSet/rs", deleting, ""))
	check("an evicted Pod", "Look first at Pod shop/live|shop/old · failed earlier|Evicted",
		o("apps/v1 ReplicaSet rs", "", ""), o("v1 Pod old ReplicaSet/rs", newer, failed), o("v1 Pod live ReplicaSet/rs", older, pending))
	check("a complete Job", "Job shop/j has completed", o("batch/v1 Job j", "", condition("Complete", "True")), o("v1 Pod p Job/j", "", failed))
	check("a running Job", "Job shop/j is running", o("batch/v1 Job j", "", `"status":{"active":1},`), o("v1 Pod p Job/j", "", failed), o("v1 Pod q Job/j", "", ready))
	check("a failed Job", "Look first at Pod shop/last",
		o("batch/v1 Job j", "", condition("Failed", "True")), o("v1 Pod first Job/j", older, failed), o("v1 Pod last Job/j", newer, failed))
	check("a failed step", "Look first at Pod shop/a", o(widgets+" Widget w", "", pending), o("v1 Pod a Widget/w", older, failed), o("v1 Pod b Widget/w", newer, ready))
	check("a deleting owner", "Look first at Widget shop/b", o(widgets+" Widget a", deleting, ""), o(widgets+" Widget b Widget/a", deleting, ""))
	check("a terminating CRD", "Look first at Widget shop/w",
		o("apiextensions.k8s.io/v1 CustomResourceDefinition c", deleting, `"spec":{"group":"example.com","names":{"kind":"Widget"}},`), o(widgets+" Widget w", "", ready))
	check("a dead API", "Look first at APIService a",
		o("v1 Namespace shop", deleting, condition("NamespaceDeletionDiscoveryFailure", "True")), o("apiregistration.k8s.io/v1 APIService a", "", condition("Available", "False")))
	const names = `"spec":{"gadgetRef":{"name":"g"},"secretName":"s"},`
	gadget := o("example.org/v1 Gadget g", "", `"spec":{"widgetRef":{"name":"w"}},`+pending)
	check("a reference", "Look first at Gadget shop/g|Secret shop/s · in spec.secretName · not in the file", o(widgets+" Widget w", "", names+pending), gadget)
	check("a reference of a ready object", "w is ready|Gadget shop/g", o(widgets+" Widget w", "", names+ready), gadget)
	check("a Service alone", "unknown whether|app=web", service)
	check("a Service with an endpoint", "web is ready", service, slice(`"ports":[{}],"endpoints":[{}],`))
	check("a Service with a blocked Pod and an endpoint", "unknown whether|a problem: Blocked Pods: 1 of 1|Pod shop/p · selected · blocked|Unhealthy", service,
		slice(`"ports":[{}],"endpoints":[{}],`), o("v1 Pod p", `"labels":{"app":"web"},`, pending),
		o("v1 Event e", "", `"type":"Warning","reason":"Unhealthy","involvedObject":{"uid":"p"},`))
	check("a wrong port name", "web is blocked", service, slice(`"endpoints":[{}],`))
	check("an Ingress", "Look first at Pod shop/p", o("networking.k8s.io/v1 Ingress i", "", `"spec":{"defaultBackend":{"service":{"name":"web"}}},`),
		service, o("v1 Pod p", `"labels":{"app":"web"},`, pending))
	const aboutNode = `{"kind":"Node","name":"n","uid":"n"},`
	check("a Node", "Node n is ready|Pod shop/p|Rebooted ×2 · up", o("v1 Node n", `"uid":"u",`, ready), o("v1 Pod p", "", `"spec":{"nodeName":"n"},`+pending),
		o("events.k8s.io/v1 Event e", "", `"type":"Warning","reason":"Rebooted","note":"up","deprecatedCount":2,"regarding":`+aboutNode),
		o("v1 Event e", "", `"type":"Warning","reason":"Rebooted","message":"up","count":2,"involvedObject":`+aboutNode),
		o("v1 Event old", "", `"type":"Warning","reason":"Rebooted","message":"up","involvedObject":{"kind":"Node","name":"n","uid":"earlier"},`))
	check("a crash", "(restarts: 4) · OOMKilled · exit code 137",
		o("v1 Pod p", "", `"status":{"containerStatuses":[{"name":"c","restartCount":4,"lastState":{"terminated":{"reason":"OOMKilled","exitCode":137}}}]},`))
	check("one error", "over the quota|Condition QuotaError", o(widgets+" Widget w", "", `"status":{"conditions":[{"type":"QuotaError","message":"pod web-x7k2p is over the quota"}]},`),
		o("v1 Event e", "", `"message":"Error creating: pod web-b4n9q is over the quota","involvedObject":{"uid":"w"},`))
}

type forbidding struct{ *Snapshot }

func (forbidding) Dependents(Object, func(Object)) Coverage { return Partial }

func TestUnreadDependentsRuleOutAnAllClear(t *testing.T) {
	top := object(t, widgets+" Widget w", "", ready)
	s := snapshotOf(top)
	if got := Follow(forbidding{s}, top, false).Verdict; got != conventions.Unknown {
		t.Errorf("with forbidden dependents, it is %s", got)
	}
	for i := range usualLimits.kept + 1 {
		s.Add(object(t, fmt.Sprintf("%s Widget w%d Widget/w", widgets, i), "", ready))
	}
	usual, all := Follow(s, top, false), Follow(s, top, true)
	if usual.Verdict != conventions.Unknown || len(usual.Lines("en", time.Time{}, false)) > 30 {
		t.Errorf("with too many dependents:\n%s", textOf(usual.Lines("en", time.Time{}, false)))
	}
	if listed := strings.Count(textOf(all.Lines("en", time.Time{}, true)), "- Widget"); all.Verdict != conventions.Ready || listed != s.Len()-1 {
		t.Errorf("with all, it is %s and lists %d", all.Verdict, listed)
	}
}

func TestOverview(t *testing.T) {
	o := func(head, rest string) Object { return object(t, head, "", rest) }
	v := snapshotOf(o("v1 Pod alone", `"status":{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"True"}]},`),
		o("v1 Event over", `"type":"Warning","reason":"FailedScheduling","involvedObject":{"uid":"alone"},`),
		o("apps/v1 ReplicaSet rs", ""), o("v1 Pod a ReplicaSet/rs", pending), o("v1 Pod b ReplicaSet/rs", pending),
		o("v1 Pod old ReplicaSet/rs", failed), o("v1 Pod fine", ready), o(widgets+" Widget odd", `"status":{"phase":"Odd"},`),
	).Overview("", func(int, int) bool { return true })
	const want = `4 blocked · 1 ready · 1 unknown · 1 failed earlier
1. Pod shop/a and 1 more
Phase Pending
Blocks ReplicaSet shop/rs
2. Pod shop/alone
Phase Pending
Unknown, but worth a look:
Widget shop/odd · Phase Odd
`
	if got := textOf(v.Lines("en", false)); !strings.HasPrefix(got, want) {
		t.Error(got)
	}
}

func TestStoreReturnsEveryValue(t *testing.T) {
	var s store
	var spans []span
	value := func(i int) string { return strings.Repeat(fmt.Sprintf("%4d", i), blockSize/8) }
	for i := range 2*(plainBlocks+cachedBlocks) + 9 {
		spans = append(spans, s.add([]byte(value(i))))
	}
	for i := range 2 * len(spans) {
		if i %= len(spans); string(s.get(spans[i])) != value(i) {
			t.Fatalf("value %d differs", i)
		}
	}
}

func TestAllShowsTheEventsOfReadyRelatives(t *testing.T) {
	top := object(t, widgets+" Widget w", "", ready)
	s := snapshotOf(top, object(t, "v1 Pod p Widget/w", "", ready),
		object(t, "v1 Event e", "", `"type":"Warning","reason":"Unhealthy","involvedObject":{"uid":"p"},`))
	if got := textOf(Follow(s, top, true).Lines("en", time.Time{}, true)); !strings.Contains(got, "Unhealthy") {
		t.Errorf("the Pod's Event is missing:\n%s", got)
	}
}

func TestAnUnknownVerdictFollowsTheFacts(t *testing.T) {
	const unknown = "It is unknown whether Widget shop/w is ready.\n"
	for _, c := range []struct{ metadata, rest, want string }{
		{`"generation":2,"finalizers":["a/b"],`, ready, "Widget shop/w reports:\nReady is True\nFinalizer a/b\n" + unknown +
			"The status does not say whether it describes the current generation, 2\n"},
		{`"generation":2,`, `"status":{"observedGeneration":2,"members":3},`, "Widget shop/w reports:\nmembers: 3 · Generation 2, observed 2\n" + unknown +
			"Its status has no conventional sign of success, such as a Ready condition\n"},
		{"", `"status":{"state":"Exists"},`, "Widget shop/w reports:\nstate: Exists\n" + unknown + "This can be normal or a problem: state: Exists\n"},
		{"", "", unknown + "No status, so it is unknown whether a controller has seen it\n"},
	} {
		o := object(t, widgets+" Widget w", c.metadata, c.rest)
		got, _, _ := strings.Cut(textOf(Follow(snapshotOf(o), o, false).Lines("en", time.Time{}, false)), "Not checked")
		if got != c.want {
			t.Errorf("got\n%swant\n%s", got, c.want)
		}
	}
}

func TestAllPrintsEveryValueOfAStatus(t *testing.T) {
	o := object(t, widgets+" Widget w", `"generation":7007,`, `"status":{"parents":[{"parentRef":{"name":"v1v","sectionName":"v2v"},"conditions":[
		{"type":"Accepted","status":"True","reason":"v3v","observedGeneration":7007,"lastUpdateTime":"v4v","lastHeartbeatTime":"v5v"}]}]},`)
	story := Follow(snapshotOf(o), o, true)
	usual, all := textOf(story.Lines("en", time.Time{}, false)), textOf(story.Lines("en", time.Time{}, true))
	for value, isUsual := range map[string]bool{"v1v": true, "v2v": false, "v3v": true, "v4v": false, "v5v": false, "7007": false} {
		if !strings.Contains(all, value) || strings.Contains(usual, value) != isUsual {
			t.Errorf("%s in\n%s\nand in\n%s", value, usual, all)
		}
	}
}
