package load_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
)

var seeds = flag.Uint64("loads", 100, "the number of random loads in each test of the advice and the notices")

// crowdedSpec is like randomSpec, but half of its loads have many workers behind a client limit.
func crowdedSpec(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 7))
	if random.IntN(2) == 0 {
		return randomSpec(seed)
	}
	return randomSpec(seed) + fmt.Sprintf(" workers=%d calls=%d.5 qps=%d", 1+random.IntN(60), random.IntN(5), 1+random.IntN(20))
}

// work has times that end at a successful reconcile, so it does not matter where a key waited.
type work struct {
	change     time.Duration // the longest, from a change
	firstRound time.Duration
	pending    time.Duration // the sum over all keys, from any reason to reconcile in the later rounds
}

// stopwatch measures the time from a key's request to the success of a reconcile that started after it.
type stopwatch struct {
	waiting, started map[int]time.Duration
	longest, sum     time.Duration
}

func newStopwatch() *stopwatch {
	return &stopwatch{waiting: map[int]time.Duration{}, started: map[int]time.Duration{}}
}

func (w *stopwatch) observe(e load.Event, isRequest bool) {
	requestedAt, isWaiting := w.waiting[e.Key]
	since, isStarted := w.started[e.Key]
	switch {
	case isRequest && !isWaiting:
		w.waiting[e.Key] = e.At
	case e.Kind == load.Started && isWaiting:
		delete(w.waiting, e.Key)
		if !isStarted {
			w.started[e.Key] = requestedAt
		}
	case e.Kind == load.Succeeded && isStarted:
		delete(w.started, e.Key)
		w.longest = max(w.longest, e.At-since)
		w.sum += e.At - since
	}
}

// stop counts the open requests up to the end of the run.
func (w *stopwatch) stop(keys int, end time.Duration) {
	for key := range keys {
		w.observe(load.Event{Kind: load.Started, Key: key, At: end}, false)
		w.observe(load.Event{Kind: load.Succeeded, Key: key, At: end}, false)
	}
}

// workOf measures a run from its events, without the measures that rank the fixes.
func workOf(s load.Settings, later, end time.Duration) work {
	s.Duration = end
	changes, first, all := newStopwatch(), newStopwatch(), newStopwatch()
	run := load.NewRun(s)
	run.Observe = func(e load.Event) {
		changes.observe(e, e.Kind == load.Changed)
		e.At = max(e.At, s.Outage)
		first.observe(e, e.Kind == load.Listed)
		all.observe(e, e.Kind <= load.Due && e.At >= later)
	}
	run.Advance(load.Forever, load.MaxSteps)
	for _, w := range []*stopwatch{changes, first, all} {
		w.stop(s.Keys(), end)
	}
	return work{changes.longest, first.longest, all.sum}
}

func isShorter(a, b time.Duration) bool { return a+a/10 < b }

func TestAdviceShortensTheWork(t *testing.T) {
	limits := map[string]int{}
	for seed := range *seeds {
		spec := crowdedSpec(seed)
		study := studied(asked(t, spec))
		for _, trial := range study.Trials {
			if trial == study.Limit {
				limits[trial.Name]++
			} else if trial.Effect != load.Helps {
				continue
			}
			later := max(study.Base.Drain, trial.Result.Drain)
			end := max(study.Base.Settings.Duration, trial.Result.Settings.Duration) + 2*study.Settings.Poll
			before, after := workOf(study.Base.Settings, later, end), workOf(trial.Result.Settings, later, end)
			isBacklogShorter := isShorter(after.firstRound, before.firstRound) || isShorter(after.pending, before.pending)
			isChangeLater := after.change > before.change*6/5+time.Second
			switch {
			case after.change != trial.Result.Finish.Time:
				t.Errorf("seed %d, %s: with %s, the change is done after %v, want %v", seed, spec, trial.Name, trial.Result.Finish, after.change)
			case !isShorter(after.change, before.change) && !isBacklogShorter, trial.Effect == load.Helps && isChangeLater:
				t.Errorf("seed %d, %s: %s only turns %v into %v", seed, spec, trial.Name, before, after)
			}
		}
	}
	if min(limits[load.MoreWorkers], limits[load.HigherQPS], limits[load.ShorterBackoff]) < 3 {
		t.Errorf("the loads have too few kinds of limit: %v", limits)
	}
}

