package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"a field flips, or two writers count up", "fight/field 6 [spec.replicas]", func(o *operator, bug bool) {
		for i := range 6 {
			o.objects.Deliver(o.objects.Put(web, choose(bug, replicas(2, 5), replicas(2*i, 2*i+1))))
			write(o.Controller, o.objects, web, choose(bug, replicas(5, 2), replicas(2*i+1, 2*i+2)))
		}
	}},
	{"two keys share a child, or each has its own", "fight/shared 6 [spec.replicas]", func(o *operator, bug bool) {
		children := o.Informer("ConfigMap", "")
		for i := range 13 {
			key := choose(i%2 == 0, web, "shop/blog")
			child := choose(bug, "shop/settings", key)
			if i < 2 {
				children.Deliver(children.Put(child))
			}
			o.Add(key)
			r := o.Start(key)
			children.Deliver(r.Update(children, child, choose(i%2 == 0, replicas(2, 5), replicas(5, 2))))
			r.Succeed()
		}
	}},
	{"an annotation comes back at once, or is a request", "fight/field 5 [metadata.annotations.refresh]", func(o *operator, bug bool) {
		path := []string{"metadata", "annotations", "refresh"}
		for range 6 {
			o.Sleep(choose(bug, time.Millisecond, 2*time.Second))
			o.objects.Deliver(o.objects.Put(web, trace.Change{Path: path, Kind: "added", NewHash: "normal"}))
			write(o.Controller, o.objects, web, trace.Change{Path: path, Kind: "removed", OldHash: "normal"})
		}
	}},
})
