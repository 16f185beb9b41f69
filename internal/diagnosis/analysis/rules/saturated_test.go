package rules_test

import (
	"fmt"
	"testing"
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

func TestWaitsThatAreNoBacklog(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Plain = is("client-go")
		o.Sleep(time.Minute)
		o.Start(web).Succeed()
		for range choose(is("two bursts"), 2, 1) {
			keys := choose(is("six keys"), 6, choose(is("two bursts"), 12, 25))
			for i := range keys {
				o.objects.Store(o.objects.Put(fmt.Sprint("shop/k", i)), choose(is("the initial list"), trace.NoteInitial, 0))
				o.handler.Run()
			}
			for i := range keys {
				r := o.Start(fmt.Sprint("shop/k", i))
				o.Sleep(time.Second)
				r.Succeed()
			}
			o.Sleep(time.Minute)
		}
	}, map[string]string{
		"":          "warning saturated/busy ~ MaxConcurrentReconciles",
		"client-go": "warning saturated/busy ~ !MaxConcurrentReconciles",
		"six keys":  "", "two bursts": "note saturated/busy", "the initial list": "note saturated/busy",
	})
}

func TestKeysThatAreOvertaken(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		for range choose(is("three times"), 3, 1) {
			o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern("low"), A: choose[int64](is("the same priority"), 0, -100)}, 0, 0)
			o.Add("low")
			for range choose(is("by an earlier key"), 1, choose(is("for three seconds"), 3, 6)) {
				r := o.Start(web)
				o.Sleep(choose(is("by an earlier key"), 6*time.Second, time.Second))
				o.edit()
				r.Succeed()
			}
			o.Start("low").Succeed()
		}
	}, map[string]string{
		"": "note saturated/starved", "three times": "warning saturated/starved", "three times + for three seconds": "note saturated/starved",
		"the same priority": "", "by an earlier key": "",
	})
}

func TestWhetherKeysAreStarvedOrOnlyWait(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		low := func(key string) {
			o.Emit(trace.Event{Op: trace.QueuePriority, Part: o.Queue, Key: o.Rec.Intern(key), A: -100}, 0, 0)
			o.Add(key)
		}
		run := func(key string, d time.Duration) {
			r := o.Start(key)
			o.Sleep(d)
			r.Succeed()
		}
		keys := func(prefix string, n int, do func(key string)) {
			for i := range n {
				do(fmt.Sprint(prefix, i))
			}
		}
		// One key waits very long in its turn, or six keys wait a little.
		inTurn := choose(is("one long wait in turn"), 1, 6)
		keys("turn", inTurn, o.Add)
		run(web, choose(inTurn == 1, 9*time.Second, 3*time.Second))
		keys("turn", inTurn, func(key string) { run(key, 0) })
		overtaken := choose(inTurn == 1, 3, choose(is("one is overtaken for long"), 1, 0))
		keys("low", overtaken, low)
		keys("low", overtaken, func(key string) {
			o.Add(web)
			run(web, choose(inTurn == 1 && key != "low0", 0, choose(inTurn == 1, 3*time.Second, 7*time.Second)))
			run(key, 0)
		})
	}, map[string]string{"": "note saturated/busy", "one long wait in turn": "note saturated/starved", "one is overtaken for long": "note saturated/starved"})
}

func TestABacklogUnderFaultsIsOnlyANote(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Provoke("go test ./...", "")
		if r := o.Start(web); is("a fault") {
			r.InjectError(o.objects, request{Verb: trace.VerbUpdate, Key: web})
			r.Fail("injected")
			o.Fire(web)
			r = o.Start(web)
			r.Update(o.objects, web, lastSync)
			r.Succeed()
		} else {
			r.Succeed()
		}
		for i := range 20 {
			o.Add(fmt.Sprint(i))
		}
		for i := range 20 {
			r := o.Start(fmt.Sprint(i))
			o.Sleep(990 * time.Millisecond)
			r.Succeed()
		}
	}, map[string]string{"": "warning saturated/busy", "a fault": "note saturated/busy"})
}
