package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"success without Forget, or TerminalError", "never-forgotten/success 1 []", func(o *operator, bug bool) {
		o.Start(web).Fail("unavailable")
		o.Fire(web)
		r := o.Start(web)
		if !bug {
			r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultTerminal}, 0)
		}
		r.Done()
	}},
})

func TestAFailureCountThatMayStay(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Start(web).Fail("unavailable")
		o.Fire(web)
		o.edit()
		r := o.Start(web)
		if is("a write fails") {
			r.Reject(o.objects, request{Verb: trace.VerbUpdate, Key: web}, 403, "forbidden")
		}
		if is("a Result") {
			r.Emit(trace.Event{Op: trace.ReconcileEnd}, 0)
		}
		if is("AddAfter") {
			r.Emit(trace.Event{Op: trace.Enqueue, Before: trace.CallAddAfter, A: int64(time.Second)}, 0)
		}
		if is("during a shutdown") {
			o.shutDown()
		}
		r.Done()
		if is("it fails again") {
			o.edit()
			o.Start(web).Fail("unavailable")
		}
	}, map[string]string{
		"": "warning never-forgotten/success ~ probable ~ Reconcile #1 failed", "it fails again": "warning never-forgotten/success ~ Reconcile #1 failed",
		"a Result + a write fails": "warning never-forgotten/success ~ !probable",
		"a write fails":            "", "AddAfter": "", "during a shutdown": "",
	})
}
