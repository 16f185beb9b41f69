package router_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/scenarios"
)

var laptop = router.Resized{W: 1366, H: 768, BoxW: 814, BoxH: 470}

func TestCodePaneShowsTheBugAndTheFix(t *testing.T) {
	for link, want := range map[string][2]string{
		"status-loop&step=6":        {"r.Status().Update(ctx, w)", "w.Status.LastSync = metav1.NowMicro()"},
		"get-hangs&step=3":          {"w.Spec.Secret", "w.Spec.Secret"},
		"get-hangs&step=4":          {"w.Spec.Secret", "w.Spec.Secret"},
		"duplicate-children&step=5": {"r.List(", "r.List("},
	} {
		c := opened("#s="+link, laptop).Loop.Panel().Code
		if c.Line < 0 || c.Bug < 0 || !strings.Contains(c.Lines[c.Line].Text, want[0]) || !strings.Contains(c.Lines[c.Bug].Text, want[1]) || c.BugText == "" {
			t.Errorf("%s: the current line is %d and the faulty line %d, want %q in %+v", link, c.Line, c.Bug, want, c.Lines)
		}
	}
	changes := func(p *router.Router) (all []string) {
		for _, line := range p.Loop.Panel().Code.Lines {
			if line.Number == 0 {
				all = append(all, "-"+strings.TrimSpace(line.Text))
			} else if line.OldNumber == 0 {
				all = append(all, "+"+strings.TrimSpace(line.Text))
			}
		}
		return all
	}
	toggle, want := stage.LoopAction{Action: loopplay.ToggleDiff}, []string{"-if err := r.Update(ctx, w); err != nil {", "+if err := r.Status().Update(ctx, w); err != nil {"}
	for name, p := range map[string]*router.Router{"the fix": opened("#s=control-loop&step=8"), "a comparison": opened("#s=control-loop&step=6", toggle)} {
		if got := changes(p); !slices.Equal(got, want) {
			t.Errorf("%s shows %q, want %q", name, got, want)
		}
		if follow(p, toggle); changes(p) != nil {
			t.Errorf("%s cannot be hidden", name)
		}
	}
}

func TestTheChainIsDrawnOnlyWhenTheUserAsksWhy(t *testing.T) {
	p := opened("#s=status-loop&step=4")
	for _, c := range []struct {
		do    screen.Msg
		chain bool
	}{{router.Started{}, false}, {stage.LoopAction{Action: loopplay.ShowTab, Value: loopplay.SourceTab}, false}, {screen.Key{Name: "ArrowRight", On: keyboard.Target{Tag: "button", Role: "tab"}}, true}, {stage.LoopAction{Action: loopplay.ShowTab, Value: loopplay.StateTab}, false},
		{stage.LoopAction{Action: loopplay.Explain, Value: "web"}, true}, {stage.LoopAction{Action: loopplay.ShowTab, Value: loopplay.CodeTab}, false}} {
		follow(p, c.do)
		if l := p.Loop.Panel(); strings.Contains(stageText(p), "#badge:1") != c.chain || (l.Tab == loopplay.WhyTab) != c.chain || (l.Diagram.Subject == nil) != c.chain {
			t.Errorf("after %#v the tab is %s and the subject %v, want chain = %v", c.do, l.Tab, l.Diagram.Subject, c.chain)
		}
	}
}

func TestALessonNamesTheKeyToEmphasise(t *testing.T) {
	if p := opened("#s=worker-panics&step=6"); !strings.HasSuffix(p.Canvas.Focus(), "p1") {
		t.Errorf("the focus is on %q, want the stuck key", p.Canvas.Focus())
	}
}

func TestPlaygroundTakesKubectlSpellingsAndHelp(t *testing.T) {
	for _, command := range []string{"kubectl delete pod web-1", "kubectl delete pods web-1", "kubectl delete pod/web-1"} {
		p := opened("#program=sample", loopCommand("run until idle"), loopCommand(command))
		if p.Notice() != "" || p.Head().Step != 2 {
			t.Errorf("%s: %s", command, p.Notice())
		}
		checkLink(t, p)
	}
	if p := opened("#program=sample", loopCommand("help")); p.Bad || !strings.Contains(p.Notice(), "kubectl") || strings.Contains(p.Notice(), "AddAfter") {
		t.Errorf("help says %q", p.Notice())
	}
}

func TestExerciseFailuresAreSentences(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		if x.Program() == nil {
			continue
		}
		for _, f := range opened("#ex=" + x.ID).Head().BaseRun.Failures {
			for _, lang := range []string{"en", "zh"} {
				if s := loopplay.Sentence(x.Lesson, f, lang); strings.ContainsAny(s, "{}[]=") || strings.Contains(s, "loop.failure") {
					t.Errorf("%s: %s", x.ID, s)
				}
			}
		}
	}
}

func TestExerciseEditorCompletesKinds(t *testing.T) {
	_, options := opened("#ex=stop-the-loop").Complete(2, "  For ")
	if !slices.ContainsFunc(options, func(o scenarios.Option) bool { return o.Text == "Widget" }) {
		t.Errorf("the options are %v", options)
	}
}
