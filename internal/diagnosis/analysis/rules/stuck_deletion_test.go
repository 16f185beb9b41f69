package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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

func TestWhoseFinalizerItIs(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const object = "shop/db"
		resource := choose(is("a built-in resource"), "deployments.apps", "databases.shop.example.com")
		finalizer := choose(is("another group's name"), "backup.io/keep", "shop.example.com/apps")
		objects := o.InformerLike(trace.Component{ObjectKind: "Database", Resource: resource})
		c, other := o.ControllerOf("database", choose(is("it reconciles another resource"), "pods", "")), o.Process.Controller("backup")
		key := choose(is("struct keys"), `{Key:"shop/db" Updated:true}`, object)
		c.Watch("For", objects).Map = func(string) string { return key }
		second := o.InformerLike(trace.Component{ObjectKind: "Database", Resource: resource})
		c.Watch("Watches", second).Map = func(string) string { return "" }
		if is("it does not watch the object") {
			c = o.Process.Controller("unrelated")
		}
		run := func(c *synthetic.Controller, key string) *synthetic.Reconcile { c.Add(key); return c.Start(key) }
		v := objects.Put(object)
		if is("it adds it") || is("another controller adds it") || is("another key adds it") || is("a write without a response adds it") || is("a delete adds it") {
			objects.Deliver(v)
			r := run(choose(is("another controller adds it"), other, c), choose(is("another key adds it"), "shop/other", key))
			respond := r.Send(objects, request{Verb: choose(is("a delete adds it"), trace.VerbDelete, trace.VerbUpdate), Key: object, RV: v.RV})
			v = objects.Put(object, synthetic.Field("metadata.finalizers"))
			respond(choose[int64](is("a write without a response adds it"), 500, 200), v, 0)
			r.Succeed()
		}
		if is("a relist shows it") {
			o.Emit(trace.Event{Op: trace.ReflListed, Part: objects.Reflector, Val: o.Rec.Intern(fmt.Sprint(v.RV))}, 0, 0)
		}
		v.Finalizers = finalizer
		objects.Deliver(v)
		if is("it writes something else") {
			r := run(c, key)
			v = r.Update(objects, object, synthetic.Field("metadata.finalizers"))
			v.Finalizers = finalizer + choose(is("such as its own finalizer"), ",own", "")
			r.Succeed()
			objects.Deliver(v)
		}
		v = objects.Put(object)
		v.Deleting, v.Finalizers = true, finalizer
		objects.Deliver(v)
		second.Deliver(v)
		run(c, key).Succeed()
		o.Sleep(20 * time.Second)
	}, map[string]string{
		"":                                   "note stuck-deletion/returned ~ probable ~ was not seen to add",
		"struct keys":                        "note stuck-deletion/returned",
		"it adds it":                         "warning stuck-deletion/returned",
		"it adds it + a relist shows it":     "note stuck-deletion/returned ~ 1 object",
		"it adds it + struct keys":           "warning stuck-deletion/returned",
		"it adds it + another group's name":  "warning stuck-deletion/returned",
		"another key adds it":                "note stuck-deletion/returned",
		"a write without a response adds it": "note stuck-deletion/returned",
		"a delete adds it":                   "note stuck-deletion/returned",
		"it writes something else":           "note stuck-deletion/returned",
		"it writes something else + such as its own finalizer": "note stuck-deletion/returned",
		"another controller adds it":                           "", "another group's name": "", "a built-in resource": "",
		"it reconciles another resource": "", "it does not watch the object": "",
	})
}

func TestWhatADeletionMayWaitFor(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const child = web + "-0"
		pods := choose(is("unwatched"), func() *synthetic.Informer { return o.Informer("Pod", "") }, o.owned)()
		pods.Deliver(pods.Put(child))
		deleteWithFinalizer(o, "")
		if v := o.objects.Put(web, synthetic.Field("spec.size")); is("a second finalizer") {
			v.Deleting, v.Finalizers = true, v.Finalizers+",other"
			o.objects.Server[web] = v
			o.objects.Deliver(v)
		}
		r, own := o.Start(web), o.objects.Cache[web]
		r.Get(o.objects, web)
		if is("gets another Widget") {
			o.handler.Filter = "ours"
			o.objects.Deliver(o.objects.Put("shop/other"))
			r.Get(o.objects, "shop/other")
		}
		if is("gets a Pod with its name") {
			pods.Deliver(pods.Put(web))
			r.Get(pods, web)
		}
		if is("gets a Pod") {
			pod := o.Rec.AddObject(trace.Object{Key: child})
			o.Rec.SetMeta(pod, trace.Meta{OwnerUID: o.Rec.Intern(choose(is("its child"), own.UID, "")), Deleting: is("that is terminating")})
			r.Emit(trace.Event{Op: trace.CacheGet, Part: pods.Reflector, Key: o.Rec.Intern(child), Val: pod, A: pods.Cache[child].RV}, 0)
		}
		switch {
		case is("deletes a Pod"):
			r.Send(pods, request{Verb: trace.VerbDelete, Key: child})(200, pods.Put(child), 0)
		case is("deletes a Pod that is gone"):
			r.Reject(pods, request{Verb: trace.VerbDelete, Key: child}, 404, "not found")
		case is("updates a Pod in vain"):
			r.Send(pods, request{Verb: trace.VerbUpdate, Key: child, RV: pods.Cache[child].RV})(200, pods.Cache[child], 0)
		case is("updates the status in vain"):
			r.Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, Subresource: "status", RV: own.RV})(200, own, 0)
		case is("changes the object"):
			r.Send(o.objects, request{Verb: trace.VerbUpdate, Key: web, RV: own.RV})(200, o.objects.Put(web), 0)
		}
		r.Succeed()
		if is("queued") {
			o.Add(web)
		}
		o.Sleep(choose(is("five seconds"), 5*time.Second, 20*time.Second))
	}, map[string]string{
		"": "warning stuck-deletion/returned ~ widget_controller.go:52", "queued": "", "five seconds": "",
		"a second finalizer":                           "note stuck-deletion/waiting",
		"gets another Widget":                          "note stuck-deletion/waiting",
		"gets a Pod with its name":                     "note stuck-deletion/waiting",
		"deletes a Pod":                                "note stuck-deletion/waiting",
		"deletes a Pod that is gone":                   "warning stuck-deletion/returned ~ widget_controller.go:88",
		"gets a Pod":                                   "note stuck-deletion/waiting",
		"gets a Pod + unwatched":                       "warning stuck-deletion/returned",
		"gets a Pod + its child":                       "warning stuck-deletion/returned",
		"gets a Pod + its child + that is terminating": "note stuck-deletion/waiting",
		"updates a Pod in vain":                        "warning stuck-deletion/returned",
		"updates the status in vain":                   "warning stuck-deletion/returned",
		"changes the object":                           "warning stuck-deletion/returned",
	})
}

func TestAnObjectFromTheInitialListHasNoWriter(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		objects := o.InformerLike(trace.Component{ObjectKind: "Database", Resource: "databases.shop.example.com"})
		o.Watch("For", objects)
		v := objects.Put("shop/db")
		v.Deleting, v.Finalizers = true, "shop.example.com/cleanup"
		o.Emit(trace.Event{Op: trace.ReflListed, Part: objects.Reflector, Val: o.Rec.Intern(fmt.Sprint(v.RV))}, 0, 0)
		objects.Deliver(v)
		o.Start(v.Key).Succeed()
		o.Sleep(20 * time.Second)
	}, map[string]string{"": "note stuck-deletion/returned ~ already existed ~ !Another client"})
}
