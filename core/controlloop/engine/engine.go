// Package engine simulates a controller-runtime manager and its API server on the state machines of
// core/machine.
//
// An Engine has no scheduler or clock of its own. It offers actors, and core/sim decides which of
// them acts and when. The same calls always produce the same events.
package engine

import (
	"fmt"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// Limits on a run.
const (
	MaxChain      = 100 // reconciles in a row, each triggered by a write of the previous one
	LongChain     = 10  // replaces MaxChain in a very large command
	MaxStatements = 50_000
	MaxRestarts   = 200
	MaxEdits      = 500_000 // writes by the user
	fullHistory   = 200_000 // records, after which History keeps only what assertions read
	maxValue      = 1024    // bytes in a field

	minPoll = time.Millisecond // a shorter RequeueAfter is a busy loop
)

// Defaults of controller-runtime v0.25.3.
const (
	lowPriority      = -100
	cacheSyncTimeout = int64(2 * time.Minute)
	syncPoll         = int64(100 * time.Millisecond)
)

type object = *apiserver.Object

// Config describes a simulation.
type Config struct {
	Program  *script.Program
	Variant  *script.Variant
	Informer *machine.Engine
	Queue    string // "priority" or "client-go"
	Resync   time.Duration
	Seed     uint64
	Recorder *trace.Recorder
	Now      func() int64 // nanoseconds
	// Audit collects Findings instead of recording events and History.
	Audit bool
}

// Role is a kind of actor. Of the actors that are due, the one with the lowest Role acts by default.
type Role int

// The roles.
const (
	Timer Role = iota
	Handler
	Cache
	Watch
	Collector
	Worker
)

// Actor is a goroutine of the simulated program.
type Actor struct {
	Name string
	Role Role
	// Next returns the time (0 for now) and the name of the next action, if there is one.
	Next func() (at int64, what string, ok bool)
	Run  func()
	// Periodic, if not nil, reports whether the next action may recur forever in an unchanged cluster.
	Periodic func() bool
}

// Record is an entry of the history. Type is one of:
//
//	edit, gc            a write by the user or the garbage collector: Verb, Kind, Name, Object as sent
//	command             Verb is one of Verbs that the engine runs, and Name its arguments
//	hold, release       Name of the actor
//	loop                the workers were paused: Controller, Key
//	synced              the informer of Kind
//	listed, resync      Kind; Outcome of a LIST
//	delivered, cached   one event reached the FIFO or the cache: Verb, Kind, Name, Object
//	handled             Controller, Watch, Verb, Kind, Name, Object, Outcome, Keys, Priority
//	timer               a delayed Key became ready
//	reconcile           Worker took Key with Priority
//	read, write         Stmt, Verb, Kind, Name, Outcome, Object as returned
//	wait, wake, check   a read blocked, a Sleep ended, or a statement tested expecting: Stmt
//	throttle            a request waits in the client's rate limiter: Stmt
//	return              Outcome
type Record struct {
	At                      int64
	Type                    string
	Controller, Worker, Key string
	Verb, Kind, Name        string
	Outcome                 string
	Priority, Watch         int
	Keys                    []string
	Object                  *apiserver.Object
	Stmt                    *script.Stmt
}

// simulation is the state behind an Engine.
type simulation struct {
	cfg Config
	rec *trace.Recorder
	now func() int64

	server    apiserver.Server
	resources []*resource
	versions  []version         // by resourceVersion
	deletions map[string]uint64 // UID to its server.delete event
	refs      map[object]trace.ID
	discarded trace.Event // takes the fields of an event that is not recorded

	variant     *script.Variant
	informers   []*informer
	controllers []*controller
	actors      []*Actor
	running     bool
	startedAt   int64
	restarts    int
	readsClock  bool
	stamp       int64 // the last value of now, in microseconds

	buckets      []*bucket
	terminating  bool // the manager has received SIGTERM
	terminatedAt int64

	editedRV    int64     // the server's version after the user's last write; chains start again there
	deepest     int       // the longest chain since then
	latest      *keyState // of the latest reconcile
	latestChain int       // reconciles in a row that led to it
	looping     *keyState
	work        int
	edits       int
	changes     int // counts whatever can make a reconcile differ from the previous one of its key

	history  []*Record
	findings []Finding
	halts    []string

	awaited []string // the words of the condition that Until is waiting for
}

// New returns a simulation whose manager has not started. An error is a *script.Error.
func New(cfg Config) (*Engine, error) {
	e := &simulation{cfg: cfg, rec: cfg.Recorder, now: cfg.Now, versions: []version{{}}, deletions: map[string]uint64{}, refs: map[object]trace.ID{}}
	e.build(cfg.Variant)
	for _, edit := range cfg.Program.Objects {
		if err := e.checkEdit(edit); err != nil {
			return nil, &script.Error{Line: edit.Line, Text: err.Error()}
		}
		e.edit(edit)
	}
	return &Engine{e}, nil
}

// Program returns the scenario's declarations.
func (e *simulation) Program() *script.Program { return e.cfg.Program }

// Variant returns the deployed variant.
func (e *simulation) Variant() *script.Variant { return e.variant }

// Server returns the API server, for reading.
func (e *simulation) Server() *apiserver.Server { return &e.server }

// Actors returns the current actors. A restart replaces them all, and a new informer adds some.
func (e *simulation) Actors() []*Actor { return e.actors }

// History returns everything that has happened, oldest first, within fullHistory. The result is read-only.
func (e *simulation) History() []*Record { return e.history }

// Running reports whether the manager is running.
func (e *simulation) Running() bool { return e.running }

// Work returns the number of statements run and objects scanned so far, as a measure of CPU time.
func (e *simulation) Work() int { return e.work }

// Looping returns the controller and the key of the loop that has paused the workers, if any.
func (e *simulation) Looping() (controller, key string) {
	if e.looping == nil {
		return "", ""
	}
	return e.looping.controller.Name, e.looping.name
}

// Halts returns the key of every loop so far.
func (e *simulation) Halts() []string { return e.halts }

// HaltIfLooping is for a command that has run for long. It reports a loop and pauses the workers if the latest key
// requeues itself almost at once, or if the command is near its limit and that key is part of a LongChain.
func (e *simulation) HaltIfLooping(isNearLimit bool) (halted bool) {
	if e.looping != nil || e.latest == nil {
		return false
	}
	isChained := isNearLimit && e.latestChain >= LongChain
	if !isChained && e.latest.spins < MaxChain {
		return false
	}
	e.halt(e.latest)
	return true
}

// HaltOpenChain is for the end of such a command. It reports a loop if a LongChain is still being reconciled.
func (e *simulation) HaltOpenChain() {
	for _, c := range e.controllers {
		for _, w := range c.workers {
			if w.chain >= LongChain {
				e.halt(w.key)
			}
		}
	}
}

// LoadAdvice is the usual advice for a run that is too large.
const LoadAdvice = "run for a shorter time, use fewer objects, or write a load scenario, such as load: polling"

// AdviceAtLimit returns advice for a run that was cut short: usual, unless reconciles still trigger each other.
func (e *simulation) AdviceAtLimit(usual string) string {
	if e.latestChain <= 1 {
		return usual
	}
	return fmt.Sprintf("%d reconciles in a row triggered each other, so this may be a loop; try it with fewer objects", e.deepest)
}

func (e *simulation) halt(k *keyState) {
	if k != nil && e.looping == nil {
		e.looping, e.halts = k, append(e.halts, k.name)
		e.log(Record{Type: "loop", Controller: k.controller.Name, Key: k.name})
		annotate(k.controller.tap, k.name, "loop", int64(e.deepest), 0)
	}
}

func (e *simulation) log(r Record) {
	if e.awaited != nil && r.meets(e.awaited) {
		e.awaited = nil
	}
	isAsserted := false
	switch r.Type {
	case "handled", "read", "write", "return":
		isAsserted = true
	case "command", "hold", "release", "synced", "wait":
		e.changes++
	}
	if !e.cfg.Audit && (isAsserted || len(e.history) < fullHistory) {
		kept := r
		kept.At = e.now()
		e.history = append(e.history, &kept)
	}
}

func (e *simulation) addActor(name string, role Role, next func() (int64, string, bool), run func()) *Actor {
	a := &Actor{Name: name, Role: role, Next: next, Run: func() {
		run()
		e.rec.Cause, e.rec.Site = 0, 0
	}}
	e.actors = append(e.actors, a)
	return a
}

// build discards the manager, if there is one, and sets up a new one without starting it.
func (e *simulation) build(v *script.Variant) {
	for _, f := range e.informers {
		for _, h := range f.handlers {
			h.listener.Close()
		}
		e.emit(f.storeTap, trace.Restart, "")
	}
	for _, c := range e.controllers {
		e.emit(c.tap, trace.Restart, "")
	}
	e.variant, e.informers, e.controllers, e.actors = v, nil, nil, nil
	e.running, e.latest = false, nil
	e.buckets, e.terminating = nil, false
	e.resetChains()
	workers := 0
	for _, spec := range v.Controllers {
		e.addController(spec, workers)
		workers += spec.Workers
		e.readsClock = e.readsClock || script.Uses(spec.Body, "now", "nowSeconds")
	}
	e.addActor("gc", Collector, func() (int64, string, bool) { return 0, "collect", e.server.NextGarbage() != nil }, e.collect)
	e.addActor("manager", Timer, e.nextExit, e.exit)
}

func (e *simulation) start() {
	e.restarts++
	if reason := e.setupFailure(); reason != "" {
		e.log(Record{Type: "command", Verb: "stop", Outcome: reason})
		e.build(e.variant)
		return
	}
	e.running, e.startedAt = true, e.now()
	for _, f := range e.informers {
		f.start()
	}
}

func (e *simulation) exit() {
	outcome := "Timeout"
	if e.terminating {
		outcome = "Terminated"
	}
	for _, c := range e.controllers {
		if !c.synced() && !e.terminating {
			annotate(c.tap, "", "cache sync timeout", 0, 0)
			e.find(Finding{Problem: Stuck, Controller: c.Name, Object: c.Name, Detail: "WaitForCacheSync"})
		}
	}
	e.log(Record{Type: "command", Verb: "stop", Outcome: outcome})
	e.build(e.variant)
}

// Synced reports whether every controller can run its workers.
func (e *simulation) Synced() bool {
	for _, c := range e.controllers {
		if !c.synced() {
			return false
		}
	}
	return true
}

// resetChains restarts loop detection, because a change from outside may have ended the loop.
func (e *simulation) resetChains() {
	e.editedRV, e.deepest, e.looping = e.server.RV(), 0, nil
	e.latestChain = 0
	for _, c := range e.controllers {
		for _, k := range c.keys {
			k.chain, k.requeues = 0, 0
		}
		for _, w := range c.workers {
			w.chain = 0
		}
	}
}
