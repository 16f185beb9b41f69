package rules_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/rules"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// duplicateUnderHold runs web twice on held caches. Each reconcile creates a Pod if it lists none.
func duplicateUnderHold(o *operator, bug bool) {
	o.Provoke("make test", "https://127.0.0.1:6443")
	pods := o.owned()
	r := o.Start(web)
	release := r.Hold()
	r.List(pods)
	first := r.Create(pods, web+"-")
	r.Succeed()
	r = o.Start(web)
	if r.List(pods); bug {
		r.Create(pods, web+"-")
	}
	r.Succeed()
	release()
	pods.Deliver(first)
}

// swallowThenDelete gives a create an injected error. The test then waits in vain, and deletes its object.
func swallowThenDelete(o *operator, bug bool) {
	o.Provoke("go test ./...", "")
	pods := o.owned()
	r := o.Start(web)
	if r.InjectError(pods, request{Verb: trace.VerbCreate, Key: web + "-0"}); !bug {
		r.Fail("injected")
		o.Fire(web)
		r = o.Start(web)
		send(r, pods, trace.VerbCreate, web+"-0")
	}
	r.Succeed()
	o.Sleep(time.Second)
	o.objects.Deliver(o.objects.Remove(web))
	o.Start(web).Succeed()
}

var _ = addCases([]findingCase{
	{"a hold exposes a duplicate, or expectations prevent it", "stale-read/duplicate 1 []", duplicateUnderHold},
	{"an injected error is swallowed, or returned", "lost-write/swallowed 1 []", swallowThenDelete},
})

func TestAFindingNamesItsFaultAlsoInACutAndWithoutNames(t *testing.T) {
	for _, c := range []struct {
		play          func(*operator, bool)
		step, command string
	}{
		{duplicateUnderHold, "held the watch events here", "informerscope run --provoke stale@widget_controller.go:88 --provoke-server https://127.0.0.1:6443 -- make test"},
		{swallowThenDelete, "it was not sent", "informerscope run --provoke errors@widget_controller.go:88 -- go test ./..."},
	} {
		o := newOperator("Widget", "")
		o.Sleep(time.Minute)
		c.play(o, true)
		whole := analysis.Of(o.Rec)
		small, err := cut.Finding(t.Context(), whole, rules.Find(whole)[0])
		if err != nil {
			t.Fatal(err)
		}
		hidden := anonymise.New().Copy(&trace.File{Recorder: small}).Recorder
		for name, rec := range map[string]*trace.Recorder{"whole": o.Rec, "cut": small, "anonymised": hidden} {
			a := analysis.Of(rec)
			f := explain.New(a, "en").Finding(rules.Find(a)[0])
			if !strings.Contains(report(a), c.step) || (f.Provoke == c.command) == (rec == hidden) {
				t.Errorf("%s: the command is %q in\n%s", name, f.Provoke, report(a))
			}
			for _, private := range []string{"test", "127.0.0.1", "widget"} {
				if rec == hidden && strings.Contains(f.Provoke, private) {
					t.Errorf("%q has %q", f.Provoke, private)
				}
			}
		}
	}
}

