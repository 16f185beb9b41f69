package rules_test

import "github.com/informerscope/informerscope/core/trace"

var _ = addCases([]findingCase{
	{"retries without a Get, or with a Get of a stale cache", "stale-read/retry 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Get(o.objects, web)
		for range 5 {
			r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web, RV: o.objects.Cache[web].RV}, 409, "the object has been modified")
			if !bug {
				r.Get(o.objects, web)
			}
		}
		r.Fail("the object has been modified")
	}},
	{"retries of one version, or of the versions that the API server returns", "stale-read/retry 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		for i := range int64(5) {
			r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web, RV: 7 + choose(bug, 0, i)}, 409, "the object has been modified")
		}
		r.Fail("the object has been modified")
	}},
})
