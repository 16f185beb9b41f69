package analysis

import (
	"cmp"

	"github.com/informerscope/informerscope/core/trace"
)

type controllerState struct {
	running  int
	awaiting int   // running reconciles that wait for their own write
	busy     int64 // the total time with a running reconcile, up to since
	since    int64
	shut     Seq
	active   []KeyID           // the keys used since the last reset
	written  map[uint64]uint32 // (resource, object key) to the last WriteID that changed it
	children map[uint64]uint32 // see childSlot
}

// busyAt returns the total time up to now in which some reconcile was working and the queue was not paused.
func (c *Controller) busyAt(now int64) int64 {
	if c.running > c.awaiting && !c.isPaused() {
		return c.busy + now - c.since
	}
	return c.busy
}

func (c *Controller) addRunning(n int, now int64) {
	c.busy, c.since = c.busyAt(now), now
	c.running += n
}

type keyState struct {
	dirty      CauseID // the causes of the next reconcile, newest first
	delayed    CauseID // the request that set the ready time
	fired      CauseID // the request whose delay just ended
	open       ReconcileID
	ready      Seq
	priority   int32
	lowest     int32
	failures   int32
	limited    bool // the limiter was asked, and the delay has not been applied yet
	active     bool
	busyBefore int64 // the controller's busy time at ready
}

func (a *Analysis) controller(id trace.ComponentID) ControllerID {
	c := &a.components[id]
	if c.controller == 0 {
		c.controller = ControllerID(len(a.Controllers))
		a.Controllers = append(a.Controllers, Controller{Component: id})
	}
	return c.controller
}

// key returns the key of a queue event, and adds it if it is new.
func (a *Analysis) key(e *trace.Event) KeyID {
	id := a.controller(a.Rec.ComponentOf(e.Part))
	c, k := &a.Controllers[id], a.KeyOf(id, e.Key)
	if k == 0 {
		k = KeyID(len(a.Keys))
		a.Keys = append(a.Keys, Key{Controller: id, Name: e.Key})
		a.keys[pair(uint32(id), uint32(e.Key))] = uint32(k)
		c.Keys = append(c.Keys, k)
	}
	if !a.Keys[k].active {
		a.Keys[k].active, c.active = true, append(c.active, k)
	}
	return k
}

func (a *Analysis) newCause(c Cause) CauseID {
	id := CauseID(len(a.Causes))
	c.Seq = a.seq
	a.Causes = append(withRoom(a.Causes), c)
	a.Keys[c.Key].Causes = append(a.Keys[c.Key].Causes, id)
	return id
}

func (a *Analysis) enqueue(e *trace.Event) {
	id := a.request(e, a.key(e), e.Before, e.A)
	a.setRow(uint32(id))
	if e.Before == trace.CallAddRateLimited {
		a.adoptLateRetry(id)
	}
}

// request adds the cause for a call of a queue method, classified by the scope that made the call.
func (a *Analysis) request(e *trace.Event, k KeyID, method uint8, wait int64) CauseID {
	c := Cause{Key: k, Kind: ByAdd, Confidence: Exact, Backoff: method == trace.CallAddRateLimited, Site: a.Rec.SiteOf(e.Seq)}
	if wait > 0 {
		c.Due = e.At + wait
	}
	scope := a.scope(e)
	if c.Call = CallID(a.row(scope, trace.NoteTake)); c.Call != 0 {
		call := &a.Calls[c.Call]
		call.Enqueued++
		if c.Kind = call.Kind; call.Type == 0 { // the notification is missing
			c.Confidence = Probable
		}
		return a.newCause(c)
	}
	if fault := FaultID(a.row(scope, trace.FaultInject)); fault != 0 {
		c.Kind, c.From, c.Site = ByFault, a.ReconcileOfFault(fault), 0
		return a.newCause(c)
	}
	c.From = a.scopeReconcile(e)
	switch r := &a.Reconciles[c.From]; {
	case r.Key == k && c.Backoff:
		c.Kind = ByRetry
		r.RetryAt = max(r.RetryAt, c.Due, 1)
	case r.Key == k && method == trace.CallAddAfter:
		c.Kind, r.After = ByRequeueAfter, cmp.Or(r.After, wait)
	case c.From == 0 && c.Site == 0 && a.Recorded():
		c.Kind, c.Confidence = ByUnknown, Unknown
	}
	return a.newCause(c)
}

