package loop_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/loop"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// eachLoopLesson calls check with every control loop lesson.
func eachLoopLesson(t *testing.T, check func(l *scenarios.Lesson, line *timeline.Timeline)) {
	for _, l := range scenarios.List() {
		if l.Program() != nil {
			check(l, lesson(t, l.ID))
		}
	}
}

// boxAround returns the smallest outlined box around the first label that starts with a text.
func boxAround(t *testing.T, shapes []draw.Shape, label string) (box draw.Shape) {
	t.Helper()
	i := slices.IndexFunc(shapes, func(s draw.Shape) bool { return len(s.Runs) > 0 && strings.HasPrefix(s.Runs[0].Text, label) })
	if i < 0 {
		t.Fatalf("no label %q in %s", label, words(shapes, ""))
	}
	for _, s := range shapes {
		x, y := shapes[i].X, shapes[i].Y
		if s.Kind == draw.Rect && s.Stroke != draw.None && s.X < x && x < s.X+s.W && s.Y < y && y < s.Y+s.H && (box.W == 0 || s.W*s.H < box.W*box.H) {
			box = s
		}
	}
	return box
}

func TestTheFirstLessonHasTheBoxesOfStartHere(t *testing.T) {
	line := lesson(t, "control-loop")
	const explainsHandler = 3 // the step
	unexplained := regexp.MustCompile(`FIFO|predicate|processing|delayed|generation|handler|For\(`)
	for n := 1; n <= line.Last(); n++ {
		for _, lang := range []string{"en", "zh"} {
			for _, layout := range layouts {
				d := loop.Build(line.Loop(n, 0), loop.View{Layout: layout, Lang: lang})
				box := func(part string) draw.Shape { return boxAround(t, d.Shapes, text.In(lang, "start.part."+part)) }
				server, informer, queue := boxAround(t, d.Shapes, "API server"), box("informer"), box("queue")
				reconcile := d.Shapes[slices.IndexFunc(d.Shapes, func(s draw.Shape) bool { return s.Part == diagram.BentBoxMark })]
				around, block := diagram.Bounds(&reconcile), d.Parts[pipeline.WorkersPart]
				reconcile.X, reconcile.Y, reconcile.W, reconcile.H = block.X, block.Y, block.W, block.H
				serverFirst := server.X+server.W < informer.X
				queueNext := informer.X+informer.W <= queue.X && informer.Y == queue.Y
				reconcileLast := informer.Y+informer.H <= reconcile.Y && reconcile.X == informer.X
				if layout == scene.Phone { // the track runs downwards
					queueNext = informer.Y+informer.H <= queue.Y
					reconcileLast = reconcile.X+reconcile.W <= queue.X && reconcile.Y == queue.Y
					serverFirst = server.Y+server.H < informer.Y
				}
				reconcileLast = reconcileLast && around.Right() > queue.X+queue.W && around.Bottom() > queue.Y+queue.H
				belowQueue := (around.Right() - block.Right()) * (around.Bottom() - queue.Y - queue.H)
				if !serverFirst || !queueNext || !reconcileLast {
					t.Errorf("step %d, layout %d: the boxes are at %v, %v, %v and %v", n, layout, server, informer, queue, reconcile)
				}
				if got := []draw.Ink{informer.Stroke, queue.Stroke, reconcile.Stroke}; d.Tone != draw.Err && !slices.Equal(got, []draw.Ink{draw.OK, draw.Dirty, draw.Proc}) {
					t.Errorf("step %d, layout %d: the colours are %v", n, layout, got)
				}
				if filled := (server.W*server.H + informer.W*informer.H + queue.W*queue.H + reconcile.W*reconcile.H + belowQueue) / (d.W * d.H); filled < .72 {
					t.Errorf("step %d, layout %d: the boxes fill %.0f%% of the diagram", n, layout, filled*100)
				}
				if word := unexplained.FindString(words(d.Shapes, "")); word != "" && (word != "handler" || n < explainsHandler) {
					t.Errorf("step %d, layout %d: the diagram says %q", n, layout, word)
				}
			}
		}
	}
}

func TestAnExternalKindIsOutsideTheAPIServer(t *testing.T) {
	checked := 0
	eachLoopLesson(t, func(l *scenarios.Lesson, line *timeline.Timeline) {
		for _, kind := range l.Program().Kinds {
			for _, layout := range layouts {
				if !kind.External {
					continue
				}
				shapes := loop.Build(line.Loop(1, 0), loop.View{Layout: layout}).Shapes
				home, outside := boxAround(t, shapes, kind.Name), boxAround(t, shapes, "Outside")
				if checked++; home.String() != outside.String() || home.String() == boxAround(t, shapes, "API server").String() {
					t.Errorf("%s, layout %d: %s is in %v", l.ID, layout, kind.Name, home)
				}
			}
		}
	})
	if checked == 0 {
		t.Error("no lesson has an external kind")
	}
}

func TestFieldsShowTheirOwners(t *testing.T) {
	line := lesson(t, "update-patch-apply")
	for n, owners := range map[int][]string{6: {"green (Patch owns)", "edited (kubectl owns)"}, 7: {"pink (Apply owns)", "large (Apply owns)", "edited (kubectl owns)"}} {
		for _, layout := range layouts {
			got := words(loop.Build(line.Loop(n, 0), loop.View{Layout: layout}).Shapes, "obj:")
			for _, want := range owners {
				if !strings.Contains(got, want) {
					t.Errorf("step %d, layout %d: want %q in %s", n, layout, want, got)
				}
			}
		}
	}
}

