package tell

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// The outcomes of the workqueue and its workers.

// forKeys returns the message of an event's op if some events have only one key, and otherwise a message that lists
// their keys.
func (st *step) forKeys(events []trace.Event, message string) string {
	keys, n := st.keys(events)
	if n <= 1 {
		return lastEvent(st, events)
	}
	return st.say(message, "keys", keys)
}

// withReason replaces the explanation of a statement.
func (st *step) withReason(statement, reason string, args ...string) string {
	return FirstSentence(statement) + st.t.Say("play.between") + st.say(reason, args...)
}

// addsBefore counts the Adds of a key between its previous Get and e, including e. The word is "events" if handlers
// made all of them, and otherwise "adds".
func (st *step) addsBefore(e trace.Event) (n int, word string) {
	word, complete := "events", e.Seq <= lookBack
	count := func(add trace.Event) {
		if n++; !st.isByHandler(add) {
			word = "adds"
		}
	}
	if e.Op == trace.QueueAdd {
		count(e)
	}
	st.earlier(e, func(before trace.Event) bool {
		if before.Key == e.Key && before.Op == trace.QueueAdd {
			count(before)
		}
		makesDirty := before.Op == trace.QueueAdd && before.Before&trace.Dirty == 0
		isStart := before.Key == e.Key && (before.Op == trace.QueueGet || makesDirty)
		complete = complete || isStart
		return isStart
	})
	if !complete { // a part of the count would be a wrong number
		return 0, word
	}
	return n, word
}

func (st *step) isByHandler(e trace.Event) bool {
	actor := st.s.Recorder().ActorName(e.Actor)
	return slices.ContainsFunc(st.s.Listeners, func(l state.Listener) bool { return l.Name == actor })
}

// holder returns the worker that processes a key at the end of the step, or "".
func (st *step) holder(key trace.ID) string {
	k, _ := st.s.Key(key)
	if k.Bits&trace.Processing == 0 {
		return ""
	}
	return Name(st.s.Recorder().ActorName(k.Actor))
}

// heldWorker returns a worker whose key is dirty again, or else any busy worker, except the actor of e.
func (st *step) heldWorker(e trace.Event) (held state.Worker, isDirty bool) {
	for _, w := range st.s.Workers {
		k, _ := st.s.Key(w.Key)
		switch {
		case k.Bits&trace.Processing == 0 || k.Actor != w.Actor || w.Actor == e.Actor:
		case k.Bits&trace.Dirty != 0:
			return w, true
		case held.Key == 0:
			held = w
		}
	}
	return held, false
}

func shutDown(st *step, events []trace.Event) string {
	e := latest(events)
	if w, _ := st.heldWorker(trace.Event{}); st.s.Waits && w.Key != 0 && e.Op == trace.QueueShut {
		return st.say("draining", "worker", Name(w.Name), "key", inCode(st.m.Label(w.Key)))
	}
	if e.Op == trace.QueueShut {
		return st.t.op(st.m, e)
	}
	var since []trace.Event
	st.earlier(e, func(before trace.Event) bool {
		if before.Op == trace.QueueGet || before.Op == trace.QueueDropped {
			since = append(since, before)
		}
		return before.Op == trace.QueueShut
	})
	slices.Reverse(since)
	keys, n := st.keys(withOps(since, trace.QueueGet))
	switch dropped := withOps(since, trace.QueueDropped); {
	case n == 0, len(st.s.Queue) > 0: // a pause has kept the workers from taking all keys
		return st.t.op(st.m, e)
	case len(dropped) > 0:
		return st.say("drained.dropped", "actor", st.actor(e), "keys", keys, "key", inCode(st.m.argument(dropped[0].Key)))
	}
	return st.say("drained", "actor", st.actor(e), "keys", keys)
}

func workerQuit(st *step, events []trace.Event) string {
	return lastEvent(st, matching(events, func(e trace.Event) bool { return st.s.Text(e.Val) == "quit" }))
}

func blockedByHeldKey(st *step, events []trace.Event) string {
	e := latest(events)
	w, isDirty := st.heldWorker(e)
	if !isDirty || st.s.Paused {
		return ""
	}
	return st.say("blocked.held", "actor", st.actor(e), "key", inCode(st.m.Label(w.Key)), "worker", Name(w.Name))
}

func blocked(st *step, events []trace.Event) string {
	if len(st.s.Heap) > 0 && !st.s.Paused {
		return st.withStanding(lastEvent(st, events))
	}
	return lastEvent(st, events)
}

func requeued(st *step, events []trace.Event) string {
	again := withCase(events, trace.CaseAgain)
	if len(again) != 1 {
		return st.forKeys(again, "requeued.many")
	}
	if n, word := st.addsBefore(again[0]); n > 1 {
		return st.say("requeued."+word, "key", st.key(again[0]), "n", strconv.Itoa(n))
	}
	return lastEvent(st, again)
}

func mergedAdds(st *step, events []trace.Event) string {
	merged := withCase(events, trace.CaseMerged)
	if keys, n := st.keys(merged); n != 1 {
		return when(n > 1, st.say("merged.many", "keys", keys))
	}
	e := latest(merged)
	n, word := st.addsBefore(e)
	if n < 2 {
		return lastEvent(st, merged)
	}
	statement := st.say("merged."+word, "key", st.key(e), "n", strconv.Itoa(n))
	if worker := st.holder(e.Key); worker != "" {
		return st.say("merged.held."+word, "key", st.key(e), "n", strconv.Itoa(n), "worker", worker)
	}
	return statement
}

