package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// In synthetic.WidgetSource, the branches at lines 4 and 7 return on the next line, and the last return is at line 11.
func TestALostWriteNamesTheLineAtWhichItsErrorEnded(t *testing.T) {
	for name, c := range map[string]struct {
		path func(*synthetic.Shop) trace.ID
		want int
	}{
		"a branch after the call": {func(s *synthetic.Shop) trace.ID { return s.Swallowing }, 8},
		"no branch taken":         {func(s *synthetic.Shop) trace.ID { return s.Writes }, 11},
		"no lines":                {func(*synthetic.Shop) trace.ID { return 0 }, 0},
	} {
		s := synthetic.NewShop()
		s.Create("shop/web")
		r := s.Widget.Start("shop/web")
		r.Reject(s.Widgets, synthetic.Request{Verb: trace.VerbUpdate, Key: "shop/web"}, 503, "unavailable")
		r.Path = c.path(s)
		r.Succeed()
		s.Sleep(time.Second)
		found, got := findInPeers(s)[0], 0
		if len(found) != 1 {
			t.Fatalf("%s: found %+v, want a lost write", name, found)
		}
		for _, step := range found[0].Occurrences[0].Steps {
			if step.Fault == "swallowed" && step.Remark != nil {
				got = step.Remark.Line.Line
			}
		}
		if got != c.want {
			t.Errorf("%s: line %d, want %d", name, got, c.want)
		}
	}
}

// The write is in a literal at lines 21 to 30, which mark passes to a retry helper and checks at line 31. Reconcile calls
// mark at line 4 and then takes a branch that has nothing to do with the error.
func TestAnErrorEndsWhereItWasLastChecked(t *testing.T) {
	for name, c := range map[string]struct {
		outer   trace.BlockKind
		markEnd int // the line of mark's return; 40 is its closing brace
		want    int
	}{
		"an else":                    {trace.BlockElse, 39, 31},
		"a function without results": {trace.BlockThen, 40, 31},
		"the caller checks it too":   {trace.BlockThen, 39, 5},
	} {
		s := synthetic.NewShop()
		frame := func(name string, line int) trace.Frame {
			return trace.Frame{Func: name, File: "/src/widget_controller.go", Line: line}
		}
		var ran []int32
		function := func(name string, first, end int, blocks ...trace.Block) {
			id := s.Rec.AddSite(frame(name, first))
			s.Rec.SetCode(id, &trace.Code{End: end, Blocks: blocks})
			ran = append(ran, -int32(id))
			for i := range blocks {
				ran = append(ran, int32(i))
			}
		}
		block := func(kind trace.BlockKind, line, branch int) trace.Block {
			return trace.Block{Kind: kind, First: line, Last: line, Branch: branch}
		}
		function("Reconcile", 3, 12, block(trace.BlockReconcile, 3, 0), block(c.outer, 5, 5), block(trace.BlockAfter, 10, 5), block(trace.BlockReturn, 11, 0))
		function("mark", 20, 40, block(trace.BlockFunc, 20, 0), block(trace.BlockCase, 31, 31), block(trace.BlockAfter, 38, 31), block(trace.BlockReturn, c.markEnd, 0))
		function("mark.func1", 21, 30, block(trace.BlockClosure, 21, 0), block(trace.BlockThen, 25, 25), block(trace.BlockReturn, 26, 0))
		s.Create("shop/web")
		r := s.Widget.Start("shop/web")
		patch := trace.Event{Op: trace.WriteSend, Part: s.Widgets.Reflector - 1, Before: trace.VerbPatch}
		sent := r.Emit(patch, s.Rec.AddSite(frame("main.mark.func1", 25), frame("main.mark", 21), frame("main.Reconcile", 4)))
		s.Emit(trace.Event{Op: trace.WriteDone, Part: patch.Part, A: 500}, sent, 0)
		r.Path = s.Rec.AddSite()
		s.Rec.SetCode(r.Path, &trace.Code{Ran: ran})
		r.Succeed()
		s.Sleep(time.Second)
		got := 0
		for _, step := range findInPeers(s)[0][0].Occurrences[0].Steps {
			if step.Fault == "swallowed" {
				got = step.Remark.Line.Line
			}
		}
		if got != c.want {
			t.Errorf("%s: line %d, want %d", name, got, c.want)
		}
	}
}
