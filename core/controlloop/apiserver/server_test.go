package apiserver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

func widget(name string) *Object { return &Object{Kind: "Widget", Name: name} }

// expect checks a response's code, reason and events, and returns its object.
func expect(t *testing.T, r Response, want string) *Object {
	t.Helper()
	got := fmt.Sprint(r.Code, r.Reason)
	for _, e := range r.Events {
		got += fmt.Sprintf(" %s %s rv=%d gen=%d", e.Type, e.Object.Key(), e.Object.RV, e.Object.Generation)
	}
	if got != want {
		t.Fatalf("got %q, want %q", got, want)
	}
	return r.Object
}

func TestLifecycle(t *testing.T) {
	var s Server
	first := expect(t, s.Create(widget("a").WithFinalizer("f")), "201 ADDED a rv=1 gen=1")
	fingerprint := first.AppendFingerprint(nil)
	expect(t, s.Create(widget("a")), "409AlreadyExists")
	expect(t, s.Update(widget("a")), "422Invalid")
	expect(t, s.Update(first.With("status.x", "1")), "200")
	expect(t, s.UpdateStatus(first.With("spec.x", "1")), "200")
	expect(t, s.UpdateStatus(first.With("status.x", "1")), "200 MODIFIED a rv=2 gen=1")
	expect(t, s.Update(first), "409Conflict")
	expect(t, s.Patch(first, first.With("spec.x", "1"), true), "409Conflict")
	expect(t, s.Patch(first, first.With("spec.x", "1"), false), "200 MODIFIED a rv=3 gen=2")
	o := expect(t, s.Delete("Widget", "a"), "200 MODIFIED a rv=4 gen=3")
	if got := fmt.Sprint(Changed(first, o)); got != "[metadata.deletionTimestamp spec.x status.x]" {
		t.Errorf("changed paths: %s", got)
	}
	expect(t, s.Delete("Widget", "a"), "200")
	expect(t, s.Update(o.WithFinalizer("g")), "422Invalid")
	if last := expect(t, s.Update(o.WithoutFinalizer("f")), "200 DELETED a rv=5 gen=3"); last.RV != 5 {
		t.Errorf("the response has the version %d, want that of the deletion", last.RV)
	}
	expect(t, s.Update(o), "404NotFound")
	if first.RV != 1 || !slices.Equal(fingerprint, first.AppendFingerprint(nil)) {
		t.Errorf("a write modified an earlier version: %+v", first)
	}
}

func TestGeneratedNamesSkipExistingNames(t *testing.T) {
	var s Server
	s.Create(widget("a-1"))
	expect(t, s.Create(&Object{Kind: "Widget", GenerateName: "a-"}), "201 ADDED a-2 rv=2 gen=1")
}

func TestSelector(t *testing.T) {
	selector := labelselector.Equal("app", "x")
	var s Server
	in := s.Update(s.Create(widget("a")).Object.With(LabelPrefix+"app", "x"))
	if e, ok := in.Events[0].Filter(selector); !ok || e.Type != Added {
		t.Errorf("entering the selector: %v, %v", e, ok)
	}
	out := s.Update(in.Object.With(LabelPrefix+"app", "y"))
	if e, ok := out.Events[0].Filter(selector); !ok || e.Type != Deleted || e.Object.RV != 3 || !selector.Matches(e.Object.label) {
		t.Errorf("leaving the selector: %v, %v", e, ok)
	}
}

func TestCollectKeepsAnObjectWithAnotherOwner(t *testing.T) {
	var s Server
	a, b := s.Create(widget("a")).Object, s.Create(widget("b")).Object
	s.Create(widget("c").WithOwner(a, true).WithOwner(b, false))
	expect(t, s.Collect("Widget", "c"), "200")
	s.Delete("Widget", "a")
	expect(t, s.Collect("Widget", "c"), "200 MODIFIED c rv=5 gen=1")
	s.Delete("Widget", "b")
	s.Create(widget("b")) // has another UID
	expect(t, s.Collect("Widget", "c"), "200 DELETED c rv=8 gen=1")
}

func TestCollectTakesOneStepPerObject(t *testing.T) {
	const dependents = 5000
	for _, chain := range []bool{false, true} {
		var s Server
		root := s.Create(widget("root")).Object
		owner := root
		for i := range dependents {
			if o := s.Create(widget(fmt.Sprint(i)).WithOwner(owner, true)).Object; chain {
				owner = o
			}
		}
		if r := s.Update(root.WithOwner(owner, true)); !r.OK() || len(s.Garbage()) > 0 {
			t.Fatalf("closing the owner cycle: %+v, %d garbage objects", r, len(s.Garbage()))
		}
		s.Delete("Widget", "root")
		for range dependents {
			s.Collect("Widget", s.Garbage()[0].Key())
		}
		if s.Len() > 0 || len(s.Garbage()) > 0 {
			t.Errorf("chain=%v: %d objects are left", chain, s.Len())
		}
	}
}

func TestGarbageMatchesAFullScan(t *testing.T) {
	var s Server
	r, found := rand.New(rand.NewPCG(1, 1)), 0
	for step := range 5000 {
		s.Create(widget(fmt.Sprint(r.IntN(8))))
		all := s.List("", nil)
		o := all[r.IntN(len(all))]
		switch r.IntN(6) {
		case 0:
			s.Delete(o.Kind, o.Key())
		case 1:
			s.Collect(o.Kind, o.Key())
		case 2:
			s.Update(o.WithFinalizer("f"))
		case 3:
			s.Update(o.WithoutFinalizer("f"))
		default:
			s.Update(o.WithOwner(all[r.IntN(len(all))], false))
		}
		exists := map[string]bool{}
		for _, o := range s.List("", nil) {
			exists[o.UID] = true
		}
		want := slices.DeleteFunc(s.List("", nil), func(o *Object) bool {
			return o.Deleting || !slices.ContainsFunc(o.Owners, func(r OwnerRef) bool { return !exists[r.UID] })
		})
		if found += len(want); !slices.Equal(s.Garbage(), want) {
			t.Fatalf("step %d: got %v, want %v", step, s.Garbage(), want)
		}
	}
	if found == 0 {
		t.Error("the writes produced no garbage")
	}
}

func TestFingerprintsDiffer(t *testing.T) {
	o, seen := &Object{}, map[string]*Object{}
	for _, v := range []*Object{
		nil, o, {Kind: "a"}, {Namespace: "a"}, {Name: "a"}, {GenerateName: "a"}, {UID: "a"}, {Generation: 1}, {Deleting: true},
		o.WithFinalizer("a"), o.With("a", ""), o.With("a", "bc"), o.With("ab", "c"),
		o.WithOwner(o, true), o.WithOwner(o, false), o.WithOwner(&Object{UID: "a"}, false),
	} {
		fingerprint := string(v.AppendFingerprint(nil))
		if other, ok := seen[fingerprint]; ok {
			t.Errorf("%+v and %+v have the same fingerprint", v, other)
		}
		seen[fingerprint] = v
	}
}
