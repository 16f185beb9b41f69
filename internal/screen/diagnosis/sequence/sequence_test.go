package sequence

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

var (
	pool   = evidence.Actor{Role: evidence.Controller, Name: "pool controller"}
	cache  = evidence.Actor{Role: evidence.Cache, Name: "Pod cache"}
	server = evidence.Actor{Role: evidence.Server, Name: "API server"}
)

func find(t *testing.T, d Diagram, text string) draw.Shape {
	t.Helper()
	for _, s := range d.Shapes {
		if s.Kind == draw.Words && s.Runs[0].Text == text {
			return s
		}
	}
	t.Fatalf("the diagram lacks %q:\n%s", text, draw.Lines(d.Shapes))
	return draw.Shape{}
}

func TestALateEventArrivesAfterTheStepsThatOvertakeIt(t *testing.T) {
	create := evidence.Step{Actor: pool, Target: server, Action: evidence.Request, Label: "Create a", At: 1, Until: 2, Reconcile: 48}
	event := evidence.Step{Actor: server, Target: cache, Action: evidence.Event, Label: "ADDED a", At: 2, Until: 9}
	list := evidence.Step{Actor: pool, Target: cache, Action: evidence.Read, Label: "List", Result: "no a", At: 4, Until: 4, Reconcile: 49, Fault: "The stale read"}
	for _, steps := range [][]evidence.Step{{create, event, list}, {create, list, event}} {
		d := Draw(steps, 600)
		if find(t, d, "ADDED a").Y < find(t, d, "no a").Y {
			t.Error("the event arrives before the read that misses it")
		}
		if find(t, d, "List").Fill != draw.Err || find(t, d, "Create a").Fill == draw.Err {
			t.Error("the wrong step is stressed")
		}
		if find(t, d, "#48").Y > find(t, d, "#49").Y || find(t, d, "Pod cache").X > find(t, d, "API server").X {
			t.Error("the reconciles or the lanes are out of order")
		}
	}
}

func TestSimilarNamesStayDistinctInNarrowLanes(t *testing.T) {
	var steps []evidence.Step
	names := []string{"trigger", "issuing", "readiness", "approver", "metrics", "shim"}
	for _, name := range names {
		steps = append(steps, evidence.Step{Actor: evidence.Actor{Role: evidence.Controller, Name: "certificates-" + name + " controller"}, Target: server})
	}
	for _, name := range names {
		if drawn := draw.Lines(Draw(steps, 535).Shapes); !strings.Contains(drawn, name) {
			t.Errorf("no lane says %q:\n%s", name, drawn)
		}
	}
}

func TestTextStaysInsideAndApart(t *testing.T) {
	actors := []evidence.Actor{pool, cache, server, {Role: evidence.Queue, Name: "certificates-readiness 工作队列"}, {Role: evidence.Client, Name: strings.Repeat("x", 60)}}
	texts := []string{"", "200", "Create Pod web-x7k2p", strings.Repeat("status.conditions[type=Ready].", 9), strings.Repeat("缓存中没有这个对象 ", 12)}
	actions := []evidence.Action{evidence.Request, evidence.Read, evidence.Event, evidence.Enqueue, evidence.Local}
	for seed := range uint64(150) {
		random := rand.New(rand.NewPCG(seed, 0))
		steps := make([]evidence.Step, 1+random.IntN(8))
		for i := range steps {
			steps[i] = evidence.Step{Actor: actors[random.IntN(5)], Target: actors[random.IntN(5)], Action: actions[random.IntN(5)],
				Label: texts[random.IntN(5)], Result: texts[random.IntN(5)], At: int64(i), Until: int64(i + random.IntN(4))}
		}
		d := Draw(steps, 300+500*random.Float64())
		var boxes [][4]float64
		for _, s := range d.Shapes {
			if s.Kind != draw.Words {
				continue
			}
			width := draw.Width(s.Runs, s.Size)
			left := s.X - width*float64(s.Anchor)/2
			box := [4]float64{left, s.Y - s.Size*.7, left + width, s.Y}
			if box[0] < 0 || box[2] > d.W || box[3] > d.H {
				t.Fatalf("seed %d: %v leaves %v×%v", seed, s, d.W, d.H)
			}
			for _, other := range boxes {
				if box[0] < other[2] && other[0] < box[2] && box[1] < other[3] && other[1] < box[3] {
					t.Fatalf("seed %d: %v covers other text at %v", seed, s, other)
				}
			}
			boxes = append(boxes, box)
		}
		for i := range steps {
			find(t, d, strconv.Itoa(i+1))
		}
	}
}

func TestAReconcileNumberIsBelowALabelThatCrossesItsLane(t *testing.T) {
	const label = "Update Certificate shop/web status"
	var steps []evidence.Step
	for i, name := range []string{"a", "b", "c", "d", "e"} {
		steps = append(steps, evidence.Step{Actor: evidence.Actor{Role: evidence.Controller, Name: name}, Target: server, Action: evidence.Request, Reconcile: 1 + i})
	}
	steps[4].Label = label
	d := Draw(steps, 560)
	if number, text := find(t, d, "#5"), find(t, d, label); text.X < number.X && number.Y < text.Y+12 {
		t.Errorf("the number at y=%.0f overprints the label at y=%.0f", number.Y, text.Y)
	}
}
