package viewer

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// trial is a recording of a test with a manager, like those of the lab.
type trial struct {
	*synthetic.Shop
	pods *synthetic.Informer
	line trace.ID
}

// newTrial has reconciled shop/web once, and returns the Pod that this created.
func newTrial() (trial, synthetic.Version) {
	s := trial{Shop: synthetic.NewShop()}
	s.Rec.Process.Program = "lab.test"
	s.pods = s.Informer("Pod", "")
	s.line = s.Rec.AddSite(trace.Frame{Func: "example.com/operator.Test", File: "/src/widget_test.go", Line: 75})
	s.Emit(trace.Event{Op: trace.TestBegin, A: 1, Val: s.Rec.Intern("TestLab")}, 0, 0)
	s.Create("shop/web")
	return s, s.createPod()
}

func (s trial) createPod() synthetic.Version {
	r := s.Widget.Start("shop/web")
	defer r.Succeed()
	r.List(s.pods)
	return r.Create(s.pods, "shop/web-")
}

// write records a write by the test.
func (s trial) write(inf *synthetic.Informer, verb uint8, v synthetic.Version) {
	sent := s.Emit(trace.Event{Op: trace.WriteSend, Part: inf.Reflector - 1, Key: s.Rec.Intern(v.Key), Before: verb, B: 1}, 0, s.line)
	s.Emit(trace.Event{Op: trace.WriteDone, Part: inf.Reflector - 1, A: 200, Val: s.Object(v)}, sent, 0)
}

// fail ends the test after a List of the Pods, and opens the recording.
func (s trial) fail(t *testing.T) *user {
	s.Emit(trace.Event{Op: trace.ReadSend, Part: s.pods.Reflector - 1, After: trace.ReadList, B: 1}, 0, s.line)
	s.Emit(trace.Event{Op: trace.TestEnd, A: 1, Val: s.Rec.Intern("TestLab"), After: trace.TestFailed}, 0, s.line)
	return visit(t, "rec=server").stream(encode(t, s.Rec), "loaded")
}

func TestAFailureOpensTheDiagramAtTheFirstStaleRead(t *testing.T) {
	s, _ := newTrial()
	for range 2 {
		s.Widget.Add("shop/web")
		s.createPod()
	}
	u := s.fail(t)
	u.click("Show it in the diagram")
	u.sees("Why did reconcile #2 run?", "lists 0 objects from the Pod cache", "only what watches and responses had revealed")
	if got := u.m.picture.summary; strings.Count(got, "none · last seen on the API server: @") != 1 {
		t.Errorf("want one Pod that only the server has, got %s", got)
	}

	u.click("Create Pod")
	answer, _ := json.Marshal(trace.Excerpt{Frame: u.m.a.Frame(u.m.a.Writes[1].Site), First: 1, Lines: strings.Split(synthetic.WidgetSource, "\n")})
	u.send("source", string(answer))
	u.sees("err != nil { sent the write")
	u.click("Story")
	u.sees("Test failed: TestLab")
}

func TestAFailureWithoutAReconcileOpensAtTheUnwatchedChange(t *testing.T) {
	s, pod := newTrial()
	s.pods.Deliver(pod)
	s.write(s.pods, trace.VerbDelete, pod)
	s.pods.Deliver(s.pods.Remove(pod.Key))
	u := s.fail(t)
	u.sees("No reconcile followed")
	u.click("Show it in the diagram")
	u.sees("The Pod cache removes")
	if got := explain.New(u.m.a, "en").Verdict(u.m.a.Overview()); strings.Contains(got, "No findings") {
		t.Errorf("a failed test gets the all-clear %q", got)
	}
}

func TestAFailureOpensAtTheWriteThatGotAServerError(t *testing.T) {
	s, pod := newTrial()
	s.pods.Deliver(pod)
	s.Widget.Add("shop/web")
	r := s.Widget.Start("shop/web")
	r.Reject(s.pods, synthetic.Request{Verb: trace.VerbCreate, Key: "shop/web-1"}, 503, "unavailable")
	r.Succeed()
	u := s.fail(t)
	u.click("Show it in the diagram")
	u.sees("fails: 503")
}

