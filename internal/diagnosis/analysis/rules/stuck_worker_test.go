package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

var _ = addCases([]findingCase{
	{"one long reconcile, or always long", "stuck-worker/slow 1 []", func(o *operator, bug bool) {
		for i := range 4 {
			r := o.Start(web)
			o.Sleep(choose(bug && i > 0, time.Second, 15*time.Second))
			r.Succeed()
			o.edit()
		}
	}},
	{"a reconcile hangs, or its end is in a gap", "stuck-worker/running 1 []", func(o *operator, bug bool) {
		if o.Start(web); !bug {
			o.Emit(trace.Event{Op: trace.Gap}, 0, 0)
		}
		o.Sleep(time.Minute)
	}},
	{"a read waits for its informer", "stuck-worker/cache 1 []", func(o *operator, bug bool) {
		o.Start(web).Emit(trace.Event{Op: trace.CacheWait, Part: o.owned().Reflector}, 0)
		o.Sleep(choose(bug, time.Minute, time.Second))
	}},
	{"Done is missing", "stuck-worker/done 1 []", func(o *operator, bug bool) {
		r := o.Start(web)
		if r.Emit(trace.Event{Op: trace.LimitForget}, 0); !bug {
			r.Done()
		}
		o.Sleep(3 * time.Second)
	}},
})

func TestAShutdownTimeoutIsASymptomOfAStuckWorker(t *testing.T) {
	for reason, want := range map[string]string{
		"failed waiting for all runnables to end within grace period of 30s": "warning stuck-worker/running (manager-failure/exit)",
		"address already in use": "warning manager-failure/exit; warning stuck-worker/running",
	} {
		o := newOperator("Widget", "")
		o.startManager("Widget")
		o.endStart(false)
		o.Start(web)
		o.Sleep(time.Minute)
		o.state(trace.ManagerState, trace.StateEnded, "", reason)
		if got := outline(analysis.Of(o.Rec)); got != want {
			t.Errorf("%s: got %q, want %q", reason, got, want)
		}
	}
}

func TestLongReconcilesThatAreUsual(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		run := func(times int, d time.Duration) {
			for range times {
				r := o.Start(web)
				o.Sleep(d)
				r.Succeed()
				o.edit()
			}
		}
		run(choose(is("only two others"), 2, 3), 8*time.Second)
		run(choose(is("most are quick"), 4, 0), time.Millisecond)
		o.Start(web)
		o.Sleep(choose(is("far longer"), time.Minute, 12*time.Second))
		if is("its end is in a gap") {
			o.gap()
		}
	}, map[string]string{
		"": "note stuck-worker/running", "its end is in a gap": "note stuck-worker/running",
		"only two others": "warning stuck-worker/running", "most are quick": "warning stuck-worker/running", "far longer": "warning stuck-worker/running",
	})
}

func TestAMissingDone(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		if is("others call Done") {
			o.Start(web).Succeed()
			o.edit()
		}
		r := o.Start(web)
		if is("work first") {
			o.Sleep(3 * time.Second)
		}
		r.Emit(trace.Event{Op: choose(is("a Result"), trace.ReconcileEnd, trace.LimitForget)}, 0)
		o.Sleep(choose(is("a second"), time.Second, choose(is("a minute"), time.Minute, 3*time.Second)))
		if is("then Done") {
			r.Done()
		}
	}, map[string]string{
		"":                            "warning stuck-worker/done ~ probable",
		"a Result + then Done":        "warning stuck-worker/done ~ !probable",
		"others call Done + a minute": "warning stuck-worker/done",
		"others call Done":            "", "then Done": "", "then Done + a minute": "warning stuck-worker/slow",
		"work first + a second": "", "a Result + work first + a second": "",
	})
}

func TestAKeyThatNoWorkerReceivedIsNotStuck(t *testing.T) {
	const stuck = "warning stuck-worker/running"
	vary(t, func(o *operator, is func(string) bool) {
		if r := o.Start(web); is("client-go") {
			r.Done()
		} else {
			r.Succeed()
		}
		if o.Add(web); !is("running") && !is("taken first") {
			o.shutDown()
		}
		choose(is("begins"), o.Start, o.Take)(web)
		if is("long before") {
			o.Sleep(time.Second)
		}
		if is("taken first") {
			o.shutDown()
		}
		o.Sleep(time.Minute)
	}, map[string]string{"": "", "begins": stuck, "running": stuck, "taken first": "", "taken first + long before": stuck,
		"taken first + begins": stuck, "client-go": stuck})
}
