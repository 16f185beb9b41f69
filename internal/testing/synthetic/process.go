// Package synthetic builds recordings of imaginary controllers for tests and benchmarks. The events
// have the shape of a real recording, so they do not say which write produced a version.
package synthetic

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// Process records one program.
type Process struct {
	Rec     *trace.Recorder
	now, rv int64
}

// New returns an empty recording.
func New() *Process {
	p := &Process{Rec: trace.New(0), rv: 100}
	p.Rec.Process = trace.Process{Program: "manager", PID: 7, Start: "2026-01-02T03:04:05Z"}
	return p
}

// Emit records an event 10 µs after the last one and returns its number.
func (p *Process) Emit(e trace.Event, cause uint64, site trace.ID) uint64 {
	p.now += 10_000
	e.At, e.Flag = p.now, e.Flag|trace.First
	seq := p.Rec.Append(e)
	p.Rec.Link(seq, cause, site)
	return seq
}

// Sleep lets time pass.
func (p *Process) Sleep(d time.Duration) {
	p.now += int64(d)
	p.Emit(trace.Event{Op: trace.Heartbeat}, 0, 0)
}

// Follow catches up with the clock and the resourceVersions of a process that shares the API server.
func (p *Process) Follow(other *Process) { p.now, p.rv = max(p.now, other.now), max(p.rv, other.rv) }

// Version is one state of an object on the API server.
type Version struct {
	Key, UID          string
	RV                int64
	Deleting, Removed bool
	Finalizers        string // separated by commas
	OwnerUID          string // of the controlling owner
	Generation        int64
	Status            string // see trace.Meta
	Changes           []trace.Change
}

// Object adds a version to the recording's objects.
func (p *Process) Object(v Version) trace.ID {
	o := trace.Object{Key: v.Key, UID: v.UID}
	if v.RV != 0 {
		o.RV = strconv.FormatInt(v.RV, 10)
	}
	id := p.Rec.AddObject(o)
	p.Rec.SetMeta(id, trace.Meta{Generation: v.Generation, OwnerUID: p.Rec.Intern(v.OwnerUID), OwnerName: p.Rec.Intern(v.OwnerUID), Deleting: v.Deleting, Finalizers: p.Rec.Intern(v.Finalizers), Status: p.Rec.Intern(v.Status)})
	return id
}

// Field returns a change of the field with a dotted path.
func Field(path string) trace.Change { return trace.Change{Path: strings.Split(path, ".")} }

// Informer is a resource and its informer.
type Informer struct {
	Reflector           uint16   // the part
	Site                trace.ID // of the writes outside reconciles
	Server, Cache       map[string]Version
	p                   *Process
	id                  trace.ComponentID
	server, fifo, store uint16
	rv                  int64
	handlers            []*Handler
}

// Informer adds a resource and an informer with an optional label selector.
func (p *Process) Informer(kind, selector string) *Informer {
	return p.InformerLike(trace.Component{ObjectKind: kind, Selector: selector})
}

// InformerLike adds an informer with the given scope and its resource. The
// resource defaults to the plural of the kind.
func (p *Process) InformerLike(c trace.Component) *Informer {
	name := cmp.Or(c.Resource, strings.ToLower(c.ObjectKind)+"s")
	resource := p.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Name: name, Resource: name, Cluster: c.Cluster})
	c.Kind, c.Name, c.Resource = trace.InformerComponent, name, name
	id := p.Rec.AddComponent(c)
	return &Informer{p: p, id: id, Server: map[string]Version{}, Cache: map[string]Version{},
		server: p.Rec.AddPartTo(resource, name, "server").Part(), Reflector: p.Rec.AddPartTo(id, name+"-reflector", "reflector").Part(),
		fifo: p.Rec.AddPartTo(id, name+"-fifo", "fifo atomic").Part(), store: p.Rec.AddPartTo(id, name+"-store", "store").Part()}
}

// Unwatched adds a resource of a server, without an informer. It only accepts requests.
func (p *Process) Unwatched(name, cluster string) *Informer {
	resource := p.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Name: name, Resource: name, Cluster: cluster})
	return &Informer{p: p, Server: map[string]Version{}, server: p.Rec.AddPartTo(resource, name, "server").Part()}
}

