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
//   - A program is a known writer that is no part of Kubernetes.
//   - A fast series has ten changes, 0.8 a second, and no gap above five seconds. It lasts for five seconds, or
//     has 50 changes.
//   - A steady series has at least three changes that are spread over 30 seconds or more; see pace.go.
//   - A population is the objects of one kind that have one owner or, without an owner, one generated name.
//   - A succession is the objects that can replace each other: they have one name, or one owner and prefix.
//
// A population or a succession starts again when the owner's spec changes; see [history.Family]. A single pause does
// not affect the pace of a series; see [history.Rhythm].
package detect
