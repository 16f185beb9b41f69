package pipeline

import (
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

// promiseKeys are the messages of the promises; with ".so" behind, what a broken one leads to.
var promiseKeys = map[trace.Promise]string{
	trace.QueueInDirty:  "promise.queue-in-dirty",
	trace.QueueIsFree:   "promise.queue-is-free",
	trace.QueuedOnce:    "promise.queued-once",
	trace.OneWorker:     "promise.one-worker",
	trace.OneEntry:      "promise.one-entry",
	trace.LockedStays:   "promise.locked-stays",
	trace.OnlyRises:     "promise.only-rises",
	trace.QueueBits:     "promise.queue-bits",
	trace.FIFOInStep:    "promise.fifo-in-step",
	trace.FIFOLocked:    "promise.fifo-locked",
	trace.SyncedOnce:    "promise.synced-once",
	trace.RVAscends:     "promise.rv-ascends",
	trace.TimeAscends:   "promise.time-ascends",
	trace.IndexInStore:  "promise.index-in-store",
	trace.HandlerOrders: "promise.handler-orders",
	trace.CacheOwned:    "promise.cache-untouched",
}

// PromiseKey is the message of a promise as a Broken event words it; "" when there is none.
func PromiseKey(sentence string) string { return promiseKeys[trace.Promise(sentence)] }

// QueuePromises are those of the work queue, which a state shows kept or broken.
var QueuePromises = []trace.Promise{trace.QueuedOnce, trace.QueueInDirty, trace.QueueIsFree, trace.OneWorker}

// Breach is a promise that does not hold now, and the key that breaks it.
type Breach struct {
	Promise trace.Promise
	Key     trace.ID
}

// Breaches lists the promises of the work queue that do not hold in s, in the order of
// QueuePromises, one key each. It looks only where a Broken event told that something is wrong.
func Breaches(s *state.State) (out []Breach) {
	if len(s.Broken) == 0 {
		return nil
	}
	first := map[trace.Promise]trace.ID{}
	found := func(p trace.Promise, k trace.ID) {
		if first[p] == 0 {
			first[p] = k
		}
	}
	seen := map[trace.ID]bool{}
	for _, id := range s.Queue {
		k, _ := s.Key(id)
		if seen[id] {
			found(trace.QueuedOnce, id)
		}
		seen[id] = true
		if k.Bits&trace.Dirty == 0 {
			found(trace.QueueInDirty, id)
		}
		if k.Bits&trace.Processing != 0 && !s.Priorities() {
			found(trace.QueueIsFree, id)
		}
	}
	held := map[trace.ID]bool{}
	for _, w := range s.Workers {
		if w.Busy && held[w.Key] {
			found(trace.OneWorker, w.Key)
		}
		held[w.Key] = held[w.Key] || w.Busy
	}
	for _, p := range QueuePromises {
		if first[p] != 0 {
			out = append(out, Breach{p, first[p]})
		}
	}
	return out
}
