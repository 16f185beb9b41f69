package loadgraph

import (
	"fmt"
	"math"
	"math/rand"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/text"
)

const tick = time.Second / 50

func view(w, h float64, lang string) View {
	return View{W: w, H: h, Lang: lang, Text: func(key string, args ...string) string { return text.In(lang, key, args...) }}
}

var desktop = view(900, 300, "en")

func frameOf(g *Graph, v View) diagram.Frame { return Frame([]*Graph{g}, []View{v}) }

func play(g *Graph, speed time.Duration) { g.Play(g.Now()+speed*tick, tick, load.MaxSteps) }

func withID(f diagram.Frame, id string) []draw.Shape {
	return slices.DeleteFunc(slices.Clone(f.Shapes), func(s draw.Shape) bool { return s.ID != id })
}

func wordsOf(shapes ...draw.Shape) string {
	var all strings.Builder
	for _, s := range shapes {
		for _, run := range s.Runs {
			all.WriteString(run.Text)
		}
		if s.Kind == draw.Words {
			all.WriteString("|")
		}
	}
	return all.String()
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.Intn(len(values))] }

func randomRun(seed int64) *load.Result {
	r, s := rand.New(rand.NewSource(seed)), load.Defaults()
	s.Objects = oneOf(r, 1, 5, 60, 900)
	s.Workers = oneOf(r, 1, 3, 40)
	s.Work = oneOf(r, 70*time.Millisecond, time.Second)
	s.Start = oneOf(r, load.Create, load.Restart)
	s.Queue = oneOf(r, load.ClientGoQueue, load.PriorityQueue)
	s.Handler = oneOf(r, load.PlainAdd, load.PlainAdd, load.LimitedAdd)
	s.Poll = oneOf(r, 0, 300*time.Millisecond, 4*time.Second)
	s.PollPriority = oneOf(r, load.KeptPriority, load.LowPriority, load.NormalPriority)
	s.Resync = oneOf(r, 0, 7*time.Second)
	s.Outage = oneOf(r, 0, 3*time.Second)
	s.Failures = oneOf(r, 0, 30.0)
	s.SlowEvery, s.SlowWork = oneOf(r, 0, 7), 5*time.Second
	s.Calls, s.QPS = oneOf(r, 0.0, 2), 20
	s.Change = oneOf(r, load.Create, load.Edit)
	s.Changes = oneOf(r, 0, 1, 4)
	s.ChangeAt, s.ChangeEvery = oneOf(r, 0, 2*time.Second), time.Second
	s.Duration = 20 * time.Second
	return load.Simulate(s)
}

func TestEveryFrameMatchesTheRun(t *testing.T) {
	stages := map[stage]bool{}
	for seed := range int64(60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			result := randomRun(seed)
			g, run := New(result), load.NewRun(result.Settings)
			for g.Now() < result.Settings.Duration && !t.Failed() {
				play(g, 47)
				run.Advance(g.Now(), load.MaxSteps)
				checkFrame(t, g, run)
				stages[g.painter.counts.stage] = true
			}
		})
	}
	if len(stages) != 7 {
		t.Errorf("the runs reached only the stages %v", stages)
	}
}

