package rules_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// outage lets something happen while a watch is down for ten seconds.
func outage(o *operator, during func()) {
	began := o.Rec.Event(o.Emit(trace.Event{Op: trace.ReflError, Part: o.objects.Reflector, Val: o.Rec.Intern("connection refused")}, 0, 0)).At
	during()
	o.Sleep(max(0, 10*time.Second-time.Duration(o.Rec.At-began)))
	o.list(0)
}

func TestACauseExplainsASymptomOnlyWhileItLasts(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		fail := func(times int) {
			for range times {
				o.Start(web).Fail("connection refused")
				o.Fire(web)
			}
		}
		if is("after an earlier outage") {
			outage(o, func() {})
			o.Sleep(time.Minute)
		}
		switch {
		case is("failures"):
			fail(choose(is("that began earlier"), 9, 0))
			outage(o, func() { fail(choose(is("that began earlier"), 2, 11)) })
			fail(choose(is("that go on"), 8, 0))
		case is("a worker hangs"):
			var r *synthetic.Reconcile
			outage(o, func() { r = o.Start(web); o.Sleep(11 * time.Second) })
			o.Sleep(choose(is("for an hour"), time.Hour, choose(is("a little longer"), 6*time.Second, time.Second)))
			r.Succeed()
		case is("a panic"):
			outage(o, func() { failOften(o, web, func(r *synthetic.Reconcile) { o.panicIn(r); r.Fail("") }) })
		}
	}, map[string]string{
		"failures":                           "note watch-outage/down (keeps-failing/error)",
		"failures + that go on":              "warning keeps-failing/error; note watch-outage/down",
		"failures + that began earlier":      "warning keeps-failing/error; note watch-outage/down",
		"a worker hangs":                     "note watch-outage/down (stuck-worker/slow)",
		"a worker hangs + a little longer":   "warning stuck-worker/slow; note watch-outage/down",
		"failures + after an earlier outage": "note watch-outage/down (keeps-failing/error)",
		"a worker hangs + for an hour":       "warning stuck-worker/slow; note watch-outage/down",
		"a panic":                            "warning keeps-failing/panic; note watch-outage/down",
	})
}

func TestThrottlingExplainsOnlyTheTimeInTheLimiter(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.Rec.Process.Hooks = 2
		for i := range 3 {
			r := o.Start(web)
			respond := r.Send(o.objects, request{Verb: trace.VerbCreate, Key: fmt.Sprint("shop/k", i)})
			sent := o.Rec.Len()
			o.Sleep(choose(i == 1, 50*time.Second, time.Second))
			o.Emit(trace.Event{Op: trace.RequestWait, A: int64(choose(i == 1, 50*time.Second, time.Second)), B: 5000}, sent, 0)
			respond(201, o.objects.Put(fmt.Sprint("shop/k", i)), 0)
			o.Sleep(choose(i == 1 && is("it then hangs"), 20*time.Second, 0))
			r.Succeed()
			o.edit()
		}
	}, map[string]string{
		"":              "note throttled-client/qps (stuck-worker/slow)",
		"it then hangs": "warning stuck-worker/slow; note throttled-client/qps",
	})
}

func TestALoopExplainsOnlyItsOwnKeysAndTime(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		services := o.Informer("Service", "")
		services.Deliver(services.Put(web))
		inVain := func(key string, times int, pause time.Duration) {
			for range times {
				o.Add(key)
				r := o.Start(key)
				r.Update(services, web)
				r.Succeed()
				o.Sleep(pause)
			}
		}
		for i := range choose(is("a short chain"), 15, 40) {
			r := o.Start(web)
			if !is("another key") {
				r.Update(services, web)
			}
			o.objects.Deliver(r.Update(o.objects, web, lastSync))
			o.Sleep(time.Second)
			r.Succeed()
			inVain("shop/other", choose(is("another key") && i > 0, 2, 0), 0)
		}
		o.Start(web).Succeed()
		inVain(web, choose(is("lingers") || is("goes on"), 5, 0), choose(is("goes on"), time.Minute, 5*time.Second))
	}, map[string]string{
		"":              "warning hot-loop/status (no-op-write/write)",
		"lingers":       "warning hot-loop/status (no-op-write/write)",
		"goes on":       "warning hot-loop/status; warning no-op-write/write",
		"another key":   "warning hot-loop/status; warning no-op-write/write",
		"a short chain": "warning no-op-write/write; note hot-loop/settled",
	})
}

func TestAnInformerExplainsOnlyWhatWaitsForIt(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		if is("a controller's watch") {
			o.startManager("Pod")
			pods := o.Informer("Pod", "")
			o.objects = pods
			o.list(403)
		}
		secrets := o.InformerLike(trace.Component{ObjectKind: "Secret", Site: choose(is("no sites"), 0, o.site("get.go", 5))})
		r := o.Start(web)
		switch {
		case is("a read waits"):
			r.Emit(trace.Event{Op: trace.CacheWait, Part: secrets.Reflector}, 0)
		case is("only the stack shows it"):
			r.Emit(trace.Event{Op: trace.Stack}, o.site("get.go", 5))
		case is("a read waits for another informer"):
			r.Emit(trace.Event{Op: trace.CacheWait, Part: o.owned().Reflector}, o.site("other.go", 5))
		case is("a controller's watch"):
			r.Succeed()
		}
		o.objects = secrets
		o.list(403)
		o.Sleep(time.Minute)
	}, map[string]string{
		"":                                  "warning relist-storm/unsynced; warning stuck-worker/running ~ !Waits",
		"a read waits":                      "warning relist-storm/unsynced (stuck-worker/cache) ~ ^ The call that blocks",
		"no sites":                          "warning relist-storm/unsynced; warning stuck-worker/running",
		"a read waits for another informer": "warning relist-storm/unsynced; warning stuck-worker/cache ~ !does not sync · 403\n    widget",
		"only the stack shows it":           "warning relist-storm/unsynced (stuck-worker/running)",
		"a controller's watch":              "warning manager-failure/sync (relist-storm/unsynced); warning relist-storm/unsynced ~ Grant list and watch on this",
	})
}

func TestIgnoredFieldsExplainOnlyTheirOwnLine(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		poll(o, func(r *synthetic.Reconcile, i int) {
			if i < 3 {
				writeInVain(o, r, "", "spec.extra", "removed", `unknown field "spec.extra"`)
				return
			}
			o.WriteAt(choose(is("another line"), 99, 88))
			r.Send(o.objects, request{Verb: choose(is("apply"), trace.VerbApply, trace.VerbUpdate), Key: web})(200, o.objects.Server[web], 0)
		})
	}, map[string]string{"": "warning ignored-fields/pruned (no-op-write/write)", "apply": "warning ignored-fields/pruned; note no-op-write/write",
		"another line": "warning ignored-fields/pruned; warning no-op-write/write"})
}
