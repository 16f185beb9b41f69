package rules_test

import (
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

var _ = addCases([]findingCase{
	{"a backlog that lasts, or a burst that drains", "saturated/busy 108 []", func(o *operator, bug bool) {
		o.Start(web).Succeed()
		for i := range 20 {
			o.Add(fmt.Sprint(i))
		}
		for i := range choose(bug, 100, 20) {
			key := fmt.Sprint(i % 20)
			r := o.Start(key)
			o.Sleep(350 * time.Millisecond)
			if r.Succeed(); bug {
				o.Add(key)
			}
		}
	}},
	{"slow workers, or workers that start late", "saturated/busy 17 []", func(o *operator, bug bool) {
		o.Start(web).Succeed()
		for i := range 20 {
			o.Add(fmt.Sprint(i))
		}
		o.Sleep(time.Minute)
		for i := range 20 {
			r := o.Start(fmt.Sprint(i))
			o.Sleep(choose(bug, 990, time.Duration(10)) * time.Millisecond)
			r.Succeed()
		}
	}},
	{"the initial list gets no turn, or drains slowly", "saturated/starved 30 []", func(o *operator, bug bool) {
		for i := range 30 {
			key := fmt.Sprint("shop/w", i)
			o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern(key), A: -100}, 0, 0)
			o.objects.Store(o.objects.Put(key), trace.NoteInitial)
			o.handler.Run()
		}
		for i := range 60 {
			r := o.Start(choose(bug || i%2 == 0, web, fmt.Sprint("shop/w", i/2)))
			o.Sleep(400 * time.Millisecond)
			o.edit()
			r.Succeed()
		}
	}},
	{"a low priority waits very long, or once for a few seconds", "saturated/starved 1 []", func(o *operator, bug bool) {
		o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern("low"), A: -100}, 0, 0)
		o.Add("low")
		for range choose(bug, 20, 6) {
			r := o.Start(web)
			o.Sleep(time.Second)
			o.edit()
			r.Succeed()
		}
		o.Start("low").Succeed()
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
