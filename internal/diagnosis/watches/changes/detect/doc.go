// Package detect is the second stage of the watch analysis. It turns series of changes into observations.
//
// A [Detector] takes these steps:
//
//  1. Each rule reads the history, and never another rule's results. It has a file that states it.
//  2. The table in exemptions.go lowers what a rule has found. A fact sets it aside. A doubt, or a guess from a
//     name, only makes a warning a note.
//  3. ended.go marks what has stopped.
//  4. distinct.go keeps one of several observations about the same changes.
//  5. wide.go adds up one slow loop in many objects.
//
// The rules use these terms:
//
//   - A program is a known writer that is no part of Kubernetes. That includes kubectl.
//   - A change makes progress unless it only brings a new timestamp, order, hash or resourceVersion, or a recent value.
//   - A fast series has ten changes, 0.8 a second, and no gap above five seconds. It lasts for five seconds, or
//     has 50 changes.
//   - A steady series is spread over 30 seconds or more, and no gap takes over three fifths of that time. It needs
//     three changes, or eight if a gap is above 90 seconds.
//   - A family is a population or a succession. It starts again after 15 quiet minutes, and with the first creation
//     after a new spec of its owner. A population goes on if its creator wrote that spec.
//   - A population is the objects of one kind that have one owner or, without an owner, one generated name.
//   - A succession is the objects that can replace each other: they have one name, or one owner and prefix.
//   - A family grows if it has three more objects, and most new ones stay. One of the last three creations must also
//     bring a new peak, unless three objects far outlive the deleted ones.
//   - A task is an object that has not failed, and has succeeded, expires, or is a Pod that runs once.
//   - Creations run against a deletion if a program makes them, and an owner is being deleted for their second half.
//
// One pause, or two in a long series, does not affect a pace; see [history.Rhythm].
package detect
