// Package versions asks every client-go whether it does what the lessons say, not only the one that we
// are built with. For a version it builds an oracle, a program that links that client-go and nothing of
// ours (folder oracle, whose source is in this package's binary), plays a lesson on our machines and on
// the oracle, each on the engine that claims the version, and compares what can be seen where our world
// is at rest. internal/testing/conformance does so on every engine, in process, with the client-go that we are built with.
//
// In the place of client-go's queue an oracle can drive another (Connect, oracle.ServeOther): so internal/testing/conformance/priority
// runs the lessons on controller-runtime's.
//
// The oracle is a process of its own and holds a conversation of text lines; the API server that its
// informer talks to is core/cluster, here. Oracles are built with the go command, from modules of the
// proxy, once, into the user's cache folder.
//
// The comparison has these limits:
//
//   - If stop interrupts pending work, only the FIFO is compared from then on. client-go 0.33 empties its
//     FIFO after a stop, but the ordered engine follows 0.34. The assertion synced describes the FIFO: from
//     0.36, an informer that is stopped during its first Pop never reports that it has synced.
//   - ring, chan and woke are compared only after steps that leave no actor ready to run.
//   - The notification that a listener's pop holds cannot be observed, so pend is unverified while a busy
//     handler's ring buffer is empty.
//   - factory and started are not compared.
//
// make versions writes docs/versions.md and scenarios/versions.txt, from which
// the page takes its badge.
package versions
