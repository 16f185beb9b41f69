package pipeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
)

const informerHeader = "handlers: h1=enqueue\nserver: rv=10 p1@5/n1 p2@7/n2\nstart: list\n"

// lastMotion plays steps of commands, which are separated by "|" and ";", and returns the motion of the last.
func lastMotion(t *testing.T, room int, plan, header, commands string) motion {
	t.Helper()
	source := "id: x\nworkers: W1\n" + header
	for step := range strings.SplitSeq(commands, "|") {
		source += "\nstep s {\n" + strings.ReplaceAll(step, ";", "\n") + "\n}\n"
	}
	l := parsed(t, "x.iq", source)
	steps := stepsOf(t, l, l.Engines[0])
	return motionOf(steps[len(steps)-1], viewIn(room, plan, steps))
}

func TestTripsFollowTheEvents(t *testing.T) {
	const classic = "engines: classic\n" + informerHeader
	for name, c := range map[string]struct{ plan, header, commands, want string }{
		"a merge":               {Workqueue, "", "Add a | Add a", "a caller>gate, a gate>queue"},
		"an Add of a held key":  {Workqueue, "", "Add a; W1 Get | Add a", "a caller>gate, a processing>both"},
		"a requeue":             {Workqueue, "", "Add a; W1 Get; Add a | W1 Done a", "a both>queue"},
		"an Add after ShutDown": {Workqueue, "", "ShutDown | Add a", "a caller>gate"},
		"a retry": {Heap, "", "Add a; W1 Get; W1 fail | +1s run until idle; W1 Get; W1 fail",
			"a heap>gate, a gate>queue, a queue>processing, a processing>heap"},
		"an update": {All, classic, "start; run until idle | update p1@11; run until idle",
			"p1 server>reflector, p1 reflector>fifo, p1 fifo>store, p1 store>handler h1, p1 handler h1>gate, p1 gate>queue"},
		"a tombstone": {FIFO, classic, "start; run until idle; partition; delete p2 | heal error(410); reflector read; run until list",
			"p1 server>reflector, p1 reflector>fifo, p2 store>fifo"},
	} {
		for room := range rooms {
			if got := lastMotion(t, room, c.plan, c.header, c.commands).Itinerary(); got != c.want {
				t.Errorf("%s at %v px: %s, want %s", name, rooms[room].w, got, c.want)
			}
		}
	}
}

