package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"a conflict is dropped and its event filtered, or the event retries it", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		edited := o.objects.Put(web, synthetic.Field("metadata.labels.a"))
		r.Update(o.objects, web, lastSync)
		r.Succeed()
		o.handler.Filter = choose(bug, "specChanged", "")
		o.objects.Deliver(edited)
		o.Sleep(time.Second)
	}},
	{"a rejected create is dropped, or the object exists", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Reject(o.owned(), request{Verb: trace.VerbCreate, Key: web + "-0"}, choose[int64](bug, 403, 409), "rejected")
		r.Succeed()
		o.Sleep(time.Second)
	}},
	{"a write is dropped, or its object is deleted", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
		r.Succeed()
		if o.handler.Filter = "noDeletes"; !bug {
			o.objects.Deliver(o.objects.Remove(web))
		}
		o.Sleep(time.Second)
	}},
	{"a worker gives up, or its last retry works", "lost-write/gave-up 1 []", func(o *operator, bug bool) {
		o.Plain = true
		for i := range 4 {
			r := o.Start(web)
			if i < 3 || bug {
				r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
			}
			if i == 3 {
				r.Succeed()
				break
			}
			r.Fail("")
			o.Fire(web)
		}
		o.Sleep(time.Second)
	}},
})
