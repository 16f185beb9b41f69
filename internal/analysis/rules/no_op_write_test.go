package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"unconditional update, or an occasional one", "no-op-write/write 40 []", func(o *operator, bug bool) {
		for i := range 40 {
			r := o.Start(web)
			if bug || i%3 == 0 {
				r.Update(o.objects, web)
			}
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}},
	{"unconditional patch, or one of the status", "no-op-write/write 20 []", func(o *operator, bug bool) {
		for range 20 {
			r := o.Start(web)
			r.Get(o.objects, web)
			r.Send(o.objects, request{Verb: trace.VerbPatch, Key: web, Subresource: choose(bug, "", "status")})(200, o.objects.Cache[web], 0)
			r.RequeueAfter(time.Second)
			o.Fire(web)
		}
	}},
})
