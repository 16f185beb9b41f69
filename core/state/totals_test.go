package state_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/scenarios"
)

func checkTotals(t *testing.T, where string, s *state.State) {
	t.Helper()
	want := state.Totals{Adds: s.Past.Adds}
	for _, k := range s.Keys {
		want.Adds += k.Adds
		if k.Bits&trace.Dirty != 0 {
			want.Dirty++
		}
		if k.Bits&trace.Processing != 0 {
			want.Processing = append(want.Processing, k.ID)
		}
		if k.Failures > 0 {
			want.Failing++
		}
	}
	got := s.Totals()
	got.Processing = slices.Sorted(slices.Values(got.Processing))
	slices.Sort(want.Processing)
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%s, event %d: totals are %+v, but the keys give %+v", where, s.Seq, got, want)
	}
}

func TestTotalsMatchTheKeys(t *testing.T) {
	for _, lesson := range scenarios.InOrder() {
		run, err := lesson.Run(lesson.Engines[0])
		if err != nil {
			t.Fatal(err)
		}
		s := state.New(run.Recorder)
		for _, step := range run.Steps {
			before := s.Clone()
			for e := range run.Recorder.Range(s.Seq+1, step.To) {
				s.Apply(e)
			}
			checkTotals(t, lesson.ID, s)
			checkTotals(t, lesson.ID+" (an earlier copy)", before)
		}
		s.Forget(trace.NewLive(run.Recorder))
		checkTotals(t, lesson.ID+" (after Forget)", s)
	}
	for _, segments := range [][]int{{1, 2, 3}, {1, 3}, {3}} {
		system := readSystem(t, savedSegments(t, segments...))
		for seq := range system.Recorder().Len() + 1 {
			checkTotals(t, "snapshots", system.At(2, seq))
			checkTotals(t, "snapshots", system.At(3, seq))
		}
	}
}

func TestLatestMatchesASortByTime(t *testing.T) {
	for _, busyKeys := range []int{2, 200} { // with two, the last writes do not name enough items
		dice := rand.New(rand.NewPCG(60, uint64(busyKeys)))
		rec := trace.New(0)
		s := state.New(rec)
		for i := range 1000 {
			key := dice.IntN(200)
			if i > 400 {
				key %= busyKeys
			}
			op := trace.StorePut
			if dice.IntN(4) == 0 {
				op = trace.StoreDel
			}
			s.Apply(trace.Event{Op: op, Key: rec.Intern(strconv.Itoa(key)), At: int64(i)})
			want := slices.SortedFunc(slices.Values(s.Store.Items), func(a, b state.Item) int { return int(b.At - a.At) })
			if got := s.Clone().Store.Latest(16); !slices.Equal(got, want[:min(16, len(want))]) {
				t.Fatalf("%d busy keys, write %d: got %v, want the first 16 of %v", busyKeys, i, got, want)
			}
		}
	}
}
