package loop

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

// differs starts the message of every difference between the simulator and controller-runtime.
const differs = "the simulator differs from controller-runtime"

// replay runs controller-runtime in the interleaving of a simulation. From each record it takes who
// acts and when. What the action does is up to controller-runtime, and must match the record.
type replay struct {
	*simulation
	t        *testing.T
	position int // in history
	compared int

	server  *server
	clock   *clock
	variant *script.Variant
	m       *realManager               // nil while stopped
	running map[string]*reconciliation // by worker
	queued  map[string]int             // each controller's queue length just before the current time
	held    map[string]bool
	halted  bool // the simulator has paused the workers because of a loop
}

// verify fails t at the first difference. It returns the number of comparisons.
func (s *simulation) verify(t *testing.T) int {
	p := &replay{simulation: s, variant: s.initial, server: &server{forbidden: map[string]bool{}}, held: map[string]bool{}, queued: map[string]int{}}
	synctest.Test(t, func(t *testing.T) {
		p.t, p.clock = t, &clock{start: time.Now()}
		defer p.stop()
		for _, step := range s.steps {
			for ; p.position < step.records; p.position++ {
				r := s.history[p.position]
				p.advance(time.Duration(r.At))
				p.apply(r)
				synctest.Wait()
			}
			p.advance(step.at)
			p.compareState(step)
			if s.afterStep != nil {
				s.afterStep()
			}
		}
	})
	return p.compared
}

func describe(o *apiserver.Object) string {
	if o == nil {
		return ""
	}
	return fmt.Sprint(*o)
}

func action(r engine.Record) string {
	if r.Type == "write" && r.Verb == "Delete" {
		r.Object = nil // the client discards the response
	}
	return strings.Join([]string{r.Type, r.Verb, r.Kind, r.Name, r.Outcome, describe(r.Object)}, " ")
}

func (p *replay) equal(what string, ours, theirs any) {
	if p.compared++; ours == theirs {
		return
	}
	var recent strings.Builder
	for i := max(0, p.position-12); i <= p.position && i < len(p.history); i++ {
		r := p.history[i]
		fmt.Fprintln(&recent, i, time.Duration(r.At), r.Controller, r.Worker, r.Key, action(*r), r.Keys)
	}
	p.t.Fatalf("\n%s%s at record %d, t=%v: %s\nsimulator:          %v\ncontroller-runtime: %v", &recent, differs, p.position, p.clock.now(), what, ours, theirs)
}

// rounding allows for the floating-point arithmetic of the real token bucket, which can be 1 ns early.
const rounding = 2 * time.Nanosecond

// advance moves the clock. The simulator lets time pass only when nothing can run, so nothing in
// controller-runtime may be runnable before the new time.
func (p *replay) advance(to time.Duration) {
	if to == p.clock.now() {
		return
	}
	time.Sleep(to - p.clock.now() - rounding)
	synctest.Wait()
	if p.m != nil {
		p.equal("runnable actors", "", strings.Join(slices.DeleteFunc(p.runnable(), func(a string) bool { return p.held[a] }), " "))
		for _, c := range p.m.controllers {
			p.queued[c.Name] = c.queue.Len()
		}
	}
	time.Sleep(to - p.clock.now())
	synctest.Wait()
}

// runnable returns the simulator's names for the goroutines that only a gate is holding.
func (p *replay) runnable() (actors []string) {
	if len(p.m.exited) > 0 {
		return []string{"manager"}
	}
	for kind, f := range p.m.informers {
		if len(f.inputs) > f.resyncs || f.changes.busy() || f.resyncs > 0 && len(f.GetStore().ListKeys()) > 0 {
			actors = append(actors, kind+".cache")
		}
	}
	for _, c := range p.m.controllers {
		canList := p.m.informers[c.For()].HasSynced() || p.variant.Cache(c.For()).Disabled
		for _, w := range c.watches {
			if w.busy() && (canList || w.Map != script.All && w.Map != script.ReferencedBy) {
				actors = append(actors, w.actor)
			}
		}
		for _, name := range c.workers {
			if r := p.running[name]; r != nil && r.gate.waiting.Load() > 0 || r == nil && !p.halted && p.m.signal.Err() == nil && c.synced() && c.queue.hasWork() {
				actors = append(actors, name)
			}
		}
	}
	slices.Sort(actors)
	return actors
}

// compareState compares the state at the end of a step.
func (p *replay) compareState(s step) {
	p.equal("objects on the API server", s.objects, string(p.server.AppendFingerprint(nil)))
	if p.halted = s.halted; p.m == nil {
		return
	}
	for kind, f := range p.m.informers {
		_, ours := s.due[kind+".watch"]
		_, pending := f.peek()
		p.equal(kind+".watch has work", ours, pending || !f.listed)
	}
	if s.timerDue {
		return // the real timer has already fired
	}
	for _, actor := range p.runnable() {
		at, ok := s.due[actor]
		p.equal(actor+" is runnable", ok && at <= s.at, true)
	}
	for _, c := range p.m.controllers {
		var failures []string
		for key := range c.attempts {
			if n := c.queue.NumRequeues(requestFor(key)); n > 0 {
				failures = append(failures, fmt.Sprint(key, ":", n))
			}
		}
		slices.Sort(failures)
		p.equal(c.Name+"'s failure counts", s.failures[c.Name], "{"+strings.Join(failures, " ")+"}")
		p.equal(c.Name+"'s queue length", s.queued[c.Name], c.queue.Len())
	}
}

