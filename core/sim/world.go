package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/sim/internal/factory"
	"github.com/informerscope/informerscope/core/sim/internal/waitingloop"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// Config makes a World. The zero value is a work queue with one worker, W1.
type Config struct {
	// Engine is "workqueue" (no informer; the default), or one of Engines.
	Engine string
	// Kind is the kind of the informer's objects, such as "Endpoints". The default is "Pod".
	Kind string
	// Start is how the reflector gets its first list: "list" (the default) or "stream".
	Start string
	// Queue is which work queue there is: "client-go" (the default), or "priority", which is
	// controller-runtime's. It goes with every engine.
	Queue string
	// Workers are the callers of Get; nil is W1, none is an empty slice.
	Workers []string
	// Handlers are "name" or "name=action": enqueue (the default where there are workers),
	// observe, assert (it panics on a DeletedFinalStateUnknown), unwrap (it takes the pod out of one),
	// or a duration that each call takes. ",resync=25s" behind it is how often this one wants a resync.
	Handlers []string
	// Indexes are a name and one of kubectl's paths, such as "image=.spec.containers[*].image".
	// "byNode=.spec.nodeName!,.metadata.name" has both values of an object, and
	// fails for one without a node: that ends the program.
	Indexes []string
	// Transform is what is done to each object before it is queued: "keep", or "drop=.spec.nodeName"
	// and "fail=.spec.nodeName=n9" beside each other, with the paths of Indexes; "" is no transform.
	Transform string
	// Seed drives all chance: jitter, failure rate, and the schedule with Shuffle.
	Seed uint64
	// Shuffle lets the seed pick among actors that are due at the same time.
	Shuffle bool
	// Cluster puts an API server into the World; else Effects go out and answers come in.
	Cluster bool
	// Resync is how often handlers hear the whole store again; 0 is never.
	Resync time.Duration
	// CustomResync has the resync periods of the factory's informers by kind, like WithCustomResyncConfig.
	// Other kinds get Resync. An entry for Kind must equal Resync, and other kinds then get the entry for "".
	CustomResync map[string]time.Duration
	// Base and Max of the exponential limiter; 0 is 5 ms and 1000 s.
	Base, Max time.Duration
	// FastSlow replaces the exponential limiter with an ItemFastSlowRateLimiter, unless it is zero.
	FastSlow state.FastSlow
	// Channels simulates waitingForAddCh and waitingLoop in client-go's queue, and asks diagrams to
	// show the channels of each listener.
	Channels bool
	// Pages is how many objects a page of a LIST has, small for 500 as client-go asks for, at an
	// API server without watch cache; 0 is a server that sends all in one.
	Pages int
	// QPS and Burst of a token bucket beside it; QPS 0 is no bucket.
	QPS   float64
	Burst int
	// Detector compares what the informer has handed on with copies, once a second, and ends
	// the program when somebody has changed an object of the cache.
	Detector bool
	// MaxEvents is how many events the Recorder keeps; 0 is all. A World that forgets keeps no
	// log of its commands either: there is no beginning to replay from.
	MaxEvents int
	// Structure is "DeltaFIFO" or "Indexer". The World then has only that structure, and its commands are
	// those of Methods. Of the fields above, Kind, MaxEvents and an Indexer's Indexes apply.
	Structure string
	// Known are the first objects of the Indexer, or of the DeltaFIFO's knownObjects: "a", "ns/b@7/n1".
	Known []string
	// NoKnownObjects leaves the DeltaFIFO's knownObjects nil.
	NoKnownObjects bool
	// LegacySync turns the DeltaFIFO's EmitDeltaTypeReplaced off.
	LegacySync bool
	// Program declares kinds, objects and controllers in the scenario language. If it is set, the World
	// simulates a controller-runtime manager. Engine then defaults to the newest and Queue to
	// "priority". Seed, Shuffle, Resync and MaxEvents apply, and the other fields above do not.
	Program string
	// Variant is the variant of Program that is deployed at first; "" is the original.
	Variant string

	parsed *script.Program // saves parsing Program again in a replay
	audit  bool            // the World serves an exploration of Program and records no events
}

// Engines returns the names of the engines, the oldest first.
func Engines() []string { return machine.EngineNames() }

// Newest is the name of the default engine, which is that of the newest tested client-go.
func Newest() string { return machine.Newest().Name }

// World owns the machines and all time. It is not safe for concurrent use.
type World struct {
	cfg Config
	rec *trace.Recorder
	tap trace.Tap // steps and what workers do

	now    int64
	order  uint64 // of the next actor to become ready
	acts   uint64 // actions so far
	asks   asks   // of the program that runs
	rand   machine.Rand
	actors []*actor
	log    []Timed
	noted  effort // before the last entry of log
	result string

	most     uint64 // events, and nobody acts any more; 0 is no bound
	unlogged bool   // events are forgotten, so there is no log
	crashed  bool   // by a panic: nobody acts any more
	draining bool   // somebody waits inside ShutDownWithDrain

	q     workQueue
	limit machine.Limiter[string]

	bucket interface{ Token() machine.Time } // inside limit; nil when there is none

	waitingLoop *waitingloop.Loop // nil unless Config.Channels applies to the queue
	factory     factory.Factory
	others      []*otherKind

	workers []*worker
	auto    bool
	takes   time.Duration // how long a pass of the default script takes
	fails   float64       // how often it fails
	failsIf func(key string) bool

	inf any // see informerOf; nil in a workqueue world

	lone loneStructure // replaces the informer if there is a Config.Structure

	loop *engine.Engine // replaces the queue, the workers and the informer if there is a Program

	check  *trace.Checker
	broken []string
	after  func() // tests look at every step
}

