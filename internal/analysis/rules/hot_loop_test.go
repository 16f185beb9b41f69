package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"status loop, or a user who keeps editing", "hot-loop/status 29 [status.lastSync]", func(o *operator, bug bool) {
		for range 30 {
			if write(o.Controller, o.objects, web, lastSync); !bug {
				o.edit()
			}
		}
	}},
	{"slow loop, or steps that settle", "hot-loop/self 14 [spec.step]", func(o *operator, bug bool) {
		for range 15 {
			o.Sleep(time.Minute)
			write(o.Controller, o.objects, web, synthetic.Field("spec.step"))
		}
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"loop through a child, or a timer", "hot-loop/child 19 [metadata.annotations.at]", func(o *operator, bug bool) {
		pods := o.owned()
		pods.Deliver(pods.Put(web + "-0"))
		for range 20 {
			if write(o.Controller, pods, web+"-0", synthetic.Field("metadata.annotations.at")); !bug {
				o.Start(web).RequeueAfter(time.Second)
				o.Fire(web)
			}
		}
	}},
	{"unsorted list, or a growing one", "hot-loop/order 12 [status.nodes]", func(o *operator, bug bool) {
		for range 12 {
			write(o.Controller, o.objects, web, trace.Change{Path: []string{"status", "nodes"}, Kind: choose(bug, "reordered", "")})
		}
		o.Start(web).Succeed()
	}},
	{"endless creates, or one child per reconcile", "hot-loop/recreate 79 []", func(o *operator, bug bool) {
		pods := o.owned()
		for range 80 {
			r := o.Start(web)
			pods.Deliver(r.Create(pods, web+"-"))
			r.Succeed()
		}
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"two controllers in a circle, or in a row", "hot-loop/mutual 19 [spec.a]; hot-loop/mutual 18 [spec.b]", func(o *operator, bug bool) {
		gadgets, other := o.Informer("Gadget", ""), o.Process.Controller("gadget")
		other.Watch("For", gadgets)
		gadgets.Deliver(gadgets.Put(web))
		for range 20 {
			write(o.Controller, gadgets, web, synthetic.Field("spec.a"))
			if write(other, choose(bug, o.objects, gadgets), web, synthetic.Field("spec.b")); !bug {
				o.edit()
			}
		}
	}},
})

func TestInterruptedHotLoopHasOneCountAndATypicalExample(t *testing.T) {
	const chains, length = 3, 30
	o := newOperator("Widget", "")
	for chain := range chains {
		o.objects.Deliver(o.objects.Put(web, synthetic.Field("spec.size")))
		for range length - 1 + chain { // the cancelled chain is the longest
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, synthetic.Field("status.lastSync")))
			r.Succeed()
		}
		if last := o.Start(web); chain < chains-1 {
			last.Succeed()
		} else {
			last.Fail("context canceled")
		}
	}
	a := analysis.Of(o.Rec)
	f := rules.Find(a)[0]
	if f.Kind != rules.HotLoop.Kind || f.Count != chains*length || f.KeyCount != f.Count || a.Reconciles[f.Reconcile].Outcome != analysis.Succeeded {
		t.Errorf("got %+v, whose example %v", f, a.Reconciles[f.Reconcile].Outcome)
	}
}
