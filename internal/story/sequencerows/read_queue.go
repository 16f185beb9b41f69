package sequencerows

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagram/sequence"
)

// This file reads the calls of a workqueue, and what its workers do with their keys.

type queueState struct {
	awaiting map[object]int // the row of a call whose effect has not come yet, from 1
	failures map[object]int64
	priority int64             // of the next entry
	holds    map[uint16]object // by actor
	held     []spanKey         // the keys that workers have, oldest first
}

func (r *reader) queue() party {
	return party{role: sequence.Queue, name: r.rec.Components()[r.component()].Name}
}

// call adds a call of the queue. The calls with which a worker ends its work share a row.
func (r *reader) call(label []phrase) *row {
	who, last := r.actor(), r.lastRow()
	isSameCaller := last != nil && last.from == who && last.to == r.queue()
	isSameAction := isSameCaller && last.object == r.subject() && last.first > r.action
	if isSameAction && isEnding(last) && r.extends(len(r.rows)) != nil {
		last.label = append(last.label, label...)
		return last
	}
	call := r.add(sequence.Call, who, r.queue(), label)
	r.noteEnqueue(call)
	return call
}

// isEnding reports whether a worker's row so far has only calls that come before Done.
func isEnding(w *row) bool {
	id := w.label[len(w.label)-1].id
	return w.from.role == sequence.Worker && w.scope == w.key && !slices.Contains([]string{"done", "done.key", "add"}, id)
}

// keyed returns a call with its key, unless the caller is processing that key and no other.
func (r *reader) keyed(id string, args ...string) []phrase {
	who := r.actor()
	hasOther := slices.ContainsFunc(r.held, func(h spanKey) bool { return h.party == who && h.key != r.e.Key })
	if r.holds[r.e.Actor] == r.subject() && !hasOther {
		return say(id, args...)
	}
	return say(id+".key", args...)
}

// await notes that the last row's effect comes with a later event.
func (r *reader) await() { r.awaiting[r.subject()] = len(r.rows) }

// effect returns the row of the call that has the current effect. If the trace has no such call, it adds one.
func (r *reader) effect(label []phrase) *row {
	i := r.awaiting[r.subject()]
	delete(r.awaiting, r.subject())
	if i == 0 {
		return r.call(label)
	}
	r.extends(i)
	return &r.rows[i-1]
}

func (w *row) notes(words []phrase) { w.note = append(w.note, words...) }

func (r *reader) queueEvent() {
	e := &r.e
	switch e.Op {
	case trace.Enqueue:
		r.enqueue()
	case trace.QueuePriority:
		r.priority = e.A
	case trace.QueueAdd, trace.QueueFetch:
		r.added()
	case trace.QueueRaise:
		call := r.extends(len(r.rows))
		if call == nil || call.object != r.subject() {
			call = r.effect(say("add"))
			r.await()
		}
		call.notes(say("raised", "n", number(e.A)))
	case trace.QueueDropped:
		call := r.effect(say("add"))
		call.notes(say("dropped"))
		call.isFault = true
	case trace.QueueShut:
		r.add(sequence.Call, r.actor(), r.queue(), say("method", "method", [...]string{"ShutDown", "ShutDownWithDrain"}[e.A&1]))
	case trace.QueuePause, trace.QueueResume:
		r.pause()
	case trace.LimitWhen:
		r.backoff()
	case trace.LimitForget:
		r.forget()
	default:
		r.delayEvent()
	}
	if e.Op.Bits() && e.After&trace.Dirty != 0 {
		r.begin(r.queue(), sequence.Dirty, r.subject())
	} else if e.Op.Bits() {
		r.end(r.queue(), sequence.Dirty, e.Key)
	}
}

// pause reads a call of Pause or Resume.
func (r *reader) pause() {
	method := "Resume"
	if r.e.Op == trace.QueuePause {
		method = "Pause"
		r.begin(r.queue(), sequence.Paused, r.subject())
	} else {
		r.end(r.queue(), sequence.Paused, 0)
	}
	call := r.add(sequence.Call, r.actor(), r.queue(), say("method", "method", method))
	if r.e.Case() == trace.CaseAgain { // pauses do not nest, so a repeated call does nothing
		call.notes(say("unchanged"))
	}
}