func TestAFailureFindsTheReconcileAfterTheTestsLastWrite(t *testing.T) {
	for name, key := range map[string]string{"another object": "shop/db", "a restart": "shop/web"} {
		t.Run(name, func(t *testing.T) {
			s, _ := newTrial()
			if key == "shop/web" {
				s.Emit(trace.Event{Op: trace.QueueShut, Part: s.Widget.Queue}, 0, 0)
				s.Widget = s.Controller("widget")
				s.Widget.Watch("For", s.Widgets)
			}
			v := s.Widgets.Put(key)
			s.write(s.Widgets, trace.VerbPatch, v)
			s.Widgets.Deliver(v)
			s.ReturnEarly(key, 0)
			s.fail(t).sees("no error, no requeue · returned at widget_controller.go:5")
		})
	}
}

func TestAStoryGoesOnAfterTheControllerStopped(t *testing.T) {
	for want, during := range map[string]bool{"stopped during a reconcile": true, "stopped before the next reconcile": false} {
		s, _ := newTrial()
		s.Create("shop/db")
		end := func() {}
		if during {
			end = s.Widget.Start("shop/db").Succeed
		}
		s.Emit(trace.Event{Op: trace.QueueShut, Part: s.Widget.Queue}, 0, 0)
		end()
		s.write(s.Widgets, trace.VerbDelete, s.Widgets.Server["shop/db"])
		u := s.fail(t)
		u.click("Widget shop/db")
		u.sees(want, "Deleted at", "No cache saw this deletion")
		if strings.Contains(words(u.view()), "no change") {
			t.Error("the deletion is said to have changed nothing")
		}
	}
}

func TestAFailureOpensAtTheStaleReadAlsoAfterTheCacheCaughtUp(t *testing.T) {
	s, first := newTrial()
	s.Widget.Add("shop/web")
	second := s.createPod()
	s.pods.Deliver(first)
	s.pods.Deliver(second)
	s.Widget.Add("shop/web")
	s.createPod()
	u := s.fail(t)
	u.click("Show it in the diagram")
	u.sees("Why did reconcile #2 run?", "lists 0 objects from the Pod cache")
}

// captions steps through the diagram in a direction, and returns its captions.
func (u *user) captions(direction string) (all []string) {
	for last := u.m.playhead; ; last = u.m.playhead {
		u.send("next-event", direction)
		if u.view(); u.m.playhead == last {
			return all
		}
		all = append(all, u.m.picture.caption)
	}
}

func TestTheDiagramFollowsARestartAndNamesTheTestsWrites(t *testing.T) {
	s, _ := newTrial()
	s.Emit(trace.Event{Op: trace.QueueShut, Part: s.Widget.Queue}, 0, 0)
	stopped := s.Rec.Len()
	v := s.Widgets.Put("shop/web")
	s.write(s.Widgets, trace.VerbPatch, v)
	s.Emit(trace.Event{Op: trace.WriteSend, Part: s.Widgets.Reflector - 1, Key: s.Rec.Intern("shop/db"), Before: trace.VerbUpdate}, 0, 0)
	s.Widget = s.Controller("widget")
	s.Widget.Watch("For", s.Widgets)
	s.Widgets.Deliver(v)
	s.ReturnEarly("shop/web", 0)
	u := s.fail(t)
	u.click("Show it in the diagram")

	u.captions("-1")
	first := u.m.controller
	story := strings.Join(u.captions("1"), "\n")
	for _, want := range []string{"controller stops", "The test sends `Patch(web)`", "The test’s `Patch(web)` succeeds", "Another goroutine sends `Update(db)`", "starts reconcile 1"} {
		_, rest, found := strings.Cut(story, want)
		if !found {
			t.Fatalf("want %q in:\n%s", want, story)
		}
		story = rest
	}
	if u.m.controller == first || strings.Contains(u.m.picture.summary, "has stopped") {
		t.Errorf("stepping ends at the stopped controller: %s", u.m.picture.summary)
	}
	for uint64(u.m.playhead) > stopped {
		u.send("next-event", "-1")
	}
	if u.view(); u.m.controller != first || !strings.Contains(u.m.picture.summary, "has stopped") {
		t.Errorf("stepping back does not reach the stopped controller: %s", u.m.picture.summary)
	}
}

func TestAChildIsNotBlamedForHavingNoKey(t *testing.T) {
	for kind, want := range map[string]string{"Widget": "No recorded controller reconciles this kind", "Pod": "never enqueued", "": "never enqueued"} {
		s, pod := newTrial()
		s.pods.Deliver(pod)
		for id, c := range s.Rec.Components() {
			if c.Kind == trace.ControllerComponent {
				s.Rec.Components()[id].ObjectKind = kind
			}
		}
		s.fail(t).sees(want)
	}
}
