package rules_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"changes the lister's object, or a copy", "cache-mutation/changed 1 [spec.suspend]", func(o *operator, bug bool) {
		r, suspend := o.Start(web), synthetic.Field("spec.suspend")
		if r.Get(o.objects, web); bug {
			r.Emit(trace.Event{Op: trace.CacheMutation, Part: o.objects.Reflector, A: o.Rec.AddDiff(trace.Diff{Changes: []trace.Change{suspend}})}, 0)
		}
		r.Update(o.objects, web, suspend)
		r.Succeed()
	}},
})

func TestWhoMutatesTheCache(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		r, pods := o.Start(web), o.Informer("Pod", "")
		r.Send(o.objects, request{Verb: trace.VerbPatch, Key: web})
		r.List(o.objects)
		r.Get(o.objects, choose(is("a List"), "shop/other", web))
		r.Get(pods, web)
		e := trace.Event{Op: trace.CacheMutation, Part: o.objects.Reflector, Key: o.Rec.Intern(web)}
		if is("outside a reconcile") {
			o.Emit(e, 0, 0)
		} else {
			r.Emit(e, choose(is("a write sends it"), o.site("write.go", 3), 0))
		}
		r.Get(o.objects, web)
		r.Create(pods, "shop/pod-")
		r.Update(o.objects, web)
		r.Succeed()
	}, map[string]string{
		"test binary":                       "warning cache-mutation/changed ~ Get Widget shop/web ~ !Update ~ !^ The mutation",
		"a List":                            "warning cache-mutation/changed ~ List Widget",
		"a write sends it":                  "warning cache-mutation/changed ~ Update Widget",
		"outside a reconcile":               "warning cache-mutation/changed ~ ^ The mutation",
		"outside a reconcile + test binary": "note cache-mutation/changed",
	})
}
