package rules_test

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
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
