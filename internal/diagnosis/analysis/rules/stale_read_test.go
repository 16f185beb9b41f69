package rules_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var _ = addCases([]findingCase{
	{"duplicates, or expectations", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for i := range 2 {
			r := o.Start(web)
			if r.List(pods); i == 0 || bug {
				r.Create(pods, web+"-")
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"a second head, or the first child of another group", "stale-read/duplicate 1 []", func(o *operator, bug bool) {
		pods := o.owned()
		for _, groups := range [][]string{{"-head-", "-worker-"}, {choose(bug, "-head-", "-proxy-")}} {
			r := o.Start(web)
			for _, group := range groups {
				r.List(pods)
				r.Create(pods, web+group)
			}
			r.Succeed()
			o.edit()
		}
	}},
	{"repeated conflicts, or one", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		conflicts(o, choose(bug, 5, 2))
	}},
	{"conflicts that last, or that resolve", "stale-read/conflict 4 []", func(o *operator, bug bool) {
		if conflicts(o, 5); !bug {
			o.Start(web).Succeed()
		}
	}},
})

func TestAdviceFitsTheLibraryVersion(t *testing.T) {
	for _, c := range []struct {
		runtime, clientGo int // minor versions
		want              string
	}{{24, 36, "another writer's change."}, {25, 37, "EnableReadYourWritesConsistency."}, {0, 38, "util/consistency."}} {
		o := newOperator("Widget", "")
		o.Rec.Process.ControllerRuntime, o.Rec.Process.ClientGo = fmt.Sprintf("v0.%d.0", c.runtime), fmt.Sprintf("v0.%d.0", c.clientGo)
		conflicts(o, 5)
		a := analysis.Of(o.Rec)
		if got := explain.New(a, "en").Summary(rules.Find(a)[0]).Advice; !strings.HasSuffix(got, c.want) {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestCreatesThatAreNoDuplicates(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		r := o.Start(web)
		for i := range 2 {
			name := fmt.Sprint(web, choose(is("numbers"), "-2456", choose(is("a fixed name"), "-main", "-x7k2")), choose(is("a fixed name"), 0, 4+i))
			if is("it lists later") {
				r.Get(o.objects, web)
			} else {
				r.List(pods)
			}
			switch {
			case i == 1 && (is("a fixed name") || is("the create is rejected")):
				r.Reject(pods, request{Verb: trace.VerbCreate, Key: name}, choose[int64](is("a fixed name"), 409, 403), "rejected")
			case i == 1 && is("an update"):
				r.Send(pods, request{Verb: trace.VerbUpdate, Key: name, RV: 1})(200, pods.Put(name), 0)
			case i == 0 && is("the first was another kind"):
				r.Create(pods, "shop/other-")
				r.Send(o.objects, request{Verb: trace.VerbCreate, Key: name})(201, o.objects.Put(name), 0)
			default:
				v := pods.Put(name)
				r.Send(pods, request{Verb: trace.VerbCreate, Key: name})(201, v, 0)
				if i == 0 && is("the cache has the first") {
					pods.Deliver(v)
					r.Create(pods, "shop/other-")
				}
			}
			if is("it lists later") {
				r.List(pods)
			}
			if !is("in one reconcile") {
				r.Succeed()
				o.edit()
				r = o.Start(web)
			}
		}
	}, map[string]string{
		"":             "warning stale-read/duplicate (repeated-write/stale) ~ probable",
		"a fixed name": "note stale-read/exists ~ !^ The conflict",
		"numbers":      "", "in one reconcile": "", "it lists later": "", "the create is rejected": "", "an update": "",
		"the first was another kind": "", "the cache has the first": "",
	})
}

func TestConflictsThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Rec.Process.ControllerRuntime, o.Plain = "v1.0.0", is("client-go")
		r := o.Start(web)
		r.Update(o.objects, web, lastSync) // its event never arrives
		r.Succeed()
		run := func(body func(*synthetic.Reconcile)) {
			o.Add(web)
			r := o.Start(web)
			body(r)
		}
		for range choose(is("twelve"), 12, choose(is("four"), 4, 5)) {
			run(func(r *synthetic.Reconcile) {
				if is("only reads") {
					r.Get(o.objects, web)
					r.Succeed()
					return
				}
				r.Update(o.objects, web, lastSync)
				r.Fail("conflict")
			})
			for range choose(is("far apart"), 4, 0) {
				run(func(r *synthetic.Reconcile) { r.Succeed() })
			}
		}
		if is("another error follows") {
			run(func(r *synthetic.Reconcile) { r.Fail("no luck") })
		}
		if is("resolves") {
			run(func(r *synthetic.Reconcile) { r.Succeed() })
		}
		if is("a shutdown later") {
			o.Sleep(2 * time.Second)
		}
		if is("a shutdown") || is("a shutdown later") {
			o.shutDown()
		}
	}, map[string]string{
		"":                      "warning stale-read/conflict ~ EnableReadYourWritesConsistency",
		"client-go":             "warning stale-read/conflict ~ !EnableReadYourWritesConsistency",
		"resolves":              "note stale-read/conflict ~ !EnableReadYourWritesConsistency",
		"another error follows": "warning stale-read/conflict",
		"twelve + resolves":     "warning stale-read/conflict",
		"twelve + far apart":    "note stale-read/conflict",
		"a shutdown":            "note stale-read/conflict",
		"a shutdown later":      "warning stale-read/conflict",
		"only reads":            "note stale-read/harmless", "only reads + four": "",
	})
}

func TestWhatFollowsAStaleRead(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		const child = web + "-0"
		pods, r := o.owned(), o.Start(web)
		var late version
		if is("of a create") {
			late = r.Create(pods, web+"-")
		} else {
			pods.Deliver(pods.Put(child))
			late = r.Update(pods, child, lastSync)
			r.Create(o.objects, web+"-")
		}
		r.Succeed()
		o.edit()
		r = o.Start(web)
		read := func() { choose(is("a List"), func() { r.List(pods) }, func() { r.Get(pods, late.Key) })() }
		if !is("the read comes last") {
			read()
		}
		r.Get(o.objects, web)
		switch {
		case is("a create"):
			r.Create(pods, web+"-")
		case is("AlreadyExists"):
			r.Reject(o.Informer("Secret", ""), request{Verb: trace.VerbCreate, Key: child}, 409, "exists")
		default:
			r.Reject(choose(is("on another object"), o.objects, pods), request{Verb: trace.VerbUpdate, Key: choose(is("on another object"), web, child)}, choose[int64](is("500"), 500, 409), "rejected")
		}
		if is("the read comes last") {
			read()
		}
		r.Fail("no luck")
		pods.Deliver(late)
	}, map[string]string{
		"":                                "note stale-read/conflict ~ MODIFIED shop/web-0",
		"of a create + a List + a create": "warning stale-read/duplicate",
		"of a create + a create":          "", "a List + a create": "", "AlreadyExists": "", "on another object": "", "500": "", "the read comes last": "",
	})
}
