//go:build !js

package walk_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/stepview"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/testing/linecheck"
)

// damaged returns a random stretch of events, with gaps if lossy is set.
func damaged(r *rand.Rand, events []trace.Event, lossy bool) []trace.Event {
	events = events[:r.IntN(len(events)+1)]
	if lossy {
		return slices.DeleteFunc(slices.Clone(events), func(trace.Event) bool { return r.IntN(4) == 0 })
	}
	return events[r.IntN(len(events)+1):]
}

func TestAnySliceOfEventsHasAWalk(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	backoff := walk.Backoff{Base: 5e6, Max: 1000e9}
	eachTimeline(linecheck.Scenarios(t), func(name string, line *timeline.Timeline) {
		for n := 1; n <= line.Last(); n++ {
			for _, lossy := range []bool{false, true} {
				where, events := fmt.Sprint(name, ", step ", n), damaged(r, line.Events(n), lossy)
				checkShape(t, where, walk.Of(line.At(n-1), events, backoff))
				checkShape(t, where, walk.Of(state.New(line.Head().Recorder()), events))
				if line.IsLoop() {
					m := line.Loop(n, 0)
					checkShape(t, where, walk.OfLoop(walk.Loop{System: m.System, After: m.From, Events: events}))
				}
			}
		}
	})
}

func TestARecordingMarksNoLines(t *testing.T) {
	for _, name := range []string{"direct", "faults", "format2", "supplement"} {
		text := must(os.ReadFile(filepath.Join("../../../core/trace/testdata", name+".jsonl")))
		rec := must(trace.ReadJSON(strings.NewReader(string(text))))
		checkShape(t, name, walk.Of(state.New(rec), rec.Since(1)))
		line := timeline.New(rec, 0, nil)
		line.CutAt("all", rec.Len(), 0)
		if w := stepview.Walk(line, 1); w.Reason != "recorded" || len(w.Stops) > 0 {
			t.Errorf("%s has %d lines and the reason %q", name, len(w.Stops), w.Reason)
		}
	}
}

func do(t *testing.T, world *sim.World, commands ...string) {
	t.Helper()
	for _, command := range commands {
		if err := world.Do(must(sim.ParseCommand(command))); err != nil {
			t.Fatal(err)
		}
	}
}

func TestALimiterWithUnknownSettingsHasNoLines(t *testing.T) {
	world := must(sim.New(sim.Config{}))
	do(t, world, "AddRateLimited a")
	rec := world.Recorder()
	for name, backoffs := range map[string][]walk.Backoff{
		"none":      nil,
		"wrong":     {{Base: 1e9, Max: 1e10}},
		"ambiguous": {{Base: 5e6, Max: 1e9}, {Base: 1e9, Max: 5e6}},
	} {
		calls := walk.Of(state.New(rec), rec.Since(1), backoffs...).Calls
		if calls[0].Remark != "limiter-unknown" || calls[1].Func.Name != "delayingType.AddAfter" {
			t.Errorf("%s: the remark is %q, and the next call is %s", name, calls[0].Remark, calls[1].Func.Name)
		}
	}
}

func TestALargeStepIsBounded(t *testing.T) {
	const objects, maxAllocations = 10_000, 50 * walk.MaxStops
	check := func(config sim.Config, each string, step ...string) {
		world := must(sim.New(config))
		for i := range objects {
			do(t, world, fmt.Sprintf(each, i))
		}
		line := timeline.New(world.Recorder(), world.Recorder().Len(), nil)
		do(t, world, step...)
		line.Cut("large", world.Now())
		var w *walk.Walk
		allocations := testing.AllocsPerRun(1, func() { w = stepview.Walk(line, 1) })
		name := config.Engine + config.Queue
		checkShape(t, name, w)
		if !w.IsCut || max(len(w.Stops), len(w.Calls)) > walk.MaxStops || allocations > maxAllocations {
			t.Errorf("%s: cut=%t, %d lines, %d calls, %.0f allocations", name, w.IsCut, len(w.Stops), len(w.Calls), allocations)
		}
	}
	for _, queue := range sim.Queues() {
		check(sim.Config{Queue: queue}, "AddAfter k%d 1s", "run until t=2s")
	}
	for _, engine := range machine.Engines {
		check(sim.Config{Engine: engine.Name, Cluster: true, Start: "list", Handlers: []string{"h=enqueue"}}, "create p%d n1", "start", "run until idle")
	}
}