func (p *replay) apply(r *engine.Record) {
	switch r.Type {
	case "edit", "gc":
		p.edit(r)
	case "command":
		p.command(r)
	case "hold", "release":
		p.held[r.Name] = r.Type == "hold"
	case "loop":
		p.halted = true
	case "listed", "delivered", "resync", "cached", "synced":
		p.inform(r)
	case "handled":
		p.handle(r)
	case "timer":
		p.controller(r).queue.moveToBack(r.Key, p.queued[r.Controller])
	case "reconcile":
		c := p.controller(r)
		p.equal("the controller has synced", true, c.synced())
		p.equal("a key is ready", true, c.queue.hasWork())
		p.release(c.queue.idle)
		p.equal("key", r.Key, c.started.key)
		p.equal("priority", r.Priority, c.queue.priority)
		p.running[r.Worker] = c.started
	case "read", "write", "wait", "throttle", "wake", "check", "return":
		w := p.running[r.Worker]
		p.release(w.gate)
		p.equal("the worker's action", action(*r), action(w.did))
		if r.Type == "return" {
			delete(p.running, r.Worker)
		}
	default:
		p.t.Fatalf("unknown record type %q", r.Type)
	}
}

func (p *replay) release(g *gate) {
	p.equal("the worker is runnable", true, g.waiting.Load() > 0)
	g.pass <- struct{}{}
	synctest.Wait()
}

func (p *replay) controller(r *engine.Record) *realController {
	return p.m.controllers[slices.IndexFunc(p.m.controllers, func(c *realController) bool { return c.Name == r.Controller })]
}

func (p *replay) edit(r *engine.Record) {
	p.halted = p.halted && r.Type == "gc"
	switch s := p.server; script.Op(r.Verb) {
	case script.Create:
		s.publish(s.Create(r.Object))
	case script.Update:
		s.publish(s.Update(r.Object))
	case script.UpdateStatus:
		s.publish(s.UpdateStatus(r.Object))
	case script.Delete:
		s.publish(s.Delete(r.Kind, r.Name))
	default:
		s.publish(s.Collect(r.Kind, r.Name))
	}
}

func (p *replay) command(r *engine.Record) {
	switch r.Verb {
	case "forbid", "permit":
		c := must(p.program.Command(r.Verb, r.Name))
		p.server.forbidden[c.Request+" "+c.Kind], p.halted = r.Verb == "forbid", false
	case "stop":
		p.equal("the manager has exited", r.Outcome != "", len(p.m.exited) > 0)
		if p.m.setupErr != nil {
			p.equal("the error of SetupWithManager", r.Outcome, reason(p.m.setupErr))
		}
		p.stop()
	case "terminate":
		p.m.terminate()
	case "send":
		c := must(p.program.Command(r.Verb, r.Name))
		o := newObject("Pod") // the handler uses only the name
		o.SetName(c.Key)
		p.controller(&engine.Record{Controller: c.Controller}).events <- event.GenericEvent{Object: o}
		p.halted = false
	case "deploy":
		p.variant = p.program.Variant(must(p.program.Command(r.Verb, r.Name)).Variant)
		p.start()
	case "start", "restart":
		p.start()
	}
}

func (p *replay) start() {
	p.stop()
	p.m, p.running, p.halted = newManager(p.program, p.variant, p.queue, p.server, p.clock), map[string]*reconciliation{}, false
	// A controller that never reconciles keeps polling, so that its sync timeout is the real one.
	for _, r := range p.history[p.position+1:] {
		if r.Type == "command" && (r.Verb == "stop" || r.Verb == "restart" || r.Verb == "deploy") {
			break
		}
		if r.Type == "reconcile" {
			p.controller(r).skipPolls = true
		}
	}
	p.m.start(true)
}

func (p *replay) stop() {
	if p.m != nil {
		p.m.stop()
		p.m = nil
	}
}

func (p *replay) inform(r *engine.Record) {
	f := p.m.informers[r.Kind]
	p.equal("the informer exists", true, f != nil)
	switch r.Type {
	case "listed":
		// The reflector's backoff is random, so a forbidden LIST stays open until a retry succeeds.
		if p.equal("LIST is permitted", r.Outcome == "ok", !p.server.forbidden["list "+r.Kind]); r.Outcome == "ok" {
			f.receiveList()
		}
	case "delivered":
		e := f.receiveEvent()
		p.equal("watch event", r.Verb+describe(r.Object), string(e.Type)+describe(e.Object))
	case "resync":
		f.receiveResync()
	case "cached":
		f.processUntil(f.changes.busy)
		p.equal("cache change", r.Verb+" "+describe(r.Object), f.changes.take(r.Name).String())
	case "synced":
		f.processUntil(f.HasSynced)
		p.equal("the informer has synced", true, f.HasSynced())
	}
}

func (p *replay) handle(r *engine.Record) {
	c := p.controller(r)
	w, q, returned := c.watches[r.Watch], c.queue, false
	n := w.take(r.Name)
	p.equal("notification", r.Verb+" "+describe(r.Object), n.String())
	w.passed, q.collecting, q.adds = false, true, nil
	go func() {
		n.sendTo(w.handler)
		returned = true
	}()
	synctest.Wait()
	q.collecting = false
	p.equal("the handler has returned", true, returned)
	p.equal("the predicates pass", r.Outcome != "filtered", w.passed)
	if w.Builder == "Owns" {
		// EnqueueRequestForOwner adds several owners in map order.
		slices.SortFunc(q.adds, func(a, b add) int { return slices.Index(r.Keys, a.key) - slices.Index(r.Keys, b.key) })
	}
	var keys []string
	for _, a := range q.adds {
		p.equal("priority of "+a.key, r.Priority, a.priority)
		keys = append(keys, a.key)
		a.apply()
	}
	p.equal("enqueued keys", fmt.Sprint(r.Keys), fmt.Sprint(keys))
}
