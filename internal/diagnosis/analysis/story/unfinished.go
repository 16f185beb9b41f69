package story

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// settleTime is how long an object must have been unfinished when a recording ends, in ns. Work on a
// younger one was merely interrupted.
const settleTime int64 = 3e9

// Unfinished returns the brief stories of the reconciled objects that are not finished when the recording ends.
// Tests leave such objects behind, so for a test binary it returns only those of the tests that failed.
func (t *Teller) Unfinished() (stories []*Story) {
	for _, test := range t.Failures() {
		for _, s := range t.Touched(test) {
			if s.Unfinished && !slices.ContainsFunc(stories, func(other *Story) bool { return other.Object == s.Object }) {
				if s.Fake != "" { // other tests' fakes can have the same name
					rest := strings.TrimPrefix(s.Headline, s.Title())
					s.test = test
					s.Headline = s.Title() + rest
				}
				stories = append(stories, s)
			}
		}
	}
	for _, o := range t.Objects(t.mayBeUnfinished) {
		if s := t.begin(o, 0, End); s.Story.Unfinished && s.now()-s.unfinishedSince >= settleTime {
			stories = append(stories, s.Story)
		}
	}
	return stories
}

// mayBeUnfinished looks only at the last version and the last reconciles, which is quick.
func (t *Teller) mayBeUnfinished(o Object) bool {
	shares := t.objects[o]
	p := shares[len(shares)-1]
	// A later run of the program that never saw the object shows that it was deleted in between.
	replaced := slices.ContainsFunc(p.Peers, func(next *analysis.Analysis) bool {
		return next.Offset > p.Offset+p.End() && next.Rec.Process.Program == p.Rec.Process.Program
	})
	reconciled := slices.ContainsFunc(shares, func(s *share) bool { return len(s.keys) > 0 })
	if !reconciled || replaced || !p.Recorded() || p.IsTest() || p.Rec.Process.Cut { // a cut lacks later events
		return false
	}
	return slices.ContainsFunc(p.latest, func(id analysis.ChangeID) bool {
		v := version{share: p, Change: &p.Changes[id]}
		return !v.removed() && (v.meta().Deleting || slices.ContainsFunc(t.statusOf(v, o.Resource), func(f Fact) bool { return f.Unfinished }))
	}) || slices.ContainsFunc(p.keys, func(k analysis.KeyID) bool {
		return !p.Reconciles[p.ReconcileAt(k, analysis.Latest)].OK()
	})
}
