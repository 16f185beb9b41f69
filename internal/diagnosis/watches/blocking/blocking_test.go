package blocking

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
)

// object makes an object from "[GROUP/]VERSION KIND NAME [OWNERKIND/OWNER]". Its UID is its name.
func object(t *testing.T, head, metadata, rest string) Object {
	t.Helper()
	w := strings.Fields(head)
	if !slices.Contains([]string{"Namespace", "Node", "PersistentVolume", "APIService", "StorageClass", "CustomResourceDefinition"}, w[1]) {
		metadata += `"namespace":"shop",`
	}
	if len(w) > 3 {
		kind, name, _ := strings.Cut(w[3], "/")
		version := map[string]string{"Widget": widgets, "Deployment": "apps/v1", "DaemonSet": "apps/v1", "ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "Job": "batch/v1", "CronJob": "batch/v1"}[kind]
		metadata += fmt.Sprintf(`"ownerReferences":[{"apiVersion":%q,"kind":%q,"name":%q,"uid":%[3]q}],`, version, kind, name)
	}
	o, err := changes.ParseObject(fmt.Appendf(nil, `{%s"apiVersion":%q,"kind":%q,"metadata":{%[5]s"uid":%[4]q,"name":%[4]q}}`, rest, w[0], w[1], w[2], metadata), changes.Type{})
	if err != nil {
		t.Fatal(err)
	}
	return Wrap(o)
}

const (
	widgets  = "example.com/v1"
	deleting = `"deletionTimestamp":"2026-01-01T00:00:30Z","deletionGracePeriodSeconds":30,`
	pending  = `"status":{"phase":"Pending"},`
)

func snapshotOf(objects ...Object) *Snapshot {
	s := &Snapshot{}
	for _, o := range objects {
		s.Add(o)
	}
	return s
}

func condition(name, status string) string {
	return fmt.Sprintf(`"status":{"conditions":[{"type":%q,"status":%q}]},`, name, status)
}

func TestUnfinished(t *testing.T) {
	for _, c := range []struct {
		head, metadata, rest string
		want                 bool
	}{
		{widgets + " Widget w", "", condition("Ready", "False"), true},
		{widgets + " Widget w", "", condition("Ready", "Unknown"), true},
		{widgets + " Widget w", "", condition("Ready", "True"), false},
		{widgets + " Widget w", "", condition("Degraded", "True"), true},
		{widgets + " Widget w", "", condition("Degraded", "False"), false},
		{widgets + " Widget w", "", condition("Paused", "False"), false},
		{widgets + " Widget w", "", condition("Progressing", "False"), false},
		{"apps/v1 Deployment d", "", condition("Progressing", "False"), true},
		{widgets + " Widget w", "", "", false},
		{widgets + " Widget w", "", `"status":{"conditions":{"Ready":false},"observedGeneration":"abc"},`, false},
		{widgets + " Widget w", `"generation":3,`, `"status":{"observedGeneration":2},`, true},
		{widgets + " Widget w", `"generation":3,`, `"status":{"observedGeneration":3},`, false},
		{widgets + " Widget w", `"finalizers":["a/b"],`, "", false},
		{widgets + " Widget w", deleting, "", true},
		{"apps/v1 Deployment d", "", `"spec":{"replicas":0},`, false},
		{"apps/v1 Deployment d", "", `"spec":{"replicas":2},"status":{"readyReplicas":2,"updatedReplicas":1},`, true},
		{"apps/v1 StatefulSet s", "", `"spec":{"replicas":2},"status":{"readyReplicas":1},`, true},
		{"apps/v1 DaemonSet d", "", `"status":{"desiredNumberScheduled":2,"numberReady":2,"updatedNumberScheduled":2},`, false},
		{"apps/v1 DaemonSet d", "", `"status":{"desiredNumberScheduled":2,"numberReady":2},`, true}, // none is updated
		{"batch/v1 Job j", "", condition("Complete", "True"), false},
		{"batch/v1 Job j", "", "", true},
		{"v1 Pod p", "", `"status":{"phase":"Succeeded","conditions":[{"type":"Ready","status":"False"}],"containerStatuses":[{"state":{"terminated":{"exitCode":0}}}]},`, false},
		{"v1 Pod p", "", `"status":{"phase":"Running","containerStatuses":[{"state":{"waiting":{"reason":"CrashLoopBackOff"}}}]},`, true},
	} {
		if s := object(t, c.head, c.metadata, c.rest).state(); s.Unfinished() != c.want {
			t.Errorf("%s {%s%s}: unfinished is %t, want %t: %+v", c.head, c.metadata, c.rest, !c.want, c.want, s.Facts)
		}
	}
}

func TestStories(t *testing.T) {
	o := func(head, metadata, rest string) Object { return object(t, head, metadata, rest) }
	const usesData = `"spec":{"nodeName":"n","volumes":[{"persistentVolumeClaim":{"claimName":"data"}}]},`
	var crowd []Object
	for i := range 25 {
		crowd = append(crowd, o(fmt.Sprintf("v1 Pod p%d ReplicaSet/rs", i), "", pending))
	}
	for name, c := range map[string]struct {
		objects  []Object // the question is about the first
		blocking string
		says     []string
	}{
		"through a resource without status": {[]Object{
			o(widgets+" Widget top", "", condition("Ready", "False")), o(widgets+" Widget middle Widget/top", "", ""),
			o("v1 Pod fine Widget/middle", "", condition("Ready", "True")), o("v1 Pod p Widget/middle", "", usesData+pending),
			o("v1 PersistentVolumeClaim data", "", pending), o("v1 Pod stranger", "", pending),
			o("v1 Event e", "", `"type":"Warning","reason":"NoClass","message":"no\nclass","count":4,"involvedObject":{"uid":"data"},`),
			o("v1 Event n", "", `"type":"Normal","reason":"Hidden","involvedObject":{"uid":"stranger"},`),
		}, "data", []string{"Look first at PersistentVolumeClaim shop/data", "NoClass ×4 · no class"}},
		"a claim waits for a healthy Pod": {[]Object{o("v1 PersistentVolumeClaim data", deleting, ""), o("v1 Pod p", "", usesData), o("v1 Pod other", "", "")}, "p", nil},
		"a namespace": {[]Object{o("v1 Namespace shop", deleting, ""), o("v1 ConfigMap next", "", ""), o(widgets+" Widget w", deleting+
			`"finalizers":["a/b"],"managedFields":[{"manager":"op","fieldsV1":{"f:metadata":{"f:finalizers":{"v:\"a/b\"":{}}}}}],`, "")},
			"w", []string{"Finalizer a/b, added by \"op\"", "Being deleted · for 1 min"}},
		"only finalizers hold a background deletion": {[]Object{o(widgets+" Widget w", deleting, ""), o("v1 Pod p Widget/w", "", pending)}, "w", []string{"Widget shop/w is blocked.", "Pod shop/p · blocked"}},
		"dependents hold a foreground deletion":      {[]Object{o(widgets+" Widget w", deleting+`"finalizers":["foregroundDeletion"],`, ""), o("v1 Pod p Widget/w", deleting, "")}, "p", nil},
		"a cycle":                                    {[]Object{o(widgets+" Widget a Widget/b", "", pending), o(widgets+" Widget b Widget/a", "", pending)}, "b", []string{"Owned by Widget shop/b"}},
		"an owner outside the file":                  {[]Object{o("v1 Pod p ReplicaSet/rs", "", "")}, "", []string{"unknown whether", "whose state is unknown", "not in the file"}},
		"a conventional condition":                   {[]Object{o(widgets+" Widget w", "", condition("Ready", "True"))}, "", []string{"Widget shop/w is ready"}},
		"an unknown condition":                       {[]Object{o(widgets+" Widget w", "", condition("Released", "False"))}, "", []string{"unknown whether", "Released is False"}},
		"a condition of a workload":                  {[]Object{o("v1 Pod p", "", condition("Initialized", "True"))}, "", []string{"unknown whether"}},
		"a replaced owner":                           {[]Object{o("v1 Pod p Widget/w", "", ""), o(widgets+" Widget w", `"uid":"new",`, "")}, "", []string{"another UID"}},
		"a crowd":                                    {append([]Object{o("apps/v1 ReplicaSet rs", "", "")}, crowd...), "p0 p1 p2 p3 p4 p5 p6 p7 p8 p9", []string{"Further unfinished objects: 15"}},
	} {
		story := Follow(snapshotOf(c.objects...), c.objects[0], false)
		var names []string
		for _, b := range story.Blocking {
			names = append(names, b.Object.Name)
		}
		var out strings.Builder
		page := report.NewPage(&out, "en", false)
		Print(page, story.Lines("en", time.Date(2026, 1, 1, 0, 1, 0, 0, time.UTC), false))
		if err := page.Flush(); err != nil || strings.Join(names, " ") != c.blocking || strings.Contains(out.String(), "state.") || strings.Contains(out.String(), "Hidden") {
			t.Errorf("%s: blocked by %q, want %q (%v)\n%s", name, names, c.blocking, err, &out)
		}
		for _, want := range c.says {
			if !strings.Contains(out.String(), want) {
				t.Errorf("%s: no %q in\n%s", name, want, &out)
			}
		}
	}
}
