package rules_test

import (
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
