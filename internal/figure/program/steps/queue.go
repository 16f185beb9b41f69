package steps

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
)

// showQueue makes a queue part of a scene.
func (r *run) showQueue(scene *Scene, q *structure) {
	scene.queue = q
	for _, goroutine := range slices.Sorted(maps.Keys(q.workers)) {
		scene.Workers = append(scene.Workers, r.names[goroutine])
	}
	q.showIn(scene)
	for i, part := range r.Trace.Parts() {
		if part.Kind == trace.PriorityKind && r.Trace.ComponentOf(uint16(i)) == q.component() {
			scene.tap(partKey{kind: part.Kind})
		}
	}
	if !scene.Trace.HasPart(trace.PriorityKind) {
		scene.tap(queuePart)
		scene.tap(partKey{kind: "heap"})
	}
	scene.Wording["diagram.reconcile"] = say("workers")
	scene.Wording["stage.worker.woken"] = Message{ID: "stage.worker.blocked"} // Go's scheduler decides who gets a key
	scene.Wording["stage.left"] = say("notDone")
	if q.hasPeers {
		scene.Wording["diagram.queue"], scene.Wording["loop.part.queue"] = say("box.queue", "name", q.title), say("closed.queue", "name", q.title)
	}
	for _, id := range []string{"stage.heap.running", "stage.heap.forgotten", "op.queue.over"} { // the program decides what follows
		scene.Wording[id] = say(id)
	}
	q.limiter.showIn(scene)
}

// hasDelayHeap reports whether the recording knows of a delaying queue around a queue.
func (r *run) hasDelayHeap(q *structure) bool {
	for i, part := range r.Trace.Parts() {
		if part.Kind == "heap" && r.Trace.ComponentOf(uint16(i)) == q.component() {
			return true
		}
	}
	return false
}

// factOf returns an event of the process's trace.
func (r *run) factOf(e trace.Event) fact {
	f := fact{op: e.Op, part: partKey{kind: r.Trace.Parts()[e.Part].Kind}, key: r.Trace.Text(e.Key),
		a: e.A, b: e.B, before: e.Before, after: e.After, continues: e.Flag&trace.First == 0}
	switch {
	case e.Op.Info().Object:
		f.object = r.objectOf(e.Val)
	case e.Code() == connectionRefused:
		f.text = "connection refused"
	case program.HasErrorMessage(e):
		f.text = cmp.Or(http.StatusText(e.Code()), "error")
	default:
		f.text = r.Trace.Text(e.Val)
	}
	if e.Op.Lists() {
		for _, listed := range r.Trace.Refs(&e) {
			f.list = append(f.list, ref{r.Trace.Text(listed.Key), r.objectOf(listed.Object)})
		}
	}
	return f
}

func (r *run) objectOf(id trace.ID) *trace.Object {
	if id == 0 {
		return nil
	}
	o := r.Trace.Object(id)
	return &trace.Object{Key: o.Key, UID: o.UID, RV: o.RV}
}

// isDrawn reports whether an op changes a picture. The others serve the analysis of a controller.
func isDrawn(op trace.Op) bool { return op < trace.Gap }

// emitQueueEvents records an action's events, with the step's time in place of the recorded ones. It returns the last.
func (r *run) emitQueueEvents(q *structure, a *action, actor string) (last fact) {
	for _, e := range a.events {
		if !isDrawn(e.Op) {
			continue
		}
		f := r.factOf(e)
		f.actor, f.continues = actor, false
		switch e.Op {
		case trace.HeapAdd, trace.HeapEarlier, trace.HeapIgnored:
			f.a = q.scene.dueAfter(r.now, delayOf(a))
		case trace.HeapDue:
			f.a = q.scene.dueOf(f.key)
		case trace.LimitWhen:
			if token := q.limiter.token(a.call, r.now); token != nil {
				r.emit(q, *token)
				f.continues = true
			}
		}
		r.emit(q, f)
		last = f
	}
	return last
}

// dueAfter returns the end of a delay. Rounding makes the times of two calls equal, and the later one must still
// come second in the heap.
func (s *Scene) dueAfter(now, delay int64) int64 {
	due := now + min(delay, int64(100*365*24*time.Hour))
	for _, waiting := range s.state.Sorted() {
		if waiting.Due == due {
			due++
		}
	}
	return due
}

