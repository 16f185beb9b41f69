package rules_test

import (
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// poll runs 30 reconciles of web, a minute apart.
func poll(o *operator, reconcile func(r *synthetic.Reconcile, i int)) {
	for i := range 30 {
		r := o.Start(web)
		reconcile(r, i)
		r.RequeueAfter(time.Minute)
		o.Fire(web)
	}
}

var _ = addCases([]findingCase{
	{"lists past the cache always, or once in a while", "excess-requests/list 30 []", func(o *operator, bug bool) {
		pods := o.owned()
		poll(o, func(r *synthetic.Reconcile, i int) {
			if bug || i%4 == 0 {
				r.Fetch(pods, "shop/", 50)
			}
		})
	}},
	{"gets each child, or one Secret", "excess-requests/get 360 []", func(o *operator, bug bool) {
		secrets := o.Informer("Secret", "")
		poll(o, func(r *synthetic.Reconcile, _ int) {
			for n := range choose(bug, 12, 1) {
				r.Fetch(secrets, fmt.Sprint(web, n), 1)
			}
		})
	}},
	{"an Event for nothing, or for each new child", "excess-requests/events 30 []", func(o *operator, bug bool) {
		events, jobs := o.Informer("Event", ""), o.Informer("Job", "")
		for i := range 30 {
			r := o.Start(web)
			if r.Get(o.objects, web); !bug {
				r.Create(jobs, web+"-")
			}
			r.RequeueAfter(time.Minute)
			events.Write(trace.VerbCreate, 0, events.Put(fmt.Sprint(web, ".", i)))
			o.Fire(web)
		}
	}},
	{"a ticker writes the same status, or a heartbeat", "excess-requests/no-op 12 []", func(o *operator, bug bool) {
		status := o.Informer("ConfigMap", "")
		status.Put(web)
		for range 12 {
			before := status.Server[web]
			if !bug {
				status.Put(web)
			}
			status.Write(trace.VerbUpdate, before.RV, status.Server[web])
		}
	}},
})
