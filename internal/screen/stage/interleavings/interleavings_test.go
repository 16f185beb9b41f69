package interleavings

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// manyOrders has several hundred states after its third step.
const manyOrders = "id: x\nworkers: W1 W2\n\nworker W1 = get, ok\n\nworker W2 = get, ok\n\nauto on\n\nAdd a\n\nAdd b\n\nAdd c\n"

type dialog struct {
	Screen
	t    *testing.T
	now  time.Time
	pace time.Duration // between two messages
}

func open(t *testing.T, l *scenarios.Lesson, step int) *dialog {
	run, err := l.Run(l.Engines[len(l.Engines)-1])
	if err != nil {
		t.Fatal(err)
	}
	x, err := OfRun(run, step)
	if err != nil {
		t.Fatal(err)
	}
	say := text.For("en").Text
	d := &dialog{t: t, pace: (fastBatch + slowBatch) / 2, Screen: Screen{
		Model:         &Model{},
		Teller:        tell.Teller{Say: say, Lang: "en"},
		Pipeline:      scene.View{Plan: pipeline.Workqueue, Text: say},
		Scripted:      true,
		HasPlayground: true,
	}}
	d.Start(d.now, x, step)
	return d
}

func openMany(t *testing.T) *dialog {
	l, err := scenarios.Parse("", manyOrders)
	if err != nil {
		t.Fatal(err)
	}
	return open(t, l, 3)
}

func (d *dialog) send(msg any) []effect.Effect {
	d.now = d.now.Add(d.pace)
	return d.Update(d.now, msg)
}

func (d *dialog) finish() {
	for d.Going {
		d.send(Continue{})
	}
}

func (d *dialog) click(attribute, value string) []effect.Effect {
	d.t.Helper()
	return d.send(domtest.Click(d.t, attribute, value, d.View(nil)))
}

func TestTheFirstViolationIsSelectedAndOpensInThePlayground(t *testing.T) {
	d := open(t, scenarios.Find("done-without-get"), 0)
	d.finish()
	fault := d.X.Faults()[0]
	if d.Picked != fault.State || !strings.Contains(domtest.Text(d.View(nil)), d.Teller.Wrong(fault.Mark)) {
		t.Fatalf("state %d is selected, want %d and its violation in %q", d.Picked, fault.State, domtest.Text(d.View(nil)))
	}
	effects := d.click("data-act", "orders-play")
	var commands []string
	for _, c := range effects[len(effects)-1].(Replay).Commands {
		commands = append(commands, c.String())
	}
	if !slices.Contains(commands, "Add a") || !strings.Contains(commands[len(commands)-1], "Done a") {
		t.Errorf("the playground gets %q, want Add a and then Done a", commands)
	}
	if effects[0] != (effect.Dialog{ID: DialogID}) || d.Open || len(d.View(nil).Children()) > 0 {
		t.Errorf("the dialog stays open after %v", effects)
	}
}

func TestButtonsWalkTheGraph(t *testing.T) {
	d := open(t, scenarios.Find("done-without-get"), 0)
	d.finish()
	d.click("data-act", "orders-own")
	if !slices.Equal(d.Way, d.X.Own()) {
		t.Errorf("the path is %v, want the lesson's own %v", d.Way, d.X.Own())
	}
	for range d.X.Own() {
		d.click("data-act", "orders-back")
	}
	if d.Picked != 0 || d.CanPlay() {
		t.Errorf("back at the start, state %d is selected and CanPlay is %v", d.Picked, d.CanPlay())
	}
	d.click("data-take", "0")
	if d.Picked != d.X.Steps()[0].To || !slices.Equal(d.Way, []int{0}) {
		t.Errorf("after step 0, state %d is selected by the path %v", d.Picked, d.Way)
	}
	if picture := d.Diagram(); len(picture.Shapes) == 0 || picture.Title != "The state after one step." {
		t.Errorf("the diagram has %d shapes and the title %q", len(picture.Shapes), picture.Title)
	}
	d.click("data-fault", "0")
	want := d.X.Faults()[0].State
	for _, msg := range []any{PickState{-1}, PickState{1 << 20}, TakeStep{1 << 20}, PickFault{99}} {
		if d.send(msg); d.Picked != want {
			t.Errorf("after %#v state %d is selected, want %d", msg, d.Picked, want)
		}
	}
}

func TestASlowExplorationShrinksItsBatchesAndStops(t *testing.T) {
	d := openMany(t)
	d.pace = maxDuration / 4
	d.finish()
	if d.X.Whole() || !d.timedOut || d.batch != minBatch {
		t.Errorf("complete: %v, timed out: %v, with batches of %d", d.X.Whole(), d.timedOut, d.batch)
	}
}

func TestAClosedDialogStopsExploring(t *testing.T) {
	d := openMany(t)
	if got := d.send(Closed{}); !slices.Equal(got, []effect.Effect{effect.StopTimer(Timer)}) {
		t.Errorf("closing has the effects %v", got)
	}
	if got := d.send(Continue{}); got != nil || d.Graph() != nil {
		t.Errorf("a closed dialog continues with %v", got)
	}
}

// While states are found, the graph is drawn again only when they have become a quarter more, or another
// one is selected. In the end all are drawn.
func TestTheGraphIsDrawnAsItGrows(t *testing.T) {
	d := openMany(t)
	graph, states := d.Graph(), len(d.X.States())
	batches, pictures := 0, 1
	for d.Going {
		d.send(Continue{})
		batches++
		g, n := d.Graph(), len(d.X.States())
		if (g != graph) != (n >= states*5/4 || !d.Going) {
			t.Errorf("drawn again %v, with %d states after %d", g != graph, n, states)
		}
		if g != graph {
			graph, states = g, n
			pictures++
		}
		if batches == 8 {
			d.send(PickState{3})
			if d.Graph() == graph {
				t.Error("another state is selected, and the graph stays")
			}
			graph, states = d.Graph(), len(d.X.States())
		}
	}
	if pictures >= batches || batches < 10 || states != len(d.X.States()) || d.Graph() != graph {
		t.Errorf("%d pictures in %d batches, the last of %d states of %d", pictures, batches, states, len(d.X.States()))
	}
}
