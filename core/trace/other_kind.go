package trace

import "slices"

// The cases of OtherKind.
const (
	OtherPut        Case = "put"        // the API server stored Key
	OtherDelete     Case = "delete"     // the API server deleted Key
	OtherList       Case = "list"       // the informer sent a LIST
	OtherWatch      Case = "watch"      // the informer sent a WATCH
	OtherStore      Case = "store"      // the cache stored Key
	OtherDrop       Case = "drop"       // Key left the cache
	OtherRegister   Case = "register"   // a handler was added
	OtherUnregister Case = "unregister" // a handler was removed
	OtherOnAdd      Case = "added"      // a handler's OnAdd was called
	OtherOnUpdate   Case = "updated"    // its OnUpdate was called
	OtherOnDelete   Case = "deleted"    // its OnDelete was called
	OtherOnResync   Case = "resynced"   // its OnUpdate was called for an unchanged object
)

// Files store the positions in otherCases.
var otherCases = []Case{OtherPut, OtherDelete, OtherList, OtherWatch, OtherStore, OtherDrop, OtherRegister, OtherUnregister,
	OtherOnAdd, OtherOnUpdate, OtherOnDelete, OtherOnResync}

// OtherEvent returns an OtherKind event with a case.
func OtherEvent(what Case, key ID, rv int64) Event {
	return Event{Op: OtherKind, Before: uint8(slices.Index(otherCases, what)), Key: key, A: rv}
}
