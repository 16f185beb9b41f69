package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/analysis/explain"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

const maxMessage = 500 // bytes of a condition's message

// Obstacles is what blocks the deletion of a Namespace.
type Obstacles struct {
	Blockers   []Blocker `json:"blockers,omitempty"`   // those that have waited longest first
	More       int       `json:"more,omitempty"`       // objects that Blockers leaves out
	Conditions []string  `json:"conditions,omitempty"` // the messages of the Namespace's true conditions
}

// Blocker is an object that waits for its finalizers in a Namespace that is being deleted.
type Blocker struct {
	Object     Ref      `json:"object"`
	Finalizers []string `json:"finalizers"`
	Manager    string   `json:"manager,omitempty"` // that added the first finalizer
}

// id identifies the finding of a Namespace. Only Namespaces that have the same conditions and no known
// contents share a finding, as they do while an aggregated API is down.
func (o *Obstacles) id(namespace Ref) string {
	if len(o.Blockers) > 0 {
		return namespace.String()
	}
	return strings.Join(o.Conditions, " ")
}

func (r Ref) isNamespace() bool { return r.kind() == Ref{Kind: "Namespace"} }

// namespaceFinalizers returns the finalizers in a Namespace's spec, as JSON. If only the metadata is known, it
// returns the one that the API server gives to every Namespace.
func namespaceFinalizers(o Object) [][]byte {
	if o.partial {
		return [][]byte{[]byte(`"kubernetes"`)}
	}
	return rawjson.Elements(rawjson.Lookup(o.json, "spec", "finalizers"))
}

// obstacles returns the messages of a Namespace's true conditions. Each such condition names an obstacle.
func obstacles(o Object) (messages []string) {
	for _, c := range rawjson.Elements(rawjson.Lookup(o.json, "status", "conditions")) {
		message := strings.TrimSuffix(strings.Join(strings.Fields(rawjson.Text(c, "message")), " "), ".")
		if rawjson.Text(c, "status") == "True" && message != "" && len(messages) < maxPaths {
			messages = append(messages, clip(message, maxMessage))
		}
	}
	return messages
}

// followNamespaces adds the obstacles to the findings about Namespaces, and drops the findings that they repeat.
func (t *Tracker) followNamespaces(found []Finding) []Finding {
	contents := map[string][]Blocker{}
	for ref, d := range t.deleting {
		if !ref.isNamespace() {
			contents[ref.Namespace] = append(contents[ref.Namespace], Blocker{ref, d.finalizers, d.manager})
		}
	}
	covered := map[string]evidence.Severity{} // by namespace
	for i := range found {
		f := &found[i]
		blockers, conditions := contents[f.Object.Name], t.deleting[f.Object].conditions
		if !f.Object.isNamespace() || len(blockers)+len(conditions) == 0 {
			continue
		}
		slices.SortFunc(blockers, func(a, b Blocker) int {
			return cmp.Or(t.deleting[a.Object].due.Compare(t.deleting[b.Object].due), cmp.Compare(a.Object.String(), b.Object.String()), cmp.Compare(a.Object.Group, b.Object.Group))
		})
		listed := min(len(blockers), maxPaths)
		f.Obstacles = &Obstacles{blockers[:listed], len(blockers) - listed, conditions}
		covered[f.Object.Name] = f.Severity
	}
	return slices.DeleteFunc(found, func(f Finding) bool {
		_, named := t.genuine[hitKey{f.Kind, f.Object}] // a cut must still show what it names
		namespace := covered[f.Object.Namespace]
		return !named && (namespace == evidence.Warning || namespace == f.Severity)
	})
}

// addObstacles rewords the finding of a Namespace, so that it leads to what blocks the Namespace.
func (w Words) addObstacles(out *evidence.Finding, namespace Ref, o *Obstacles) {
	say := func(key string, args ...string) string { return w.Say(KindStuck+"."+key, args...) }
	fields := func(b Blocker) string { return w.list(b.Finalizers, w.Path, "comma") }
	conditions := o.Conditions
	switch {
	case len(o.Blockers) > 0:
		first := o.Blockers[0]
		out.Headline = say("contents", "object", namespace.String(), "blocker", first.Object.Kind+" "+first.Object.Name, "fields", fields(first))
		root, last := w.chainLink(Link{Object: first.Object, Writer: first.Manager}), w.chainLink(Link{Object: namespace, Writer: controllerManager, Controller: "Namespace"})
		root.Change = say("link.blocker", "fields", fields(first))
		if first.Manager != "" {
			root.Change = say("link.added", "fields", fields(first), "writer", first.Manager)
		}
		// These tools only apply a manifest that has the finalizer. Another program must remove it.
		if first.Manager == "" || isKubectl(first.Manager) || strings.EqualFold(first.Manager, "helm") {
			root.Writer = say("link.controller")
		}
		last.Change, last.Relation = say("link.namespace"), say("link.relation")
		out.Chain.Links = []evidence.Link{root, last}
		for _, b := range o.Blockers[1:] {
			out.Facts = append(out.Facts, say("fact.blocker", "object", b.Object.String(), "fields", fields(b)))
		}
	case len(conditions) > 0: // the last one names the finalizers, if there are any
		out.Headline = say("condition", "object", namespace.String(), "message", conditions[len(conditions)-1])
		out.Advice, conditions = say("condition.advice", "name", namespace.Name), conditions[:len(conditions)-1]
	}
	if o.More > 0 {
		out.Facts = append(out.Facts, say("fact.more", "n", explain.Count(o.More)))
	}
	for _, message := range conditions {
		out.Facts = append(out.Facts, say("fact.condition", "message", message))
	}
}
