package engine

import (
	"strconv"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/trace"
)

// worker runs one reconcile at a time. Each of its actions ends just before the next statement that
// another actor can observe or influence.
type worker struct {
	e    *simulation
	c    *controller
	name string
	reconcile
}

// reconcile is the state of a running reconciler.
type reconcile struct {
	key      *keyState // nil while the worker is idle
	priority int
	chain    int
	scope    uint64 // the queue.get event
	deadline int64  // 0 is none
	round    round

	at         *script.Stmt // the next action
	stack      []frame
	variables  []*variable
	err        apiserver.Response // of the last try
	statements int

	since     int64     // when the worker reached at, or blocked there
	blockedOn *informer // the informer that a read is waiting for

	throttling
	audit
}

func (w *worker) next() (int64, string, bool) {
	if w.key == nil {
		return 0, "reconcile", w.c.ready() && w.e.looping == nil && w.c.synced()
	}
	switch what := string(w.at.Op); {
	case w.e.terminating && (w.blockedOn != nil || w.sendAt != 0):
		return 0, what, true
	case w.sendAt != 0:
		return w.sendAt, what, true
	case w.blockedOn != nil:
		if at := w.unblocks(); at != 0 {
			return at, what, true
		}
		return w.deadline, what, w.deadline != 0
	case w.at.Op == script.Sleep:
		return w.since + int64(w.at.Duration), "wake", true
	case isLocal(w.at):
		return 0, "check", true
	default:
		return 0, what, true
	}
}

// unblocks returns the time of the poll that finds the informer synced, or 0 if none does before the deadline.
func (w *worker) unblocks() int64 {
	at := w.since + ((w.blockedOn.syncedAt-w.since)/syncPoll+1)*syncPoll
	if !w.blockedOn.shared.Synced() || w.deadline != 0 && at > w.deadline {
		return 0
	}
	return at
}

func (w *worker) run() {
	if w.key == nil {
		w.begin()
		return
	}
	s, before := w.at, w.e.rec.Len()
	w.e.rec.Cause, w.e.rec.Site = w.scope, w.c.site("Reconcile", s.Line)
	switch {
	case s.Op == script.Return || s.Op == script.Panic:
		w.finish(s)
		return
	case w.throttle(s):
	case s.Op == script.Get || s.Op == script.List:
		w.read(s)
	case s.Op == script.Sleep:
		w.round.takes += float64(s.Duration)
		w.log(Record{Type: "wake"})
		w.advance()
	case isLocal(s):
		w.log(Record{Type: "check"})
		if w.execute(s) {
			w.advance()
		}
	default:
		w.write(s)
	}
	w.round.events += float64(w.e.rec.Len() - before)
}

func (w *worker) log(r Record) {
	r.Controller, r.Worker, r.Key, r.Stmt = w.c.Name, w.name, w.key.name, w.at
	w.e.log(r)
}

func (w *worker) begin() {
	c, e := w.c, w.e
	name, priority := c.get()
	k := c.key(name)
	w.reconcile = reconcile{key: k, priority: priority, chain: k.chain, scope: e.rec.Len(), stack: []frame{{body: c.Body}}}
	w.round = round{changes: e.changes, events: eventsAroundReconcile}
	if c.Timeout > 0 {
		w.deadline = e.now() + int64(c.Timeout)
	}
	e.latest, e.latestChain = k, k.chain
	k.chain = 0
	k.reconciles++
	c.reconciles++
	e.rec.Cause, e.rec.Site = w.scope, c.site("Reconcile", 0)
	note(c.tap, trace.ReconcileBegin, name, strconv.Itoa(c.reconciles), 0, 0)
	w.log(Record{Type: "reconcile", Priority: priority})
	w.advance()
}

// returnFrom makes the next action a return at the line of s.
func (w *worker) returnFrom(s *script.Stmt, r script.Result) {
	w.at = &script.Stmt{Line: s.Line, Op: script.Return, Result: r}
}

// finish handles the result as controller-runtime's reconcileHandler does.
func (w *worker) finish(s *script.Stmt) {
	c, k, r := w.c, w.key, s.Result
	if r.Err {
		r.Error = w.err.Message
	}
	outcome, flags := "ok", uint8(0)
	switch {
	case s.Op == script.Panic:
		outcome, flags, r.Error = "panic", trace.ResultError|trace.ResultPanic, "panic: bug [recovered]"
	case r.Terminal:
		outcome, flags, r.Error = "TerminalError", trace.ResultError|trace.ResultTerminal, "terminal error: "+r.Error
	case r.Error != "":
		outcome, flags = "error", trace.ResultError
	case r.RequeueAfter > 0:
		outcome = "RequeueAfter"
	case r.Requeue:
		outcome = "Requeue"
	}
	end := w.e.emit(c.tap, trace.ReconcileEnd, k.name)
	end.Val, end.A, end.After = c.tap.Intern(r.Error), int64(r.RequeueAfter), flags
	if r.Requeue {
		end.After |= trace.ResultRequeue
	}
	if r.Priority != nil {
		end.After, end.B = end.After|trace.ResultPriority, int64(*r.Priority)
		if c.priority != nil {
			w.priority = *r.Priority
		}
	}
	switch outcome {
	case "TerminalError":
	case "ok":
		c.limiter.Forget(k.name)
	case "RequeueAfter":
		c.limiter.Forget(k.name)
		c.enqueue(k, trace.CallAddAfter, int64(r.RequeueAfter), w.priority)
	default:
		k.chain = max(k.chain, w.chain)
		c.enqueue(k, trace.CallAddRateLimited, 0, w.priority)
	}
	k.spins++
	if outcome != "RequeueAfter" || r.RequeueAfter >= minPoll {
		k.spins = 0
	}
	if r.Error != "" {
		c.errors++
	}
	w.endRound(outcome, r.RequeueAfter)
	c.done(k.name)
	w.auditReturn(r.Err)
	w.log(Record{Type: "return", Outcome: outcome, Priority: w.priority})
	w.reconcile = reconcile{}
}
