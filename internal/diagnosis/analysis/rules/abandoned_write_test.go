package rules_test

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"a retry skips the second write, or makes it", "abandoned-write/retry 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		r := o.Start(web)
		pods.Deliver(send(r, pods, trace.VerbCreate, web+"-0"))
		o.WriteAt(99)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 500, "etcd is down")
		r.Fail("etcd is down")
		r = o.Start(web)
		if r.Get(pods, web+"-0"); !bug {
			send(r, o.objects, trace.VerbPatch, web, lastSync)
		}
		r.Succeed()
	}},
})

func TestWritesThatAreNotAbandoned(t *testing.T) {
	const abandoned, config, marker = "warning abandoned-write/retry", "shop/config", "shop/marker"
	vary(t, func(o *operator, is func(string) bool) {
		configs, nodes := o.Informer("ConfigMap", ""), o.Informer("Node", "")
		markers := o.InformerLike(trace.Component{ObjectKind: "Marker", Resource: choose(is("an Event"), "events", "markers")})
		o.Watch("Watches", nodes).Map = func(string) string { return choose(is("for another key"), "", web) }
		if configs.Deliver(configs.Put(config)); !is("unwatched") {
			markers.Deliver(markers.Put(marker))
		}
		q := request{Verb: choose(is("create"), trace.VerbCreate, trace.VerbPatch), Key: marker, Subresource: choose(is("status"), "status", "")}
		if is("an earlier gap") {
			o.gap()
			o.Add(web)
			markers.Deliver(markers.Put(marker))
		}
		r := o.Start(web)
		r.Get(o.objects, web)
		first := r.Update(configs, config, choose(is("no change before"), nil, []trace.Change{synthetic.Field("data.a")})...)
		if is("reports a failure") {
			r.Reject(configs, request{Verb: trace.VerbUpdate, Key: config}, 422, "invalid")
		}
		if is("AlreadyExists") {
			r.Reject(configs, request{Verb: trace.VerbCreate, Key: config}, 409, "already exists")
		}
		if is("reports a conflict") {
			r.Reject(configs, request{Verb: trace.VerbUpdate, Key: config}, 409, "modified")
		}
		if is("an Event fails first") {
			r.Reject(o.InformerLike(trace.Component{Resource: "events"}), request{Verb: trace.VerbCreate, Key: web}, 403, "forbidden")
		}
		var removed version
		if doomed := choose(is("it deletes the object first"), markers, configs); doomed == markers || is("it deletes a child first") {
			removed = doomed.Remove(choose(doomed == markers, marker, config))
			r.Send(doomed, request{Verb: trace.VerbDelete, Key: removed.Key})(200, version{Key: removed.Key, UID: removed.UID}, 0)
		}
		if o.WriteAt(99); is("injected") {
			r.InjectError(markers, q)
		} else {
			r.Send(markers, q)(choose[int64](is("conflict"), 409, 500), version{}, 0)
		}
		if is("retried at once") {
			send(r, markers, q.Verb, marker)
		}
		if is("returns no error") {
			r.RequeueAfter(time.Minute)
			o.Add(web)
		} else {
			r.Fail("failed")
		}
		if !is("stale") && !is("no change before") {
			configs.Deliver(first)
		}
		switch {
		case removed.Removed:
			choose(removed.Key == marker, markers, configs).Deliver(removed)
		case is("a test writes another object"):
			configs.Write(trace.VerbCreate, 0, configs.Put("shop/unrelated"))
		case is("shuts down"):
			o.shutDown()
		case is("edited"):
			o.edit()
		case is("deleted"):
			o.objects.Deliver(o.objects.Remove(web))
		case is("deleted, not yet cached"):
			o.objects.Write(trace.VerbDelete, 0, o.objects.Remove(web))
		case is("stored anyway"):
			markers.Deliver(markers.Put(marker, lastSync))
		case is("a node changes"):
			nodes.Deliver(nodes.Put("a"))
		case is("gap"):
			o.gap()
		}
		if is("ends") {
			return
		}
		o.Add(web)
		r = o.Start(web)
		r.Get(o.objects, web)
		r.Get(configs, config)
		o.WriteAt(choose(is("the same line"), 99, choose(is("a later line"), 100, 70)))
		switch {
		case is("no-op"):
			r.Send(markers, q)(200, markers.Server[marker], 0)
		case is("writes it"):
			send(r, markers, trace.VerbPatch, marker, lastSync)
		case is("deletes it"):
			r.Send(markers, request{Verb: trace.VerbDelete, Key: marker})(200, markers.Remove(marker), 0)
		case is("writes another status"):
			r.Update(o.objects, web, lastSync)
		case is("writes another"):
			send(r, markers, q.Verb, marker+"2")
		}
		if is("fails") {
			r.Fail("failed")
		} else {
			r.Succeed()
		}
		if is("rests") {
			o.Sleep(time.Second)
		}
		if is("edited later") || is("runs later") {
			if o.Add(web); is("edited later") {
				o.edit()
			}
			r = o.Start(web)
			if o.WriteAt(99); is("and written") {
				send(r, markers, q.Verb, marker)
			}
			r.Succeed()
		}
	}, map[string]string{
		"":                                       abandoned + " ~ The write to ConfigMap shop/config before it",
		"status":                                 abandoned,
		"returns no error":                       "warning abandoned-write/no-error ~ Either it ignores the error",
		"AlreadyExists":                          abandoned,
		"writes another + a later line":          abandoned,
		"no-op":                                  abandoned,
		"edited later":                           abandoned,
		"a node changes + for another key":       abandoned,
		"writes another + rests":                 abandoned,
		"writes another + rests + edited later":  abandoned,
		"writes another + rests + the same line": abandoned,
		"writes another + rests + create":        abandoned,
		"status + writes it + rests":             abandoned,

		"writes another + rests + the same line + create": "",
		"writes another":                             "",
		"writes another + edited later":              "",
		"writes another + the same line":             "",
		"an earlier gap":                             abandoned,
		"an Event fails first":                       abandoned,
		"it deletes a child first":                   abandoned,
		"a test writes another object":               abandoned,
		"unwatched + injected":                       abandoned + " ~ it was not sent",
		"writes another status + rests":              abandoned,
		"status + writes it + the same line + rests": abandoned,
		"it deletes the object first":                "",
		"reports a conflict":                         "",
		"shuts down":                                 "",
		"an Event":                                   "",
		"unwatched":                                  "",
		"no change before":                           "",
		"reports a failure":                          "",
		"conflict":                                   "",
		"retried at once":                            "",
		"stale":                                      "",
		"edited":                                     "",
		"deleted":                                    "",
		"deleted, not yet cached":                    "",
		"stored anyway":                              "",
		"a node changes":                             "",
		"gap":                                        "",
		"ends":                                       "",
		"fails":                                      "",
		"no-op + the same line":                      "",
		"no-op + status":                             "",
		"writes it + rests":                          "",
		"status + deletes it + rests":                "",
		"edited later + and written":                 abandoned,
		"runs later + and written":                   "",
	})
}

