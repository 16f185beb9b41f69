package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"a conflict is dropped and its event filtered, or the event retries it", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		edited := o.objects.Put(web, synthetic.Field("metadata.labels.a"))
		r.Update(o.objects, web, lastSync)
		r.Succeed()
		o.handler.Filter = choose(bug, "specChanged", "")
		o.objects.Deliver(edited)
		o.Sleep(time.Second)
	}},
	{"a rejected create is dropped, or the object exists", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Reject(o.owned(), request{Verb: trace.VerbCreate, Key: web + "-0"}, choose[int64](bug, 403, 409), "rejected")
		r.Succeed()
		o.Sleep(time.Second)
	}},
	{"a write is dropped, or its object is deleted", "lost-write/dropped 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
		r.Succeed()
		if o.handler.Filter = "noDeletes"; !bug {
			o.objects.Deliver(o.objects.Remove(web))
		}
		o.Sleep(time.Second)
	}},
	{"a worker gives up, or its last retry works", "lost-write/gave-up 1 []", func(o *operator, bug bool) {
		o.Plain = true
		for i := range 4 {
			r := o.Start(web)
			if i < 3 || bug {
				r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
			}
			if i == 3 {
				r.Succeed()
				break
			}
			r.Fail("")
			o.Fire(web)
		}
		o.Sleep(time.Second)
	}},
})

func TestWritesThatAreNotLost(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		resource := choose(is("an Event"), "events", choose(is("an event source"), "eventsources.argoproj.io", "configmaps"))
		children, q := o.InformerLike(trace.Component{ObjectKind: "Child", Resource: resource}), request{Verb: trace.VerbUpdate, Key: "shop/child"}
		if children.Deliver(children.Put("shop/other")); !is("never cached") {
			children.Deliver(children.Put(q.Key))
		}
		q.RV = children.Cache[q.Key].RV
		if is("deleted before") {
			children.Deliver(children.Remove(q.Key))
		}
		if is("stored before") {
			children.Write(trace.VerbUpdate, 0, children.Put(q.Key))
		}
		q.Verb = choose(is("create"), trace.VerbCreate, choose(is("delete"), trace.VerbDelete, q.Verb))
		code := int64(403)
		for _, other := range []int64{0, 404, 409, 429, 500} {
			code = choose(is(fmt.Sprint(other)), other, code)
		}
		r := o.Start(web)
		r.Reject(children, q, code, choose(is("the namespace is going"), "namespace shop is being terminated", "rejected"))
		if is("reports it") {
			r.Update(o.objects, web, lastSync)
		}
		if is("then an Event fails") {
			r.Reject(o.Informer("Event", ""), request{Verb: trace.VerbCreate, Key: web + ".1"}, 403, "forbidden")
		}
		if is("TerminalError") {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal}, 0)
		}
		r.Succeed()
		o.Sleep(choose(is("stored anyway"), time.Millisecond, 6*time.Second))
		switch {
		case is("queued again"):
			o.Add(web)
		case is("a gap"):
			o.gap()
		case is("a later write fails too"):
			o.Add("shop/other")
			later := o.Start("shop/other")
			later.Reject(children, q, 404, "not found")
			later.Succeed()
		case is("its other key runs"):
			o.Add(`{Key:"shop/web" Full:true}`)
			o.Start(`{Key:"shop/web" Full:true}`).Succeed()
		case is("written later"):
			children.Write(trace.VerbUpdate, 0, children.Put(q.Key))
		case is("written by another key"), is("written after a restart"):
			c := choose(is("written after a restart"), o.Process.Controller("restarted"), o.Controller)
			c.Add("shop/other")
			later := c.Start("shop/other")
			later.Update(children, q.Key, synthetic.Field("data.a"))
			later.Succeed()
		case is("the newer version arrives"), is("stored anyway"):
			children.Deliver(children.Put(q.Key))
		case is("a namesake is deleted"):
			pods := o.Informer("Pod", "")
			pods.Deliver(pods.Put(q.Key))
			pods.Deliver(pods.Remove(q.Key))
		}
		o.Sleep(time.Second)
	}, map[string]string{
		"":                                "warning lost-write/dropped",
		"an Event":                        "",
		"an event source":                 "warning lost-write/dropped",
		"then an Event fails":             "warning lost-write/dropped ~ shop/child",
		"404":                             "",
		"409 + create":                    "",
		"409 + delete":                    "",
		"409":                             "",
		"409 + the newer version arrives": "warning lost-write/dropped",
		"409 + the newer version arrives + test binary": "warning lost-write/dropped",
		"the namespace is going":                        "",
		"TerminalError":                                 "",
		"queued again":                                  "",
		"a gap":                                         "",
		"stored before":                                 "warning lost-write/dropped",
		"a later write fails too":                       "warning lost-write/dropped",
		"its other key runs":                            "",
		"409 + never cached":                            "warning lost-write/dropped",
		"written later":                                 "",
		"written by another key":                        "",
		"written after a restart":                       "warning lost-write/dropped",
		"deleted before":                                "",
		"deleted before + create":                       "warning lost-write/dropped",
		"a namesake is deleted":                         "warning lost-write/dropped",
		"500 + stored anyway":                           "",
		"test binary":                                   "note lost-write/dropped",
		"reports it":                                    "note lost-write/dropped",
		"500 + reports it":                              "warning lost-write/dropped",
		"429 + reports it":                              "warning lost-write/dropped",
		"0 + reports it + test binary":                  "warning lost-write/dropped",
	})
}

func TestOnlyAWorkerOfItsOwnGivesUp(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Plain = !is("controller-runtime")
		for range choose(is("one retry"), 1, 3) {
			o.Start(web).Fail("")
			o.Fire(web)
		}
		r := o.Start(web)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
		r.Succeed()
		o.Sleep(time.Second)
	}, map[string]string{"": "warning lost-write/gave-up", "one retry": "warning lost-write/dropped", "controller-runtime": "warning lost-write/dropped"})
}
