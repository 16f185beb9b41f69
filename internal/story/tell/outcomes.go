package tell

import (
	"slices"

	"github.com/informerscope/informerscope/core/trace"
)

// outcome is something that a caption can say about a step.
type outcome struct {
	// say returns a bold sentence and its explanation, or "" if the outcome did not occur. It gets the step's events
	// that have one of the ops and are still true at its end. There is at least one.
	say func(*step, []trace.Event) string
	ops []trace.Op
	// standsAlone keeps the explanation as the second sentence. Otherwise the step's next outcome replaces it.
	standsAlone bool
}

// explained returns an outcome that a reader would not have expected, and that needs its explanation.
func explained(say func(*step, []trace.Event) string, ops ...trace.Op) outcome {
	return outcome{say, ops, true}
}

// brief returns an outcome that leaves room for another one.
func brief(say func(*step, []trace.Event) string, ops ...trace.Op) outcome {
	return outcome{say, ops, false}
}

// overlaps reports whether two outcomes can describe the same event.
func (o *outcome) overlaps(other *outcome) bool {
	return slices.ContainsFunc(o.ops, func(op trace.Op) bool { return slices.Contains(other.ops, op) })
}

// outcomes ranks what a caption can say, the least expected first.
var outcomes = []outcome{
	// The program is damaged, or loses work.
	brief(lastEvent, trace.Crash),
	explained(lastEvent, trace.QueueStray),
	explained(lastEvent, trace.WorkerPanic),
	explained(lastEvent, trace.StoreTouch),
	explained(lastEvent, trace.FIFORefuse),
	explained(lastEvent, trace.QueueDropped),
	explained(discarded, trace.HandlerDel),
	explained(workerQuit, trace.WorkerEnd),
	brief(lastEvent, trace.Restart),

	// The cache and the API server disagree, or did.
	explained(staleRead, trace.WorkerRead),
	explained(mergedDeletion, trace.FIFOPush),
	explained(tombstone, trace.FIFOPush, trace.StoreDel, trace.NoteTake),
	explained(droppedList, trace.ReflClosed, trace.ReflListed),
	explained(missedVersions, trace.StorePut),
	explained(missingObject, trace.WorkerRead),

	// The workqueue does not simply do what was called.
	explained(shutDown, trace.QueueShut, trace.QueueOver),
	explained(lastEvent, trace.QueuePause),
	brief(lastEvent, trace.QueueResume),
	explained(backoff, trace.LimitWhen),
	explained(secondDelay, trace.HeapIgnored, trace.HeapEarlier, trace.QueueFetch),
	explained(lastEvent, trace.QueueRaise),
	explained(blockedByHeldKey, trace.QueueBlocked),
	explained(requeued, trace.QueueDone),
	explained(mergedAdds, trace.QueueAdd),
	explained(dirtyAgain, trace.QueueAdd),
	explained(addedDuringDelay, trace.QueueAdd),
	explained(latestRead, trace.WorkerRead),
	explained(notableGet, trace.QueueGet),

	// The informer does more than deliver a change.
	brief(relisted, trace.ReflListed, trace.ReflEvent),
	explained(failedRequest, trace.ReflListed, trace.ReflWatchUp, trace.ReflClosed),
	explained(resumedWatch, trace.ReflWatchUp),
	explained(reconnected, trace.ServerLink),
	explained(endedWatch, trace.ReflClosed),
	explained(incompleteList, trace.ReflPage, trace.ReflEvent),
	explained(changedPeriod, trace.HandlerPeriod),
	explained(resync, trace.FIFOPush, trace.FIFOMark, trace.NoteTake),
	explained(bookmark, trace.ReflEvent),
	explained(lateHandler, trace.HandlerAdd),
	explained(lookup, trace.IndexLookup),
	brief(startedFactory, trace.FactoryStart),
	brief(watchingFactory, trace.ReflWatch, trace.OtherKind),
	brief(lastEvent, trace.FactoryInformer),
	brief(synced, trace.FIFOSynced),

	// Routine calls of the workqueue.
	brief(taken, trace.QueueGet),
	brief(lastEvent, trace.WorkerRead),
	brief(forgotten, trace.LimitForget),
	brief(finished, trace.QueueDone),
	brief(delayed, trace.HeapAdd),
	brief(lastEvent, trace.HeapSend, trace.HeapReceive, trace.HeapNow),
	brief(queued, trace.QueueAdd),
	brief(delayEnded, trace.HeapDue),
	brief(blocked, trace.QueueBlocked),

	// A change on its way from the API server to the handlers.
	explained(slowHandler, trace.NotePush, trace.NoteTake),
	brief(poppedBatch, trace.FIFOBegin),
	brief(waitingDeltas, trace.FIFOPush, trace.FIFOMark, trace.FIFOReplace),
	brief(lastEvent, trace.FIFOSkip),
	brief(removed, trace.StoreDel),
	brief(stored, trace.StorePut),
	brief(indexed, trace.IndexAdd, trace.IndexDel),
	brief(undelivered, trace.ServerPut, trace.ServerDel),
	brief(registered, trace.HandlerAdd),
	brief(handlerCalls, trace.NoteTake),
	brief(pending, trace.NotePush),
	brief(otherKind, trace.OtherKind),
}

// lastEvent says the message of the last event's op.
func lastEvent(st *step, events []trace.Event) string {
	if len(events) == 0 {
		return ""
	}
	return st.t.op(st.m, latest(events))
}
