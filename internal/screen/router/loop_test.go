package router_test

import (
	"math/rand"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/workqueue"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keymark"
	"github.com/informerscope/informerscope/scenarios"
)

func stageText(p *router.Router) string {
	pic, _ := p.Canvas.Picture()
	return draw.Lines(pic.Shapes)
}

func loopCommand(line string) screen.Msg {
	return stage.LoopAction{Action: loopplay.Command, Value: line}
}

// checkLink fails unless the player's link opens the same diagram.
func checkLink(t *testing.T, p *router.Router) {
	t.Helper()
	if again := opened(p.CurrentLink()); again.Notice() != "" || stageText(again) != stageText(p) {
		t.Errorf("%s opens another diagram (notice %q)", p.CurrentLink(), again.Notice())
	}
}

func TestLoopPlaygroundShowsDuplicatesUnderLag(t *testing.T) {
	p := opened("#program=sample", loopCommand("run until idle"))
	if !strings.Contains(stageText(p), "Pod × 2") {
		t.Fatalf("the sample does not create two Pods: %s\n%s", p.Notice(), stageText(p))
	}
	follow(p, loopCommand("lag Pod 2s; kubectl patch Widget web spec.replicas=3; run until idle; kubectl patch Widget web labels.a=b; run until idle"))
	if !strings.Contains(stageText(p), "Pod × 4") {
		t.Errorf("a lagging watch does not cause a duplicate:\n%s", stageText(p))
	}
	checkLink(t, p)

	fixed := strings.Replace(p.Loop.Panel().Editor.Text, "= List", "= APIReader.List", 1)
	follow(p, stage.LoopAction{Action: loopplay.Type, Value: fixed}, stage.LoopAction{Action: loopplay.Apply})
	if !strings.Contains(stageText(p), "Pod × 3") || p.Head().Step != 6 {
		t.Errorf("the edited controller does not replay to three Pods at step 6:\n%s", stageText(p))
	}
	checkLink(t, p)

	before, broken := stageText(p), strings.Replace(fixed, "Owns Pod", "Owns Pdo", 1)
	follow(p, stage.LoopAction{Action: loopplay.Type, Value: broken}, stage.LoopAction{Action: loopplay.Apply})
	for _, p := range []*router.Router{p, opened("#program=" + url.QueryEscape(broken))} {
		if e := p.Loop.Panel().Editor; e.Err == nil || e.Text != broken {
			t.Fatalf("the editor has error %v and text %q", e.Err, e.Text)
		} else if line, text := loopplay.Locate(e.Err, "en"); line != 6 || !strings.Contains(text, "Pdo") {
			t.Errorf("line %d: %s; want line 6", line, text)
		}
	}
	if stageText(p) != before {
		t.Error("an invalid controller replaced the session")
	}
	if follow(p, stage.LoopAction{Action: loopplay.Type, Value: ""}, stage.LoopAction{Action: loopplay.Apply}); p.Loop.Panel() == nil || p.Loop.Panel().Editor.Err == nil {
		t.Error("an empty text is accepted")
	}
}

func TestCodePaneFollowsTheReconciler(t *testing.T) {
	p := opened("#program=sample")
	for _, step := range [][2]string{{"read", "r.Get("}, {"read", "r.List("}, {"write", "r.Create("}, {"handled", "r.Create("}, {"write Widget", "r.Status().Update("}, {"return", "return"}} {
		follow(p, loopCommand("run until "+step[0]))
		code, line := p.Loop.Panel().Code, ""
		for _, row := range code.Rows {
			for _, span := range row.Spans {
				if row.Line == code.Line {
					line += strings.TrimSpace(span.Text)
				}
			}
		}
		if !strings.Contains(line, step[1]) {
			t.Errorf("after %s the current line is %q, want %s", step[0], line, step[1])
		}
	}
}

func TestInformerOpensAsAPipeline(t *testing.T) {
	p := opened("#program=sample", router.Started{}, loopCommand("run until idle"))
	follow(p, stage.Click{Hit: loop.Hit{Kind: "open", Component: p.Loop.Panel().Diagram.Roster.Informers[1]}.ID()})
	if p.Plan() != pipeline.All || p.Hash.Informer != "Pod" || len(p.Shown().Store.Items) != 2 {
		t.Fatalf("%s shows the store %s", p.CurrentLink(), p.Shown().View("S", 0, 0))
	}
	checkLink(t, p)
	for _, step := range []struct {
		do   screen.Msg
		pods int
	}{{loopCommand("restart"), 0}, {loopCommand("run until idle"), 2}, {stage.Back{}, 0}, {stage.Back{}, 2}} {
		if follow(p, step.do); len(p.Shown().Store.Items) != step.pods {
			t.Errorf("step %d: the store is %s, want %d Pods", p.Head().Step, p.Shown().View("S", 0, 0), step.pods)
		}
	}
	if follow(p, router.Escape{}); p.Plan() != loop.Plan || p.Head().Step != 1 {
		t.Errorf("Escape leads to %s", p.CurrentLink())
	}
	if p := opened("#program=sample&informer=Pdo"); !strings.Contains(p.Notice(), "Widget, Pod") {
		t.Errorf("an unknown informer gets the notice %q", p.Notice())
	}
}

