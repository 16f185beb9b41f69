package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// send records a write without a resourceVersion that changes an object.
func send(r *synthetic.Reconcile, inf *synthetic.Informer, verb uint8, key string, changes ...trace.Change) version {
	v := inf.Put(key, changes...)
	r.Send(inf, request{Verb: verb, Key: key})(choose[int64](verb == trace.VerbCreate, 201, 200), v, 0)
	return v
}

var _ = addCases([]findingCase{
	{"a stale status repeats a create, or its name is fixed", "repeated-write/stale 1 []", func(o *operator, bug bool) {
		jobs := o.Informer("Job", "")
		r := o.Start(web)
		r.Get(o.objects, web)
		send(r, jobs, trace.VerbCreate, web+"-first")
		o.WriteAt(99)
		r.Update(o.objects, web, lastSync)
		r.Succeed()
		o.WriteAt(88)
		o.Add(web)
		r = o.Start(web)
		r.Get(o.objects, web)
		if bug {
			send(r, jobs, trace.VerbCreate, web+"-second")
		} else {
			r.Reject(jobs, request{Verb: trace.VerbCreate, Key: web + "-first"}, 409, "already exists")
		}
		r.Succeed()
	}},
	{"a retry repeats a create, or finds the first", "repeated-write/retry 1 []", func(o *operator, bug bool) {
		jobs := o.owned()
		for i := range 2 {
			r := o.Start(web)
			r.Get(o.objects, web)
			if o.WriteAt(88); !bug {
				r.List(jobs)
			}
			if bug || i == 0 {
				jobs.Deliver(r.Create(jobs, web+"-"))
			}
			if o.WriteAt(99); i == 0 {
				r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web}, 500, "etcd is down")
				r.Fail("etcd is down")
			} else {
				r.Update(o.objects, web, lastSync)
				r.Succeed()
			}
		}
	}},
})

