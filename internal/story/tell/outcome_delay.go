package tell

import (
	"slices"
	"strconv"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/text"
)

// The outcomes of the rate limiter and the delay heap. They claim only what the delays themselves show, because a
// recorded program can have any limiter.

func backoff(st *step, events []trace.Event) string {
	if held := matching(events, st.waitsForToken); len(held) > 0 {
		e := latest(held)
		return st.say("bucket", "key", st.key(e), "wait", text.Time(e.Wait()), "every", text.Time(st.s.Bucket.Every), "n", strconv.Itoa(len(held)))
	}
	e := latest(events)
	each := lastOfEachKey(events)
	differs := func(other trace.Event) bool { return other.Wait() != e.Wait() }
	if keys, n := st.keys(each); n > 1 && !slices.ContainsFunc(each, differs) {
		return st.say("backoff.many", "keys", keys, "wait", text.Time(e.Wait()))
	}
	statement := st.backoffOf(e)

	isIgnored := func(later trace.Event) bool {
		return later.Op == trace.HeapIgnored && later.Key == e.Key && later.Seq > e.Seq
	}
	// The diagram shows a key that does not move. A repeated call is about the delays themselves.
	if st.drawsHeap() && len(events) == 1 && slices.ContainsFunc(st.events, isIgnored) {
		return st.withReason(statement, "backoff.ignored")
	}
	return statement
}

// waitsForToken reports whether the token bucket has decided a limiter's delay.
func (st *step) waitsForToken(e trace.Event) bool {
	if st.s.Bucket.Every == 0 || e.Wait() <= 0 {
		return false
	}
	token := st.earlier(e, func(before trace.Event) bool { return before.Op == trace.LimitToken || before.Op == trace.LimitWhen })
	return token.Op == trace.LimitToken && token.Key == e.Key && token.Token()-e.At >= e.Wait()
}

// backoffOf describes one delay by the key's earlier delays.
func (st *step) backoffOf(e trace.Event) string {
	failures := strconv.FormatInt(e.Failures(), 10)
	about := []string{"key", st.key(e), "wait", text.Time(e.Wait()), "failures", failures}
	before := st.previous(e, trace.LimitWhen)
	isNext := before.Op == trace.LimitWhen && before.Failures() == e.Failures()-1
	switch limiter := st.s.FastSlow; {
	case e.Failures() == 0: // a bucket counts no failures
		return st.say("backoff.uncounted", about...)
	case e.Failures() == 1 && before.Failures() > 0:
		return st.say("backoff.reset", append(about, "before", text.Time(before.Wait()))...)
	case limiter.Valid() && e.Wait() == int64(limiter.Slow):
		return st.say("backoff.slow", append(about, "n", strconv.Itoa(limiter.Attempts), "fast", text.Time(int64(limiter.Fast)))...)
	case limiter.Valid():
		return st.say("backoff.fast", append(about, "n", strconv.Itoa(limiter.Attempts))...)
	case isNext && st.succeededBetween(before, e):
		return st.say("backoff.unforgotten", about...)
	case isNext && e.Wait() == 2*before.Wait():
		return st.say("backoff.doubled", about...)
	}
	if capped := st.firstAtCap(e); capped.Seq == e.Seq {
		return st.say("backoff.cap.reached", about...)
	} else if capped.Op == trace.LimitWhen {
		return st.say("backoff.cap", append(about, "n", strconv.FormatInt(capped.Failures(), 10))...)
	}
	statement := st.say("backoff", about...)
	hasFailedMore := func(k state.Key) bool { return k.ID != e.Key && k.Failures > e.Failures() }
	if i := slices.IndexFunc(st.s.Keys, hasFailedMore); i >= 0 {
		other := st.s.Keys[i]
		return st.withReason(statement, "backoff.own", "key", inCode(st.m.Label(other.ID)), "n", strconv.FormatInt(other.Failures, 10))
	}
	if _, isDelayed := st.delayOf(e.Key); isDelayed && st.drawsHeap() {
		return st.withReason(statement, "backoff.waits")
	}
	return statement
}

// succeededBetween reports whether a reconcile without a failure lies between two failures of a key.
func (st *step) succeededBetween(first, second trace.Event) bool {
	get := st.previous(second, trace.QueueGet)
	return get.Seq > first.Seq && st.previous(get, trace.QueueGet).Seq > first.Seq
}