// recordedRequest returns the unserved request for k that the current event names as its cause.
func (a *Analysis) recordedRequest(k KeyID) CauseID {
	if id := CauseID(a.row(a.cause(), trace.Enqueue)); a.Causes[id].Key == k && a.Causes[id].Ready == 0 {
		return id
	}
	return 0
}

// requestOf returns the request behind an effect on the queue. Format 1 records only effects.
func (a *Analysis) requestOf(e *trace.Event, k KeyID, method uint8, wait int64) CauseID {
	if a.Keys[k].limited {
		method, a.Keys[k].limited = trace.CallAddRateLimited, false
	}
	if id := a.recordedRequest(k); id != 0 {
		return id
	}
	return a.request(e, k, method, wait)
}

func (a *Analysis) add(e *trace.Event) {
	k := a.key(e)
	key := &a.Keys[k]
	id := cmp.Or(a.recordedRequest(k), key.fired)
	if id == 0 {
		id = a.requestOf(e, k, trace.CallAdd, 0)
	}
	if id == key.fired {
		key.fired = 0
	}
	if e.Op == trace.QueueFetch {
		a.drop(key.delayed)
		key.delayed = 0
	}
	a.markDirty(id, e.At)
}

func (a *Analysis) markDirty(id CauseID, now int64) {
	c := &a.Causes[id]
	if c.Ready != 0 {
		return
	}
	key := &a.Keys[c.Key]
	if key.dirty == 0 {
		a.markReady(key, now)
	}
	c.Ready, c.Dropped, c.next, key.dirty = a.seq, 0, key.dirty, id
}

func (a *Analysis) markReady(key *Key, now int64) {
	key.ready, key.busyBefore = a.seq, a.Controllers[key.Controller].busyAt(now)
}

func (a *Analysis) drop(id CauseID) {
	if c := &a.Causes[id]; id != 0 && c.Reconcile == 0 && c.Dropped == 0 {
		c.Dropped = a.seq
	}
}

func (a *Analysis) delay(e *trace.Event) {
	k := a.key(e)
	key := &a.Keys[k]
	switch e.Op {
	case trace.HeapDue:
		if key.fired, key.delayed = key.delayed, 0; key.fired == 0 && a.recordedRequest(k) == 0 {
			key.fired = a.newCause(Cause{Key: k, Due: e.A})
		}
	case trace.HeapNow:
		key.fired = a.requestOf(e, k, trace.CallAddAfter, 0)
	case trace.QueueDropped:
		a.drop(key.fired)
		a.drop(a.recordedRequest(k))
		key.fired = 0
	default:
		id := a.requestOf(e, k, trace.CallAddAfter, e.A-e.At)
		c := &a.Causes[id]
		if c.Due = e.A; c.Kind == ByRetry {
			a.Reconciles[c.From].RetryAt = max(e.A, 1)
		}
		if e.Op != trace.HeapIgnored {
			id, key.delayed = key.delayed, id
		}
		a.drop(id)
	}
}

func (a *Analysis) limit(e *trace.Event) {
	k := a.key(e)
	key := &a.Keys[k]
	request := &a.Causes[a.recordedRequest(k)]
	if e.Op == trace.LimitWhen {
		key.failures, key.limited = int32(e.B), request.Key == 0
	} else {
		key.failures = 0
	}
	// A worker can call Forget or AddRateLimited after Done. Either way it handled the result.
	if n := len(key.Reconciles); n > 0 && request.Call == 0 {
		r := &a.Reconciles[key.Reconciles[n-1]]
		if r.Failures = 0; r.End == 0 && r.Returned == 0 {
			r.Returned = a.seq
		}
	}
}

func (a *Analysis) get(e *trace.Event) {
	k := a.key(e)
	key := &a.Keys[k]
	if key.dirty == 0 {
		if e.Before&trace.Queued == 0 {
			a.contradiction()
		}
		a.markDirty(a.newCause(Cause{Key: k}), e.At)
	}
	c, id := &a.Controllers[key.Controller], ReconcileID(len(a.Reconciles))
	key.Reconciles, c.Reconciles = append(key.Reconciles, id), append(c.Reconciles, id)
	a.Reconciles = append(withRoom(a.Reconciles), Reconcile{
		Key: k, Number: uint32(len(key.Reconciles)), Ready: key.ready, Start: a.seq, Worker: e.Actor, Priority: key.priority, Lowest: key.lowest,
		cause: key.dirty, Failures: key.failures, Blocked: c.busyAt(e.At) - key.busyBefore,
	})
	explained := false
	for cause := key.dirty; cause != 0; cause = a.Causes[cause].next {
		a.Causes[cause].Reconcile = id
		explained = explained || a.Causes[cause].Kind != ByUnknown
	}
	if !explained {
		a.unexplained++
	}
	key.dirty, key.open, key.priority, key.lowest = 0, id, 0, 0
	c.addRunning(1, e.At)
	c.Workers = max(c.Workers, c.running)
	a.setRow(uint32(id))
	a.setScope(e.Actor, a.seq)
}

