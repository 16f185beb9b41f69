package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func TestAnActionBranchesFromItsLessonAndReturnsToIt(t *testing.T) {
	for _, l := range corepath.Lessons() {
		for _, a := range corepath.Actions(l) {
			p := opened("#s="+l.ID, stage.Seek{N: a.Step()})
			before, head := p.CurrentLink(), p.Head()
			follow(p, lesson.TakeTurn{ID: a.ID})
			link := p.CurrentLink()
			for _, q := range []*router.Router{p, opened(link)} {
				if _, _, line := q.Mode().Headline(); line != a.Caption() || q.Head().Step != a.Step()+1 || q.Notice() != "" || q.Lesson.Ended() {
					t.Errorf("%s shows %q at step %d; notice %q", link, line, q.Head().Step, q.Notice())
				}
			}
			if follow(p, stage.Proceed{}); p.CurrentLink() != before || p.Head() != head || p.Course.Progress().Any() {
				t.Errorf("%s continues at %s with progress %q, want %s and none", link, p.CurrentLink(), p.Course.Progress(), before)
			}
			follow(p, lesson.TakeTurn{ID: a.ID}, stage.WhatIf{})
			if p.Hash.Page != "play" || p.Notice() != "" || p.Head().Told() != a.Step() {
				t.Errorf("%s does not open as a what-if branch: %s %s", link, p.CurrentLink(), p.Notice())
			}
		}
	}
}

func TestEveryWayOutOfAnActionLeadsToTheLesson(t *testing.T) {
	for _, m := range []screen.Msg{stage.Back{}, stage.Toggle{}, stage.End{Last: true}, stage.End{}, stage.Marker{Dir: 1}, stage.Engine{Name: "classic"}, stage.Engine{Name: "compare"}, interleavings.Open{}, screen.Opened{Hash: "#s=first-light&step=2"}} {
		p := opened("#s=first-light&turn=create", m)
		if p.InTurn() || p.Head().Line.Last() != 8 || strings.Contains(p.CurrentLink(), "turn") {
			t.Errorf("after %#v, the link is %s and there are %d steps", m, p.CurrentLink(), p.Head().Line.Last())
		}
	}
	if p := opened("#s=first-light&turn=dance"); p.InTurn() || !strings.Contains(p.Notice(), "create, delete") {
		t.Errorf("an unknown action gives the notice %q", p.Notice())
	}
}

func TestContinueUsesProgressFromEarlierReleases(t *testing.T) {
	for stored, want := range map[string]string{
		"":                                "#p=start",
		"bookmark:0/0":                    "#p=start",
		"s.start":                         "#p=tour",
		"control-loop:3/3":                "#p=lesson&s=three-adds-one-job",
		"s.start s.tour":                  "#p=lesson&s=control-loop",
		"three-adds-one-job:1/1":          "#p=lesson&s=dirty-and-processing",
		"pipeline-under-load:0/0 s.start": "#p=tour",
	} {
		p := playerIn(func(name string) string { return map[string]string{progressKey: stored}[name] })
		if link, _ := p.Course.Continue(); link != want || p.Course.Progress().String() != stored {
			t.Errorf("%q is read as %q and continues with %s, want %s", stored, p.Course.Progress(), link, want)
		}
	}
}

func TestARemoteLeadsFromStartHereIntoTheClassPlan(t *testing.T) {
	for _, plan := range scenarios.Paths() {
		p := opened("#p=start&step=11&present=1&of=" + plan.ID)
		follow(p, screen.Key{Name: "PageDown"}, screen.Key{Name: "PageDown"})
		if h := p.Hash; h.Lesson != plan.Stops[0].Lesson.ID || h.Of != plan.ID || !h.Present || p.Notice() != "" || p.Course.Progress().Any() {
			t.Errorf("plan %s goes on at %s; notice %q", plan.ID, p.CurrentLink(), p.Notice())
		}
	}
}

func TestTheCodeCanBeReachedFromEveryTab(t *testing.T) {
	wide := router.Resized{W: 1366, H: 768, BoxW: 830, BoxH: 476}
	if p := opened("#s=first-light&code=1", wide, stage.ShowSide{Tab: loopplay.StateTab}, stage.ShowSide{Tab: loopplay.CodeTab}); p.Hash.Code != "1" {
		t.Errorf("State and back leads to %s, want the simulator's source again", p.CurrentLink())
	}
	if p := opened("#s=first-light&code=0", wide, stage.ShowSide{Tab: loopplay.AboutTab}, screen.Fold{What: "code"}); p.Code.SideTab() != loopplay.CodeTab {
		t.Errorf("opening the code from About shows %s", p.Code.SideTab())
	}
	if p := opened("#s=owns&code=0", wide); p.Loop.Panel().Tab != loopplay.StateTab || p.Loop.Panel().Tabs[0] != loopplay.CodeTab {
		t.Errorf("with code=0, a control loop shows %s of %v", p.Loop.Panel().Tab, p.Loop.Panel().Tabs)
	}
}

func TestAQuestionDoesNotOpenTheStateTab(t *testing.T) {
	p := opened("#s=backoff-ladder&step=19", router.Resized{W: 1366, H: 768}, stage.Proceed{})
	if !p.QuestionOpen() || p.Code.SideTab() != loopplay.CodeTab {
		t.Errorf("the question is open: %v, beside the tab %q", p.QuestionOpen(), p.Code.SideTab())
	}
	if p.Update(start, stage.ShowSide{Tab: loopplay.StateTab}); p.Code.SideTab() != loopplay.StateTab {
		t.Errorf("State shows %q", p.Code.SideTab())
	}
}

func TestOnlyBranchesOfferToOpenTheLoopsBoxes(t *testing.T) {
	for lesson, want := range map[string]bool{"control-loop": false, "status-loop": false, "fan-out": true} {
		got := false
		for _, s := range opened("#step=2&s="+lesson, router.Resized{W: 1366, H: 768}).Loop.Panel().Diagram.Shapes {
			got = got || strings.HasPrefix(s.ID, "open:")
		}
		if got != want {
			t.Errorf("%s offers it: %v", lesson, got)
		}
	}
}

func TestABugsNoteMarksTheCallThatItNames(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		if c := opened("#s=owns&step=3&lang="+lang, router.Resized{W: 1366, H: 768}).Loop.Panel().Code; !strings.Contains(c.Lines[c.Bug].Text, "SetOwnerReference") {
			t.Errorf("%s: the note marks %q", lang, c.Lines[c.Bug].Text)
		}
	}
}
