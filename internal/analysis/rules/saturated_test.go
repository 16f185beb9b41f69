package rules_test

import (
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"busy workers, or workers that start late", "saturated/busy 14 []", func(o *operator, bug bool) {
		o.Start(web).Succeed()
		for i := range 20 {
			o.Add(fmt.Sprint(i))
		}
		o.Sleep(time.Minute)
		for i := range 20 {
			r := o.Start(fmt.Sprint(i))
			o.Sleep(choose(bug, 350, time.Duration(10)) * time.Millisecond)
			r.Succeed()
		}
	}},
	{"a low priority starves", "saturated/starved 1 []", func(o *operator, bug bool) {
		o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern("low"), A: -100}, 0, 0)
		o.Add("low")
		for range choose(bug, 10, 1) {
			r := o.Start(web)
			o.Sleep(time.Second)
			o.edit()
			r.Succeed()
		}
	}},
})
