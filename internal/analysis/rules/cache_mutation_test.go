package rules_test

import (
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