// firstAtCap returns the failure at which a key's delay stopped doubling, or the zero Event if it has not.
func (st *step) firstAtCap(e trace.Event) trace.Event {
	first := e
	below := st.earlier(e, func(before trace.Event) bool {
		if before.Op != trace.LimitWhen || before.Key != e.Key {
			return false
		}
		isOnPlateau := before.Wait() == e.Wait() && before.Failures() == first.Failures()-1
		if isOnPlateau {
			first = before
		}
		return !isOnPlateau
	})
	grewUntilThen := below.Failures() == first.Failures()-1 && below.Wait() < e.Wait() && e.Wait() <= 2*below.Wait()
	lower := st.previous(below, trace.LimitWhen)
	hadDoubled := below.Failures() == 1 || below.Wait() == 2*lower.Wait()
	if below.Op != trace.LimitWhen || !grewUntilThen || !hadDoubled {
		return trace.Event{}
	}
	return first
}

func forgotten(st *step, events []trace.Event) string {
	events = matching(events, func(e trace.Event) bool { return !st.m.vain(e) })
	statement := st.forKeys(events, "forgotten.many")
	if len(events) != 1 {
		return statement
	}
	// Readers expect Forget to do more than it does.
	if worker := st.holder(events[0].Key); worker != "" {
		return st.withReason(statement, "forgotten.held", "worker", worker)
	}
	if _, isDelayed := st.delayOf(events[0].Key); isDelayed && st.drawsHeap() {
		return st.withReason(statement, "forgotten.delayed")
	}
	return statement
}

func (st *step) drawsHeap() bool { return st.m.Run == nil || st.m.Run.Lesson.View != "limiter" }

// delayOf returns how long a key still waits in the delay heap, ns.
func (st *step) delayOf(key trace.ID) (left int64, isDelayed bool) {
	i := slices.IndexFunc(st.s.Heap, func(w state.Wait) bool { return w.Key == key })
	if i < 0 {
		return 0, false
	}
	return st.s.Heap[i].Due - st.m.now(), true
}

// secondDelay describes a call that meets a key which is already delayed.
func secondDelay(st *step, events []trace.Event) string {
	e := latest(events)
	left, isDelayed := st.delayOf(e.Key)
	if e.Op == trace.HeapIgnored && isDelayed && left > 0 {
		return st.say("delay.ignored", "key", st.key(e), "left", text.Time(left))
	}
	return lastEvent(st, events)
}

func addedDuringDelay(st *step, events []trace.Event) string {
	e := latest(events)
	left, isDelayed := st.delayOf(e.Key)
	wasDelayed := isDelayed && left > 0 && st.previous(e, trace.HeapAdd, trace.HeapDue).Op == trace.HeapAdd
	return when(wasDelayed && e.Case() == trace.CaseQueued, st.say("delay.bypassed", "key", st.key(e), "left", text.Time(left)))
}

func delayed(st *step, events []trace.Event) string {
	if len(st.s.Heap) == 0 {
		return ""
	}
	e, first := latest(events), st.s.Heap[0]
	if keys, n := st.keys(events); n > 1 {
		return st.say("delayed.many", "keys", keys, "key", inCode(st.m.Label(first.Key)))
	}
	isLater := func(w state.Wait) bool { return w.Due > e.Due() }
	if i := slices.IndexFunc(st.s.Heap, isLater); i >= 0 {
		return st.withReason(lastEvent(st, events), "delayed.ahead", "other", inCode(st.m.Label(st.s.Heap[i].Key)))
	}
	return lastEvent(st, events)
}

func delayEnded(st *step, events []trace.Event) string {
	inQueue := matching(events, func(e trace.Event) bool { k, _ := st.s.Key(e.Key); return k.Bits&trace.Queued != 0 })
	keys, n := st.keys(inQueue)
	if n == 0 {
		return lastEvent(st, events)
	}
	statement := st.say("due", "keys", keys, "n", strconv.Itoa(n))
	if len(st.s.Heap) > 0 {
		return st.withStanding(statement)
	}
	return statement
}

// withStanding explains a statement by a pause, by the key that is due next, or by a key that a worker blocks.
func (st *step) withStanding(statement string) string {
	if st.s.Paused && len(st.s.Queue) > 0 {
		return st.withReason(statement, "standing.paused")
	}
	if len(st.s.Heap) > 0 && st.s.Heap[0].Due > st.m.now() {
		next := st.s.Heap[0]
		return st.withReason(statement, "standing.delayed", "key", inCode(st.m.Label(next.Key)), "left", text.Time(next.Due-st.m.now()))
	}
	if w, isDirty := st.heldWorker(trace.Event{}); isDirty {
		return st.withReason(statement, "standing.held", "key", inCode(st.m.Label(w.Key)), "worker", Name(w.Name))
	}
	return statement
}

// now returns the time at the end of the step or its part, ns.
func (m Moment) now() int64 {
	if m.Part > 0 {
		return m.State.At
	}
	return m.Line.Step(m.Step).At
}
