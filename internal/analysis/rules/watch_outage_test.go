package rules_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/analysis"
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
