package rules_test

import (
	"fmt"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// withFinalizers stores a version of web that has other finalizers.
func (o *operator) withFinalizers(names string) version {
	v := o.objects.Put(web, synthetic.Field("metadata.finalizers.[0]"))
	v.Finalizers = names
	o.objects.Server[web] = v
	return v
}

var _ = addCases([]findingCase{
	{"an apply writes back a cached value, or has the lock", "overwritten-change/field 1 [spec.replicas]", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Get(o.objects, web)
		o.objects.Deliver(o.objects.Put(web, replicas(1, 2)))
		if bug {
			o.objects.Deliver(send(r, o.objects, trace.VerbApply, web, replicas(2, 1)))
		} else {
			r.Reject(o.objects, request{Verb: trace.VerbApply, Key: web, RV: 101}, 409, "modified")
		}
		r.Succeed()
	}},
	{"a patch replaces the finalizers, or adds to them", "overwritten-change/finalizer 1 [metadata.finalizers]", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Get(o.objects, web)
		o.objects.Deliver(o.withFinalizers("backup"))
		v := o.withFinalizers(choose(bug, "network", "backup,network"))
		r.Send(o.objects, request{Verb: trace.VerbPatch, Key: web})(200, v, 0)
		o.objects.Deliver(v)
		r.Succeed()
	}},
})

func TestChangesThatAreNotOverwritten(t *testing.T) {
	const overwritten = "warning overwritten-change/field"
	vary(t, func(o *operator, is func(string) bool) {
		const key = "shop/child"
		children, other := o.InformerLike(trace.Component{ObjectKind: "Child", Resource: choose(is("a Lease"), "leases.coordination.k8s.io", "children")}), o.Process.Controller("scaler")
		change := func(c *synthetic.Controller, verb uint8, changes ...trace.Change) version {
			c.Add(web)
			r := c.Start(web)
			defer r.Succeed()
			return send(r, children, verb, key, changes...)
		}
		switch {
		case is("it created the object"):
			children.Deliver(change(o.Controller, trace.VerbCreate))
		default:
			v := children.Put(key)
			if is("but a test created it") {
				children.Write(trace.VerbCreate, 0, v)
			}
			if is("older than the recording") {
				o.Emit(trace.Event{Op: trace.ReflListed, Part: children.Reflector, Val: o.Rec.Intern(fmt.Sprint(v.RV))}, 0, 0)
			}
			children.Deliver(v)
		}
		switch {
		case is("it set the field"):
			children.Deliver(change(o.Controller, trace.VerbPatch, replicas(0, 1)))
		case is("it set the spec"):
			children.Deliver(change(o.Controller, trace.VerbPatch, synthetic.Field("spec")))
		case is("it set another field"):
			children.Deliver(change(o.Controller, trace.VerbPatch, synthetic.Field("spec.paused")))
		case is("it set a deeper field"):
			children.Deliver(change(o.Controller, trace.VerbPatch, synthetic.Field("spec.template.spec")))
		case is("a client set the field"):
			children.Deliver(children.Put(key, replicas(0, 1)))
		}
		children.Deliver(children.Put("shop/sibling"))
		var lost version
		switch {
		case is("by itself"):
			lost = change(o.Controller, trace.VerbPatch, replicas(1, 2))
		case is("by an unanswered write"):
			other.Add(web)
			other.Start(web).Send(children, request{Verb: trace.VerbPatch, Key: key})
			lost = children.Put(key, replicas(1, 2))
		case is("by a controller"):
			lost = change(other, trace.VerbPatch, replicas(1, 2))
		default:
			lost = children.Put(key, replicas(1, 2))
		}
		pending := []version{lost}
		o.Add(web)
		r := o.Start(web)
		if is("seen") {
			children.Deliver(lost)
			pending = nil
		}
		switch {
		case is("listed"):
			r.List(children)
		case is("no read"):
			r.Get(children, "shop/sibling")
			r.List(o.objects)
		default:
			r.Get(children, key)
		}
		if is("uncached") {
			r.Fetch(choose(is("of its own kind"), o.objects, children), key, 1)
		}
		if is("in a response") {
			pending = append(pending, send(r, children, trace.VerbPatch, key, lastSync))
		}
		if is("writes another object") {
			send(r, children, trace.VerbPatch, "shop/sibling", lastSync)
		}
		if is("a change in between") {
			pending = append(pending, children.Put(key, lastSync))
		}
		back := replicas(2, choose(is("a third value"), 3, 1))
		back.Kind = choose(is("reordered"), "reordered", "")
		back.Path = choose(is("another field"), lastSync.Path, back.Path)
		q := request{Verb: trace.VerbPatch, Key: key, RV: choose(is("locked"), lost.RV, 0)}
		v := children.Put(key, back)
		r.Send(children, q)(200, v, 0)
		for _, each := range append(pending, v) {
			if is("the change is relisted") && each.RV == lost.RV || is("the write is relisted") && each.RV == v.RV {
				o.Emit(trace.Event{Op: trace.ReflListed, Part: children.Reflector, Val: o.Rec.Intern(fmt.Sprint(each.RV))}, 0, 0)
			}
			children.Deliver(each)
		}
		r.Get(children, key)
		r.Fetch(children, key, 1)
		if r.Succeed(); is("a later informer lists it") {
			o.Informer("Child", "").Deliver(v)
		}
	}, map[string]string{
		"":                          overwritten + " ~ the cached value of spec.replicas",
		"by a controller":           overwritten + " ~ scaler controller: Patch",
		"a change in between":       overwritten,
		"a later informer lists it": overwritten,
		"older than the recording + but a test created it": overwritten,
		"listed":                     overwritten,
		"it set another field":       overwritten,
		"a client set the field":     overwritten,
		"uncached + of its own kind": overwritten,
		"it set a deeper field":      overwritten,
		"writes another object":      overwritten,
		"by an unanswered write":     "",
		"another field":              "",
		"the change is relisted":     "",
		"the write is relisted":      "",
		"a Lease":                    "",
		"it created the object":      "",
		"older than the recording":   "",
		"it set the field":           "",
		"it set the spec":            "",
		"by itself":                  "",
		"seen":                       "",
		"seen + listed":              "",
		"no read":                    "",
		"uncached":                   "",
		"in a response":              "",
		"a third value":              "",
		"reordered":                  "",
		"locked":                     "",
	})
}

func TestRemovingItsOwnFinalizerOverwritesNothing(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.objects.Deliver(o.withFinalizers("network"))
		r := o.Start(web)
		r.Get(o.objects, web)
		o.objects.Deliver(o.withFinalizers("network,backup"))
		if is("withdrawn") {
			o.objects.Deliver(o.withFinalizers("network"))
		}
		v := o.withFinalizers(choose(is("keeps the other"), "backup", ""))
		r.Send(o.objects, request{Verb: trace.VerbPatch, Key: web})(200, v, 0)
		o.objects.Deliver(v)
		r.Succeed()
	}, map[string]string{"": "warning overwritten-change/finalizer ~ so backup was lost", "keeps the other": "", "withdrawn": ""})
}
