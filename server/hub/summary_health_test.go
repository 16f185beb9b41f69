package hub

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/server/gate"
)

func TestSummaryHasHealthIfTheKindIsKnown(t *testing.T) {
	const job = `"metadata":{"name":"a","resourceVersion":"1"},"status":{}}`
	const running = `{"state":"notReady","reason":"Running","counts":"completions","wanted":1}`
	jobs := gate.Resource{Group: "batch", Kind: "Job"}
	for name, c := range map[string]struct {
		of        gate.Resource
		raw, want string
	}{
		"kind in the JSON":       {raw: `{"kind":"Job","apiVersion":"batch/v1",` + job, want: running},
		"kind of the collection": {of: jobs, raw: `{` + job, want: running},
		"no kind":                {raw: `{` + job},
		"another group":          {raw: `{"kind":"Job","apiVersion":"example.com/v1",` + job},
		"metadata only":          {of: jobs, raw: `{"metadata":{"name":"a","resourceVersion":"1"}}`},
		"dated by its managedFields": {raw: `{"kind":"StatefulSet","apiVersion":"apps/v1","metadata":{"name":"a","resourceVersion":"1",
			"managedFields":[{"time":"1970-01-01T00:01:40Z","fieldsV1":{"f:status":{}}}]},"status":{"replicas":0}}`,
			want: `{"state":"notReady","reason":"NoPods","counts":"replicas","wanted":1,"since":100}`},
		"ready Pod": {raw: readyPod, want: `{"state":"ready"}`},
	} {
		e, err := Collection{Resource: c.of}.ParseEvent(added, []byte(c.raw))
		if err != nil {
			t.Fatal(err)
		}
		summary := string(e.Object.summary)
		if got := rawjson.Text(e.Object.summary, "health"); got != c.want {
			t.Errorf("%s: the summary is %s, want the health %q", name, summary, c.want)
		}
		want := strings.Replace(summary, `"resourceVersion":"`+e.Object.ResourceVersion, `"resourceVersion":"99999`, 1)
		if got := string(e.Object.At("99999").summary); got != want {
			t.Errorf("%s: At gives the summary %s, want %s", name, got, want)
		}
	}
}

func TestSummaryNamesTheControllerIfItDiffersFromTheOwner(t *testing.T) {
	const (
		settings = `{"apiVersion":"v1","kind":"ConfigMap","name":"settings"}`
		web      = `{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web","controller":true}`
		widget   = `{"apiVersion":"example.com/v1","kind":"Widget","name":"blue"}`
	)
	for _, c := range []struct{ references, owner, controller string }{
		{"", "", ""},
		{web, "ReplicaSet/web", ""},
		{web + "," + widget, "ReplicaSet/web", ""},
		{settings + "," + widget, "ConfigMap/settings", ""},
		{settings + "," + web, "ConfigMap/settings", "ReplicaSet/web"},
		{widget, "Widget/blue", "Widget.example.com/blue"},
	} {
		summary := made("a", 1, `,"ownerReferences":[`+c.references+`]`).summary
		if rawjson.Text(summary, "owner") != c.owner || rawjson.Text(summary, "controller") != c.controller {
			t.Errorf("the summary is %s, want the owner %q and the controller %q", summary, c.owner, c.controller)
		}
	}
}
