package demo

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// oracle derives the true sentences from a trace and its state, without the graph.
type oracle struct {
	state *state.State
	times map[string][]time.Duration // of each claim
}

func claim(key, id string, args ...string) string { return fmt.Sprint(key, " ", id, args) }

func (o *oracle) read() {
	rec := o.state.Recorder()
	for e := range rec.Range(o.state.Seq+1, rec.Len()) {
		if id, args := o.meaning(e); id != "" {
			c := claim(rec.Text(e.Key), id, args...)
			o.times[c] = append(o.times[c], time.Duration(e.At)-warmUp)
		}
		o.state.Apply(e)
	}
}

// meaning judges an event by the state before it.
func (o *oracle) meaning(e trace.Event) (id string, args []string) {
	key, _ := o.state.Key(e.Key)
	_, isDelayed := o.state.Waiting(e.Key)
	actor := o.state.Recorder().ActorName(e.Actor)
	isChange := e.Op == trace.QueueAdd && actor == "h1"
	seconds := fmt.Sprint(time.Duration(e.A - e.At).Seconds())
	switch {
	case e.Op == trace.ServerPut:
		return changed, nil
	case e.Op == trace.StorePut:
		return cached, nil
	case isChange && key.Bits&trace.Dirty != 0:
		return merged, nil
	case isChange && key.Bits&trace.Processing != 0:
		return dirtied, nil
	case isChange && isDelayed:
		return bypassed, nil
	case isChange:
		return queued, nil
	case e.Op == trace.QueueGet:
		return started, []string{"worker", actor}
	case e.Op == trace.LimitForget && key.Failures > 0:
		return recovered, []string{"n", fmt.Sprint(key.Failures)}
	case e.Op == trace.WorkerEnd && o.state.Text(e.Val) == "ok":
		return succeeded, nil
	case e.Op == trace.HeapAdd && key.Failures > 1:
		return failedAgain, []string{"n", fmt.Sprint(key.Failures), "seconds", seconds}
	case e.Op == trace.HeapAdd:
		return failed, []string{"seconds", seconds}
	case e.Op == trace.LimitWhen && isDelayed:
		return failedDelayed, nil
	case e.Op == trace.QueueDone && key.Bits&trace.Dirty != 0:
		return requeued, nil
	case e.Op == trace.HeapDue:
		return retried, nil
	}
	return "", nil
}

// longestTravel is the time from the overlap through the lane to a worker.
const longestTravel = 1500 * time.Millisecond

// confirms reports whether a sentence's event occurred, as much earlier as its part of the graph lags.
func (o *oracle) confirms(s Sentence) bool {
	const spacing = 2 * minGap // the graph delays a token that would cover the one before it
	// A sentence waits for its token, and an Add reaches the gate a little early.
	earliest, latest := s.At-running.Lag-longestTravel, s.At-running.Lag+time.Second/2
	switch s.ID {
	case clicked, changed:
		s.ID = changed
		earliest, latest = s.At, s.At
	case cached:
		latest = s.At
	}
	earliest -= spacing
	return slices.ContainsFunc(o.times[claim(s.Key, s.ID, s.Args...)], func(at time.Duration) bool { return at >= earliest && at <= latest })
}

func TestSentencesAreTrue(t *testing.T) {
	examples := map[string]Sentence{}
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0))
		d := open(t, randomSettings(r))
		o := oracle{state: d.world.dropped.Clone(), times: map[string][]time.Duration{}}
		for range 400 {
			o.read()
			s := d.Sentence()
			if !o.confirms(s) || s.At > d.Now() {
				t.Fatalf("seed %d at %v: the trace does not confirm %+v", seed, d.Now(), s)
			}
			examples[s.ID] = s
			key := d.Keys()[r.IntN(len(defaultPods))]
			switch n := r.IntN(100); {
			case n < 2:
				d.Change(key)
			case n < 4:
				d.Set(randomSettings(r))
			case n < 30:
				d.StepTowards(d.Now() + time.Second)
			default:
				d.AdvanceTo(d.Now() + time.Second/2)
			}
		}
	}
	for id := range topics {
		s := examples[id]
		if scenarios.Find(s.Lesson) == nil {
			t.Errorf("%s never appeared, or has no lesson: %+v", id, s)
		}
		for _, lang := range text.Langs() {
			said := text.In(lang, id, s.Args...) + text.In(lang, id+".so", s.Args...)
			if strings.Contains(said, id) || strings.Contains(said, "{") {
				t.Errorf("%s in %s: %s", id, lang, said)
			}
		}
	}
}

