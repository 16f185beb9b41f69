package changes

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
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
	// Anonymised is set if the file has the changes, but not the values by which the rules judged them.
	Anonymised bool `json:"anonymised,omitempty"`
}

// Genuine returns the findings with an ID, once for each of their objects. If id is "", it returns all
// findings, including those in Summary.Missing, so that a copy of a cut still names them.
func (t *Tracker) Genuine(id string) []Genuine {
	hits, _ := t.analyze()
	list := []Genuine{}
	for i := range hits {
		f := &hits[i]
		g := Genuine{Kind: f.Kind, Severity: evidence.Note, Object: f.subject()}
		if f.Severity == evidence.Warning {
			g.Severity = evidence.Warning
		}
		if id == "" || id == f.ID() {
			list = append(list, g)
			for _, s := range append(f.Symptoms, f.implied...) {
				if s.Demoted {
					s.Severity = g.Severity
				}
				list = append(list, Genuine{Kind: s.Kind, Severity: s.Severity, Object: s.subject(), Symptom: true})
			}
		}
	}
	if id == "" {
		list = append(list, t.missing(hits)...)
	}
	return list
}

func (f *Finding) subject() Ref { return keyOf(f.Kind, cmp.Or(f.Harmed, f.Object)).object }

// genuineKey is the kind and the object of a Genuine.
type genuineKey struct {
	kind   string
	object Ref
}

func keyOf(kind string, subject Ref) genuineKey {
	if subject.IsGroup() {
		subject.Name = ""
	}
	return genuineKey{kind, subject}
}

// allowance is what a file's list says about one genuineKey.
type allowance struct {
	level      detect.Level
	leads      bool // it was more than a symptom
	anonymised bool
}

// Restrict makes the Tracker report no other findings than these, and none with a higher severity. If the
// rules do not report one of them, Summary.Missing says so.
func (t *Tracker) Restrict(list []Genuine) {
	t.named = list
	t.allowed = map[genuineKey]allowance{}
	for _, g := range list {
		key := genuineKey{g.Kind, g.Object}
		level, old := detect.Note, t.allowed[key]
		if g.Severity == evidence.Warning {
			level = detect.Warning
		}
		t.allowed[key] = allowance{max(level, old.level), old.leads || !g.Symptom, g.Anonymised}
	}
}

// restricted applies Restrict to observations, of which the most serious come first. The whole watch has shown that no
// exemption applies to the first one of each key, even if a part of it suggests so.
func (t *Tracker) restricted(all []detect.Observation) (allowed []detect.Observation) {
	if t.allowed == nil {
		return all
	}
	restored := map[genuineKey]bool{}
	for _, o := range all {
		key := keyOf(o.Kind, o.Subject)
		a := t.allowed[key]
		if !restored[key] && a.level > o.Level && (a.anonymised || o.Found() >= a.level) {
			o.Level = a.level
			o.Exemption = ""
		}
		o.Level = min(o.Level, a.level)
		restored[key] = restored[key] || o.Level == a.level
		if o.Level != detect.SetAside {
			allowed = append(allowed, o)
		}
	}
	return allowed
}

// wasOnlySymptom reports whether another finding explained this one in the original. A copy can lose the link to the
// cause, and must not blame the effect then.
func (t *Tracker) wasOnlySymptom(f *Finding) bool {
	leads := func(part Finding) bool { return t.allowed[keyOf(part.Kind, part.subject())].leads }
	return t.allowed != nil && !leads(*f) && !slices.ContainsFunc(f.Symptoms, leads)
}

// missing returns the findings that the file names and the rules do not report, or report with a lower
// severity. One object stands for all objects of its kind, because a cut needs only one example.
func (t *Tracker) missing(found []Finding) (missing []Genuine) {
	class := func(kind string, severity evidence.Severity, object Ref) Genuine {
		return Genuine{Kind: kind, Severity: severity, Object: object.GroupKind()}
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
