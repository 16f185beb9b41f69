package player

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
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/scenarios"
)

func stageText(p *Player) string {
	pic, _ := p.Picture()
	return draw.Lines(pic.Shapes)
}

func loopCommand(line string) Msg { return LoopAction{Action: loopplay.Command, Value: line} }

// checkLink fails unless the player's link opens the same diagram.
func checkLink(t *testing.T, p *Player) {
	t.Helper()
	if again := opened(p.app().CurrentLink()); again.Notice() != "" || stageText(again) != stageText(p) {
		t.Errorf("%s opens another diagram (notice %q)", p.app().CurrentLink(), again.Notice())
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

	fixed := strings.Replace(p.Loop().Editor.Text, "= List", "= APIReader.List", 1)
	follow(p, LoopAction{Action: loopplay.Type, Value: fixed}, LoopAction{Action: loopplay.Apply})
	if !strings.Contains(stageText(p), "Pod × 3") || p.Head.Step != 6 {
		t.Errorf("the edited controller does not replay to three Pods at step 6:\n%s", stageText(p))
	}
	checkLink(t, p)

	before, broken := stageText(p), strings.Replace(fixed, "Owns Pod", "Owns Pdo", 1)
	follow(p, LoopAction{Action: loopplay.Type, Value: broken}, LoopAction{Action: loopplay.Apply})
	for _, p := range []*Player{p, opened("#program=" + url.QueryEscape(broken))} {
		if e := p.Loop().Editor; e.Err == nil || e.Text != broken {
			t.Fatalf("the editor has error %v and text %q", e.Err, e.Text)
		} else if line, text := loopplay.Locate(e.Err, "en"); line != 6 || !strings.Contains(text, "Pdo") {
			t.Errorf("line %d: %s; want line 6", line, text)
		}
	}
	if stageText(p) != before {
		t.Error("an invalid controller replaced the session")
	}
	if follow(p, LoopAction{Action: loopplay.Type, Value: ""}, LoopAction{Action: loopplay.Apply}); p.Loop() == nil || p.Loop().Editor.Err == nil {
		t.Error("an empty text is accepted")
	}
}

func TestCodePaneFollowsTheReconciler(t *testing.T) {
	p := opened("#program=sample")
	for _, step := range [][2]string{{"read", "r.Get("}, {"read", "r.List("}, {"write", "r.Create("}, {"handled", "r.Create("}, {"write Widget", "r.Status().Update("}, {"return", "return"}} {
		follow(p, loopCommand("run until "+step[0]))
		code, line := p.Loop().Code, ""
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
	p := opened("#program=sample", Started{}, loopCommand("run until idle"))
	follow(p, Click{Hit: loop.Hit{Kind: "open", Component: p.Loop().Diagram.Roster.Informers[1]}.ID()})
	if p.Plan() != scene.All || p.Hash.Informer != "Pod" || len(p.Shown().Store.Items) != 2 {
		t.Fatalf("%s shows the store %s", p.app().CurrentLink(), p.Shown().View("S", 0, 0))
	}
	checkLink(t, p)
	for _, step := range []struct {
		do   Msg
		pods int
	}{{loopCommand("restart"), 0}, {loopCommand("run until idle"), 2}, {Back{}, 0}, {Back{}, 2}} {
		if follow(p, step.do); len(p.Shown().Store.Items) != step.pods {
			t.Errorf("step %d: the store is %s, want %d Pods", p.Head.Step, p.Shown().View("S", 0, 0), step.pods)
		}
	}
	if follow(p, Escape{}); p.Plan() != loop.Plan || p.Head.Step != 1 {
		t.Errorf("Escape leads to %s", p.app().CurrentLink())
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
	if follow(p, End{Last: true}); p.Loop() == nil || p.Head.Step != 8 {
		t.Fatalf("%s (%s) is not the control loop with a step per call", p.app().CurrentLink(), p.Notice())
	}
	if pic, _ := p.Picture(); len(Spots(pic.Shapes)) != 1 {
		t.Errorf("want only a's key:\n%s", stageText(p))
	}
	for name, want := range map[string]uint8{"a": trace.Processing, "b": 0} {
		if follow(p, LoopAction{Action: loopplay.Controller, Value: name}, LoopAction{Action: loopplay.Plan, Value: scene.Workqueue}); p.Shown().Keys[0].Bits != want {
			t.Errorf("x has the bits %d in queue %s, want %d", p.Shown().Keys[0].Bits, name, want)
		}
	}
}

func TestInterleavingWithADuplicateCanBePlayed(t *testing.T) {
	p := opened("#s=duplicate-children&step=1", OpenOrders{})
	for p.Orders.Going {
		follow(p, Rang{Name: "orders"})
	}
	if state := draw.Lines(p.OrdersState().Shapes); !strings.Contains(p.OrdersWay(), "duplicate child") || !strings.Contains(state, "Pod × 2") {
		t.Fatalf("the dialog says %q beside\n%s", p.OrdersWay(), state)
	}
	if follow(p, PlayWay{}, End{Last: true}); p.Notice() != "" || !strings.Contains(stageText(p), "Pod × 2") {
		t.Errorf("%s does not end with two Pods: %s", p.app().CurrentLink(), p.Notice())
	}
}

func TestFixTheControllerExercises(t *testing.T) {
	for _, x := range scenarios.Exercises() {
		if x.Program() == nil {
			continue
		}
		p := opened("#ex="+x.ID, LoopAction{Action: loopplay.Apply})
		if p.Practice.Reached || p.Head.Step != p.Head.BaseRun.Failures[0].Step {
			t.Errorf("%s: the starter does not stop at its first failure", x.ID)
		}
		if follow(p, Solve{}); !p.Practice.Reached || p.Progress().Exercises[x.ID] {
			t.Errorf("%s: showing the solution must pass without counting as progress", x.ID)
		}
		if follow(p, Anew{}); p.Practice.Reached || p.Loop().Editor.Text != x.Starter() {
			t.Errorf("%s: starting over keeps the solution", x.ID)
		}
		if follow(p, LoopAction{Action: loopplay.Type, Value: x.Fixed()}, LoopAction{Action: loopplay.Apply}); !p.Progress().Exercises[x.ID] {
			t.Errorf("%s: the fix does not complete the exercise", x.ID)
		}
		if _, _, line := p.Headline(); strings.Count(line, "You have fixed the controller") != 1 {
			t.Errorf("%s: the headline after the fix is %q", x.ID, line)
		}
		checkLink(t, p)
	}
}

// Whatever a user presses, the stage shows a diagram and a caption, and every animation can be drawn.
func TestLoopSurvivesRandomInput(t *testing.T) {
	const miniScrubHeight = 44
	source, err := os.ReadFile("../../internal/diagram/loop/testdata/trip.iq")
	if err != nil {
		t.Fatal(err)
	}
	messages := []Msg{Next{}, Next{}, Next{}, Next{}, Back{}, OnPart{}, BackPart{}, Seek{N: 15}, End{}, Arrived{}, Escape{}, Undo{}, Redo{}, Branch{I: 0}, Tree{},
		Explain{Zone: "fifo"}, Pick{Name: "web"}, Hover{ID: "key:1:web"}, Click{Hit: "key:1:web"}, Click{Hit: "open:1:"}, Click{Hit: "open:3:"}, Click{}, Take{What: "svg"},
		LoopAction{Action: loopplay.Cause, Value: "1"}, LoopAction{Action: loopplay.Seek, Value: "90"}, LoopAction{Action: loopplay.Plan, Value: scene.Store}, LoopAction{Action: loopplay.Close},
		loopCommand("restart"), loopCommand("kubectl delete Widget web"), loopCommand("Add a"), loopCommand("?"), Language{To: "zh"},
		Resized{W: 390, H: 844, BoxW: 374, BoxH: 448}, Resized{W: 1280, H: 800, BoxW: 880, BoxH: 496}}
	for seed := range int64(8) {
		random := rand.New(rand.NewSource(seed))
		p := opened([]string{"#program=sample", "#p=edit", "#p=home", "#p=home"}[seed%4], Started{})
		if seed%4 > 0 {
			read(t, p, "trip.iq", string(source))
		}
		if seed%4 == 3 {
			follow(p, WhatIf{})
		}
		for range 150 {
			m := messages[random.Intn(len(messages))]
			for _, e := range p.Update(noon, m) {
				if move, ok := e.(Move); ok && len(move.Frame(move.Ms/2)) == 0 {
					t.Fatalf("seed %d: %#v animates nothing", seed, m)
				}
			}
			pic, _ := p.Picture()
			timeline, _ := p.Scrubber(600)
			if _, _, caption := p.Headline(); len(pic.Shapes) == 0 || caption == "" || strings.Contains(caption, "{") || len(timeline) == 0 && p.ScrubHeight() != miniScrubHeight {
				t.Fatalf("seed %d: after %#v, %s has %d shapes and the caption %q", seed, m, p.app().CurrentLink(), len(pic.Shapes), caption)
			}
		}
	}
}

func TestLinkToALoadedFileNeedsNoLessonID(t *testing.T) {
	p := opened("#p=home")
	read(t, p, "mine.iq", "id: mine\n\nAdd a\nAdd b\n")
	if follow(p, Opened{Hash: "#p=lesson&src=file&step=2"}); p.Notice() != "" || p.Head.Step != 2 {
		t.Errorf("the link opens %s with the notice %q", p.app().CurrentLink(), p.Notice())
	}
}

func TestQueueWithALockedKeyIsNotCalledEmpty(t *testing.T) {
	for step, want := range map[string]string{"3": " holds it", "5": " empty"} {
		if got := stageText(opened("#s=status-loop&step=" + step)); !strings.Contains(got, want) || strings.Contains(got, " holds it") == strings.Contains(got, " empty") {
			t.Errorf("step %s: want only %q in\n%s", step, want, got)
		}
	}
}

func TestQuestionHidesTheCauseBadges(t *testing.T) {
	p := opened("#s=status-loop&step=5", LoopAction{Action: loopplay.ShowTab, Value: loopplay.WhyTab})
	check := func(want bool) {
		t.Helper()
		pic, _ := p.Picture()
		if _, _, got := draw.Centre(pic.Shapes, "badge:1"); got != want {
			t.Errorf("step %d, question open %v: badges shown = %v", p.Head.Step, p.Ask.Open, got)
		}
	}
	check(true)
	follow(p, Next{})
	check(false)
	follow(p, Answer{}, Seek{N: 5})
	check(true)
}

func TestLoopPlaygroundTakesBackARunThatIsCutShort(t *testing.T) {
	const polling = "kind W\nobject W web\ncontroller w {\nFor W\nReconcile {\nreturn RequeueAfter 1s\n}\n}"
	p := opened("#program=sample", LoopAction{Action: loopplay.Type, Value: polling}, LoopAction{Action: loopplay.Apply})
	for _, command := range []string{"run for 100h", "+100h resync"} {
		follow(p, loopCommand(command))
		if !strings.Contains(p.Notice(), "cut short") || p.Head.Step != 0 {
			t.Errorf("%s: step %d says %q", command, p.Head.Step, p.Notice())
		}
	}
	follow(p, loopCommand("run for 10s"))
	if now := time.Duration(p.Head.World.Now()); now != 10*time.Second {
		t.Errorf("the next command ends at %v", now)
	}
}
