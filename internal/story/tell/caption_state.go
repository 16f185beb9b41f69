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
	}
	return nil
}

// outlived reports whether the explanation of e is no longer true at the end of the step.
func (m Moment) outlived(e trace.Event) bool {
	switch e.Op {
	case trace.FIFOSynced, trace.FIFORefuse, trace.HandlerPeriod, trace.HandlerDue:
		return isStopped(m.State)
	case trace.QueueBlocked:
		return len(m.State.Queue) > 0 && !m.State.Priorities()
	}
	return slices.ContainsFunc(m.Line.PartEvents(m.Step, m.Part), func(later trace.Event) bool {
		return later.Seq > e.Seq && supersedes(later, e)
	})
}

// supersedes reports whether a later event changes what the explanation of e describes.
func supersedes(later, e trace.Event) bool {
	switch e.Op {
	case trace.StorePut, trace.StoreTouch:
		return later.Key == e.Key && (later.Op == trace.StorePut || later.Op == trace.StoreDel)
	case trace.ServerPut, trace.ServerDel:
		return later.Op == trace.ReflListed && later.Code() == 0
	case trace.HeapAdd, trace.HeapEarlier:
		if later.Op == trace.QueueDone { // the key stays in the delay heap
			return false
		}
	case trace.LimitForget:
		return later.Key == e.Key && later.Op == trace.LimitWhen
	}
	deduplicated := later.Op == trace.QueueAdd && later.Case() == trace.CaseMerged
	return later.Key == e.Key && movesKey(e.Op) && movesKey(later.Op) && !deduplicated
}

func movesKey(op trace.Op) bool {
	return op.Group() == trace.GroupQueue || op.Group() == trace.GroupHeap
}