func TestABatchMovesAKeyOnlyToItsLastEntry(t *testing.T) {
	const header = "engines: coalesced\nindexes: byNode=.spec.nodeName\n" + informerHeader
	for last, want := range map[string][]string{"n3": {"p1 index byNode=n1>index byNode=n3"}, "n1": nil} {
		commands := "start; run until idle; hold controller; update p1 n2; update p1 " + last + "; run until idle | controller pop; controller store"
		var got []string
		for trip := range strings.SplitSeq(lastMotion(t, 0, Store, header, commands).Itinerary(), ", ") {
			if strings.Contains(trip, "byNode") {
				got = append(got, trip)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("from n1 over n2 to %s: the trips to the index are %q, want %q", last, got, want)
		}
	}
}

func TestTheHandlerTurnsASquareIntoACircle(t *testing.T) {
	trips := lastMotion(t, 0, All, "engines: atomic\n"+informerHeader, "start; run until idle | update p1@11; run until idle").Trips()
	for i, trip := range trips {
		body := trip.Shapes[0]
		if isCircle := body.R == body.H/2; isCircle != (i >= len(trips)-2) || max(body.Fill, body.Stroke) != trips[0].Shapes[0].Fill {
			t.Errorf("from %s to %s, the token is %v with the radius %v", trip.From, trip.To, body, body.R)
		}
	}
}

func TestAnIndexOfTheHeapBelongsToItsSlot(t *testing.T) {
	m := lastMotion(t, 0, Tree, "", "AddAfter a 10s; AddAfter b 20s; AddAfter c 30s | AddAfter g 5s")
	var rows []float64 // in which g rests
	for ms := 0.0; ms < diagram.Total(m.Moves); ms += 10 {
		frame := diagram.At(m.still.Shapes, m.Moves, ms)
		var indices []draw.Shape
		for _, s := range frame {
			if strings.HasPrefix(label(s), "[") && len(label(s)) == len("[0]") {
				indices = append(indices, s)
			}
			if s.ID == "ticket:g" && diagram.IsBody(&s) {
				rows = append(rows, s.Y)
			}
		}
		for _, index := range indices {
			isSame := func(s draw.Shape) bool { return label(s) == label(index) && s.X == index.X && s.Y == index.Y }
			if !slices.ContainsFunc(m.still.Shapes, isSame) {
				t.Fatalf("at %v ms, %s has left its slot", ms, label(index))
			}
		}
		if indices == nil {
			t.Fatalf("at %v ms, no slot has an index", ms)
		}
	}
	if rows = slices.Compact(rows); len(rows) != 3 || rows[0] < rows[1] || rows[1] < rows[2] {
		t.Errorf("g rests at the heights %v, want a leaf, its parent and the root", rows)
	}
}

func TestTheRingBufferIsDrawnInEveryRoom(t *testing.T) {
	for room := range rooms {
		m := lastMotion(t, room, "listener", "engines: atomic\nchannels: on\nhandlers: fast=observe slow=5s\n",
			"start; run until idle; create default/ep-1; run until idle | update default/ep-1 x7; run until idle")
		notifications := 0
		for _, s := range m.still.Shapes {
			if strings.Contains(s.ID, ":slow") && diagram.IsBody(&s) {
				notifications++
			}
		}
		if notifications != 8 || !strings.Contains(draw.Lines(m.still.Shapes), "pendingNotifications") {
			t.Errorf("%v px: %d of 8 notifications, or no ring", rooms[room].w, notifications)
		}
	}
}

func TestAnAtomicReplaceIsNeverHalfDone(t *testing.T) {
	m := lastMotion(t, 0, FIFO, "engines: atomic\n"+informerHeader, "start; run until idle")
	var sizes []int
	for ms := 0.0; ms < diagram.Total(m.Moves); ms += 10 {
		stored := 0
		for _, s := range m.Held(ms) {
			if strings.HasPrefix(s.ID, "obj:store:") && diagram.IsBody(&s) {
				stored++
			}
		}
		sizes = append(sizes, stored)
	}
	if sizes = slices.Compact(sizes); !slices.Equal(sizes, []int{0, 2}) {
		t.Errorf("the store holds %v objects in turn", sizes)
	}
}

// burst returns a step in which n Pods are listed, stored and queued.
func burst(t testing.TB, n int) Step {
	w, do := system{engine: "ordered", handlers: 1, indexes: 1, workers: 2}.start(t)
	for i := range n {
		do(fmt.Sprintf("create %s@%d node-a", nameStyles[1](i), i+1))
	}
	before := simtest.Fold(w)
	do("start")
	do("run until idle")
	return Step{Prev: before, State: simtest.Fold(w)}
}

func TestALongStepFollowsAFewKeysAndSaysSo(t *testing.T) {
	step := burst(t, 1000)
	m := motionOf(step, viewIn(0, All, []Step{{State: step.Prev}, step}))
	if len(m.events) < 10_000 {
		t.Fatalf("the step has only %d events", len(m.events))
	}
	for _, fault := range m.GeometryFaults() {
		t.Error(fault)
	}
	if !strings.Contains(m.Itinerary(), "gate>queue") || !strings.Contains(draw.Lines(m.Held(0)), "only some") {
		t.Errorf("no key reaches the queue, or the diagram hides that it shows a sample: %s", m.Itinerary())
	}
}

func BenchmarkTripsOfALongStep(b *testing.B) {
	step := burst(b, 1000)
	v := viewIn(0, All, []Step{{State: step.Prev}, step})
	for b.Loop() {
		motionOf(step, v)
	}
}

func TestNoFrameReportsHalfACall(t *testing.T) {
	m := lastMotion(t, 0, Heap, "", "Add a; W1 Get; W1 fail | +1s run until idle; W1 Get; W1 fail")
	for ms := 0.0; ms < diagram.Total(m.Moves); ms += 50 {
		if words := draw.Lines(m.Held(ms)); !strings.Contains(words, "AddRateLimited(a): 10") || strings.Contains(words, "ignored") {
			t.Fatalf("at %v ms:\n%s", ms, words)
		}
	}
}
