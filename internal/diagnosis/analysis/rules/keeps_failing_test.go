package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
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
			if !bug {
				r.RequeueAfter(time.Second)
				return
			}
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: o.Rec.Intern("panic: nil map")}, 0)
			r.Fail("")
		})
		o.Start(web).Fail("context canceled")
		o.shutDown()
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

func TestFailuresThatAreExcused(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Plain = is("AddRateLimited to poll")
		if is("after the shutdown") {
			o.shutDown()
		}
		for i := range choose(is("four failures"), 4, choose(is("within a second"), 6, 11)) {
			o.Start(web).Fail(choose(is("a cancelled context"), "wait: context canceled", "backend unavailable"))
			if o.Fire(web); i == 5 && is("one success between") {
				o.Start(web).RequeueAfter(time.Millisecond)
				o.Fire(web)
			}
		}
		switch {
		case is("four failures"):
			o.Sleep(time.Minute)
		case is("recovers"):
			o.Start(web).Succeed()
			o.Sleep(time.Minute)
		case is("gives up"):
			r := o.Start(web)
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal, Val: o.Rec.Intern("terminal error: no luck")}, 0)
			r.Done()
		case is("a later shutdown"):
			o.shutDown()
		case is("the last one is still running"):
			o.Start(web)
		}
	}, map[string]string{
		"":                                       "warning keeps-failing/error ~ Next retry after: 5.1 s ~ !Recovered",
		"four failures":                          "",
		"within a second":                        "",
		"within a second + recovers":             "",
		"one success between":                    "",
		"after the shutdown":                     "",
		"the last one is still running":          "warning keeps-failing/error",
		"recovers":                               "note keeps-failing/recovered ~ 11 times in 10 s ~ Recovered at: 10 s",
		"gives up":                               "warning keeps-failing/gave-up ~ no luck ~ !Recovered",
		"gives up + test binary":                 "note keeps-failing/gave-up",
		"test binary":                            "note keeps-failing/error",
		"AddRateLimited to poll":                 "note keeps-failing/error",
		"a cancelled context":                    "warning keeps-failing/canceled",
		"a cancelled context + a later shutdown": "warning keeps-failing/canceled ~ 11 times",
		"a cancelled context + test binary":      "warning keeps-failing/canceled",
	})
}

func TestWhatAFailureIsBlamedOn(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Start(web).Succeed()
		if is("deleted") {
			o.objects.Deliver(o.objects.Remove(web))
		} else {
			o.edit()
		}
		maps := o.Informer("ConfigMap", choose(is("selector"), "shard=a", ""))
		const child = web + "-config"
		if is("created earlier") {
			r := o.Start(web)
			r.Send(maps, request{Verb: trace.VerbCreate, Key: child})(201, maps.Put(child), 0)
			r.Succeed()
			o.edit()
		}
		if is("cached") {
			maps.Deliver(maps.Put(child))
		}
		verb := choose(is("apply"), trace.VerbApply, choose(is("update"), trace.VerbUpdate, trace.VerbCreate))
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Get(o.objects, web)
			if is("List") {
				r.List(maps)
			} else {
				r.Get(maps, choose(is("another name"), "shop/other", child))
			}
			for _, code := range []int64{403, 409, 500} {
				if is(fmt.Sprint(code)) {
					r.Reject(maps, request{Verb: verb, Key: child}, code, "rejected")
				}
			}
			if is("requeues") {
				r.RequeueAfter(time.Second)
			} else {
				r.Fail(choose(is("not found"), "ConfigMap not found", "no luck"))
			}
		})
	}, map[string]string{
		"":                                  "warning keeps-failing/error ~ ^ The error",
		"not found":                         "warning keeps-failing/error ~ NotFound · ^ The call that fails ~ widget_controller.go:52",
		"not found + cached":                "warning keeps-failing/error ~ ^ The error",
		"not found + 403":                   "warning keeps-failing/error ~ widget_controller.go:88 ~ service account",
		"not found + deleted":               "warning keeps-failing/error",
		"requeues + 403":                    "warning keeps-failing/error ~ !Next retry",
		"requeues + 409":                    "",
		"requeues + 500":                    "",
		"409":                               "warning keeps-failing/error",
		"409 + apply":                       "warning keeps-failing/manager",
		"403 + apply":                       "warning keeps-failing/error",
		"409 + selector":                    "warning keeps-failing/hidden",
		"409 + selector + update":           "warning keeps-failing/error",
		"403 + selector":                    "warning keeps-failing/error",
		"409 + selector + cached":           "warning keeps-failing/error",
		"409 + selector + another name":     "warning keeps-failing/error",
		"selector":                          "warning keeps-failing/error",
		"selector + created earlier":        "warning keeps-failing/hidden ~ ^ The read that cannot see",
		"selector + created earlier + 403":  "warning keeps-failing/error",
		"selector + created earlier + List": "warning keeps-failing/error",
	})
}

func TestRequeueAfterWithAnError(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError, A: int64(time.Second), Val: o.Rec.Intern("not up")}, 0)
			r.Fail("")
		})
		if is("recovers") {
			o.Start(web).Succeed()
		}
	}, map[string]string{"test binary": "warning keeps-failing/ignored", "recovers": "note keeps-failing/ignored"})
}

func TestErrorsAreGroupedOnlyInWarnings(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		for _, key := range []string{"a/one", "b/two"} {
			o.Add(key)
			failOften(o, key, func(r *synthetic.Reconcile) { r.Fail(choose(key == "a/one", "no quota", "no route")) })
		}
	}, map[string]string{"": "warning keeps-failing/error; warning keeps-failing/error", "test binary": "note keeps-failing/error ~ 2 keys"})
}

func TestOnlyControllerRuntimeIgnoresADelay(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		addAfter := func(r *synthetic.Reconcile, d time.Duration) {
			r.Emit(trace.Event{Op: trace.Enqueue, Before: trace.CallAddAfter, A: int64(d)}, 0)
		}
		o.Plain = is("AddAfter") || is("AddAfter and a retry")
		switch {
		case is("AddAfter"):
			r := o.Start(web)
			addAfter(r, -time.Second)
			r.Succeed()
		case is("AddAfter and a retry"):
			failOften(o, web, func(r *synthetic.Reconcile) { addAfter(r, time.Hour); r.Fail("") })
		case is("with an error"):
			r := o.Start(web)
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError, A: -1}, 0)
			r.Fail("")
		default:
			o.Start(web).RequeueAfter(-time.Second)
		}
	}, map[string]string{"": "note keeps-failing/negative ~ ^ The negative delay", "AddAfter": "", "with an error": "", "AddAfter and a retry": "note keeps-failing/error"})
}

func TestConflictsDoNotExplainOtherErrors(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		failOften(o, web, func(r *synthetic.Reconcile) {
			r.Update(o.objects, web, lastSync)
			r.Reject(o.objects, request{Verb: trace.VerbCreate, Key: "shop/other"}, 403, "forbidden")
			r.Fail("forbidden")
		})
	}, map[string]string{"": "warning stale-read/conflict; warning keeps-failing/error"})
}
