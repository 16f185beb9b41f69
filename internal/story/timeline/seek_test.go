package timeline

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
)

// crowded is a queue of 10,000 keys that a worker takes and that come again, of at least so
// many events.
func crowded(t testing.TB, events uint64) *Timeline {
	t.Helper()
	w, err := sim.New(sim.Config{Workers: []string{"W1"}})
	if err != nil {
		t.Fatal(err)
	}
	line := New(w.Recorder(), 0, nil)
	do := func(c sim.Command) {
		t.Helper()
		if err := w.Do(c); err != nil {
			t.Fatal(err)
		}
	}
	key := func(i int) string { return fmt.Sprintf("shop/pod-%05d", i%10_000) }
	for i := range 10_000 {
		do(sim.Command{Verb: "Add", Key: key(i)})
	}
	for i := 0; w.Recorder().Len() < events; i++ {
		do(sim.Command{Verb: "Get", Actor: "W1"})
		do(sim.Command{Verb: "Add", Key: key(i)})
		do(sim.Command{Verb: "Done", Actor: "W1", Key: key(i)})
	}
	line.CutSteps()
	return line
}

// A seek replays at most the events since one checkpoint, however long the trace is, and
// stepping replays far fewer. BenchmarkSeek measures the time.
func TestSeekReplaysFewEventsInALongTrace(t *testing.T) {
	_, few := busy(t, 0, 5500)
	for _, c := range []struct {
		name string
		line *Timeline
		most uint64 // events per seek
	}{{"a few keys", few, 1024}, {"10,000 keys", crowded(t, 100_000), 10_000}} {
		line, last := c.line, c.line.Last()
		if events := line.rec.Len(); events < 100_000 {
			t.Fatalf("the trace of %s has %d events, want 100,000", c.name, events)
		}
		for _, way := range []struct {
			name string
			step func(i int) int
			mean uint64
		}{
			{"anywhere", func(i int) int { return i * 7919 % (last + 1) }, c.most},
			{"forward", func(i int) int { return last/2 + i }, 32},
			{"back", func(i int) int { return last/2 - i }, 512},
		} {
			const seeks = 100
			line.At(way.step(0))
			start, worst := line.replay, uint64(0)
			for i := 1; i <= seeks; i++ {
				before := line.replay
				line.At(way.step(i))
				worst = max(worst, line.replay-before)
			}
			if mean := (line.replay - start) / seeks; worst == 0 || worst > c.most || mean > way.mean {
				t.Errorf("%s, %s: a seek replays %d events on average and %d at worst, want at most %d and %d", c.name, way.name, mean, worst, way.mean, c.most)
			}
		}
	}
}

func BenchmarkSeek(b *testing.B) {
	line := crowded(b, 100_000)
	for _, way := range []struct {
		name string
		step func(i int) int
	}{{"anywhere", func(i int) int { return i * 7919 }}, {"on", func(i int) int { return i }}, {"back", func(i int) int { return -i - 1 }}} {
		b.Run(way.name, func(b *testing.B) {
			b.ReportAllocs()
			n := line.Last() + 1
			for i := range b.N {
				line.At((way.step(i)%n + n) % n)
			}
		})
	}
}

// Step by step, back and forth, or anywhere: a seek answers with the fold of all events up to
// there, and what it answered before stays as it was.
func TestEveryWayToAStepShowsTheSame(t *testing.T) {
	w, line := busy(t, 0, 250)
	forward := state.New(w.Recorder())
	want := make([]string, line.Last()+1)
	for n := range want {
		for _, e := range line.Events(n) {
			forward.Apply(e)
		}
		want[n] = forward.Line(views...)
	}
	random := rand.New(rand.NewPCG(1, 2))
	n := line.Last()
	var given []*state.State
	var at []int
	for range 3 * line.Last() {
		switch random.IntN(40) {
		case 0:
			n = random.IntN(line.Last() + 1)
		case 1, 2, 3, 4, 5, 6, 7, 8, 9, 10:
			n = min(n+1, line.Last())
		default:
			n = max(n-1, 0)
		}
		s := line.At(n)
		if got := s.Line(views...); got != want[n] {
			t.Fatalf("At(%d) = %s\nplayed forward: %s", n, got, want[n])
		}
		given, at = append(given, s), append(at, n)
	}
	for i, s := range given {
		if got := s.Line(views...); got != want[at[i]] {
			t.Fatalf("the state of step %d became %s\nit was %s", at[i], got, want[at[i]])
		}
	}
}

// Who goes back step by step folds a few hundred events a step, not those since a checkpoint:
// at all but a few steps a state just before is at hand.
func TestGoingBackStaysNearby(t *testing.T) {
	_, line := busy(t, 0, 300)
	far := 0
	for n := line.Last(); n > 0; n-- {
		line.At(n)
		line.At(n - 1)
		end, near := line.Step(n-1).End, false
		for _, s := range line.near {
			near = near || s.Seq < end && end-s.Seq <= stride
		}
		for _, p := range line.points {
			near = near || p.seq < end && end-p.seq <= 2*stride
		}
		if !near {
			far++
		}
	}
	if far > line.Last()/50 {
		t.Errorf("going back over %d steps, %d times the next state is far away", line.Last(), far)
	}
}
