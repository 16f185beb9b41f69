package engine

import (
	"cmp"
	"sort"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// controller holds a workqueue, its handlers and its workers.
type controller struct {
	*script.Controller
	e         *simulation
	rec       *trace.Recorder
	component trace.ComponentID
	tap       trace.Tap
	listing   *gocode.Listing
	sites     map[int]trace.ID

	priority *machine.Priority[string] // if nil, queue and heap are in use
	queue    *machine.Queue[string]
	heap     *machine.Delay[string]
	limiter  machine.Limiter[string]
	bucket   *machine.Bucket[string]

	handlers []*handler
	workers  []*worker
	keys     map[string]*keyState

	reconciles, errors, conflicts int
}

// keyState is what the simulation tracks for a key, outside the queue.
type keyState struct {
	controller       *controller
	name             string
	reconciles       int
	creates, deletes int    // outstanding expectations
	chain            int    // reconciles in a row that led to the pending one
	requeues         int    // expired delays since the user's last write
	spins            int    // reconciles in a row that returned a RequeueAfter below minPoll
	delayedBy        uint64 // the queue.call event that set the ready time
	unchecked        object // a child that an earlier reconcile created without any check
	last             round  // the latest reconcile that has finished
}

func (e *simulation) addController(spec *script.Controller, earlierWorkers int) {
	c := &controller{Controller: spec, e: e, rec: e.rec, keys: map[string]*keyState{}}
	if !e.cfg.Audit {
		c.listing, c.sites = gocode.File(e.cfg.Program, e.variant, spec), map[int]trace.ID{}
	}
	c.component = e.addComponent(trace.Component{Kind: trace.ControllerComponent, Name: c.Name, ObjectKind: c.For(), Workers: c.Workers, Site: c.site("Reconcile", 0)})
	e.controllers = append(e.controllers, c)
	c.newQueue()
	for _, w := range c.Watches {
		c.addHandler(w)
	}
	if c.Channel != 0 {
		annotate(c.tap, "", "source.Channel", 0, 0)
	}
	e.addActor(c.Name+".timer", Timer, c.nextTimer, c.fire).Periodic = c.onlyRepeats
	for i := range c.Workers {
		w := &worker{c: c, e: e, name: "W" + strconv.Itoa(earlierWorkers+i+1)}
		c.workers = append(c.workers, w)
		e.addActor(w.name, Worker, w.next, w.run)
		// A Get on the empty queue introduces the worker to the trace.
		actor := e.rec.Actor
		e.rec.Actor = e.rec.ActorID(w.name)
		c.get()
		e.rec.Actor = actor
	}
}

func (c *controller) newQueue() {
	e, keyer := c.e, machine.KeyDefault[string]()
	if cmp.Or(c.Queue, e.cfg.Queue) == "priority" {
		c.tap = e.addPart(c.component, c.Name, trace.PriorityKind)
		c.priority = machine.NewPriority(c.tap, keyer)
	} else {
		c.tap = e.addPart(c.component, c.Name, "queue")
		c.queue, c.heap = machine.NewQueue(c.tap, keyer), machine.NewDelay(e.addPart(c.component, c.Name+"-heap", "heap"), keyer)
	}
	annotate(c.tap, "", "created", 0, 0)
	tap := e.addPart(c.component, c.Name+"-limiter", "limiter")
	base, longest := int64(cmp.Or(c.Base, 5*time.Millisecond)), int64(c.longestBackoff())
	if c.priority != nil || c.Base != 0 {
		c.limiter = machine.NewExponential(base, longest, tap, keyer)
		return
	}
	c.bucket = machine.NewBucket(10, 100, trace.Tap{}, keyer)
	c.bucket.Tell(tap)
	c.limiter = machine.NewMaxOf([]machine.Limiter[string]{machine.NewExponential(base, longest, trace.Tap{}, keyer), c.bucket}, tap, keyer)
}

func (c *controller) longestBackoff() time.Duration { return cmp.Or(c.Max, 1000*time.Second) }

func (c *controller) key(name string) *keyState {
	if c.keys[name] == nil {
		c.keys[name] = &keyState{controller: c, name: name}
	}
	return c.keys[name]
}

func (c *controller) keyNames() (all []string) {
	for name := range c.keys {
		all = append(all, name)
	}
	sort.Strings(all)
	return all
}

// expect raises or lowers the expected creates or deletes.
func (k *keyState) expect(op script.Op, change int) {
	count, what := &k.creates, "expect"
	if op == script.Delete {
		count = &k.deletes
	}
	if change < 0 {
		what = "observe"
	}
	if *count+change >= 0 {
		*count += change
		k.traceExpectation(what)
	}
}

func (k *keyState) traceExpectation(what string) {
	note(k.controller.tap, trace.Expectation, k.name, what, int64(k.creates), int64(k.deletes))
}

// synced reports whether the workers can start. A source waits for its own handler and for the whole
// cache, which includes the kinds that other controllers watch.
func (c *controller) synced() bool {
	for _, f := range c.e.informers {
		if len(f.handlers) > 0 && !f.shared.Synced() {
			return false
		}
	}
	for _, h := range c.handlers {
		if !h.listener.Synced() {
			return false
		}
	}
	return true
}

// enqueue makes one of the calls trace.CallAdd, CallAddAfter and CallAddRateLimited.
func (c *controller) enqueue(k *keyState, method uint8, after int64, priority int) {
	now, scope := c.e.now(), c.rec.Cause
	call := c.e.emit(c.tap, trace.Enqueue, k.name)
	call.Before, call.A, call.B = method, after, int64(priority)
	c.rec.Cause = c.rec.Len()
	if method == trace.CallAddRateLimited && !c.e.terminating {
		after = c.limiter.When(now, k.name)
	}
	if c.priority != nil {
		c.priority.Add(now, k.name, priority, after)
	} else if method == trace.CallAdd || c.heap.AddAfter(now, k.name, after, false) == machine.PlacedNow {
		c.queue.Add(k.name)
	}
	for seq := c.rec.Cause + 1; seq <= c.rec.Len(); seq++ {
		if op := c.rec.Event(seq).Op; op == trace.HeapAdd || op == trace.HeapEarlier {
			k.delayedBy = c.rec.Cause
		}
	}
	c.rec.Cause = scope
}

func (c *controller) ready() bool {
	if c.priority != nil {
		return c.priority.Takable() > 0 && !c.e.terminating
	}
	return c.queue.Len() > 0
}

func (c *controller) get() (key string, priority int) {
	if c.priority != nil {
		key, priority, _ = c.priority.TryGet()
	} else {
		key, _ = c.queue.TryGet()
	}
	return key, priority
}

func (c *controller) done(key string) {
	if c.priority != nil {
		c.priority.Done(key)
	} else {
		c.queue.Done(key)
	}
}

func (c *controller) nextTimer() (at int64, what string, ok bool) {
	if c.priority != nil {
		at, ok = c.priority.Next()
	} else {
		at, ok = c.heap.Next()
	}
	return at, "fire", ok
}

// fire makes every key ready whose delay has expired.
func (c *controller) fire() {
	for {
		first, key, ok := c.rec.Len()+1, "", false
		if c.priority != nil {
			key, _, ok = c.priority.Expire(c.e.now())
		} else if key, ok = c.heap.Expire(c.e.now()); ok {
			c.queue.Add(key)
		}
		if !ok {
			return
		}
		k := c.key(key)
		k.requeues++
		for seq := first; seq <= c.rec.Len(); seq++ {
			c.rec.Link(seq, k.delayedBy, 0)
		}
		c.e.log(Record{Type: "timer", Controller: c.Name, Key: key})
	}
}

// entries returns the keys that have a membership bit. Queued keys are in order and have their priority.
func (c *controller) entries(bit uint8) (keys []string) {
	add := func(key string, bits uint8, priority int) {
		if bits&bit != 0 && bit == trace.Queued {
			keys = append(keys, trace.Ranked(key, int64(priority)))
		} else if bits&bit != 0 {
			keys = append(keys, key)
		}
	}
	if c.priority != nil {
		c.priority.Each(add)
	} else {
		c.queue.Each(func(key string, bits uint8) { add(key, bits, 0) })
	}
	if bit != trace.Queued {
		sort.Strings(keys)
	}
	return keys
}

// delayed returns the delayed keys in the order in which they become ready.
func (c *controller) delayed() (all []machine.WaitingEntry[string]) {
	if c.priority != nil {
		return c.priority.Waiting()
	}
	orders := map[string]int64{}
	c.heap.Each(func(key string, due machine.Time, order int64) {
		all, orders[key] = append(all, machine.WaitingEntry[string]{Key: key, Due: due}), order
	})
	sort.Slice(all, func(i, j int) bool {
		a, b := all[i], all[j]
		return a.Due < b.Due || a.Due == b.Due && orders[a.Key] < orders[b.Key]
	})
	return all
}
