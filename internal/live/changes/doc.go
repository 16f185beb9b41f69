// Package changes finds out who changes what from watch events alone.
//
// A [Tracker] compares each event with the previous state of its object, names the probable writer
// from managedFields, and applies the [Rules] to the history. It reads no clock and does no I/O, so
// the command line, the server and the web app all use it.
//
// Size: the rules, the cascades and the rows all read the unexported history of each object. A separate
// package would have to export that history. Each rule has a file of its own.
package changes
