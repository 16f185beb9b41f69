// Package trace says what happened inside an informer or a work queue.
//
// A machine of core/machine makes one call into a Tap for every fact; the facts are flat
// 48-byte Events in a Recorder, and everything people see is a function of them: State
// folds them, the page draws the State, a still, a table and a text line read the same.
//
// What an op is stands in one place, its row in ops.go: its group, what its numbers are, the
// ways it can end, how telling it is. What an event says is read in one place, fact.go. A new
// op is a constant and a row there, the machine that emits it below an anchor, a case where
// State folds it, and a line in each catalog of internal/text/locales; a test names what is missing.
//
// Format 2 adds several informers and controllers (Component, Edge), the ops in loop.go, and a cause
// and a call site per event. A trace that uses none of these is written in format 1.
//
// Promises: events have ascending Seq; text is interned, so an Event holds no pointer;
// the zero Tap is silent and costs one nil check; a bounded Recorder keeps the last events, at
// least as many as it was made for, and Oldest says which is the first of them.
//
// # What a recording must contain
//
// docs/reference/trace-format.md describes the syntax. Record each change under the lock that protects
// it, and set flag 1 on the first event of each item below. Other ops are optional. Do not add worker.read
// or worker.end: replay derives them from cache.get and reconcile.end.
//
//   - Add, Get and Done: queue.add, queue.get or queue.done with the key and the membership bits, also for
//     a merged Add. queue.get and the events in its scope name a worker (W1, W2, …) that holds no other key
//     of this queue. If Done queues a key that is already queued, queue.stray replaces queue.done.
//   - ShutDown: queue.shut.
//   - A delay is requested: heap.add, heap.earlier or heap.ignored, with the ready time since time 0 in a.
//     Without a delay, heap.now.
//   - A delay ends: heap.due, then queue.add.
//   - Priority queue: a ready entry has the bits 3, plus 4 while its key is locked. queue.priority precedes
//     a new entry whose priority is not 0. queue.raise raises an entry. queue.fetch replaces queue.add if
//     Add ends a delay.
//   - When and Forget: limiter.when and limiter.forget.
//   - LIST: reflector.state (Listing) and reflector.list; later reflector.listed.
//   - WATCH: reflector.state (Watching or WatchListing) and reflector.watch; later reflector.watching, each
//     reflector.event, and reflector.closed.
//   - A delta is queued: fifo.push with the key, object, rv and type; or fifo.replace or fifo.mark.
//   - Pop: fifo.begin with the number of deltas; later fifo.end, and fifo.synced once.
//   - The store changes: store.put with the key, object, rv and old rv, or store.delete. Replace records
//     one event per object.
//   - A handler is added: handler.add.
//   - A notification is queued: handler.push with the key, object, rv, old rv, call and flags.
//   - A handler runs: handler.begin with the key; later handler.end.
//
// In format 2, the ops of format 1 have these causes:
//
//   - queue.add, queue.fetch, queue.priority, queue.raise, queue.dropped, limiter.when and the heap ops: the
//     queue.call. For heap.due and the queue.add after it, the call that set the ready time.
//   - queue.done, limiter.forget and handler.end: the scope.
//   - handler.begin: its handler.push. Without a cause, it takes the listener's oldest notification.
//   - server.put and server.delete, which only simulations have: the write.send, if a controller wrote.
//
// The snapshot of a queue has a queue.get for each processing key, and then a queue.add for each dirty key
// in queue order. Parts can be restated at different times. Replay uses a snapshot only if events of that
// part may have been lost.
//
// Define an id again to bound your tables, or to add a name that you learn late. Arrays and compact diff
// lines are much faster to read than other def lines, so reuse the ids of equal sites.
package trace
