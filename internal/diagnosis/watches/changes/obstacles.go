package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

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

// followNamespaces adds the obstacles to the findings about Namespaces, and drops the findings that they repeat.
func (t *Tracker) followNamespaces(found []Finding) []Finding {
	contents := map[string][]Blocker{}
	for ref, d := range t.store.Deleting {
		if !ref.Is("", "Namespace") {
			contents[ref.Namespace] = append(contents[ref.Namespace], Blocker{ref, d.Finalizers, d.Manager})
		}
	}
	covered := map[string]evidence.Severity{} // by namespace
	for i := range found {
		f := &found[i]
		blockers, conditions := contents[f.Object.Name], t.store.Deleting[f.Object].Conditions
		if f.Kind != KindStuck || !f.Object.Is("", "Namespace") || len(blockers)+len(conditions) == 0 {
			continue
		}
		slices.SortFunc(blockers, func(a, b Blocker) int {
			return cmp.Or(t.store.Deleting[a.Object].Due.Compare(t.store.Deleting[b.Object].Due), cmp.Compare(a.Object.String(), b.Object.String()), cmp.Compare(a.Object.Group, b.Object.Group))
		})
		listed := min(len(blockers), maxPaths)
		f.Obstacles = &Obstacles{blockers[:listed], len(blockers) - listed, conditions}
		for _, b := range f.Obstacles.Blockers {
			f.involved = append(f.involved, b.Object)
		}
		covered[f.Object.Name] = f.Severity
	}
	return slices.DeleteFunc(found, func(f Finding) bool {
		_, named := t.allowed[genuineKey{f.Kind, f.Object}] // a cut must still show what it names
		namespace := covered[f.Object.Namespace]
		repeats := namespace == evidence.Warning || namespace == f.Severity
		return f.Kind == KindStuck && repeats && !named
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
		if first.Manager == "" || history.IsKubectl(first.Manager) || strings.EqualFold(first.Manager, "helm") {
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
