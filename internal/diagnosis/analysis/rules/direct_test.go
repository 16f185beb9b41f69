package rules_test

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestDirectCalls(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		test := synthetic.NewShop().BeginFakeTest(1, "TestWeb")
		o.Process = test.Process
		update := func() { test.Write(trace.VerbUpdate, web, "status.phase") }
		test.Call(0, test.Swallowing, choose(is("swallows"), "", "failed"), func() {
			test.Write(trace.VerbCreate, "shop/child", "spec")
			if is("owned") {
				test.Rec.SetMeta(test.Rec.Event(test.Rec.Len()-1).Val, trace.Meta{OwnerName: test.Rec.Intern("web")})
			}
			test.FailUpdate(choose(is("a child"), "shop/child", web), !is("the test's error"))
			if is("deletes its object") {
				test.Write(trace.VerbDelete, web, "metadata")
			}
			if is("repairs") {
				update()
			}
		})
		if is("the test edits") {
			update()
		}
		for range choose(is("keeps failing"), 10, 0) {
			test.Call(0, test.Early, "failed", func() { test.Sleep(time.Second) })
		}
		if !is("swallows") {
			test.Call(1, test.Early, "", choose(is("retries"), update, func() {}))
		}
		test.Sleep(time.Minute)
	}, map[string]string{
		"":                        "warning abandoned-write/retry ~ The retry returned at: widget_controller.go:5",
		"retries":                 "",
		"retries + keeps failing": "",
		"the test edits":          "",
		"the test's error":        "",
		"swallows":                "warning lost-write/direct ~ rely on another event",
		"swallows + a child + owned + deletes its object": "",
		"swallows + a child + deletes its object":         "warning lost-write/direct",
		"swallows + a child + owned":                      "warning lost-write/direct",
		"swallows + repairs":                              "",
		"swallows + the test's error":                     "",
	})
}

func TestChangesThatDoNotExplainAnAbandonedWrite(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods, configs, roles := o.owned(), o.Informer("ConfigMap", ""), o.Informer("Role", "")
		r := o.Start(web)
		if is("read before") {
			r.Get(configs, web)
		}
		configs.Deliver(configs.Put(web))
		r.Get(configs, web)
		pod := r.Create(pods, web+"-")
		pods.Deliver(pod)
		o.WriteAt(99)
		r.InjectError(roles, request{Verb: choose(is("update"), trace.VerbUpdate, trace.VerbCreate), Key: web})
		r.Fail("failed")
		kubelet := o.Process.Controller("kubelet")
		kubelet.Add(pod.Key)
		other := kubelet.Start(pod.Key)
		pods.Deliver(other.Update(pods, pod.Key, synthetic.Field(choose(is("spec"), "spec.nodeName", "status.phase"))))
		other.Succeed()
		o.Start(web).Succeed()
	}, map[string]string{"": "warning abandoned-write/retry", "read before": "", "update": "", "spec": ""})
}

func TestDeletionOfAFailingObject(t *testing.T) {
	for result, want := range map[uint8]string{0: "note keeps-failing/error", trace.TestFailed: "warning keeps-failing/error"} {
		s := synthetic.NewShop()
		s.Rec.Process.Program = "widget.test"
		s.Test(1, "TestWeb", web, result, func() {
			for i := range 12 { // four early retries, and the deletion would be the fifth
				if i < 5 {
					s.Create(web)
				} else {
					s.Widget.Fire(web)
				}
				r := s.Widget.Start(web)
				r.Reject(s.Widgets, request{Verb: trace.VerbUpdate, Key: web}, 422, "too long")
				r.Fail("too long")
			}
		})
		a := analysis.Of(s.Rec)
		if got := outline(a); got != want || !strings.Contains(report(a), "Still failing when it was deleted") {
			t.Errorf("got %s, want %s\n%s", got, want, report(a))
		}
	}
}
