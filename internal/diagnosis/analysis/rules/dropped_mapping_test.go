package rules_test

import (
	"testing"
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

func TestChildrenThatNeedNoOwner(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const child = "shop/settings"
		maps, creator := o.Informer("ConfigMap", ""), o.Controller
		h := o.Watch(choose(is("Watches"), "Watches", "Owns"), maps)
		h.Map = func(string) string { return "" }
		if is("another controller creates it") {
			o.Start(web).Succeed()
			creator = o.Process.Controller("other")
			creator.Watch("For", o.objects)
			creator.Add(web)
		}
		r, v := creator.Start(web), maps.Put(child)
		v.OwnerUID = choose(is("it has another owner"), "uid-1", "")
		r.Send(maps, request{Verb: trace.VerbCreate, Key: child})(201, v, 0)
		r.Succeed()
		maps.Deliver(v)
		h.Filter = choose(is("a predicate"), "ours", "")
		change := synthetic.Field(choose(is("only a label"), "metadata.labels.a", "data.mode"))
		switch {
		case is("another key changes it"):
			o.Add("shop/other")
			r = o.Start("shop/other")
			v = r.Update(maps, child, change)
			r.Succeed()
		case is("a write without a response"):
			o.Add("shop/other")
			r = o.Start("shop/other")
			r.Reject(maps, request{Verb: trace.VerbUpdate, Key: child}, 500, "timeout")
			r.RequeueAfter(time.Minute)
			fallthrough
		default:
			v = maps.Put(child, change)
		}
		if is("the handler enqueues another key") {
			h.Map = func(string) string { return "shop/other" }
		}
		maps.Deliver(v)
		o.handler.Filter = "nothing"
		switch own := o.objects.Put(web); {
		case is("the creator is queued"):
			o.Add(web)
		case is("the creator runs"):
			o.Add(web)
			o.Start(web).Succeed()
		case is("the creator is terminating"):
			own.Deleting = true
			o.objects.Deliver(own)
		case is("the creator is deleted"):
			o.objects.Deliver(o.objects.Remove(web))
		}
		o.Sleep(time.Second)
	}, map[string]string{
		"": "warning dropped-event/unowned", "test binary": "note dropped-event/unowned",
		"Watches": "", "a predicate": "", "it has another owner": "", "another controller creates it": "",
		"the handler enqueues another key": "", "only a label": "", "another key changes it": "", "a write without a response": "",
		"the creator is queued": "", "the creator runs": "", "the creator is terminating": "", "the creator is deleted": "",
	})
}

func TestKeysThatNeedNoNamespace(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Start(web).Succeed()
		nodes := o.Informer("Node", "")
		o.Watch("Watches", nodes)
		name := choose(is("a name of no object"), "blog", "web")
		o.Add("shop/blog")
		o.Start("shop/blog").Succeed()
		if is("two namespaces") {
			o.objects.Deliver(o.objects.Put("test/web"))
		}
		if is("added by hand") {
			o.Add(name)
		} else {
			nodes.Deliver(nodes.Put(name))
		}
		if is("still queued") {
			return
		}
		r := o.Start(name)
		if !is("reads nothing") {
			r.Get(o.objects, name)
		}
		if is("finds a Node") {
			r.Get(nodes, name)
		}
		if is("looks for more") {
			r.Get(nodes, "other")
		}
		if is("writes") {
			r.Create(nodes, "node-")
		}
		choose(is("fails"), func() { r.Fail("no namespace") }, r.Succeed)()
	}, map[string]string{
		"":                      "warning dropped-event/namespace",
		"two namespaces":        "warning dropped-event/namespace ~ 1 key",
		"reads nothing + fails": "warning dropped-event/namespace",
		"reads nothing":         "", "finds a Node": "", "looks for more": "", "writes": "",
		"added by hand": "", "still queued": "", "a name of no object": "",
	})
}
