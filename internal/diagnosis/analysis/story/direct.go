package story

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// componentsOfKey is like componentOfKey, but a test can use one key with several fakes in turn.
func componentsOfKey(a *analysis.Analysis, k analysis.KeyID, name string) []trace.ComponentID {
	components := []trace.ComponentID{componentOfKey(a, k, name)}
	if !a.Controllers[a.Keys[k].Controller].Direct {
		return components
	}
	for _, r := range a.Keys[k].Reconciles {
		if resource := a.RequestedResource(r); a.IsFake(resource) && !slices.Contains(components, resource) {
			components = append(components, resource)
		}
	}
	return components
}

// isDirectController reports whether a component is a reconciler that one test calls.
func isDirectController(a *analysis.Analysis, component trace.ComponentID) bool {
	return component != 0 && a.Controllers[a.ControllerOf(component)].Direct
}

// includes reports whether a reconcile of one of the object's keys is a part of its story.
func (s *telling) includes(p *share, r analysis.ReconcileID) bool {
	if p.at(p.Reconciles[r].Start) < s.Since {
		return false
	}
	if s.Fake == "" {
		return true
	}
	resource := p.RequestedResource(r)
	return resource == 0 || p.Rec.Components()[resource].Cluster == s.Fake
}

// testOfFake returns the test that first used the object in its fake, or the zero Test.
func (s *telling) testOfFake() Test {
	a, id := s.First, int64(0)
	if len(s.versions) > 0 {
		request := a.Rec.CauseOf(uint64(s.versions[0].Seq))
		id = max(a.TestOf(analysis.Seq(request)), a.TestOf(analysis.Seq(a.Rec.CauseOf(request))))
	} else if keys := s.Keys(s.Object, a); len(keys) > 0 {
		id = a.TestOf(a.Reconciles[a.ReconcileAt(keys[0], analysis.Latest)].Start)
	}
	return s.testWithID(a, id)
}

// testOf returns the test that called a reconcile directly, or the zero Test.
func (t *Teller) testOf(r Reconcile) Test {
	return t.testWithID(r.Process, r.Process.TestOf(r.Process.Reconciles[r.ID].Start))
}

func (t *Teller) testWithID(a *analysis.Analysis, id int64) Test {
	for _, test := range t.Tests() {
		if test.Process == a && test.ID == id {
			return test
		}
	}
	return Test{}
}
