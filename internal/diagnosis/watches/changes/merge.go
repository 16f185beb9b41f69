package changes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// separate sets Part in the findings of one class that are different problems, so that they are not merged. The
// earliest of the most serious ones has no Part, so its ID stays the same when others appear.
func (t *Tracker) separate(hits []Finding) {
	first := map[string]*Finding{}
	for i := range hits {
		f := &hits[i]
		if known := first[f.Class()]; known == nil || f.precedes(known) {
			first[f.Class()] = f
		}
	}
	for i := range hits {
		f := &hits[i]
		if nature := t.natureOf(f); nature != t.natureOf(first[f.Class()]) {
			f.Part = nature
		}
	}
}

func (f *Finding) precedes(other *Finding) bool {
	if f.Severity != other.Severity {
		return f.Severity == evidence.Warning
	}
	return f.First.Before(other.First)
}

// natureOf returns what the objects of one finding must share: the severity, and the sort of cause. Kubernetes acts
// for everyone, so its name as the writer does not show a common cause.
func (t *Tracker) natureOf(f *Finding) string {
	parts := []string{string(f.Severity)}
	switch {
	case f.Severity != evidence.Warning:
	case f.Kind == KindRestart:
		parts = append(parts, t.TopOwner(f.Object).String())
	case f.isCaused():
		parts = append(parts, f.Before.Object.Kind, f.Before.Writer)
	case f.isByKubernetes() && len(f.Reasons) > 0:
		parts = append(parts, f.Reasons[0].Kind)
	}
	return strings.Join(parts, " ")
}

// merge joins the findings that have one ID.
func merge(hits []Finding) (all []Finding) {
	place := map[string]int{}
	for _, hit := range hits {
		if i, known := place[hit.ID()]; known {
			all[i].include(hit)
		} else {
			place[hit.ID()] = len(all)
			all = append(all, hit)
		}
	}
	kinds := Kinds()
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(a.rank()-b.rank(), slices.Index(kinds, a.Kind)-slices.Index(kinds, b.Kind))
	})
	return all
}

// include adds another object to a finding. What is not true of both objects is dropped.
func (f *Finding) include(hit Finding) {
	f.Count += hit.Count
	if f.Period == 0 && f.Rate > 0 {
		f.Period = 1 / f.Rate
	}
	if f.Controller != hit.Controller {
		f.Controller = ""
	}
	for _, s := range hit.Symptoms { // one example of each sort is enough
		if len(f.Symptoms) < maxListed && !slices.ContainsFunc(f.Symptoms, func(known Finding) bool { return known.ID() == s.ID() }) {
			f.Symptoms = append(f.Symptoms, s)
		}
	}
	f.Reasons = appendReasons(f.Reasons, hit.Reasons...)
	if overlaps := !hit.Last.Before(f.First) && !hit.First.After(f.Last); overlaps && hit.Ended == f.Ended {
		f.Rate += hit.Rate
	}
	if f.Kind != KindStuck { // the period must hold all that is counted
		f.First = slices.MinFunc([]time.Time{f.First, hit.First}, time.Time.Compare)
		f.Last = slices.MaxFunc([]time.Time{f.Last, hit.Last}, time.Time.Compare)
	}
	if slices.Contains(f.Objects, hit.Object) { // an owner with a second pile
		return
	}
	f.ObjectCount++
	if len(f.Objects) < maxListed {
		f.Objects = append(f.Objects, hit.Object)
	}
}
