package replay

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

var moreRecordings = flag.String("recordings", "", "also play the recordings that match this pattern")

var views = []View{{W: 1318, H: 500, Lang: "en"}, {W: 620, H: 240, Lang: "zh"}, {W: 360, H: 560, Lang: "en"}}

func sourceOf(rec *trace.Recorder) Source {
	return Source{Analysis: analysis.Of(rec), System: state.NewSystem(rec)}
}

func processesOf(t *testing.T, path string) []*trace.File {
	t.Helper()
	r, err := recordings.Open(t.Context(), path, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r.Processes
}

func sampleSource(t *testing.T) Source {
	return sourceOf(processesOf(t, "../../../web/samples/operator.rec")[0].Recorder)
}

// contentsFault compares the graph with a state that the player has no part in.
func contentsFault(p *Player, oracle *state.System) string {
	var want running.Contents
	if s := p.cast; s.hasQueue() {
		queue, delays := oracle.At(s.queue, uint64(p.Seq())), oracle.At(s.delays, uint64(p.Seq()))
		for _, key := range queue.Queue {
			want.Queued = append(want.Queued, s.labelOf(key))
		}
		for _, k := range queue.Keys {
			if k.Bits&trace.Processing != 0 {
				want.Held = append(want.Held, s.labelOf(k.ID))
			}
			if k.Bits&trace.Processing != 0 && k.Bits&trace.Dirty != 0 {
				want.Dirty = append(want.Dirty, s.labelOf(k.ID))
			}
		}
		waits := delays.Heap
		if oracle.Priorities(s.queue) {
			waits = delays.Sorted()
		}
		for _, w := range waits {
			want.Delayed = append(want.Delayed, s.labelOf(w.Key))
		}
	}
	got := p.Contents()
	for _, set := range [][]string{got.Held, got.Dirty, want.Held, want.Dirty} {
		slices.Sort(set)
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		return fmt.Sprintf("the graph has %+v, want %+v", got, want)
	}
	return ""
}

// pausedFault checks the painted tokens of a paused player.
func pausedFault(p *Player, oracle *state.System) string {
	const few = 3 // keys, for which the wide view has tokens everywhere
	shapes, want := p.Frame(views[0]).Shapes, p.Contents()
	in := func(zone string) []string { return motiontest.KeysIn(shapes, motiontest.Zone(shapes, zone)) }
	same := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	fromRight := slices.DeleteFunc(slices.Clone(shapes), func(s draw.Shape) bool { return s.H < diagram.SmallToken })
	slices.SortStableFunc(fromRight, func(a, b draw.Shape) int { return cmp.Or(cmp.Compare(a.Y, b.Y), cmp.Compare(b.X, a.X)) })
	lane := motiontest.KeysIn(fromRight, motiontest.Zone(shapes, "zone:queue"))
	switch n := len(lane); {
	case n < min(few, len(want.Queued)) || n > len(want.Queued) || !slices.Equal(lane, want.Queued[:n]):
		return fmt.Sprintf("the lane shows %v, want %v", lane, want.Queued)
	case !same(in(diagram.ProcessingZone), want.Held):
		return fmt.Sprintf("the workers show %v, want %v", in(diagram.ProcessingZone), want.Held)
	case len(want.Delayed) <= few && !same(in(diagram.HeapZone), want.Delayed):
		return fmt.Sprintf("the heap shows %v, want %v", in(diagram.HeapZone), want.Delayed)
	}
	total := 0
	for _, id := range p.Informers() {
		cached := len(oracle.At(id, uint64(p.Seq())).Store.Items)
		total += cached
		if id == p.Opened() && p.Counts().Cached != cached {
			return fmt.Sprintf("the cache has %d objects, want %d", p.Counts().Cached, cached)
		}
		row := motiontest.Zone(shapes, fmt.Sprint(running.InformerID, id))
		counts := func(s draw.Shape) bool {
			return s.Kind == draw.Words && s.Runs[0].Text == draw.Number(cached)+" cached" && row.Overlaps(diagram.Bounds(&s))
		}
		if row.W > 0 && !slices.ContainsFunc(shapes, counts) {
			return fmt.Sprintf("informer %d does not show %d objects", id, cached)
		}
	}
	if p.Opened() == 0 && p.Counts().Cached != total {
		return fmt.Sprintf("the caches have %d objects, want %d", p.Counts().Cached, total)
	}
	return ""
}

// playThrough plays a controller to its end in ticks of random length, with pauses and steps on the way.
func playThrough(t *testing.T, src Source, c analysis.ControllerID, speed Speed, seed uint64) {
	t.Helper()
	random, oracle := rand.New(rand.NewPCG(seed, 0)), state.NewSystem(src.Analysis.Rec)
	p, view := New(src, c), views[seed%uint64(len(views))]
	check := func(fault string) {
		t.Helper()
		if fault != "" {
			t.Fatalf("seed %d, controller %d, speed %v, event %d: %s", seed, c, speed, p.Seq(), fault)
		}
	}
	_, end := p.Span()
	p.SetSpeed(speed)
	for p.Play(); p.NeedsFrames(); {
		seq, now := p.Seq(), p.Now()
		p.Tick(time.Duration(random.Int64N(int64(time.Second) >> random.IntN(5))))
		if p.Seq() < seq || p.Now() < now || p.Now() < p.timeOf(p.Seq()) {
			check(fmt.Sprintf("the clock went from event %d at %v to %v", seq, now, p.Now()))
		}
		check(contentsFault(p, oracle))
		check(motiontest.SetFault(p.Frame(view).Shapes, oracle.Priorities(p.cast.queue)))
		if random.IntN(40) > 0 {
			continue
		}
		if all := p.Informers(); len(all) > 0 {
			p.Open(all[random.IntN(len(all))] * trace.ComponentID(random.IntN(2)))
		}
		p.Pause()
		check(pausedFault(p, oracle))
		p.Step(1)
		p.Tick(time.Minute)
		check(contentsFault(p, oracle))
		if p.Now() < end || p.Seq() < p.facts.last {
			p.Play()
		}
	}
	if p.Now() != end || uint64(p.Seq()) != src.Analysis.Rec.Len() {
		check(fmt.Sprintf("it ended at %v of %v", p.Now(), end))
	}
}

func playEveryController(t *testing.T, rec *trace.Recorder, seed uint64) {
	t.Helper()
	src := sourceOf(rec)
	for id, c := range src.Analysis.Controllers {
		if !c.Hidden && int(c.First) == id {
			for i, speed := range []Speed{Auto, 1, 60} {
				playThrough(t, src, c.First, speed, seed+uint64(id+i))
			}
		}
	}
}

func TestRecordingsHoldTheState(t *testing.T) {
	for _, pattern := range []string{"../../../web/samples/operator.rec", "../../../web/samples/case-*.rec", "../../../core/trace/testdata/*.jsonl", *moreRecordings} {
		paths, _ := filepath.Glob(pattern)
		if len(paths) == 0 && pattern != "" {
			t.Errorf("no file matches %s", pattern)
		}
		for seed, path := range paths {
			t.Run(filepath.Base(path), func(t *testing.T) {
				for _, f := range processesOf(t, path) {
					playEveryController(t, f.Recorder, uint64(seed))
				}
			})
		}
	}
	playEveryController(t, synthetic.Workload(6000), 1)
}

// The real recordings have few raised priorities, cancelled delays and ties, so this test makes random calls.
func TestRandomCallsHoldTheState(t *testing.T) {
	for seed := range uint64(12) {
		random, queue := rand.New(rand.NewPCG(seed, 1)), []string{"client-go", "priority"}[seed%2]
		world, err := sim.New(sim.Config{Queue: queue, Workers: []string{"W1", "W2", "W3"}, Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		calls := []string{"Add KEY", "Add KEY", "AddAfter KEY TIME", "AddRateLimited KEY", "run until t=NOW", "run until t=NOW"}
		if queue == "priority" {
			calls = append(calls, "Add KEY prio=5", "Add KEY prio=-100")
		}
		lines := []string{"auto on", "set duration 700ms", "set failure 0.3"}
		for i := range 150 {
			values := strings.NewReplacer("NOW", fmt.Sprint(100*(i+1), "ms"), "KEY", fmt.Sprint("web-", random.IntN(9)), "TIME", fmt.Sprint(100*(1+random.IntN(5)), "ms"))
			lines = append(lines, values.Replace(calls[random.IntN(len(calls))]))
		}
		for _, line := range lines {
			c, err := sim.ParseCommand(line)
			if err == nil {
				err = world.Do(c)
			}
			if err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
		playEveryController(t, world.Recorder(), seed)
	}
}

// A followed recording arrives in pieces that end anywhere. Here some lines are also damaged, which leaves gaps.
func TestAGrowingRecordingHoldsTheState(t *testing.T) {
	packed, err := os.ReadFile("../../../web/samples/operator.rec")
	if err != nil {
		t.Fatal(err)
	}
	unpacked, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	file, err := io.ReadAll(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	for seed := range uint64(6) {
		random, d := rand.New(rand.NewPCG(seed, 2)), trace.NewDecoder()
		d.Repair = true
		src, oracle := sourceOf(d.File().Recorder), state.NewSystem(d.File().Recorder)
		var p *Player
		for line := range bytes.Lines(file) {
			if isEvent := line[0] == '[' && line[1] != '"'; isEvent && seed > 1 && random.IntN(300) == 0 {
				line = []byte("[damaged\n")
			}
			if _, err := d.Write(line); err != nil {
				t.Fatal(err)
			}
			if src.Analysis.Update(); random.IntN(40) > 0 || len(src.Analysis.Controllers) < 3 {
				continue
			}
			if p == nil {
				p = New(src, analysis.ControllerID(1+seed%2))
				p.Follow()
			}
			p.Grow(true, false)
			p.Tick(time.Duration(random.Int64N(int64(time.Second))))
			if fault := contentsFault(p, oracle) + motiontest.SetFault(p.Frame(views[0]).Shapes, true); fault != "" && p.Condition() != Gap {
				t.Fatalf("seed %d, event %d: %s", seed, p.Seq(), fault)
			}
		}
		p.Grow(false, false)
		if p.Tick(time.Hour); p.IsPlaying() || (p.Condition() == Gap) != (seed > 1) {
			t.Errorf("seed %d: at the end, it is playing: %v, in condition %d", seed, p.IsPlaying(), p.Condition())
		}
	}
}