func dirtyAgain(st *step, events []trace.Event) string {
	owed := withCase(events, trace.CaseOwed)
	if len(owed) == 1 && st.holder(owed[0].Key) != "" {
		return st.say("dirty", "key", st.key(owed[0]), "worker", st.holder(owed[0].Key))
	}
	return st.forKeys(owed, "dirty.many")
}

// notableGet describes a Get whose key or result needs a reason.
func notableGet(st *step, events []trace.Event) string {
	if len(events) > 1 {
		return ""
	}
	e := events[0]
	about := []string{"actor", st.actor(e), "key", st.key(e)}
	other, isDirty := st.heldWorker(e)
	beside := append(about, "worker", Name(other.Name), "held", inCode(st.m.Label(other.Key)))
	n, word := st.addsBefore(e)
	before := st.previous(e, trace.QueueDone, trace.QueueGet)
	switch overtaken := st.overtaken(e); {
	case before.Op == trace.QueueGet: // no Done has released the key
		return st.say("get.twice", append(about, "worker", st.actor(before))...)
	case st.s.Shut:
		return st.say("get.shut", about...)
	case overtaken != 0:
		return st.say("get.priority", append(about, "other", inCode(st.m.Label(overtaken)))...)
	case n > 1:
		return st.say("get."+word, append(about, "n", strconv.Itoa(n))...)
	case before.Case() == trace.CaseAgain:
		return st.say("get.again", about...)
	case isDirty:
		return st.say("get.beside.dirty", beside...)
	case st.addedByDelay(e):
		return st.say("get.delayed", about...)
	case other.Key != 0:
		return st.say("get.beside", beside...)
	}
	return ""
}

// overtaken returns a key that was queued before the key of a Get, and still waits because its priority is lower.
func (st *step) overtaken(get trace.Event) trace.ID {
	i := slices.IndexFunc(st.s.Workers, func(w state.Worker) bool { return w.Actor == get.Actor })
	if i < 0 || len(st.s.Queue) == 0 {
		return 0
	}
	waiting, _ := st.s.Key(st.s.Queue[len(st.s.Queue)-1])
	if waiting.Priority >= st.s.Workers[i].Priority {
		return 0
	}
	ownAdd := st.previous(get, trace.QueueAdd)
	ownAdd.Key = waiting.ID
	if st.previous(ownAdd, trace.QueueAdd, trace.QueueGet).Op != trace.QueueAdd {
		return 0
	}
	return waiting.ID
}

// addedByDelay reports whether the end of a delay queued the key of a Get.
func (st *step) addedByDelay(get trace.Event) bool {
	return st.followsDelay(st.previous(get, trace.QueueAdd))
}

// followsDelay reports whether the delay heap made an Add.
func (st *step) followsDelay(add trace.Event) bool {
	return add.Op == trace.QueueAdd && st.previous(add, trace.QueueAdd, trace.QueueDropped, trace.HeapDue).Op == trace.HeapDue
}

func taken(st *step, events []trace.Event) string { return st.forKeys(events, "get.many") }

// finished describes calls of Done, or whole reconciles if the step has their Gets too.
func finished(st *step, events []trace.Event) string {
	e := latest(events)
	all := matching(withOps(st.events, trace.QueueDone), func(e trace.Event) bool { return e.Case() != trace.CaseUnknown })
	gets := withOps(st.events, trace.QueueGet)
	if len(all) > 1 && len(gets) >= len(all) {
		keys, _ := st.keys(all)
		return st.say("reconciled.many", "keys", keys, "n", strconv.Itoa(len(all)))
	}
	if len(events) > 1 || e.Case() != trace.CaseClean {
		return st.forKeys(events, "done.many")
	}
	statement := lastEvent(st, events)
	get := st.previous(e, trace.QueueGet)
	about := []string{"actor", st.actor(get), "key", st.key(e)}
	if n, word := st.addsBefore(get); n > 1 && get.Op == trace.QueueGet {
		statement = st.say("reconciled."+word, append(about, "n", strconv.Itoa(n))...)
	} else if slices.Contains(gets, get) {
		statement = st.say("reconciled", about...)
	}
	k, _ := st.s.Key(e.Key)
	if _, isDelayed := st.delayOf(e.Key); isDelayed {
		return st.withStanding(statement)
	} else if k.Failures > 0 {
		return st.withReason(statement, "done.failures", "n", strconv.FormatInt(k.Failures, 10))
	}
	return statement
}

func queued(st *step, events []trace.Event) string {
	added := withCase(events, trace.CaseQueued)
	due := withOps(st.events, trace.HeapDue)
	if len(due) > 0 { // delayEnded describes those keys
		hasEnded := map[trace.ID]bool{}
		for _, e := range due {
			hasEnded[e.Key] = true
		}
		added = matching(added, func(e trace.Event) bool { return !hasEnded[e.Key] })
	}
	statement := st.forKeys(added, "queued.many")
	if keys, n := st.keys(added); n > 0 && len(matching(added, st.isByHandler)) == len(added) {
		statement = st.say("enqueued", "keys", keys, "n", strconv.Itoa(n))
	}
	if st.s.Paused && statement != "" { // the reader expects a worker to wake up
		return st.withStanding(statement)
	}
	return statement
}

// when returns a statement if it applies, and otherwise "".
func when(applies bool, statement string) string {
	if !applies {
		return ""
	}
	return statement
}