// running returns the open reconcile that an event about its key belongs to, or 0.
func (a *Analysis) running(e *trace.Event) ReconcileID {
	id, controller := a.scopeReconcile(e), a.ControllerOf(a.Rec.ComponentOf(e.Part))
	r := &a.Reconciles[id]
	if key := &a.Keys[r.Key]; r.End == 0 && (e.Op == trace.CacheWait || key.Name == e.Key && key.Controller == controller) {
		return id
	}
	return a.Keys[a.KeyOf(controller, e.Key)].open
}

func (a *Analysis) done(e *trace.Event) {
	id := a.running(e)
	if id == 0 {
		return
	}
	r := &a.Reconciles[id]
	switch {
	case r.Outcome == Panicked, r.Reported && (r.Outcome != Succeeded || r.After <= 0):
	case r.RetryAt != 0:
		r.Outcome = Failed
	case r.After > 0:
		r.Outcome = RequeueAfter
	default:
		r.Outcome = Succeeded
	}
	if w := a.writeWaits[id]; w.reads > 0 { // the read is on another goroutine
		a.awaitWrite(id, -w.reads, e.At)
	}
	r.End = a.seq
	key := &a.Keys[r.Key]
	if key.open == id {
		key.open = 0
	}
	a.Controllers[key.Controller].addRunning(-1, e.At)
	a.markReady(key, e.At)
	if a.scopes[r.Worker] == r.Start {
		a.setScope(r.Worker, 0)
	}
}

// describe adds details to a running reconcile.
func (a *Analysis) describe(e *trace.Event) {
	id := a.running(e)
	if id == 0 {
		if e.Op == trace.Stack && a.Rec.Parts()[e.Part].Kind == "listener" {
			a.describeCall(e)
		}
		return
	}
	r := &a.Reconciles[id]
	switch e.Op {
	case trace.ReconcileBegin:
		r.ID = e.Val
	case trace.Stack:
		r.Stack = a.Rec.SiteOf(e.Seq)
		if a.Rec.Text(e.Val) == "panic" {
			r.Outcome, r.Returned = Panicked, a.seq
		}
	case trace.CacheWait:
		if r.WaitsFor = 0; e.A == 0 || e.Val != 0 {
			r.WaitsFor, r.Stack = a.Rec.ComponentOf(e.Part), cmp.Or(r.Stack, a.Rec.SiteOf(e.Seq))
		}
	default:
		if r.Reported {
			return
		}
		r.Reported, r.Returned, r.Outcome = true, a.seq, a.outcome(e)
		if e.Op == trace.ReconcileEnd {
			r.Error, r.After = e.Val, e.A
		}
	}
}

// outcome ranks the parts of a result as controller-runtime does.
func (a *Analysis) outcome(e *trace.Event) Outcome {
	switch {
	case e.Op == trace.WorkerPanic, e.After&trace.ResultPanic != 0:
		return Panicked
	case e.After&trace.ResultTerminal != 0:
		return Terminal
	case e.After&trace.ResultError != 0, e.Op == trace.WorkerEnd && a.Rec.Text(e.Val) == "failed":
		return Failed
	case e.A > 0:
		return RequeueAfter
	case e.After&trace.ResultRequeue != 0:
		return Requeued
	}
	return Succeeded
}

// resetController discards pending requests, because a reconcile inside a gap may have served them.
func (a *Analysis) resetController(id ControllerID, at Seq) {
	c := &a.Controllers[id]
	for i := len(c.Reconciles) - 1; i >= 0 && c.running > 0; i-- {
		if r := &a.Reconciles[c.Reconciles[i]]; r.End == 0 {
			r.End, r.Outcome = at, Lost
			c.running--
		}
	}
	for _, k := range c.active {
		key := &a.Keys[k]
		for cause := key.dirty; cause != 0; cause = a.Causes[cause].next {
			a.drop(cause)
		}
		a.drop(key.delayed)
		a.drop(key.fired)
		key.keyState = keyState{}
	}
	c.controllerState = controllerState{}
	a.setPaused(id, false, at) // a snapshot restates a pause that goes on
}
