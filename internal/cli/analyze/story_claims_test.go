package analyze

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestStoryOfSeveralQueues(t *testing.T) {
	s := synthetic.NewShop()
	guard, unread := s.Controller("guard"), s.Controller("unread")
	guard.Watch("For", s.Widgets)
	s.Create("shop/web")
	r := guard.Start("shop/web")
	r.Update(s.Widgets, "shop/web")
	call := r.Emit(trace.Event{Op: trace.Enqueue, Part: unread.Queue, Before: trace.CallAdd}, 0)
	s.Emit(trace.Event{Op: trace.QueueAdd, Part: unread.Queue, Key: s.Rec.Intern("shop/web"), After: trace.Dirty | trace.Queued}, call, 0)
	r.Succeed()
	s.ReturnEarly("shop/web", 0)
	record(t, s.Rec)
	expect(t, map[string]string{
		"why rec web":                    "0 \nguard · shop/web · 1 reconcile\n",
		"why rec shop/web":               "0 Next: unread · No recorded worker has read this queue · Controller guard (shop/web #1) called Add(",
		"why rec web --controller guard": "0 Widget shop/web: guard · Its last reconcile sent a write that changed nothing.",
	})
	refute(t, map[string]string{"why rec web --controller guard": "\nwidget · "})
}

func TestStoryOfAStaleRead(t *testing.T) {
	s := synthetic.NewShop()
	s.Create("shop/web")
	s.SetStatus("shop/web", "1,Ready")
	s.Widget.Add("shop/web")
	r := s.Widget.Start("shop/web")
	v := r.Update(s.Widgets, "shop/web", synthetic.Field("status.phase"))
	r.Succeed()
	s.Widget.Add("shop/web")
	s.ReturnEarly("shop/web", 0)
	v.Status, s.Handler.Filter = "1,Pending", "Or"
	s.Widgets.Deliver(v)
	s.Sleep(time.Second)
	record(t, s.Rec)
	_, out, _ := run(t, "", "why", "rec")
	for _, want := range []string{"#3: Update Widget web status (phase=Ready → Pending)", "#4 wrote nothing · read a stale Widget",
		"Missed: It read a stale Widget shop/web.", "The predicate Or filtered the event",
		"shop/web --reconcile 4 --all\nFor #3, which made or handled the last change: informerscope why rec widget/shop/web --reconcile 3 --all\n"} {
		if !strings.Contains(out, want) {
			t.Errorf("want %q in\n%s", want, out)
		}
	}
}

func TestAllLinesAndEveryFork(t *testing.T) {
	const source = "package main\nfunc Reconcile() {\n\tif a {\n\t\tfirst()\n\t}\n\tdo(func() {\n\t\tif b {\n\t\t\tif c {\n\t\t\t\tsecond()\n\t\t\t}\n\t\t}\n\t})\n}\nfunc (T) DeepCopy() {\n\tcopied()\n}\n"
	s := synthetic.NewShop()
	function := func(name string, first, end int, blocks ...trace.Block) int32 {
		site := s.Rec.AddSite(trace.Frame{Func: name, File: "/src/widget_controller.go", Line: first})
		s.Rec.SetCode(site, &trace.Code{Hash: code.Hash([]byte(source)), End: end, Blocks: blocks})
		return -int32(site)
	}
	then := func(line int) trace.Block {
		return trace.Block{Kind: trace.BlockThen, First: line, Last: line + 1, Branch: line}
	}
	outer := function("Reconcile", 2, 13, trace.Block{Kind: trace.BlockReconcile, First: 2, Last: 3}, then(3), trace.Block{Kind: trace.BlockAfter, First: 6, Last: 6, Branch: 3})
	closure := function("Reconcile.func1", 6, 12, trace.Block{Kind: trace.BlockClosure, First: 6, Last: 7}, then(7), then(8))
	copier := function("T.DeepCopy", 14, 16, trace.Block{First: 14, Last: 15})
	s.Writes, s.Early = s.Rec.AddSite(), s.Rec.AddSite()
	s.Rec.SetCode(s.Writes, &trace.Code{Ran: []int32{outer, 0, 1, 2, closure, 0, 1, 2}})
	s.Rec.SetCode(s.Early, &trace.Code{Ran: []int32{outer, 0, 2, closure, 0, copier, 0}})
	s.Create("shop/web")
	s.SetStatus("shop/web", "1,Ready")
	record(t, s.Rec)
	writeSource(t, source)
	_, out, _ := run(t, "", "why", "rec", "web", "--source", ".", "--reconcile", "2", "--all")
	// The last reconcile never reached line 8, so that is not a fork.
	if strings.Count(out, "the other way") != 2 || strings.Count(out, "if b {  ← #1 went") != 1 || strings.Count(out, "if b {") != 1 || !strings.Contains(out, "first()  (did not run)") || strings.Contains(out, "DeepCopy") {
		t.Errorf("got\n%s", out)
	}
}

func TestOwnObjectsComeBeforeTheParents(t *testing.T) {
	s := synthetic.NewShop()
	s.Test(1, "TestSuite", "shop/setup", 0, func() {
		s.Create("shop/setup")
		s.Emit(trace.Event{Op: trace.TestBegin, A: 2, B: 1, Val: s.Rec.Intern("spec")}, 0, 0)
		s.Emit(trace.Event{Op: trace.WriteSend, Part: s.Widgets.Reflector - 1, Key: s.Rec.Intern("shop/web"), Before: trace.VerbCreate, B: 2}, 0, 0)
		s.Create("shop/web")
		s.Emit(trace.Event{Op: trace.TestEnd, A: 2, After: trace.TestFailed}, 0, 0)
	})
	record(t, s.Rec)
	expect(t, map[string]string{"why rec --test spec": "0 Test failed: spec\n  Its last step: Create Widget shop/web · no response yet\n  Last write: The code under test sent no recorded write to it.\n\nWidget shop/web"})
}

func TestFailureInATestHelper(t *testing.T) {
	s := synthetic.NewShop()
	s.Rec.Process.Program = "widget.test"
	s.Test(1, "TestCart", "shop/cart", 0, func() { s.Create("shop/cart") })
	site := s.Rec.AddSite(trace.Frame{File: "a_test.go", Line: 24}, trace.Frame{File: "a_test.go", Line: 47})
	s.Emit(trace.Event{Op: trace.TestEnd, A: 2, Val: s.Rec.Intern("TestWeb"), After: trace.TestFailed}, 0, site)
	record(t, s.Rec)
	expect(t, map[string]string{"why rec --test web": "0 Test failed: TestWeb · a_test.go:47 → a_test.go:24", "analyze rec --anonymise": "0 .test (pid"})
}

func TestStoryOfAKeyInAPausedQueue(t *testing.T) {
	s := synthetic.NewShop()
	s.Widget.Pause()
	s.Create("shop/web")
	s.Sleep(time.Minute)
	record(t, s.Rec)
	expect(t, map[string]string{"why rec shop/web": "0 It is in the queue, which is paused."})
	refute(t, map[string]string{"why rec shop/web": "worker"})
}
