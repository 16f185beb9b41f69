package analysis_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestInconsistentEvents(t *testing.T) {
	for _, gap := range []bool{false, true} {
		p := synthetic.New()
		pods, web := p.Informer("Pod", ""), p.Controller("web")
		web.Watch("For", pods)
		listener := uint16(len(p.Rec.Parts()) - 1)
		pods.Deliver(pods.Put("a"))
		web.Start("a").Succeed()
		// client-go also reports the deletion of an object that the cache never had.
		p.Emit(trace.Event{Op: trace.NotePush, Part: listener, Key: p.Rec.Intern("b"), A: 7, Before: trace.NoteDelete}, 0, 0)
		a := analysis.Of(p.Rec)
		if n := a.Inconsistent(); n != 0 {
			t.Fatalf("%d inconsistent events in a correct recording", n)
		}
		want := 2
		if gap {
			p.Emit(trace.Event{Op: trace.Gap}, 0, 0)
			want = 0
		}
		p.Emit(trace.Event{Op: trace.NotePush, Part: listener, Key: p.Rec.Intern("a"), A: pods.Put("a").RV, Before: trace.NoteUpdate}, 0, 0)
		web.Start("never added")
		if a.Update(); a.Inconsistent() != want {
			t.Errorf("gap=%t: %d inconsistent events, want %d", gap, a.Inconsistent(), want)
		}
	}
}