func TestWritesThatAreNotRepeated(t *testing.T) {
	const repeated, stale = "warning repeated-write/retry", "warning repeated-write/stale"
	vary(t, func(o *operator, is func(string) bool) {
		resource := choose(is("Events"), "events", choose(is("Leases"), "leases.coordination.k8s.io", "jobs.batch"))
		jobs, nodes := o.InformerLike(trace.Component{ObjectKind: "Job", Resource: resource}), o.Informer("Node", "")
		o.Watch("Watches", nodes).Map = func(string) string { return choose(is("for another key"), "", web) }
		nodes.Deliver(nodes.Put("a"))
		jobs.Deliver(jobs.Put("shop/old"))
		verb := choose(is("patches"), trace.VerbPatch, trace.VerbCreate)
		one, two := web+choose(is("random"), "-bcdfg", "-one"), web+choose(is("random"), "-hjklm", "-two")
		switch {
		case is("ports"):
			one, two = web+"-8081", web+"-27887"
		case is("numbered"):
			one, two = web+"-0", web+"-1"
		case is("named after the time"):
			one, two = web+"-170001", web+"-170002"
		case is("the first is random"):
			one = web + "-bcdfg"
		case is("the second is random"):
			two = web + "-bcdfg"
		case is("the first is numbered"):
			one = web + "-0"
		case is("the second is numbered"):
			two = web + "-1"
		case is("two groups"):
			one, two = web+"-head-bcdfg", web+"-worker-hjklm"
		}
		if is("patches") {
			jobs.Deliver(jobs.Put(one))
		}
		listed := choose(is("lists widgets"), o.objects, nodes)
		read := func(r *synthetic.Reconcile) {
			if !is("no reads") && !is("only lists") {
				r.Get(o.objects, web)
			}
			if !is("no reads") {
				r.List(listed)
			}
			if is("lists its objects") {
				r.List(jobs)
			}
		}
		r := o.Start(web)
		read(r)
		fail := func() {
			o.WriteAt(99)
			failing := choose(is("an Event fails"), o.InformerLike(trace.Component{Resource: "events"}), o.objects)
			r.Reject(failing, request{Verb: trace.VerbUpdate, Key: web}, choose[int64](is("499"), 499, 500), "failed")
			o.WriteAt(88)
		}
		if is("fails first") {
			fail()
		}
		first := jobs.Server[one]
		if is("no-op") {
			r.Send(jobs, request{Verb: verb, Key: one})(200, first, 0)
		} else {
			first = send(r, jobs, verb, one)
		}
		if is("loop fails") {
			r.Reject(jobs, request{Verb: verb, Key: web + "-three"}, 500, "failed")
		}
		if is("second was tried") {
			send(r, jobs, verb, two)
		}
		switch {
		case is("status"):
			o.WriteAt(99)
			r.Update(o.objects, web, lastSync)
			o.WriteAt(88)
			r.Succeed()
		case is("fails first"):
			r.Fail("failed")
		default:
			fail()
			r.Fail("failed")
		}
		switch {
		case is("cached"):
			jobs.Deliver(first)
		case is("edited"):
			o.edit()
		case is("a node changes"):
			nodes.Deliver(nodes.Put("a", lastSync))
		case is("a node is added"):
			nodes.Deliver(nodes.Put("b"))
		case is("deleted by a test"):
			jobs.Write(trace.VerbDelete, 0, jobs.Remove(one))
		case is("deleted by a client"):
			jobs.Deliver(first)
			jobs.Deliver(jobs.Remove(one))
		case is("patched by a test"):
			jobs.Write(trace.VerbPatch, 0, jobs.Put(one))
		case is("cached in place of another"):
			jobs.Deliver(first)
			jobs.Deliver(jobs.Remove("shop/old"))
		case is("lists another kind"):
			listed = o.objects
		case is("another is deleted"):
			gone := jobs.Remove("shop/old")
			jobs.Write(trace.VerbDelete, 0, gone)
			jobs.Deliver(gone)
		}
		o.Add(web)
		r = o.Start(web)
		read(r)
		if is("uncached") {
			r.Fetch(choose(is("of nodes"), nodes, jobs), "shop/", choose[int64](is("empty"), 0, 1))
		}
		o.WriteAt(choose(is("another line"), 70, 88))
		if is("rejected") {
			r.Reject(jobs, request{Verb: verb, Key: two}, 409, "already exists")
		} else {
			send(r, jobs, verb, two)
		}
		if is("tries the first") {
			r.Reject(jobs, request{Verb: verb, Key: one}, 409, "already exists")
		}
		if is("reads late") {
			r.Fetch(jobs, "shop/", 1)
			r.Get(o.objects, web)
		}
		if is("fails again") {
			r.Fail("failed")
		} else {
			r.Succeed()
		}
		if is("deleted later") {
			jobs.Write(trace.VerbDelete, 0, jobs.Remove(one))
		}
		o.Sleep(time.Millisecond)
	}, map[string]string{
		"":                                  repeated + " ~ for Job shop/web-one, and then for shop/web-two ~ 500",
		"status":                            stale + " ~ ^ The stale read",
		"status + fails again":              stale,
		"status + no reads + reads late":    "",
		"status + only lists + reads late":  "",
		"reads late":                        repeated,
		"an Event fails":                    "",
		"patches + no-op":                   "",
		"the first is random":               repeated,
		"the first is random + fails again": "",
		"the second is random":              repeated,
		"ports":                             repeated,
		"the first is numbered":             repeated,
		"the second is numbered":            repeated,
		"patched by a test":                 repeated,
		"lists its objects + cached in place of another": repeated,
		"lists another kind":                             "",
		"lists widgets":                                  repeated,
		"status + a node changes + for another key":      stale,
		"499":                                  "",
		"fails first":                          "",
		"Events":                               "",
		"Leases":                               "",
		"no reads":                             "",
		"another line":                         "",
		"rejected + status":                    "",
		"numbered":                             "",
		"numbered + patches":                   repeated,
		"named after the time":                 repeated,
		"two groups":                           "",
		"loop fails":                           "",
		"tries the first":                      "",
		"second was tried":                     "",
		"fails again":                          "",
		"fails again + random":                 repeated,
		"edited":                               "",
		"a node changes":                       "",
		"a node changes + for another key":     repeated,
		"a node is added + for another key":    "",
		"deleted by a test":                    "",
		"deleted by a client":                  "",
		"another is deleted":                   repeated,
		"deleted later":                        repeated,
		"uncached":                             "",
		"uncached + empty":                     repeated,
		"uncached + of nodes":                  repeated,
		"patches":                              repeated,
		"patches + deleted by a test":          repeated,
		"patches + lists its objects":          repeated,
		"patches + lists its objects + cached": "",
		"lists its objects + cached":           "",
		"lists its objects + random":           "warning stale-read/duplicate (repeated-write/retry)",
	})
}
