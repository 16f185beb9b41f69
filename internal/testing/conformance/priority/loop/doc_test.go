// Package loop checks the control loop simulation against controller-runtime and kube-apiserver.
// It has only tests. See docs/development/testing.md.
//
// The test builds a real manager for each scenario and runs it under testing/synctest. A second
// interpreter runs the scenario's reconciler on the real client, against its own simulated API server.
// Each goroutine is held before a cache update, handler call, queue Get, client call or return, and
// released in the simulator's order. These must match:
//
//   - When a cache changes: the notification and its object.
//   - When a handler runs: whether the predicates pass, the enqueued keys and their priority.
//   - When a reconcile starts: its time, key and priority.
//   - When a reconciler reads, writes or returns: the call, whether it blocks, the error reason, and the
//     returned object or list length.
//   - When the clock advances: no real goroutine can run earlier, unless the scenario has paused it.
//   - When a step ends: stored objects, queue lengths, failure counts and pending work.
//
// The comparison makes these allowances:
//
//   - A cached List, a resync and several owners of one object use the simulator's order, because
//     upstream iterates over a map. So do keys with the same ready time in client-go's queue.
//   - The times of resyncs and LIST retries come from the simulator, because upstream adds jitter.
//   - A real delay can be 1 ns shorter, because the token bucket rounds.
//   - The 100 ms sync polls at startup are skipped, as in the simulator. The condition for starting
//     workers, the 2 minute timeout and the polls of a blocked read are compared.
//   - No scenario is generated with a paused or overtaken timer, or with a timeout that coincides with a
//     sync poll.
package loop

import "flag"

var seedFlag = flag.Uint64("seed", 0, "seed of the first random scenario or write sequence")