func TestSentencesStayAndVary(t *testing.T) {
	all := sentences(open(t, Defaults), time.Minute)
	kinds := map[string]bool{}
	for i, s := range all[1:] {
		kinds[s.ID] = true
		stayed := s.At - max(0, all[i].At)
		least := restTime
		if s.Key == all[i].Key {
			least = glanceTime / 2 // the sentence keeps up with its key
		}
		if stayed < least || stayed > 3*readingTime || s.ID == all[i].ID && s.ID != merged {
			t.Errorf("%v replaced %v after %v", s, all[i], stayed)
		}
	}
	if len(kinds) < 7 {
		t.Errorf("a minute has only %v", kinds)
	}
}

func TestClickedPodHasPriorityUntilItIsReconciled(t *testing.T) {
	for _, key := range open(t, Defaults).Keys() {
		d := open(t, Defaults)
		d.Change(key)
		all := sentences(d, 30*time.Second)
		end := slices.IndexFunc(all, func(s Sentence) bool {
			return slices.Contains([]string{succeeded, recovered, failed, failedAgain, failedDelayed, requeued}, s.ID)
		})
		other := slices.IndexFunc(all, func(s Sentence) bool { return s.Key != key })
		opensWithTheClick := all[0].ID == clicked && (all[1].At-running.Lag).Abs() < longestTravel+glanceTime
		if !opensWithTheClick || end < 1 || other <= end {
			t.Errorf("%s: %v", key, all)
		}
	}
}

func TestFollow(t *testing.T) {
	const key = "cart"
	d := open(t, Defaults)
	d.Follow(key)
	all := sentences(d, time.Minute)
	for range 20 {
		before := d.Now()
		if now := d.Step(); d.Sentence().At <= before || now-d.Sentence().At >= tick {
			t.Fatalf("a step from %v to %v shows %v", before, now, d.Sentence())
		}
		all = append(all, d.Sentence())
	}
	isOther := func(s Sentence) bool { return s.Key != key }
	if slices.ContainsFunc(all, isOther) {
		t.Errorf("following %s: %v", key, all)
	}
	d.Follow("")
	if !slices.ContainsFunc(sentences(d, time.Minute), isOther) {
		t.Error("the key is still followed")
	}
}

// agrees reports whether a key is where a sentence says.
func agrees(s Sentence, p running.Place) bool {
	switch s.ID {
	case queued, bypassed, requeued:
		return p.Position > 0
	case merged, retried:
		return p.Dirty
	case dirtied:
		return p.Dirty && p.Worker > 0
	case started:
		return s.Args[1] == fmt.Sprint("W", p.Worker)
	case succeeded, recovered:
		return p.Worker == 0
	case failed, failedAgain, failedDelayed:
		return p.Delayed
	}
	return true
}

func TestASentenceDoesNotOutlastItsPicture(t *testing.T) {
	for seed := range uint64(12) {
		settings := Defaults
		if seed > 0 {
			settings = randomSettings(rand.New(rand.NewPCG(seed, 1)))
		}
		d := open(t, settings)
		for agreed := d.Now(); d.Now() < 2*time.Minute; d.AdvanceTo(d.Now() + 5*tick) {
			s := d.Sentence()
			if agrees(s, d.graph.Where(s.Key)) {
				agreed = d.Now()
			}
			if late := d.Now() - max(agreed, s.At); late > longestTravel+glanceTime {
				t.Fatalf("seed %d at %v: the key of %+v moved on %v ago", seed, d.Now(), s, late)
			}
		}
	}
}