// notePause explains a Get that returns no key.
func (r *reader) notePause(get *row) {
	if _, isPaused := r.openSpans[spanKey{r.queue(), sequence.Paused, 0}]; isPaused {
		get.notes(say("paused"))
	}
}

func (r *reader) enqueue() {
	e, last := &r.e, r.lastRow()
	// controller-runtime makes the call that a reconcile's result asks for, and the result's row names it.
	isAsked := last != nil && last.object == r.subject() && last.label[len(last.label)-1].id == "return.after"
	switch {
	case isAsked && r.extends(len(r.rows)) != nil:
	case e.Before == trace.CallAddRateLimited:
		r.call(r.keyed("limited"))
	case e.Before == trace.CallAddAfter:
		r.call(r.keyed("after", "t", duration(e.A)))
	default:
		r.call(say("add"))
	}
	r.await()
}

func (r *reader) added() {
	e := &r.e
	call := r.effect(say("add"))
	switch {
	case e.Op == trace.QueueFetch:
		call.notes(say("fetched"))
		r.end(r.queue(), sequence.Delayed, e.Key)
	case e.Before&trace.Dirty != 0:
		call.notes(say("merged"))
	case e.After&trace.Processing != 0:
		call.notes(say("deferred"))
	case call.kind == sequence.Call && call.label[0].id != "add": // nothing else says that there is no delay
		call.notes(say("queued"))
	}
	// The low priority of a controller's first list is routine.
	if r.priority != 0 && !call.isSetUp && call.kind == sequence.Call {
		call.notes(say("priority", "n", number(r.priority)))
	}
	r.priority = 0
}

func (r *reader) backoff() {
	e := &r.e
	r.failures[r.subject()] = e.Failures()
	if !r.hasQueue() {
		r.add(sequence.Call, r.actor(), limiter, say("when")).reply = say("duration", "t", duration(e.Wait()))
		return
	}
	call := r.effect(r.keyed("limited"))
	call.notes(say("failure", "n", number(e.Failures())))
	if call == r.lastRow() {
		r.await()
	}
}

// limiter is the party of a program that has a rate limiter and no queue.
var limiter = party{role: sequence.Queue, of: "limiter"}

func (r *reader) hasQueue() bool { return r.rec.HasPart("queue") || r.rec.HasPart(trace.PriorityKind) }

func (r *reader) forget() {
	failures := r.failures[r.subject()]
	delete(r.failures, r.subject())
	var call *row
	switch {
	case !r.hasQueue():
		call = r.add(sequence.Call, r.actor(), limiter, say("forget.key"))
	case r.isLoop && failures == 0: // it follows every success, and has no effect
		return
	default:
		call = r.call(r.keyed("forget"))
	}
	if failures > 0 {
		call.notes(say("forgotten", "n", number(failures)))
	}
}

func (r *reader) delayEvent() {
	e := &r.e
	wait := func() string { return duration(max(0, e.Due()-e.At)) }
	switch e.Op {
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored, trace.HeapSend:
		call := r.effect(r.keyed("after", "t", wait()))
		outcome := map[trace.Op]string{trace.HeapAdd: "delayed", trace.HeapEarlier: "earlier.due", trace.HeapIgnored: "ignored", trace.HeapSend: "sent"}[e.Op]
		if _, isDelayed := r.openSpans[spanKey{r.queue(), sequence.Delayed, e.Key}]; e.Op == trace.HeapIgnored && !isDelayed {
			outcome = "ignored.dirty" // the priority queue has one entry for a key, and that is ready
		}
		// A call that names its delay needs no note of it.
		namesDelay := slices.ContainsFunc(call.label, func(p phrase) bool { return slices.Contains(p.args, "t") })
		if !namesDelay || e.Op != trace.HeapAdd {
			call.notes(say(outcome, "t", wait()))
		}
		if r.priority = 0; e.Op == trace.HeapAdd || e.Op == trace.HeapEarlier {
			r.begin(r.queue(), sequence.Delayed, r.subject())
		}
	case trace.HeapNow:
		if r.effect(r.keyed("after", "t", duration(0))) == r.lastRow() {
			r.await()
		}
	case trace.HeapReceive:
		r.addNote(r.queue(), say("received"))
		r.await()
	case trace.HeapDue:
		r.addNote(r.queue(), say("due"))
		r.end(r.queue(), sequence.Delayed, e.Key)
		r.await()
	}
}

