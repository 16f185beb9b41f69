package detect

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// These tests state decisions that are hard to reach with events. Package changes tests the rules on whole watches.

var start = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func seen(r *rule, kind string, level Level, path, writer string) *Observation {
	return &Observation{rule: r, Kind: kind, Level: level, found: level, Paths: []string{path}, Writers: []string{writer}}
}

func TestWhatRepeatsAnotherObservation(t *testing.T) {
	loop, slow := seen(&loopRule, KindLoop, Warning, "spec.x", "op"), seen(&loopRule, KindLoop, Note, "spec.x", "op")
	steady, rollouts := seen(&steadyRule, KindLoop, Note, "spec.y", "op"), seen(&rolloutRule, KindRollout, Warning, "spec.x", "op")
	recreations := seen(&recreateRule, KindRecreate, Warning, "", "op")
	ended := *loop
	ended.Ended = true
	for name, c := range map[string]struct {
		want         bool
		first, later *Observation
	}{
		"both have ended":              {true, &ended, &ended},
		"only the first has ended":     {false, &ended, loop},
		"creations beside a loop":      {false, loop, seen(&turnoverRule, KindRecreate, Note, "", "op")},
		"a pile beside recreations":    {false, recreations, seen(&pileRule, KindPile, Warning, "", "op")},
		"recreations after evictions":  {true, seen(&evictRule, KindRecreate, Warning, "", ""), recreations},
		"a fight beside a loop":        {false, loop, seen(&fightRule, KindFight, Note, "spec.x", "op")},
		"restarts beside a loop":       {false, loop, seen(&restartRule, KindRestart, Warning, "spec.x", "op")},
		"a field beside a warning":     {true, loop, steady},
		"a field beside a note":        {false, slow, steady},
		"a field during a deletion":    {false, seen(&stuckRule, KindStuck, Warning, "finalizer", ""), steady},
		"a slow loop in a template":    {true, rollouts, slow},
		"a fast loop in a template":    {false, rollouts, loop},
		"the removals of a loop":       {true, loop, seen(&cycleRule, KindLoop, Note, "spec.x", "")},
		"a second loop, in the status": {false, loop, seen(&loopRule, KindLoop, Warning, "status.x", "op")},
	} {
		if got := c.later.repeats(c.first); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestOnlyAShortNoteIsSteady(t *testing.T) {
	for i, o := range []*Observation{seen(&steadyRule, KindLoop, Note, "", ""), seen(&turnoverRule, KindRecreate, Warning, "", ""), seen(&stuckRule, KindStuck, Note, "", "")} {
		if o.IsSteady() != (i == 0) {
			t.Errorf("got %t for %+v", o.IsSteady(), o)
		}
	}
}

func TestALongerWatchDoesNotRuleOutPolling(t *testing.T) {
	for exemption, want := range map[string]Level{polling: Note, "unwatched": Warning} {
		if got := (&Observation{Level: Note, found: Warning, Exemption: exemption}).Found(); got != want {
			t.Errorf("%s: got %d", exemption, got)
		}
	}
}

func TestASlowLoopInManyObjects(t *testing.T) {
	for name, c := range map[string]struct {
		objects int
		change  func(o *Observation, i int)
	}{
		"wide":            {20, func(*Observation, int) {}},
		"few objects":     {9, func(o *Observation, _ int) { o.Rate = 2 }},
		"a low rate":      {19, func(*Observation, int) {}},
		"a large cluster": {200, func(o *Observation, _ int) { o.Rate = 0.1 }},
		"a short time":    {20, func(o *Observation, _ int) { o.Last = start.Add(time.Second) }},
		"Secrets":         {20, func(o *Observation, _ int) { o.Variant = "content" }},
		"gauges":          {20, func(o *Observation, _ int) { o.Exemption = "gauge" }},
		"each later":      {20, func(o *Observation, i int) { o.First, o.Last = o.First.AddDate(0, 0, i), o.Last.AddDate(0, 0, i) }},
		"each earlier":    {20, func(o *Observation, i int) { o.First, o.Last = o.First.AddDate(0, 0, -i), o.Last.AddDate(0, 0, -i) }},
	} {
		all := slices.Repeat([]Observation{{Level: Note, Exemption: polling, Rate: 0.5, First: start, Last: start.Add(time.Minute)}}, c.objects)
		for i := range all {
			c.change(&all[i], i)
		}
		if got := withWideLoops(all)[0].Level; (got == Warning) != (name == "wide") || all[0].Level != Note {
			t.Errorf("%s: got %d", name, got)
		}
	}
}

func TestATurnNeedsTwoProgramsInEitherOrder(t *testing.T) {
	known := history.Sample{Writer: "a", Value: "1"}
	for _, c := range []struct {
		writer string
		traits history.SampleTraits
		want   bool
	}{
		{"b", history.SampleTraits{}, true},
		{"a", history.SampleTraits{}, false},
		{"b", history.SampleTraits{Opaque: true}, false},
		{"b", history.SampleTraits{Follows: true}, false},
		{"", history.SampleTraits{}, false},
		{"", history.SampleTraits{Unowned: true}, true},
	} {
		other := history.Sample{Writer: c.writer, Value: "2", SampleTraits: c.traits}
		if isTurn("spec.size", known, other) != c.want || isTurn("spec.size", other, known) != c.want {
			t.Errorf("%+v: want %t", other, c.want)
		}
	}
}

// samplesOf returns the samples of values, 100 ms apart. The writers take turns.
func samplesOf(writers []string, values ...string) (all history.Samples) {
	var before uint64
	for i, value := range values {
		s := history.Sample{At: start.Add(time.Duration(i) * 100 * time.Millisecond), Writer: writers[i%len(writers)], Value: value}
		s.Before = before
		s.After = uint64(1 + slices.Index(values, value))
		before = s.After
		all = append(all, s)
	}
	return all
}

func TestLaterChangesDoNotHideOrProlongAFight(t *testing.T) {
	for name, c := range map[string]struct {
		other string
		later func(s *history.Sample, i int)
		want  int
	}{
		"one side goes on":  {"2", func(s *history.Sample, _ int) { s.Writer = "b" }, 10},
		"slow turns":        {"2", func(s *history.Sample, i int) { s.At = s.At.AddDate(0, 0, i) }, 19},
		"unfought removals": {"", func(s *history.Sample, i int) { s.At = s.At.Add(time.Duration(i) * 30 * time.Second) }, 12},
	} {
		all := samplesOf([]string{"a", "b"}, slices.Repeat([]string{"1", c.other}, 15)...)
		for i := range all[10:] {
			c.later(&all[10+i], 1+i)
		}
		if got := len(fightOver("spec.x", all)); got != c.want {
			t.Errorf("%s: the fight has %d changes, want %d", name, got, c.want)
		}
	}
}

func TestAnAnnotationThatAProgramInsistsOnIsNoRequest(t *testing.T) {
	for writer, want := range map[string]bool{"injector": false, "kubectl-annotate": true} {
		all := samplesOf([]string{writer, ""}, "1", "", "1")
		all[1].Guest = true
		all[2].At = start.Add(time.Second)
		if got := (removal{all[0], all[1], all[2]}).isRequest("metadata.annotations.x"); got != want {
			t.Errorf("%s: got %t", writer, got)
		}
	}
}

func TestTwoWritersDoNotFlap(t *testing.T) {
	if hasOneWriter(samplesOf([]string{"a", "b"}, "1", "2"), "a") {
		t.Error("b was taken for a")
	}
}

func TestWeights(t *testing.T) {
	const times, image = `"2026-03-01T12:00:00Z" "2026-03-01T12:00:20Z"`, "spec.containers[name=app].image"
	for _, c := range []struct {
		kind, path, writer, values string
		want                       weight
	}{
		{"Widget", "status.at", "op", times, routine},
		{"Widget", "data.at", "op", times, stamped},
		{"Widget", "data.at", "op", times + ` "never"`, written},
		{"Widget", "status.state", "op", `"a" "a"`, reported},
		{"Widget", "status.state", "op", `"try1" "done"`, reported},
		{"Widget", image, "op", "a b a c d", routine},
		{"Widget", image, "op", "a b a b a", written},
		{"Widget", "data.x", "kubelet", "1 2 1 2 1", alternating},
		{"Endpoints", "subsets", "kubelet", "1 2 1 2 1", routine},
	} {
		field := &history.Series{Samples: samplesOf([]string{c.writer}, strings.Fields(c.values)...)}
		if got := weigh(&history.Record{Ref: history.Ref{Kind: c.kind}, Fields: map[string]*history.Series{c.path: field}}, c.path); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}

func TestUsualPrefix(t *testing.T) {
	for prefixes, want := range map[string]string{"aab": "a", "abc": "", "aabcde": "a", "aabcdef": ""} {
		var r history.Run
		for prefix := range strings.SplitSeq(prefixes, "") {
			r = append(r, &history.Change{Traits: history.Traits{Life: &history.Life{Prefix: prefix}}})
		}
		if got := usualPrefix(r); got != want {
			t.Errorf("%s: got %q", prefixes, got)
		}
	}
}

func TestExpireKeepsWhatIsRecentOrStuck(t *testing.T) {
	s := history.New()
	d := New(s)
	s.Advance(start.Add(time.Hour + 30*time.Second))
	s.Deleting[history.Ref{Name: "a"}] = history.Deletion{Due: start}
	for path, last := range map[string]time.Time{"old": start, "new": s.Now()} {
		o := seen(&loopRule, KindLoop, Warning, path, "op")
		o.Last = last
		d.kept.add(*o)
	}
	d.Expire(s.Now())
	if all := d.Observe(); len(d.kept) != 1 || len(all) != 2 || all[0].Ended {
		t.Errorf("%d are kept, and the observations are %+v", len(d.kept), all)
	}
}

func TestOnlyANoteAboutReplacementsFollowsItsOwner(t *testing.T) {
	for i, o := range []Observation{{Variant: VariantReplaced, Level: Note}, {Variant: VariantReplaced, Level: Warning}, {Variant: VariantSteady, Level: Note}} {
		o.Kind = KindRecreate
		c := &candidate{Observation: o, family: &history.Family{Tally: history.Tally{Asked: true}}}
		follows := map[string]func(*candidate) bool{VariantReplaced: isOneRollout, VariantSteady: followsOwner}[o.Variant]
		if got := follows(c); got != (i == 0) {
			t.Errorf("%+v: got %t", o, got)
		}
	}
}
