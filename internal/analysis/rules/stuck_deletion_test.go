package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// deleteWithFinalizer lets the controller add its finalizer to web, and then a user delete it.
func deleteWithFinalizer(o *operator, filter string) {
	r := o.Start(web)
	v := r.Update(o.objects, web, synthetic.Field("metadata.finalizers"))
	r.Succeed()
	v.Finalizers = "shop.example.com/cleanup"
	o.objects.Server[web] = v
	o.objects.Deliver(v)
	o.Start(web).Succeed()
	v = o.objects.Put(web)
	v.Deleting, o.handler.Filter = true, filter
	o.objects.Deliver(v)
}

var _ = addCases([]findingCase{
	{"returns without a requeue, or polls", "stuck-deletion/returned 1 []", func(o *operator, bug bool) {
		deleteWithFinalizer(o, "")
		r := o.Start(web)
		r.Get(o.objects, web)
		r.RequeueAfter(choose(bug, 0, time.Minute))
		o.Sleep(20 * time.Second)
	}},
	{"keeps the finalizer, or waits for watched Pods", "stuck-deletion/returned 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		if !bug {
			pods.Deliver(pods.Put(web + "-0"))
		}
		deleteWithFinalizer(o, "")
		r := o.Start(web)
		r.List(pods)
		r.Succeed()
		o.Sleep(20 * time.Second)
	}},
	{"stays for long, or until the manager stops", "stuck-deletion/returned 1 []", func(o *operator, bug bool) {
		deleteWithFinalizer(o, "")
		o.Start(web).Succeed()
		if !bug {
			o.Emit(trace.Event{Op: trace.QueueShut, Part: o.Queue}, 0, 0)
		}
		o.Sleep(20 * time.Second)
	}},
	{"a predicate drops the deletion, or the finalizer is removed", "stuck-deletion/unseen 1 []", func(o *operator, bug bool) {
		deleteWithFinalizer(o, choose(bug, "LabelChangedPredicate", ""))
		if !bug {
			o.Start(web).Succeed()
			o.objects.Deliver(o.objects.Remove(web))
			o.Start(web).Succeed()
		}
		o.Sleep(20 * time.Second)
	}},
})
