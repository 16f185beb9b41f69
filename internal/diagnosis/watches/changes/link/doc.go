// Package link is the third stage of the watch analysis. It finds which observations explain others, and changes
// none of them.
//
//  1. Series of changes are the nodes of one graph (graph.go). A cause need not be an observation itself.
//  2. An edge needs an owner or a reference within its scope (relation.go), a change that can have such an effect
//     (plausible.go), and the right timing (timing.go).
//  3. One pass gives each node at most one cause. The nodes with one root form problems (roots.go).
//  4. Each problem gets the chain of steps that is drawn (chain.go). Series that only share its rhythm are
//     mentioned beside it (coincidence.go), and so is a guess at who deletes its objects (deleter.go).
//
// The package uses these terms:
//
//   - A report is a series in a status, which can describe other work. Restarts are no report, and nor is a warning
//     with 0.8 changes a second or more, because it triggers its own reconciles.
//   - A round is one burst of changes. A gap above a third of the longest one starts the next round.
//   - The period of a series is the median time between its rounds.
package link