// If a step is about a failed reconcile or its retry, the code pane shows the return and not the setup.
func TestTheCodeShowsTheReturnOfAnError(t *testing.T) {
	var seen []string
	eachLoopLesson(t, func(l *scenarios.Lesson, line *timeline.Timeline) {
		for n := 1; n <= line.Last(); n++ {
			d := loop.Build(line.Loop(n, 0), loop.View{})
			if !d.Failed() {
				continue
			}
			code, near := new(loopplay.CodePane).At(l.Program(), d, loopplay.CodeOptions{Columns: 60}), ""
			for i := max(code.Line, 0); i < len(code.Lines) && i < code.Line+4; i++ {
				if code.Running(i) != 0 {
					near += code.Lines[i].Text + "\n"
				}
			}
			if seen = append(seen, l.ID); code.Line < 0 || code.Lines[code.Line].Folded || !strings.Contains(near, "return ") {
				t.Errorf("%s@%d: the current line is\n%s", l.ID, n, near)
			}
		}
	})
	if !slices.Contains(seen, "lost-write") {
		t.Errorf("only %v have a failed reconcile", seen)
	}
}

func TestTheTimelineNamesTheCurrentChapterInFull(t *testing.T) {
	eachLoopLesson(t, func(l *scenarios.Lesson, line *timeline.Timeline) {
		var steps loop.Steps
		for n := range line.Last() + 1 {
			steps.Ends, steps.Times = append(steps.Ends, line.Step(n).End), append(steps.Times, line.Step(n).At)
		}
		steps.Chapters = make([]string, len(steps.Ends))
		for n := 1; n <= line.Last(); n++ {
			deploys := slices.ContainsFunc(l.Items[n].Calls, func(c scenarios.Call) bool { return strings.HasPrefix(c.Command.String(), "deploy") })
			if l.Items[n].Chapter == l.Items[n-1].Chapter || !deploys {
				continue
			}
			steps.Current, steps.Chapters[n] = n, text.Plain(l.Text("en", l.Items[n].Chapter))
			for _, width := range []float64{1050, 358} {
				if got := words(loop.Build(line.Loop(n, 0), loop.View{}).Timeline(steps, width, 104), ""); !strings.Contains(got, steps.Chapters[n]) {
					t.Errorf("%s@%d, %v px: want %q in %s", l.ID, n, width, steps.Chapters[n], got)
				}
			}
		}
	})
}

func TestACardShowsAnOwnerThatIsNotTheController(t *testing.T) {
	line := lesson(t, "owns")
	for _, lang := range scenarios.Languages {
		for _, layout := range layouts {
			labels := func(n int) string {
				return words(loop.Build(line.Loop(n, 0), loop.View{Layout: layout, Lang: lang}).Shapes, "")
			}
			owner, plain := text.In(lang, "loop.owner", "name", "web"), text.In(lang, "loop.owner.plain")
			if created := labels(2); !strings.Contains(created, owner) || !strings.Contains(created, plain) {
				t.Errorf("layout %d: want %q and %q in %s", layout, owner, plain, created)
			}
			if fixed := labels(line.Last() - 1); !strings.Contains(fixed, owner) || strings.Contains(fixed, plain) {
				t.Errorf("layout %d: after the fix, want %q without %q in %s", layout, owner, plain, fixed)
			}
		}
	}
}

func TestALineJoinsAChildToItsOwner(t *testing.T) {
	line := lesson(t, "owns")
	for step, want := range map[int]string{1: "", 2: "dashed ", 5: "", 8: "solid solid "} {
		for _, v := range rooms {
			at, got := line.Loop(step, 0), ""
			for _, s := range loop.Build(at, v).Shapes {
				if s.Part == "owner" && s.Stroke == at.Legend().Ink("web") {
					got += map[bool]string{true: "dashed ", false: "solid "}[s.Dash[0] > 0]
				}
			}
			if got != want {
				t.Errorf("step %d, layout %d: the lines are %q, want %q", step, v.Layout, got, want)
			}
		}
	}
}

func TestAChildWithItsOwnersNameHasItsOwnToken(t *testing.T) {
	line := lesson(t, "shutdown")
	at := line.Loop(line.Last(), 0)
	roster := at.Roster()
	token := func(c trace.ComponentID) diagram.Token { return at.Legend().Token(at.TokenKey(c, "web")) }
	key, owner, child := token(roster.Controllers[0]), token(roster.Informers[0]), token(roster.Informers[1])
	if key != owner || child.Ink == owner.Ink || child.Label == owner.Label {
		t.Errorf("the key is %v, the owner %v and the child %v", key, owner, child)
	}
}

func TestOnlyAReadThatMissedAVersionIsStale(t *testing.T) {
	line := lesson(t, "conflict")
	for step, want := range map[int]string{2: "Get web: @1 |", 5: "Get web: @2 |", 6: "Get web: @2 stale |"} {
		if got := words(loop.Build(line.Loop(step, 0), loop.View{}).Shapes, ""); !strings.Contains(got, want) {
			t.Errorf("step %d: want %q in %s", step, want, got)
		}
	}
}
