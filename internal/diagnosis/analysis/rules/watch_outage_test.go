package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// conflicts makes a key read a cache that receives no events.
func conflicts(o *operator, n int) {
	for range n {
		r := o.Start(web)
		r.Update(o.objects, web, lastSync)
		r.Fail("conflict")
		o.Fire(web)
	}
}

func TestOutageExplainsStaleReads(t *testing.T) {
	for down, want := range map[bool]string{
		false: "warning stale-read/conflict (keeps-failing/error)",
		true:  "note watch-outage/down (stale-read/conflict keeps-failing/error)",
	} {
		o := newOperator("Widget", "")
		if down {
			o.Emit(trace.Event{Op: trace.ReflError, Part: o.objects.Reflector, Val: o.Rec.Intern("connection refused")}, 0, 0)
		}
		conflicts(o, 12)
		o.list(0)
		a := analysis.Of(o.Rec)
		checkSentences(t, a)
		checkEvidence(t, "outage", a)
		if got := outline(a); got != want {
			t.Errorf("down=%t: got %q, want %q", down, got, want)
		}
	}
}

func TestWhatCountsAsAnOutage(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		pods := o.owned()
		pods.Deliver(pods.Put("other"))
		down := func(code int64, informers ...*synthetic.Informer) {
			for _, inf := range informers {
				o.Emit(trace.Event{Op: trace.ReflError, Part: inf.Reflector, A: code, Val: o.Rec.Intern("no watch")}, 0, 0)
				o.Sleep(choose(is("a second"), time.Second, 6*time.Second))
			}
			for _, inf := range choose(is("to the end"), nil, informers) {
				o.Emit(trace.Event{Op: trace.ReflListed, Part: inf.Reflector}, 0, 0)
			}
		}
		down(choose[int64](is("403"), 403, choose[int64](is("503"), 503, 0)), o.objects)
		if is("and a longer one of two informers") {
			down(0, o.objects, pods)
		}
	}, map[string]string{
		"": "note watch-outage/down ~ catches up", "503": "note watch-outage/down", "403": "", "a second": "",
		"and a longer one of two informers": "note watch-outage/down ~ 2 times ~ Widget watch was down for 12 s ~ 2 informers ~ no events for 12 s",
		"to the end":                        "note watch-outage/down ~ !catches up",
	})
}
