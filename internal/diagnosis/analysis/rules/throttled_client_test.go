package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// createChildren reconciles a burst of keys. Each creates a child after the delay that wait causes.
func createChildren(o *operator, wait func(sent uint64)) {
	children := o.Informer("ConfigMap", "")
	for i := range 40 {
		o.objects.Deliver(o.objects.Put(fmt.Sprint("shop/k", i)))
	}
	for i := range 40 {
		key := fmt.Sprint("shop/k", i)
		r := o.Start(key)
		respond := r.Send(children, request{Verb: trace.VerbCreate, Key: key})
		wait(o.Rec.Len())
		respond(201, children.Put(key), 0)
		r.Succeed()
	}
	o.Start(web).Succeed()
}

// untilToken waits for the next token of a drained bucket with 5 QPS.
func untilToken(o *operator) time.Duration {
	const period = 200 * time.Millisecond
	wait := period - time.Duration(o.Rec.Event(o.Rec.Len()).At)%period
	o.Sleep(wait)
	return wait
}

var _ = addCases([]findingCase{
	{"5 QPS, or a limit that hardly binds", "throttled-client/qps 40 []", func(o *operator, bug bool) {
		o.Rec.Process.Hooks = 2
		createChildren(o, func(sent uint64) {
			wait := time.Millisecond
			if bug {
				wait = untilToken(o)
			}
			o.Emit(trace.Event{Op: trace.RequestWait, A: int64(wait), B: 5000}, sent, 0)
		})
	}},
	{"an older recording at 5 QPS, or without a limit", "throttled-client/qps 40 []", func(o *operator, bug bool) {
		createChildren(o, func(uint64) {
			if bug {
				untilToken(o)
			}
		})
	}},
})

func TestSlowServerIsNotTakenForALimiter(t *testing.T) {
	for _, latency := range []time.Duration{130, 200, 400} {
		o := newOperator("Widget", "")
		createChildren(o, func(uint64) { o.Sleep(latency * time.Millisecond) })
		for _, f := range withSymptoms(analysis.Of(o.Rec)) {
			if f.Kind == "throttled-client" {
				t.Errorf("a latency of %d ms gave %+v", latency, f.Args)
			}
		}
	}
}

func TestThrottlingThatDelaysNoOne(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Rec.Process.Hooks = 2
		o.Start(web).Succeed()
		keys := choose(is("four seconds in all"), 4, 8)
		wait := choose(is("long waits"), 3*time.Second, time.Second)
		for i := range choose(is("a burst") || is("the initial list"), keys, 0) {
			o.objects.Store(o.objects.Put(fmt.Sprint("shop/k", i)), choose(is("the initial list"), trace.NoteInitial, 0))
			o.handler.Run()
		}
		for i := range keys {
			key := fmt.Sprint("shop/k", i)
			if !is("a burst") && !is("the initial list") {
				o.Add(key)
			}
			r := o.Start(key)
			r.Fetch(o.objects, key, 1)
			sent := o.Rec.Len() - 1
			o.Sleep(choose(is("mostly work"), 3*wait, wait))
			o.Emit(trace.Event{Op: trace.RequestWait, A: int64(wait), B: 5000}, sent, 0)
			r.Succeed()
		}
	}, map[string]string{
		"":                              "note throttled-client/qps ~ 8 keys ~ Get Widget",
		"four seconds in all":           "",
		"mostly work":                   "",
		"a burst":                       "warning throttled-client/qps (saturated/busy)",
		"the initial list":              "note throttled-client/qps (saturated/busy)",
		"the initial list + long waits": "warning throttled-client/qps (saturated/busy)",
	})
}