// Put creates or updates an object on the API server. It records nothing.
func (inf *Informer) Put(key string, changes ...trace.Change) Version {
	inf.p.rv++
	v := inf.Server[key]
	if v.Key, v.RV, v.Changes = key, inf.p.rv, changes; v.UID == "" {
		v.UID = "uid-" + strconv.FormatInt(v.RV, 10)
	}
	inf.Server[key] = v
	return v
}

// Remove deletes an object on the API server. It records nothing.
func (inf *Informer) Remove(key string) Version {
	v := inf.Put(key)
	v.Removed = true
	delete(inf.Server, key)
	return v
}

// Deliver stores a watch event and runs the handlers.
func (inf *Informer) Deliver(v Version) {
	inf.Store(v, 0)
	for _, h := range inf.handlers {
		h.Run()
	}
}

// Store updates the cache and queues notifications with the given flags.
func (inf *Informer) Store(v Version, flags uint8) {
	p, old := inf.p, inf.Cache[v.Key].RV
	key, value := p.Rec.Intern(v.Key), p.Object(v)
	change, call := trace.Event{Op: trace.StorePut, Part: inf.store, Key: key, Val: value, A: v.RV, B: old}, trace.NoteUpdate
	if inf.Cache[v.Key], inf.rv = v, max(inf.rv, v.RV); v.Removed {
		change.Op, change.Val, change.B, call = trace.StoreDel, 0, 0, trace.NoteDelete
		delete(inf.Cache, v.Key)
	} else if old == 0 {
		call = trace.NoteAdd
	}
	p.Emit(trace.Event{Op: trace.FIFOPush, Part: inf.fifo, Key: key, Val: value, A: v.RV, B: int64(call)}, 0, 0)
	p.Emit(trace.Event{Op: trace.FIFOBegin, Part: inf.fifo, Key: key, A: 1}, 0, 0)
	stored := p.Emit(change, 0, 0)
	for _, h := range inf.handlers {
		h.pending = append(h.pending, p.Emit(trace.Event{Op: trace.NotePush, Part: h.part, Key: key, Val: value, A: v.RV, B: old, Before: call, After: flags}, stored, 0))
	}
	p.Emit(trace.Event{Op: trace.FIFOEnd, Part: inf.fifo}, 0, 0)
	if call == trace.NoteUpdate {
		p.Emit(trace.Event{Op: trace.ObjectDiff, Part: inf.store, Key: key, Val: value, A: p.Rec.AddDiff(trace.Diff{Changes: v.Changes}), B: old}, stored, 0)
	}
}

// Handler connects an informer to a controller.
type Handler struct {
	Filter  string                           // if set, the predicate that rejects every event
	Map     func(object string) (key string) // if set, it replaces the usual mapping
	c       *Controller
	part    uint16
	owns    bool
	pending []uint64
}

// Watch adds a handler. "For" enqueues the object's key, and "Owns" the key up to its last hyphen.
func (c *Controller) Watch(kind string, inf *Informer) *Handler {
	h := &Handler{c: c, owns: kind == "Owns", part: c.p.Rec.AddPartTo(inf.id, c.name, "listener").Part()}
	c.p.Rec.AddEdge(trace.Edge{Listener: h.part, To: c.id, Kind: kind, Site: c.site("SetupWithManager", 131)})
	c.p.Emit(trace.Event{Op: trace.HandlerAdd, Part: h.part}, 0, 0)
	inf.handlers = append(inf.handlers, h)
	return h
}

// Run handles the oldest notification.
func (h *Handler) Run() {
	p, push := h.c.p, h.pending[0]
	h.pending = h.pending[1:]
	object := p.Rec.Event(push).Key
	scope, key := p.Emit(trace.Event{Op: trace.NoteTake, Part: h.part, Key: object}, push, 0), p.Rec.Text(object)
	if h.Map != nil {
		key = h.Map(key)
	} else if h.owns {
		key = key[:max(0, strings.LastIndexByte(key, '-'))]
	}
	if h.Filter != "" {
		p.Emit(trace.Event{Op: trace.HandlerPredicate, Part: h.part, Key: object, Val: p.Rec.Intern(h.Filter)}, scope, 0)
	} else if key != "" {
		h.c.enqueue(key, scope, 0)
	}
	p.Emit(trace.Event{Op: trace.NoteDone, Part: h.part, Key: object}, scope, 0)
}

// Controller has a client-go workqueue.
type Controller struct {
	Queue               uint16 // the part
	Plain               bool   // it does not use controller-runtime, so its results are not recorded
	p                   *Process
	id                  trace.ComponentID
	name                string
	heap, limiter       uint16
	readSite, writeSite trace.ID
	keys                map[trace.ID]*keyState
	busy                []bool // by worker
}

