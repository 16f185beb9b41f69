package rules_test

import (
	"fmt"
	"testing"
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

func TestUncachedReadsThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.InformerLike(trace.Component{ObjectKind: "Pod", MetadataOnly: is("metadata only")})
		if is("watched") || is("metadata only") {
			o.Watch("Owns", pods)
		} else {
			o.Process.Controller("other").Watch("For", pods)
		}
		for i := range choose(is("ten reconciles"), 10, 40) {
			r := o.Start(web)
			switch {
			case is("in two of three") && i%3 == 0, is("in half") && i%2 == 0:
			case is("lists"):
				r.Fetch(pods, "shop/", choose[int64](is("two items"), 2, choose[int64](is("fifty items"), 50, 10)))
			case is("a subresource"):
				r.Emit(trace.Event{Op: trace.ReadSend, Part: pods.Reflector, Val: o.Rec.Intern("log")}, 0)
			case is("lists with a selector"):
				r.Emit(trace.Event{Op: trace.ReadSend, Part: pods.Reflector, After: trace.ReadList, Val: o.Rec.Intern("app=web")}, 0)
			case is("by an informer"):
				r.Emit(trace.Event{Op: trace.ReadSend, Part: pods.Reflector, After: trace.ReadList | trace.ReadByInformer}, 0)
			case is("outside the reconcile"):
				o.Emit(trace.Event{Op: trace.ReadSend, Part: pods.Reflector}, 0, 0)
			default:
				r.Fetch(pods, fmt.Sprint(web, choose(is("another object each time"), i, 0)), 1)
			}
			r.RequeueAfter(time.Minute)
			o.Fire(web)
		}
	}, map[string]string{
		"":                                   "note excess-requests/get ~ !already watches",
		"watched":                            "warning excess-requests/get ~ already watches",
		"metadata only":                      "note excess-requests/get",
		"watched + another object each time": "note excess-requests/get",
		"watched + in two of three":          "note excess-requests/get",
		"lists":                              "note excess-requests/list",
		"lists with a selector":              "note excess-requests/list ~ !objects · 0",
		"lists + watched":                    "warning excess-requests/list",
		"lists + watched + two items":        "note excess-requests/list",
		"lists + fifty items":                "warning excess-requests/list",
		"ten reconciles":                     "", "in half": "", "a subresource": "", "by an informer": "", "outside the reconcile": "",
	})
}

func TestWritesOutsideReconcilesThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		status := o.Informer("ConfigMap", "")
		status.Site = o.site(choose(is("by a test"), "suite_test.go", "ticker.go"), 9)
		v := status.Put(web)
		for range choose(is("nine"), 9, 12) {
			status.Write(choose(is("apply"), trace.VerbApply, trace.VerbUpdate), v.RV, v)
		}
	}, map[string]string{"": "warning excess-requests/no-op", "by a test": "", "apply": "", "nine": ""})
}

func TestEventsThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		events := o.InformerLike(trace.Component{Resource: choose(is("a custom resource"), "events.example.com", "events")})
		key, other := choose(is("an unwatched object"), "shop/other", web), o.Process.Controller("other")
		for i := range choose(is("two in each of six reconciles"), 6, 30) {
			name := fmt.Sprint(key, ".", i)
			o.Add(key)
			r := o.Start(key)
			if !is("it reads nothing") {
				r.Get(o.objects, key)
			}
			switch {
			case is("inside the reconcile"):
				r.Create(events, name)
			case is("they are rejected"):
				r.Reject(events, request{Verb: trace.VerbCreate, Key: name}, 403, "forbidden")
			case is("a write is rejected"):
				r.Reject(o.objects, request{Verb: trace.VerbDelete, Key: "shop/gone"}, 404, "not found")
			}
			if is("some fail") && i%5 == 0 {
				r.Fail("no luck")
			} else {
				r.Succeed()
			}
			if is("two controllers") || is("another controller sends them") {
				other.Add(key)
				r = other.Start(key)
				if is("another controller sends them") {
					r.Get(o.objects, key)
					r.Create(events, name)
				} else {
					r.Get(o.objects, key)
				}
				r.Succeed()
			}
			if !is("inside the reconcile") && !is("they are rejected") && !is("another controller sends them") {
				events.Write(trace.VerbCreate, 0, events.Put(name))
				events.Write(trace.VerbCreate, 0, events.Put(name+"b"))
			}
			if is("the object changes") && i%5 == 0 || is("the object changes near the end") && i == 25 {
				o.edit()
			}
		}
	}, map[string]string{
		"inside the reconcile": "warning excess-requests/events", "a write is rejected": "warning excess-requests/events", "two controllers": "warning excess-requests/events",
		"the object changes near the end": "warning excess-requests/events ~ 26 requests",
		"a custom resource":               "", "an unwatched object": "", "two in each of six reconciles": "", "it reads nothing": "",
		"they are rejected": "", "some fail": "", "the object changes": "",
		"another controller sends them": "warning excess-requests/events ~ other records an Event",
	})
}

func TestATestsOwnClientIsNoWarning(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Rec.Process.Program = "widget.test"
		pods := o.owned()
		poll(o, func(r *synthetic.Reconcile, _ int) {
			if is("it has a cached client too") {
				r.Get(o.objects, web)
			}
			r.Fetch(pods, "shop/", 50)
		})
	}, map[string]string{"": "note excess-requests/list", "it has a cached client too": "warning excess-requests/list"})
}
