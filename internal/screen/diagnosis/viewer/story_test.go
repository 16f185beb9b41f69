package viewer

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// reopens checks that the link shows the same story.
func (u *user) reopens(data []byte) {
	u.Helper()
	other := visit(u.T, u.m.Link().String()).stream(data, "loaded")
	if got, want := words(other.nodes(".v-main")[0]), words(u.nodes(".v-main")[0]); got != want {
		u.Errorf("%v opens as\n%s\nwant\n%s", u.m.Link(), got, want)
	}
}

func TestAnUnfinishedObjectLeadsToTheLineThatReturned(t *testing.T) {
	s := synthetic.NewShop()
	s.ReuseName()
	data := encode(t, s.Rec)
	u := visit(t, "rec=server").stream(data, "loaded")
	u.click("Story")
	u.sees("Not finished", "Widget shop/web: No phase", "It has a new UID", "The lines that reconcile #4 ran", "widget_controller.go:5 · returned here")

	frame := trace.Frame{Func: "(*Reconciler).Reconcile", File: "/src/widget_controller.go", Line: 3}
	answer, _ := json.Marshal(trace.Excerpt{Frame: frame, First: 3, Lines: strings.Split(synthetic.WidgetSource, "\n")[2:12]})
	u.send("source", string(answer))
	u.click("3 more lines")
	u.sees("4 if r.registered[name] { #1 went the other way", "5 return nil returned here", "10 r.registered[name] = true did not run")

	u.click("Reconcile #1")
	u.sees("The lines that reconcile #1 ran", "5 return nil did not run", "11 return nil returned here")
	u.send("press", "ArrowRight")
	u.sees("The lines that reconcile #2 ran")
	u.click("Timeline")
	if got := u.m.a.Reconciles[u.m.reconcile].Number; got != 2 {
		t.Errorf("the timeline shows reconcile #%d, want #2", got)
	}
	u.send("press", "ArrowRight")
	u.click("Story")
	u.sees("The lines that reconcile #3 ran")

	u = open(t, data)
	u.click("Story")
	u.click("Reconcile #2")
	u.reopens(data)
}

func TestTheViewerStartsFromTheFailedTest(t *testing.T) {
	s := synthetic.NewShop()
	s.Rec.Process.Program = "widget.test"
	s.Test(1, "TestCart", "shop/cart", 0, func() {
		s.Create("shop/cart")
		s.SetStatus("shop/cart", "1,Pending")
	})
	s.Test(2, "TestWeb/reuses_a_name", "shop/web", trace.TestFailed, s.ReuseName)
	data := encode(t, s.Rec)
	u := open(t, data)
	// The test's cleanup deleted the object. The story stops before that.
	u.sees("TestWeb/reuses_a_name Failed · widget_test.go:75", "Objects of the test", "Widget shop/web: No phase")
	u.send("test", "TestCart")
	u.sees("Widget shop/cart: Phase Pending")
	u.reopens(data)
	visit(t, "rec=sample&test=cart").stream(data, "loaded").sees("Widget shop/cart: Phase Pending")
	for _, query := range []string{"test=shelf", "object=shelf"} {
		if !visit(t, "rec=sample&"+query).stream(data, "loaded").m.missing {
			t.Errorf("%s gets no notice", query)
		}
	}
}

func TestAStoryJoinsProcessesOnRequest(t *testing.T) {
	before := synthetic.NewShop()
	before.Create("shop/web")
	before.SetStatus("shop/web", "1,Ready")
	after := synthetic.PeerOf(before)
	before.Rec.Process.PID, after.Rec.Process.PID, after.Rec.Process.Start = 1, 2, "2026-01-02T03:04:06Z"
	after.Edit("shop/web", func(v *synthetic.Version) { v.Deleting = true })
	after.ReturnEarly("shop/web", 0)
	after.Sleep(20 * time.Second)

	u := visit(t, "rec=server&object=web")
	u.send("processes", "manager-2/manager-2/manager-1")
	u.stream(encode(t, after.Rec), "loaded").sees("one of 2 processes")
	if effect := u.click("Join all processes"); effect&Load == 0 || u.m.Link().Process != link.AllProcesses {
		t.Fatalf("effect %b, link %v; want all processes to load", effect, u.m.Link())
	}
	u.stream(bytes.Join([][]byte{encode(t, before.Rec), encode(t, after.Rec)}, nil), "loaded").sees("Being deleted", "(pid 2) started")
	u.click("Reconcile #1 (pid 1)")
	u.sees("widget_controller.go:11 · returned here")
	if u.m.a.Rec.Process.PID != 1 || strings.Contains(words(u.view()), "one of 2 processes") {
		t.Errorf("the viewer shows pid %d, want the joined story in pid 1", u.m.a.Rec.Process.PID)
	}
}