func TestQueuesOfAVersion1TraceStayApart(t *testing.T) {
	rec := trace.New(0)
	for _, name := range []string{"a", "b", "c"} {
		queue := rec.AddPart(name, "queue")
		queue.Begin()
		queue.Bits(trace.QueueAdd, rec.Intern("x"), 0, trace.Queued|trace.Dirty)
		queue.Begin()
		queue.Bits(trace.QueueGet, rec.Intern("x"), trace.Queued|trace.Dirty, trace.Processing)
		if name != "a" {
			queue.Begin()
			queue.Bits(trace.QueueDone, rec.Intern("x"), trace.Processing, 0)
		}
	}
	var file strings.Builder
	if err := rec.WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	p := opened("#p=play")
	read(t, p, "queues.jsonl", file.String())
	if follow(p, stage.End{Last: true}); p.Loop.Panel() == nil || p.Head().Step != 8 {
		t.Fatalf("%s (%s) is not the control loop with a step per call", p.CurrentLink(), p.Notice())
	}
	if pic, _ := p.Canvas.Picture(); len(keymark.Spots(pic.Shapes)) != 1 {
		t.Errorf("want only a's key:\n%s", stageText(p))
	}
	for name, want := range map[string]uint8{"a": trace.Processing, "b": 0} {
		if follow(p, stage.LoopAction{Action: loopplay.Controller, Value: name}, stage.LoopAction{Action: loopplay.Plan, Value: pipeline.Workqueue}); p.Shown().Keys[0].Bits != want {
			t.Errorf("x has the bits %d in queue %s, want %d", p.Shown().Keys[0].Bits, name, want)
		}
	}
}

func TestInterleavingWithADuplicateCanBePlayed(t *testing.T) {
	p := opened("#s=duplicate-children&step=1", interleavings.Open{})
	for p.Explorer.Orders.Going {
		follow(p, effect.Rang{Name: "orders"})
	}
	if state := draw.Lines(p.Explorer.OrdersScreen().Diagram().Shapes); !strings.Contains(p.Explorer.OrdersScreen().DescribeWay(), "duplicate child") || !strings.Contains(state, "Pod × 2") {
		t.Fatalf("the dialog says %q beside\n%s", p.Explorer.OrdersScreen().DescribeWay(), state)
	}
	if follow(p, interleavings.Play{}, stage.End{Last: true}); p.Notice() != "" || !strings.Contains(stageText(p), "Pod × 2") {
		t.Errorf("%s does not end with two Pods: %s", p.CurrentLink(), p.Notice())
	}
}

func TestFixTheControllerExercises(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		if x.Program() == nil {
			continue
		}
		p := opened("#ex="+x.ID, stage.LoopAction{Action: loopplay.Apply})
		if p.Playground.Practice.Reached || p.Head().Step != p.Head().BaseRun.Failures[0].Step {
			t.Errorf("%s: the starter does not stop at its first failure", x.ID)
		}
		if follow(p, playground.Solve{}); !p.Playground.Practice.Reached || p.Course.Progress().Exercises[x.ID].Counts() {
			t.Errorf("%s: showing the solution must pass without counting as progress", x.ID)
		}
		if follow(p, playground.Anew{}); p.Playground.Practice.Reached || p.Loop.Panel().Editor.Text != x.Starter() {
			t.Errorf("%s: starting over keeps the solution", x.ID)
		}
		p = opened("#ex=" + x.ID) // another user, who has not seen the solution
		if follow(p, stage.LoopAction{Action: loopplay.Type, Value: x.Fixed()}, stage.LoopAction{Action: loopplay.Apply}); !p.Course.Progress().Exercises[x.ID].Counts() {
			t.Errorf("%s: the fix does not complete the exercise", x.ID)
		}
		if _, _, line := p.Mode().Headline(); strings.Count(line, "You have fixed the controller") != 1 {
			t.Errorf("%s: the headline after the fix is %q", x.ID, line)
		}
		checkLink(t, p)
	}
}