func (s *Scene) dueOf(key string) int64 {
	id, _ := s.Trace.Lookup(key)
	waiting, _ := s.state.Waiting(id)
	return waiting.Due
}

// actorOf returns the worker or the handler that runs on a goroutine, and the scene in which it uses a queue.
func (r *run) actorOf(q *structure, goroutine int64) (string, *Scene) {
	if handler, isRunning := r.handlers[goroutine]; isRunning {
		for _, scene := range q.scenes {
			if scene.informer == handler.informer {
				return handler.name, scene
			}
		}
	}
	return r.workerOf(q, goroutine), q.scene
}

func (r *run) queueCall(a *action) {
	c, q := a.call, a.call.of
	actor, scene := r.actorOf(q, a.goroutine)
	var arguments []string
	if key := c.argument(0).Key; key != "" {
		arguments = append(arguments, key)
	}
	step := func(result Message) Step { return r.stepOf(a, scene, result, arguments...) }
	switch {
	case a.kind == drains:
		r.drained(a, step(say("result.returned")))
	case a.kind == blocks:
		r.getWithoutKey(a, step(say("result.blocked")), fact{op: trace.QueueBlocked, part: queuePart, actor: actor})
	case c.Name == "Get" && c.result(1).Text == "true":
		r.getWithoutKey(a, step(say("result.shutdown")), fact{op: trace.QueueOver, part: queuePart, actor: actor})
	case slices.ContainsFunc(a.events, func(e trace.Event) bool { return isDrawn(e.Op) }):
		if r.start(scene, a) {
			hadFailed := scene.failures(c.argument(0).Key) > 0
			holder := scene.holderOf(c.argument(0).Key)
			last := r.emitQueueEvents(q, a, actor)
			r.noteDrain(a)
			shown := step(r.queueResult(a, hadFailed))
			shown.MayBePlain = !r.hasDelayHeap(q)
			if isOverdue(a) {
				shown = shown.explain(say("overdue", "method", c.Name, "t", waitText(delayOf(a))).about(arguments...))
			}
			if c.Name == "Done" && holder != "" && holder != actor {
				shown.After = []Message{say("done.elsewhere", "worker", holder)}
			}
			r.add(scene.tellPause(shown, last))
		}
	default:
		result, caption := quietResult(c, scene)
		shown := step(result).explain(caption)
		key := c.argument(0).Key
		shown.Subject = "queue " + key
		if isNamable := !strings.Contains(key, ","); c.Name == "NumRequeues" && scene.failures(key) > 0 && isNamable {
			shown.Subject = "failures " + key
		}
		r.addRead(a, shown, func() {})
	}
}

// getWithoutKey adds the step of a Get that blocks or returns shutdown.
func (r *run) getWithoutKey(a *action, step Step, outcome fact) {
	r.change(a, a.call.of, step.Scene.tellPause(step, outcome), outcome)
}

// change adds a step that consists of some facts.
func (r *run) change(a *action, s *structure, step Step, facts ...fact) {
	if r.start(step.Scene, a) {
		r.emit(s, facts...)
		r.add(step)
	}
}

func (s *Scene) failures(key string) int64 {
	id, _ := s.Trace.Lookup(key)
	k, _ := s.state.Key(id)
	return k.Failures
}

// isOverdue reports whether a delay has ended on the way to the delay heap.
func isOverdue(a *action) bool {
	return delayOf(a) > 0 && slices.ContainsFunc(a.events, func(e trace.Event) bool { return e.Op == trace.HeapNow })
}

// holderOf returns the worker that has taken a key which is being processed, or "".
func (s *Scene) holderOf(key string) string {
	id, _ := s.Trace.Lookup(key)
	if k, _ := s.state.Key(id); k.Bits&trace.Processing != 0 {
		return s.Trace.ActorName(k.Actor)
	}
	return ""
}

// noteDrain remembers the goroutine that has begun to wait in ShutDownWithDrain.
func (r *run) noteDrain(a *action) {
	q := a.call.of
	if a.call.Name != "ShutDownWithDrain" || !q.scene.state.Waits {
		return
	}
	q.drainer = a.goroutine
	for _, scene := range q.scenes {
		if isMain := a.goroutine == 1; !isMain {
			scene.Wording["diagram.main"] = say("drain.waits")
		}
	}
}

