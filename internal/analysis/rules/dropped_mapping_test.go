package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// createUnowned lets web create a ConfigMap that its Owns handler maps to no key.
func createUnowned(o *operator) (maps *synthetic.Informer, child string) {
	maps = o.Informer("ConfigMap", "")
	o.Watch("Owns", maps)
	r := o.Start(web)
	v := maps.Put("shop/settings")
	r.Send(maps, request{Verb: trace.VerbCreate, Key: v.Key})(201, v, 0)
	r.Succeed()
	maps.Deliver(v)
	return maps, v.Key
}

var _ = addCases([]findingCase{
	{"a child without an owner is deleted, or so is its creator", "dropped-event/unowned 1 []", func(o *operator, bug bool) {
		maps, child := createUnowned(o)
		if !bug {
			o.objects.Deliver(o.objects.Remove(web))
			o.Start(web).Succeed()
		}
		maps.Deliver(maps.Remove(child))
		o.Sleep(2 * time.Second)
	}},
	{"no child has an owner, or only one has none", "dropped-event/unowned 1 [data.mode]", func(o *operator, bug bool) {
		maps, child := createUnowned(o)
		if !bug {
			maps.Deliver(maps.Put(web + "-owned"))
			o.Start(web).Succeed()
		}
		maps.Deliver(maps.Put(child, synthetic.Field("data.mode")))
		o.Sleep(2 * time.Second)
	}},
	{"a key lacks its namespace, or names a cluster-wide object", "dropped-event/namespace 1 []", func(o *operator, bug bool) {
		o.Start(web).Succeed()
		nodes := o.Informer("Node", "")
		o.Watch("Watches", nodes)
		nodes.Deliver(nodes.Put("web"))
		failOften(o, "web", func(r *synthetic.Reconcile) {
			if r.Get(choose(bug, o.objects, nodes), "web"); bug {
				r.Fail("unknown namespace for the cache")
			} else {
				r.RequeueAfter(time.Second)
			}
		})
	}},
})
