package trial

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
)

const seeds = 12

var allParts = []running.Part{running.InformerPart, running.QueuePart, running.DirtyPart, running.ProcessingPart, running.HeapPart, running.IndexPart}

// span is a reconcile, as the events of a run tell it.
type span struct {
	key, worker string
	from, to    time.Duration
	failed      bool
	*running.Task
}

// history is a whole run. It is read from the trace, so it does not depend on the meter.
type history struct {
	spans       []*span
	longest     int // queue
	mostOfOne   int // entries of one key in the queue
	adds        int
	changeTimes map[string][]time.Duration
}

func finish(r *Run) {
	for at, ok := r.Next(); ok; at, ok = r.Next() {
		r.AdvanceTo(at)
	}
}

func historyOf(s *Script, isOn bool) history {
	r := NewRun(s, isOn)
	finish(r)
	h := read(r.world.Recorder(), warmUp)
	i := 0
	for e := range r.world.Recorder().Range(1, r.world.Recorder().Len()) {
		if e.Op == trace.QueueGet {
			h.spans[i].Task = r.tasks[e.Seq]
			i++
		}
	}
	return h
}

func read(rec *trace.Recorder, start time.Duration) history {
	h, open := history{changeTimes: map[string][]time.Duration{}}, map[uint16]*span{}
	var queue []string
	for e := range rec.Range(1, rec.Len()) {
		at, key := time.Duration(e.At)-start, rec.Text(e.Key)
		if at < 0 {
			continue
		}
		switch e.Op {
		case trace.ServerPut:
			h.changeTimes[key] = append(h.changeTimes[key], at)
		case trace.QueueAdd:
			h.adds++
		case trace.QueueGet:
			queue = queue[1:]
			open[e.Actor] = &span{key: key, worker: rec.ActorName(e.Actor), from: at}
			h.spans = append(h.spans, open[e.Actor])
		case trace.LimitWhen:
			open[e.Actor].failed = true
		case trace.QueueDone:
			open[e.Actor].to = at
		}
		if e.Op.Bits() && e.Pushed() {
			queue = append(queue, key)
			h.longest = max(h.longest, len(queue))
			h.mostOfOne = max(h.mostOfOne, len(queue)-len(slices.DeleteFunc(slices.Clone(queue), func(k string) bool { return k == key })))
		}
	}
	return h
}

func (h history) of(key string) []*span {
	return slices.DeleteFunc(slices.Clone(h.spans), func(s *span) bool { return s.key != key })
}

// results returns the versions of a key in the order in which their reconciles ended.
func (h history) results(key string) (versions []int) {
	spans := h.of(key)
	slices.SortStableFunc(spans, func(a, b *span) int { return int(a.to - b.to) })
	for _, s := range spans {
		versions = append(versions, s.Version)
	}
	return versions
}

func (h history) overlaps() (n int) {
	for i, s := range h.spans {
		if slices.ContainsFunc(h.spans[:i], func(earlier *span) bool { return earlier.key == s.key && earlier.to > s.from }) {
			n++
		}
	}
	return n
}

func eachSeed(t *testing.T, part running.Part, check func(t *testing.T, s *Script, without, with history)) {
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := NewScript(part, seed)
			without, with := historyOf(s, false), historyOf(s, true)
			if !reflect.DeepEqual(without.changeTimes, with.changeTimes) || len(with.changeTimes) == 0 {
				t.Fatalf("the runs have other changes: %v and %v", without.changeTimes, with.changeTimes)
			}
			check(t, s, without, with)
		})
	}
}

func TestWithoutAnInformerTheControllerListsAgainAndSeesChangesLate(t *testing.T) {
	eachSeed(t, running.InformerPart, func(t *testing.T, s *Script, without, with history) {
		listed, latest := len(s.Pods), time.Duration(0)
		if len(without.spans) != listed+len(s.Changes) || len(with.spans) != len(without.spans) {
			t.Fatalf("%d and %d reconciles, want one for each Pod and each change", len(without.spans), len(with.spans))
		}
		for i, c := range s.Changes {
			polled, watched := without.spans[listed+i], with.spans[listed+i]
			if nextPoll := c.At.Truncate(pollPeriod) + pollPeriod; polled.key != c.Key || polled.from != nextPoll {
				t.Errorf("%+v is seen as %+v, want it at the poll at %v", c, polled, nextPoll)
			}
			if watched.key != c.Key || watched.from != c.At {
				t.Errorf("with an informer, %+v is seen as %+v", c, watched)
			}
			latest = max(latest, polled.from-c.At)
		}
		off, on := Measure(s, false), Measure(s, true)
		if polls := int(off.Length/pollPeriod) + 1; off.Requests != polls || polls < 5 || off.LongestWait != latest || latest < pollPeriod*3/4 {
			t.Errorf("the totals of %d polls and a wait of %v are %+v", polls, latest, off)
		}
		if got := requestsOf(s, true); len(got) != 2 || on.Requests != 2 || on.LongestWait != 0 {
			t.Errorf("with an informer, the requests are %q and the totals %+v", got, on)
		}
	})
}