func TestWhereAFaultAppearsInTheEvidence(t *testing.T) {
	job := func(o *operator, r *synthetic.Reconcile) { send(r, o.Informer("Job", ""), trace.VerbCreate, web) }
	// underHold gives a hold to web's first reconcile, or to another key, and runs web while an edit is held.
	underHold := func(key string, body func(*operator, *synthetic.Reconcile)) func(*operator) {
		return func(o *operator) {
			o.Add(key)
			r := o.Start(key)
			release := r.Hold()
			job(o, r)
			r.Succeed()
			edited := o.objects.Put(web, replicas(1, 2))
			r = o.Start(web)
			body(o, r)
			r.Succeed()
			release()
			o.handler.Filter = "nothing"
			o.objects.Deliver(edited)
			if last := o.objects.Server[web]; last.RV > edited.RV {
				o.objects.Deliver(last)
			}
			o.Sleep(time.Second)
		}
	}
	throttled := func(o *operator, r *synthetic.Reconcile) {
		r.Get(o.objects, web)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "no hold causes this")
	}
	overwrite := func(o *operator, r *synthetic.Reconcile) {
		r.Get(o.objects, web)
		send(r, o.objects, trace.VerbApply, web, replicas(2, 1))
	}
	for _, c := range []struct {
		want string // the first word of each step, and the second of Informerscope's
		play func(*operator)
	}{
		{"Change held ran Get Apply MODIFIED", underHold(web, overwrite)},
		{"Change held Get Apply MODIFIED", underHold("shop/other", overwrite)},
		{"held ran Get Update Result: Nothing", underHold(web, func(o *operator, r *synthetic.Reconcile) { r.Update(o.objects, web, lastSync) })},
		{"For(Widget) Get held Update Result: Nothing", underHold("shop/other", func(o *operator, r *synthetic.Reconcile) { r.Update(o.objects, web, lastSync) })},
		{"held ran Get Patch Result: Nothing", underHold(web, throttled)},
		{"For(Widget) Get Patch Result: Nothing", underHold("shop/other", throttled)},
		{"For(Widget) Get held Result:", func(o *operator) {
			o.Add("shop/other")
			other := o.Start("shop/other")
			other.Hold()
			job(o, other)
			r := o.Start(web)
			r.Get(o.objects, web)
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultPanic}, 0)
		}},
		{"Patch failed Reconcile Result: Done", func(o *operator) {
			o.Plain = true
			r := o.Start(web)
			r.InjectError(o.objects, request{Verb: trace.VerbPatch, Key: web})
			r.Fail("")
			o.Fire(web)
			o.Start(web).Done()
		}},
		{"Reconcile Delete failed Result: Nothing", func(o *operator) {
			r := o.Start(web)
			r.InjectError(o.objects, request{Verb: trace.VerbPatch, Key: web})
			r.Fail("injected")
			o.Fire(web)
			r = o.Start(web)
			r.InjectError(o.objects, request{Verb: trace.VerbDelete, Key: web})
			r.Succeed()
			o.Sleep(time.Second)
		}},
	} {
		o := newOperator("Widget", "")
		c.play(o)
		a, got := analysis.Of(o.Rec), ""
		f := explain.New(a, "en").Finding(rules.Find(a)[0])
		for _, s := range f.Steps() {
			got += " " + strings.Fields(strings.TrimPrefix(s.Label, "Informerscope"))[0]
		}
		if got[1:] != c.want {
			t.Errorf("got %q, want %q in\n%s", got[1:], c.want, report(a))
		}
	}
}

// stage makes trouble for a story: either Informerscope injects it, or it happens by itself.
type stage struct {
	*operator
	injected bool
}

// lag starts a reconcile of web whose events will be late. Web runs again after it.
func (s stage) lag() (r *synthetic.Reconcile, release func()) {
	r = s.Start(web)
	if s.injected {
		return r, r.Hold()
	}
	s.Add(web)
	return r, func() {}
}

func (s stage) serverError(r *synthetic.Reconcile) {
	if q := (request{Verb: trace.VerbPatch, Key: web}); s.injected {
		r.InjectError(s.objects, q)
	} else {
		r.Reject(s.objects, q, 500, "etcd is down")
	}
}

// reruns plays rounds in which web writes, and then runs twice more before the event arrives.
func (s stage) reruns(rounds int, again func(*synthetic.Reconcile)) {
	for range rounds {
		r, release := s.lag()
		v := r.Update(s.objects, web, lastSync)
		r.Succeed()
		for i := range 2 {
			if i > 0 {
				s.Add(web)
			}
			r = s.Start(web)
			again(r)
			r.Succeed()
		}
		release()
		s.objects.Deliver(v)
		s.Sleep(time.Second)
		s.edit()
	}
}

