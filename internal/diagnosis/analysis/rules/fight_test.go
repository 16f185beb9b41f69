package rules_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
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

func TestChangesThatAreNoFight(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		if is("just after a gap") {
			o.gap()
			o.Add(web)
		}
		other := o.Process.Controller("scaler")
		for range choose(is("three times"), 3, 6) {
			up, down := []trace.Change{replicas(2, 5)}, []trace.Change{replicas(5, 2)}
			up[0].Manager = "autoscaler"
			switch {
			case is("no values"):
				up[0], down[0] = synthetic.Field("spec.replicas"), synthetic.Field("spec.replicas")
			case is("two fields"):
				up, down = append(up, synthetic.Field("spec.paused")), append(down, synthetic.Field("spec.paused"))
			case is("the other removes it"):
				up[0].Kind, up[0].New, down[0].Kind, down[0].Old = "removed", "", "added", ""
			}
			switch {
			case is("another controller"), is("the key itself"):
				c := choose(is("the key itself"), o.Controller, other)
				c.Add(web)
				write(c, o.objects, web, up[0])
				o.edit()
			default:
				o.objects.Deliver(o.objects.Put(web, up...))
			}
			o.Sleep(choose(is("an hour apart"), time.Hour, choose(is("seconds apart"), 2*time.Second, 0)))
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, down...))
			r.Succeed()
			o.Sleep(choose(is("an hour apart"), time.Hour, 0))
		}
	}, map[string]string{
		"":                                     "warning fight/field ~ field manager: autoscaler ~ !probable",
		"seconds apart":                        "warning fight/field",
		"no values":                            "warning fight/field ~ probable",
		"two fields":                           "warning fight/field ~ spec.replicas, spec.paused",
		"another controller":                   "warning fight/field ~ ^ The other controller's write",
		"the other removes it":                 "warning fight/field ~ !field manager",
		"the other removes it + seconds apart": "",
		"three times":                          "", "an hour apart": "", "the key itself": "", "just after a gap": "",
	})
}

func TestFieldsThatComeAndGo(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		path := []string{"metadata", "annotations", "refresh"}
		for i := range 6 {
			value := choose(is("a new value each time"), fmt.Sprint(i), "now")
			o.objects.Deliver(o.objects.Put(web, trace.Change{Path: path, Kind: "added", NewHash: value}))
			change := trace.Change{Path: path, Kind: "removed", OldHash: value}
			if is("the controller overwrites it") {
				change.Kind, change.NewHash = "", "done"
			}
			write(o.Controller, o.objects, web, change)
		}
	}, map[string]string{"": "warning fight/field ~ !probable", "a new value each time": "", "the controller overwrites it": ""})
}

func TestAFightLeadsWithItsMostContestedField(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		for i := range 8 {
			changes := choose(i < 4, []trace.Change{synthetic.Field("spec.paused")}, nil)
			o.objects.Deliver(o.objects.Put(web, append(slices.Clone(changes), replicas(2, 5))...))
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, append(changes, replicas(5, 2))...))
			r.Succeed()
		}
	}, map[string]string{"": "warning fight/field ~ spec.replicas, spec.paused back 8 times"})
}
