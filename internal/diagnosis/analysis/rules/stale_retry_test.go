package rules_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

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

func TestRetriesThatCanSucceed(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		r, pods := o.Start(web), o.owned()
		q := request{Verb: trace.VerbUpdate, Key: web, RV: choose[int64](is("no resourceVersion"), 0, 7)}
		r.Reject(pods, request{Verb: trace.VerbUpdate, Key: "shop/pod", RV: 3}, 409, "another conflict")
		var responses []func(int64, version, uint8)
		for i := range choose(is("twice"), 2, 4) {
			o.WriteAt(choose(is("different lines"), 90+i, 88))
			if is("in parallel") {
				responses = append(responses, r.Send(o.objects, q))
			} else {
				r.Reject(o.objects, q, choose[int64](is("500"), 500, 409), "rejected")
			}
			r.Get(pods, web)
		}
		for _, respond := range responses {
			respond(409, version{}, 0)
		}
		r.Get(o.objects, web)
		r.Fail("rejected")
	}, map[string]string{"": "warning stale-read/retry ~ once ~ 409 · rejected · 10 µs\n ~ !another conflict",
		"no resourceVersion": "", "twice": "", "different lines": "", "in parallel": "", "500": "",
	})
}