// Each story gets a finding if its trouble is natural, and none if Informerscope made it.
func TestNoRuleBlamesTheControllerForAFault(t *testing.T) {
	for want, story := range map[string]func(s stage){
		"stale-read/conflict": func(s stage) { s.reruns(6, func(r *synthetic.Reconcile) { r.Update(s.objects, web, lastSync) }) },
		"stale-read/harmless": func(s stage) { s.reruns(6, func(r *synthetic.Reconcile) { r.Get(s.objects, web) }) },
		"stale-read/retry": func(s stage) {
			s.reruns(1, func(r *synthetic.Reconcile) {
				for range 3 {
					r.Reject(s.objects, request{Verb: trace.VerbUpdate, Key: web, RV: 101}, 409, "modified")
				}
			})
		},
		"no-op-write/write": func(s stage) {
			s.reruns(6, func(r *synthetic.Reconcile) {
				r.Send(s.objects, request{Verb: trace.VerbPatch, Key: web})(200, s.objects.Server[web], 0)
			})
		},
		"excess-requests/get": func(s stage) { s.reruns(12, func(r *synthetic.Reconcile) { r.Fetch(s.objects, web, 1) }) },
		"lost-write/dropped": func(s stage) {
			s.handler.Filter = "specChanged"
			r, release := s.lag()
			v := r.Update(s.objects, web, lastSync)
			r.Succeed()
			r = s.Start(web)
			r.Update(s.objects, web, lastSync)
			r.Succeed()
			release()
			s.objects.Deliver(v)
			s.Sleep(time.Second)
		},
		"keeps-failing/error": func(s stage) {
			for range 11 {
				r := s.Start(web)
				s.serverError(r)
				r.Fail("500")
				s.Fire(web)
			}
		},
		"backoff-bypassed/events": func(s stage) {
			for range 11 {
				r := s.Start(web)
				s.serverError(r)
				r.Fail("500")
				s.edit()
			}
		},
		"hot-loop/status": func(s stage) {
			for range 25 {
				r := s.Start(web)
				v := r.Update(s.objects, web, lastSync)
				s.serverError(r)
				r.Fail("500")
				s.objects.Deliver(v)
			}
		},
		"fight/field": func(s stage) {
			s.handler.Filter = "nothing"
			for range 5 {
				s.objects.Deliver(s.objects.Put(web, replicas(1, 2)))
				s.Add(web)
				r, release := s.lag()
				send(r, s.Informer("Job", ""), trace.VerbApply, web)
				r.Succeed()
				r = s.Start(web)
				v := r.Update(s.objects, web, replicas(2, 1))
				r.Succeed()
				release()
				s.objects.Deliver(v)
			}
		},
		"stuck-worker/slow": func(s stage) {
			r, release := s.lag()
			r.Update(s.objects, web, lastSync)
			s.Sleep(2 * time.Second)
			release()
			s.Sleep(9 * time.Second)
			r.Succeed()
		},
		"saturated/busy": func(s stage) {
			r, release := s.lag()
			r.Update(s.objects, web, lastSync)
			for i := range 5 {
				s.Add(fmt.Sprint(i))
			}
			s.Sleep(2 * time.Second)
			release()
			s.Sleep(time.Second)
			r.Succeed()
		},
		"slow-handler/backlog": func(s stage) {
			r, release := s.lag()
			r.Update(s.objects, web, lastSync)
			r.Succeed()
			release()
			for range 12 {
				s.objects.Store(s.objects.Put(web), 0)
			}
			for range 12 {
				s.handler.Run()
				s.Sleep(250 * time.Millisecond)
			}
		},
	} {
		for _, injected := range []bool{false, true} {
			s := stage{newOperator("Widget", ""), injected}
			story(s)
			a := analysis.Of(s.Rec)
			if got := outline(a); injected && got != "" || !injected && !strings.Contains(got, want) || a.Unexplained() != 0 {
				t.Errorf("%s, injected=%t: got %q, and %d unexplained reconciles", want, injected, got, a.Unexplained())
			}
			checkSentences(t, a)
		}
	}
}

func TestInjectedErrorsThatAreNotSwallowed(t *testing.T) {
	const swallowed = "warning lost-write/swallowed"
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		q := request{Verb: choose(is("delete"), trace.VerbDelete, trace.VerbCreate), Key: web + "-0"}
		if is("it exists") {
			pods.Store(pods.Put(q.Key), 0)
		}
		r := o.Start(web)
		if is("after a write") {
			o.objects.Deliver(r.Update(o.objects, web, lastSync))
		}
		if o.WriteAt(99); is("natural") {
			r.Reject(pods, q, 500, "etcd is down")
		} else {
			r.InjectError(pods, q)
		}
		if is("terminal") {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal}, 0)
		}
		r.RequeueAfter(choose(is("requeues"), time.Hour, 0))
		if is("runs again") {
			if o.Add(web); is("edited") {
				o.edit()
			}
			r = o.Start(web)
			if r.Get(o.objects, web); is("and writes") {
				send(r, pods, q.Verb, q.Key)
			}
			r.RequeueAfter(choose(is("and polls"), time.Hour, 0))
		}
		if !is("deleted at once") {
			o.Sleep(time.Second)
		}
		if !is("stays") {
			o.objects.Deliver(o.objects.Remove(web))
			r = o.Start(web)
			r.Get(o.objects, web)
			r.Succeed()
		}
	}, map[string]string{
		"":                           swallowed + " ~ Informerscope failed this write ~ !remaining",
		"stays":                      "warning lost-write/dropped ~ Informerscope failed this write ~ remaining",
		"terminal + stays":           swallowed,
		"runs again":                 swallowed,
		"runs again + after a write": swallowed,
		"delete + it exists":         swallowed,
		"delete":                     "",
		"natural":                    "",
		"requeues":                   "",
		"deleted at once":            "",
		"runs again + and writes":    "",
		"runs again + and polls":     "",
		"runs again + edited":        "",
	})
}

func TestAKeyIsNotIdleWhileItsEventsAreHeld(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Add("shop/other")
		other := o.Start("shop/other")
		release := other.Hold()
		send(other, o.objects, trace.VerbPatch, "shop/other")
		r := o.Start(web)
		r.Reject(o.objects, request{Verb: trace.VerbPatch, Key: web}, 429, "too many requests")
		if r.Succeed(); is("released") {
			release()
		}
		o.Sleep(time.Second)
	}, map[string]string{"": "", "released": "warning lost-write/dropped"})
}
