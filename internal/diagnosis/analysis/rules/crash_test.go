package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func (o *operator) panicIn(r *synthetic.Reconcile) {
	r.Emit(trace.Event{Op: trace.Stack, Val: o.Rec.Intern("panic")}, o.site("sync.go", 12))
	if !o.Plain {
		r.Emit(trace.Event{Op: trace.ReconcileEnd, After: trace.ResultError | trace.ResultPanic, Val: o.Rec.Intern("panic: nil map")}, 0)
	}
}

// panicInHandler ends the handler's next call with a panic.
func (o *operator) panicInHandler(stack trace.ID) {
	o.objects.Store(o.objects.Put(web, synthetic.Field("spec.size")), 0)
	listener := o.Rec.Edges()[0].Listener
	call := o.Emit(trace.Event{Op: trace.NoteTake, Part: listener, Key: o.Rec.Intern(web)}, 0, 0)
	if stack != 0 {
		o.Emit(trace.Event{Op: trace.Stack, Part: listener, Val: o.Rec.Intern("panic")}, call, stack)
	}
	o.Emit(trace.Event{Op: trace.NoteDone, Part: listener, After: 1}, call, 0)
}

var _ = addCases([]findingCase{
	{"one panic ends the process, or is retried", "crash/reconcile 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		o.panicIn(r)
		choose(bug, r.Done, func() { r.Fail("") })()
	}},
	{"a map function panics, or returns", "crash/handler 1 []", func(o *operator, bug bool) {
		choose(bug, func() { o.panicInHandler(o.site("mapper.go", 7)) }, o.edit)()
	}},
})

func TestPanicInAReconcile(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Plain = is("client-go")
		r := o.Start(web)
		o.panicIn(r)
		r.Done()
		if is("a simulation") {
			o.Rec.Process.Start = ""
		}
		if is("the program recovers") {
			o.Sleep(time.Minute)
		}
	}, map[string]string{
		"":                                 "warning crash/reconcile ~ sync.go:12",
		"a simulation":                     "",
		"test binary":                      "warning crash/reconcile",
		"client-go":                        "warning crash/reconcile ~ sync.go:12",
		"client-go + the program recovers": "",
	})
}

func TestPanicInAHandler(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.panicInHandler(choose(is("no stack"), 0, o.site("mapper.go", 7)))
	}, map[string]string{
		"test binary":            "warning crash/handler ~ mapper.go:7",
		"no stack":               "warning crash/handler ~ widget_controller.go:131",
		"no stack + test binary": "note crash/handler",
	})
}

func TestPanicsAtDifferentLinesStayApart(t *testing.T) {
	vary(t, func(o *operator, _ func(string) bool) {
		o.panicInHandler(o.site("mapper.go", 7))
		o.panicInHandler(o.site("mapper.go", 9))
	}, map[string]string{"": "warning crash/handler; warning crash/handler"})
}

func TestAPanicBeforeTheFirstKeyDoesNotSuggestAnotherQueue(t *testing.T) {
	p := synthetic.New()
	o := &operator{Process: p, Controller: p.Controller("widget"), objects: p.Informer("Widget", "")}
	o.Watch("For", o.objects)
	o.panicInHandler(0)
	if got := analysis.Of(o.Rec).Overview().Unchecked[0].Reason; got != "idle" {
		t.Errorf("got the reason %q", got)
	}
}