func TestACaseDoesNotTellTheStoryBeforeItsAnswer(t *testing.T) {
	s := synthetic.NewShop()
	s.ReuseName()
	u := visit(t, "rec=case-1&tab=story&object=web").stream(encode(t, s.Rec), "loaded")
	if page := words(u.view()); strings.Contains(page, "No phase") || strings.Contains(page, "Story") {
		t.Errorf("the question shows the story: %s", page)
	}
}

func TestTheViewerShowsAFailureWithoutAManager(t *testing.T) {
	s := synthetic.NewShop()
	helper, direct := s.BeginFakeTest(1, "TestHelper"), s.BeginFakeTest(2, "TestDirect")
	helper.Write(trace.VerbUpdate, "shop/web", "spec.other")
	helper.End("", s.Writes)
	direct.Call(0, s.Writes, "", func() { direct.Write(trace.VerbUpdate, "shop/web", "spec.size") })
	direct.Call(0, s.Early, "", func() {})
	direct.Get("shop/web")
	direct.End("size 1, want 2", 0)
	data := encode(t, s.Rec)
	u := open(t, data)
	u.sees("Test failed: TestDirect", "size 1, want 2", "spec.size changed", "widget_controller.go:7 · sent the write")
	u.reopens(data)
	u.click("Reconcile #2")
	u.sees("widget_controller.go:5 · returned here")
	u.click("Timeline")
	u.sees("The test called Reconcile for shop/web")
	u.send("tab", loopTab)
	u.sees("no informer or queue to draw")
	u.send("test", "TestHelper")
	u.sees("spec.other changed", "widget_controller.go:7 · sent the write")
	u.reopens(data)
}

func TestAChangedFieldLeadsToItsStatements(t *testing.T) {
	s := synthetic.NewShop()
	test := s.BeginFakeTest(1, "TestWeb")
	test.Call(0, s.Writes, "", func() { test.Write(trace.VerbUpdate, "shop/web", "status.registered") })
	test.End("wrong", 0)
	u := visit(t, "rec=server").stream(encode(t, s.Rec), "loaded")
	u.sees("Trace a changed field status.registered")
	frame := trace.Frame{Func: "(*Reconciler).Reconcile", File: "/src/widget_controller.go", Line: 3}
	answer, _ := json.Marshal(trace.Excerpt{Frame: frame, First: 3, Lines: strings.Split(synthetic.WidgetSource, "\n")[2:12]})
	u.send("source", string(answer))
	u.send("field", "status.registered")
	u.sees("10 r.registered[name] = true sets this name")
}

func TestAFailureShowsWhatTheTerminalPrints(t *testing.T) {
	s := synthetic.NewShop()
	test := s.BeginFakeTest(1, "TestWeb")
	test.Call(0, s.Writes, "", func() { test.Write(trace.VerbUpdate, "shop/web", "spec.size") })
	test.Get("shop/web")
	test.End("differs:\n"+strings.Repeat("Same: 1\n", 9)+"Last: 1\n- Size: 3\n+ Size: 1", 0)
	u := visit(t, "rec=server").stream(encode(t, s.Rec), "loaded")
	frame := trace.Frame{Func: "(*Reconciler).Reconcile", File: "/src/widget_controller.go", Line: 3}
	answer, _ := json.Marshal(trace.Excerpt{Frame: frame, First: 3, Lines: strings.Split(synthetic.WidgetSource, "\n")[2:12]})
	u.send("source", string(answer))
	u.sees("- Size: 3", "4 if r.registered[name] { decided here 7 if err := r.Update(name); err != nil { sent the write 8 more lines")
	if page := words(u.view()); strings.Contains(page, "Last: 1") {
		t.Errorf("the message is not shortened: %s", page)
	}
	u.send("all-message", "")
	u.send("all-lines", "")
	u.sees("Last: 1", "5 return nil")
}
