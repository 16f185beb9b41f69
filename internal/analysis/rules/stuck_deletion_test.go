package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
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

var _ = addCases([]findingCase{
	{"the patch is empty, or removes the finalizer", "stuck-deletion/unchanged 1 []", func(o *operator, bug bool) {
		deleteWithFinalizer(o, "")
		r := o.Start(web)
		r.Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, RV: o.objects.Cache[web].RV})(200, o.objects.Cache[web], 0)
		if r.Succeed(); !bug {
			o.objects.Deliver(o.objects.Remove(web))
			o.Start(web).Succeed()
		}
		o.Sleep(20 * time.Second)
	}},
	{"the cleanup keeps failing, or recovers", "keeps-failing/deleting 11 []", func(o *operator, bug bool) {
		deleteWithFinalizer(o, "")
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Get(o.objects, web)
			r.Fail("no credentials")
		})
		if !bug {
			o.Start(web).Succeed()
		}
	}},
})

func TestAFinalizerThatPollsIsANote(t *testing.T) {
	for polls, want := range map[int]string{3: "", 15: "note stuck-deletion/polling"} {
		o := newOperator("Widget", "")
		deleteWithFinalizer(o, "")
		for range polls {
			o.Start(web).RequeueAfter(time.Second)
			o.Fire(web)
		}
		a := analysis.Of(o.Rec)
		checkSentences(t, a)
		checkEvidence(t, "polling", a)
		if got := outline(a); got != want {
			t.Errorf("%d polls: got %q, want %q", polls, got, want)
		}
	}
}