func TestEachCallerOfAHelperHasItsOwnAbandonedWrite(t *testing.T) {
	const one = "warning abandoned-write/retry"
	for second, want := range map[int]string{20: one, 30: one + "; " + one} {
		o := newOperator("Widget", "")
		pods := o.owned()
		for i, caller := range []int{20, second} {
			key := web + strings.Repeat("x", i+1)
			o.objects.Deliver(o.objects.Put(key))
			r := o.Start(key)
			pods.Deliver(send(r, pods, trace.VerbCreate, key+"-0"))
			site := o.Rec.AddSite(trace.Frame{Func: "main.update", File: "/src/util.go", Line: 5}, trace.Frame{Func: "main.sync", File: "/src/main.go", Line: caller})
			patch := trace.Event{Op: trace.WriteSend, Part: o.objects.Reflector - 1, Before: trace.VerbPatch}
			sent := r.Emit(patch, site)
			o.Emit(trace.Event{Op: trace.WriteDone, Part: patch.Part, A: 500}, sent, 0)
			r.Fail("etcd is down")
			o.Start(key).Succeed()
		}
		if got := outline(analysis.Of(o.Rec)); got != want {
			t.Errorf("a second caller on line %d: got %q, want %q", second, got, want)
		}
	}
}

func TestARepeatedCreateOrDeleteIsNotAbandoned(t *testing.T) {
	const abandoned = "warning abandoned-write/retry"
	vary(t, func(o *operator, is func(string) bool) {
		pods, pod := o.owned(), web+"-1"
		verb := choose[uint8](is("delete"), trace.VerbDelete, trace.VerbCreate)
		r := o.Start(web)
		if !is("first attempt") {
			r.Send(pods, request{Verb: trace.VerbCreate, Key: pod})(201, pods.Put(pod), 0)
		}
		if is("deleted") {
			r.Send(pods, request{Verb: trace.VerbDelete, Key: pod})(200, pods.Remove(pod), 0)
		}
		r.Succeed()
		o.Add(web)
		r = o.Start(web)
		o.WriteAt(80)
		pods.Deliver(send(r, pods, trace.VerbCreate, web+"-0"))
		o.WriteAt(99)
		r.Reject(pods, request{Verb: verb, Key: pod}, 500, "etcd is down")
		r.Fail("etcd is down")
		o.Start(web).Succeed()
	}, map[string]string{"": "", "delete + deleted": "", "first attempt": abandoned, "deleted": abandoned, "delete": abandoned})
}
