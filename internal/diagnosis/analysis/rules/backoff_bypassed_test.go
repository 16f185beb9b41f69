package rules_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"events during backoff, or none", "backoff-bypassed/events 12 [spec.size]", func(o *operator, bug bool) {
		for range 12 {
			o.Start(web).Fail("unavailable")
			choose(bug, o.edit, func() { o.Fire(web) })()
		}
		o.Start(web).Succeed()
	}},
	{"a failure writes its time, or that event is filtered", "backoff-bypassed/own 10 [status.lastSync]", func(o *operator, bug bool) {
		o.handler.Filter = choose(bug, "", "GenerationChangedPredicate")
		for range 10 {
			r := o.Start(web)
			o.objects.Deliver(r.Update(o.objects, web, lastSync))
			if r.Fail("unavailable"); !bug {
				o.Fire(web)
			}
		}
		o.Start(web).Succeed()
	}},
})

func TestEarlyRetriesThatAreFine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		for i := range choose(is("five failures"), 5, choose(is("seven failures"), 7, 12)) {
			r := o.Start(web)
			switch {
			case is("Requeue"):
				r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultRequeue}, 0)
			case is("conflicts"):
				r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web}, 409, "conflict")
			}
			choose(is("successes between") && i%4 == 3, r.Succeed, func() { r.Fail("unavailable") })()
			switch {
			case is("the backoff ends first"):
				o.Fire(web)
				o.edit()
			case is("AddAfter"), is("AddRateLimited"), is("an unknown request"):
				e := trace.Event{Op: trace.Enqueue, Part: o.Queue, Key: o.Rec.Intern(web), Before: choose(is("AddRateLimited"), trace.CallAddRateLimited, 0), A: choose[int64](is("AddAfter"), 1, 0)}
				call := o.Emit(e, 0, choose(is("an unknown request"), 0, o.site("poll.go", 1)))
				o.Emit(trace.Event{Op: trace.QueueAdd, Part: o.Queue, Key: e.Key}, call, 0)
			case is("direct Adds"):
				o.Add(web)
			default:
				o.edit()
			}
		}
		o.Start(web).Fail("context canceled")
		o.shutDown()
	}, map[string]string{
		"":               "warning backoff-bypassed/events ~ 11 reconciles ~ !context canceled",
		"direct Adds":    "warning backoff-bypassed/events ~ widget_controller.go:20",
		"seven failures": "note backoff-bypassed/events", "the backoff ends first": "warning keeps-failing/error",
		"AddAfter": "", "AddRateLimited": "", "an unknown request": "",
		"five failures": "", "Requeue": "", "conflicts": "", "successes between": "",
	})
}

func TestAChildMayWakeItsFailingParent(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.Informer("Pod", "")
		o.Watch("Owns", pods).Map = func(string) string { return web }
		child := choose(is("the same name"), web, web+"-0")
		pods.Deliver(pods.Put(child))
		for range 12 {
			r := o.Start(web)
			if is("its own write") {
				pods.Deliver(r.Update(pods, child, lastSync))
			} else {
				pods.Deliver(pods.Put(child, lastSync))
			}
			r.Fail("not ready")
		}
		o.Start(web).Succeed()
	}, map[string]string{"": "note backoff-bypassed/events", "the same name": "note backoff-bypassed/events", "its own write": "warning backoff-bypassed/own; note hot-loop/settled"})
}
