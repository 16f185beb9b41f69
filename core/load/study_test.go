package load_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/internal/story/loadsummary"
	"github.com/informerscope/informerscope/internal/text"
)

var english = text.For("en").Text

// asked reads a question's name, followed by FIELD=VALUE pairs.
func asked(t testing.TB, spec string) load.Settings {
	t.Helper()
	words := strings.Fields(spec)
	question, _ := load.QuestionOf(words[0])
	s := question.Settings()
	for _, pair := range words[1:] {
		name, value, _ := strings.Cut(pair, "=")
		if problem := load.FieldOf(name).Set(&s, value); problem != nil {
			t.Fatal(problem.Say(english, name))
		}
	}
	return s
}

func studied(s load.Settings) *load.Study {
	study := load.NewStudy(s)
	for !study.IsDone() {
		study.Advance(5000)
	}
	return study
}

// The real queues gave these values, for loads from public bug reports.
func TestReportedLoads(t *testing.T) {
	const (
		fast    = "polling change-at=2400.001s duration=5000s "
		slow    = "polling objects=1065 reconcile=1.6s poll=10m change-at=3600.001s duration=6000s "
		client  = "client-limit objects=10000 change-at=1.001s duration=2100s "
		resync  = "restart objects=88 workers=1 reconcile=4ms calls=20 qps=50 burst=100 resync=5m change-at=300.001s duration=400s "
		restart = "restart reconcile=10ms change-at=1.001s duration=10m "
	)
	for spec, want := range map[string][2]int64{
		fast:                    {2100000, 2039749},
		fast + "queue=priority": {2100000, 2039749},
		fast + "queue=priority poll-priority=low": {2100000, 299},
		fast + "queue=priority start=restart":     {2100000, 299},
		fast + "workers=10":                       {210000, 149749},
		slow:                                      {1704000, 1103999},
		slow + "objects=900":                      {1440000, 839999},
		slow + "workers=10":                       {171200, 0},
		client:                                    {1998010, 1996409},
		client + "workers=16":                     {1998010, 1994009},
		resync:                                    {33204, 33203},
		resync + "queue=priority":                 {33204, 3},
		restart:                                   {25000, 23999},
		restart + "handler=AddRateLimited":        {490010, 489099},
	} {
		r := load.Simulate(asked(t, spec))
		if got := [2]int64{r.Drain.Milliseconds(), r.Change.Wait.Milliseconds()}; got != want {
			t.Errorf("%s: drain and wait are %v ms, want %v", spec, got, want)
		}
	}
}

func TestAnswers(t *testing.T) {
	for _, c := range []struct{ spec, headline, effects string }{
		{"polling", "A new object waits 34 min. The queue never drains. The workers are the limit.",
			"workers:helps poll:helps low-polls:helps priority:none"},
		{"restart", "A new object waits 4.2 min. The backlog lasts 4.2 min. The workers are the limit.",
			"workers:helps priority:helps"},
		{"client-limit", "A new object waits 6.6 min. The backlog lasts 6.6 min. The client's QPS is the limit.",
			"qps:helps calls:helps workers:none priority:none"},
		{"outage", "Recovery takes 11 min after the outage ends. The retry backoff is the limit. The new object does not wait.",
			"backoff:helps client-go:helps workers:none"},
		{"slow-keys", "A new object waits 2.3 min. The backlog lasts 2.3 min. The workers are the limit.",
			"workers:helps slow:helps priority:none"},
		{"restart reconcile=10ms handler=AddRateLimited", "A new object waits 8.2 min. The backlog lasts 8.2 min. The queue's rate limiter holds the keys back.",
			"add:helps priority:helps bucket:helps workers:none"},
		{"client-limit workers=1 reconcile=200ms", "A new object waits 6.7 min. The backlog lasts 6.7 min. The workers and the client's QPS are both limits.",
			"workers-qps:helps workers:none qps:none calls:none priority:none"},
		{"restart objects=1 reconcile=1m", "A new object gets a worker at once, but is done only after 60 s. The backlog lasts 60 s. Raising a limit did not help.",
			"workers:none priority:none"},
		{"polling objects=1065 reconcile=1.6s poll=10m workers=4",
			"The controller keeps up with its polls after a first backlog of 7.1 min. More workers would shorten it. The new object does not wait.",
			"workers:helps priority:none low-polls:none poll:none"},
		{"restart objects=10", "The backlog lasts 500 ms. The controller keeps up with this load. A new object waits 500 ms.",
			"workers:none priority:none"},
		{"polling objects=2", "The controller keeps up with its polls after a first backlog of 700 ms. The new object does not wait.",
			"workers:none priority:none low-polls:none poll:none"},
		{"polling objects=90 reconcile=1s poll=30s queue=priority start=restart poll-priority=normal",
			"Keys of a higher priority starve the others: after 19 min, 59 of 90 objects still wait. The workers are the limit. A new object waits 1 s.",
			"workers:helps poll:helps low-polls:helps client-go:mixed"},
		{"client-limit objects=120 workers=40 calls=5",
			"A new object waits 79 s for a worker, and is done after 118 s. The backlog lasts 119 s. The client's QPS is the limit.",
			"qps:helps calls:helps workers:none priority:none"},
		{"client-limit objects=120 workers=200 calls=5 poll=30s",
			"A new object gets a worker at once, but is done only after 106 s. " +
				"After 25 min, workers still wait for the client limit all the time. The client's QPS is the limit.",
			"qps:helps poll:helps calls:helps workers:none priority:none low-polls:none"},
		{"restart objects=10 resync=10h",
			"The backlog lasts 500 ms. The controller keeps up with this load. A new object waits 500 ms. " +
				"No resync ran, and a change can wait longer during one.",
			"workers:none priority:none"},
		{"restart duration=10s",
			"A new object waits at least 9 s. The backlog lasts at least 10 s. The run ends after 10 s, before the answer is complete. Set its duration to auto.",
			"priority:helps workers:unknown"},
	} {
		study := studied(asked(t, c.spec))
		var effects []string
		for _, trial := range study.Trials {
			effects = append(effects, trial.Name+":"+string(trial.Effect))
		}
		if got := loadsummary.Of(english, study).Headline(english); got != c.headline {
			t.Errorf("%s:\n got %s\nwant %s", c.spec, got, c.headline)
		}
		if got := strings.Join(effects, " "); got != c.effects {
			t.Errorf("%s:\n got %s\nwant %s", c.spec, got, c.effects)
		}
	}
}