// Whatever a user presses, the stage shows a diagram and a caption, and every animation can be drawn.
func TestLoopSurvivesRandomInput(t *testing.T) {
	const miniScrubHeight = 44
	source, err := os.ReadFile("../../diagram/loop/testdata/trip.iq")
	if err != nil {
		t.Fatal(err)
	}
	messages := []screen.Msg{stage.Proceed{}, stage.Proceed{}, stage.Proceed{}, stage.Proceed{}, stage.Back{}, stage.OnPart{}, stage.BackPart{}, stage.Seek{N: 15}, stage.End{}, stage.Arrived{}, router.Escape{}, playground.Undo{}, playground.Redo{}, playground.Branch{I: 0}, stage.Tree{},
		stage.Explain{Zone: "fifo"}, stage.Pick{Name: "web"}, stage.Hover{ID: "key:1:web"}, stage.Click{Hit: "key:1:web"}, stage.Click{Hit: "open:1:"}, stage.Click{Hit: "open:3:"}, stage.Click{}, screen.Take{What: "svg"},
		stage.LoopAction{Action: loopplay.Cause, Value: "1"}, stage.LoopAction{Action: loopplay.Seek, Value: "90"}, stage.LoopAction{Action: loopplay.Plan, Value: pipeline.Store}, stage.LoopAction{Action: loopplay.Close},
		loopCommand("restart"), loopCommand("kubectl delete Widget web"), loopCommand("Add a"), loopCommand("?"), router.Language{To: "zh"},
		router.Resized{W: 390, H: 844, BoxW: 374, BoxH: 448}, router.Resized{W: 1280, H: 800, BoxW: 880, BoxH: 496}}
	for seed := range int64(8) {
		random := rand.New(rand.NewSource(seed))
		p := opened([]string{"#program=sample", "#p=edit", "#p=home", "#p=home"}[seed%4], router.Started{})
		if seed%4 > 0 {
			read(t, p, "trip.iq", string(source))
		}
		if seed%4 == 3 {
			follow(p, stage.WhatIf{})
		}
		for range 150 {
			m := messages[random.Intn(len(messages))]
			for _, e := range p.Update(noon, m) {
				if move, ok := e.(effect.Move); ok && len(move.Frame(move.Ms/2)) == 0 {
					t.Fatalf("seed %d: %#v animates nothing", seed, m)
				}
			}
			pic, _ := p.Canvas.Picture()
			timeline, _ := p.Scrubber.Draw(600)
			if _, _, caption := p.Mode().Headline(); len(pic.Shapes) == 0 || caption == "" || strings.Contains(caption, "{") || len(timeline) == 0 && p.Scrubber.ScrubHeight() != miniScrubHeight {
				t.Fatalf("seed %d: after %#v, %s has %d shapes and the caption %q", seed, m, p.CurrentLink(), len(pic.Shapes), caption)
			}
		}
	}
}

func TestLinkToALoadedFileNeedsNoLessonID(t *testing.T) {
	p := opened("#p=home")
	read(t, p, "mine.iq", "id: mine\n\nAdd a\nAdd b\n")
	if follow(p, screen.Opened{Hash: "#p=lesson&src=file&step=2"}); p.Notice() != "" || p.Head().Step != 2 {
		t.Errorf("the link opens %s with the notice %q", p.CurrentLink(), p.Notice())
	}
}

func TestQueueWithALockedKeyIsNotCalledEmpty(t *testing.T) {
	for step, isLocked := range map[string]bool{"3": true, "5": false} {
		p := opened("#s=status-loop&step=" + step)
		pic, _ := p.Canvas.Picture()
		inOverlap := motiontest.KeysIn(pic.Shapes, motiontest.Zone(pic.Shapes, workqueue.LegZone))
		if got := stageText(p); (inOverlap != nil) != isLocked || strings.Contains(got, " empty") == isLocked {
			t.Errorf("step %s: the overlap has %q in\n%s", step, inOverlap, got)
		}
	}
}

func TestQuestionHidesTheCauseBadges(t *testing.T) {
	p := opened("#s=status-loop&step=5", stage.LoopAction{Action: loopplay.ShowTab, Value: loopplay.WhyTab})
	check := func(want bool) {
		t.Helper()
		pic, _ := p.Canvas.Picture()
		if _, _, got := draw.Centre(pic.Shapes, "badge:1"); got != want {
			t.Errorf("step %d, question open %v: badges shown = %v", p.Head().Step, p.Ask.Open, got)
		}
	}
	check(true)
	follow(p, stage.Proceed{})
	check(false)
	follow(p, quiz.Answer{}, stage.Seek{N: 5})
	check(true)
}

func TestLoopPlaygroundTakesBackARunThatIsCutShort(t *testing.T) {
	const polling = "kind W\nobject W web\ncontroller w {\nFor W\nReconcile {\nreturn RequeueAfter 1s\n}\n}"
	p := opened("#program=sample", stage.LoopAction{Action: loopplay.Type, Value: polling}, stage.LoopAction{Action: loopplay.Apply})
	for _, command := range []string{"run for 100h", "+100h resync"} {
		follow(p, loopCommand(command))
		if !strings.Contains(p.Notice(), "cut short") || p.Head().Step != 0 {
			t.Errorf("%s: step %d says %q", command, p.Head().Step, p.Notice())
		}
	}
	follow(p, loopCommand("run for 10s"))
	if now := time.Duration(p.Head().World.Now()); now != 10*time.Second {
		t.Errorf("the next command ends at %v", now)
	}
}
