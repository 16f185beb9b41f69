package tell

import (
	"slices"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// A caption appears beside the state at the end of its step. This file keeps the two consistent.

func isStopped(s *state.State) bool { return s.Refl.State == "Stopped" }

func hasDeltas(s *state.State) bool { return len(s.FIFO.Tape)+len(s.FIFO.Trays) > 0 }

// specialMessages returns the message for an event that the message of its op would misdescribe, if any.
func specialMessages(s *state.State, e trace.Event) []string {
	stops := e.Op == trace.ReflClosed && s.Text(e.Val) == "stop" && isStopped(s)
	switch {
	case e.Op == trace.FIFOPush && e.Replaces() && e.Unknown():
		return []string{"play.dedup.tombstone"}
	case e.Discards():
		return []string{"play.stop.discards"}
	case stops && hasDeltas(s) && s.Engine().Drains:
		return []string{"play.stop.drains"}
	case stops && s.FIFO.Busy:
		return []string{"play.stop.finishes"}
	// The usual messages say that the queue is empty, or that Get still returns the queued keys.
	case s.Paused && e.Op == trace.QueueBlocked, s.Paused && e.Op == trace.QueueShut:
		return []string{"paused." + e.Op.String()}
	case s.Paused && e.Op == trace.QueueOver && len(s.Queue) > 0:
		return []string{"paused.queue.over"}
	}
	return nil
}

// stillTrue returns the events of a step whose explanations hold in s, the state at its end.
func stillTrue(s *state.State, events []trace.Event) (current []trace.Event) {
	later := map[trace.ID]effect{}
	var listed, restarted bool
	for _, e := range slices.Backward(events) {
		isForgotten := restarted && e.Op.Group() != trace.GroupServer
		isListed := listed && (e.Op == trace.ServerPut || e.Op == trace.ServerDel)
		isOvertaken := later[e.Key]&supersededBy(e) != 0 || isForgotten || isListed
		if !isOvertaken && holdsIn(s, e) {
			current = append(current, e)
		}
		later[e.Key] |= effectOf(e)
		listed, restarted = listed || endsList(e), restarted || e.Op == trace.Restart
	}
	slices.Reverse(current)
	return current
}

// holdsIn reports whether the explanation of an event that is about no key fits a state.
func holdsIn(s *state.State, e trace.Event) bool {
	switch e.Op {
	case trace.FIFOSynced, trace.FIFORefuse, trace.HandlerPeriod, trace.HandlerDue:
		return !isStopped(s)
	case trace.QueueBlocked:
		isBlocked := slices.ContainsFunc(s.Workers, func(w state.Worker) bool { return w.Actor == e.Actor && w.Blocked })
		return isBlocked && withholdsKeys(s)
	case trace.QueueOver:
		return withholdsKeys(s)
	case trace.QueuePause:
		return s.Paused
	case trace.QueueResume:
		return !s.Paused
	}
	return true
}

// withholdsKeys reports whether a Get can come back without a key. A priority queue skips locked keys.
func withholdsKeys(s *state.State) bool { return len(s.Queue) == 0 || s.Paused || s.Priorities() }

// effect is a set of things that events do to a key.
type effect uint8

const (
	reachesInformer effect = 1 << iota // a change arrives from the API server
	writesServer
	writesCache
	movesInQueue
	movesInHeap
	countsFailure
	resetsFailures
)

func effectOf(e trace.Event) effect {
	switch e.Op {
	case trace.ServerPut, trace.ServerDel:
		return writesServer
	case trace.ReflEvent, trace.FIFOPush, trace.FIFORefuse, trace.FIFOSkip:
		return reachesInformer
	case trace.StorePut, trace.StoreDel:
		return writesCache
	case trace.LimitWhen:
		return countsFailure
	case trace.LimitForget:
		return resetsFailures
	case trace.HeapAdd, trace.HeapEarlier, trace.HeapDue, trace.HeapReceive, trace.QueueFetch:
		return movesInHeap
	case trace.QueueGet, trace.QueueDone, trace.QueueStray:
		return movesInQueue
	case trace.QueueAdd:
		if e.Case() != trace.CaseMerged {
			return movesInQueue
		}
	}
	return 0
}

// supersededBy returns the later effects on an event's key that make its explanation untrue.
func supersededBy(e trace.Event) effect {
	switch e.Op {
	case trace.ServerPut, trace.ServerDel:
		return reachesInformer | writesServer
	case trace.StorePut, trace.StoreDel, trace.StoreTouch:
		return writesCache
	case trace.LimitWhen:
		return resetsFailures
	case trace.LimitForget:
		return countsFailure
	case trace.QueueFetch:
		return movesInQueue | movesInHeap
	case trace.HeapDue: // the Add that follows is part of it
		return movesInHeap
	case trace.QueueDropped, trace.QueueShut, trace.QueueOver, trace.QueueBlocked:
		return 0
	}
	switch e.Op.Group() {
	case trace.GroupQueue:
		return movesInQueue
	case trace.GroupHeap:
		return movesInHeap
	}
	return 0
}
