package changes

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// NoticeCut is the reason of the Notice in a part of a longer watch.
const NoticeCut = "cut"

// Genuine is a finding about one object of a whole watch. A cut or an anonymised copy lacks some of the
// evidence that excuses an object, so it lists the findings that it may show.
type Genuine struct {
	Kind     string            `json:"kind"`
	Severity evidence.Severity `json:"severity"`
	Object   Ref               `json:"object"` // without a name for objects that replace each other
}

// Genuine returns the findings with an ID, or all findings if it is "", once for each of their objects.
func (t *Tracker) Genuine(id string) []Genuine {
	hits, warned := t.hitsByObject(), map[string]bool{}
	for _, f := range t.merge(hits) {
		warned[f.ID()] = f.Severity == evidence.Warning
	}
	list := []Genuine{}
	for i := range hits {
		f := &hits[i]
		g := Genuine{f.Kind, evidence.Note, f.subject()}
		if warned[f.ID()] {
			g.Severity = evidence.Warning
		}
		if id == "" || id == f.ID() {
			list = append(list, g)
		}
	}
	return list
}

func (f *Finding) subject() Ref {
	ref := f.Object
	if f.Kind == KindRecreate && f.Variant == "prefix" {
		ref.Name = ""
	}
	return ref
}

// Restrict makes the Tracker report no other findings than these, and none with a higher severity.
func (t *Tracker) Restrict(list []Genuine) {
	t.genuine = map[hitKey]*Finding{}
	for _, g := range list {
		if key := (hitKey{g.Kind, g.Object}); t.genuine[key] == nil || g.Severity == evidence.Warning {
			t.genuine[key] = &Finding{Severity: g.Severity}
		}
	}
}

// restricted applies Restrict to a list.
func (t *Tracker) restricted(found []Finding) []Finding {
	if t.genuine == nil {
		return found
	}
	original := func(f Finding) *Finding { return t.genuine[hitKey{f.Kind, f.subject()}] }
	found = slices.DeleteFunc(found, func(f Finding) bool { return original(f) == nil })
	for i, f := range found {
		if original(f).Severity != evidence.Warning {
			found[i].Severity = evidence.Note
		}
	}
	return found
}

// Now returns the latest time that the events have shown, or the zero time.
func (t *Tracker) Now() time.Time { return t.clock.now }

// Owner returns the object's controller, or else its first owner, or the zero Ref. The result has the
// object's own namespace, even if the owner is cluster-scoped.
func (o Object) Owner() Ref { return o.owner() }