// New returns a World at time 0. It fails on an unknown engine, start, index or handler.
func New(cfg Config) (*World, error) {
	if cfg.Program != "" {
		cfg.Engine, cfg.Queue, cfg.Workers = cmp.Or(cfg.Engine, Newest()), cmp.Or(cfg.Queue, PriorityQueue), []string{}
	}
	if cfg.Structure != "" {
		cfg.Engine, cfg.Workers = StructureEngine(cfg.Structure), []string{}
	}
	if cfg.Engine == "" {
		cfg.Engine = "workqueue"
	}
	if cfg.Start == "" {
		cfg.Start = "list"
	}
	if cfg.Queue == "" {
		cfg.Queue = ClientGoQueue
	}
	if !slices.Contains(Queues(), cfg.Queue) {
		return nil, fmt.Errorf("sim: unknown queue %q: expected %s", cfg.Queue, either(Queues()))
	}
	if cfg.FastSlow != (state.FastSlow{}) && !cfg.FastSlow.Valid() {
		return nil, fmt.Errorf("sim: limiter %s: expected positive values, with slow longer than fast", cfg.FastSlow)
	}
	if cfg.Base == 0 {
		cfg.Base = defaultBase
	}
	if cfg.Max == 0 {
		cfg.Max = defaultMax
	}
	if cfg.Workers == nil {
		cfg.Workers = []string{"W1"}
	}
	w := &World{cfg: cfg, rec: trace.New(cfg.MaxEvents), asks: asks{cfg.Start, cfg.Pages, cfg.Resync}, rand: machine.Rand(cfg.Seed), takes: time.Second, unlogged: cfg.MaxEvents > 0}
	w.tap = w.rec.AddPart("world", "world")
	if cfg.Kind != "" {
		w.rec.AddPart(cfg.Kind, trace.ObjectKind)
	}
	if cfg.Program != "" {
		if err := w.newLoop(); err != nil {
			return nil, err
		}
		w.check, w.unlogged = trace.NewChecker(w.rec), w.unlogged || cfg.audit
		w.settle()
		return w, nil
	}
	w.newQueue()
	switch e := machine.EngineNamed(cfg.Engine); {
	case cfg.Structure != "":
		if err := w.newStructure(); err != nil {
			return nil, err
		}
	case cfg.Engine == "workqueue":
	case e == nil:
		return nil, fmt.Errorf("sim: unknown engine %q: expected workqueue, %s", cfg.Engine, either(Engines()))
	default:
		w.cfg.Engine = e.Name
		var server *cluster.Cluster
		if cfg.Cluster {
			server = cluster.New(w.rec.AddPart("server", "server"), 0)
		}
		if err := w.newInformer(e, server); err != nil {
			return nil, err
		}
	}
	if cfg.Start != "list" && cfg.Start != "stream" {
		return nil, fmt.Errorf("sim: unknown start %q: expected list or stream", cfg.Start)
	}
	for _, name := range w.cfg.Workers {
		w.addWorker(name)
	}
	w.check = trace.NewChecker(w.rec)
	w.refresh()
	return w, nil
}

// Recorder is where the events are. Read it between commands only.
func (w *World) Recorder() *trace.Recorder { return w.rec }

// Bound lets nobody act any more, and no command repeat, once there are so many events: however much a
// script asks for, it comes to an end.
func (w *World) Bound(events uint64) { w.most = events }

func (w *World) full() bool { return w.most > 0 && w.rec.Len() >= w.most }

// Config returns the configuration with its defaults filled in.
func (w *World) Config() Config { return w.cfg }

// Ladder is the first and the longest wait of AddRateLimited, in ns.
func (w *World) Ladder() (first, longest int64) {
	if l := w.cfg.FastSlow; l.Valid() {
		return int64(l.Fast), int64(l.Slow)
	}
	return int64(w.cfg.Base), int64(w.cfg.Max)
}

// Now is the virtual time in ns since the start.
func (w *World) Now() int64 { return w.now }

// Result is what the last command gave: Get the key, "blocked" or "shutdown"; a read
// "p1@5" or "NotFound"; ShutDownWithDrain "blocked" or "returned"; run until the time it
// took, in ns; others "".
func (w *World) Result() string { return w.result }

// Cluster is the API server inside the World; nil when live or without an informer.
func (w *World) Cluster() *cluster.Cluster {
	if w.inf == nil {
		return nil
	}
	return informerOf(w).server
}

// MaxBroken bounds how many broken promises are listed.
const MaxBroken = 1000

// Invariants returns the sentences of the promises that were broken so far; each is also
// a trace.Broken event.
func (w *World) Invariants() []string { return w.broken }

// began records that a step begins: what for the reader, by the actor that acts.
func (w *World) began(actor uint16, what string) {
	if w.cfg.audit {
		return
	}
	w.rec.At, w.rec.Actor = w.now, actor
	w.tap.Begin()
	// trace: step
	w.tap.Note(trace.Step, 0, what, 0, 0)
}

// settle is called after every step: who can act now, and is every promise kept?
func (w *World) settle() {
	if f := informerOf(w); f != nil && f.fifo.SyncEdge() {
		f.markSynced()
	}
	if w.loop != nil {
		w.adoptActors()
	}
	w.refresh()
	for _, b := range w.check.Follow() {
		if len(w.broken) < MaxBroken {
			w.broken = append(w.broken, string(b.Promise))
		}
		w.tap.Begin()
		// trace: broken
		w.tap.Note(trace.Broken, b.Key, string(b.Promise), 0, 0)
	}
	w.rec.Actor = 0
	if w.after != nil {
		w.after()
	}
}
