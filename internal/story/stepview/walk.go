package stepview

import (
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/listing/walk"
	"github.com/informerscope/informerscope/internal/story/timeline"
)

// Walk returns the lines that the real libraries run in step n of a timeline.
func Walk(line *timeline.Timeline, n int) *walk.Walk {
	source := line.Source()
	if !source.IsLoop() {
		before := line.At(n - 1)
		w := walk.Of(before, walk.InSourceOrder(before, line.Events(n)), Backoffs(line.World)...)
		w.Subject = line.Step(n).Subject
		if n == 0 && w.Reason == "unchanged" {
			w.Reason = "not-started"
		}
		return w
	}
	if source.World == nil {
		return &walk.Walk{Reason: "recorded", Start: walk.Moment{Seq: line.Step(n - 1).End}, End: walk.Moment{Seq: line.Step(n).End}}
	}
	m := source.Loop(n, 0)
	loop := walk.Loop{System: m.System, After: m.From, Events: source.Events(n), Backoffs: Backoffs(source.World)}
	if line == source {
		return walk.OfLoop(loop)
	}
	return walk.OfOpened(loop, line.At(n-1), line.Events(n))
}

// Backoffs returns the settings of a simulation's exponential rate limiters.
func Backoffs(world *sim.World) (all []walk.Backoff) {
	if world == nil {
		return nil
	}
	base, longest := world.Ladder()
	standard := walk.Backoff{Base: base, Max: longest}
	if world.Loop() == nil {
		return []walk.Backoff{standard}
	}
	for _, variant := range world.Loop().Program().Variants {
		for _, c := range variant.Controllers {
			if c.Base == 0 {
				all = append(all, standard)
			} else {
				all = append(all, walk.Backoff{Base: int64(c.Base), Max: int64(c.Max)})
			}
		}
	}
	return all
}
