package router_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/figure/calls"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/scenarios"
)

var embedSize = router.Resized{W: 640, H: 360, BoxW: 632, BoxH: 252}

func pressLabel(t *testing.T, p *router.Router, label string) {
	t.Helper()
	offered := p.Lesson.Turns.CallRow().Calls
	i := slices.IndexFunc(offered, func(c calls.Call) bool { return c.Label == label })
	if i < 0 {
		t.Fatalf("no button %q among %v", label, offered)
	}
	p.Update(noon, offered[i])
}

// changesPicture reports whether tokens move in the shown step, or its end differs from its start.
func changesPicture(p *router.Router) bool {
	step := p.Canvas.ShownStep()
	step.Emphasised, step.View.Focus = false, ""
	after := step.Draw()
	step.Line, step.State = nil, step.View.Prev
	step.View.Now = step.View.Began
	if p.HasLoop() {
		return len(after.Acts()) > 0
	}
	return !reflect.DeepEqual(after.Shapes, step.Draw().Shapes) || len(after.Trips()) > 0
}

func TestEveryOfferedCallIsAcceptedAndVisible(t *testing.T) {
	var all []*scenarios.Lesson
	for _, f := range catalog.All {
		all = append(all, f.Scenario())
	}
	if !testing.Short() {
		all = append(all, scenarios.List()...)
	}
	for _, l := range all {
		p := opened("#embed&s="+l.ID, embedSize)
		for n := 1; n < len(l.Items) && p.Lesson.Turns.CallRow() != nil; n++ {
			p.Update(noon, stage.Seek{N: n})
			offered := p.Lesson.Turns.CallRow().Calls
			if len(offered) == 0 || len(offered) < 2 && p.Shown().Crash+p.Shown().Refl.State == "Watching" {
				t.Errorf("%s, step %d offers %v", l.ID, n, offered)
			}
			for _, c := range offered {
				if !p.Lesson.Turns.PressCall(c.Commands) || !changesPicture(p) || !strings.Contains(p.Lesson.Tale(), "**") {
					t.Errorf("%s, step %d: %v has no visible result: %s %s", l.ID, n, c, p.Lesson.Tale(), p.Notice())
				}
				p.LeaveCalls()
			}
		}
	}
}

func TestCallsCanBeUndoneLinkedAndLeft(t *testing.T) {
	p := opened("#embed&s=workqueue&step=3", embedSize)
	queue := func(p *router.Router) string { return p.Shown().View("q", 0, 0) }
	pressLabel(t, p, "Add web")
	pressLabel(t, p, "W1: Done")
	if linked := opened(p.CurrentLink()); queue(p) != "[db web]" || queue(linked) != queue(p) {
		t.Errorf("the queue is %s, and %s from the link", queue(p), queue(linked))
	}
	if p.Update(noon, stage.Back{}); p.Hash.Turn != "3:Add default/web" || queue(p) != "[db]" {
		t.Errorf("Back left %q and %s", p.Hash.Turn, queue(p))
	}
	pressed := p.CurrentLink()
	for m, step := range map[screen.Msg]int{stage.Proceed{}: 3, stage.Back{}: 3, calls.Leave{}: 3, stage.Seek{N: 5}: 5, stage.End{Last: true}: 5} {
		if p := opened(pressed, m); p.InTurn() || p.Head().Step != step {
			t.Errorf("%T leads to %s", m, p.CurrentLink())
		}
	}
	for _, turn := range []string{"99:Add a", "x:Add a", "3:Ad a", "3:", "3:" + strings.Repeat("Add a%0A", 101)} {
		if p := opened("#s=workqueue&turn=" + turn); p.Notice() == "" || p.Head() == nil {
			t.Errorf("turn=%.20s gives no notice", turn)
		}
	}
}

func TestCallsYieldToAuthorsAndQuestions(t *testing.T) {
	for _, off := range []string{"controls=steps", "controls=mini", "controls=none", "readonly=1"} {
		p := opened("#embed&s=by-index&"+off, calls.Lookup("image=redis:7.4"))
		if p.Lesson.Turns.CallRow() != nil || p.Mode().TakesLookups() || p.InTurn() {
			t.Errorf("%s takes calls", off)
		}
	}
	l := scenarios.Find("dirty-and-processing")
	if p := opened("#embed&predict=1&s="+l.ID, stage.Seek{N: course.Asking(l) - 1}); p.Lesson.Turns.CallRow().Calls != nil {
		t.Errorf("before a question, the figure offers %v", p.Lesson.Turns.CallRow().Calls)
	}
}

func TestUpdateMovesAKeyAndValuesCanBeLookedUp(t *testing.T) {
	for _, view := range []string{"index", "store"} {
		p := opened("#embed&s=by-index&view="+view, embedSize)
		pressLabel(t, p, "Update pod-1")
		pic, _ := p.Canvas.Picture()
		const id = calls.LookupPrefix + "image=redis:7.4"
		if !slices.ContainsFunc(calls.Values(pic.Shapes), func(v calls.Value) bool { return v.ID == id }) {
			t.Errorf("view %s has the values %v", view, calls.Values(pic.Shapes))
		}
		p.Update(noon, calls.Lookup(id))
		if found := p.Shown().View("found", 0, 0); found != "{pod-1 pod-2}" {
			t.Errorf("view %s: found %s", view, found)
		}
	}
}

func TestAPressKeepsTheColoursOfItsLesson(t *testing.T) {
	p := opened("#")
	read(t, p, "mine.iq", "id: mine\n\nAdd a\nAdd b\n")
	inks := func() [2]draw.Ink {
		legend := p.Canvas.Legend()
		return [2]draw.Ink{legend.Ink("a"), legend.Ink("b")}
	}
	want := inks()
	if pressLabel(t, p, "Add b"); inks() != want {
		t.Errorf("the colours are %v, want %v", inks(), want)
	}
}