func TestAPollSeesOnlyTheNewestVersion(t *testing.T) {
	s := NewScript(running.InformerPart, 1)
	first := s.Changes[0]
	s.Click(Change{first.At + time.Second, first.Key})
	if without, with := historyOf(s, false).results(first.Key), historyOf(s, true).results(first.Key); !slices.Equal(without, []int{1, 3}) || !slices.Equal(with, []int{1, 2, 3}) {
		t.Errorf("the poll reconciles the versions %v, and the handler %v", without, with)
	}
}

func TestBothRunsHaveTheSameWorkers(t *testing.T) {
	for _, part := range allParts {
		eachSeed(t, part, func(t *testing.T, s *Script, _, _ history) {
			if off, on := len(NewRun(s, false).busy), len(NewRun(s, true).busy); off != on {
				t.Errorf("part %d has %d workers, and then %d", part, off, on)
			}
		})
	}
}

func TestWithoutAQueueTheSlowObjectBlocksTheHandler(t *testing.T) {
	eachSeed(t, running.QueuePart, func(t *testing.T, s *Script, without, with history) {
		slow := without.spans[0]
		if slow.key != "db" || without.longest != len(s.Changes)-1 || without.spans[1].from != slow.to {
			t.Errorf("%d of %d notifications wait behind %s", without.longest, len(s.Changes)-1, slow.key)
		}
		if with.adds != len(s.Changes) || len(with.spans) != len(s.Changes) {
			t.Errorf("%d Adds and %d reconciles, but merging belongs to the next stop", with.adds, len(with.spans))
		}
		off, on := Measure(s, false), Measure(s, true)
		if off.MostPending != without.longest || off.HandlerBusy != off.Length-slow.from || on.MostPending != 0 || on.HandlerBusy != 0 {
			t.Errorf("the totals are %+v and %+v", off, on)
		}
	})
}

func TestNoKeyChangesDuringItsReconcileBeforeTheProcessingSet(t *testing.T) {
	for _, part := range []running.Part{running.QueuePart, running.DirtyPart} {
		eachSeed(t, part, func(t *testing.T, s *Script, _, with history) {
			for _, r := range with.spans {
				if slices.ContainsFunc(with.changeTimes[r.key], func(at time.Duration) bool { return at > r.from && at <= r.to }) {
					t.Errorf("part %d: %s changes during %+v", part, r.key, r)
				}
			}
		})
	}
}

func TestWithoutADirtySetABusyKeyFillsTheQueue(t *testing.T) {
	eachSeed(t, running.DirtyPart, func(t *testing.T, s *Script, without, with history) {
		at := slices.IndexFunc(s.Changes, func(c Change) bool { return c.Key == "cart" })
		if len(without.spans) != len(s.Changes) || without.spans[at].key != "cart" || without.mostOfOne < 6 {
			t.Errorf("%d reconciles for %d changes, with at most %d of one key in the queue", len(without.spans), len(s.Changes), without.mostOfOne)
		}
		if with.mostOfOne != 1 || with.adds != len(s.Changes) {
			t.Errorf("with the set, %d Adds put a key in the queue %d times at once", with.adds, with.mostOfOne)
		}
		off, on := Measure(s, false), Measure(s, true)
		if off.Reconciles != len(without.spans) || on.Reconciles != len(with.spans) || off.SubjectWait != without.spans[at].from-s.Changes[at].At {
			t.Errorf("the totals are %+v and %+v", off, on)
		}
		if 2*on.Reconciles > off.Reconciles || 3*on.SubjectWait > off.SubjectWait {
			t.Errorf("the set makes little difference: %+v and %+v", off, on)
		}
	})
}

func TestWithoutAProcessingSetTheOlderResultIsWrittenLast(t *testing.T) {
	eachSeed(t, running.ProcessingPart, func(t *testing.T, s *Script, without, with history) {
		if got := without.results("web"); without.overlaps() != 2 || !slices.Equal(got, []int{3, 2, 5, 4}) {
			t.Errorf("%d overlaps, and the results %v", without.overlaps(), got)
		}
		if got := with.results("web"); with.overlaps() != 0 || !slices.Equal(got, []int{2, 3, 4, 5}) || with.spans[1].from != with.spans[0].to {
			t.Errorf("with the set, %d overlaps, and the results %v", with.overlaps(), got)
		}
		off, on := Measure(s, false), Measure(s, true)
		if got := [...]int{off.Overlaps, off.StaleResults, on.Overlaps, on.StaleResults}; got != [...]int{2, 2, 0, 0} {
			t.Errorf("the totals are %v", got)
		}
	})
}

