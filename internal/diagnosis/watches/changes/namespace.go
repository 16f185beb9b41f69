package changes

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// maxNamespaces limits the namespaces whose changes are counted. Any other namespace has only the
// changes of the objects that are remembered.
const maxNamespaces = 10_000

// Outside counts the findings that the summary of one namespace leaves out.
type Outside struct {
	Warnings int `json:"warnings,omitempty"` // that have not ended
	Others   int `json:"others,omitempty"`
}

// Add takes one event.
func (t *Tracker) Add(e Event) {
	before := t.store.Changes
	t.store.Add(e)
	added, namespace := t.store.Changes-before, namespaceOf(e.Object.Ref)
	if added > 0 && (len(t.changesIn) < maxNamespaces || t.changesIn[namespace] > 0) {
		t.changesIn[namespace] += added
	}
}

// namespaceOf returns an object's namespace. A Namespace belongs to itself.
func namespaceOf(object Ref) string {
	if object.Is("", "Namespace") {
		return object.Name
	}
	return object.Namespace
}

// isIn reports whether an object belongs to a namespace. Every object belongs to "".
func isIn(namespace string, object Ref) bool {
	return namespace == "" || namespaceOf(object) == namespace
}

// related returns the objects of a finding, its causes and its effects.
func (f *Finding) related() []Ref {
	objects := append([]Ref{f.Object, f.Harmed}, f.involved...)
	for _, l := range f.Cascade {
		objects = append(objects, l.Object)
	}
	return objects
}

// findingsIn returns the findings with a cause or an effect in a namespace, and counts the others.
func findingsIn(namespace string, hits []Finding) (inside []Finding, outside Outside) {
	if namespace == "" {
		return hits, Outside{}
	}
	var others []Finding
	for _, f := range hits {
		if slices.ContainsFunc(f.related(), func(object Ref) bool { return isIn(namespace, object) }) {
			inside = append(inside, f)
		} else {
			others = append(others, f)
		}
	}
	for _, f := range merge(others) {
		if f.Severity == evidence.Warning && !f.Ended {
			outside.Warnings++
		} else {
			outside.Others++
		}
	}
	return inside, outside
}

// narrow sets the totals of a summary to those of its namespace. It returns the changed objects that get a
// row: those of the namespace, and those that its findings relate to.
func (t *Tracker) narrow(s *Summary, changed []*history.Record, hits []Finding) (shown []*history.Record) {
	related := map[Ref]bool{}
	for i := range hits {
		for _, object := range hits[i].related() {
			related[object] = true
		}
	}
	objects, remembered := 0, 0
	for _, o := range changed {
		inside := isIn(s.Namespace, o.Ref)
		if inside {
			objects++
			remembered += o.Total
		}
		if inside || related[o.Ref] {
			shown = append(shown, o)
		}
	}
	s.Objects = objects
	s.Changes = max(t.changesIn[s.Namespace], remembered)
	s.Attributed = 0
	return shown
}
