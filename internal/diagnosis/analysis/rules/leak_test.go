package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// everySecond runs reconciles of web a second apart.
func everySecond(o *operator, times int, reconcile func(*synthetic.Reconcile)) {
	for range times {
		r := o.Start(web)
		r.Get(o.objects, web)
		reconcile(r)
		r.RequeueAfter(time.Second)
		o.Fire(web)
	}
}

// addHandler adds a handler that feeds no queue, and returns its part.
func addHandler(o *operator) uint16 {
	part := o.Rec.AddPartTo(o.Rec.ComponentOf(o.objects.Reflector), "main.onAdd", "listener").Part()
	o.Emit(trace.Event{Op: trace.HandlerAdd, Part: part}, 0, 0)
	return part
}

var _ = addCases([]findingCase{
	{"an informer for each reconcile, or one that it stops again", "leak/informer 12 []", func(o *operator, bug bool) {
		everySecond(o, 12, func(r *synthetic.Reconcile) {
			reflector := r.StartInformer("Pod").Reflector
			o.Emit(trace.Event{Op: trace.ReflList, Part: reflector}, 0, 0)
			o.Emit(trace.Event{Op: trace.ReflListed, Part: reflector}, 0, 0)
			if !bug {
				o.Emit(trace.Event{Op: trace.ReflState, Part: reflector, Val: o.Rec.Intern("Stopped")}, 0, 0)
			}
		})
	}},
	{"a handler for each reconcile, or one that it removes again", "leak/handler 12 []", func(o *operator, bug bool) {
		everySecond(o, 12, func(*synthetic.Reconcile) {
			if part := addHandler(o); !bug {
				o.Emit(trace.Event{Op: trace.HandlerDel, Part: part}, 0, 0)
			}
		})
	}},
	{"a handler for each reconcile, or for each object of another controller", "leak/handler 12 []", func(o *operator, bug bool) {
		other, n := o.Process.Controller("gadget"), 0
		everySecond(o, 12, func(*synthetic.Reconcile) {
			n++
			key := fmt.Sprint("shop/gadget-", choose(bug, 0, n))
			other.Add(key)
			r := other.Start(key)
			addHandler(o)
			r.Succeed()
		})
	}},
	{"handlers that keep coming, or that stop coming", "leak/handler 20 []", func(o *operator, bug bool) {
		everySecond(o, 12, func(*synthetic.Reconcile) { addHandler(o) })
		everySecond(o, 8, func(*synthetic.Reconcile) {
			if bug {
				addHandler(o)
			}
		})
	}},
})

func TestLeaksAndTheirLookAlikes(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		other := o.Process.Controller("gadget")
		for i := range choose(is("beside a controller with many keys"), 200, 0) {
			other.Add(fmt.Sprint(i))
			other.Start(fmt.Sprint(i)).Succeed()
		}
		o.Sleep(time.Second)
		switch {
		case is("a read afterwards"):
			for range 12 {
				r := o.Start(web)
				addHandler(o)
				r.Get(o.objects, web)
				r.Succeed()
				o.Sleep(time.Second)
				o.Add(web)
			}
		case is("the first are removed"), is("a reconcile adds none"):
			count := 0
			everySecond(o, 12, func(*synthetic.Reconcile) {
				if count++; count == 10 && is("a reconcile adds none") {
					return
				}
				if part := addHandler(o); count < 6 && is("the first are removed") {
					o.Emit(trace.Event{Op: trace.HandlerDel, Part: part}, 0, 0)
				}
			})
		case is("at start-up"):
			o.Start(web).Succeed()
			for range 6 {
				o.Add(web)
				o.Start(web).Succeed()
			}
			for range 12 {
				addHandler(o)
			}
		default:
			everySecond(o, choose(is("nine"), 9, 12), func(*synthetic.Reconcile) { addHandler(o) })
		}
		if is("the last reconcile is cancelled") {
			o.Start(web).Fail("context canceled")
			o.shutDown()
		}
	}, map[string]string{
		"beside a controller with many keys": "warning leak/handler", "the last reconcile is cancelled": "warning leak/handler",
		"a read afterwards":     "warning leak/handler ~ !Get Widget",
		"the first are removed": "", "a reconcile adds none": "", "nine": "", "at start-up": "",
	})
}