func TestRunAtItsLimitSaysSo(t *testing.T) {
	study := studied(asked(t, "restart workers=1 reconcile=1h"))
	if got := loadsummary.Of(english, study).Headline(english); !strings.Contains(got, "waits at least 167 h") || !strings.Contains(got, "cut short after 168 h") {
		t.Errorf("the headline is %q", got)
	}
	if row := loadsummary.TrialRow(english, study.Trial(load.MoreWorkers)); row.Label != "10 workers (cut short)" || row.Backlog != "at least 168 h" {
		t.Errorf("the row is %q", row)
	}
}

func randomSpec(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 91))
	spec := fmt.Sprintf("%s objects=%d workers=%d reconcile=%dms", load.Questions[random.IntN(5)].Name, 1+random.IntN(120), 1+random.IntN(5), random.IntN(900))
	for _, option := range []string{
		"queue=priority", "start=restart", "poll-priority=low", "poll-priority=normal", "handler=AddRateLimited", "change=edit",
		"poll=#s", "poll=#s", "resync=#s", "outage=#s", "failures=#", "changes=#", "calls=2 qps=#", "burst=#0", "slow-every=#",
	} {
		if random.IntN(4) == 0 {
			spec += " " + strings.ReplaceAll(option, "#", fmt.Sprint(1+random.IntN(40)))
		}
	}
	return spec
}

// A run of Auto duration makes claims about the time after its end.
func TestClaimsHoldInALongerRun(t *testing.T) {
	endless := 0
	for seed := range uint64(150) {
		spec := randomSpec(seed)
		short := load.Simulate(asked(t, spec))
		s := short.Settings
		s.Duration = min(5*s.Duration, load.MaxDuration)
		long := load.Simulate(s)
		extra := s.Duration - short.Settings.Duration
		switch {
		case short.IsCut || short.Wait().IsLowerBound:
			t.Errorf("seed %d, %s: the answer is incomplete", seed, spec)
		case short.Change != long.Change:
			t.Errorf("seed %d, %s: the change is %v, and later %v", seed, spec, short.Change, long.Change)
		case s.IsMarginal(): // the answer says that a longer run can differ
			continue
		case short.IsEndless && (!long.IsEndless || long.Backlog < extra):
			t.Errorf("seed %d, %s: an endless backlog ends", seed, spec)
		case !short.IsEndless && long.IsEndless:
			t.Errorf("seed %d, %s: an endless backlog is missed", seed, spec)
		}
		if short.IsEndless {
			endless++
		}
	}
	if endless < 20 {
		t.Errorf("only %d loads never drain", endless)
	}
}

func TestEveryAnswerIsTranslatedAndEveryFixRuns(t *testing.T) {
	for seed := range uint64(40) {
		study := studied(asked(t, randomSpec(seed)))
		for _, lang := range text.Langs() {
			say := text.For(lang).Text
			all := fmt.Sprint(loadsummary.Of(say, study).Headline(say), loadsummary.FactsOf(say, study.Base), loadsummary.Inputs(say, &study.Settings))
			for _, trial := range study.Trials {
				row := loadsummary.TrialRow(say, trial)
				all += row.Label + row.Wait + row.Finish + row.Backlog + row.Effect + loadsummary.About(say, trial)
				if trial.Settings.Check() != nil || loadsummary.Code(&study.Settings, trial) == "" {
					t.Errorf("seed %d: the fix %s is invalid, or has no code", seed, trial.Name)
				}
			}
			if strings.Contains(strings.ReplaceAll(all, "this load.", ""), "load.") || strings.Contains(all, "{") {
				t.Errorf("seed %d, %s: %s", seed, lang, all)
			}
		}
	}
}

func TestSeriesAddUp(t *testing.T) {
	r := load.Simulate(asked(t, "restart"))
	var sum load.Sample
	for _, s := range r.Series.Samples {
		sum = load.Sample{Depth: max(sum.Depth, s.Depth), Taken: sum.Taken + s.Taken, Wait: max(sum.Wait, s.Wait), Busy: sum.Busy + s.Busy}
	}
	if want := (load.Sample{Depth: 4998, Taken: 5001, Wait: 249900 * time.Millisecond, Busy: 5001 * 100 * time.Millisecond}); sum != want {
		t.Errorf("got %+v, want %+v", sum, want)
	}
}
