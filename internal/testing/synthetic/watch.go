package synthetic

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"time"
)

// Watch returns five minutes of watch events with a fight, a loop, a recreated object, a stuck deletion, and one
// object that is healthy only because of its owner. If timed is false, they are kubectl's output and not a saved watch.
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

// Harms is like Watch, but has a cascade from a Secret to Endpoints, a pile, evictions and a changing leader.
func Harms(timed bool) string {
	w := &watch{timed: timed, now: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)}
	if timed {
		fmt.Fprintf(w, `{"type":"BOOKMARK","time":%q,"informerscope":{"watch":1},"object":{}}`+"\n", w.time())
	}
	const manager = "kube-controller-manager"
	const template = `{"metadata":{"annotations":{"checksum":"%x"}},"spec":{"containers":[{"name":"app","envFrom":[{"secretRef":{"name":"app-env"}}]}]}}`
	ownedBy := func(kind, name string) string {
		return fmt.Sprintf(`"ownerReferences":[{"apiVersion":"apps/v1","kind":%q,"name":%q,"controller":true}],`, kind, name)
	}
	// In kubectl's output, the first ADDED events of a kind are a list.
	w.event("MODIFIED", "apps/v1", "ReplicaSet", "other", "", manager, "spec", "replicas", "1")
	w.event("MODIFIED", "v1", "ConfigMap", "other", "", "kubectl", "data", "mode", `"fast"`)
	for i := range 20 {
		set := fmt.Sprint("web-", 1000+i)
		w.event("MODIFIED", "v1", "Secret", "app-env", "", "secret-sync", "data", "password", `""`)
		w.event("MODIFIED", "apps/v1", "Deployment", "web", fmt.Sprintf(`"generation":%d,`, i), "reloader", "spec", "template", fmt.Sprintf(template, sha256.Sum256([]byte(set))))
		w.event("ADDED", "apps/v1", "ReplicaSet", set, ownedBy("Deployment", "web"), manager, "spec", "replicas", "1")
		w.event("ADDED", "v1", "Pod", set+"-0", ownedBy("ReplicaSet", set), manager, "spec", "nodeName", `"a"`)
		w.event("MODIFIED", "v1", "Endpoints", "web", "", manager, "subsets", "targetRef", fmt.Sprintf(`{"name":"%s-0"}`, set))
		w.event("ADDED", "v1", "ConfigMap", fmt.Sprint("report-", 10000+i), `"generateName":"report-",`, "widget-operator", "data", "mode", `"fast"`)
		w.event("MODIFIED", "coordination.k8s.io/v1", "Lease", "leader", "", "widget-operator", "spec", "holderIdentity", fmt.Sprintf(`"widget-%d"`, i%2))
		w.event("ADDED", "v1", "Pod", "db-0", ownedBy("StatefulSet", "db"), manager, "spec", "nodeName", `"a"`)
		w.event("DELETED", "v1", "Pod", "db-0", ownedBy("StatefulSet", "db"), manager, "status", "conditions", `[{"type":"DisruptionTarget","status":"True","reason":"EvictionByEvictionAPI"}]`)
		w.now = w.now.Add(10 * time.Second)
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