type keyState struct {
	bits          uint8
	failures, due int64
	timer         uint64 // the call that set due
}

// Controller adds a controller.
func (p *Process) Controller(name string) *Controller { return p.ControllerOf(name, "") }

// ControllerOf adds a controller that names the resource that it reconciles, as controller-runtime's do.
func (p *Process) ControllerOf(name, resource string) *Controller {
	id := p.Rec.AddComponent(trace.Component{Kind: trace.ControllerComponent, Name: name, Resource: resource})
	c := &Controller{p: p, id: id, name: name, keys: map[trace.ID]*keyState{}, Queue: p.Rec.AddPartTo(id, name, "queue").Part(),
		heap: p.Rec.AddPartTo(id, name+"-heap", "heap").Part(), limiter: p.Rec.AddPartTo(id, name+"-limiter", "limiter").Part()}
	c.readSite, c.writeSite = c.site("Reconcile", 52), c.site("Reconcile", 88)
	return c
}

func (c *Controller) site(method string, line int) trace.ID {
	return c.p.Rec.AddSite(trace.Frame{Func: "example.com/operator.(*Reconciler)." + method, File: "/src/" + c.name + "_controller.go", Line: line})
}

// WriteAt sets the line of the controller's later writes.
func (c *Controller) WriteAt(line int) { c.writeSite = c.site("Reconcile", line) }

func (c *Controller) state(key trace.ID) *keyState {
	if c.keys[key] == nil {
		c.keys[key] = &keyState{}
	}
	return c.keys[key]
}

// move records a queue event that sets and clears membership bits.
func (c *Controller) move(e trace.Event, cause uint64, set, unset uint8) uint64 {
	s := c.state(e.Key)
	e.Part, e.Before = c.Queue, s.bits
	if s.bits = s.bits&^unset | set; s.bits == trace.Dirty {
		s.bits |= trace.Queued
	}
	e.After = s.bits
	return c.p.Emit(e, cause, 0)
}

// Add enqueues a key from outside any handler.
func (c *Controller) Add(key string) { c.enqueue(key, 0, c.site("poll", 20)) }

// Pause pauses the queue.
func (c *Controller) Pause() { c.p.Emit(trace.Event{Op: trace.QueuePause, Part: c.Queue}, 0, 0) }

// Resume ends a pause.
func (c *Controller) Resume() { c.p.Emit(trace.Event{Op: trace.QueueResume, Part: c.Queue}, 0, 0) }

func (c *Controller) enqueue(key string, scope uint64, site trace.ID) {
	id := c.p.Rec.Intern(key)
	c.move(trace.Event{Op: trace.QueueAdd, Key: id}, c.p.Emit(trace.Event{Op: trace.Enqueue, Part: c.Queue, Key: id}, scope, site), trace.Dirty, 0)
}

// Fire waits until the delay of a key ends.
func (c *Controller) Fire(key string) {
	id := c.p.Rec.Intern(key)
	s := c.state(id)
	c.p.now = max(c.p.now, s.due)
	c.p.Emit(trace.Event{Op: trace.HeapDue, Part: c.heap, Key: id, A: s.due}, s.timer, 0)
	c.move(trace.Event{Op: trace.QueueAdd, Key: id}, s.timer, trace.Dirty, 0)
	s.timer = 0
}

// Start hands a key to a free worker.
func (c *Controller) Start(key string) *Reconcile {
	r := c.Take(key)
	r.Emit(trace.Event{Op: trace.ReconcileBegin, Val: c.p.Rec.Intern(strconv.FormatUint(r.scope*0x9e3779b97f4a7c15, 16))}, 0)
	return r
}

// Take takes a key from the queue, but does not call Reconcile.
func (c *Controller) Take(key string) *Reconcile {
	worker := slices.Index(c.busy, false)
	if worker < 0 {
		worker, c.busy = len(c.busy), append(c.busy, false)
	}
	c.busy[worker] = true
	r := &Reconcile{c: c, key: c.p.Rec.Intern(key), worker: worker, actor: c.p.Rec.ActorID("W" + strconv.Itoa(worker+1))}
	r.scope = c.move(trace.Event{Op: trace.QueueGet, Key: r.key, Actor: r.actor}, 0, trace.Processing, trace.Queued|trace.Dirty)
	return r
}
