package demo

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

const (
	// The backoff is much longer than client-go's, so that keys stay in the delay heap long enough to be seen.
	firstBackoff = 4 * time.Second
	maxBackoff   = 16 * time.Second

	// minGap separates automatic changes, so that their tokens do not overlap.
	minGap = 220 * time.Millisecond

	// The warm-up ends with a lull, so that the first frame has one change to follow.
	lull        = 5 * time.Second
	firstChange = warmUp - 100*time.Millisecond

	// keptEvents covers more than running.Lag at any settings.
	keptEvents = 2048

	never = time.Duration(math.MaxInt64)
)

// world is the simulated cluster and controller, with a source of automatic changes.
type world struct {
	sim      *sim.World
	keys     []string
	writes   map[string]int // by key
	settings Settings
	dropped  *state.State // the result of the events that the recorder has dropped

	rand       machine.Rand
	lastChange time.Duration
	gapPercent time.Duration // the random part of the next gap, as a percentage of its mean
}

func newWorld(seed uint64) (*world, error) {
	simulated, err := sim.New(sim.Config{
		Engine: sim.Newest(), Cluster: true, Seed: seed,
		Handlers: []string{"h1=enqueue"}, Indexes: []string{"byNode=.spec.nodeName"},
		Base: firstBackoff, Max: maxBackoff, MaxEvents: 4 * keptEvents,
	})
	if err != nil {
		return nil, err
	}
	return &world{sim: simulated, writes: map[string]int{}, dropped: state.New(simulated.Recorder()), rand: machine.Rand(^seed)}, nil
}

// start creates the Pods and starts the controller.
func (w *world) start(pods []pod) {
	for i, p := range pods {
		create := write("create", p.key)
		create.Node = "node-" + strconv.Itoa(nodeOf(i))
		w.do(create)
		w.writes[p.key]++
		w.keys = append(w.keys, p.key)
	}
	w.do(sim.Command{Verb: "start"})
	w.do(sim.Command{Verb: "auto", Text: "on"})
}

// nodeOf spreads the Pods evenly, but not by ordinal, so that the index does not look like a copy of the cache.
func nodeOf(pod int) int { return [MaxNames]int{1, 2, 2, 3, 1, 3, 1, 2, 1, 3, 3, 2}[pod] }

func (w *world) change(key string) {
	w.do(write("update", key))
	w.writes[key]++
}

func write(verb, key string) sim.Command {
	if namespace, name, ok := strings.Cut(key, "/"); ok {
		return sim.Command{Verb: verb, NS: namespace, Name: name}
	}
	return sim.Command{Verb: verb, Name: key}
}

// do runs a command and everything that follows from it without delay.
func (w *world) do(c sim.Command) {
	err := w.sim.Do(c)
	if err == nil {
		err = w.sim.Run("idle")
	}
	if err != nil {
		panic("demo: " + err.Error()) // names and settings have been checked
	}
}

func (w *world) now() time.Duration { return time.Duration(w.sim.Now()) }

func (w *world) set(s Settings) {
	w.settings = s
	w.do(sim.Command{Verb: "set", Text: "duration", After: s.Takes})
	w.do(sim.Command{Verb: "set", Text: "failure", Value: s.Failing})
	w.do(sim.Command{Verb: "set", Text: "workers", Value: float64(s.Workers)})
}

// nextChange returns the time of the next automatic change, or never.
func (w *world) nextChange() time.Duration {
	perHour := time.Duration(math.Round(w.settings.Changes * 3600))
	if perHour == 0 {
		return never
	}
	gap := minGap + (time.Hour/perHour-minGap)*w.gapPercent/100
	at := max(w.now(), w.lastChange+gap.Round(tick))
	if at > firstChange-lull && at < firstChange {
		return firstChange
	}
	return at
}

func (w *world) advanceTo(t time.Duration) {
	for at := w.nextChange(); at <= t; at = w.nextChange() {
		w.sim.AdvanceTo(int64(at))
		w.change(w.keys[w.rand.Below(int64(len(w.keys)))])
		w.lastChange = at
		w.gapPercent = time.Duration(w.rand.Below(201))
	}
	w.sim.AdvanceTo(int64(t))
}

// forget drops old events, and the texts and objects that only they use.
func (w *world) forget() {
	rec := w.sim.Recorder()
	if rec.Len() < rec.Oldest()+2*keptEvents {
		return
	}
	oldest := rec.Len() - keptEvents
	for e := range rec.Range(rec.Oldest(), oldest-1) {
		w.dropped.Apply(e)
	}
	live := trace.NewLive(rec)
	w.dropped.Mark(live)
	rec.Forget(oldest, live)
}