func TestSuggestionsLeaveAMargin(t *testing.T) {
	workers := studied(asked(t, "polling")).Trial(load.MoreWorkers).Settings
	if workers.Workers != 44 {
		t.Errorf("%d workers are suggested where %.1f are busy", workers.Workers, workers.PollWorkers())
	}
	if qps := studied(asked(t, "client-limit poll=20s")).Trial(load.HigherQPS).Settings.QPS; qps != 130 {
		t.Errorf("QPS %v is suggested for 100 calls a second", qps)
	}
}

func TestAFractionOfACallIsAMean(t *testing.T) {
	r := load.Simulate(asked(t, "client-limit objects=1000 calls=0.3 reconcile=0"))
	if want := (300 - 10) * time.Second / 5; r.Drain.Round(time.Millisecond) != want {
		t.Errorf("300 calls take %v, want %v", r.Drain, want)
	}
}

// A run that is refused for its size must really be that large.
func TestTheSizeOfARunIsNotOverestimated(t *testing.T) {
	for seed := range *seeds {
		spec := crowdedSpec(seed)
		if estimated, steps := load.Sizes(asked(t, spec)); estimated > 1.05*float64(steps)+100 {
			t.Errorf("seed %d, %s: %d steps are estimated as %.0f", seed, spec, steps, estimated)
		}
	}
}

func TestALargeBurstDoesNotHideAnOverload(t *testing.T) {
	study := studied(asked(t, "client-limit objects=100 poll=10s burst=1000"))
	if !study.Base.IsEndless || study.Limit != study.Trial(load.HigherQPS) {
		t.Errorf("10 calls a second at QPS 5: endless is %v, and the limit is %+v", study.Base.IsEndless, study.Limit)
	}
}

func TestKeysInBackoffDoNotStarveBehindTheClientLimit(t *testing.T) {
	r := load.Simulate(asked(t, "outage objects=51 workers=52 reconcile=501ms handler=AddRateLimited poll=3s calls=2.5 qps=14 burst=350"))
	if r.IsStarving || r.Unfinished > 0 {
		t.Errorf("starving is %v, and %d objects are unfinished", r.IsStarving, r.Unfinished)
	}
}

func TestRetryTimingRatesNoFix(t *testing.T) {
	byChance := 0
	for minutes := 22; minutes < 42; minutes++ {
		for _, variant := range []string{"queue=priority", "queue=client-go", "change-at=1s"} {
			spec := fmt.Sprintf("outage objects=150 outage=%dm %s", minutes, variant)
			for _, trial := range studied(asked(t, spec)).Trials {
				switch {
				case trial.Effect == load.Chance:
					byChance++
				case trial.Name == load.ShorterBackoff && trial.Effect == load.Helps:
				case trial.Name == load.ShorterBackoff, trial.Effect != load.NoEffect:
					t.Errorf("%s: %s is rated %s", spec, trial.Name, trial.Effect)
				}
			}
		}
	}
	if byChance == 0 {
		t.Error("no fix depends on timing")
	}
}

func TestASlowKeyPollsLessOften(t *testing.T) {
	study := studied(asked(t, "slow-keys objects=300 workers=4 reconcile=0 slow-every=10 slow-reconcile=1m poll=2m"))
	if busy, suggested := study.Settings.PollWorkers(), study.Limit.Settings.Workers; busy != 10 || suggested != 13 {
		t.Errorf("%v workers are busy and %d are suggested, want 10 and 13", busy, suggested)
	}
	if got := loadsummary.Of(english, study); got.Backlog != "The queue never drains." || got.Cut != "" {
		t.Errorf("the headline is %q", got.Headline(english))
	}
}

func TestAControllerThatKeepsUpNeedsNoFix(t *testing.T) {
	for _, trial := range studied(asked(t, "polling objects=18 reconcile=100ms poll=5m")).Trials {
		if about := loadsummary.About(english, trial); trial.Effect == load.Helps || strings.Contains(about, "0.0") {
			t.Errorf("%s is rated %s: %s", trial.Name, trial.Effect, about)
		}
	}
}

func TestAFixSaysThatItRemovesTheBucket(t *testing.T) {
	for limiter, want := range map[string]bool{"default": true, "bucket": false, "backoff": false} {
		study := studied(asked(t, "restart objects=500 handler=AddRateLimited limiter="+limiter))
		trial := study.Trial(load.UsePriority)
		for _, got := range []string{loadsummary.TrialRow(english, trial).Label, loadsummary.Caveat(english, study, trial)} {
			if strings.Contains(got, "bucket") != want {
				t.Errorf("limiter %s: got %q", limiter, got)
			}
		}
	}
}