func (r *reader) workerEvent() {
	e := &r.e
	switch e.Op {
	case trace.QueueGet:
		r.get()
	case trace.QueueBlocked:
		if !r.isLoop { // a controller's idle workers always wait in Get
			r.notePause(r.add(sequence.Call, r.actor(), r.queue(), say("get.blocks")))
			r.begin(r.actor(), sequence.Blocked, r.subject())
		}
	case trace.QueueOver:
		r.notePause(r.add(sequence.Call, r.queue(), r.actor(), say("get.shutdown")))
		r.end(r.actor(), sequence.Blocked, 0)
	case trace.QueueDone, trace.QueueStray:
		r.done()
	case trace.ReconcileEnd:
		r.returned()
	case trace.WorkerEnd:
		if r.text() == "quit" {
			r.addNote(r.actor(), say("quit")).isFault = true
			r.release()
		}
	case trace.WorkerPanic:
		r.addNote(r.actor(), say("panic."+r.text())).isFault = true
		if e.Due() != 0 { // otherwise the program ends with the key in its hands
			r.release()
		}
	case trace.Expectation:
		if what := r.text(); what == "unsatisfied" {
			r.addNote(r.actor(), say("expects", "creates", number(e.A), "deletes", number(e.B)))
		}
	}
}

func (r *reader) get() {
	r.holds[r.e.Actor] = r.subject()
	who, label := r.actor(), "get"
	if r.end(who, sequence.Blocked, 0) != nil {
		label = "get.returns"
	}
	get := r.add(sequence.Call, r.queue(), who, say(label))
	get.alone = say("get.alone")
	if i := r.holder(); i >= 0 { // a Done without Get has broken the queue's guarantee
		get.note, get.isFault = say("twice", "name", r.held[i].name), true
	}
	r.begin(who, sequence.Held, r.subject())
	r.held = append(r.held, spanKey{who, sequence.Held, r.e.Key})
}

// holder returns the index in held of the first worker that has the current key, or -1.
func (r *reader) holder() int {
	return slices.IndexFunc(r.held, func(h spanKey) bool { return h.key == r.e.Key && h.of == r.queue().name })
}

// release ends the work on the current key: that of the actor, or else that of the worker who took it first.
func (r *reader) release() {
	who := r.actor()
	i := slices.Index(r.held, spanKey{who, sequence.Held, r.e.Key})
	if i < 0 {
		i = r.holder()
	}
	if i < 0 {
		return
	}
	h := r.held[i]
	r.held = slices.Delete(r.held, i, i+1)
	r.end(h.party, h.state, h.key)
	for actor, held := range r.holds {
		if held == r.subject() && r.rec.ActorName(actor) == h.name {
			delete(r.holds, actor)
		}
	}
}

func (r *reader) done() {
	e := &r.e
	call := r.call(r.keyed("done"))
	if call.alone == nil { // otherwise it is the reconcile's result
		call.alone = say("done.alone")
	}
	switch {
	case e.Op == trace.QueueStray:
		call.notes(say("stray"))
		call.isFault = true
	case e.Before&trace.Processing == 0:
		call.notes(say("unheld"))
	case e.Case() == trace.CaseAgain, e.Case() == trace.CaseFree:
		call.notes(say("requeued"))
	}
	r.release()
}

// returned adds the result of a reconcile. The calls that follow from it join its row.
func (r *reader) returned() {
	e := &r.e
	var result []phrase
	switch {
	case e.After&trace.ResultPanic != 0:
		result = say("return.panic")
	case e.After&trace.ResultTerminal != 0:
		result = say("return.terminal")
	case e.After&trace.ResultError != 0:
		result = say("return.error")
	case e.A > 0:
		result = say("return.after", "t", duration(e.A))
	case e.After&trace.ResultRequeue != 0:
		result = say("return.requeue")
	default:
		return
	}
	// The row above has the text of an error from the API server.
	last := r.lastRow()
	isTold := last != nil && last.isFault && last.to.role == sequence.Server
	if !isTold && result[0].id == "return.error" {
		result = say("return.text", "text", cmp.Or(r.text(), "error"))
	}
	r.add(sequence.Call, r.actor(), r.queue(), result).alone = slices.Clone(result)
}
