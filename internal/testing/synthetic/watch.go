package synthetic

import (
	"fmt"
	"strings"
	"time"
)

// Watch returns five minutes of watch events with one warning of each kind, and one object that is healthy
// only because of its owner. If timed is false, they are kubectl's output and not a saved watch.
func Watch(timed bool) string {
	w := &watch{timed: timed, now: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)}
	if timed {
		fmt.Fprintf(w, `{"type":"BOOKMARK","time":%q,"informerscope":{"watch":1},"object":{}}`+"\n", w.time())
	}
	const deleting = `"deletionTimestamp":"2026-01-02T02:00:00Z","finalizers":["example.com/cleanup"],`
	const owned = `"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Widget","name":"leader","controller":true}],`
	w.event("MODIFIED", "example.com/v1", "Widget", "stuck", deleting, "kubectl", "spec", "size", "1")
	for second := range 300 {
		w.event("MODIFIED", "apps/v1", "Deployment", "web", "", []string{"gitops", "autoscaler"}[second%2], "spec", "replicas", fmt.Sprint(2+3*(second%2)))
		w.event("MODIFIED", "example.com/v1", "Widget", "sync", "", "widget-operator", "status", "lastSync", `"`+w.time()+`"`)
		if second < 40 {
			w.event("MODIFIED", "example.com/v1", "Widget", "leader", fmt.Sprintf(`"generation":%d,`, second), fmt.Sprint("user", second), "spec", "size", fmt.Sprint(second))
			w.event("MODIFIED", "example.com/v1", "Gadget", "follower", owned, "gadget-operator", "status", "phase", []string{`"Pending"`, `"Running"`}[second%2])
		}
		if second >= 100 && second < 120 {
			w.event([]string{"DELETED", "ADDED"}[second%2], "v1", "ConfigMap", "settings", "", "widget-operator", "data", "mode", `"fast"`)
		}
		w.now = w.now.Add(time.Second)
	}
	return w.String()
}

type watch struct {
	strings.Builder
	timed   bool
	now     time.Time
	version int
}

func (w *watch) time() string { return w.now.Format(time.RFC3339) }

// event writes an object whose manager has just set one field of one section. Meta holds more metadata.
func (w *watch) event(kind, apiVersion, objectKind, name, meta, manager, section, field, value string) {
	w.version++
	fmt.Fprintf(w, `{"type":%q,`, kind)
	if w.timed {
		fmt.Fprintf(w, `"time":%q,`, w.time())
	}
	fmt.Fprintf(w, `"object":{"apiVersion":%q,"kind":%q,"metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d",%s`, apiVersion, objectKind, name, w.version, meta)
	if kind == "ADDED" {
		fmt.Fprintf(w, `"creationTimestamp":%q,`, w.time())
	}
	fmt.Fprintf(w, `"managedFields":[{"manager":%q,"operation":"Update","time":%q,"fieldsV1":{"f:%s":{"f:%s":{}}}}]},%[3]q:{%[4]q:%s}}}`+"\n", manager, w.time(), section, field, value)
}
