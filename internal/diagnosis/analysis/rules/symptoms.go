package rules

import (
	"slices"
	"sort"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// The ways in which one problem leads to another.
const (
	harmLoad       analysis.Harm = 1 << iota // more reconciles and requests than the work needs
	harmLoop                                 // a key's writes trigger it again
	harmReverts                              // a field is changed back
	harmOutage                               // the API server is unreachable
	harmConflicts                            // writes are rejected with 409
	harmWrongKey                             // a key names no object
	harmThrottling                           // requests wait for the client's rate limiter
	harmCacheWait                            // reads wait for an informer
	harmNoShutdown                           // a worker outlasts the manager's shutdown
	harmNoSync                               // an informer cannot list; cause and symptom name that informer
	harmFutile                               // a write has no effect; cause and symptom name its line
	harmDuplicate                            // a line creates an object twice; cause and symptom name that line
)

// aftermath is how long a symptom can go on after its cause has ended.
const aftermath = 2 * second

// adoptSymptoms moves each finding under the first one that explains it, as a note.
func adoptSymptoms(a *analysis.Analysis, found []analysis.Finding) []analysis.Finding {
	for i := range found {
		f := &found[i]
		f.Spans = joinSpans(f.Spans)
		slices.Sort(f.Reach)
	}
	for i := range found {
		cause := &found[i]
		for j := range found {
			symptom := found[j]
			if !explains(a, cause, &symptom) {
				continue
			}
			nested := symptom.Symptoms
			symptom.Severity, symptom.Symptoms = analysis.Note, nil
			cause.Symptoms = append(append(cause.Symptoms, symptom), nested...)
			found[j] = analysis.Finding{}
		}
	}
	return slices.DeleteFunc(found, func(f analysis.Finding) bool { return f.Kind == "" })
}

// explains reports whether one finding accounts for another. The cause must do a harm that leads to the
// symptom, most of the symptom's occurrences must lie within its time and keys, and the symptom must not
// outlast it.
func explains(a *analysis.Analysis, cause, symptom *analysis.Finding) bool {
	switch harm := cause.Explains & symptom.ExplainedBy; {
	case harm == 0:
		return false
	case harm == harmNoSync:
		return cause.Informer == symptom.Informer
	case harm == harmDuplicate:
		return a.Frame(cause.Site) == a.Frame(symptom.Site)
	case harm == harmFutile && a.Frame(cause.Site) != a.Frame(symptom.Site):
		return false
	}
	inside := 0
	for _, o := range symptom.Occurrences {
		if reaches(cause, o.Key) && during(cause, a.At(o.Seq)) {
			inside++
		}
	}
	// A warning is seen and fixed whatever it hides, so its effects may linger. A note is not.
	grace := aftermath
	if cause.Severity == analysis.Warning {
		grace += endOf(cause) - cause.Spans[0].From
	}
	return inside*2 > len(symptom.Occurrences) && endOf(symptom) <= endOf(cause)+grace
}

// reaches reports whether a finding affects a key. What has no key, such as a manager, is always affected.
func reaches(f *analysis.Finding, k analysis.KeyID) bool {
	_, listed := slices.BinarySearch(f.Reach, k)
	return listed || k == 0 || len(f.Reach) == 0
}

func during(f *analysis.Finding, at int64) bool {
	i := sort.Search(len(f.Spans), func(i int) bool { return f.Spans[i].To >= at })
	return i < len(f.Spans) && f.Spans[i].From <= at
}

// endOf returns when a finding and the symptoms that it has adopted end.
func endOf(f *analysis.Finding) int64 {
	end := f.Spans[len(f.Spans)-1].To
	for i := range f.Symptoms {
		end = max(end, endOf(&f.Symptoms[i]))
	}
	return end
}

// joinSpans sorts spans and joins those that overlap.
func joinSpans(spans []analysis.Span) (joined []analysis.Span) {
	sort.Slice(spans, func(i, j int) bool { return spans[i].From < spans[j].From })
	for _, s := range spans {
		if last := len(joined) - 1; last >= 0 && s.From <= joined[last].To {
			joined[last].To = max(joined[last].To, s.To)
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}