func checkFrame(t *testing.T, g *Graph, run *load.Run) {
	f := frameOf(g, desktop)
	var queue []int
	low, inHeap, busy, scale := 0, 0, 0, g.painter.key.scale
	run.EachQueued(func(key int, isLow bool) {
		queue = append(queue, key)
		low += oneIf(isLow)
	})
	for _, o := range run.Objects() {
		inHeap += oneIf(o.DueAt > 0)
	}
	for _, w := range run.Workers() {
		busy += oneIf(w.IsBusy)
	}
	if !slices.Equal(queue, slices.Concat(g.order.normal, g.order.low)) || low != len(g.order.low) {
		t.Fatalf("at %v, the order is %v, want %v", g.Now(), g.order, queue)
	}
	for id, want := range map[string]int{"queue": dotsFor(len(queue), scale), "heap": dotsFor(inHeap, scale), "worker": len(run.Workers())} {
		if got := len(withID(f, id)); got != want {
			t.Errorf("at %v, %s has %d dots, want %d", g.Now(), id, got, want)
		}
	}
	labels := []string{
		fmt.Sprintf("1 dot = %d key", scale), fmt.Sprintf(" %d in the queue", len(queue)),
		fmt.Sprintf("heap  %d|", inHeap), fmt.Sprintf("processing  %d of", busy),
	}
	change := g.result.Change
	isWaiting := g.Now() >= change.At && g.Now() < change.At+change.Wait
	if ahead := slices.Index(queue, change.Key); isWaiting && ahead >= 0 {
		labels = append(labels, fmt.Sprintf(" %d ahead, waiting for %s", ahead, load.Span(desktop.Text, g.Now()-change.At)))
		own := diagram.Bounds(&withID(f, "queue")[ahead/scale]).Centre()
		if x := withID(f, "change")[0].X; math.Abs(x-own.X) > g.painter.laneGrid.Pitch {
			t.Errorf("at %v, the marker is at %v and its dot at %v", g.Now(), x, own.X)
		}
	}
	words := wordsOf(f.Shapes...)
	for _, want := range labels {
		if !strings.Contains(words, want) {
			t.Errorf("at %v, %q is not in %s", g.Now(), want, words)
		}
	}
}

func TestSeekEqualsPlay(t *testing.T) {
	for seed := range int64(20) {
		result := randomRun(seed)
		played, sought := New(result), New(result)
		for range 15 {
			play(played, 30)
			frameOf(played, desktop)
		}
		kept := slices.Clone(frameOf(played, desktop).Shapes)
		played.painter.pieces = nil
		if !reflect.DeepEqual(kept, frameOf(played, desktop).Shapes) {
			t.Errorf("seed %d: a piece is out of date", seed)
		}
		played.Seek(played.Now(), 1)
		if !sought.Seek(load.Forever, load.MaxSteps) || sought.Now() != result.Settings.Duration {
			t.Errorf("seed %d: the run ends at %v", seed, sought.Now())
		}
		for !sought.Seek(played.Now(), 500) {
			frameOf(sought, desktop)
		}
		if !reflect.DeepEqual(frameOf(played, desktop).Shapes, frameOf(sought, desktop).Shapes) {
			t.Errorf("seed %d: the frames differ", seed)
		}
	}
}

func TestDescribe(t *testing.T) {
	s := load.Defaults()
	s.ChangeAt = time.Second
	g := New(load.Simulate(s))
	g.Seek(10*time.Second, load.MaxSteps)
	const want = "After 10 s, the queue depth is 900 and the delay heap holds 0. Busy workers: 1 of 1. " +
		"Your change has waited 9 s, with 899 ahead of it in the queue."
	if got := g.Describe(desktop.Text); got != want {
		t.Errorf("got %q", got)
	}
}

func TestASampleOfTheEventsIsStated(t *testing.T) {
	s := load.Defaults()
	s.Work = time.Second
	for _, speed := range []time.Duration{1, 100} {
		g := New(load.Simulate(s))
		for range 105 {
			play(g, speed)
		}
		f := frameOf(g, desktop)
		if isStated := strings.Contains(wordsOf(f.Shapes...), "only some"); isStated != (speed > 1) || len(withID(f, "trip")) == 0 {
			t.Errorf("at speed %d, the trips are %v and the labels %s", speed, g.traffic.trips, wordsOf(f.Shapes...))
		}
	}
}

func TestAChangeThatDoesNotWaitIsStillSeen(t *testing.T) {
	s := load.Defaults()
	s.Objects, s.ChangeAt = 1, time.Second
	g := New(load.Simulate(s))
	play(g, 1000)
	if !slices.ContainsFunc(withID(frameOf(g, desktop), "trip"), func(s draw.Shape) bool { return s.Fill == draw.Text }) {
		t.Error("no marker is on the tracks")
	}
}

func BenchmarkFrame(b *testing.B) {
	for _, objects := range []int{10_000, 100_000} {
		b.Run(strconv.Itoa(objects), func(b *testing.B) {
			s := load.Questions[0].Settings()
			s.Objects, s.Workers, s.Queue = objects, objects/1000, load.PriorityQueue
			g := New(load.Simulate(s))
			for b.Loop() {
				g.Play((g.Now()+30*tick)%g.settings.Duration, tick, load.MaxSteps)
				frameOf(g, desktop)
			}
		})
	}
}
