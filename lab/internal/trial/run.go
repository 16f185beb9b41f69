// Package trial grades a controller. Each trial runs it in a real controller-runtime manager, against an
// in-memory API server and on testing/synctest's virtual clock, and judges only the outcome.
package trial

import (
	"context"
	"fmt"
	"io"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/lab/internal/bucket"
)

// The watchdog counts ticks of real time, so that a pause in a debugger counts as one tick.
const (
	watchdogTick  = 100 * time.Millisecond
	watchdogTicks = 30
)

// Controller is the code to grade.
type Controller interface {
	reconcile.Reconciler
	SetupWithManager(ctrl.Manager) error
}

// Factory returns a new controller for each start of the manager.
type Factory func(ctrl.Manager, bucket.Service) Controller

// RunSteps calls a trial's steps. The test sets its own copy, because informerscope run attributes a
// request to a test only if a _test.go file is on the stack.
var RunSteps = func(steps func()) { steps() }

func init() {
	ctrl.SetLogger(logr.Discard())
	klog.SetLogger(logr.Discard())
	utilruntime.ErrorHandlers = nil // one of them compares the virtual clock with the real one
	utilruntime.ReallyCrash = false // a panic in a predicate fails the trial instead
	debug.SetMaxStack(16 << 20)     // ends an endless recursion quickly
	debug.SetGCPercent(400)         // the heap is small, and collecting it is much of the work
}

// Run runs the trials in order, reports each passed stage to out, and returns the first failure or nil.
// If only is not empty, it names one trial, such as "create" or "failed-write/3".
func Run(t *testing.T, out io.Writer, only string, factory Factory) *Failure {
	name, number, _ := strings.Cut(only, "/")
	var names []string
	for i, trial := range trials {
		names = append(names, trial.name)
		if only != "" && name != trial.name {
			continue
		}
		if failure := trial.sweep(t, number, factory); failure != nil || only != "" {
			return failure
		}
		if i+1 == len(trials) || trials[i+1].stage != trial.stage {
			fmt.Fprintln(out, Text("passed", trial.stage, stageTitle(trial.stage)))
		}
	}
	if only != "" {
		t.Fatalf("unknown trial %q; the trials are %s", only, strings.Join(names, ", "))
	}
	fmt.Fprintln(out, Text("finished"))
	return nil
}

// sweep runs the trial with its fault at each write in turn, or only at the write with the given number.
func (tr trial) sweep(t *testing.T, number string, factory Factory) *Failure {
	if number != "" {
		n, _ := strconv.Atoi(number) // 0 is no write's number
		failure, injected := tr.run(t, n, factory)
		if failure == nil && !injected {
			t.Fatalf("trial %s has no fault at write %q; use -trial %[1]s", tr.name, number)
		}
		return failure
	}
	for n := 1; ; n++ {
		if failure, injected := tr.run(t, n, factory); failure != nil || !injected {
			return failure
		}
	}
}

// run runs the trial once. A busy or locked goroutine stops the virtual clock, so run watches in real time.
func (tr trial) run(t *testing.T, faultAt int, factory Factory) (_ *Failure, injected bool) {
	w := &world{trial: tr, factory: factory, faultAt: faultAt}
	utilruntime.PanicHandlers = []func(context.Context, any){func(_ context.Context, value any) {
		w.fail("panic", w.line(debug.Stack()), fmt.Sprint("panic: ", value))
	}}
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			// synctest panics if a goroutine outlives the trial, as that of a blocked Reconcile does.
			if p := recover(); p != nil && !strings.Contains(fmt.Sprint(p), "main bubble goroutine has exited") {
				panic(p)
			}
		}()
		synctest.Test(t, func(*testing.T) { w.play() })
	}()
	for {
		select {
		case <-done:
			return w.failure.Load(), tr.fault != noFault && faultAt > 0 && w.writes >= faultAt
		case <-time.After(watchdogTick):
			if w.stalledTicks.Add(1) >= watchdogTicks {
				w.record("blocked", w.blockedLine(), Text("stalled"))
				return w.failure.Load(), false
			}
		}
	}
}