func TestWithoutADelayHeapAFailingKeyKeepsTheWorkerBusy(t *testing.T) {
	eachSeed(t, running.HeapPart, func(t *testing.T, s *Script, without, with history) {
		for i, next := range without.spans[1:] {
			if next.from != without.spans[i].to {
				t.Errorf("the worker is idle before %+v", next)
			}
		}
		attempts, wait := with.of("db"), firstBackoff
		for i, next := range attempts[1:] {
			if !attempts[i].failed || next.from-attempts[i].to != wait {
				t.Errorf("with the heap, retry %d waits %v, want %v", i+1, next.from-attempts[i].to, wait)
			}
			wait *= 2
		}
		off, on := Measure(s, false), Measure(s, true)
		if off.Failures != len(without.of("db"))-1 || on.Failures != len(attempts)-1 || on.Failures < 3 || off.Failures < 2*on.Failures {
			t.Errorf("%d failures without the heap, and %d with it", off.Failures, on.Failures)
		}
		if off.Busy != off.Length-s.Changes[0].At || 2*on.Busy > on.Length {
			t.Errorf("the totals are %+v and %+v", off, on)
		}
	})
}

func TestWithoutAnIndexALookupVisitsEveryPod(t *testing.T) {
	eachSeed(t, running.IndexPart, func(t *testing.T, s *Script, without, with history) {
		for i, scan := range without.spans {
			indexed := with.spans[i]
			onNode := slices.DeleteFunc(slices.Clone(s.Pods), func(key string) bool { return nodeOf(key) != nodeOf(scan.key) })
			if !slices.Equal(scan.Visited, s.Pods) || !slices.Equal(scan.Found, onNode) {
				t.Errorf("the scan for %s is %+v", scan.key, scan.Task)
			}
			if !slices.Equal(indexed.Visited, onNode) || !slices.Equal(indexed.Found, onNode) {
				t.Errorf("the lookup for %s is %+v, want only %v", indexed.key, indexed.Task, onNode)
			}
		}
		off, on := Measure(s, false), Measure(s, true)
		if off.Visited != len(s.Changes)*len(s.Pods) || on.Visited != on.Found || on.Found != off.Found || on.Found == 0 {
			t.Errorf("the totals are %+v and %+v", off, on)
		}
	})
}

// clickAround adds clicks to a script while its run goes on, some in bursts and some at the times of other events.
func clickAround(r *Run, seed uint64, clicks int) {
	random := rand.New(rand.NewPCG(seed, 0))
	for range clicks {
		switch next, ok := r.Next(); random.IntN(3) {
		case 0:
			r.AdvanceTo(r.Now() + time.Duration(random.IntN(1500))*time.Millisecond)
		case 1:
			if ok {
				r.AdvanceTo(next)
			}
		}
		r.script.Click(Change{r.Now(), r.Pods()[random.IntN(len(r.Pods()))]})
		r.AdvanceTo(r.Now())
	}
}

func TestAReplayHasTheReadersClicks(t *testing.T) {
	for _, part := range allParts {
		for seed := range uint64(4) {
			s, isOn := NewScript(part, seed), seed%2 == 0
			live, replayed := NewRun(s, isOn), NewRun(s, isOn)
			clickAround(live, seed, 25)
			finish(live)
			finish(replayed)
			got, want := read(replayed.world.Recorder(), warmUp), read(live.world.Recorder(), warmUp)
			if !reflect.DeepEqual(got, want) || live.meter.Totals != replayed.meter.Totals {
				t.Errorf("part %d, seed %d: the replay has %+v, want %+v", part, seed, replayed.meter.Totals, live.meter.Totals)
			}
			if part == running.InformerPart { // it has no workqueue yet
				continue
			}
			if with := historyOf(s, true); with.overlaps() > 0 || with.mostOfOne > 1 || Measure(s, true).StaleResults > 0 {
				t.Errorf("part %d, seed %d: the real queue has a key twice", part, seed)
			}
		}
	}
}

func TestAQueueWithoutItsDirtySetHasALimit(t *testing.T) {
	s := NewScript(running.DirtyPart, 1)
	scripted, taken := len(s.Changes), 0
	for range 10_000 {
		if s.Click(Change{time.Second, "web"}) {
			taken++
		}
	}
	if longest := historyOf(s, false).longest; taken != MaxClicks || longest <= MaxClicks || longest > scripted+MaxClicks {
		t.Errorf("%d clicks were taken, and the queue held %d keys", taken, longest)
	}
}

func TestAChangeSkipsTheBackoff(t *testing.T) {
	for seed := range uint64(seeds) {
		s := NewScript(running.HeapPart, seed)
		duringBackoff := historyOf(s, true).spans[0].to + firstBackoff/4
		s.Click(Change{duringBackoff, s.Subject})
		if second := historyOf(s, true).spans[1]; second.key != s.Subject || second.from != duringBackoff {
			t.Errorf("seed %d: after a change at %v comes %+v", seed, duringBackoff, second)
		}
	}
}
