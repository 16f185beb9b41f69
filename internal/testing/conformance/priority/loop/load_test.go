package loop

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/load"
)

const defaultLoads = 500

var loadsFlag = flag.Uint64("loads", defaultLoads, "number of random loads")

// randomLoad returns a small load. Its times are random nanoseconds, so that unrelated events do not coincide.
func randomLoad(seed uint64) load.Settings {
	r := rand.New(rand.NewPCG(seed, 0))
	oneOf := func(field string) string {
		choices := load.FieldOf(field).Choices
		return choices[r.IntN(len(choices))]
	}
	upTo := func(most time.Duration) time.Duration { return most/20 + time.Duration(r.Int64N(int64(most-most/20))) }
	offOrUpTo := func(most time.Duration) time.Duration { return time.Duration(r.IntN(2)) * upTo(most) }
	perSecond := func() float64 { return float64(1+r.IntN(160)) / 4 }

	s := load.Defaults()
	s.Objects = 1 + r.IntN(4<<r.IntN(7))
	s.Start = oneOf("start")
	s.Workers = 1 + r.IntN(8)
	s.Work = upTo(time.Second)
	s.SlowEvery = r.IntN(2) * r.IntN(20)
	s.SlowWork = upTo(5 * time.Second)
	s.Calls = float64(r.IntN(4))
	s.QPS = float64(r.IntN(2)) * perSecond()
	s.Burst = 1 + r.IntN(20)
	s.Queue = oneOf("queue")
	s.Handler = oneOf("handler")
	s.Poll = offOrUpTo(20 * time.Second)
	s.PollPriority = oneOf("poll-priority")
	s.Resync = offOrUpTo(40 * time.Second)
	s.Outage = offOrUpTo(30 * time.Second)
	s.Failures = float64(r.IntN(2) * r.IntN(60))
	s.Limiter = oneOf("limiter")
	if s.Limiter != load.DefaultLimiter {
		s.BaseDelay = upTo(time.Second)
		s.MaxDelay = upTo(20 * time.Second)
		s.BucketQPS = perSecond()
		s.BucketBurst = 1 + r.IntN(30)
	}
	s.Change = oneOf("change")
	s.Changes = r.IntN(12)
	s.ChangeAt = upTo(30 * time.Second)
	s.ChangeEvery = upTo(5 * time.Second)
	s.Duration = 30*time.Second + upTo(time.Minute)
	return s
}

func TestRandomLoadsVaryEveryField(t *testing.T) {
	for _, field := range load.Fields {
		values := map[string]bool{}
		for seed := range uint64(defaultLoads) {
			values[field.Get(new(randomLoad(seed)))] = true
		}
		if len(values) < max(2, len(field.Choices)) {
			t.Errorf("%s has only the values %v", field.Name, values)
		}
	}
}

// TestRandomLoads compares the key and the start time of every reconcile with a real controller. See turns for
// goroutines that race.
func TestRandomLoads(t *testing.T) {
	reconciles := 0
	for seed := *seedFlag; seed < *seedFlag+*loadsFlag; seed++ {
		s := randomLoad(seed)
		if problem := s.Check(); problem != nil {
			t.Fatalf("seed %d: %+v", seed, problem)
		}
		var events []load.Event
		run := load.NewRun(s)
		run.Observe = func(e load.Event) { events = append(events, e) }
		run.Advance(load.Forever, load.MaxSteps)
		result := run.Result()
		reconciles += result.Reconciles

		synctest.Test(t, func(t *testing.T) {
			if difference := runRealLoad(s, events).difference(events, result); difference != "" {
				t.Errorf("seed %d: %s\n%+v", seed, difference, s)
			}
		})
	}
	t.Logf("%d loads, %d reconciles", *loadsFlag, reconciles)
}

// isSameTime allows for the rounding of x/time/rate, which counts tokens in floating point.
func isSameTime(a, b time.Duration) bool { return (a - b).Abs() < time.Microsecond }

// difference describes the first difference from the model, or returns "".
func (r *realLoad) difference(events []load.Event, model *load.Result) string {
	starts := slices.DeleteFunc(slices.Clone(events), func(e load.Event) bool { return e.Kind != load.Started })
	for i := range min(len(starts), len(r.starts)) {
		got, want := starts[i], r.starts[i]
		if got.Key != want.Key || !isSameTime(got.At, want.At) {
			return fmt.Sprintf("reconcile %d is key %d at %v, want key %d at %v", i, got.Key, got.At, want.Key, want.At)
		}
	}
	wait, drain := r.wait, r.lastNewSuccess
	for _, at := range r.changedAt {
		wait = max(wait, r.Duration-at)
	}
	unfinished := r.Objects - len(r.succeeded)
	if unfinished > 0 {
		drain = r.Duration
	}
	switch {
	case model.Reconciles != len(r.starts):
		return fmt.Sprintf("%d reconciles, want %d", model.Reconciles, len(r.starts))
	case !isSameTime(model.Change.Wait, wait) || model.Unseen != len(r.changedAt):
		return fmt.Sprintf("wait %v with %d unseen, want %v with %d", model.Change.Wait, model.Unseen, wait, len(r.changedAt))
	case !isSameTime(model.Drain, drain) || model.Unfinished != unfinished:
		return fmt.Sprintf("drain %v with %d unfinished, want %v with %d", model.Drain, model.Unfinished, drain, unfinished)
	}
	return ""
}
