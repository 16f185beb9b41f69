package changes

import (
	"cmp"
	"slices"
	"strings"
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
	// Symptom is set if another finding explains this one. A file that shows only that cause misses nothing.
	Symptom bool `json:"symptom,omitempty"`
}

// Genuine returns the findings with an ID, once for each of their objects. If id is "", it returns all
// findings, including those in Summary.Missing, so that a copy of a cut still names them.
func (t *Tracker) Genuine(id string) []Genuine {
	hits, warned := t.hitsByObject(), map[string]bool{}
	found := t.merge(hits)
	for _, f := range found {
		warned[f.ID()] = f.Severity == evidence.Warning
	}
	list := []Genuine{}
	for i := range hits {
		f := &hits[i]
		g := Genuine{f.Kind, evidence.Note, f.subject(), false}
		if warned[f.ID()] {
			g.Severity = evidence.Warning
		}
		if id == "" || id == f.ID() {
			list = append(list, g)
			for _, s := range f.Symptoms {
				if s.Demoted {
					s.Severity = g.Severity
				}
				list = append(list, Genuine{s.Kind, s.Severity, s.subject(), true})
			}
		}
	}
	if id == "" {
		list = append(list, t.missing(found)...)
	}
	return list
}

func (f *Finding) subject() Ref {
	ref := cmp.Or(f.Harmed, f.Object)
	if strings.HasSuffix(ref.Name, "*") {
		ref.Name = ""
	}
	return ref
}

// Restrict makes the Tracker report no other findings than these, and none with a higher severity. If the
// rules do not report one of them, Summary.Missing says so.
func (t *Tracker) Restrict(list []Genuine) {
	t.named, t.genuine = list, map[hitKey]evidence.Severity{}
	for _, g := range list {
		if key := (hitKey{g.Kind, g.Object}); t.genuine[key] != evidence.Warning {
			t.genuine[key] = g.Severity
		}
	}
}

// restricted applies Restrict to a list.
func (t *Tracker) restricted(found []Finding) (allowed []Finding) {
	if t.genuine == nil {
		return found
	}
	for _, f := range found {
		severity, named := t.genuine[hitKey{f.Kind, f.subject()}]
		if severity != evidence.Warning {
			f.Severity = evidence.Note
		}
		if named {
			allowed = append(allowed, f)
		}
	}
	return allowed
}

// keepSymptomsDown makes a note of each finding that was only a symptom in the original. A copy can lose the link
// to the cause, and must not blame the effect then.
func (t *Tracker) keepSymptomsDown(found []Finding) []Finding {
	if t.genuine == nil {
		return found
	}
	own := map[hitKey]bool{}
	for _, g := range t.named {
		key := hitKey{g.Kind, g.Object}
		own[key] = own[key] || !g.Symptom
	}
	for i := range found {
		if f := &found[i]; !own[hitKey{f.Kind, f.subject()}] {
			f.Severity = evidence.Note
		}
	}
	slices.SortStableFunc(found, func(a, b Finding) int { return cmp.Compare(b.Severity, a.Severity) }) // "warning" sorts after "note"
	return found
}

// missing returns the findings that the file names and the rules do not report, or report with a lower
// severity. One object stands for all objects of its kind, because a cut needs only one example.
func (t *Tracker) missing(found []Finding) (missing []Genuine) {
	class := func(kind string, severity evidence.Severity, object Ref) Genuine {
		return Genuine{kind, severity, object.kind(), false}
	}
	covered := map[Genuine]bool{}
	for _, f := range found {
		for _, part := range append([]Finding{f}, f.Symptoms...) {
			covered[class(part.Kind, f.Severity, part.subject())] = true
			covered[class(part.Kind, evidence.Note, part.subject())] = true
		}
	}
	for _, g := range t.named {
		key := class(g.Kind, g.Severity, g.Object)
		if !g.Symptom && !covered[key] && len(missing) < maxFindings {
			covered[key] = true
			missing = append(missing, g)
		}
	}
	return missing
}

// Warnings returns the sorted kinds of the warnings, including those in Summary.Missing.
func (t *Tracker) Warnings() (kinds []string) {
	found := t.Findings()
	for _, f := range found {
		if f.Severity == evidence.Warning {
			kinds = append(kinds, f.Kind)
		}
	}
	for _, g := range t.missing(found) {
		if g.Severity == evidence.Warning {
			kinds = append(kinds, g.Kind)
		}
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// Now returns the latest time that the events have shown, or the zero time.
func (t *Tracker) Now() time.Time { return t.clock.now }

// Owner returns the object's controller, or else its first owner, or the zero Ref. The result has the
// object's own namespace, even if the owner is cluster-scoped.
func (o Object) Owner() Ref { return o.owner() }
