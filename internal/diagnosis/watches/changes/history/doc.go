// Package history is the first stage of the watch analysis. It turns events into series of changes, and judges
// nothing.
//
// A [Store] compares each event with the previous state of its object, and names the probable writer from
// managedFields. It keeps a [Record] for each name, and a [Family] for objects that join or replace each other.
// Everything that it returns is read-only, and valid until the next event.
package history
