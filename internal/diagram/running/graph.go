// Package running is the graph of an informer and a workqueue in continuous time.
//
// A change reaches the workqueue in an instant. To make that visible, the graph has three clocks: the API server
// is drawn as it is now, the cache as it was a moment ago, and the workqueue as it was [Lag] ago. Each part is
// exact for its own time, and tokens travel between them. The stages run one way:
//
//  1. Plan. Each event gets its time on its part's clock, and possibly a trip (plan*.go, trip.go).
//  2. Apply. A part changes when its clock reaches the event (server.go, cache.go, workqueue.go).
//  3. Place. Boxes and tracks depend only on the view, the number of workers and the measured names (names.go,
//     place*.go).
//  4. Paint. Only what has changed is drawn again (paint*.go).
//
// A graph that follows a simulation expects client-go's queue, and an informer that takes no time and has one handler.
//
// The graph of real objects ([NewLive]) also shows their states (facts.go, paint_state.go). With several informers,
// it draws a chain of owners, with one column for each kind and one row for each top owner (chain*.go, *_chain*.go).
//
// The graph of a recording ([NewRecorded]) draws a whole controller: several informers, either queue, and the writes.
// Its caller gives each event a playing time (cue*.go), and it can start from any state (recorded*.go).
//
// The graph of the tour ([NewTour]) has only some of the parts, and one of them can be off (*tour*.go).
package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram"
)

// How long after a change its token reaches each part.
const (
	reflectorLag = 550 * time.Millisecond
	cacheLag     = 1700 * time.Millisecond
	handlerLag   = 1800 * time.Millisecond
	// Lag is how long after the API server the workqueue is drawn.
	Lag = 2800 * time.Millisecond
)

// Motion says how much moves.
type Motion int

// The amounts of motion.
const (
	Full   Motion = iota
	Sparse        // fewer tokens in transit and fewer dots, for a slow renderer
	None          // no trips, and every part is drawn as it is now
)

// Graph follows the events of one recorder. It is not safe for concurrent use.
type Graph struct {
	// Notify, if set, is called by Advance when the graph shows something, in the order of Happening.At.
	Notify func(Happening)

	now        time.Duration
	restsAt    time.Duration // the end of the last trip or mark
	happened   []Happening
	objects    *objects
	plan       plan
	server     server
	cache      cache
	queue      drawnQueue
	stations   stations
	painter    *painter
	recorded   *recorded // nil for a simulation
	chain      *chain    // nil unless the informers are drawn as a chain of owners
	tour       *tour     // nil unless it is a stop of the tour
	like       *Graph    // whose colours it uses, or nil
	neverFails bool      // see SetFailures
}

// New returns a graph that has not read any event of rec.
func New(rec *trace.Recorder) *Graph {
	g := &Graph{objects: newObjects(), cache: newCache()}
	g.plan = plan{feeds: []*feed{{Feed: Feed{Rec: rec}}}, objects: g.objects}
	return g
}

// Own names the owner of a key, which decides its colour. Call it before the key's first event.
// Keys without an owner share the colour of their namespace.
func (g *Graph) Own(key, owner string) {
	if g.chain == nil {
		g.objects.meet(key, owner).used = g.now
	}
}

// Legend returns the colours of the keys. See Token for their labels.
func (g *Graph) Legend() *diagram.Legend { return &g.objects.legend }

// SetWorkers says how many workers there are from a time on, and how long a reconcile takes.
func (g *Graph) SetWorkers(at time.Duration, n int, takes time.Duration) {
	g.plan.read()
	if g.plan.workers == 0 {
		g.queue.size = n
	}
	g.plan.setWorkers(at, n, takes)
}

// SetFailures says whether a simulated reconcile can fail. If none can, the delay heap of real objects is small.
func (g *Graph) SetFailures(canFail bool) { g.neverFails = !canFail }

// SetMotion sets the amount of motion.
func (g *Graph) SetMotion(m Motion) {
	g.plan.motion = m
	if m == None {
		g.notify()
		g.plan.changes = nil
		g.plan.trips = nil
	}
}

// clock returns the time of a part that is drawn with a lag.
func (g *Graph) clock(lag time.Duration) time.Duration {
	if g.plan.motion == None || g.recorded != nil { // a cue's times include the lags
		return g.now
	}
	return g.now - lag
}

// Advance reads the new events, which must be complete up to now, and moves the clocks. Call it before the
// recorder drops events.
func (g *Graph) Advance(now time.Duration) {
	g.now = max(g.now, now)
	g.plan.read()
	g.plan.toServer.until(g.now, g.applyToServer)
	g.plan.toCache.until(g.cacheClock(), g.applyToCache)
	g.plan.toQueue.until(g.clock(Lag), g.applyToQueue)
	g.cache.expire(g.cacheClock())
	if g.chain != nil {
		g.chain.expire(g.cacheClock())
	}
	g.plan.expire(g.now)
	g.objects.sweep(g.now, keepDeleted)
	g.notify()
}

// Moving reports whether a later frame can differ without a new event.
func (g *Graph) Moving() bool {
	hasTimers := len(g.queue.heap) > 0 || g.queue.busy() > 0
	isReopening := g.server.isClosed && !g.server.isCut(g.now)
	awaitsEvent := isReopening || g.plan.isPending() || len(g.happened) > 0
	return hasTimers || awaitsEvent || g.now < max(g.restsAt, g.plan.sampledUntil)
}

// movesUntil notes that something moves until a time on the API server's clock.
func (g *Graph) movesUntil(t time.Duration) { g.restsAt = max(g.restsAt, t) }

// Counts are the numbers of a frame.
type Counts struct {
	Cached, Queued, Processing, Delayed int

	Changes    int  // watch events that have left the API server
	Reconciles int  // that have started
	Retries    int  // keys that have left the delay heap
	Sampled    bool // some events have no token
}

// Counts returns the numbers as they are drawn.
func (g *Graph) Counts() Counts {
	q := &g.queue
	return Counts{
		Cached: g.cached(), Queued: len(q.keys), Processing: q.busy(), Delayed: len(q.heap),
		Changes: g.server.changes, Reconciles: q.served, Retries: q.retries, Sampled: g.now < g.plan.sampledUntil,
	}
}

// Place is where a key is drawn.
type Place struct {
	Cached, Dirty, Delayed bool
	Position, Worker       int // from 1; 0 is none
	Failures               int
}

// Where returns the place of a key.
func (g *Graph) Where(key string) Place {
	o := g.objects.byKey[key]
	if o == nil {
		return Place{}
	}
	p := Place{Cached: o.cached, Dirty: o.is(trace.Dirty), Delayed: o.delay != nil, Failures: o.failures}
	if o.is(trace.Queued) {
		p.Position = o.ticket - g.queue.served + 1
	}
	if o.is(trace.Processing) {
		p.Worker = o.worker + 1
	}
	return p
}
