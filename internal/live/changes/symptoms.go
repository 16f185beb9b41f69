package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// maxAmplification is how many times faster than its cause a loop can be, and still be its symptom.
const maxAmplification = 3

// member is an object of a cascade.
type member struct {
	ref    Ref
	effect bool // it is not in the first link
}

// Involved returns the objects of all links of a finding from Tracker.Findings.
func (f *Finding) Involved() (all []Ref) {
	for _, m := range f.members {
		all = append(all, m.ref)
	}
	if f.Obstacles != nil {
		for _, b := range f.Obstacles.Blockers {
			all = append(all, b.Object)
		}
	}
	return all
}

// at returns the object in which a rule found the problem.
func (f *Finding) at() Ref { return cmp.Or(f.anchor, f.Object) }

func byAnchor(hits []Finding) map[Ref][]*Finding {
	at := map[Ref][]*Finding{}
	for i := range hits {
		at[hits[i].at()] = append(at[hits[i].at()], &hits[i])
	}
	return at
}

// adoptSymptoms moves each finding under the first one that explains it, as a note.
func (t *Tracker) adoptSymptoms(hits []Finding) []Finding {
	at := byAnchor(hits)
	joinRollouts(hits, at)
	joinCauses(hits, at)
	for i := range hits {
		cause := &hits[i]
		if len(cause.Cascade) == 0 {
			continue
		}
		for _, m := range cause.members {
			for _, f := range at[m.ref] {
				if explains(cause, f, m.effect) {
					cause.adopt(f)
				}
			}
		}
		// A controller reports each write of a dependent in its owner's status.
		for _, f := range at[t.ownerOf(cause.Object)] {
			if slices.Equal(f.Writers, cause.Writers) && explains(cause, f, false) {
				cause.adopt(f)
			}
		}
	}
	return slices.DeleteFunc(hits, func(f Finding) bool { return f.Kind == "" })
}

// joinRollouts leaves one finding for each first cause of rollouts. If that is a warning of its own, such as
// a fight, the warning takes over the cascade.
func joinRollouts(hits []Finding, at map[Ref][]*Finding) {
	first := map[Ref]*Finding{}
	for i := range hits {
		f := &hits[i]
		if f.Kind != KindRollout {
			continue
		}
		if cause := first[f.Object]; cause != nil && overlap(cause, f) {
			cause.members = append(cause.members, f.members...)
			cause.adopt(f)
			continue
		}
		first[f.Object] = f
		for _, cause := range at[f.Object] {
			same := cause.Kind == KindRecreate || cause.Kind != KindRollout && slices.Contains(cause.Paths, f.Paths[0])
			if !same || cause.Severity == evidence.Note || !overlap(cause, f) {
				continue
			}
			if cause.slow && f.Severity == evidence.Warning { // the rollouts are its harm
				f.adopt(cause)
			} else {
				if len(f.Cascade) > len(cause.Cascade) && cause.NamedBy == nil {
					cause.Cascade, cause.members = f.Cascade, f.members
				}
				first[f.Object] = cause
				cause.adopt(f)
				break
			}
		}
	}
}

// overlap reports whether a symptom happened during a cause, and did not outlast it for long.
func overlap(cause, symptom *Finding) bool {
	grace := max(cause.Last.Sub(cause.First), maxReaction)
	return !symptom.Last.Before(cause.First) && symptom.Last.Sub(cause.Last) <= grace
}

// explains reports whether a cascade accounts for a finding about one of its objects.
func explains(cause, f *Finding, isEffect bool) bool {
	switch {
	case f == cause || f.Kind == "" || f.Variant == variantDeleting || f.NamedBy != nil || f.Kind == KindStuck || f.Variant == variantEvicted || !overlap(cause, f):
		return false
	case f.Kind == KindLoop && f.Rate > maxAmplification*cause.Rate:
		return false
	case cause.role() == roleReports && f.role() != roleReports && isProgram(f.Writers[0]) && !cause.isCaused() && f.Severity == cause.Severity:
		return false // an owner's status reports what a program does to its dependents
	case f.Severity == evidence.Note:
		return isEffect || cause.Severity == evidence.Warning || cause.Kind == KindRollout || f.Kind == KindLoop && isStatus(f.path())
	}
	// A fight has a second writer, and no loop makes an owner forget what it created.
	// Controllers that set conditions in turn only report the steps of their work.
	ownCause := f.Kind == KindFight && !strings.HasPrefix(f.path(), "status.conditions") || f.Kind == KindPile && cause.Kind == KindLoop && cause.NamedBy == nil
	return isEffect && cause.Severity == evidence.Warning && !ownCause
}

// adopt makes a finding and its symptoms notes below f, and leaves the zero Finding in its place.
func (f *Finding) adopt(symptom *Finding) {
	s, nested := *symptom, symptom.Symptoms
	s.Demoted = s.Severity == evidence.Warning
	s.Severity, s.Cascade, s.Symptoms, s.members = evidence.Note, nil, nil, nil
	s.Before, s.cause, s.NamedBy, s.Driver, s.Owner = nil, nil, nil, nil, Ref{}
	if s.ObjectCount == 0 {
		s.Objects, s.ObjectCount = []Ref{s.Object}, 1
	}
	// A loop in the first link says nothing new, and neither does a series that the cascade shows.
	shown := s.steady != routine && s.Kind != KindPile && slices.Contains(f.Involved(), s.at())
	if repeats := s.Kind == KindLoop && s.Object == f.Object && slices.Contains(f.Paths, s.Paths[0]); !repeats && !shown {
		f.Symptoms = append(f.Symptoms, s)
	}
	f.Symptoms = append(f.Symptoms, nested...)
	f.Symptoms, *symptom = f.Symptoms[:min(len(f.Symptoms), maxListed)], Finding{}
}
