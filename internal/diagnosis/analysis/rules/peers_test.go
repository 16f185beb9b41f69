package rules_test

import (
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// findInPeers returns the findings of each of a recording's processes.
func findInPeers(shops ...*synthetic.Shop) (found [][]analysis.Finding) {
	var all []*analysis.Analysis
	for _, s := range shops {
		a := analysis.New(s.Rec)
		a.Update()
		all = append(all, a)
	}
	analysis.Join(all)
	for _, a := range all {
		found = append(found, rules.Find(a))
	}
	return found
}

func TestDuplicatesOfTwoProcesses(t *testing.T) {
	type second struct {
		*synthetic.Shop
		*synthetic.Reconcile
		pods  *synthetic.Informer
		child synthetic.Version // of the first process
	}
	create := func(s second) { s.Reconcile.Create(s.pods, "shop/web-") }
	list := func(s second) { s.List(s.pods); create(s) }
	namespaces := map[string]string{"a cache of that namespace": "shop", "a cache of another": "billing"}
	for name, c := range map[string]struct {
		reconcile func(second)
		want      bool
	}{
		"a List without the child":  {list, true},
		"a cache of that namespace": {list, true},
		"a cache of another":        {list, false},
		"a List with the child":     {func(s second) { s.pods.Deliver(s.child); s.List(s.pods); create(s) }, false},
		"no read":                   {create, false},
		"a Get":                     {func(s second) { s.Get(s.pods, "shop/db"); create(s) }, false},
		"a live List":               {func(s second) { s.Fetch(s.pods, "shop/", 1); create(s) }, false},
		"a List after the create":   {func(s second) { create(s); s.List(s.pods) }, false},
		"a List of another kind":    {func(s second) { s.List(s.Widgets); create(s) }, false},
	} {
		first := synthetic.NewShop()
		first.Create("shop/web")
		s := second{Shop: synthetic.PeerOf(first)}
		s.Widgets.Deliver(first.Widgets.Server["shop/web"])
		pods, r := first.InformerLike(trace.Component{ObjectKind: "Pod", Resource: "pods"}), first.Widget.Start("shop/web")
		r.List(pods)
		s.child = r.Create(pods, "shop/web-")
		r.Succeed()
		s.Follow(first.Process)
		s.pods, s.Reconcile = s.InformerLike(trace.Component{ObjectKind: "Pod", Resource: "pods", Namespace: namespaces[name]}), s.Widget.Start("shop/web")
		c.reconcile(s)
		s.Succeed()

		found := findInPeers(first, s.Shop)
		isPeer := func(f analysis.Finding) bool { return f.Variant == "peer" }
		i := slices.IndexFunc(found[1], isPeer)
		if i >= 0 != c.want || slices.ContainsFunc(found[0], isPeer) {
			t.Errorf("%s: found %+v; want a duplicate in the second process: %t", name, found, c.want)
		} else if c.want {
			f := found[1][i]
			if steps := f.Occurrences[0].Steps; f.Confidence != analysis.Exact || len(steps) != 3 || steps[0].Peer.Process.Rec != first.Rec {
				t.Errorf("%s: want an exact finding that starts with the first process's create, got %+v", name, f)
			}
		}
	}
}

func TestAFinalizerFromBeforeARestartBelongsToTheSameController(t *testing.T) {
	for name, want := range map[string]bool{"same": true, "another program": false, "another controller": false} {
		before := synthetic.NewShop()
		before.Create("shop/web")
		if name == "another program" {
			before.Rec.Process.Program = "other"
		} else if name == "another controller" {
			before.Widget = before.ControllerOf("guard", "widgets.example.com")
			before.Widget.Watch("For", before.Widgets)
			before.Create("shop/web")
		}
		before.Update("shop/web", synthetic.Field("metadata.finalizers"), func(v *synthetic.Version) { v.Finalizers = "other.io/bucket" })
		after := synthetic.PeerOf(before)
		after.Edit("shop/web", func(v *synthetic.Version) { v.Deleting = true })
		after.ReturnEarly("shop/web", 0)
		after.Sleep(20 * time.Second)
		found := findInPeers(before, after)[1]
		if got := slices.ContainsFunc(found, func(f analysis.Finding) bool { return f.Kind == "stuck-deletion" && f.Severity == analysis.Warning }); got != want {
			t.Errorf("%s: found %+v; want a warning: %t", name, found, want)
		}
	}
}
