package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// failOften fails a key until its backoff has taken several seconds.
func failOften(o *operator, key string, reconcile func(*synthetic.Reconcile)) {
	for range 11 {
		reconcile(o.Start(key))
		o.Fire(key)
	}
}

var _ = addCases([]findingCase{
	{"an error that lasts, or one that ends", "keeps-failing/error 11 []", func(o *operator, bug bool) {
		failOften(o, web, func(r *synthetic.Reconcile) { r.Fail("backend unavailable") })
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"NotFound for the deleted object, or no error", "keeps-failing/gone 11 []", func(o *operator, bug bool) {
		o.objects.Deliver(o.objects.Remove(web))
		if !bug {
			o.Start(web).Succeed()
			return
		}
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Get(o.objects, web)
			r.Fail(`Widget "web" not found`)
		})
	}},
	{"a panic that a shutdown follows, or only the shutdown", "keeps-failing/panic 11 []", func(o *operator, bug bool) {
		failOften(o, web, func(r *synthetic.Reconcile) {
			if bug {
				r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: o.Rec.Intern("panic: nil map")}, 0)
			}
			r.Fail("context canceled")
		})
		o.Start(web).Fail("context canceled")
	}},
	{"one error for two keys, or a test that provokes it", "keeps-failing/error 22 []", func(o *operator, bug bool) {
		o.Rec.Process.Program = choose(bug, "manager", "controller.test")
		for i, key := range []string{web, "blog/news"} {
			o.Add(key)
			failOften(o, key, func(r *synthetic.Reconcile) {
				r.Fail(fmt.Sprintf(`sync %s: host "%s.example" refused attempt %d`, key, key, i))
			})
		}
	}},
	{"a panic in a test, or a few", "keeps-failing/panic 11 []", func(o *operator, bug bool) {
		o.Rec.Process.Program = "controller.test"
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: o.Rec.Intern("panic: nil pointer")}, 0)
			r.Fail("")
		})
		if !bug {
			o.Start(web).Succeed()
		}
	}},
	{"RequeueAfter with an error, or without", "keeps-failing/ignored 11 []", func(o *operator, bug bool) {
		failOften(o, web, func(r *synthetic.Reconcile) {
			if !bug {
				r.RequeueAfter(time.Second)
				return
			}
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError, A: int64(time.Second), Val: o.Rec.Intern("not up")}, 0)
			r.Fail("")
		})
	}},
	{"a selector hides the child, or the cache lags", "keeps-failing/hidden 11 []", func(o *operator, bug bool) {
		maps := o.Informer("ConfigMap", "shard=a")
		child := maps.Put(web + "-config")
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Get(maps, child.Key)
			r.Reject(maps, request{Verb: trace.VerbCreate, Key: child.Key}, 409, "already exists")
			r.RequeueAfter(time.Second)
		})
		if !bug {
			maps.Deliver(child)
		}
	}},
	{"a field manager conflict, or a forced apply", "keeps-failing/manager 11 []", func(o *operator, bug bool) {
		failOften(o, web, func(r *synthetic.Reconcile) {
			if !bug {
				r.RequeueAfter(time.Second)
				return
			}
			r.Reject(o.objects, request{Verb: trace.VerbApply, Key: web}, 409, "conflict with kubectl")
			r.Fail("conflict with kubectl")
		})
	}},
})

func TestANegativeRequeueAfterIsANote(t *testing.T) {
	for delay, want := range map[time.Duration]string{-time.Second: "note keeps-failing/negative", 0: "", time.Second: ""} {
		o := newOperator("Widget", "")
		o.Start(web).RequeueAfter(delay)
		a := analysis.Of(o.Rec)
		checkSentences(t, a)
		checkEvidence(t, "negative", a)
		if got := outline(a); got != want {
			t.Errorf("RequeueAfter %v: got %q, want %q", delay, got, want)
		}
	}
}