// drained adds the step in which ShutDownWithDrain returns, if it had to wait.
func (r *run) drained(a *action, step Step) {
	if q := a.call.of; q.drainer == a.goroutine {
		q.drainer = 0
		r.change(a, q, step.explain(say("drain.returns")), fact{op: trace.Step, part: worldPart, actor: "main"})
	}
}

// queueResult says what the last of a call's events did.
func (r *run) queueResult(a *action, hadFailed bool) (result Message) {
	for _, e := range a.events {
		switch e.Op {
		case trace.QueueAdd, trace.QueueDone:
			result = say("result." + e.Op.String() + "." + string(e.Case()))
		case trace.QueueGet:
			result = returns(r.Trace.Text(e.Key))
		case trace.QueueShut:
			if result = say("result.queue.shut"); a.call.of.drainer != 0 {
				result = say("result.blocked")
			}
		case trace.QueuePause, trace.QueueResume:
			result = say("result." + e.Op.String())
			if e.Case() == trace.CaseAgain {
				result = say("result.unchanged")
			}
		case trace.HeapAdd, trace.HeapEarlier:
			result = say("result.delayed", "t", waitText(delayOf(a)))
		case trace.QueueStray, trace.HeapIgnored:
			result = say("result." + e.Op.String())
		case trace.QueueDropped, trace.LimitWhen: // a delay follows the latter, unless the queue is shut down
			result = say("result.ignored")
		case trace.LimitForget:
			result = forgetResult(hadFailed)
		}
	}
	return result
}

func forgetResult(hadFailed bool) Message {
	if hadFailed {
		return say("result.forgotten")
	}
	return say("result.unchanged")
}

func returns(names ...string) Message { return say("result.returns").about(names...) }

// quietResult describes a call of a queue or a limiter that has no event.
func quietResult(c *call, scene *Scene) (result, caption Message) {
	value := c.result(0).Text
	switch {
	case c.panicked || !c.returned:
		return say("result.unfinished"), say("unfinished", "method", c.Name)
	case c.Name == "Len":
		return returns(value), say("Len", "value", value)
	case c.Name == "NumRequeues":
		return returns(value), say("NumRequeues", "value", value).about(c.argument(0).Key)
	case c.Name == "ShuttingDown":
		return returns(value), say("returns", "method", c.Name, "value", value)
	case scene.state.Shut:
		return say("result.ignored"), say("after.shutdown", "method", c.Name)
	}
	return Message{}, say("called", "method", c.Name)
}

// queueEvents adds a step for a timer, or for a call that a library makes for the program.
func (r *run) queueEvents(q *structure, a *action) {
	i := slices.IndexFunc(a.events, func(e trace.Event) bool { return isDrawn(e.Op) })
	if i < 0 {
		return
	}
	first, key := a.events[i], r.Trace.Text(a.events[i].Key)
	actor, scene := r.actorOf(q, a.goroutine)
	step := Step{Scene: scene, Label: first.Op.String() + " " + key, Walks: true}
	r.closeWork(false)
	if first.Op == trace.HeapDue {
		id, _ := scene.Trace.Lookup(key)
		waiting, _ := scene.state.Waiting(id)
		step.Label = "waitingLoop: Add(" + key + ")"
		r.clock.reach(a.at, waiting.Due-waiting.Due%int64(time.Microsecond))
		actor, step.OwnCaption = "delay", true
		step.Before = []Message{say("timer", "t", waitText(waiting.Due-waiting.Since)).about(key)}
		if last := a.events[len(a.events)-1]; last.Op == trace.QueueAdd {
			step.After = []Message{say("timer." + string(last.Case()))}
		} else if last.Op == trace.QueueDropped {
			step.After = []Message{say("timer.dropped")}
		}
		if site := r.SiteOf(r.Trace.SiteOf(r.Trace.CauseOf(first.Seq))); site != nil {
			step.Lines = []Line{{Site: *site, Method: "AddAfter", Result: say("result.due").about(key)}}
		}
	}
	if r.start(scene, a) {
		r.add(scene.tellPause(step, r.emitQueueEvents(q, a, actor)))
	}
}
