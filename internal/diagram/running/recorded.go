package running

import (
	"slices"
	"time"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
)

// Recording answers the questions that a graph has about a recorded controller.
type Recording interface {
	// State returns a component's state after an event. It is valid until the next call.
	State(c trace.ComponentID, seq uint64) *state.State
	// Key names a key of the workqueue, and Object a version of an object in a cache.
	Key(key trace.ID) Identity
	Object(informer trace.ComponentID, key, version trace.ID) Identity
	// Work describes the last reconcile of a key that had started by an event.
	Work(key trace.ID, seq uint64) Work
}

// Identity is the name and the colour of a token.
type Identity struct {
	Name, Owner string
	Ink         draw.Ink // a token's ink, draw.Neutral if it belongs to no key, or draw.None to let the graph choose
	// IsChild says that it is no key, so the workqueue needs no room for its name.
	IsChild bool
	Facts   *Facts // of a real object, if they are known
	Row     int    // in a chain
}

// Work is a reconcile.
type Work struct {
	Takes   time.Duration // negative if its end is unknown
	Number  int           // among those of its key, from 1
	Result  Result
	Failing bool // the last reconcile that had returned by then has failed
}

// Result is how a reconcile ended. It is the end of the name of a message.
type Result string

// The results. The zero Result is unknown.
const (
	ResultOK      Result = "ok"
	ResultDone    Result = "done"  // without a retry, but the recording does not have the result
	ResultRetry   Result = "retry" // with AddRateLimited, likewise
	ResultError   Result = "error"
	ResultPanic   Result = "panic"
	ResultRequeue Result = "requeue"
)

// Controller is the parts of a recorded controller.
type Controller struct {
	Queue, Delays trace.ComponentID // they differ if a library builds its queue from several
	Priorities    bool              // it has controller-runtime's priority queue
	HasNoQueue    bool
	Workers       int
	Informers     []Informer // the first ones get a row
	// IsOpened draws the Reflector, FIFO and indices of the informer Opened, in place of the rows.
	IsOpened bool
	Opened   trace.ComponentID
	// IsSimulated marks the workers as simulated. They write nothing.
	IsSimulated bool
	// IsChain draws the informers as a chain of owners, as NewLive does.
	IsChain bool
}

// Informer is an informer that feeds a controller, or that the controller reads.
type Informer struct {
	ID      trace.ComponentID
	Kind    string
	Handler string // "" if the controller only reads the cache
	// HasIdleHandler says that a handler has added no key to any queue, so the recording cannot tell whose it is.
	HasIdleHandler bool
}

// recorded is what only the graph of a recording has.
type recorded struct {
	Recording
	Controller
	version int           // changes if everything must be painted again
	time    time.Duration // of the recording, at the workqueue
	cut     []trace.ComponentID

	queueSeq, cacheSeq uint64 // the last events that are drawn
	// After a gap, a part follows no events until it has been loaded again.
	isQueueStale, isCacheStale bool

	rowVersions map[trace.ComponentID]int // they change when an object comes or goes
	cached      int                       // in all rows, if isCounted
	isCounted   bool
	isSkipped   map[trace.ComponentID]bool // the informer's last change has no token, so neither have its Adds
	writes      []*write
	sampledAt   time.Duration // of the last markSampled
}

// NewRecorded returns the graph of a recorded controller. Call Load first, and then Cue and Show in place of Advance.
// It uses the colours of like, which can be nil.
func NewRecorded(r Recording, like *Graph) *Graph {
	g := New(nil)
	if like != nil {
		g.resemble(like)
	}
	g.recorded = &recorded{Recording: r}
	return g
}

// resemble gives a new graph the colours, the labels and the arrangement of another.
func (g *Graph) resemble(like *Graph) {
	g.like = like
	g.neverFails = like.neverFails
	g.objects.labels = like.objects.labels
	g.objects.widest = like.objects.widest
}

// Workers returns the number of workers.
func (g *Graph) Workers() int { return g.plan.workers }

// Load drops all cues, and shows the state of a controller after an event.
func (g *Graph) Load(c Controller, seq uint64) {
	r := g.recorded
	*r = recorded{Recording: r.Recording, version: r.version, queueSeq: seq, cacheSeq: seq}
	r.rowVersions, r.isSkipped = map[trace.ComponentID]int{}, map[trace.ComponentID]bool{}
	if c.IsChain && g.chain == nil {
		g.chain, g.objects.isChain = newChain(c.Informers), true
	}
	g.plan = plan{objects: g.objects, chain: g.chain, motion: g.plan.motion, serial: g.plan.serial}
	g.restsAt = 0
	for _, o := range g.objects.byKey {
		o.planned, o.twin = plannedKey{}, nil
	}
	g.Describe(c)
	g.loadCaches()
	g.loadQueue()
	for _, w := range g.queue.workers {
		if w.key != nil {
			w.key.planned.bits = w.key.bits
		}
	}
}

// ForgetChanges ends what the rows of a chain say about recent changes. Call it before Load goes to another time.
func (g *Graph) ForgetChanges() {
	if g.chain == nil {
		return
	}
	for _, o := range g.objects.byKey {
		o.changedAt = 0
	}
	for _, f := range g.chain.byKey {
		f.changedAt = 0
	}
}

// Describe updates the workers and the informers of a controller whose recording grows.
func (g *Graph) Describe(c Controller) {
	g.recorded.Controller, g.recorded.isCounted = c, false
	g.recorded.version++
	g.plan.workers, g.queue.size = c.Workers, c.Workers
}

// SetCut names the informers whose watches are failing.
func (g *Graph) SetCut(informers []trace.ComponentID) {
	if r := g.recorded; !slices.Equal(r.cut, informers) {
		r.cut = informers
		r.version++
	}
}

// Show moves to a playing time, at which the workqueue has reached a time of the recording.
func (g *Graph) Show(played, recorded time.Duration) {
	r := g.recorded
	if played != g.now { // tokens take over
		g.stations = stations{}
	}
	g.now, r.time = played, recorded
	g.plan.toCache.until(g.cacheClock(), g.applyToInformer)
	g.plan.toQueue.until(g.now, g.applyCue)
	if r.isCacheStale {
		g.loadCaches()
	}
	if r.isQueueStale {
		g.loadQueue()
	}
	g.cache.expire(g.cacheClock())
	if g.chain != nil {
		g.chain.expire(g.cacheClock())
	}
	g.plan.changes = slices.DeleteFunc(g.plan.changes, func(c *change) bool { return c.ends() <= g.now })
	g.plan.trips = slices.DeleteFunc(g.plan.trips, func(t *trip) bool { return t.end <= g.now })
	r.writes = slices.DeleteFunc(r.writes, func(w *write) bool { return w.ends <= g.now })
	keep := keepDeleted
	if !r.IsSimulated { // the recording knows the colours
		keep = 10 * markTime
	}
	g.objects.sweep(g.now, keep)
}

// CacheSeq returns the last event that the caches have drawn.
func (g *Graph) CacheSeq() uint64 { return g.recorded.cacheSeq }

// RestsAt returns the playing time at which the cues so far have been shown in full.
func (g *Graph) RestsAt() time.Duration { return g.restsAt }

// Expect gives a key its colour in the Legend before it is drawn.
func (g *Graph) Expect(id Identity) { g.meet(id) }

// meet returns the object of an identity.
func (g *Graph) meet(id Identity) *object {
	o := g.objects.byKey[id.Name]
	switch {
	case g.chain != nil:
		o = g.chain.meet(g.objects, id.Row, id.Name, id.Facts)
	case o == nil:
		o = g.objects.add(id.Name, g.ownerOf(id), !id.IsChild)
	case o.owner.isNeutral && id.Ink.IsToken() && !g.recorded.IsOpened: // an opened cache is sorted by owner
		g.objects.setExists(o, false)
		o.owner.known--
		o.owner = g.ownerOf(id)
		o.owner.known++
		g.recorded.version++
	}
	o.used = max(o.used, g.now)
	return o
}

func (g *Graph) ownerOf(id Identity) *owner {
	if id.Facts != nil && id.Facts.Revision != "" {
		return g.revisionOf(id.Name, id.Facts)
	}
	o := g.objects.owners.meet(namespaceOf(id.Name), id.Owner)
	if o.known == 0 || o.isNeutral && !g.recorded.IsOpened {
		o.isNeutral = id.Ink == draw.Neutral
		if id.Ink.IsToken() {
			o.colour = int(id.Ink - draw.TokenInk(0))
		}
	}
	return o
}
